import { expect } from 'vitest';
import { MAX_NAMES_AT_ONCE } from '../../../../src/base/shared/steps/name-lookup';
import { inJiraSpace } from '../../../support/space-admins';
import { accepted } from '../../../support/story';
import type { Trial } from '../trial';
import { staffFrom, WIDE_WORLD } from '../world';

export const PASTED_NAMES_TRIAL: Trial = {
  name: 'looking up pasted approvers, who hide their addresses',
  covers: ['definitions/find-approvers', 'space-definitions/find-approvers'],
  withinSeconds: 10,
  async play(site) {
    const wanted = staffFrom(100, MAX_NAMES_AT_ONCE);
    const people = WIDE_WORLD.people.filter(({ accountId }) => wanted.includes(accountId));
    const names = people.map(({ name, email }, nth) => (nth % 3 === 0 ? name : `${name} <${email}>`));
    const found = accepted(await site.admin('definitions/find-approvers', { names }));
    expect(found.map(({ matches }) => matches.map(({ id }) => id))).toEqual(wanted.map((id) => [id]));
    expect(accepted(await inJiraSpace(site, 'TEAM1')('find-approvers', { names }))).toEqual(found);
  },
};

import { expect, it } from 'vitest';
import { JIRA_ADMIN, may, type Power, roleForGivingSeat } from '../../../src/approvals/core/authority';
import { DIRECT } from '../../../src/approvals/core/direct';
import type { AdminRole, Approval, CommandCaller } from '../../../src/approvals/core/model';
import { type PersonId, toExternalId } from '../../../src/base/shared/brand';
import { ADA, BEN, RITA, workItem } from '../../support/builders';
import { approvalOf } from '../../support/running-approvals';

const OF_SITE = approvalOf();
const withDefinition = (more: Partial<Approval['definition']>): Approval => ({
  ...OF_SITE,
  definition: { ...OF_SITE.definition, ...more },
});
const OF_SPACE = withDefinition({ space: { product: 'jira', id: '1', key: 'OPS', name: 'Operations' } });
const DIRECT_REQUEST = withDefinition({ id: DIRECT });

const spaceAdmin = (more: Partial<Extract<AdminRole, { type: 'space-admin' }>> = {}): AdminRole => ({
  type: 'space-admin',
  subject: workItem(),
  scope: { type: 'global' },
  allowsExternal: false,
  ...more,
});
const ELSEWHERE = spaceAdmin({ scope: { type: 'chosen', projects: ['WARE'], spaces: [] } });
const ada = (role?: AdminRole): CommandCaller => ({ id: ADA, role });
const rita = (role?: AdminRole): CommandCaller => ({ id: RITA, role });
const ADDRESS = toExternalId('eve@partner.example');

const OWN: readonly Power[] = ['remind', 'resubmit', 'cancel', 'restart', 'archive'];
const MANAGING: readonly Power[] = [...OWN, 'add', 'reassign', 'delete', 'close-vote'];
const ALL: readonly Power[] = [...MANAGING, 'replace', 'remove', 'move-due-date', 'close-vote-early'];

it.each<[string, Approval, CommandCaller, readonly Power[]]>([
  ['anyone else', OF_SITE, ada(), []],
  ['the requester', OF_SITE, rita(), OWN],
  ['the requester of a direct request', DIRECT_REQUEST, rita(), [...OWN, 'add', 'reassign', 'remove', 'move-due-date']],
  ['a Jira admin on their own request', OF_SITE, rita(JIRA_ADMIN), ALL],
  ['a token on a direct request', DIRECT_REQUEST, ada({ type: 'token' }), MANAGING],
  ['a space’s admin', OF_SITE, ada(spaceAdmin()), MANAGING],
  ['a space’s admin on their own request', OF_SITE, rita(spaceAdmin()), OWN],
  ['a space’s admin on their own request by the space’s definition', OF_SPACE, rita(spaceAdmin()), OWN],
  ['a space’s admin outside the definition’s scope', OF_SITE, ada(ELSEWHERE), []],
])('gives %s exactly the powers of that role', (_who, approval, by, powers) => {
  expect(ALL.filter((power) => may(approval, by, power))).toEqual(powers);
});

it.each<[string, string, Approval, CommandCaller, PersonId]>([
  ['a Jira admin, for themselves', 'jira-admin', OF_SITE, ada(JIRA_ADMIN), ADA],
  ['a token, for its creator', 'token-creator', OF_SITE, ada({ type: 'token' }), ADA],
  ['a space’s admin, for a colleague', 'space-admin', OF_SITE, ada(spaceAdmin()), BEN],
  ['a space’s admin, for themselves', 'needs-jira-admin', OF_SITE, ada(spaceAdmin()), ADA],
  ['a space’s admin, for themselves in a direct request', 'needs-jira-admin', DIRECT_REQUEST, ada(spaceAdmin()), ADA],
  ['a space’s admin, for the requester', 'needs-jira-admin', OF_SITE, ada(spaceAdmin()), RITA],
  ['a space’s admin, for the requester in their own definition', 'space-admin', OF_SPACE, ada(spaceAdmin()), RITA],
  ['a space’s admin, for an address', 'address-needs-jira-admin', OF_SPACE, ada(spaceAdmin()), ADDRESS],
  [
    'a space’s admin, for an allowed address',
    'space-admin',
    OF_SITE,
    ada(spaceAdmin({ allowsExternal: true })),
    ADDRESS,
  ],
  [
    'a space’s admin, for an allowed address in their own direct request',
    'address-needs-admin',
    DIRECT_REQUEST,
    rita(spaceAdmin({ allowsExternal: true })),
    ADDRESS,
  ],
])('when the approver is chosen by %s, returns %s', (_who, expected, approval, by, to) => {
  for (const power of ['add', 'reassign'] as const) {
    const result = roleForGivingSeat(approval, by, power, to, 0);
    expect(result.ok ? result.value : result.error).toBe(expected);
  }
});

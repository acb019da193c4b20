import { expect } from 'vitest';
import { APP_ACCOUNT } from '../../../../sandbox/atlassian/people';
import type { Answer, AttentionEntry, UnmatchedNamesView } from '../../../../src/app/contract';
import { accepted, PEOPLE } from '../../../support/story';
import type { Trial } from '../trial';
import { itemAt, STAFF, staffFrom } from '../world';
import { asking, defineMany } from './drafts';

/** What Health sends in one batch. */
const HEALTH_CALLS: Readonly<Record<string, object>> = {
  'health/products': {},
  'approvals/stuck': { withoutTitles: true },
  'approvals/without-access': {},
  'people/attention': { only: [] },
  'notifications/list': { status: 'dead' },
  'slack/get': {},
  'mail/get': {},
  'api/get': {},
  'mechanism/get': {},
  'slack/channels-in-use': {},
  'definitions/closed-spaces': {},
  'webhooks/list': {},
  'health/names': {},
  'routing/held-back': {},
  'health/permissions': {},
  'health/license': {},
  'notifications/preview-slack': { from: 0, withUnconfirmed: true, withoutTitles: true },
  'retention/get': {},
  'site-check/get': {},
  'health/services': {},
  'health/figures': {},
  'approvals/corrected': {},
};

export const HEALTH_TRIALS: readonly Trial[] = [
  {
    name: 'Health with 275 definitions, and 100 approvers without access',
    covers: [
      ...['batch', 'names', 'products', 'services', 'figures'].map((name) => `health/${name}`),
      ...['stuck', 'without-access'].map((name) => `approvals/${name}`),
    ],
    withinSeconds: 10,
    async prepare(site) {
      await defineMany(site, 125, (nth) => `Unit ${nth}`);
      await site.define('Board', [asking(staffFrom(1, 100))]);
      const readers = { users: [PEOPLE.ada.accountId, APP_ACCOUNT.accountId] };
      site.sandbox.jira.restrict(itemAt(0).id, readers, STAFF[0]);
      await site.start('Board', { place: itemAt(0) });
      await site.settle(5);
    },
    async play({ admin }) {
      const calls = Object.entries(HEALTH_CALLS).map(([name, input]) => ({ name, input }));
      const answers = accepted(await admin('health/batch', { calls }));
      expect(calls.filter((_, nth) => answers[nth] === null)).toEqual([]);
      // The cast is safe because the batch answers as each call does.
      const answerTo = <T>(call: string): T =>
        accepted(answers[calls.findIndex(({ name }) => name === call)] as Answer<T>);
      const names = answerTo<readonly UnmatchedNamesView[]>('health/names');
      expect(names.map(({ unmatched }) => unmatched.length)).toEqual(Array(126).fill(1));
      const { rows } = answerTo<{ rows: readonly AttentionEntry[] }>('approvals/without-access');
      expect(rows.flatMap(({ withoutAccess = [] }) => withoutAccess)).toHaveLength(100);

      for (const call of ['health/names', 'health/products', 'health/services', 'health/figures'] as const)
        accepted(await admin(call));
      for (const call of ['approvals/stuck', 'approvals/without-access'] as const) accepted(await admin(call));
    },
  },
  {
    name: 'History, the audit log, and a person’s approvals',
    covers: [
      ...['list', 'search', 'view', 'preview-replay', 'preview-slack', 'replay', 'send-to-slack'].map(
        (name) => `notifications/${name}`,
      ),
      ...['trace', 'export', 'export-more', 'exports'].map((name) => `audit/${name}`),
      'person/approvals',
      'person/reassign',
    ],
    async play({ admin, approvals }) {
      const ben = PEOPLE.ben.accountId;
      const first = accepted(await admin('notifications/list'));
      const second = accepted(await admin('notifications/list', { cursor: first.cursor }));
      const keys = [...first.rows, ...second.rows].map(({ key }) => key);
      expect(keys).toHaveLength(100);
      for (const filter of [{}, { person: ben }, { product: 'jira' }, { subject: 'TEAM1-1' }]) {
        expect(accepted(await admin('notifications/view', filter)).rows).not.toEqual([]);
        for (const call of ['search', 'preview-replay', 'preview-slack'] as const)
          accepted(await admin(`notifications/${call}`, filter));
      }
      for (const call of ['replay', 'send-to-slack'] as const) accepted(await admin(`notifications/${call}`, { keys }));

      accepted(await admin('audit/trace', { text: 'TEAM1-1' }));
      let part = accepted(await admin('audit/export', { format: 'csv' }));
      while ('ticket' in part) part = accepted(await admin('audit/export-more', { ticket: part.ticket }));
      accepted(await admin('audit/exports'));

      expect(accepted(await admin('person/approvals', { accountId: ben })).rows).not.toEqual([]);
      const change = { step: 0, from: ben, to: STAFF[1], reason: 'Ben is away.', requestId: 'request-reassign' };
      accepted(await admin('person/reassign', { approvalId: approvals[100].id, ...change }));
    },
  },
];

import { expect } from 'vitest';
import type { ApprovalList, BulkResult, InboxEntry, StepTimesView } from '../../../../src/app/contract';
import { accepted, PEOPLE } from '../../../support/story';
import type { WideSite } from '../site';
import type { Trial } from '../trial';
import { STAFF, times, WIKI_SPACES } from '../world';

const PRODUCTS = [
  { product: 'Jira', page: 'own', withinSeconds: 10 },
  { product: 'Confluence', page: 'inConfluence', withinSeconds: 15 },
] as const;

const openIn = ({ approvals }: WideSite): WideSite['approvals'] =>
  approvals.filter(({ isRestricted }) => !isRestricted);

export const LIST_TRIALS: readonly Trial[] = PRODUCTS.flatMap(({ product, page, withinSeconds }): readonly Trial[] => [
  {
    name: `My work and the first page of All approvals in ${product}`,
    covers: [
      ...['inbox/watch', 'approvals/inbox', 'approvals/requested', 'approvals/done'],
      ...['all/approvals', 'all/definitions', 'delegations/definitions'],
    ],
    withinSeconds,
    async play(site) {
      const call = site[page];
      const { view } = accepted(await call<{ view: { approvals: readonly InboxEntry[] } }>('inbox/watch', 'ben'));
      expect(view.approvals).toHaveLength(300);
      expect(view.approvals.filter(({ isHidden }) => !isHidden)).toHaveLength(openIn(site).length);
      for (const name of ['approvals/inbox', 'approvals/done']) accepted(await call(name, 'ben'));
      expect(accepted(await call<{ rows: readonly unknown[] }>('approvals/requested', 'ada')).rows).toHaveLength(25);

      for (const order of ['oldest', 'newest']) {
        const { rows, counts } = accepted(
          await call<ApprovalList>('all/approvals', 'ben', { order, withCounts: true }),
        );
        expect(rows).toHaveLength(25);
        expect(counts?.open).toEqual({ value: 100, isCut: true });
      }
      for (const name of ['all/definitions', 'delegations/definitions']) accepted(await call(name, 'ben'));
    },
  },
  {
    name: `searching, exporting, and timing all approvals in ${product}`,
    covers: ['all/approvals', 'all/times'],
    async play(site) {
      const call = site[page];
      accepted(await call('all/approvals', 'ben', { search: 'no such title', withCounts: true }));

      const exported: string[] = [];
      let cursor: string | undefined;
      do {
        const input = { state: 'all', order: 'oldest', isExport: true, cursor };
        const list = accepted(await call<ApprovalList>('all/approvals', 'ben', input));
        exported.push(...list.rows.map(({ approvalId }) => approvalId));
        cursor = list.cursor;
      } while (cursor !== undefined);
      expect(exported).toEqual(openIn(site).map(({ id }) => id));

      const { definitions, cut } = accepted(await call<StepTimesView>('all/times', 'ben'));
      expect(definitions).toHaveLength(1);
      expect(cut).toBe(product === 'Jira' ? undefined : 'some');
    },
  },
  {
    name: `reminding and reassigning 25 approvals in ${product}`,
    covers: ['all/rights', 'all/remind', 'all/reassign'],
    async play(site) {
      const call = site[page];
      const spaces = WIKI_SPACES.slice(0, 25).map(({ key }) => `confluence:${key}`);
      expect(accepted(await call('all/rights', 'cleo', { spaces }))).toEqual(spaces);

      const ids = openIn(site).map(({ id }) => id);
      // In Confluence, no one is an admin of work items.
      const selections = product === 'Jira' ? [ids.slice(-25), ids.slice(0, 25)] : [ids.slice(-25)];
      for (const [nth, approvalIds] of selections.entries()) {
        const approvals = approvalIds.map((approvalId) => ({ approvalId, from: PEOPLE.ben.accountId }));
        const requestId = `request-bulk-${nth}`;
        const inputs = {
          'all/remind': { approvalIds, requestId },
          'all/reassign': { approvals, to: STAFF[1], reason: 'Ben is away.', requestId },
        };
        for (const [name, input] of Object.entries(inputs)) {
          const results = accepted(await call<readonly BulkResult[]>(name, 'ada', input));
          expect(results.map(({ outcome, text }) => text ?? outcome)).toEqual(times(25, () => 'done'));
          await site.sandbox.travel(60_000);
        }
      }
    },
  },
]);

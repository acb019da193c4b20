import * as z from 'zod/mini';
import type { Audit } from '../../ledger/audit';
import { answered, refused, type Served } from '../../shared/answer';
import { parseOrThrow } from '../../shared/parse';
import type { Approvals } from '../approvals';
import { stuckText, UNREADABLE } from '../core/words';
import { readHistory } from '../history';
import type { ApprovalQueries, StoredApproval } from '../store';
import type { AttentionApi, AttentionEntry } from './contract';
import { historyInput, toHistoryView } from './views/history-view';

export type Parts = {
  approvals: Pick<Approvals, 'load'>;
  queries: Pick<ApprovalQueries, 'inList'>;
  audit: Pick<Audit, 'read'>;
};

const pageInput = z.object({ cursor: z.optional(z.string()) });
const NO_APPROVAL = refused('Baton can’t find this approval.');

/** Approvals that wait for an administrator, and the history of any approval, deleted ones included. */
export const createAttention = ({ approvals, queries, audit }: Parts): Served<AttentionApi, unknown> => ({
  'approvals/attention': async () => answered((await queries.inList('stuck')).approvals.flatMap(toEntries)),

  async 'approvals/stuck'(_caller, payload) {
    const page = await queries.inList('stuck', parseOrThrow(pageInput, payload, 'query').cursor);
    return answered({ rows: page.approvals.flatMap(toEntries), cursor: page.cursor });
  },

  async 'approvals/history'(_caller, payload) {
    const input = parseOrThrow(historyInput, payload, 'history');
    const stored = await approvals.load(input.approvalId);
    if (stored === undefined) return NO_APPROVAL;
    return answered(toHistoryView(stored.state, await readHistory(stored, audit.read, input.from), { admin: true }));
  },
});

function toEntries({ state: approval }: StoredApproval): readonly AttentionEntry[] {
  const { key, title, url, kind } = approval.subject;
  const entry = { approvalId: approval.id, definitionName: approval.definition.name, subject: { key, title, url } };
  if (approval.unreadable !== undefined) {
    const waiting = approval.steps.find(({ status }) => status === 'open' || status === 'resolving');
    return [{ ...entry, step: waiting?.name ?? '', problem: UNREADABLE[kind], since: approval.unreadable.since }];
  }
  return approval.steps.flatMap((step) => {
    if (step.status !== 'open' || step.deadlock === undefined) return [];
    const { reason, since } = step.deadlock;
    return [{ ...entry, step: step.name, problem: stuckText('This step', reason, step.excluded), since }];
  });
}

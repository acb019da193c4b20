import { type MessageDeps, readMessages } from '../../features/audit/messages/read';
import { messageWords } from '../../features/audit/messages/words';
import { inTimeOrder } from '../../features/audit/reader';
import { type Evidence, evidenceIn } from '../../messaging/delivery/history/evidence';
import type { ApprovalQueries } from '../store/store';
import type { HistoryView } from '../views/history-contract';
import { createApprovalHistory } from './notifications';

/**
 * Lists whether and how people were told about an approval. Only Jira admins may see `all` messages. Other readers get
 * the `requests` and reminders, whose delivery the panel shows too.
 */
export type MessageHistoryLoader = (
  id: string,
  which: 'all' | 'requests',
) => Promise<Pick<HistoryView, 'messages' | 'areMessagesCut'>>;

export const createMessageHistoryLoader =
  (deps: MessageDeps & { queries: Pick<ApprovalQueries, 'loadListed'> }): MessageHistoryLoader =>
  async (id, which) => {
    const { entries, next } = await readMessages(deps, [id]);
    const shown = entries.filter((entry) => which === 'all' || isRequestOrReminder(evidenceIn(entry)));
    const describe = await messageWords(createApprovalHistory(deps), { explainsFailures: which === 'all' })(shown);
    return {
      messages: shown
        .sort(inTimeOrder)
        .map((entry) => ({ id: entry.record, at: entry.at, text: describe(entry)?.text ?? [] })),
      areMessagesCut: next !== undefined || undefined,
    };
  };

/** A request that was replaced before it was sent doesn't count, because the newer one is listed. */
function isRequestOrReminder(evidence: Evidence | undefined): boolean {
  if (evidence?.kind !== 'request' && evidence?.kind !== 'reminder') return false;
  return !evidence.reasons.includes('asked-anew-before-sent');
}

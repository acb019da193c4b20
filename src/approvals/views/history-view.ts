import * as z from 'zod/mini';
import type { ApprovalEvent, HistoryPage } from '../core/event';
import type { Approval } from '../core/model';
import { colleaguesAddresses } from '../notify/words/addresses';
import { approvedLines } from '../store/approved';
import type { HistoryView } from './history-contract';
import { newsInEntries } from './history-lines';
import { historyText, textWithQuote } from './history-text';
import { approvalId } from './inputs';

export const historyInput = z.object({ approvalId, from: z.optional(z.int().check(z.gte(1))) });

/**
 * Includes the correlation ID for administrators, so that they can find the log lines. `isVisible` says whether the
 * reader can open the subject.
 */
export function toHistoryView(
  approval: Approval,
  { entries, next }: HistoryPage,
  { admin, isVisible }: { admin: boolean; isVisible: boolean },
): HistoryView {
  const news = newsInEntries(approval, entries);
  const remarks = new Map(entries.map(({ sequence, event }) => [sequence, remarkIn(event) ?? '']));
  return {
    addresses: isVisible ? colleaguesAddresses(approval, remarks) : undefined,
    entries: entries.map(({ sequence, at, correlation, event, approved }, index) => {
      const told = news[index] ?? event;
      return {
        sequence,
        at,
        text: isVisible ? textWithQuote(approval, told, sequence) : historyText(approval, told),
        isTechnical: (approved === undefined && news[index] === undefined) || undefined,
        remark: isVisible ? remarkIn(event) : undefined,
        approved: isVisible ? approved && approvedLines(approved) : undefined,
        correlation: admin ? correlation : undefined,
      };
    }),
    next,
  };
}

/** The comment or reason that a person gave with the event. */
export function remarkIn(event: ApprovalEvent): string | undefined {
  if ('comment' in event) return event.comment;
  return 'by' in event && 'reason' in event ? event.reason : undefined;
}

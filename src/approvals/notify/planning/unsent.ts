import { reminderNumber } from '../../../messaging/core/keys';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { SkippedRecipient } from '../../../messaging/delivery/history/left-out';
import { shownReason } from '../../core/editors/editor-seats';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { readersOf } from '../../core/steps/steps';
import { hasActionEnded } from '../../core/verdict/action-end';
import { actionIndex } from '../keys';
import { noticeTypeOf } from '../notices';

/**
 * The people excluded by these approver lookups. Skips anyone who has a request, because it already shows the
 * exclusion.
 */
export const excludedRecipientsIn = (
  approval: Approval,
  events: readonly { event: ApprovalEvent }[],
): readonly SkippedRecipient[] =>
  events.flatMap(({ event }) => {
    if (event.type !== 'step.staffed') return [];
    const readers = readersOf(approval.steps[event.step] ?? { approvers: [] });
    return event.excluded
      .filter(({ id }) => !readers.has(id))
      .map(({ id, because }) => ({
        step: event.step,
        recipient: id,
        reason: `excluded-${shownReason(approval, id, because)}`,
      }));
  });

/** Whether a message that failed some time ago would mislead its reader now, or an action is no longer called for. */
export function isStale(approval: Approval, planned: PlannedNotification): boolean {
  if (planned.kind === 'effect') return hasActionEnded(approval, actionIndex(planned));
  if (planned.kind === 'reminder') return reminderNumber(planned) < (approval.steps[planned.step]?.reminders ?? 0);
  return noticeTypeOf(planned)?.isStale?.(approval, planned) === true;
}

import type { PersonId } from '../../../base/shared/brand';
import type { PlannedNotification, Reason } from '../../../messaging/core/model';
import { NOT_IN_FORCE } from '../../../messaging/core/next-action';
import type { NotificationPlan } from '../../../messaging/core/notifier';
import { isApprovedQuietly, isRenewal, isSameContent } from '../../core/approval';
import { closingContent } from '../../core/content/page-versions';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { closingDecisionOf } from '../../core/steps/decisions';
import { seriesOf, splitByAge, voidReasonOf } from '../../core/verdict/verdict';
import { CHANNEL_NEWS, newsKey } from '../keys';
import { outcomeReaderOf } from '../planning/event-rules';

/**
 * The news tells the people and the channel in `terms.tell` that an approval is approved. Its rows are created when the
 * outcome becomes final. Later events only update them, so that those that retention has deleted don't come back.
 */
export function planNews(
  approval: Approval,
  events: readonly { readonly event: ApprovalEvent }[],
  onSubject: readonly Approval[],
): NotificationPlan {
  const rows = newsRowsOf(approval);
  const hasBecomeFinal = events.some(({ event }) => event.type === 'approval.settled');
  const isDue = rows.length > 0 && hasBecomeFinal && !isFromRun(approval) && !renewsSameText(approval, onSubject);
  return isDue ? { created: rows, updated: [] } : { created: [], updated: rows };
}

/** Empty until the approval is approved and final. */
export function newsRowsOf(approval: Approval): readonly PlannedNotification[] {
  if (approval.status !== 'approved' || !approval.settled) return [];
  const { people = [], channel } = approval.terms.tell ?? {};
  return [...(channel === undefined ? [] : [CHANNEL_NEWS]), ...people.map(newsKey)];
}

/** Whether a run over existing pages started the approval. Its renewals inherit `runBy`, but can be about a new text. */
const isFromRun = (approval: Approval): boolean => approval.runBy !== undefined && !isRenewal(approval);

/** After an approval that was outdated or overruled, even the same text is news. */
function renewsSameText(approval: Approval, onSubject: readonly Approval[]): boolean {
  if (approval.follows === undefined) return false;
  const earlier = splitByAge(approval, seriesOf(onSubject, approval)).older.find(({ status }) => status === 'approved');
  if (!earlier || earlier.outdatedAt !== undefined || voidReasonOf(earlier) === 'overruled') return false;
  return isSameContent(closingContent(earlier), closingContent(approval));
}

/** Why the news isn't sent, as far as the approval's own record can tell. `withhold.ts` has the other reasons. */
export function obsoleteNewsReason(approval: Approval, { recipient }: PlannedNotification): Reason | undefined {
  if (recipient !== undefined && hearsOfOutcome(approval, recipient)) return 'hears-anyway';
  if (approval.status !== 'approved' || voidReasonOf(approval) !== undefined) return NOT_IN_FORCE;
  return approval.shelved !== undefined || approval.subjectDeleted ? 'removed-before-sent' : undefined;
}

/**
 * The requester gets a notice, and the person who closed the approval saw its outcome. An earlier approver's request is
 * only edited, which makes no sound.
 */
function hearsOfOutcome(approval: Approval, person: PersonId): boolean {
  if (person === outcomeReaderOf(approval) && !isApprovedQuietly(approval)) return true;
  return closingDecisionOf(approval)?.by === person || hasClosedLastVote(approval, person);
}

const hasClosedLastVote = (approval: Approval, person: PersonId): boolean =>
  approval.status === 'approved' &&
  approval.steps.some(
    (step) =>
      step.status === 'approved' &&
      step.closedAt === approval.closedAt &&
      step.because === 'moderator' &&
      step.vote?.moderator === person,
  );

import type { PersonId } from '../../../base/shared/brand';
import type { Approval, Step } from '../model';
import type { ApprovalCommandTime, ApprovalTransition } from '../transition';
import { ownRejectersIn, standingRejectionsElsewhere } from './objections';
import { rejectersInSeries } from './series-rejections';
import { withPromisesEnded } from './silence';

/**
 * A rejection keeps silence from passing the same step in the series' other open requests. Messages are drawn from one
 * record, so each of those requests notes the rejection, and stops promising that silence approves.
 */

/** Returns the same approval if its notes are up to date. The events have the requests redrawn. */
export function noteRejectionsElsewhere(
  approval: Approval,
  onSubject: readonly Approval[],
  now: ApprovalCommandTime,
): ApprovalTransition {
  if (approval.status !== 'pending') return { next: approval, events: [] };
  const steps = approval.steps.map((step) =>
    mayPassBySilence(step) ? withRejectersElsewhere(step, rejectersInSeries(step, approval, onSubject), now) : step,
  );
  const isUpToDate = steps.every((step, index) => step === approval.steps[index]);
  return isUpToDate ? { next: approval, events: [] } : withPromisesEnded(approval, { ...approval, steps });
}

const mayPassBySilence = ({ status, deadline }: Step): boolean =>
  status !== 'approved' && deadline?.onExpiry === 'approve';

/** A step that has told its approvers that it will expire keeps its notes, even if the rejection is undone. */
function withRejectersElsewhere(
  step: Step,
  inSeries: readonly PersonId[],
  { at, sequence }: ApprovalCommandTime,
): Step {
  const { status, rejectedElsewhere = [] } = step;
  const standing = standingRejectionsElsewhere(step);
  const known = [...ownRejectersIn(step), ...standing.map(({ by }) => by)];
  const added = inSeries.filter((person) => !known.includes(person));
  const hasAsked = status === 'open' || status === 'returned';
  const undone = hasAsked ? [] : standing.filter(({ by }) => !inSeries.includes(by));
  const kept = rejectedElsewhere.filter((noted) => !added.includes(noted.by) && !undone.includes(noted));
  if (added.length === 0 && kept.length === rejectedElsewhere.length) return step;
  const notes = [...kept, ...added.map((by) => ({ by, at, sequence }))];
  return { ...step, rejectedElsewhere: notes.length === 0 ? undefined : notes };
}

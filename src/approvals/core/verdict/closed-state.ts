import type { Instant } from '../../../base/shared/brand';
import type { ClosedState, ClosedStateName, DecidedBy } from '../../../base/shared/text/closed-states';
import { hasChangedSinceDecision, isPassedByVote } from '../approval';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval } from '../model';
import { isReplaced } from './listing';
import { ownStateOf, voidReasonOf } from './verdict';

/**
 * Where a closed approval stands. Every surface takes this answer, and its words from `CLOSED_STATES`.
 *
 * `isEdited` is for a surface that has read the subject, and found an edit that the record doesn't have yet.
 */
export function closedStateOf(approval: ClosedApproval, at: Instant, isEdited = false): ClosedState {
  const own = decidingStateOf(approval, at, isEdited);
  if (voidReasonOf(approval, at) === 'overruled') return { ...own, state: 'overruled' };
  // Most replaced approvals were outdated or had lapsed first, which no longer needs anyone's attention.
  return isReplaced(approval) ? { ...own, state: 'replaced' } : own;
}

/** The states of an approval that gives its series' verdict. */
export type DecidingStateName = Exclude<ClosedStateName, 'replaced' | 'overruled'>;

/** For the approval that the verdict has named. It ignores the listing, which can be behind the verdict. */
export function decidingStateOf(
  approval: ClosedApproval,
  at: Instant,
  isEdited = false,
): ClosedState<DecidingStateName> {
  const state = ownStateOf(approval, at);
  const isChanged = state === 'approved' && (isEdited || hasChangedSinceDecision(approval));
  return {
    state: isChanged ? 'changed' : state,
    by: decidedByOf(approval),
    finalAt: approval.settled || at >= approval.finalAt ? undefined : approval.finalAt,
  };
}

export function decidedByOf(approval: Approval): DecidedBy {
  if (approval.byRule) return 'rule';
  if (isPassedByVote(approval)) return 'vote';
  return isDirect(approval.definition) ? 'direct' : 'people';
}

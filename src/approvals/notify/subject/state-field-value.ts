import type { DefinitionId } from '../../../base/shared/brand';
import { CLOSED_STATES } from '../../../base/shared/text/closed-states';
import type { Approval } from '../../core/model';
import { type HoldUp, waitStateOf } from '../../core/turns/wait-state';
import { type DecidingStateName, decidingStateOf } from '../../core/verdict/closed-state';
import { AS_RECORDED, overallVerdictOf } from '../../core/verdict/verdict';

type FieldState = HoldUp | DecidingStateName | 'vote' | 'direct';

/**
 * The values of the field "Baton approval". Customers' filters depend on them, so they share no text with the screens,
 * and must never change. Only a definition's final approval that holds has the word "Approved".
 */
export const STATE_FIELD_VALUES: Readonly<Record<FieldState, string>> = {
  waiting: 'Waiting for approval',
  overdue: 'Approval overdue',
  question: 'Waiting for an answer',
  returned: 'Changes requested',
  stuck: 'Approval stuck',
  'on-hold': 'Approval on hold',
  outdated: 'Approval outdated',
  provisional: 'Not final yet',
  approved: 'Approved',
  changed: 'Approved, changed since',
  vote: 'Vote closed',
  direct: 'Direct request accepted',
  rejected: 'Rejected',
  expired: 'Approval expired',
  cancelled: 'Approval cancelled',
  lapsed: 'No longer valid',
};

/**
 * The value of the field Baton approval. Null without an approval. Unlike the lozenge, the field has its own value for
 * an approved direct request, and keeps its last value while Baton can't open the work item to write it.
 */
export function toStateFieldValue(approvals: readonly Approval[], archived?: readonly DefinitionId[]): string | null {
  const verdict = overallVerdictOf(approvals, AS_RECORDED, archived);
  return verdict === undefined ? null : STATE_FIELD_VALUES[fieldStateOf(verdict.approval)];
}

function fieldStateOf(approval: Approval): FieldState {
  if (approval.status === 'pending') return waitStateOf(approval).holdUp;
  const { state, by } = decidingStateOf(approval, AS_RECORDED);
  return CLOSED_STATES[state].counts && (by === 'vote' || by === 'direct') ? by : state;
}

import type { PendingApproval } from '../core/model';
import { type WaitState, waitStateOf } from '../core/turns/wait-state';
import { type OpenStage, openStageOf } from '../core/verdict/listing';
import { dueDateOf } from '../notify/words/due';
import { namedCauseOf, unnamedCauseOf } from '../notify/words/wait-state';
import type { WaitView } from './contract';

/** Where an open approval stands, for the rows of all lists. Only for a viewer who can open the subject. */
export function toWaitView(approval: PendingApproval, wait: WaitState): WaitView {
  const deadlines = approval.steps.flatMap((step) => (step.status === 'open' ? (step.clock?.dueAt ?? []) : []));
  return {
    holdUp: wait.holdUp,
    cause: namedCauseOf(approval, wait),
    waitingFor: wait.withDelegates,
    dueAt: deadlines.length === 0 ? undefined : Math.min(...deadlines),
    dueOn: dueDateOf(approval, deadlines[0]),
  };
}

/** Set for the approvals that the filter Stuck finds, which include those on hold. */
export function toStuckView(
  approval: PendingApproval,
  wait: WaitState,
): { deactivated: readonly string[]; text: string } | undefined {
  const text = unnamedCauseOf(approval, wait);
  return text === undefined ? undefined : { deactivated: wait.cause?.deactivated ?? [], text };
}

/** The stage that the index files an open approval under, refined by what the index doesn't tell apart. */
export function openRowStateOf(approval: PendingApproval): OpenStage | 'returned' {
  const stage = openStageOf(approval);
  return stage === 'waiting' && waitStateOf(approval).holdUp === 'returned' ? 'returned' : stage;
}

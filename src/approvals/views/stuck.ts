import type { PendingApproval } from '../core/model';
import { actingRequester } from '../core/steps/stand-in';
import { deactivatedIn } from '../core/steps/waiting';
import { lacksRequester } from '../core/turns/requester-turns';
import { stuckStepText } from '../core/words';

const UNREADABLE = { 'work-item': 'Baton can’t open this work item', page: 'Baton can’t open this page' };

/** Why an approval is stuck, for display in a list row. Undefined if it isn't stuck. */
export function stuckReasonOf(approval: PendingApproval): { deactivated: readonly string[]; text: string } | undefined {
  const { unreadable, subject, steps, ownerStandsIn } = approval;
  if (unreadable !== undefined) return { deactivated: [], text: UNREADABLE[subject.kind] };
  if (lacksRequester(approval))
    return {
      deactivated: [actingRequester(approval)],
      text: `The ${ownerStandsIn ? 'definition’s owner' : 'requester'} is deactivated`,
    };
  const step = steps.find((each) => each.status === 'open' && each.deadlock !== undefined);
  if (step?.status !== 'open' || step.deadlock === undefined) return undefined;
  return {
    deactivated: deactivatedIn(step),
    text: stuckStepText(approval, step, step.deadlock.reason),
  };
}

import { type AccountId, isFormer } from '../../../base/shared/brand';
import type { SubjectState } from '../../../site/subjects/core/model';
import { isShownToCustomer } from '../customer';
import type { Approval, Approver, Step } from '../model';
import { typedIn } from './outsiders';

type Request = Pick<Approval, 'terms' | 'subject'>;

/** The person whose manager is asked: in the portal, the current reporter. Undefined if the work item has no reporter, or an erased one. */
export function requestedFor(approval: Approval, { involved: { reporter } }: SubjectState): AccountId | undefined {
  if (!isShownToCustomer(approval)) return approval.requester;
  return isFormer(reporter) ? undefined : reporter;
}

export const asksManager = ({ steps }: Approval): boolean => steps.some(({ asks }) => asks.type === 'manager');

export const isForFormerReporter = ({ formerReporter }: Approver): boolean => formerReporter !== undefined;

export const passedForOtherReporter = ({ hasOtherReporter }: Approval, { asks, status }: Step): boolean =>
  hasOtherReporter === true && asks.type === 'manager' && status === 'approved';

export const namesOnePerson = (step: Step, state: Pick<SubjectState, 'content'>): boolean =>
  step.asks.type === 'manager' || typedIn(step, state) !== undefined;

/** Adds the exclusions that apply although the definition doesn't list them. */
export function withImpliedExclusions(request: Request, step: Step, state: Pick<SubjectState, 'content'>): Step {
  const { exclude } = step;
  const excludesBoth = namesOnePerson(step, state) || (isShownToCustomer(request) && exclude.includes('requester'));
  const missing = (['requester', 'reporter'] as const).filter((each) => excludesBoth && !exclude.includes(each));
  return missing.length === 0 ? step : { ...step, exclude: [...exclude, ...missing] };
}

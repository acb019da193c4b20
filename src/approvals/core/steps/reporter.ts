import { type AccountId, isFormer } from '../../../base/shared/brand';
import { followsRequester } from '../../../base/shared/steps/source-kinds';
import type { SubjectState } from '../../../site/subjects/core/model';
import { isShownToCustomer } from '../customer';
import type { Approval, Approver, Step } from '../model';
import { typedIn } from './outsiders';

type Request = Pick<Approval, 'terms' | 'subject'>;

/**
 * The person whose manager is asked. A work item whose definition is for the portal (`isShownToCustomer`) is always
 * requested for its current reporter. Undefined if it has none, or an erased one (`isFormer`).
 */
export function requestedFor(approval: Approval, { involved: { reporter } }: SubjectState): AccountId | undefined {
  if (!isShownToCustomer(approval)) return approval.requester;
  return isFormer(reporter) ? undefined : reporter;
}

export const asksManager = ({ steps }: Approval): boolean => steps.some(({ asks }) => followsRequester(asks));

/** Whether the seat was given for someone who is no longer the reporter, such as to that person's manager. */
export const isForFormerReporter = ({ formerReporter }: Approver): boolean => formerReporter !== undefined;

/** Whether this manager's step was approved for a person who is no longer the work item's reporter. */
export const passedForOtherReporter = ({ hasOtherReporter }: Approval, { asks, status }: Step): boolean =>
  hasOtherReporter === true && followsRequester(asks) && status === 'approved';

/** Whether the step asks a manager, or the person whose email address is typed into a text field. */
export const namesOnePerson = (step: Step, state: Pick<SubjectState, 'content'>): boolean =>
  followsRequester(step.asks) || typedIn(step, state) !== undefined;

/**
 * Excludes both the requester and the reporter, even if the definition doesn't, in two cases: the step asks a manager
 * or a typed address, or it excludes the requester of a portal request. In the first, either of them could be named to
 * approve their own request. In the second, the request is for the reporter, whoever started it.
 */
export function withImpliedExclusions(request: Request, step: Step, state: Pick<SubjectState, 'content'>): Step {
  const { exclude } = step;
  const excludesBoth = namesOnePerson(step, state) || (isShownToCustomer(request) && exclude.includes('requester'));
  if (!excludesBoth) return step;
  const missing = (['requester', 'reporter'] as const).filter((role) => !exclude.includes(role));
  return missing.length === 0 ? step : { ...step, exclude: [...exclude, ...missing] };
}

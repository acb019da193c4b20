import type { Assignment } from '../../schema/assignment-schema';

/** Questions about urgent work. `schema/urgent-schema.ts` explains its states. */

export type UrgentState = NonNullable<Assignment['urgent']>['state'];

type Facts = Pick<Assignment, 'urgent' | 'routing' | 'search' | 'holder'>;

/** Undefined if the work isn't known to have been for the person on call. */
export const urgentStateOf = ({ urgent }: Facts): UrgentState | undefined => urgent?.state;

export const isUnanswered = (assignment: Facts): boolean => urgentStateOf(assignment) === 'unanswered';

export const isQuiet = (assignment: Facts): boolean =>
  urgentStateOf(assignment) === 'quiet' || seeksOthersUnderNewRules(assignment);

/** Publishing has made held work urgent, and Baton itself looks for another holder, such as before a due time. */
function seeksOthersUnderNewRules({ urgent, search, holder }: Facts): boolean {
  const wasOrdinaryWork = holder?.heldUnder !== undefined && !holder.heldUnder.routing.isOnCall;
  return urgent?.state === 'answered' && wasOrdinaryWork && search !== undefined && search.by === undefined;
}

/** False once the on-call rule that the assignment has stored is no longer a reason to wake anyone. */
export const mayWakePeople = (assignment: Facts): boolean =>
  !isQuiet(assignment) && urgentStateOf(assignment) !== 'over';

/** Whether questions repeat and widen: without a yes, or if the holder of on-call work is off duty when it is due. */
export function isPaged(assignment: Facts): boolean {
  const seeksRelief = assignment.search?.cause === 'unattended' && assignment.routing?.isOnCall === true;
  return isUnanswered(assignment) || (seeksRelief && mayWakePeople(assignment));
}

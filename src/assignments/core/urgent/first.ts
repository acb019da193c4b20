import type { AccountId } from '../../../base/shared/brand';
import type { Assignment } from '../../schema/assignment-schema';
import type { SearchAttempt } from '../choose/attempt';
import { isShiftRunning } from '../choose/team';
import { departureOf } from '../review';
import type { AssignmentTransition } from '../transition';
import { isUnanswered } from './state';

/** The assignee of urgent work, or whoever it was passed on to, is asked first, and alone for one time to accept. */

/** Whether the person or pool that someone chose was asked in vain, so that the rule chooses from now on. */
export function hasChoiceHadItsTurn(assignment: Assignment): boolean {
  const { search, asked } = assignment;
  if (search === undefined || !isUnanswered(assignment)) return false;
  if (search.to !== undefined) return asked.includes(search.to);
  return search.pool !== undefined && !search.isFallback && search.paging !== undefined;
}

export function assigneeToAsk(
  { next }: AssignmentTransition,
  attempt: SearchAttempt,
): { id: AccountId; why: 'assignee' } | undefined {
  const { search, away, teams, rule } = attempt;
  const id = next.holder?.id;
  const asksAssignee = isUnanswered(next) && (search.cause === 'urgent' || search.cause === 'reopened');
  if (id === undefined || !asksAssignee || next.asked.includes(id) || search.hiddenFrom?.includes(id)) return undefined;
  if (away.has(id) || departureOf(id, undefined, attempt) !== undefined) return undefined;

  // Outside a rotation's hours, no one is woken.
  const onCall = teams.get(rule.pool);
  const isOutsideHours = onCall !== undefined && onCall.rotation().length > 0 && !isShiftRunning(onCall);
  const isAtWork = [...teams.values()].some(({ members }) =>
    members.some((member) => member.id === id && member.isWorking && !member.isOnlyOnCall),
  );
  return isOutsideHours && !isAtWork ? undefined : { id, why: 'assignee' };
}

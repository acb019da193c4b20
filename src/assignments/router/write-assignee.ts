import { retryAt } from '../../base/runtime/judge';
import { isTimeUp } from '../../base/runtime/time-left';
import type { Instant } from '../../base/shared/brand';
import { DAY_MS, SKIP_CACHE } from '../../base/shared/durations';
import { OutOfTimeError, type PermanentError } from '../../base/shared/errors';
import { explanationOf } from '../../messaging/core/explanation';
import { isForbiddenByJira } from '../../site/subjects/core/writes/obstacles';
import { hasPendingWrite, isWriteRefused, spaceKeyOf } from '../core/assignment';
import { ASSIGN_OBSTACLES } from '../core/codes';
import { confirmWrite, markWriteForbidden } from '../core/jira/observe';
import { refuseHolder } from '../core/review';
import { type AssignmentTransition, set } from '../core/transition';
import type { AssignedItem, Assignment, Holder } from '../schema/assignment-schema';
import type { RouterRun } from './run';

/** Jira's refusal quotes the person's name. The name isn't stored, because erasure wouldn't be able to find it. */
const QUOTED_NAME = /(?<=^|\s)['"“„«].*['"“”»](?=$|[\s.,])/;

/**
 * A pending write is tried until it succeeds. After a 403, it waits for a new status, or for a comparison with Jira,
 * such as the daily one.
 */
export const needsAssigneeWrite = (assignment: Assignment, { isComparison }: { isComparison: boolean }): boolean =>
  hasPendingWrite(assignment) && !assignment.item.isArchived && (isComparison || !isWriteRefused(assignment));

/**
 * Makes the holder the assignee in Jira, or removes the assignee if there is no holder, and adds the outcome to the
 * transition. `failingSince` is when the work item was first postponed, which determines the delay of a retry.
 */
export async function writeAssignee(
  run: RouterRun,
  transition: AssignmentTransition,
  failingSince: Instant | undefined,
): Promise<AssignmentTransition> {
  const { holder, item } = transition.next;
  if (holder === undefined || !needsAccessCheck(holder, item)) return assign(run, transition, failingSince);

  const access = await run.fetchAccess(transition.next, holder.id);
  if (access === 'no') return refuseHolder(transition, 'cannot-see');
  const checked = access === 'yes' ? transition : set(transition, { isAccessUnknown: true });
  return assign(run, checked, failingSince);
}

/** Jira only checks who may be assigned in the space, not who may see this work item, so Baton has to. */
export function needsAccessCheck({ how }: Holder, item: AssignedItem): boolean {
  const wasAssignedInJira = how === 'jira';
  if (wasAssignedInJira) return false;
  // The router checks the people that it chooses itself, but the members of a security level can change at any time.
  const wasPickedByPerson = how === 'chosen' || how === 'taken-over';
  return wasPickedByPerson || item.security !== undefined;
}

async function assign(
  run: RouterRun,
  transition: AssignmentTransition,
  failingSince: Instant | undefined,
): Promise<AssignmentTransition> {
  // A write that is cut short can still take effect, after a person has chosen someone else.
  if (isTimeUp(run.clock)) return run.postpone(transition, new OutOfTimeError(), failingSince);
  const { holder, item, write: pendingWrite } = transition.next;
  const { outcome, refusal } = await run.jira.assign(item.id, holder?.id);
  // The write stays pending, and the router stops routing the work item.
  if (outcome !== 'assigned' && (await run.fetchIsSpaceArchived(item.space))) return transition;
  const explanation = explanationOf(refusal);
  switch (outcome) {
    case 'assigned':
      return confirmWrite(transition);
    case 'not-assignable':
      // The refusal may apply to this work item or to the whole space, so refresh the cached answer for the space.
      if (holder !== undefined) await run.assignable.filterAssignable(spaceKeyOf(item), [holder.id], SKIP_CACHE);
      return refuseHolder(transition, 'not-assignable', { explanation: explanation?.replace(QUOTED_NAME, '[name]') });
    case 'forbidden': {
      if (refusal !== undefined && isForbiddenByJira(refusal.code))
        return explainForbidden(run, transition, { refusal, failingSince });
      const nextTryAt = retryAt(pendingWrite?.since ?? run.at, run.at, { longestMs: DAY_MS });
      return markWriteForbidden(transition, nextTryAt, { explanation });
    }
    case 'not-found':
      return run.markHidden(transition, failingSince);
  }
}

/** Jira's 403 is the same for a missing permission as for a status that denies it, so Baton asks which it is. */
async function explainForbidden(
  run: RouterRun,
  transition: AssignmentTransition,
  { refusal, failingSince }: { refusal: PermanentError; failingSince: Instant | undefined },
): Promise<AssignmentTransition> {
  const { item } = transition.next;
  const found = await run.findAssignObstacle(item);
  // That has happened since the router's read, and its next read deals with it.
  const isOutOfReach = found === 'subject-gone' || found === 'subject-archived';
  if (isOutOfReach) return run.postpone(transition, refusal, failingSince);
  const obstacle = ASSIGN_OBSTACLES.find((each) => each === found);
  return markWriteForbidden(transition, undefined, { explanation: explanationOf(refusal), obstacle });
}

import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Assignment } from '../../schema/assignment-schema';
import { isFromPool, isStopped, nomineeOf, pagesIn } from '../assignment';
import { type Roster, reviewNomineeAndHolder } from '../review';
import { type AssignmentTransition, begin, set } from '../transition';
import { urgentStateOf } from '../urgent/state';
import type { Team } from './team';

/** Predicts what becomes of a work item when people leave a pool, with a dry run of the router's own review. */

/** `team` is the pool without the `leavers`. */
export type Leaving = { readonly team: Team; readonly leavers: ReadonlySet<AccountId>; readonly at: Instant };

export type LeavingEffect = 'taken-back' | 'lead-asked' | 'offer-ended';

export function effectOfLeaving(assignment: Assignment, leaving: Leaving): LeavingEffect | undefined {
  if (assignment.closed !== undefined || isStopped(assignment)) return undefined;
  return effectOnHolder(assignment, leaving) ?? (endsOffer(assignment, leaving) ? 'offer-ended' : undefined);
}

function effectOnHolder(assignment: Assignment, leaving: Leaving): LeavingEffect | undefined {
  const { holder, search, escalation } = assignment;
  if (holder === undefined || !leaving.leavers.has(holder.id)) return undefined;
  // The router reviews a holder once any search and any write to Jira have ended.
  const settled = { ...assignment, search: undefined, write: undefined, escalation: search ? undefined : escalation };
  const { next, events } = review(settled, leaving);
  if (next.holder === undefined) return 'taken-back';
  return events.some(({ type }) => type === 'assignment.escalated') ? 'lead-asked' : undefined;
}

function endsOffer(assignment: Assignment, leaving: Leaving): boolean {
  const { team, leavers } = leaving;
  if (pagesIn(assignment).some(({ to, pool, why }) => pool === team.id && isFromPool(why) && leavers.has(to)))
    return true;
  const nominee = nomineeOf(assignment);
  if (nominee === undefined || !leavers.has(nominee)) return false;
  const { events } = review(assignment, leaving);
  return events.some((event) => event.type === 'assignment.rejected' && event.because === 'left-pool');
}

function review(assignment: Assignment, { team, at }: Leaving): AssignmentTransition {
  const roster: Roster = { teams: new Map([[team.id, team]]), inactive: new Set(), away: new Set(), hiddenFrom: [] };
  return reviewNomineeAndHolder(begin(assignment, { at, sequence: 0 }), roster);
}

/** Whether the person on call is asked at any hour if the holder loses the work. */
export function wakesIfTakenBack(assignment: Assignment): boolean {
  const state = urgentStateOf(assignment);
  return state === undefined ? assignment.routing?.isOnCall === true : state === 'answered' || state === 'automatic';
}

/** The holder keeps the work like someone who was chosen by name, whether or not they are in the pool. */
export function detachHolder(transition: AssignmentTransition, pool: string): AssignmentTransition {
  const { holder } = transition.next;
  return holder?.pool === pool ? set(transition, { holder: { ...holder, pool: undefined } }) : transition;
}

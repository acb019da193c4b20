import type { AccountId, Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import { type AssignmentTransition, emit, endSearchKeepingHolder, set, setSearch, withdraw } from '../transition';
import type { ChoiceContext } from './attempt';
import { asFallback } from './choose';
import { asSeenInShadow, type ShadowPlacement } from './shadow-load';
import { isShiftRunning, nextAtWork, type Team, type Turn } from './team';

/** Shadow mode is a dry run. It makes the live choice, and keeps nothing of it but its explanation and its own load. */

type Resolver = (transition: AssignmentTransition, context: ChoiceContext) => AssignmentTransition & { turn?: Turn };

export function resolveInShadow(
  transition: AssignmentTransition,
  context: ChoiceContext,
  resolveLive: Resolver,
): AssignmentTransition & { readonly shadowChoice?: ShadowPlacement } {
  // A wait that goes on isn't explained again, so the dry run begins with a search that is due.
  const dryRun = resolveLive(setSearch(transition, { phase: { type: 'due' } }), {
    ...context,
    rule: { ...context.rule, mode: 'automatic' },
    workers: asSeenInShadow(context.workers, transition.at),
  });
  const choice = dryRun.events.slice(transition.events.length).findLast(({ type }) => type === 'assignment.resolved');
  const paused = pause(transition, context);
  // The live rule would leave the work item with its assignee.
  if (choice?.type !== 'assignment.resolved') return paused;

  const { to: person, pool } = choice;
  const until = person === undefined ? nextShiftAt(context, transition.at) : undefined;
  const explained = emit(set(paused, { explainedAt: paused.sequence }), { ...choice, outcome: 'shadow', until });
  const team = context.teams.get(pool);
  if (person === undefined || team === undefined) return explained;
  return {
    ...explained,
    shadowChoice: { person, until: endOfNextWorkingDay(team, person, transition.at), turn: dryRun.turn },
  };
}

/** For work that was already being routed, stores the rule that paused it. For new work, just ends the search. */
function pause(transition: AssignmentTransition, { table, index, rule }: ChoiceContext): AssignmentTransition {
  const { routing, holder } = transition.next;
  if (routing === undefined || holder !== undefined) return endSearchKeepingHolder(transition);
  return withdraw(set(transition, { routing: { ...routing, table, rule: index, ruleName: rule.name } }), 'shadow');
}

/** Undefined while a shift is running in one of the rule's pools. Absences play no part, because anyone may read this. */
function nextShiftAt({ rule, teams }: ChoiceContext, at: Instant): Instant | undefined {
  const first = teams.get(rule.pool);
  const fallback = teams.get(rule.fallbackPool ?? '');
  const isOnCall = rule.strategy === 'on-call';
  const askedByRotation = isOnCall ? [first, fallback] : [];
  const askedByHours = [isOnCall ? undefined : first, fallback && asFallback(fallback, rule)];
  const startsAt = Math.min(
    ...askedByRotation.map((team) => (team ? onCallFrom(team, at) : NEVER)),
    ...askedByHours.map((team) => (team ? atWorkFrom(team) : NEVER)),
  );
  return startsAt > at && startsAt < NEVER ? startsAt : undefined;
}

const onCallFrom = (team: Team, at: Instant): Instant => (isShiftRunning(team) ? at : team.dutyEndsAt(team.lead, true));

const atWorkFrom = (team: Team): Instant =>
  Math.min(
    ...team.members
      .filter(({ isActive, isNeverAsked }) => isActive && !isNeverAsked)
      .map(({ id }) => nextAtWork(team, id)),
  );

/** For a person without working hours, that is in 24 hours. */
function endOfNextWorkingDay(team: Team, person: AccountId, at: Instant): Instant {
  const nextDay = team.nextDay(person, at);
  const hasHours = team.dutyEndsAt(person, false) < NEVER;
  if (!hasHours) return nextDay;
  const dayAfterNext = team.nextDay(person, nextDay);
  return Math.round(team.after(person, team.minutesUntil(person, dayAfterNext)));
}

import { APP } from '../../cast';
import type { Day } from '../../day-log';
import { hasLostEvents } from '../../world-log';
import { lacksApprovalDuring } from '../approval';
import {
  brokenOf,
  inEachCase,
  isChoice,
  isInterruption,
  LAG_MS,
  requestIn,
  sightsOf,
  type WorkCase,
  type WorkEvent,
  type WorkEvidence,
} from '../evidence';
import type { Pool } from '../log';
import { hoursOf, isAway, isPresent, worksAt } from '../people';
import type { PlannedRule } from '../plan';
import { poolNamed, ruleNamed, rulesDuring, spaceAt } from '../rules';
import { onCallAt } from '../schedules';

const HOUR_MS = 3_600_000;

/** When Baton knows the ticket's fields. A lost event takes the hourly search, and a hidden ticket the daily check. */
export function knownFrom(day: Day, ticket: WorkCase, calmAt: number): number {
  if (sightsOf(day, ticket, APP, 0, calmAt).includes(false)) return calmAt + 25 * HOUR_MS;
  return hasLostEvents(day.stage) || ticket.edits.some(({ isLost }) => isLost) ? calmAt + 2 * HOUR_MS : calmAt;
}

/** Whether a person passed the work on, or named who gets it. */
function isPersonsChoice(events: readonly WorkEvent[]): boolean {
  const { by, cause, to, pool } = requestIn(events) ?? {};
  return by !== undefined && (cause === 'hand-over' || (to ?? pool) !== undefined);
}

/**
 * Invariant 9. An open offer that Baton chose belongs to the rule that matches now, and doesn't rest with a person who
 * is off duty while an eligible colleague is at work.
 */
export const offerPromises = (work: WorkEvidence, calmAt: number): string[] =>
  inEachCase(work, 'offers', (each) => {
    const { day } = work;
    const { kept, shown, events } = each;
    const { type, to = '', why } = kept?.search?.phase ?? {};
    const [rule, pool] = [ruleNamed(day, kept?.routing?.ruleName), poolNamed(day, kept?.routing?.poolName)];
    if (type !== 'offered' || !rule || !pool || !shown?.readers.includes(APP)) return [];
    if (why === 'named' || isPersonsChoice(events)) return [];
    const now = day.stage.now();
    const due = rulesDue(day, each);
    const offer = { each, to, why, rule, pool };
    const colleagues = isOffDuty(offer, work) ? pool.members.at(now).filter((one) => couldTake(one, offer, work)) : [];
    return brokenOf({
      [`is offered by the rule ${rule.name}, although ${due[0]?.name} matches`]:
        now >= knownFrom(day, each, calmAt) && !due.includes(rule),
      [`rests with ${to}, who is off duty, while ${colleagues.join(' and ')} could take it`]: colleagues.length > 0,
    });
  });

/** The rules that match today's facts. There can be two, because a pool's switch leaves open offers alone. */
function rulesDue(day: Day, each: WorkCase): readonly PlannedRule[] {
  const now = day.stage.now();
  const space = spaceAt(day, each, now);
  const offeredAt = each.events.findLast(isChoice)?.at ?? now;
  return space ? rulesDuring(day, each, space, now, now, offeredAt - LAG_MS) : [];
}

type Offer = {
  readonly each: WorkCase;
  readonly to: string;
  readonly why: string | undefined;
  readonly rule: PlannedRule;
  readonly pool: Pool;
};

/** Undefined if the pool's members have changed, because the plan then no longer says whose turn it is. */
export function isOnCall(handle: string, pool: Pool, { day, schedules }: WorkEvidence): boolean | undefined {
  const now = day.stage.now();
  if (pool.members.between(0, now).length > 1) return undefined;
  return onCallAt(pool, schedules.get(pool) ?? [], now).includes(handle);
}

function isOffDuty({ to, why, rule, pool }: Offer, work: WorkEvidence): boolean {
  const now = work.day.stage.now();
  if (isAway(work.day, to, now - LAG_MS, now)) return true;
  if (rule.strategy !== 'on-call') return !worksAt(pool, to, now);
  return isOnCall(to, pool, work) === false && (why === 'on-call' || !worksAt(pool, to, now));
}

/** Jira sends no event when a person gains access, so only colleagues who always had it count. */
function couldTake(handle: string, { each, to, rule, pool }: Offer, work: WorkEvidence): boolean {
  const { day, workers } = work;
  const now = day.stage.now();
  const isCalled = rule.strategy === 'on-call';
  const hasRoom = (workers.get(handle)?.length ?? 0) < pool.capacity || (isCalled && !rule.keepsCapacity);
  // Only an on-call rule wakes the members of a fallback pool who are there just to be on call.
  const isAsleep = !isCalled && pool.name === rule.fallbackPool && pool.layers.length > 0 && !hoursOf(pool, handle);
  const latest = each.events.findLastIndex((event) => event.to === handle || event.who === handle);
  return (
    handle !== to &&
    !isAsleep &&
    hasRoom &&
    (isCalled ? isOnCall(handle, pool, work) === true : worksAt(pool, handle, now)) &&
    isPresent(day, handle, now - LAG_MS, now) &&
    (rule.skills.length === 0 || pool.skilled.includes(handle)) &&
    !sightsOf(day, each, handle, 0, now).includes(false) &&
    (isInterruption(each.events, latest) || !each.kept?.asked.includes(handle))
  );
}

/** Approve, then assign: Baton's own choice makes no one the holder unless the approval holds. */
export const acceptancePromises = (work: WorkEvidence): string[] =>
  inEachCase(work, 'approval', (each) =>
    each.events.flatMap(({ type, outcome, sequence, at }, index) => {
      const before = each.events.slice(0, index + 1);
      // News of a lapsed approval can arrive just after an offer, which then has to end at once.
      const next = each.events[index + 1];
      const isUndone = next?.because === 'not-yet' && next.at - at < LAG_MS;
      const isGiven = type === 'accepted' || outcome === 'assigned' || (outcome === 'offered' && !isUndone);
      const isNamed = before.findLast((event) => event.type === 'resolved')?.why === 'named';
      if (!isGiven || isNamed || isPersonsChoice(before)) return [];
      const wasApproved = lacksApprovalDuring(work.day, each, at - LAG_MS, at).includes(false);
      return wasApproved ? [] : [`entry ${sequence} is ${outcome ?? type} without the approval`];
    }),
  );

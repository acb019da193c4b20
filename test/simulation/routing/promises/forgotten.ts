import { ADMIN, APP, handleOf } from '../../cast';
import type { Day } from '../../day-log';
import { inEachCase, isReleased, LAG_MS, type WorkCase, type WorkEvidence } from '../evidence';
import { isAway, isOnLeave, isPresent, workingMinutes } from '../people';
import { type Hours, type PlannedRule, STATUS } from '../plan';
import { poolNamed, ruleAt, ruleNamed, spaceAt, waitsAt } from '../rules';
import { knownFrom } from './offers';
import { leftAfterReply, leftWaiting, leftWithAssignee } from './overdue';

/** Jira sends no event when a person is deactivated or loses access. The daily check finds that out. */
const UNREPORTED_MS = 25 * 3_600_000;

/** A person who goes away gets this long to hand over their work. */
const GRACE_MINUTES = 10;

const PAGING_MS = 24 * 3_600_000;

const DAYTIME: Hours = { from: 8 * 60, to: 20 * 60 };

/**
 * Invariant 10. Urgent work is never left past its time while someone who could act is at work and hasn't heard of it.
 * Other open work is with a person who can act, or waits by a rule that says so. Otherwise, a person who is
 * present hears of it within the time to accept, counted in the lead's working hours. The returned function is called
 * for each look at the work.
 */
export function createForgottenPromise(calmAt: number): (work: WorkEvidence) => string[] {
  const unattendedSince = new Map<string, number>();
  return (work) =>
    inEachCase(work, 'forgotten', (each) => {
      const { day } = work;
      const now = day.stage.now();
      const rule = ruleAt(day, each, now);
      const late = lateIn(work, each, calmAt);
      if (late) return [late];
      const gap = rule && isCovered(day, each, rule) && now >= knownFrom(day, each, calmAt) && gapIn(day, each, calmAt);
      // Each offer in between was a time at which someone heard of the work.
      const key = `${each.id} ${each.events.findLast(({ outcome, isFirst }) => outcome === 'offered' || isFirst)?.sequence}`;
      if (!gap) {
        unattendedSince.delete(key);
        return [];
      }
      const since = unattendedSince.get(key) ?? now;
      unattendedSince.set(key, since);
      return isOverdue(day, each, rule, since) ? [gap] : [];
    });
}

function lateIn(work: WorkEvidence, each: WorkCase, calmAt: number): string | undefined {
  const now = work.day.stage.now();
  const rule = ruleAt(work.day, each, now);
  if (rule === undefined || now < knownFrom(work.day, each, calmAt)) return undefined;
  if (rule.pool === undefined) return leftWaiting(work, each);
  if (!isCovered(work.day, each, rule)) return undefined;
  return leftWithAssignee(work, each, rule) ?? leftAfterReply(work, each);
}

/** The invariant leaves out released work, and routing that is off or in shadow mode. */
function isCovered(day: Day, each: WorkCase, rule: PlannedRule): boolean {
  const { kept, shown, events, edits, isOld, isAskedFor } = each;
  const now = day.stage.now();
  if (!shown?.readers.includes(APP) || shown.statusCategory === 'done' || isReleased(each)) return false;
  const switches = [spaceAt(day, each, now), poolNamed(day, rule.pool)];
  if (rule.pool === undefined || rule.mode === 'shadow' || switches.some((one) => one?.position.at(now) !== 'on'))
    return false;
  if (kept?.routing !== undefined) return true;
  // Work that arrived while routing was off or in shadow mode is routed only on request.
  const from = edits[0]?.at ?? 0;
  const wasAlwaysOn = [...day.routing.spaces, ...day.routing.pools].every((one) =>
    one?.position.between(from, now).every((position) => position === 'on'),
  );
  return wasAlwaysOn && (!isOld || isAskedFor === true) && !events.some(({ outcome }) => outcome === 'shadow');
}

/** Says why no one attends to the work, if no one does. */
function gapIn(day: Day, each: WorkCase, calmAt: number): string | undefined {
  const { kept, shown } = each;
  const now = day.stage.now();
  const canSee = (handle: string): boolean =>
    now < calmAt + UNREPORTED_MS || shown?.readers.map(handleOf).includes(handle) === true;
  const isThere = (handle: string): boolean =>
    !isAway(day, handle, now - LAG_MS, now) &&
    (now < calmAt + UNREPORTED_MS || day.world.active.get(handle)?.at(now) !== false);
  const { type, to = '' } = kept?.search?.phase ?? {};
  const assignee = shown?.assignee && handleOf(shown.assignee);
  if (type === 'offered' && isThere(to) && canSee(to)) return undefined;
  // A suggestion becomes an offer if no one confirms it.
  if (type === 'suggested') return undefined;
  if (assignee !== undefined && canSee(assignee) && !isLeftBehind(day, each, calmAt)) return undefined;
  const told = kept?.escalation?.to;
  if (told !== undefined && isThere(told)) return undefined;
  const state = assignee === undefined ? 'is with no one' : `is with ${assignee}, who can't act`;
  return `${state}, and ${told === undefined ? 'no one has heard of it' : `only ${told}, who isn't there, has heard of it`}`;
}

/** Whether unstarted work is with a person who is away for days. A choice by name may be deliberate (invariant 7). */
function isLeftBehind(day: Day, { kept, shown }: WorkCase, calmAt: number): boolean {
  const now = day.stage.now();
  return (
    shown?.status === STATUS.toDo &&
    !['chosen', 'taken-over'].includes(kept?.holder?.how ?? '') &&
    (kept?.routing !== undefined || now >= calmAt + UNREPORTED_MS) &&
    isOnLeave(day, handleOf(shown.assignee ?? ''), now)
  );
}

function isOverdue(day: Day, each: WorkCase, matching: PlannedRule, since: number): boolean {
  const { kept } = each;
  const now = day.stage.now();
  const rule = ruleNamed(day, kept?.routing?.ruleName) ?? matching;
  const pool = poolNamed(day, kept?.routing?.poolName ?? rule.pool);
  if (pool === undefined) return true;
  // The admin is the site's only contact, and the last person whom Baton can turn to.
  const isAnyoneThere = [pool.lead, handleOf(ADMIN)].some((handle) => isPresent(day, handle, since, now));
  // Personal hours belong to a member, so a lead who has left the pool works its hours.
  const hours = pool.members.at(now)?.includes(pool.lead) ? pool : { ...pool, shifts: {} };
  // An on-call rule wakes no one for such work, so a lead without working hours hears of it by day.
  const wakesNoOne = rule.strategy === 'on-call' && (waitsAt(day, each, now) || hasPagingRunDown(each, now));
  const awake = wakesNoOne ? { ...hours, hours: hours.hours ?? DAYTIME } : hours;
  // The clock jumps from one look to the next, so Baton can't use the lead's hours in between.
  if (wakesNoOne && workingMinutes(awake, pool.lead, now - GRACE_MINUTES * 60_000, now) < GRACE_MINUTES) return false;
  return isAnyoneThere && workingMinutes(awake, pool.lead, since, now) > rule.acceptMinutes + GRACE_MINUTES;
}

/** Paging ends a day after its first question. */
const hasPagingRunDown = ({ events }: WorkCase, now: number): boolean =>
  events.some(({ type, outcome, at }) => (outcome === 'offered' || type === 'escalated') && now - at > PAGING_MS);

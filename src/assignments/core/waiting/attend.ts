import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Assignment, Holder, Routing } from '../../schema/assignment-schema';
import { canMoveWithoutConsent, deferralOf, waitsForOthers } from '../assignment';
import type { Match } from '../choose/match';
import { nextAtWork } from '../choose/team';
import { editToNewRule, type MatchContext } from '../jira/change';
import type { Roster } from '../review';
import {
  type AssignmentTransition,
  emit,
  endSearch,
  recheckHolder,
  restoreRule,
  set,
  setAttention,
  setSearch,
  startSearch,
} from '../transition';
import { isUnanswered, urgentStateOf } from '../urgent/state';
import { type DueTime, dueTimesOf, isWatched, START_KEY, warningTimeFor } from './due';
import { lastDutyEndBefore, nextDutyAt, poolTimetable, type Timetable } from './duty';
import { holderTimetable } from './holder-timetable';

/**
 * Looks for "relief" (a colleague to take over) if a holder will be off duty until after their work is due. If an SLA
 * is breached at 20:00 and the holder leaves at 17:00, a search with the cause `unattended` can start from 17:00. The
 * holder is also warned once before a breach. `attention.handled` lists the due times that Baton has already acted on.
 */

type AttentionContext = MatchContext & Roster;

/**
 * `duty` says when the holder is on duty. `dues` are their deadlines: the time to start, the SLA, and the time to
 * accept of the rule that the work now `belongsTo`. `warning` is the SLA's warning, if they haven't had it yet.
 */
type WatchedWork = Readonly<{
  holder: Holder;
  routing: Routing;
  duty: Timetable;
  dues: readonly DueTime[];
  warning?: DueTime;
}>;

/** Copies the work item's facts from a fresh read. After a change of priority, handled due times count again. */
export function syncUrgency(transition: AssignmentTransition, { item }: AttentionContext): AssignmentTransition {
  const previous = transition.next.attention;
  if (item === undefined) return transition;
  const { priority, type, reporter, sla } = item.brief ?? {};
  const warned = sla?.dueAt === previous?.sla?.dueAt ? previous?.warned : undefined;
  const updated = setAttention(transition, { priority, type, reporter, sla, warned });
  if (previous === undefined) return skipOverdue(updated);
  const isReprioritized = (previous.priority ?? priority) !== priority;
  return isReprioritized ? setAttention(updated, { handled: undefined, reprioritizedAt: transition.at }) : updated;
}

/** Work that is already overdue when its `attention` is first stored wakes no one, and appears only in the summary. */
function skipOverdue(transition: AssignmentTransition): AssignmentTransition {
  const overdue = dueTimesOf(transition.next).filter(({ at }) => at < transition.at);
  const skipped = markHandled(transition, overdue);
  const deferral = deferralOf(transition.next);
  const isLongWait = deferral !== undefined && transition.at - deferral.at > DAY_MS && deferral.reportAt === undefined;
  return isLongWait ? setSearch(skipped, { isApprovalReported: true }) : skipped;
}

/** Stops looking for someone to take over once the holder is back, nothing is due, or another rule matches. */
export function endRelief(transition: AssignmentTransition, context: AttentionContext): AssignmentTransition {
  const { search, matched } = transition.next;
  const held = search?.cause === 'unattended' ? watchedWorkOf(transition, context) : undefined;
  if (held === undefined) return transition;
  const { item, rules } = context;
  const backAt = nextDutyAt(held.duty, transition.at);
  const isDueBeforeReturn = held.dues.some(({ at }) => at <= backAt) || (held.warning?.at ?? NEVER) <= transition.at;
  const isForOtherPool = item !== undefined && rules.published.match(item)?.rule.pool !== matched?.pool;
  const hasNewRule = isForOtherPool || editToNewRule(transition, context) !== undefined;
  const isOffDuty = backAt > transition.at;
  if (isOffDuty && isDueBeforeReturn && !hasNewRule) return transition;
  if (isUnanswered(transition.next) && transition.next.routing?.isOnCall) return askHolderToo(transition, held);
  return leaveWithHolder(transition, held, isOffDuty);
}

function leaveWithHolder(
  transition: AssignmentTransition,
  held: WatchedWork,
  isOffDuty: boolean,
): AssignmentTransition {
  // The holder keeps the work under the rule from before the search, and the router checks in Jira that they can.
  const ended = recheckHolder(restoreRule(endSearch(transition)));
  const unhandled = setAttention(ended, { handled: undefined });
  if (isOffDuty) return emit(unhandled, { type: 'assignment.withdrawn', because: 'kept' });
  // If the holder is the lead, and no one else could be asked, no one has heard of the due time yet.
  const isUnheard =
    transition.next.escalation?.to === held.holder.id && transition.next.asked.every((id) => id === held.holder.id);
  return emit(isUnheard ? unhandled : ended, { type: 'assignment.withdrawn', because: 'holder-back' });
}

/** Being back is no yes, so paging goes on. */
const askHolderToo = (transition: AssignmentTransition, { holder }: WatchedWork): AssignmentTransition =>
  setSearch(set(transition, { asked: transition.next.asked.filter((id) => id !== holder.id) }), { cause: 'urgent' });

/** Acts once for each due time that the holder will miss, and records when to look again. */
export function watchDueTimes(before: AssignmentTransition, context: AttentionContext): AssignmentTransition {
  if (before.next.attention === undefined || !isWatched(before.next)) return before;
  const held = watchedWorkOf(before, context);
  if (held === undefined) return lookAgainAt(before, NEVER);
  const backAt = (): Instant => nextDutyAt(held.duty, before.at);
  if (before.next.search !== undefined) return lookAgainAt(before, backAt());
  if (held.dues.length === 0) return lookAgainAt(setAttention(before, { handled: undefined }), undefined);

  const transition = expireHandled(before, held);
  const reliefAt = reliefTime(transition, held, context);
  const warnAt = warningTime(transition, held);
  // The event for the start of the work may have been lost, and Jira sends none for SLAs, so a read comes first.
  if (Math.min(reliefAt, warnAt) <= transition.at && context.item === undefined)
    return lookAgainAt(transition, transition.at);
  if (reliefAt <= transition.at) return lookAgainAt(seekRelief(transition, held), backAt());

  const expiresOnReturn = held.dues.some((due) => due.at > transition.at && isHandled(transition.next, due));
  const times = [reliefAt, warnAt, expiresOnReturn ? backAt() : NEVER].filter((at) => at > transition.at);
  return lookAgainAt(
    warnAt <= transition.at ? warn(transition, held) : deferWarning(transition, held),
    Math.min(...times),
  );
}

/** A warning that is due waits for the holder's next shift, if that begins before the breach. */
function warningTime({ next, at }: AssignmentTransition, { warning, duty }: WatchedWork): Instant {
  if (warning === undefined) return NEVER;
  if (warning.at > at) return warning.at;
  const backAt = nextDutyAt(duty, at);
  return backAt < (next.attention?.sla?.dueAt ?? NEVER) ? backAt : at;
}

/** Once a warning waits for the holder, it is no reason to ask a colleague whose shift begins earlier. */
function deferWarning(transition: AssignmentTransition, held: WatchedWork): AssignmentTransition {
  const missed = missedWarning(transition, held);
  return missed === undefined
    ? transition
    : setAttention(transition, { handled: [...(transition.next.attention?.handled ?? []), missed.key] });
}

/**
 * An unhandled warning that is due while the holder is off duty. Its key includes their return time, so that it counts
 * again if they return later.
 */
function missedWarning({ next, at }: AssignmentTransition, { warning, duty }: WatchedWork): DueTime | undefined {
  if (warning === undefined || warning.at > at || isHandled(next, warning) || duty(at).isOn) return undefined;
  const missed = { ...warning, key: `${warning.key} until ${nextDutyAt(duty, at)}` };
  return isHandled(next, missed) ? undefined : missed;
}

function watchedWorkOf({ next, at }: AssignmentTransition, roster: Roster): WatchedWork | undefined {
  const { holder } = next;
  // During a search, `next.routing` can be another rule. `heldUnder` has the one under which the holder has the work.
  const routing = holder?.heldUnder?.routing ?? next.routing;
  const duty = holder && routing && holderTimetable(holder, routing, roster);
  if (!holder || !routing || !duty) return undefined;
  const warnAt = waitsForOthers(next) ? NEVER : warningTimeFor(next, holder.id, at);
  // If Ben got the work after the warning time, and by a message (`round`), he has just read the SLA there.
  const isNews = warnAt < NEVER && (holder.round === undefined || holder.since < warnAt);
  const warning = isNews ? { key: `warning ${warnAt}`, at: warnAt } : undefined;
  return { holder, routing, duty, dues: dueTimesOf(next), warning };
}

const isHandled = ({ attention }: Assignment, { key }: DueTime): boolean => attention?.handled?.includes(key) === true;

const markHandled = (transition: AssignmentTransition, dues: readonly Pick<DueTime, 'key'>[]): AssignmentTransition =>
  setAttention(transition, { handled: dues.length === 0 ? undefined : [...new Set(dues.map(({ key }) => key))] });

/** A person who takes work while off duty is trusted with it until it is due. */
function isVolunteering({ next, at }: AssignmentTransition, { holder, duty }: WatchedWork): boolean {
  const { id, how, by, since, belongsTo, yes } = holder;
  const tookItAt = how === 'accepted' || by === id ? since : undefined;
  const volunteeredAt = urgentStateOf(next) === 'answered' ? yes?.at : tookItAt;
  return volunteeredAt !== undefined && belongsTo === undefined && nextDutyAt(duty, volunteeredAt) > at;
}

/** A due time is handled for one stretch off duty. Once the holder is back, only past due times stay handled. */
function expireHandled(transition: AssignmentTransition, held: WatchedWork): AssignmentTransition {
  if (!held.duty(transition.at).isOn && !isVolunteering(transition, held)) return transition;
  const pastDues = held.dues.filter((due) => due.at <= transition.at && isHandled(transition.next, due));
  return markHandled(transition, pastDues);
}

/** When to look for someone to take over. */
function reliefTime(transition: AssignmentTransition, held: WatchedWork, context: AttentionContext): Instant {
  const { duty, dues } = held;
  // The lead is already choosing who continues.
  if (transition.next.escalation?.because === 'holder-gone') return NEVER;
  const dueAt = Math.min(NEVER, ...dues.filter((due) => !isHandled(transition.next, due)).map(({ at }) => at));
  if (dueAt > transition.at && isVolunteering(transition, held)) return dueAt;
  const unattendedAt = dueAt === NEVER ? NEVER : lastDutyEndBefore(duty, transition.at, dueAt);
  if (unattendedAt > transition.at && missedWarning(transition, held) === undefined) return unattendedAt;
  const { item, match } = context;
  // Relief is needed. Without a fresh read, "now" makes the caller request one.
  if (item === undefined) return transition.at;
  return match === undefined || match.rule.mode === 'shadow' ? NEVER : helpAvailableAt(transition, match, context);
}

/** Waits until a colleague or the lead is at work, unless the work is for on-call, or its SLA would be breached by then. */
function helpAvailableAt({ next, at }: AssignmentTransition, { rule }: Match, { teams }: Roster): Instant {
  const team = teams.get(rule.pool);
  if (team === undefined) return NEVER;
  const colleagueAt = nextDutyAt(poolTimetable(team), at);
  // Unstarted work that Baton assigned without asking waits for a colleague's shift, even if the lead is in earlier.
  const helpAt =
    canMoveWithoutConsent(next) && colleagueAt < NEVER
      ? colleagueAt
      : Math.min(colleagueAt, nextAtWork(team, team.lead));
  const breachAt = next.attention?.sla?.dueAt ?? NEVER;
  return rule.strategy === 'on-call' || (at < breachAt && breachAt <= helpAt) ? at : helpAt;
}

function seekRelief(
  transition: AssignmentTransition,
  { holder, routing, dues, warning }: WatchedWork,
): AssignmentTransition {
  const { id, belongsTo, isPassedOn } = holder;
  // Work that a person passed on stays in its present pool, unless it has come to belong to another.
  const pool = isPassedOn && belongsTo === undefined ? routing.pool : undefined;
  // `START_KEY` is always included: if the lead chooses the same holder again, a time to start may begin only then.
  const handled = markHandled(transition, [...dues, { key: START_KEY }, ...(warning ? [warning] : [])]);
  return startSearch(handled, { cause: 'unattended', pool, change: belongsTo?.change }, [id]);
}

const warn = (transition: AssignmentTransition, { holder }: WatchedWork): AssignmentTransition =>
  emit(setAttention(transition, { warned: holder.id }), { type: 'assignment.warned', to: holder.id });

/** With undefined, the router looks as soon as the work has a due time. With `NEVER`, a due time doesn't wake it. */
const lookAgainAt = (transition: AssignmentTransition, lookAt: Instant | undefined): AssignmentTransition =>
  set(transition, { holder: transition.next.holder && { ...transition.next.holder, lookAt } });

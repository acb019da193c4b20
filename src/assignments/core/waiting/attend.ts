import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Assignment, Holder, Routing } from '../../schema/assignment-schema';
import { canMoveWithoutConsent, deferralOf, waitsForOthers } from '../assignment';
import type { Match } from '../choose/match';
import type { MatchContext } from '../jira/change';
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
import { type DueTime, dueTimesOf, isWatched, START_KEY, warningTimeFor } from './due';
import { addDutyMinutes, anyOf, lastDutyEndBefore, poolTimetable, type Timetable, timetableOf } from './duty';

/** Held work is attended to if its holder will be on duty before it is due. Otherwise, Baton looks for someone who is. */

type AttentionContext = MatchContext & Roster;

/** `warning` is the SLA's warning, if the holder hasn't had it yet. */
type WatchedWork = Readonly<{
  holder: Holder;
  routing: Routing;
  duty: Timetable;
  dues: readonly DueTime[];
  warning?: DueTime;
}>;

/** Copies the work item's facts from a fresh read. Earlier answers were given for the former priority. */
export function syncUrgency(t: AssignmentTransition, { item }: AttentionContext): AssignmentTransition {
  const known = t.next.attention;
  if (item === undefined) return t;
  const { priority, type, reporter, sla } = item.brief ?? {};
  const warned = sla?.dueAt === known?.sla?.dueAt ? known?.warned : undefined;
  const read = setAttention(t, { priority, type, reporter, sla, warned });
  if (known === undefined) return skipOverdue(read);
  const isReprioritized = (known.priority ?? priority) !== priority;
  return isReprioritized ? setAttention(read, { handled: undefined, reprioritizedAt: t.at }) : read;
}

/** Work that an earlier version left overdue appears only in the summary, so that an upgrade wakes no one. */
function skipOverdue(t: AssignmentTransition): AssignmentTransition {
  const skipped = markHandled(
    t,
    dueTimesOf(t.next).filter(({ at }) => at < t.at),
  );
  const isLongWait = t.at - (deferralOf(t.next)?.at ?? t.at) > DAY_MS && deferralOf(t.next)?.reportAt === undefined;
  return isLongWait ? setSearch(skipped, { isApprovalReported: true }) : skipped;
}

/** Stops looking for someone to take over once the holder is back, nothing is due, or the work is for another pool. */
export function endRelief(t: AssignmentTransition, today: AttentionContext): AssignmentTransition {
  const { search, matched } = t.next;
  const held = search?.cause === 'unattended' ? watchedWork(t, today) : undefined;
  if (held === undefined) return t;
  const { item, rules } = today;
  const backAt = addDutyMinutes(held.duty, t.at, 0);
  const isDue = held.dues.some(({ at }) => at <= backAt) || (held.warning?.at ?? NEVER) <= t.at;
  const isElsewhere = item !== undefined && rules.published.match(item)?.rule.pool !== matched?.pool;
  if (backAt > t.at && isDue && !isElsewhere) return t;

  const ended = recheckHolder(restoreRule(endSearch(t)));
  const unhandled = setAttention(ended, { handled: undefined });
  if (backAt > t.at) return emit(unhandled, { type: 'assignment.withdrawn', because: 'kept' });
  // If the holder is the lead, and no one else could be asked, no one has heard of the due time yet.
  const isUnheard = t.next.escalation?.to === held.holder.id && t.next.asked.every((id) => id === held.holder.id);
  return emit(isUnheard ? unhandled : ended, { type: 'assignment.withdrawn', because: 'holder-back' });
}

/** Acts once for each due time that the holder will miss, and records when to look again. */
export function watchDueTimes(before: AssignmentTransition, today: AttentionContext): AssignmentTransition {
  if (before.next.attention === undefined || !isWatched(before.next)) return before;
  const held = watchedWork(before, today);
  if (held === undefined) return lookAgainAt(before, NEVER);
  const backAt = (): Instant => addDutyMinutes(held.duty, before.at, 0);
  if (before.next.search !== undefined) return lookAgainAt(before, backAt());
  if (held.dues.length === 0) return lookAgainAt(setAttention(before, { handled: undefined }), undefined);

  const t = reviewHandled(before, held);
  const [reliefAt, warnAt] = [reliefTime(t, held, today), warningTime(t, held)];
  // The event for the start of the work may have been lost, and Jira sends none for SLAs, so a read comes first.
  if (Math.min(reliefAt, warnAt) <= t.at && today.item === undefined) return lookAgainAt(t, t.at);
  if (reliefAt <= t.at) return lookAgainAt(seekRelief(t, held), backAt());

  const isAnswered = held.dues.some((due) => due.at > t.at && isHandled(t.next, due));
  const times = [reliefAt, warnAt, isAnswered ? backAt() : NEVER].filter((at) => at > t.at);
  return lookAgainAt(warnAt <= t.at ? warn(t, held) : deferWarning(t, held), Math.min(...times));
}

/** A warning that is due waits for the holder's next shift, if that begins before the breach. */
function warningTime({ next, at }: AssignmentTransition, { warning, duty }: WatchedWork): Instant {
  if (warning === undefined) return NEVER;
  if (warning.at > at) return warning.at;
  const backAt = addDutyMinutes(duty, at, 0);
  return backAt < (next.attention?.sla?.dueAt ?? NEVER) ? backAt : at;
}

/** Once a warning waits for the holder, it is no reason to ask a colleague whose shift begins earlier. */
function deferWarning(t: AssignmentTransition, held: WatchedWork): AssignmentTransition {
  const missed = missedWarning(t, held);
  return missed === undefined ? t : setAttention(t, { handled: [...(t.next.attention?.handled ?? []), missed.key] });
}

/** An unhandled warning that finds the holder off duty. Its key has their return, so it counts anew if that moves. */
function missedWarning({ next, at }: AssignmentTransition, { warning, duty }: WatchedWork): DueTime | undefined {
  if (warning === undefined || warning.at > at || isHandled(next, warning) || duty(at).isOn) return undefined;
  const missed = { ...warning, key: `${warning.key} until ${addDutyMinutes(duty, at, 0)}` };
  return isHandled(next, missed) ? undefined : missed;
}

function watchedWork({ next, at }: AssignmentTransition, roster: Roster): WatchedWork | undefined {
  const { holder } = next;
  const routing = holder?.heldUnder?.routing ?? next.routing;
  const duty = holder && routing && dutyOf(holder, routing, roster);
  if (!holder || !routing || !duty) return undefined;
  const warnAt = waitsForOthers(next) ? NEVER : warningTimeFor(next, holder.id, at);
  // A person who got the work that late has just read the SLA in their message.
  const isNews = warnAt < NEVER && (holder.round === undefined || holder.since < warnAt);
  const warning = isNews ? { key: `warning ${warnAt}`, at: warnAt } : undefined;
  return { holder, routing, duty, dues: dueTimesOf(next), warning };
}

/** Being on call counts only for on-call work. */
function dutyOf({ id, why, belongsTo }: Holder, routing: Routing, { teams, leaves }: Roster): Timetable | undefined {
  const routed = teams.get(routing.pool);
  if (routed === undefined) return undefined;
  // Only a person's own pool knows their hours.
  const known = [routed, belongsTo && teams.get(belongsTo.pool)];
  const team = known.find((each) => each?.members.some((one) => one.id === id)) ?? routed;
  const member = team.members.find((each) => each.id === id);
  const rotas = [routing, belongsTo].flatMap((each) => (each?.isOnCall ? (teams.get(each.pool) ?? []) : []));
  const duty = anyOf([
    ...(why === 'on-call' && routing.isOnCall && member?.isOnlyOnCall ? [] : [timetableOf(team, id, 'isWorking')]),
    ...rotas.map((each) => timetableOf(each, id, 'isOnCall')),
  ]);
  // A pool knows only its own people's absences.
  const leave = member === undefined ? leaves?.get(id) : undefined;
  return (at) => {
    const { isOn, until } = duty(at);
    if (leave === undefined || at >= leave.until) return { isOn, until };
    return at < leave.from ? { isOn, until: Math.min(until, leave.from) } : { isOn: false, until: leave.until };
  };
}

const isHandled = ({ attention }: Assignment, { key }: DueTime): boolean => attention?.handled?.includes(key) === true;

const markHandled = (t: AssignmentTransition, dues: readonly Pick<DueTime, 'key'>[]): AssignmentTransition =>
  setAttention(t, { handled: dues.length === 0 ? undefined : [...new Set(dues.map(({ key }) => key))] });

/** A person who takes work while off duty is trusted with it until it is due. */
function isVolunteering({ at }: AssignmentTransition, { holder, duty }: WatchedWork): boolean {
  const { id, how, by, since, belongsTo } = holder;
  return (how === 'accepted' || by === id) && belongsTo === undefined && addDutyMinutes(duty, since, 0) > at;
}

/** An answer covers one time off duty. Only a due time that has passed stays handled after that. */
function reviewHandled(t: AssignmentTransition, held: WatchedWork): AssignmentTransition {
  if (!held.duty(t.at).isOn && !isVolunteering(t, held)) return t;
  return markHandled(
    t,
    held.dues.filter((due) => due.at <= t.at && isHandled(t.next, due)),
  );
}

/** When to look for someone to take over. */
function reliefTime(t: AssignmentTransition, held: WatchedWork, today: AttentionContext): Instant {
  const { duty, dues } = held;
  // The lead is already choosing who continues.
  if (t.next.escalation?.because === 'holder-gone') return NEVER;
  const dueAt = Math.min(NEVER, ...dues.filter((due) => !isHandled(t.next, due)).map(({ at }) => at));
  if (dueAt > t.at && isVolunteering(t, held)) return dueAt;
  const unattendedAt = dueAt === NEVER ? NEVER : lastDutyEndBefore(duty, t.at, dueAt);
  if (unattendedAt > t.at && missedWarning(t, held) === undefined) return unattendedAt;
  const { item, match } = today;
  if (item === undefined) return t.at;
  return match === undefined || match.rule.mode === 'shadow' ? NEVER : helpTime(t, match, today);
}

/** Waits until a colleague or the lead is at work, unless the work is for on-call, or its SLA would be breached by then. */
function helpTime({ next, at }: AssignmentTransition, { rule }: Match, { teams }: Roster): Instant {
  const team = teams.get(rule.pool);
  if (team === undefined) return NEVER;
  const colleagueAt = addDutyMinutes(poolTimetable(team), at, 0);
  const helpAt =
    canMoveWithoutConsent(next) && colleagueAt < NEVER ? colleagueAt : Math.min(colleagueAt, team.after(team.lead, 0));
  const breachAt = next.attention?.sla?.dueAt ?? NEVER;
  return rule.strategy === 'on-call' || (at < breachAt && breachAt <= helpAt) ? at : helpAt;
}

function seekRelief(t: AssignmentTransition, { holder, routing, dues, warning }: WatchedWork): AssignmentTransition {
  const { id, belongsTo, isPassedOn } = holder;
  const pool = isPassedOn && belongsTo === undefined ? routing.pool : undefined;
  // If the lead answers by choosing the holder again, a time to start may only then begin.
  const handled = markHandled(t, [...dues, { key: START_KEY }, ...(warning ? [warning] : [])]);
  return startSearch(handled, { cause: 'unattended', pool, change: belongsTo?.change }, [id]);
}

const warn = (t: AssignmentTransition, { holder }: WatchedWork): AssignmentTransition =>
  emit(setAttention(t, { warned: holder.id }), { type: 'assignment.warned', to: holder.id });

const lookAgainAt = (t: AssignmentTransition, lookAt: Instant | undefined): AssignmentTransition =>
  set(t, { holder: t.next.holder && { ...t.next.holder, lookAt } });

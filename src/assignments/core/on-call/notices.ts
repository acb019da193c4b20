import type { AccountId, Instant } from '../../../base/shared/brand';
import type { OnCallTurn, Schedule, ScheduleNotice, TimeSpan } from '../../schema/schedule-schema';
import type { ScheduleContext } from './command';
import { type Duty, LOOKAHEAD_DAYS, SHOWN_DAYS, toRota } from './rotation';
import { contains, daysFrom, joinBy, overlap, spanOf, splitBy } from './spans';
import { LONGEST_BREAK_MS, turnsIn } from './turns';

type ShiftChange = Extract<ScheduleNotice, { topic: 'shifts-changed' }>['changes'][number];
/** Who is scheduled before and after an edit: the person on call, and then the backups. */
type EditedSpan = TimeSpan & { readonly former: readonly AccountId[]; readonly people: readonly AccountId[] };

const KEPT_CHANGE_NOTICES = 100;
const LISTED_CHANGES = 3;
const LONGEST_ROUND_DAYS = 366;

/** Adds notices. Only those about changed shifts can pile up, so the oldest are dropped, but not the latest edit's. */
export function withNotices(schedule: Schedule, added: readonly ScheduleNotice[]): Schedule {
  const all = [...schedule.notices, ...added];
  const ofChanges = all.filter(({ topic }) => topic === 'shifts-changed');
  const dropped = ofChanges.slice(0, -KEPT_CHANGE_NOTICES).filter(({ id }) => id !== ofChanges.at(-1)?.id);
  return { ...schedule, notices: all.filter((notice) => !dropped.includes(notice)) };
}

/**
 * Returns one notice per member who gains or loses a shift starting within `span`. Without a span, a notice covers the
 * weeks that people see, and reaches at least as far as its reader's next turn. The editor isn't notified.
 */
export function changeNotices(
  before: Schedule,
  after: Schedule,
  { by, span }: { readonly by: AccountId; readonly span?: TimeSpan },
  { at, sequence, zones, crew }: ScheduleContext,
): readonly ScheduleNotice[] {
  const horizon = span?.until ?? Math.max(roundEndOf(before, at), roundEndOf(after, at));
  const lookahead = { from: Math.max(at, span?.from ?? at), until: daysFrom(horizon, LOOKAHEAD_DAYS).until };
  function planOf(schedule: Schedule): { duties: readonly Duty[]; turns: readonly OnCallTurn[] } {
    const zone = zones(schedule.timeZone);
    const duties = toRota(schedule, zone).duties(lookahead);
    const withoutBackups = duties.map((duty) => ({ ...duty, person: duty.people[0], backups: [], isGap: false }));
    return { duties, turns: span === undefined ? turnsIn(schedule, zone, withoutBackups) : [] };
  }
  const [oldPlan, newPlan] = [planOf(before), planOf(after)];
  const editedSpans = splitBy(lookahead, [...oldPlan.duties, ...newPlan.duties]).map(
    (part): EditedSpan => ({ ...part, former: peopleIn(oldPlan.duties, part), people: peopleIn(newPlan.duties, part) }),
  );

  return [...crew.members].flatMap((to): readonly ScheduleNotice[] => {
    const turnEnds = [oldPlan, newPlan].map(({ turns }) => Math.min(horizon, nextTurnOf(to, turns, at)?.until ?? at));
    const reach = span?.until ?? Math.max(daysFrom(at, SHOWN_DAYS).until, ...turnEnds);
    const knownTurns = before.knownTurns?.filter(({ person }) => person === to) ?? [];
    const allChanges = changesFor(to, editedSpans, knownTurns, at).filter(({ from }) => from < reach);
    const until = allChanges.at(-1)?.until;
    if (to === by || until === undefined) return [];
    const changes = listedAmong(allChanges, to);
    return [{ id: sequence, topic: 'shifts-changed', to, until, changes, more: allChanges.length - changes.length }];
  });
}

/** A time by which everyone has had their next turn. */
function roundEndOf({ layers, imported }: Schedule, at: Instant): Instant {
  const roundDays = layers.map(
    ({ people, every, unit, days }) => (people.length + 1) * every * Math.ceil(unit === 'week' ? 7 : 7 / days.length),
  );
  const end = Math.max(daysFrom(at, Math.max(SHOWN_DAYS, ...roundDays)).until, imported.at(-1)?.until ?? at);
  return Math.min(end, daysFrom(at, LONGEST_ROUND_DAYS).until);
}

/** A turn that begins within a break from now may be the rest of the running one. */
const nextTurnOf = (reader: AccountId, turns: readonly OnCallTurn[], at: Instant): OnCallTurn | undefined =>
  turns.find(({ person, from }) => person === reader && from >= at + LONGEST_BREAK_MS);

function changesFor(
  reader: AccountId,
  spans: readonly EditedSpan[],
  knownTurns: readonly OnCallTurn[],
  at: Instant,
): readonly ShiftChange[] {
  const parts = spans.flatMap(({ former, people, ...span }) => {
    const isOnCall = people[0] === reader;
    const wasOnCall = former[0] === reader;
    const isScheduled = people.includes(reader);
    if (isOnCall === wasOnCall && isScheduled === former.includes(reader)) return [];
    const isBackup = isScheduled ? !isOnCall : !wasOnCall;
    const backup = isScheduled ? reader : undefined;
    return [{ ...span, wasOnCall, isBackup, person: isBackup ? backup : people[0] }];
  });

  function isNews({ person, isBackup, wasOnCall, ...span }: (typeof parts)[number]): boolean {
    if (wasOnCall) return true;
    // A shift that begins right now gets the usual notice for a starting shift.
    if (!isBackup) return span.from > at;
    // A backup hears if a turn grows after its reminder, or shrinks while it runs. Reminders cover the rest.
    if (person === reader) return knownTurns.some(({ until }) => span.from < until + LONGEST_BREAK_MS);
    return knownTurns.some((turn) => turn.from <= at && overlap(turn, span));
  }

  return joinBy(parts, ({ person, isBackup, wasOnCall }) => [person, isBackup, wasOnCall].join())
    .filter(isNews)
    .map((part) => ({ ...spanOf(part), person: part.person, isBackup: part.isBackup || undefined }));
}

/** The first changes. They include the first shift that the reader gains, or the reader would think they are free. */
function listedAmong(changes: readonly ShiftChange[], reader: AccountId): readonly ShiftChange[] {
  const listed = changes.slice(0, LISTED_CHANGES);
  const gained = changes.find(({ person, isBackup }) => person === reader && !isBackup);
  return gained === undefined || listed.includes(gained) ? listed : [...listed.slice(0, -1), gained];
}

const peopleIn = (duties: readonly Duty[], { from }: TimeSpan): readonly AccountId[] =>
  duties.find((duty) => contains(duty, from))?.people ?? [];

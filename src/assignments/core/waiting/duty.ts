import type { AccountId, Instant } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Team } from '../choose/team';

/** Whether someone is on duty at an instant, and the earliest time at which that can change. */
export type Timetable = (at: Instant) => { readonly isOn: boolean; readonly until: Instant };

/** Months of ordinary shifts. The limit keeps a calendar with hardly any working time from holding up the router. */
const MAX_SPANS = 200;

function* spansOf(timetable: Timetable, start: Instant): Generator<ReturnType<Timetable> & { from: Instant }> {
  for (let [from, count] = [start, 0]; from < NEVER && count < MAX_SPANS; count += 1) {
    const span = timetable(from);
    yield { ...span, from };
    from = span.until;
  }
}

export const anyOf =
  (all: readonly Timetable[]): Timetable =>
  (at) => {
    let until = NEVER;
    for (const timetable of all) {
      const span = timetable(at);
      if (span.isOn) return span;
      until = Math.min(until, span.until);
    }
    return { isOn: false, until };
  };

/** The person's working hours or on-call shifts, without their absences. */
export const timetableOf =
  (team: Team, person: AccountId, duty: 'isWorking' | 'isOnCall'): Timetable =>
  (at) => {
    const { isAway, until, [duty]: isOn } = team.dutyAt(person, at);
    return { isOn: isOn && !isAway, until };
  };

/** The person's working hours, whether or not they are away. */
export const workingHoursOf =
  (team: Team, person: AccountId): Timetable =>
  (at) => {
    const { isWorking, until } = team.dutyAt(person, at);
    return { isOn: isWorking, until };
  };

/** The times at which anyone in the pool is at work. */
export const poolTimetable = (team: Team): Timetable =>
  anyOf(
    team.members
      .filter(({ isActive, isAssignable }) => isActive && isAssignable)
      .map(({ id }) => timetableOf(team, id, 'isWorking')),
  );

/** Adds minutes on duty. Returns `NEVER` if there aren't that many ahead. */
export function addDutyMinutes(timetable: Timetable, start: Instant, minutes: number): Instant {
  let leftMs = minutes * MINUTE_MS;
  for (const { isOn, from, until } of spansOf(timetable, start)) {
    if (!isOn) continue;
    if (from + leftMs <= until) return from + leftMs;
    leftMs -= until - from;
  }
  return NEVER;
}

/** Returns `start` during duty, and otherwise when duty next begins. */
export const nextDutyAt = (timetable: Timetable, start: Instant): Instant => addDutyMinutes(timetable, start, 0);

export function minutesOnDuty(timetable: Timetable, start: Instant, end: Instant): number {
  let ms = 0;
  for (const { isOn, from, until } of spansOf(timetable, start)) {
    if (from >= end) break;
    if (isOn) ms += Math.min(until, end) - from;
  }
  return ms / MINUTE_MS;
}

/** The first instant at which the person is off duty and won't be back before `dueAt`, or a time to ask again. */
export function lastDutyEndBefore(timetable: Timetable, start: Instant, dueAt: Instant): Instant {
  let lastEnd = start;
  for (const { isOn, until } of spansOf(timetable, start)) {
    if (isOn) lastEnd = until;
    else if (until >= dueAt) break;
  }
  return lastEnd;
}

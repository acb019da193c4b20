import { HOUR_MS } from '../../../base/shared/durations';
import type { Override, Schedule, TimeSpan } from '../../schema/schedule-schema';
import type { ScheduleContext } from './command';
import { LOOKAHEAD_DAYS, toRota } from './rotation';
import { daysFrom, joinBy, overlap, splitBy } from './spans';

/** The length of the day on which the clocks go forward. */
const SHORTEST_DAY_MS = 23 * HOUR_MS;

/** `place` is 0 for the person on call, and higher for their backups. */
type OwnShift = TimeSpan & { readonly place: number };

/** An accepted swap of whole shifts moves with them. A swap of some hours and a lead's override keep their times. */
export function moveSwaps(before: Schedule, after: Schedule, context: ScheduleContext): Schedule {
  const overrides: Override[] = [];
  for (const [index, side] of before.overrides.entries()) {
    // Earlier swaps apply, because a person can pass on a shift that they took.
    const old = shiftsAround(side, { ...before, overrides: before.overrides.slice(0, index) }, context);
    overrides.push(moveWithShifts(side, old, shiftsAround(side, { ...after, overrides }, context), context));
  }
  return { ...after, overrides };
}

/** The shifts of the person whom `side` replaces, unless they are over. */
function shiftsAround(
  { from, until, replaces }: Override,
  schedule: Schedule,
  { at, zones }: ScheduleContext,
): readonly OwnShift[] {
  if (replaces === undefined) return [];
  const overrides = schedule.overrides.filter((each) => each.replaces !== undefined);
  const duties = toRota({ ...schedule, overrides }, zones(schedule.timeZone))
    .duties({ from: daysFrom(from, -LOOKAHEAD_DAYS).until, until: daysFrom(until, LOOKAHEAD_DAYS).until })
    .map((duty) => ({ ...duty, place: duty.people.indexOf(replaces) }));
  // A shift that they took stays apart from one of their own that adjoins it.
  const taken = overrides.filter(({ person }) => person === replaces);
  return joinBy(duties, ({ place }) => place)
    .flatMap((shift) => splitBy(shift, taken).map((part) => ({ ...part, place: shift.place })))
    .filter((shift) => shift.place !== -1 && shift.until > at);
}

function moveWithShifts(
  side: Override,
  old: readonly OwnShift[],
  present: readonly OwnShift[],
  { at }: ScheduleContext,
): Override {
  const whole = old.filter(({ from, until }) => side.from <= Math.max(from, at) && until <= side.until);
  const [first, last] = [whole[0], whole.at(-1)];
  if (first === undefined || last === undefined) return side;
  const [{ from }, { until }] = [movedShift(first, present), movedShift(last, present)];
  const start = side.from === first.from ? from : Math.min(side.from, from);
  return {
    ...side,
    from: side.from <= at ? side.from : Math.max(at, start),
    until: side.until === last.until ? until : Math.max(side.until, until),
  };
}

/**
 * Returns the shift's new times. It keeps the old ones if the shift is gone, was split, or changed its length by a day
 * or more, because that is no longer what the two people agreed on.
 */
function movedShift(old: OwnShift, present: readonly OwnShift[]): TimeSpan {
  if (joinBy(present.filter((each) => overlap(each, old) && each.place === old.place)).length > 1) return old;
  const distanceOf = ({ from }: TimeSpan): number => Math.abs(from - old.from);
  const [nearest] = present
    .filter((each) => each.place === old.place && (overlap(each, old) || distanceOf(each) < SHORTEST_DAY_MS))
    .sort((one, other) => distanceOf(one) - distanceOf(other));
  return nearest && Math.abs(lengthOf(nearest) - lengthOf(old)) < SHORTEST_DAY_MS ? nearest : old;
}

const lengthOf = ({ from, until }: TimeSpan): number => until - from;

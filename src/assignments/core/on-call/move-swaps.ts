import { HOUR_MS } from '../../../base/shared/durations';
import type { Override, Schedule, TimeSpan } from '../../schema/schedule-schema';
import type { ScheduleContext } from './command';
import { LOOKAHEAD_DAYS, toRota } from './rotation';
import { daysFrom, joinBy, overlap, splitBy } from './spans';

/**
 * Keeps accepted swaps aligned when a schedule is edited. If the hand-over time moves from 9:00 to 10:00, a swapped
 * week moves too. A swap is stored as one override per "side", whose `replaces` is the person who gave the shift away.
 */

/** The length of the day on which the clocks go forward. */
const SHORTEST_DAY_MS = 23 * HOUR_MS;

/** `place` is 0 for the person on call, and higher for their backups. */
type OwnShift = TimeSpan & { readonly place: number };

/** An accepted swap of whole shifts moves with them. A swap of some hours and a lead's override keep their times. */
export function moveSwaps(before: Schedule, after: Schedule, context: ScheduleContext): Schedule {
  const overrides: Override[] = [];
  for (const [index, side] of before.overrides.entries()) {
    // Earlier swaps apply, because a person can pass on a shift that they took.
    const oldShifts = shiftsAround(side, { ...before, overrides: before.overrides.slice(0, index) }, context);
    overrides.push(moveWithShifts(side, oldShifts, shiftsAround(side, { ...after, overrides }, context), context));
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

/** An end of the override that lay on a shift's edge follows that edge. Any other end can only move outward. */
function moveWithShifts(
  side: Override,
  oldShifts: readonly OwnShift[],
  newShifts: readonly OwnShift[],
  { at }: ScheduleContext,
): Override {
  const wholeShifts = oldShifts.filter(({ from, until }) => side.from <= Math.max(from, at) && until <= side.until);
  const first = wholeShifts[0];
  const last = wholeShifts.at(-1);
  if (first === undefined || last === undefined) return side;
  const { from } = movedShift(first, newShifts);
  const { until } = movedShift(last, newShifts);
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
function movedShift(oldShift: OwnShift, newShifts: readonly OwnShift[]): TimeSpan {
  const parts = joinBy(newShifts.filter((shift) => overlap(shift, oldShift) && shift.place === oldShift.place));
  if (parts.length > 1) return oldShift;
  const distanceOf = ({ from }: TimeSpan): number => Math.abs(from - oldShift.from);
  const [nearest] = newShifts
    .filter(
      (shift) => shift.place === oldShift.place && (overlap(shift, oldShift) || distanceOf(shift) < SHORTEST_DAY_MS),
    )
    .sort((one, other) => distanceOf(one) - distanceOf(other));
  return nearest && Math.abs(lengthOf(nearest) - lengthOf(oldShift)) < SHORTEST_DAY_MS ? nearest : oldShift;
}

const lengthOf = ({ from, until }: TimeSpan): number => until - from;

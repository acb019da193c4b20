import type { AccountId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import type { Zone } from '../../../base/time/zone';
import type { Layer, OnCallTurn, Schedule, Shift, TimeSpan } from '../../schema/schedule-schema';
import type { CoverageSpan } from './coverage';
import { turnsOfLayer } from './layer';
import { overlap } from './spans';

/** Longer than a long weekend, and shorter than the pause between two weekends. */
export const LONGEST_BREAK_MS = 4 * DAY_MS;

export const isOnDuty = ({ person, backups }: CoverageSpan, who: AccountId): boolean =>
  person === who || backups.includes(who);

/**
 * Returns the turns within the coverage, the earliest first. A turn is a person's shifts in a row, with the nights and
 * weekends between them. It leaves out the shifts that they miss or have given away.
 */
export function turnsIn(schedule: Schedule, zone: Zone, coverage: readonly CoverageSpan[]): readonly OnCallTurn[] {
  const span = { from: coverage[0]?.from ?? 0, until: coverage.at(-1)?.until ?? 0 };
  return [...seriesIn(schedule, zone, span)]
    .flatMap(([series, shifts]) =>
      groupConsecutive(shifts).flatMap((group): readonly OnCallTurn[] => {
        const served = group.flatMap((shift) => servedPartsOf(shift, coverage));
        const [first, last] = [served[0], served.at(-1)];
        return first && last ? [{ ...first, until: last.until, series }] : [];
      }),
    )
    .sort((one, other) => one.from - other.from);
}

/**
 * Sorts shifts into series, so that a turn never mixes two duties of one person. Each layer is a series. So are the
 * imported shifts and overrides that begin at the same time of day.
 */
function seriesIn(schedule: Schedule, zone: Zone, span: TimeSpan): ReadonlyMap<string, readonly Shift[]> {
  const { layers, holidays, imported, overrides } = schedule;
  const singleShifts = [...imported, ...overrides]
    .filter((shift) => overlap(shift, span))
    .sort((a, b) => a.from - b.from);
  // Clocks change at night, so the distance from noon is the same on every day.
  const distanceFromNoon = ({ from }: Shift): string => String(from - zone.instantOf(zone.dayOf(from), '12:00'));
  return new Map([
    ...layers.map((layer) => [`layer ${layer.id}`, shiftsOf(layer, holidays, zone, span)] as const),
    ...Map.groupBy(singleShifts, distanceFromNoon),
  ]);
}

function shiftsOf(layer: Layer, holidays: readonly string[], zone: Zone, span: TimeSpan): readonly Shift[] {
  const { dutyAt } = turnsOfLayer(layer, holidays, zone);
  const shifts: Shift[] = [];
  for (let { from } = span; from < span.until;) {
    const { person, until } = dutyAt(from);
    if (person !== undefined) shifts.push({ person, from, until });
    from = until;
  }
  return shifts;
}

function groupConsecutive(shifts: readonly Shift[]): readonly (readonly Shift[])[] {
  const groups: Shift[][] = [];
  for (const shift of shifts) {
    // A group ends after a long break, or if another shift began in between. A simultaneous shift doesn't end it.
    const group = groups.findLast(([first]) => first?.person === shift.person);
    const last = group?.at(-1);
    const goesOn =
      last !== undefined &&
      shift.from - last.until < LONGEST_BREAK_MS &&
      !shifts.some(({ from }) => last.from < from && from < shift.from);
    if (goesOn) group?.push(shift);
    else groups.push([shift]);
  }
  return groups;
}

const servedPartsOf = ({ person, ...shift }: Shift, coverage: readonly CoverageSpan[]): readonly Shift[] =>
  coverage
    .filter((each) => overlap(each, shift) && isOnDuty(each, person))
    .map(({ from, until }) => ({ person, from: Math.max(from, shift.from), until: Math.min(until, shift.until) }));

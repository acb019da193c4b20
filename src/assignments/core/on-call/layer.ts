import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Zone, Zones } from '../../../base/time/zone';
import type { Layer, Rotation, RotationDraft } from '../../schema/schedule-schema';
import { toDay, weekdayOf } from './spans';

/**
 * A layer is a list of people who take turns on call. The first layer is asked first, and later ones are backups. A
 * turn lasts `every` duty days or weeks, and those without duty don't count. Days are numbered from January 1, 1970.
 */

type Turns = {
  /** The person on duty, if any. Nothing changes before `until`. */
  dutyAt(at: Instant): { readonly person?: AccountId; readonly until: Instant };
  /** The number of the current turn or, outside duty hours, of the next one. */
  turnAt(at: Instant): number;
};

/** The day of the most recent hand-over time. */
export function dutyDayOf(zone: Zone, handOver: string, at: Instant): number {
  // Starts with tomorrow: where clocks go back across midnight, the next day may already have begun once.
  let day = zone.dayOf(at) + 1;
  while (zone.instantOf(day, handOver) > at) day -= 1;
  return day;
}

/** Turns are calculated directly rather than iterated, so an old layer costs no more than a new one. */
export function turnsOfLayer(layer: Layer, holidays: readonly string[], zone: Zone): Turns {
  const { people, handOver, end = handOver, days, every } = layer;
  const start = toDay(layer.start);
  const isDutyWeekday = (day: number): boolean => day >= start && days.includes(weekdayOf(day));
  const daysOff = layer.skipsHolidays ? [...new Set(holidays)].map(toDay).filter(isDutyWeekday) : [];
  const hasDuty = (day: number): boolean => isDutyWeekday(day) && !daysOff.includes(day);
  const endOf = (day: number): Instant => zone.instantOf(end > handOver ? day : day + 1, end);

  function dutyDaysBefore(day: number): number {
    const partialWeek = Array.from({ length: (day - start) % 7 }, (_, index) => start + index).filter(isDutyWeekday);
    return (
      Math.floor((day - start) / 7) * days.length + partialWeek.length - daysOff.filter((dayOff) => dayOff < day).length
    );
  }

  const weekOf = (day: number): number => Math.floor((day - start) / 7);
  const weeksOff = [...new Set(daysOff.map(weekOf))].filter(
    (week) => daysOff.filter((day) => weekOf(day) === week).length === days.length,
  );
  const dutyWeeksBefore = (day: number): number => weekOf(day) - weeksOff.filter((week) => week < weekOf(day)).length;
  const turnOn = (day: number): number =>
    Math.floor((layer.unit === 'day' ? dutyDaysBefore(day) : dutyWeeksBefore(day)) / every);

  /** The first duty day that hasn't ended yet. */
  function dayAt(at: Instant): number {
    let day = Math.max(start, dutyDayOf(zone, handOver, at));
    while (!hasDuty(day) || endOf(day) <= at) day += 1;
    return day;
  }

  return {
    turnAt: (at) => turnOn(dayAt(at)),
    dutyAt(at) {
      const day = dayAt(at);
      const from = zone.instantOf(day, handOver);
      return at < from ? { until: from } : { person: people[turnOn(day) % people.length], until: endOf(day) };
    },
  };
}

const rotated = <T>(list: readonly T[], by: number): readonly T[] => [
  ...list.slice(by % list.length),
  ...list.slice(0, by % list.length),
];

/** A layer's people, starting with the person who has the current turn. */
export const lineUpOf = (layer: Layer, { holidays }: Rotation, zone: Zone, at: Instant): readonly AccountId[] =>
  rotated(layer.people, turnsOfLayer(layer, holidays, zone).turnAt(at));

/**
 * Returns the rotation to store for a draft. In each running layer, the current turn stays with its person, or goes to
 * the next in line if that person was removed.
 */
export function continueRotation(before: Rotation, draft: RotationDraft, zones: Zones, at: Instant): Rotation {
  const oldZone = zones(before.timeZone);
  const zone = zones(draft.timeZone);
  const isRunning = ({ start, handOver }: Layer, layerZone: Zone): boolean =>
    layerZone.instantOf(toDay(start), handOver) <= at;

  const layers = draft.layers.map(({ current, ...draftLayer }, index): Layer => {
    const layer = { ...draftLayer, id: draftLayer.id ?? String(index + 1) };
    const oldLayer = before.layers.find((each) => each.id === layer.id && isRunning(each, oldZone));
    const lineUp = oldLayer !== undefined && isRunning(layer, zone) ? lineUpOf(oldLayer, before, oldZone, at) : [];
    const personOnCall = current ?? lineUp.find((person) => layer.people.includes(person));
    if (personOnCall === undefined) return layer;

    // Turns are counted from the layer's start, so the list is rotated until the current turn falls on that person.
    const turn = turnsOfLayer(layer, draft.holidays, zone).turnAt(at);
    return { ...layer, people: rotated(layer.people, layer.people.indexOf(personOnCall) - turn) };
  });
  return { ...draft, layers };
}

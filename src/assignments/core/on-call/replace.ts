import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Override, Schedule, Shift } from '../../schema/schedule-schema';
import type { ScheduleContext } from './command';
import { continueRotation, lineUpOf } from './layer';
import { overlap } from './spans';

/** How a schedule changes when one person (`to`) takes over all on-call duty from another (`from`). */

type Replacement = { readonly from: AccountId; readonly to: AccountId };

const upcomingShiftsOf = ({ imported, overrides }: Schedule, person: AccountId, at: Instant): readonly Shift[] =>
  [...imported, ...overrides].filter((each) => each.person === person && each.until > at);

const takesTurns = ({ layers }: Schedule, person: AccountId): boolean =>
  layers.some(({ people }) => people.includes(person));

export const isScheduled = (schedule: Schedule, person: AccountId, at: Instant): boolean =>
  takesTurns(schedule, person) || upcomingShiftsOf(schedule, person, at).length > 0;

/**
 * Whether `from` can simply leave the rotation, because `to` already takes turns in each of their layers. Several layers
 * need a second person, or `to` would be their own backup.
 */
export function canLeave({ layers }: Schedule, { from, to }: Replacement): boolean {
  const theirLayers = layers.filter(({ people }) => people.includes(from));
  const minPeopleBefore = theirLayers.length > 1 ? 3 : 2;
  return (
    theirLayers.length > 0 && theirLayers.every(({ people }) => people.includes(to) && people.length >= minPeopleBefore)
  );
}

/**
 * Removes the person from all layers. Other people keep their current turns. This person's turn goes to the next in
 * line who isn't on call in another layer.
 */
export function withoutTurns(
  schedule: Schedule,
  person: AccountId,
  { zones, at }: Pick<ScheduleContext, 'zones' | 'at'>,
): Schedule {
  const { timeZone, holidays } = schedule;
  const lineUps = schedule.layers.map((layer) => lineUpOf(layer, schedule, zones(timeZone), at));
  const onCall = lineUps.map(([first]) => first);
  const layers = schedule.layers.map((layer, index) => ({
    ...layer,
    people: layer.people.filter((id) => id !== person),
    current: onCall[index] === person ? lineUps[index]?.find((id) => !onCall.includes(id)) : onCall[index],
  }));
  return { ...schedule, ...continueRotation(schedule, { timeZone, holidays, layers }, zones, at) };
}

/** Whether `to` would get two turns, be their own backup, or cover a shift that they have given away. */
export function wouldServeTwice(schedule: Schedule, { from, to }: Replacement, at: Instant): boolean {
  if (takesTurns(schedule, from) && takesTurns(schedule, to) && !canLeave(schedule, { from, to })) return true;
  const givenAway = schedule.overrides.filter(({ replaces, until }) => replaces === to && until > at);
  const blockedSpans = [...upcomingShiftsOf(schedule, to, at), ...givenAway];
  return upcomingShiftsOf(schedule, from, at).some((shift) => blockedSpans.some((span) => overlap(span, shift)));
}

/** Each turn keeps its place in the order. A running shift is split, and past shifts are left unchanged. */
export function withReplaced(
  schedule: Schedule,
  { from, to, by }: Replacement & { readonly by: AccountId },
  at: Instant,
): Schedule {
  const swapped = (id: AccountId): AccountId => (id === from ? to : id);
  function split(shift: Shift): readonly Shift[] {
    if (shift.person !== from || shift.until <= at) return [shift];
    const rest = { ...shift, person: to, from: Math.max(shift.from, at) };
    return shift.from < at ? [{ ...shift, until: at }, rest] : [rest];
  }
  // A schedule doesn't keep past overrides, so only the remainder of a running override is needed.
  function replaceInOverride(override: Override): Override {
    const { person, replaces, until } = override;
    if (until <= at || (person !== from && replaces !== from)) return override;
    const start = person === from ? Math.max(override.from, at) : override.from;
    return { ...override, from: start, person: swapped(person), replaces: replaces && swapped(replaces) };
  }
  return {
    ...schedule,
    layers: schedule.layers.map((layer) => ({ ...layer, people: layer.people.map(swapped) })),
    imported: schedule.imported.flatMap(split).toSorted((one, other) => one.from - other.from),
    overrides: schedule.overrides.map(replaceInOverride),
    revision: schedule.revision + 1,
    lastSave: { revision: schedule.revision + 1, by },
  };
}

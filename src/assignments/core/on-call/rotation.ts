import type { AccountId, Instant } from '../../../base/shared/brand';
import { NEVER } from '../../../base/time/instant';
import type { Zone } from '../../../base/time/zone';
import type { Override, Schedule, TimeSpan } from '../../schema/schedule-schema';
import { turnsOfLayer } from './layer';
import { contains, daysFrom, edgesOf, joinBy, spanOf } from './spans';

/** `people` are in the order in which they are asked. `override` is the override that put the first of them there. */
export type Duty = TimeSpan & { readonly people: readonly AccountId[]; readonly override?: Override };

/** Reports who is scheduled at any given time, whether or not they are available. */
export type Rota = {
  readonly timeZone: string;
  /** `until` is the next change or, if the rotation has no change coming up, a time to check again. */
  at(instant: Instant): Pick<Duty, 'people' | 'until'>;
  /** Covers the whole span, including times when no one is scheduled. */
  duties(span: TimeSpan): readonly Duty[];
  gaps(from: Instant, to: Instant): readonly TimeSpan[];
};

/** How far ahead people see a schedule. They are notified of changes at least this far ahead. */
export const SHOWN_DAYS = 28;
/** Longer than the longest turn. */
export const LOOKAHEAD_DAYS = 35;

export const hasShifts = ({ layers, imported, overrides }: Schedule): boolean =>
  layers.length + imported.length + overrides.length > 0;

/** If two imported shifts overlap, the shorter one wins, because it usually covers for part of the longer one. */
export const byPrecedence = <T extends TimeSpan>(shifts: readonly T[]): readonly T[] =>
  shifts.toSorted((one, other) => one.until - one.from - (other.until - other.from));

/** Imported shifts come first, and then the layers in their order. Overrides replace people in the resulting list. */
export function toRota({ timeZone, layers, holidays, imported: shifts, overrides }: Schedule, zone: Zone): Rota {
  const imported = byPrecedence(shifts);
  const turns = layers.map((layer) => turnsOfLayer(layer, holidays, zone));
  const edges = edgesOf([...imported, ...overrides]).toSorted((a, b) => a - b);

  /** The returned duty ends at the next possible change. */
  function dutyFrom(from: Instant): Duty {
    const inLayers = turns.map((each) => each.dutyAt(from));
    const scheduled = [...imported.filter((each) => contains(each, from)), ...inLayers];
    const people = [...new Set(scheduled.flatMap(({ person }) => person ?? []))];
    const until = Math.min(edges.find((edge) => edge > from) ?? NEVER, ...inLayers.map((each) => each.until));
    return overrides.filter((each) => contains(each, from)).reduce<Duty>(applyOverride, { from, until, people });
  }

  function* walk({ from, until }: TimeSpan): Generator<Duty> {
    for (let at = from; at < until;) {
      const duty = dutyFrom(at);
      yield duty;
      at = duty.until;
    }
  }

  function untilChange(from: Instant): Duty {
    let found = dutyFrom(from);
    for (const { people, until } of walk({ ...daysFrom(from, LOOKAHEAD_DAYS), from: found.until })) {
      if (people.join() !== found.people.join()) break;
      found = { ...found, until };
    }
    return found;
  }

  function duties(span: TimeSpan): readonly Duty[] {
    const all = [...walk(span)].map((duty) => ({ ...duty, until: Math.min(duty.until, span.until) }));
    return joinBy(all, ({ people, override }) => `${people} ${override?.id}`);
  }

  // Cache the latest duty, because the router looks it up for every work item.
  let latest: Duty | undefined;
  return {
    timeZone,
    at(instant) {
      if (latest === undefined || !contains(latest, instant)) latest = untilChange(instant);
      return { people: latest.people, until: latest.until };
    },
    duties,
    gaps: (from, until) =>
      duties({ from, until })
        .filter(({ people }) => people.length === 0)
        .map(spanOf),
  };
}

/**
 * An override replaces the first person on call or, if it comes from a swap, the person who gave the shift away. If
 * they gave it to their own backup, the two change places, so that the shift keeps a backup.
 */
function applyOverride(duty: Duty, override: Override): Duty {
  const position = override.replaces === undefined ? 0 : duty.people.indexOf(override.replaces);
  if (position === -1) return duty;
  const { person, replaces = person } = override;
  const exchanged = duty.people.map((id, index) => (id === person && index > position ? replaces : id));
  const people = [...new Set(exchanged.toSpliced(position, 1, person))];
  return { ...duty, people, override: position === 0 ? override : duty.override };
}

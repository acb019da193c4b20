import type { AccountId } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { NEVER } from '../../../base/time/instant';
import type { Zone } from '../../../base/time/zone';
import type { Override, Schedule, TimeSpan } from '../../schema/schedule-schema';
import { toRota } from './rotation';
import { joinBy, overlap, spanOf, splitBy } from './spans';

/** The lead and members of a pool, and their absences. */
export type Crew = {
  readonly lead: AccountId;
  /** The ID of the space that owns the pool. */
  readonly space?: string;
  /** The people who are notified of gaps while the lead is away. Only a review looks them up. */
  readonly standIns?: readonly AccountId[];
  readonly members: ReadonlySet<AccountId>;
  readonly absences: ReadonlyMap<AccountId, readonly TimeSpan[]>;
};

/** A span with the person who is actually on call: the first scheduled person who is available. */
export type CoverageSpan = TimeSpan & {
  readonly person?: AccountId;
  readonly backups: readonly AccountId[];
  /** The person who was scheduled first, but is away or no longer a member. */
  readonly missing?: AccountId;
  readonly override?: Override;
  /** False for hours that the schedule intentionally leaves uncovered. */
  readonly isGap: boolean;
};

type Attendance = Pick<Crew, 'members' | 'absences'>;

export const isAvailable = ({ members, absences }: Attendance, person: AccountId, span: TimeSpan): boolean =>
  members.has(person) && !absences.get(person)?.some((absence) => overlap(absence, span));

/** The person on call, followed by their backups. Every page that says who is on call relies on this. */
export const availableAmong = (
  scheduled: readonly AccountId[],
  crew: Attendance,
  span: TimeSpan,
): readonly AccountId[] => scheduled.filter((each) => isAvailable(crew, each, span));

/** A break between imported shifts counts as a missing shift if it is longer than any long weekend. */
const LONGEST_PAUSE_MS = 5 * DAY_MS;

/** The times that an imported calendar should cover but doesn't, including all time after its last shift. */
function unfilledIn({ layers, imported, vacant = [] }: Schedule): readonly TimeSpan[] {
  const [first] = imported;
  if (layers.length > 0 || first === undefined) return vacant;
  const missing: TimeSpan[] = [];
  let end = first.until;
  for (const { from, until } of imported) {
    if (from - end > LONGEST_PAUSE_MS) missing.push({ from: end, until: from });
    end = Math.max(end, until);
  }
  return [...vacant, ...missing, { from: end, until: NEVER }];
}

/** Cuts the span into parts in which the same people are on call, given the schedule and everyone's absences. */
export function coverageOf(schedule: Schedule, zone: Zone, crew: Crew, span: TimeSpan): readonly CoverageSpan[] {
  const unfilled = unfilledIn(schedule);
  return toRota(schedule, zone)
    .duties(span)
    .flatMap(({ people, override, ...duty }) => {
      const absences = people.flatMap((id) => crew.absences.get(id) ?? []);
      return splitBy(duty, people.length === 0 ? unfilled : absences).map((part): CoverageSpan => {
        const [person, ...backups] = availableAmong(people, crew, part);
        const missing = people[0] === person ? undefined : people[0];
        const needsCover = (): boolean => missing !== undefined || unfilled.some((time) => overlap(time, part));
        const isGap = person === undefined && needsCover();
        return { ...part, person, backups, missing, override, isGap };
      });
    });
}

export const gapsIn = (coverage: readonly CoverageSpan[]): readonly TimeSpan[] =>
  joinBy(coverage.filter(({ isGap }) => isGap).map(spanOf));

type FirstShift = { readonly person?: AccountId; readonly until?: number; readonly next?: AccountId };

/** `until` is omitted if nothing changes during the whole coverage period. */
export function firstShiftIn(coverage: readonly CoverageSpan[]): FirstShift {
  const [first, next] = joinBy(coverage, ({ person }) => person);
  return { person: first?.person, until: next?.from, next: next?.person };
}

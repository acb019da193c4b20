import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Zone } from '../../../base/time/zone';
import { type CoverageSpan, type Crew, coverageOf, firstShiftIn } from '../../core/on-call/coverage';
import { dutyDayOf, lineUpOf } from '../../core/on-call/layer';
import { hasShifts, LOOKAHEAD_DAYS, SHOWN_DAYS, toRota } from '../../core/on-call/rotation';
import { daysFrom, joinBy, spanOf, weekdayOf } from '../../core/on-call/spans';
import { statusAt } from '../../core/on-call/swaps';
import { userGroupProblem } from '../../on-call/notify/refusals';
import type { Schedule, TimeSpan } from '../../schema/schedule-schema';
import type { ScheduleView, ShiftView } from './contract';

/** `visibleAbsences` lists the members whose absences the viewer may see. */
type ViewContext = {
  viewer: AccountId;
  mayEdit: boolean;
  visibleAbsences: ReadonlySet<AccountId>;
  crew: Crew;
  zone: Zone;
  at: Instant;
};

export function toScheduleView(schedule: Schedule, context: ViewContext): ScheduleView {
  const { viewer, mayEdit, crew, zone, at } = context;
  const { timeZone, holidays, layers, imported, userGroup } = schedule;
  const days = daysOf(schedule, context);
  const shifts = upcomingShifts(schedule, days, context);
  const [currentCoverage] = coverageOf(schedule, zone, crew, { from: at, until: at + 1 });

  return {
    poolId: schedule.pool,
    viewer,
    mayEdit,
    members: [...crew.members],
    revision: schedule.revision,
    rotation: {
      timeZone,
      holidays,
      layers: layers.map((each) => ({ ...each, people: lineUpOf(each, schedule, zone, at) })),
    },
    isEmpty: !hasShifts(schedule),
    now: {
      at,
      backups: currentCoverage?.backups ?? [],
      ...firstShiftIn(coverageOf(schedule, zone, crew, daysFrom(at, LOOKAHEAD_DAYS))),
    },
    days,
    shifts,
    uncovered: joinBy(shifts.filter(({ person }) => person === undefined).map(spanOf)),
    overrides: overridesOf(schedule, context),
    swaps: schedule.swaps.filter((swap) => statusAt(swap, at) === 'open' && [swap.by, swap.to].includes(viewer)),
    hasImport: imported.length > 0,
    userGroup: userGroup && {
      handle: userGroup.handle,
      problem: userGroup.problem && userGroupProblem(userGroup.problem),
    },
  };
}

/** The shifts in `days` that aren't over. Adjacent spans that would look the same become one shift. */
function upcomingShifts(schedule: Schedule, days: readonly TimeSpan[], context: ViewContext): readonly ShiftView[] {
  const { crew, zone, at } = context;
  const wholePeriod = joinBy(days);
  const coverage = wholePeriod.flatMap((span) => coverageOf(schedule, zone, crew, span));
  const spans = coverage.map((span) => toShiftView(span, context));
  const shifts = joinBy(spans, ({ person, missing, override, isGap }) =>
    JSON.stringify([person, missing, override, isGap]),
  );
  return shifts.filter(({ until }) => until > at);
}

function overridesOf(schedule: Schedule, { zone, at }: ViewContext): ScheduleView['overrides'] {
  const rota = toRota(schedule, zone);
  return schedule.overrides
    .filter(({ until }) => until > at)
    .sort((a, b) => a.from - b.from)
    .map((each) => ({ ...each, isVoid: !rota.duties(each).some(({ people }) => people.includes(each.person)) }));
}

/** The days to show, from this week's Monday. Each begins at the first layer's hand-over time. */
function daysOf({ layers }: Schedule, { zone, at }: ViewContext): readonly TimeSpan[] {
  const time = layers[0]?.handOver ?? '00:00';
  const today = dutyDayOf(zone, time, at);
  const monday = today - weekdayOf(today) + 1;
  const startOf = (index: number): Instant => zone.instantOf(monday + index, time);
  return Array.from({ length: SHOWN_DAYS }, (_, index) => ({ from: startOf(index), until: startOf(index + 1) }));
}

/** `missing` is a person who is scheduled, but is away or has left the pool. */
function toShiftView(
  { from, until, person, isGap, missing, override }: CoverageSpan,
  { mayEdit, visibleAbsences, crew }: ViewContext,
): ShiftView {
  if (missing === undefined) {
    return { from, until, person, isGap, override: override && { id: override.id, replaces: override.replaces } };
  }
  const why = crew.members.has(missing) ? 'away' : 'left';
  const mayKnowWhy = visibleAbsences.has(missing) || (mayEdit && why === 'left');
  return { from, until, person, isGap, missing: { person: missing, why: mayKnowWhy ? why : undefined } };
}

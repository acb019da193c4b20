import type { LoadView, PeriodFigures, RoutingFigures } from '../../../../src/assignments/team-load/contract';
import type { UnroutedView } from '../../../../src/assignments/unrouted/contract';
import { loadPeople } from '../people/people';
import { openWorkOf } from '../routing/pools/load-bars';
import { teamLoadTexts as texts } from '../texts/team-load';
import { saveRows } from '../ui/save-file';

/** `now` and `unrouted` are missing if they couldn't be loaded. */
export type PoolFigures = { poolName: string; period: PeriodFigures; now?: LoadView; unrouted?: UnroutedView };

/** Figures by the title of their column. */
type Cells = readonly (readonly [string, number | undefined])[];

const { file } = texts;

const keysOf = <Key extends string>(titles: Record<Key, string>) => Object.keys(titles) as Key[];

function periodCells(figures: RoutingFigures): Cells {
  const { offers, accepted, declined, missed, moved } = figures;
  return [
    ...keysOf(texts.counts).map((name) => [texts.counts[name], figures[name]] as const),
    [file.otherOffers, Math.max(0, offers - accepted - declined - missed - moved)],
    ...keysOf(texts.times).flatMap((name) =>
      keysOf(file.timing).map((part) => [`${texts.times[name]}: ${file.timing[part]}`, figures[name]?.[part]] as const),
    ),
  ];
}

const { startedInTime, startedLate, handOvers, overrides, repairs } = texts.counts;
/** Baton doesn't count these per person, so a zero would mislead. */
const POOL_ONLY = [startedInTime, startedLate, handOvers, overrides, repairs];

const personCells = (figures: RoutingFigures): Cells =>
  periodCells(figures).filter(([title]) => !POOL_ONLY.includes(title));

function cellsByPerson({ period, now }: PoolFigures): ReadonlyMap<string, Cells> {
  const cells = new Map(period.people.map((person) => [person.id, personCells(person)]));
  const { rows = [], series = [] } = now === undefined ? {} : openWorkOf(now.pool.members, now.progress);
  for (const row of rows) {
    cells.set(row.id, [
      ...(cells.get(row.id) ?? []),
      [texts.open.open, row.open],
      [texts.open.capacity, row.capacity],
      ...series.map(({ title, value }) => [title, value(row)] as const),
    ]);
  }
  return cells;
}

/** Saves one table, with a row for the pool and for each day, person, and space. */
export async function exportFigures(figures: PoolFigures): Promise<void> {
  const { poolName, period, unrouted } = figures;
  const people = cellsByPerson(figures);
  const { nameOf } = await loadPeople([...people.keys()]);
  const rows = [
    { names: [file.pool, poolName], cells: periodCells(period.total) },
    ...period.days.map((day) => ({ names: [file.day(period.timeZone), day.date], cells: periodCells(day) })),
    ...[...people].map(([id, cells]) => ({ names: [file.person, nameOf(id)], cells })),
    ...(unrouted?.spaces ?? []).map((count) => ({
      names: [file.space(count.isCut), count.space],
      cells: keysOf(texts.unrouted).map((name) => [texts.unrouted[name], count[name]] as const),
    })),
  ];
  const titles = [...new Map(rows.flatMap(({ cells }) => cells)).keys()];
  const lines = rows.map(({ names, cells }) => {
    const values = new Map(cells);
    return [...names, ...titles.map((title) => String(values.get(title) ?? ''))];
  });
  saveRows(file.name(poolName), [[...file.headings, ...titles], ...lines], { quoteAll: true });
}

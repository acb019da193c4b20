import type { Fault } from '../../sandbox/faults';
import type { SandboxOptions } from '../../sandbox/model';
import { ENGINEERING } from '../../sandbox/world/pages';
import { DAY_MS } from '../../src/base/shared/durations';
import { type Handbook, openHandbook } from '../support/handbook';
import { accepted, PEOPLE } from '../support/story';
import { prepareOwnSite } from './own-site';
import type { EXISTING_KINDS } from './own-site-tally';
import { createDayRandom, type Random } from './random';
import { repeatably } from './repeatable';
import type { Verdict } from './verdict';

type Outcome = Pick<Verdict, 'broken' | 'tally'>;
type Kind = (typeof EXISTING_KINDS)[number][0];

const ADA = PEOPLE.ada.accountId;
const PORTIONS = 3;
const LABELED = { startWhen: { op: 'is', fact: 'label', values: ['policy'] } };

/** What people do to a page before its turn. After each of these, the run must leave it alone. */
const REMOVALS: readonly ((book: Handbook, id: string) => unknown)[] = [
  (book, id) => book.unlabelPage(id, ADA, 'policy'),
  ({ sandbox }, id) => sandbox.confluence.trash(id, ADA),
  ({ sandbox }, id) => sandbox.confluence.archive(id, true, ADA),
  ({ sandbox }, id) => sandbox.confluence.move(id, ENGINEERING, ADA),
  ({ sandbox }, id) => sandbox.confluence.restrict(id, { users: [ADA] }, ADA),
];

/** A space's admin starts approvals on its pages over three weekdays, on a site of its own. */
export const judgeExistingDay = (seed: number, app?: SandboxOptions['app']): Promise<Outcome> =>
  repeatably(seed, async () => {
    const random = createDayRandom(seed);
    const perDay = random.pick([3, 4, 6, 11]);
    const startAt = Date.UTC(2026, 9, random.int(12, 14), 9, random.int(0, 40));
    const options = { seed, app, startAt, indexLagMs: random.pick([0, 2_000]) };
    const book = await openHandbook((PORTIONS - 1) * perDay + random.int(1, 3), options, LABELED);
    const records = prepareOwnSite(book.sandbox);
    return records.addTo(await play(book, random, perDay).finally(() => book.sandbox.close()));
  });

function faultsFor(random: Random): Fault[] {
  const effect = () => random.pick(['before', 'after'] as const);
  const at = random.pick(['confluence:*', 'kvs:transaction', 'kvs:entity/set', 'queue:push']);
  return [
    {
      at,
      skip: random.int(0, 5),
      ...random.pick([{ kind: 'server-error' }, { kind: 'timeout', effect: effect() }] as const),
    },
    { at: 'queue:deliver:*', kind: random.pick(['duplicate', 'reorder'] as const), times: 20 },
    // The hour's other jobs use the same function, but few of them make this many calls.
    { at: 'function:run-command', kind: 'death', atCall: random.int(15, 40), effect: effect(), times: 14 },
  ];
}

async function play(book: Handbook, random: Random, perDay: number): Promise<Outcome> {
  const { sandbox, ids, definitionId } = book;
  const tally = new Map<Kind, number>();
  const count = (kind: Kind, times: number) => tally.set(kind, (tally.get(kind) ?? 0) + times);
  const [byHand = '', edited = '', ...removed] = random.some(ids.slice(perDay), 4);
  const startedByRun = (): number => book.startedPages().filter((id) => id !== byHand).length;
  const lowDay = random.int(0, PORTIONS - 1);
  const begunAt = sandbox.clock.now();
  const daily: number[] = [];

  async function changePages(): Promise<void> {
    await book.start('Handbook', { place: { kind: 'page', id: byHand } });
    for (const id of [edited, ...ids.slice(0, 1)]) await book.editPage(id, ADA, { text: 'Changed.' });
    for (const id of removed) await random.pick(REMOVALS)(book, id);
  }

  await sandbox.drain();
  accepted(await book.ask('start', { definitionId, ids, perDay }));

  for (let day = 0; day < PORTIONS; day += 1) {
    const [before, known] = [startedByRun(), new Set(sandbox.invocations())];
    sandbox.clock.advance(Math.max(0, begunAt + day * DAY_MS - sandbox.clock.now()));
    if (day === lowDay) sandbox.quota.leave(random.pick([0, 15, 40]));
    const faults = faultsFor(random);
    sandbox.faults.add(faults);
    await book.settle(3);
    const early = startedByRun();
    await book.hours(1);
    count(
      'fault during a run over existing pages',
      Number(!sandbox.faults.list().some(({ at }) => at === faults[0]?.at)),
    );
    sandbox.faults.clear();
    await book.hours(3);
    count(
      'death during a run over existing pages',
      sandbox.invocations().filter((each) => !known.has(each) && each.outcome === 'died').length,
    );
    if (day === lowDay) count('existing page that waited for the quota', startedByRun() - early);
    daily.push(startedByRun() - before);
    if (day === 0) await changePages();
  }

  const [pages, progress] = [book.startedPages(), await book.progress()];
  count('existing page that was skipped', progress?.skipped ?? 0);
  const isCounted = progress?.state === 'done' && progress.started === startedByRun() && progress.total === ids.length;
  const promises: readonly (readonly [isKept: boolean, otherwise: string])[] = [
    [new Set(pages).size === pages.length, 'a page was started twice'],
    [ids.every((id) => removed.includes(id) || pages.includes(id)), 'a page that qualifies was never started'],
    [!removed.some((id) => pages.includes(id)), 'a page was started although it no longer qualified'],
    [daily.every((started) => started <= perDay), `the days started ${daily.join(', ')} pages, at ${perDay} a day`],
    [isCounted, `the progress is ${JSON.stringify(progress)}`],
    [
      book.headlines('cleo').filter((each) => each?.includes('starting approvals')).length <= 1,
      'the end was told twice',
    ],
  ];
  return { broken: promises.flatMap(([isKept, otherwise]) => (isKept ? [] : [`existing pages: ${otherwise}`])), tally };
}

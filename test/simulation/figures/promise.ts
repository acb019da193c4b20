import type { Sandbox } from '../../../sandbox/sandbox';
import type { Answer } from '../../../src/app/contract';
import type { LoadView, PeriodFigures } from '../../../src/assignments/team-load/contract';
import type { UnroutedView } from '../../../src/assignments/unrouted/contract';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { wordsOf } from '../../support/slack-reading';
import { exactly, type Range, within } from './bounds';
import { contains, historiesOn, type KnownPool, messagesOn, type Setting } from './history';
import type { JiraLog } from './jira-log';
import { type Look, type OpenWork, openWorkIn } from './open-work';
import { checkLoad, checkUnrouted } from './page';
import { checkPeriod, dateFormatter, expectedFrom, scopeOf } from './period';
import { type Arrival, checkArrival, checkSummary } from './summary';

/**
 * Every figure of Team load, and of the lead's summary, agrees with a second computation. That knows only the setup,
 * what people did, and what Jira and Slack have shown. It uses none of Baton's records, and none of its code.
 */

type Site = {
  readonly sandbox: Sandbox;
  readonly setting: Setting;
  readonly log: JiraLog;
  /** An admin, or the lead of every pool. */
  readonly viewer: string;
  /** The beginnings of the working days whose summaries are read, in order. */
  readonly mornings: readonly number[];
  /** Set on a calm day, on which every count has to be known exactly, and above zero in some pool. */
  readonly isExact?: boolean;
};

const DAYS = 14;
/** When the day of a pool without working hours begins. */
const DEFAULT_MORNING = 9 * 60;
const BETWEEN_LOOKS_MS = 15_000;
/** Lets the work that a jump of the clock has made due come to rest. */
const SETTLE_MS = 4 * MINUTE_MS;
/** The hourly job takes a while, and spreads out the summaries of several pools. */
const SUMMARIES_MS = 2 * MINUTE_MS;

/** Lets time pass on a site that is at rest, and on which no one acts anymore. */
export const figurePromises = (site: Site): Promise<readonly string[]> =>
  checkAll(site).catch((error: unknown) => [`figures: crash: ${error instanceof Error ? error.stack : String(error)}`]);

async function checkAll(site: Site): Promise<readonly string[]> {
  const { sandbox, setting, log } = site;
  const broken = [...(await checkPages(site))];
  const looks: Look[] = [];
  for (const morning of site.mornings) {
    sandbox.clock.advance(morning - SETTLE_MS - sandbox.clock.now());
    await sandbox.travel(SETTLE_MS - MINUTE_MS);
    looks.push(...(await watchFor(sandbox, 2 * MINUTE_MS)));
    await sandbox.runSchedule('hourly');
    looks.push(...(await watchFor(sandbox, SUMMARIES_MS)));
  }
  broken.push(...(await checkPages(site)));

  const histories = historiesOn(sandbox, setting, log);
  const expected = expectedFrom(histories);
  const arrivals = summariesOn(sandbox);
  const counts: Counts[] = [];
  for (const pool of setting.pools) {
    const period = await read<PeriodFigures>(site, 'load/figures', pool);
    const now = sandbox.clock.now();
    broken.push(...within(pool.name, checkPeriod(period, expected, pool, now)));
    const mornings = site.mornings.filter((at) => isMorningOf(pool, period.timeZone, at));
    counts.push({
      ...expected.counts(scopeOf(period, pool, now)),
      ...countsOf(openWorkIn(lookAt(sandbox), setting, histories), pool),
      mornings: exactly(mornings.length),
    });

    const dateOf = dateFormatter(period.timeZone);
    for (const at of mornings) {
      const span = { from: at - MINUTE_MS, to: at + MINUTE_MS + SUMMARIES_MS };
      const work = looks.filter((look) => contains(span, look.at)).map((look) => openWorkIn(look, setting, histories));
      const morning = {
        at,
        pool,
        expected,
        dateOf,
        looks: work,
        accountOf: (name: string) => accountNamed(sandbox, name),
      };
      const own = arrivals.filter(
        (each) => contains(span, each.at) && each.words.startsWith(`Team summary: ${pool.name}`),
      );
      const texts = [
        ...checkArrival(morning, own.length > 0),
        ...own.flatMap((each) =>
          checkSummary(morning, each).map((text) => `${text}, in ${JSON.stringify(each.words)}`),
        ),
      ];
      broken.push(...within(`${pool.name}: the summary of ${dateOf(at)}`, texts));
    }
  }
  return within('figures', [...broken, ...(site.isExact ? checkExact(counts) : [])]);
}

const summariesOn = (sandbox: Sandbox): readonly Arrival[] => [
  ...messagesOn(sandbox).flatMap((message) =>
    message.text.startsWith('Team summary') ? [{ at: message.postedAt, words: wordsOf(message) }] : [],
  ),
  ...sandbox.mail.all().map(({ at, subject, text }) => ({ at, words: `${subject}\n${text}` })),
];

function isMorningOf({ hours }: KnownPool, timeZone: string, at: number): boolean {
  const { hour, minute } = Temporal.Instant.fromEpochMilliseconds(at).toZonedDateTimeISO(timeZone);
  return hour * 60 + minute === (hours?.from ?? DEFAULT_MORNING);
}

type Counts = Readonly<Record<string, Range>>;

const countsOf = (work: OpenWork, pool: KnownPool): Counts => ({
  open: work.open(pool.members),
  waiting: work.unoffered(pool),
  notYet: work.notYet(pool),
  overdue: work.overdue(pool),
  routable: work.unrouted(pool, { reason: 'routable' }),
  released: work.unrouted(pool, { reason: 'released' }),
  withoutRule: work.unrouted(pool, { reason: 'withoutRule' }),
});

/** A range would let a wrong count pass, and so would a figure that is zero everywhere. */
const checkExact = (ofPools: readonly Counts[]): readonly string[] =>
  Object.keys(ofPools[0] ?? {}).flatMap((name) => {
    const ranges = ofPools.flatMap((counts) => counts[name] ?? []);
    if (ranges.some(({ min, max }) => min < max)) return [`${name} isn’t known exactly: ${JSON.stringify(ranges)}`];
    return ranges.some(({ min }) => min > 0) ? [] : [`nothing counts as ${name}`];
  });

const lookAt = ({ jira, clock }: Sandbox): Look => ({ at: clock.now(), items: jira.workItems() });

/** Offers begin and end while a summary is being written, so it is compared with several looks at Jira. */
async function watchFor(sandbox: Sandbox, ms: number): Promise<readonly Look[]> {
  const looks = [lookAt(sandbox)];
  for (let passed = 0; passed < ms; passed += BETWEEN_LOOKS_MS) {
    await sandbox.travel(BETWEEN_LOOKS_MS);
    looks.push(lookAt(sandbox));
  }
  return looks;
}

async function read<T>({ sandbox, viewer }: Site, functionKey: string, { id }: KnownPool): Promise<T> {
  const call = { module: 'my-approvals', functionKey, accountId: viewer, payload: { pool: id, days: DAYS } };
  const answer = (await sandbox.instantly(() => sandbox.invoke(call))) as Answer<T>;
  if (!answer.ok) throw new Error(`${functionKey}: ${answer.error}`);
  return answer.value;
}

/** Waits until no task is about to run, so that Jira and the page show the same moment. */
async function checkPages(site: Site): Promise<readonly string[]> {
  const { sandbox, setting, log, viewer } = site;
  for (let tries = 0; tries < 5; tries += 1) {
    const writes = log.shown.length + log.written.length;
    await sandbox.travel(10_000);
    if (writes === log.shown.length + log.written.length) break;
  }
  const look = lookAt(sandbox);
  const work = openWorkIn(look, setting, historiesOn(sandbox, setting, log));
  const broken: string[] = [];
  for (const pool of setting.pools) {
    const page = { work, pool, viewer, now: look.at };
    const texts = [
      ...checkLoad(await read<LoadView>(site, 'load/now', pool), page),
      ...checkUnrouted(await read<UnroutedView>(site, 'unrouted/count', pool), page),
    ];
    broken.push(...within(`${pool.name} on ${new Date(look.at).toISOString().slice(0, 10)}`, texts));
  }
  return broken;
}

/** A summary mentions people, or names those who aren't in its workspace. */
function accountNamed({ slack, jira }: Sandbox, mention: string): string | undefined {
  const member = slack
    .workspaces()
    .flatMap(({ members }) => members)
    .find(({ userId }) => mention === `<@${userId}>`);
  return jira.directory().people.find(({ name }) => (member?.name ?? mention).startsWith(name))?.accountId;
}

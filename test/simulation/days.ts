import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, inject, it, onTestFinished } from 'vitest';
import { judgeDeskDay } from './desk/day';
import { EDIT_KINDS } from './edit-tally';
import { ENDING } from './ending/tally';
import { judgeExistingDay } from './existing-day';
import { judgeCalmDay } from './figures/calm-day';
import { judgeWeek, WEEK_EVERY } from './hours/week';
import { BURST_KINDS } from './message-tally';
import { judgeObstacleDay, OBSTACLES_EVERY } from './obstacles/day';
import { judgeOutageDay, OUTAGE_EVERY } from './outage/day';
import { OVERSIGHT_KINDS, POOL_KINDS } from './oversight/tally';
import {
  DESK_KINDS,
  EXISTING_KINDS,
  NEWS_KINDS,
  OBSTACLE_KINDS,
  OUTAGE_KINDS,
  PAGING_KINDS,
  QUESTION_KINDS,
  SHARE_KINDS,
  START_KINDS,
  UNSEEN_KINDS,
  VALUE_KINDS,
  WEEK_KINDS,
} from './own-site-tally';
import { judgeNights, NIGHTS_EVERY } from './paging/day';
import { createDayRandom } from './random';
import { rareActionsFor } from './rare-actions';
import { REQUEST_KINDS } from './request-tally';
import { rareDayFor } from './routing/rare-days';
import { SERIES_KINDS, SPACE_KINDS } from './series-tally';
import { SILENCE_KINDS } from './silence-tally';
import { judgeStartDay } from './starts/day';
import {
  AWAY_FOR_A_DAY,
  DAY_KINDS,
  lacksRouting,
  type Minimum,
  MONTH_KINDS,
  missingIn,
  type Tally,
  VOTE_KINDS,
  WITH_MONTH,
} from './tally';
import { judgeNewsDay } from './telling/news-day';
import { judgeQuestionDay } from './telling/question-day';
import { judgeUnseenDay } from './unseen-day';
import { judgeValuesDay } from './values-day';
import { type DayOptions, judgeDay, type Verdict } from './verdict';

declare module 'vitest' {
  interface ProvidedContext {
    /** The days to simulate, unless environment variables select others. */
    days: readonly number[];
  }
}

/** Every eighth day restarts the process on a database file. */
const RESTART_EVERY = 8;
/** Every seventh day also routes work items. */
const ROUTES_EVERY = 7;
/** Every 28th day also has a calm site, on which Team load's counts are known exactly. */
const CALM_EVERY = 28;
/** On every fifth day, other sites use up the quota of REST points. */
const QUOTA_EVERY = 5;
/** Every 53rd day also has a bulk change that exceeds the site's share. */
const BULK_EVERY = 53;
const judgeBulkDay = (seed: number) => judgeStartDay(seed, { hasBulkChange: true });
/** Every 23rd day also has automatic starts whose events are late, repeated, or lost. */
const STARTS_EVERY = 23;
/** Every 29th day also has a run over a space's existing pages. */
const EXISTING_EVERY = 29;
/** Every 31st day also has restricted pages, a leaver's mailbox, and a deleted account. */
const UNSEEN_EVERY = 31;
/** Every 19th day also has a service desk, with customers and outsiders. */
const DESK_EVERY = 19;
/** Every 17th day also has an admin who renames and deletes options and components. */
const VALUES_EVERY = 17;
/** Every 21st day also has colleagues who ask questions, beside approvers from outside. */
const QUESTIONS_EVERY = 21;
/** Every 25th day also has definitions that tell others of an approval. */
const NEWS_EVERY = 25;
/** Every third day stresses messages, with details to show, second rounds, and failures of Slack. */
const MESSAGES_EVERY = 3;
/** On three of every eleven days, requesters choose approvers. */
const choosesPeopleOn = (seed: number): boolean => seed % 11 < 3;
/** On two of every thirteen days, people also replace someone everywhere, and use All approvals. */
const overseesOn = (seed: number): boolean => seed % 13 < 2;
/** On four of every seventeen days, a definition is requested several times. */
const stressesSeriesOn = (seed: number): boolean => seed % 17 < 4;
/** On four of every nineteen days, spaces have admins and definitions. Routing days move work items in their own way. */
const stressesSpacesOn = (seed: number): boolean => (seed + 14) % 19 < 4 && seed % ROUTES_EVERY !== 0;
/** On two of every twenty-three days without routing, people get many messages at once. */
const hasBurstsOn = (seed: number): boolean => seed % 23 < 2 && seed % ROUTES_EVERY !== 0;
/** On six of every thirty-seven days, people edit an approved page, unless a burst needs the last definition. */
const stressesEditsOn = (seed: number): boolean => (seed + 17) % 37 < 6 && !hasBurstsOn(seed);
/** Four of every forty-one days without routing or bursts begin with requests that never arrive. */
const stressesSilenceOn = (seed: number): boolean =>
  (seed % 41) % 10 === 6 && seed % ROUTES_EVERY !== 0 && !hasBurstsOn(seed);
/** Three of every thirty-one days begin with a moderated vote, unless a series needs the first definition. */
const hasVoteOn = (seed: number): boolean => (seed + 27) % 31 < 3 && !stressesSeriesOn(seed);
/** A separate random generator chooses the days with a month, so that every kind of day has some. */
const MONTH_SEED_MASK = 0x30d;
/** In a run with fewer days than this, a required situation may be missing purely by chance. */
const ENOUGH_DAYS = 60;
const MAX_EXTRA_DAYS = 150;
const EXTRA_DAYS_MS = 3_600_000;
/** After this many extra days, people do more often what is still missing. */
const EXTRA_DAYS_BY_CHANCE = 25;
/** The first seed of the extra days, far from the seeds of ordinary runs. */
const EXTRA_SEED = 1_000_000;

const { SEED, SEEDS, SEED_FROM, SEED_LIST, MISSING } = process.env;

/**
 * `SEED=4711` replays one day and prints its whole story; `SEEDS=2000 SEED_FROM=1` plays 2,000 days, and
 * `SEED_LIST=3,58,4711` plays those three.
 */
function seedsOf(shard: { readonly index: number; readonly of: number }): readonly number[] {
  const count = Number(SEEDS ?? inject('days').length);
  const consecutive = Array.from({ length: count }, (_, n) => Number(SEED_FROM ?? 1) + n);
  const unlisted = (SEEDS ?? SEED_FROM) === undefined ? inject('days') : consecutive;
  const seeds = (SEED ?? SEED_LIST)?.split(',').map(Number) ?? unlisted;
  if (![count, ...seeds].every(Number.isInteger))
    throw new TypeError('SEED, SEEDS, SEED_FROM and SEED_LIST take whole numbers');
  return seeds.filter((seed) => seed % shard.of === shard.index);
}

/** Simulates one shard of the days. The days are sharded because vitest runs each test file on a single core. */
export function testDays(shard: { readonly index: number; readonly of: number }): void {
  const seeds = seedsOf(shard);
  if (seeds.length === 0) it('has no day under this seed', () => expect(SEED ?? SEED_LIST).toBeDefined());
  testSeeds(seeds, SEED_LIST === undefined && seeds.length >= ENOUGH_DAYS ? seeds.length : undefined);
}

/** An extra day stresses the lines of the tally that are `missing`, so its seed alone doesn't replay it. */
function emphasisFor(seed: number, missing: readonly string[]): Partial<DayOptions> {
  const lacks = (kinds: readonly Minimum[]) =>
    kinds.some(([name]) => missing.some((each) => each.startsWith(`${name}:`)));
  const extraDays = Math.floor(seed / ROUTES_EVERY) - EXTRA_SEED;
  const routes = seed % ROUTES_EVERY === 0;
  return {
    scenario: rareDayFor(missing),
    often: extraDays > EXTRA_DAYS_BY_CHANCE ? rareActionsFor(missing) : undefined,
    choosesPeople: lacks(REQUEST_KINDS),
    oversees: lacks([...OVERSIGHT_KINDS, ...POOL_KINDS]),
    stressesSeries: lacks(SERIES_KINDS),
    hasVote: lacks(VOTE_KINDS),
    playsMonth: lacks([...MONTH_KINDS, AWAY_FOR_A_DAY]),
    hasBursts: !routes && lacks(BURST_KINDS),
    stressesSpaces: !routes && lacks(SPACE_KINDS),
    stressesEdits: lacks(EDIT_KINDS) && !lacks(BURST_KINDS),
    stressesSilence: !routes && lacks(SILENCE_KINDS) && !lacks(BURST_KINDS),
  };
}

const announce = (seed: number, missing: readonly string[]) =>
  process.stdout.write(`Extra day ${seed} makes up for ${missing.join('; ')}\n`);

/** Simulates these days. With `tallyDays`, they must together meet the tally's minimums for that many days. */
function testSeeds(seeds: readonly number[], tallyDays?: number): void {
  const tallies: Tally[] = [];
  function keep(tally: Tally): void {
    tallies.push(tally);
    onTestFinished(({ task: { meta } }) => {
      meta.tally = [...(meta.tally ?? []), ...[...tally].filter(([name]) => name.startsWith(ENDING))];
    });
  }

  async function play(seed: number, missing?: readonly string[]): Promise<void> {
    const emphasis = missing === undefined ? {} : emphasisFor(seed, missing);
    const { scenario } = emphasis;
    const options = {
      exhaustsQuota: seed % QUOTA_EVERY === 0,
      stressesMessages: seed % MESSAGES_EVERY === 0,
      stressesSeries: stressesSeriesOn(seed),
      stressesSpaces: stressesSpacesOn(seed),
      stressesEdits: stressesEditsOn(seed),
      stressesSilence: stressesSilenceOn(seed),
      choosesPeople: choosesPeopleOn(seed),
      oversees: overseesOn(seed),
      hasBursts: hasBurstsOn(seed),
      hasVote: hasVoteOn(seed),
      ...emphasis,
    };
    const { oversees } = options;
    const verdict = await playSeed(seed, scenario ? { scenario, oversees, stressesMessages: true } : options);
    keep(verdict.tally);
    if (SEED !== undefined) process.stdout.write(`${verdict.story({ whole: true })}\n`);
    if (verdict.broken.length > 0) throw new BrokenPromise(verdict, missing);
  }

  async function playOnOwnSite(judge: typeof judgeBulkDay, seed: number): Promise<void> {
    const { broken, tally } = await judge(seed);
    keep(tally);
    expect(broken).toEqual([]);
  }

  async function makeUpOnOwnSites(days: number): Promise<void> {
    for (const [kinds, judge, every, most] of [
      [SHARE_KINDS, judgeBulkDay, BULK_EVERY, 1],
      [START_KINDS, judgeStartDay, STARTS_EVERY, EXTRA_DAYS_BY_CHANCE],
      [EXISTING_KINDS, judgeExistingDay, EXISTING_EVERY, EXTRA_DAYS_BY_CHANCE],
      [UNSEEN_KINDS, judgeUnseenDay, UNSEEN_EVERY, EXTRA_DAYS_BY_CHANCE],
      [DESK_KINDS, judgeDeskDay, DESK_EVERY, EXTRA_DAYS_BY_CHANCE],
      [VALUE_KINDS, judgeValuesDay, VALUES_EVERY, EXTRA_DAYS_BY_CHANCE],
      [QUESTION_KINDS, judgeQuestionDay, QUESTIONS_EVERY, EXTRA_DAYS_BY_CHANCE],
      [NEWS_KINDS, judgeNewsDay, NEWS_EVERY, EXTRA_DAYS_BY_CHANCE],
      [OUTAGE_KINDS, judgeOutageDay, OUTAGE_EVERY, EXTRA_DAYS_BY_CHANCE],
      [OBSTACLE_KINDS, judgeObstacleDay, OBSTACLES_EVERY, EXTRA_DAYS_BY_CHANCE],
      [PAGING_KINDS, judgeNights, NIGHTS_EVERY, EXTRA_DAYS_BY_CHANCE],
      [WEEK_KINDS, judgeWeek, WEEK_EVERY, EXTRA_DAYS_BY_CHANCE],
    ] as const) {
      const missing = () => missingIn(tallies, days, kinds);
      for (let more = 0; missing().length > 0 && more < most; more += 1) {
        const seed = (EXTRA_SEED + more) * every;
        announce(seed, missing());
        await playOnOwnSite(judge, seed);
      }
    }
  }

  it.for(seeds.filter((seed) => seed % BULK_EVERY === 0))('stays within the site’s share on day %i', (seed) =>
    playOnOwnSite(judgeBulkDay, seed),
  );
  it.for(seeds.filter((seed) => seed % STARTS_EVERY === 0))('starts what is due on day %i', (seed) =>
    playOnOwnSite(judgeStartDay, seed),
  );
  it.for(seeds.filter((seed) => seed % EXISTING_EVERY === 0))('starts each existing page once on day %i', (seed) =>
    playOnOwnSite(judgeExistingDay, seed),
  );
  it.for(seeds.filter((seed) => seed % UNSEEN_EVERY === 0))('notices what drops out of sight on day %i', (seed) =>
    playOnOwnSite(judgeUnseenDay, seed),
  );
  it.for(seeds.filter((seed) => seed % DESK_EVERY === 0))('keeps the service desk’s promises on day %i', (seed) =>
    playOnOwnSite(judgeDeskDay, seed),
  );
  it.for(seeds.filter((seed) => seed % VALUES_EVERY === 0))('follows renamed and deleted values on day %i', (seed) =>
    playOnOwnSite(judgeValuesDay, seed),
  );
  it.for(seeds.filter((seed) => seed % QUESTIONS_EVERY === 0))('keeps questions among colleagues on day %i', (seed) =>
    playOnOwnSite(judgeQuestionDay, seed),
  );
  it.for(seeds.filter((seed) => seed % NEWS_EVERY === 0))('tells others only what is true on day %i', (seed) =>
    playOnOwnSite(judgeNewsDay, seed),
  );
  it.for(seeds.filter((seed) => seed % OUTAGE_EVERY === 0))('outlasts a long outage on day %i', (seed) =>
    playOnOwnSite(judgeOutageDay, seed),
  );
  it.for(seeds.filter((seed) => seed % OBSTACLES_EVERY === 0))('recovers from obstacles on day %i', (seed) =>
    playOnOwnSite(judgeObstacleDay, seed),
  );
  it.for(seeds.filter((seed) => seed % NIGHTS_EVERY === 0))('pages until someone says yes on day %i', (seed) =>
    playOnOwnSite(judgeNights, seed),
  );
  it.for(seeds.filter((seed) => seed % CALM_EVERY === 0))('counts exactly on calm day %i', (seed) =>
    playOnOwnSite(judgeCalmDay, seed),
  );
  it.for(seeds.filter((seed) => seed % WEEK_EVERY === 0))('keeps each person’s hours in the week of day %i', (seed) =>
    playOnOwnSite(judgeWeek, seed),
  );
  it.for(seeds)('keeps every promise on day %i', (seed) => play(seed, MISSING?.split(';')));
  if (tallyDays === undefined) return;
  it('covers every kind of trouble across the simulated days', { timeout: EXTRA_DAYS_MS }, async () => {
    await makeUpOnOwnSites(tallyDays);
    // Simulate extra days until the rare situations have occurred too.
    const missing = () => missingIn(tallies, tallyDays, DAY_KINDS);
    for (let more = 1; missing().length > 0 && more <= MAX_EXTRA_DAYS; more += 1) {
      const seed = (EXTRA_SEED + more) * ROUTES_EVERY + Number(!lacksRouting(tallies, tallyDays));
      announce(seed, missing());
      await play(seed, missing());
    }

    expect(missingIn(tallies, tallyDays)).toEqual([]);
  });
}

export const playSeed = (seed: number, options: Partial<DayOptions> = {}): Promise<Verdict> =>
  judgeDay({
    seed,
    routes: seed % ROUTES_EVERY === 0,
    playsMonth: createDayRandom(seed ^ MONTH_SEED_MASK).chance(WITH_MONTH),
    ...(seed % RESTART_EVERY === 0 ? { database: databaseFile() } : {}),
    ...options,
  });

class BrokenPromise extends Error {
  override readonly name = 'BrokenPromise';
  constructor({ seed, broken, story }: Verdict, missing?: readonly string[]) {
    const replay = missing === undefined ? `SEED=${seed}` : `SEED=${seed} MISSING='${missing.join(';')}'`;
    super(`\n${story({ whole: false })}\n\nSeed ${seed} broke:\n  ${broken.join('\n  ')}\n${replay} replays it.`);
    // The story is more useful than the stack trace.
    this.stack = `${this.name}: ${this.message}`;
  }
}

function databaseFile(): string {
  const folder = mkdtempSync(join(tmpdir(), 'simulation-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  return join(folder, 'baton.sqlite');
}

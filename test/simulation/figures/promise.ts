import type { Sandbox } from '../../../sandbox/sandbox';
import type { Answer } from '../../../src/app/contract';
import type { LoadView, PeriodFigures } from '../../../src/assignments/team-load/contract';
import { MINUTE_MS } from '../../../src/base/shared/durations';
import { wordsOf } from '../../support/slack-reading';
import { contains, historiesOn, type KnownPool, messagesOn, type Setting } from './history';
import type { JiraLog } from './jira-log';
import { checkOpenWork, type Look, openWorkIn } from './open-work';
import { checkPeriod, dateFormatter, expectedFrom } from './period';
import { checkSummary } from './summary';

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
};

const DAYS = 14;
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
  const summaries = messagesOn(sandbox).filter(({ postedAt }) =>
    site.mornings.some((morning) => contains({ from: morning, to: morning + MINUTE_MS + SUMMARIES_MS }, postedAt)),
  );
  for (const pool of setting.pools) {
    const period = await read<PeriodFigures>(site, 'load/figures', pool);
    const dateOf = dateFormatter(period.timeZone);
    broken.push(...checkPeriod(period, expected, pool, sandbox.clock.now()).map((text) => `${pool.name}: ${text}`));
    for (const message of summaries.filter(({ text }) => text.startsWith(`Team summary: ${pool.name}`))) {
      const { postedAt } = message;
      const near = looks.filter(({ at }) => Math.abs(at - postedAt) <= 2 * MINUTE_MS);
      const summary = { words: wordsOf(message), postedAt, pool, expected, dateOf };
      const work = near.map((look) => openWorkIn(look, setting, histories));
      const texts = checkSummary({ ...summary, looks: work, accountOf: (name) => accountNamed(sandbox, name) });
      broken.push(
        ...texts.map(
          (text) => `${pool.name}: the summary of ${dateOf(postedAt)}: ${text}, in ${JSON.stringify(summary.words)}`,
        ),
      );
    }
  }
  return broken.map((text) => `figures: ${text}`);
}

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
    const texts = checkOpenWork(await read<LoadView>(site, 'load/now', pool), work, pool, viewer, look.at);
    broken.push(...texts.map((text) => `${pool.name} on ${new Date(look.at).toISOString().slice(0, 10)}: ${text}`));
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

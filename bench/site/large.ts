import { FORGE_RATES } from '../../sandbox/forge/kvs/rates';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { accepted } from '../../test/support/story';
import { atMost, counted, holds, type Line, type Section } from '../budget';
import { minuteOf } from '../load';
import { printTable, round } from '../table';
import { sum } from '../usage';
import { openCompany, SIZE } from './company';
import { countOpen, createModels, fillOpenWork, wantedOpen } from './open-work';
import { awaitHour, PROMPT_MS, planHour, type Scene, secondsUntilSeen, WORK_ITEMS } from './plan';
import { SEEN_WITHIN_SECONDS } from './report';
import { createTimeline, type Timeline } from './timeline';

/** By then, as many visits and approvals are ending as beginning. The last job has its turn within 15 more minutes. */
const PERIOD = { fromMs: 20 * MINUTE_MS, forMs: 20 * MINUTE_MS };
/** The lowest figure that Atlassian has published for the invocations that an installation's users cause. */
const INVOCATIONS_PER_MINUTE = 5_000;
const LIMITS = {
  'Forge’s store': /^kvs:/,
  'Forge Realtime': /^realtime:/,
  Slack: /^slack:/,
  'the queue, Jira, or Confluence': /^(?!kvs:|realtime:|slack:)/,
};
const EXAMPLE_CHARS = 70;
const LISTED_REFUSALS = 30;

/** Atlassian's quota per site on the Standard plan. https://developer.atlassian.com/cloud/jira/platform/rate-limiting/ */
const quotaFor = (people: number): number => 100_000 + 10 * people;

/** Plays the busiest 20 minutes of a large site. `size` is the number of its people. */
export async function countLargeSite(size = '10000'): Promise<readonly Section[]> {
  const people = Number(size);
  const scale = people / SIZE.people;
  if (!Number.isInteger(scale) || scale < 1) throw new Error(`The size must be a multiple of ${SIZE.people} people.`);
  const quota = { scope: 'tenant', limit: quotaFor(people) } as const;
  const company = await openCompany({ definitions: 10 * scale, items: WORK_ITEMS, scale, quota });
  const { sandbox } = company;
  // Routing first takes over the work that is already assigned.
  await sandbox.travel(10 * MINUTE_MS);
  const models = await createModels(company);
  const backlog = await awaitHour(company, PERIOD);
  // The copies come last, because they slow down each of the sandbox's searches.
  await fillOpenWork(company, models);
  await sandbox.travel(HOUR_MS - (sandbox.clock.now() % HOUR_MS));
  const open = countOpen(company);

  const from = sandbox.clock.now() + PERIOD.fromMs;
  const timeline = createTimeline(sandbox);
  const failures: unknown[] = [];
  const after: Timeline['after'] = (ms, cause, act) => {
    if (sandbox.clock.now() + ms >= from + PERIOD.forMs) return;
    timeline.after(ms, cause, () =>
      Promise.resolve()
        .then(act)
        .catch((error: unknown) => failures.push(error)),
    );
  };
  const scene = planHour({ company, timeline: { ...timeline, after } }, backlog, PERIOD);
  after(PERIOD.fromMs, 'background', async () => {
    await sandbox.runSchedule('hourly');
    await sandbox.runSchedule('daily');
    // On a large site, the daily job would begin its check only near the end of the 20 minutes.
    accepted(await company.story.admin('reconciliation/start'));
  });
  await timeline.play(PERIOD.fromMs + PERIOD.forMs - 1);

  printRefusals(scene);
  const lines = [...outcomesOf(scene, failures), ...loadOf(scene, from)];
  // The store may have no units left in the last minute.
  sandbox.clock.advance(MINUTE_MS);
  const checked = accepted(await company.story.admin('reconciliation/get')).check?.checked ?? 0;
  lines.push(
    holds('open assignments', open, `at least ${wantedOpen(company)}`, open >= wantedOpen(company)),
    holds('of those, compared with Jira so far', checked, 'some', checked > 0),
  );
  await sandbox.close();
  return [{ title: `The busiest 20 minutes of ${people} people, with a quota of ${quota.limit} points`, lines }];
}

function printRefusals({ timeline }: Scene): void {
  const rows = timeline.charges.flatMap(({ cause, invocation: { startedAt, module, rateLimited } }) =>
    [...new Set(rateLimited)].map((label) => [new Date(startedAt).toISOString(), label, module, cause]),
  );
  if (rows.length > 0)
    printTable('The first refused calls', ['time', 'call', 'module', 'cause'], rows.slice(0, LISTED_REFUSALS));
}

/** Baton repeats a call that Slack refuses, and a page without a signal from Realtime waits for its next poll. */
const MAY_REFUSE = ['Slack', 'Forge Realtime'];
const MAY_POLL_SHARE = 0.01;

function outcomesOf(scene: Scene, failures: readonly unknown[]): readonly Line[] {
  const invocations = scene.timeline.charges.map(({ invocation }) => invocation);
  const refused = invocations.flatMap(({ rateLimited }) => rateLimited);
  const failed = invocations.flatMap(({ outcome, error = outcome }) => (outcome === 'returned' ? [] : [error]));
  const seconds = secondsUntilSeen(scene);
  return [
    ...Object.entries(LIMITS).map(([by, services]) => {
      const [what, count] = [`calls refused by ${by}`, refused.filter((label) => services.test(label)).length];
      return MAY_REFUSE.includes(by) ? counted(what, count) : atMost(what, count, 0);
    }),
    none('failed invocations', failed),
    none('actions of people that failed', failures),
    ...Object.entries(scene.tally.arePrompt).map(([what, all]) =>
      atMost(
        `${what} that took more than ${PROMPT_MS / 1_000} seconds, of ${all.length}`,
        all.filter((isPrompt) => !isPrompt).length,
        0,
      ),
    ),
    atMost(
      `viewers who wait more than ${SEEN_WITHIN_SECONDS} seconds to see a decision, of ${seconds.length}`,
      seconds.filter((wait) => wait > SEEN_WITHIN_SECONDS).length,
      Math.floor(seconds.length * MAY_POLL_SHARE),
    ),
    counted('most seconds until a viewer sees a decision', round(Math.max(...seconds), 1)),
  ];
}

const none = (what: string, found: readonly unknown[]): Line =>
  atMost(what, found.length, 0, found.length && `${found.length} (${String(found[0]).slice(0, EXAMPLE_CHARS)})`);

function loadOf({ timeline, store, tally }: Scene, from: number): readonly Line[] {
  const invocations = timeline.charges.map(({ invocation }) => invocation);
  const minutes = [...store.minutes].map(([minute, units]) => ({
    minute: minute % 60,
    ...units,
    title: tally.titleUnits.get(minute) ?? 0,
    invocations: invocations.filter(({ startedAt }) => minuteOf(startedAt) === minute).length,
  }));
  printTable(
    'Store units and invocations. The last 20 minutes have the whole load',
    ['minute', 'read', 'written', 'read for the byline’s title', 'invocations'],
    minutes.map((each) => [each.minute, each.reads, each.writes, each.title, each.invocations]),
  );
  const most = (what: keyof (typeof minutes)[number]): number => Math.max(...minutes.map((each) => each[what]));
  return [
    atMost('most store units read in a minute', most('reads'), FORGE_RATES.readUnitsPerMinute),
    counted('the same for the byline’s title alone', most('title')),
    atMost('most store units written in a minute', most('writes'), FORGE_RATES.writeUnitsPerMinute),
    atMost('most invocations in a minute', most('invocations'), INVOCATIONS_PER_MINUTE),
    counted('REST points in the 20 minutes', sum(invocations.filter(({ startedAt }) => startedAt >= from)).points),
  ];
}

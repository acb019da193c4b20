import { REAL_DURATIONS } from '../sandbox/forge/durations';
import { defaultWorld } from '../sandbox/world/world';
import type { Story } from '../test/support/story';
import { atMost, counted, type Section } from './budget';
import { crowd, crowdOf } from './crowd';
import { createPace } from './pace';
import { floorOf } from './slack-floor';
import { printTable, round } from './table';

const PEOPLE = 1_000;
const APPROVERS_PER_DEFINITION = 100;
const CONCURRENCY = 20;
const MAX_MS = 400_000;
const BUDGET = 1.25;

type Tally = {
  /** Calls by method; `refused` counts those that got a 429. */
  readonly slack: Map<string, { taken: number; refused: number }>;
  readonly store: { reads: number; writes: number; refused: number };
  lastPostAt: number;
};

/** Counts all further calls that reach Slack and the store. */
function listen({ sandbox }: Story): Tally {
  const tally: Tally = { slack: new Map(), store: { reads: 0, writes: 0, refused: 0 }, lastPostAt: 0 };
  const { fetch } = sandbox.slack;
  const { handle } = sandbox.kvs;
  sandbox.slack.fetch = async (request) => {
    const method = new URL(request.url).pathname.split('/').at(-1) ?? '';
    const response = await fetch(request);
    const known = tally.slack.get(method) ?? { taken: 0, refused: 0 };
    const isRefused = response.status === 429;
    tally.slack.set(method, {
      taken: known.taken + (isRefused ? 0 : 1),
      refused: known.refused + (isRefused ? 1 : 0),
    });
    if (method === 'chat.postMessage' && !isRefused) tally.lastPostAt = sandbox.clock.now();
    return response;
  };
  sandbox.kvs.handle = async (installation, path, body) => {
    const answer = await handle(installation, path, body);
    tally.store.reads += answer.usage.reads;
    tally.store.writes += answer.usage.writes;
    if (answer.status === 429) tally.store.refused += 1;
    return answer;
  };
  return tally;
}

type Measurement = {
  readonly seconds: number;
  readonly posted: number;
  readonly invocations: number;
  readonly fallenBack: number;
  readonly tally: Tally;
};

/** Starts ten approvals with a hundred approvers each at the same time. */
async function measureRush({ known }: { known: boolean }): Promise<Measurement> {
  const pace = createPace(CONCURRENCY);
  const story = await crowd(PEOPLE, { inEach: APPROVERS_PER_DEFINITION, turnstile: pace.turnstile });
  const { sandbox } = story;
  const names = Array.from({ length: PEOPLE / APPROVERS_PER_DEFINITION }, (_, nth) => crowdOf(nth));
  if (known) await cacheSlackUsers(story, names);
  const items = await Promise.all(names.map((name) => itemFor(story, name)));
  const { definitions } = await story.panel();
  const tally = listen(story);
  const from = sandbox.clock.now();
  const posted = () => tally.slack.get('chat.postMessage')?.taken ?? 0;

  const invocations = await pace.run(sandbox, {
    act: () =>
      Promise.all(
        names.map((name, nth) => {
          const definitionId = definitions.find((each) => each.name === name)?.id;
          const payload = { definitionId, requestId: `request-rush-${nth}` };
          return story.onItem('approvals/start', 'ada', payload, items[nth]);
        }),
      ),
    isDone: () => posted() >= PEOPLE,
    withinMs: MAX_MS,
  });
  const fallenBack = story.stored('notification').filter(({ value }) => value.status === 'fallen-back').length;
  await sandbox.close();
  return { seconds: (tally.lastPostAt - from) / 1_000, posted: posted(), invocations, fallenBack, tally };
}

const itemFor = (story: Story, name: string) =>
  story.createItem(defaultWorld.people[0]?.accountId ?? '', { summary: name });

/** Starts the approvals one by one with pauses, so that all Slack users are cached. */
async function cacheSlackUsers(story: Story, names: readonly string[]): Promise<void> {
  for (const name of names) {
    await story.start(name);
    await story.settle(5);
  }
}

export async function countThousand(): Promise<readonly Section[]> {
  const floor = floorOf(PEOPLE, PEOPLE + (defaultWorld.workspaces[0]?.members.length ?? 0));
  const [cold, cached] = [await measureRush({ known: false }), await measureRush({ known: true })];

  const row = (what: string, { seconds, posted, invocations, fallenBack, tally }: Measurement) => {
    const calls = [...tally.slack.values()];
    const total = (of: 'taken' | 'refused') => calls.reduce((all, each) => all + each[of], 0);
    const { reads, writes, refused } = tally.store;
    return [
      what,
      round(seconds, 0),
      posted,
      fallenBack,
      total('taken'),
      total('refused'),
      reads,
      writes,
      refused,
      invocations,
    ];
  };
  printTable(
    `${PEOPLE} people asked at one instant: ${PEOPLE / APPROVERS_PER_DEFINITION} approvals of ${APPROVERS_PER_DEFINITION}, in simulated time`,
    [
      'who',
      'seconds',
      'posted',
      'emailed instead',
      'Slack calls',
      'Slack 429',
      'KVS reads',
      'KVS writes',
      'KVS 429',
      'invocations',
    ],
    [row('people not cached', cold), row('people cached', cached)],
  );
  for (const [who, measurement] of [
    ['people not cached', cold],
    ['people cached', cached],
  ] as const) {
    const calls = [...measurement.tally.slack].map(
      ([method, { taken, refused }]) => `${method} ${taken} and ${refused} refused`,
    );
    console.log(`${who}: ${calls.join(', ')}`);
  }
  console.log(
    `Least that Slack's limits allow: ${floor.seconds} s = max(posts (ceil(people / 300) - 1) × 60 s = ${floor.posts} s, look-ups min(by address 50, by pages of 200 members 20 a minute) = ${floor.lookUps} s)\n` +
      `Calls take ${REAL_DURATIONS.forge} ms (store, queues), ${REAL_DURATIONS.outside} ms (Slack), ${REAL_DURATIONS.product} ms (products); ${CONCURRENCY} invocations side by side; given up after ${MAX_MS / 1_000} s.`,
  );
  const lines = (label: string, measurement: Measurement) => {
    const isWhole = measurement.posted >= PEOPLE;
    const ratio = isWhole ? measurement.seconds / floor.seconds : Number.POSITIVE_INFINITY;
    const show = isWhole ? round(ratio) : `${measurement.posted} of ${PEOPLE} in ${MAX_MS / 1_000} s`;
    return [
      atMost(`${label}: time, as a multiple of what Slack allows`, ratio, BUDGET, show),
      atMost(`${label}: emailed although they are in Slack`, measurement.fallenBack, 0),
      counted(
        `${label}: posts refused by Slack's limits`,
        measurement.tally.slack.get('chat.postMessage')?.refused ?? 0,
      ),
    ];
  };
  return [
    {
      title: `${PEOPLE} people asked at once`,
      lines: [...lines('people not cached', cold), ...lines('people cached', cached)],
    },
  ];
}

import { setImmediate } from 'node:timers/promises';
import { afterEach, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import type { World } from '../../../sandbox/world/world';
import { connectWorkspace } from '../../support/connect-workspace';
import { account, slackUser, worldWith } from '../../support/help-desk';
import { accepted, openStory, RELEASES, type Story, step, TEAM } from '../../support/story';

const RETAIL = 'T0RETAIL1';
const BY_EMAIL = 'slack:users.lookupByEmail';
const LOOKUPS = [BY_EMAIL, 'slack:users.info', 'slack:users.list'];
const QUIET_TICKS = 20;

let story: Story;
afterEach(() => story.sandbox.close());

/** Holds every lookup and wait until no task makes another call, so that all lookups that can overlap do. */
function createSlowSlack() {
  const lookups = { inFlight: 0, most: 0 };
  let calls = 0;
  async function waitForQuiet(): Promise<void> {
    for (let seen = -1; seen !== calls;) {
      seen = calls;
      for (let tick = 0; tick < QUIET_TICKS; tick += 1) await setImmediate();
    }
  }
  async function pass(label: string): Promise<void> {
    calls += 1;
    if (label.startsWith('wait:')) return waitForQuiet();
    if (!LOOKUPS.includes(label)) return;
    lookups.inFlight += 1;
    lookups.most = Math.max(lookups.most, lookups.inFlight);
    await waitForQuiet();
    lookups.inFlight -= 1;
  }
  return { pass, lookups };
}

/** Starts everything that is due at the same moment, as Forge does. */
async function runSideBySide(seconds: number): Promise<void> {
  const { sandbox } = story;
  for (let second = 0; second < seconds; second += 1) {
    let ran = [true];
    while (ran.includes(true)) ran = await Promise.all(Array.from({ length: 12 }, () => sandbox.step()));
    sandbox.clock.advance(1_000);
  }
}

function inBothWorkspaces(names: readonly string[]): World {
  const world = worldWith(names);
  const members = names.map((name) => ({ name, email: `${name}@lighthouse.example`, userId: `${slackUser(name)}R` }));
  const workspaces = world.workspaces.map((each) =>
    each.teamId === RETAIL ? { ...each, members: [...each.members, ...members] } : each,
  );
  return { ...world, workspaces };
}

const connectRetail = (): Promise<void> => connectWorkspace(story, RETAIL, 'U0ADA0002');

async function linkAll(names: readonly string[]): Promise<void> {
  for (const name of names)
    accepted(await story.admin('people/link', { accountId: account(name), slackUser: slackUser(name) }));
}

type Case = {
  count: number;
  prepare?: (names: readonly string[]) => Promise<void>;
  delivery?: { mode: string; workspace: string; channel?: object };
  isExternal?: boolean;
  faults?: readonly Fault[];
};

async function ask({ count, prepare, delivery, isExternal, faults = [] }: Case) {
  const names = ['ana', 'bert', ...Array.from({ length: count - 2 }, (_, index) => `p${100 + index}`)];
  const turnstile = createSlowSlack();
  story = await openStory({ world: inBothWorkspaces(names), turnstile });
  await prepare?.(names);
  const asks = isExternal
    ? { type: 'external', emails: names.map((name) => `${name}@partner.example`) }
    : { type: 'user', people: names.map(account) };
  const definitionId = await story.define('Go', [step([], { asks, delivery })]);
  // Whatever the preparations have cached expires.
  story.sandbox.clock.advance(25 * 3_600_000);
  await story.sandbox.drain();
  story.sandbox.faults.add(faults);
  turnstile.lookups.most = 0;

  accepted(await story.onItem('approvals/start', 'ada', { definitionId, requestId: 'request-1' }));
  await runSideBySide(180);

  const direct = story.sandbox.slack
    .messages(delivery?.workspace ?? TEAM)
    .filter(({ channel }) => channel !== RELEASES);
  const requests = direct.filter((message) => JSON.stringify(message).includes('"action_id":"approve"'));
  return { mostAtOnce: turnstile.lookups.most, askedInSlack: requests.length };
}

it.each<[string, Case]>([
  ['25 approvers', { count: 25 }],
  ['100 approvers', { count: 100 }],
  ['linked approvers', { count: 25, prepare: linkAll }],
  [
    'a step that prefers another workspace',
    { count: 25, prepare: connectRetail, delivery: { mode: 'direct', workspace: RETAIL } },
  ],
  [
    'a step that also asks in a channel',
    { count: 25, delivery: { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } } },
  ],
  [
    'the retries after a rate limit',
    { count: 25, faults: [{ at: BY_EMAIL, kind: 'rate-limited', retryAfterSeconds: 30, times: 10 }] },
  ],
  ['the retries after errors', { count: 25, faults: [{ at: BY_EMAIL, kind: 'server-error', times: 30 }] }],
])('makes at most ten lookups at once for %s, and asks everyone in Slack', async (_name, given) => {
  expect(await ask(given)).toEqual({ mostAtOnce: 10, askedInSlack: given.count });
});

it('makes at most ten lookups at once for external addresses', async () => {
  const { mostAtOnce } = await ask({ count: 25, isExternal: true });

  expect(mostAtOnce).toBeGreaterThan(1);
  expect(mostAtOnce).toBeLessThanOrEqual(10);
});

it('emails everyone if the lookups keep failing', async () => {
  const { mostAtOnce } = await ask({ count: 25, faults: [{ at: BY_EMAIL, kind: 'server-error', times: 9_999 }] });

  expect(mostAtOnce).toBe(10);
  expect(await story.history('fallen-back')).toHaveLength(25);
});

it('falls back to email if failing lookups use up the time for starting messages', async () => {
  async function pass(label: string): Promise<void> {
    if (label === BY_EMAIL) story.sandbox.clock.advance(9_000);
  }
  story = await openStory({ turnstile: { pass } });
  story.sandbox.faults.add([{ at: BY_EMAIL, kind: 'server-error', times: 100 }]);
  await story.define('Go', [step(['ben'])]);

  await story.start('Go');
  await story.settle(4);

  expect(story.mailsTo('ben')).toHaveLength(1);
});

import { expect, it, onTestFinished } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { DAY_MS } from '../../../src/base/shared/durations';
import { accepted, openStory, PEOPLE, type Story } from '../../support/story';
import { addWebhook, DEPLOYS } from '../../support/webhooks';

/** The calls that save several values without a version. Two tabs each change one value, and send only that. */

type Case = {
  /** Stores the setting as a whole, as earlier pages did, and returns what identifies it. */
  prepare?(story: Story): Promise<object | undefined>;
  readonly first: object;
  readonly second: object;
  read(story: Story): Promise<unknown>;
};

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const UNTIL = Date.UTC(2026, 9, 30);
const send = async (story: Story, call: string, input: object = {}) =>
  accepted(
    await (/^(delegations|digest|quiet-hours)\//.test(call) ? story.own(call, 'ada', input) : story.admin(call, input)),
  );

const absence = (key: object): Case => ({
  async prepare(story) {
    const from = story.sandbox.clock.now();
    const [{ id }] = await send(story, 'delegations/save', {
      from,
      until: from + DAY_MS,
      definitions: 'all',
      to: [BEN],
    });
    return { ...key, id };
  },
  first: { to: [CLEO] },
  second: { until: UNTIL },
  read: async (story) => (await send(story, 'delegations/list'))[0],
});

const savedWith = (call: string, whole: object) => async (story: Story) => void (await send(story, call, whole));

const CASES: Record<string, Case> = {
  'slack/save-settings': {
    first: { titlesOnly: true },
    second: { commentsInChannels: true },
    read: async (story) => (await send(story, 'slack/get')).settings,
  },
  'slack/save-names': {
    first: { name: 'Sign-off' },
    second: { command: '/sign' },
    read: (story) => send(story, 'slack/names'),
  },
  'mechanism/save': {
    first: { allowed: ['slack', 'both'] },
    second: { usual: 'both' },
    read: (story) => send(story, 'mechanism/get'),
  },
  'mail/save': {
    first: { from: 'new@lighthouse.example' },
    second: { provider: 'resend', apiKey: SANDBOX_MAIL_KEY },
    prepare: async () => ({ apiKey: '' }),
    read: async (story) => ({ ...(await send(story, 'mail/get')), apiKey: SANDBOX_MAIL_KEY }),
  },
  'direct/save': {
    first: { details: ['priority'] },
    second: { watched: ['labels'] },
    read: (story) => send(story, 'direct/get'),
  },
  'webhooks/update': {
    prepare: (story) => addWebhook(story).then(() => ({ id: DEPLOYS.id })),
    first: { url: 'https://deploys.example/other' },
    second: { name: 'Builds' },
    read: async (story) => (await send(story, 'webhooks/list')).webhooks[0],
  },
  'delegations/save': absence({}),
  'person/save-absence': absence({ accountId: ADA }),
  'digest/save': {
    prepare: savedWith('digest/save', { at: '08:00', days: [1], timeZone: 'UTC' }),
    first: { timeZone: 'Europe/Berlin', days: [2] },
    second: { at: '09:00' },
    read: (story) => send(story, 'digest/get').then(({ plan, timeZone }) => ({ ...plan, timeZone })),
  },
  'quiet-hours/save': {
    prepare: savedWith('quiet-hours/save', { from: '18:00', to: '08:00', timeZone: 'UTC' }),
    first: { timeZone: 'Europe/Berlin', from: '19:00' },
    second: { to: '07:00' },
    read: (story) => send(story, 'digest/get').then(({ quietHours, timeZone }) => ({ ...quietHours, timeZone })),
  },
};

async function openSite(): Promise<Story> {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  return story;
}

it.each(Object.entries(CASES))('keeps both changes with %s', async (call, { prepare, first, second, read }) => {
  const story = await openSite();
  const key = await prepare?.(story);

  await send(story, call, { ...key, ...first });
  await send(story, call, { ...key, ...second });

  expect(await read(story)).toMatchObject({ ...first, ...second });
});

it.each([
  ['delegations/save', { until: UNTIL }, /required/],
  ['digest/save', { at: '09:00' }, /turned off/],
  ['quiet-hours/save', { to: '07:00' }, /turned off/],
])('refuses a part with %s while nothing is stored', async (call, part, reason) => {
  await expect(send(await openSite(), call, part)).rejects.toThrow(reason);
});

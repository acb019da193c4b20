import { AsyncLocalStorage } from 'node:async_hooks';
import { describe, expect, it } from 'vitest';
import { toTask } from '../../../src/approvals/slack/inbox';
import { PermanentError, TransientError, UnknownOutcomeError } from '../../../src/base/shared/errors';
import { loadWallClock } from '../../../src/base/time/wall-clock';
import type { Digest } from '../../../src/messaging/core/digest/digest';
import type { MechanismPolicy } from '../../../src/messaging/core/mechanism';
import type { QuietHours } from '../../../src/messaging/core/quiet';
import { createPreferences } from '../../../src/messaging/delivery/preferences';
import { type DigestContent, groupedByDue } from '../../../src/messaging/digest/content';
import { createDigests } from '../../../src/messaging/digest/digests';
import { toDigestRow } from '../../../src/messaging/digest/history';
import { createOwnSettings } from '../../../src/messaging/digest/settings';
import { BEN } from '../../support/builders';
import { fakeClock, fakeLog, START } from '../../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../../support/memory-store';
import { approvalOf, awaitedOf } from '../../support/running-approvals';
import { sweptKeys } from '../../support/swept';

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;
const DAY = 24 * HOUR;
/** `START` is a Monday, 9:00. */
const plan = { at: '10:00', days: [1, 2, 3, 4, 5, 6, 7] };

type Setting = {
  /** The errors that the first posts and emails throw. Later ones succeed. */
  posts?: readonly Error[];
  mails?: readonly Error[];
  policy?: MechanismPolicy;
  active?: boolean;
  asked?: boolean;
  quietHours?: QuietHours;
  around?: StoreInterceptor;
  /** Runs while the message is being posted. */
  meanwhile?: () => Promise<unknown>;
};

/** Sets the clock to 10:00, when Ben's digest is due. */
async function given(setting: Setting = {}) {
  const { active = true, asked = true, quietHours, around } = setting;
  const clock = fakeClock(START);
  // Another invocation isn't bound by the time limit of this one's claim.
  const apartFromPost = AsyncLocalStorage.snapshot();
  const log = fakeLog();
  const memory = createMemoryStore({ clock });
  const store = around === undefined ? memory : memory.through(around);
  const preferences = createPreferences({ store: memory });
  const settings = createOwnSettings({ clock, preferences, loadWallClock });
  const posts = [...(setting.posts ?? [])];
  const mails = [...(setting.mails ?? [])];
  const did: string[] = [];
  const world = { active, asked };

  const buildContent = async (): Promise<DigestContent> => {
    const items = world.asked ? [toTask(awaitedOf(approvalOf()), BEN)] : [];
    return {
      account: BEN,
      at: clock.now(),
      timeZone: 'UTC',
      ...groupedByDue(items, START + DAY),
      requests: [],
      people: new Map(),
      pageUrl: 'https://lighthouse.example/jira/apps',
    };
  };
  const digests = () =>
    createDigests({
      retryIn: () => {},
      outages: { stalledSince: () => undefined, noteGivenUp: async () => {} },
      policy: async () => setting.policy,
      clock,
      log,
      preferences: createPreferences({ store }),
      loadWallClock,
      isActive: async () => world.active,
      buildContent,
      async post() {
        did.push('post');
        await apartFromPost(() => setting.meanwhile?.());
        const error = posts.shift();
        if (error !== undefined) throw error;
      },
      async email(_content, key) {
        did.push(`mail ${key}`);
        const error = mails.shift();
        if (error !== undefined) throw error;
      },
    });

  if (quietHours !== undefined) await settings.setQuietHours(BEN, { timeZone: 'UTC', quietHours });
  await settings.setDigest(BEN, { timeZone: 'UTC', plan });
  clock.advance(HOUR);
  const stored = async (): Promise<Digest | undefined> => (await preferences.load(BEN))?.digest;
  const due = () => sweptKeys(memory, 'due-digests', clock.now());
  return { clock, log, did, world, settings, stored, due, run: () => digests().run(BEN) };
}

const refused = (code: string) => new PermanentError(code);
const KEY = `digest-${BEN}-${START + HOUR}`;

describe('a digest that is due', () => {
  it('is sent, and scheduled for the next day', async () => {
    const { due, run, did, stored, clock } = await given();
    expect(await due()).toEqual([BEN]);

    await run();

    expect(did).toEqual(['post']);
    expect(await stored()).toEqual({
      status: 'planned',
      plan,
      nextAt: START + HOUR + DAY,
      last: { at: clock.now(), status: 'sent' },
    });
    expect(await due()).toEqual([]);
  });

  it('is not listed before its time or after it is turned off', async () => {
    const { due, clock, settings } = await given();

    clock.advance(-1);
    expect(await due()).toEqual([]);
    clock.advance(1);
    await settings.setDigest(BEN, { timeZone: 'UTC', plan: undefined });
    expect(await due()).toEqual([]);
  });

  it('is sent only once if several invocations run at the same time', async () => {
    const { run, did, stored } = await given();

    await Promise.all([run(), run(), run()]);
    await run();

    expect(did).toEqual(['post']);
    expect(await stored()).toMatchObject({ last: { status: 'sent' } });
  });

  it('is left alone while another invocation sends it', async () => {
    const all = await given({ meanwhile: () => all.run() });

    await all.run();

    expect(all.did).toEqual(['post']);
    expect(await all.stored()).toMatchObject({ last: { status: 'sent' } });
  });

  it('is sent once after several missed days', async () => {
    const { run, did, stored, clock } = await given();
    clock.advance(3 * DAY);

    await run();
    await run();

    expect(did).toEqual(['post']);
    expect(await stored()).toMatchObject({ nextAt: START + HOUR + 4 * DAY });
  });

  it('is skipped if nothing is open, and scheduled for the next day', async () => {
    const { run, did, stored, log } = await given({ asked: false });

    await run();

    expect(did).toEqual([]);
    expect(await stored()).toMatchObject({
      status: 'planned',
      nextAt: START + HOUR + DAY,
      last: { status: 'nothing-to-tell' },
    });
    expect(log.events()).toEqual(['digest-ended']);
  });

  it('waits until quiet hours are over', async () => {
    const { run, did, due, clock, stored } = await given({ quietHours: { from: '09:30', to: '11:00' } });

    await run();
    expect(did).toEqual([]);
    expect(await due()).toEqual([]);
    expect(await stored()).toMatchObject({ nextAt: START + HOUR + DAY });

    clock.advance(HOUR);
    expect(await due()).toEqual([BEN]);
    await run();
    expect(did).toEqual(['post']);
  });

  it('is sent at once if the quiet hours are removed', async () => {
    const { run, did, due, settings } = await given({ quietHours: { from: '09:30', to: '11:00' } });
    await run();

    await settings.setQuietHours(BEN, { timeZone: 'UTC', quietHours: undefined });

    expect(await due()).toEqual([BEN]);
    await run();
    expect(did).toEqual(['post']);
  });
});

describe('a digest that cannot be posted', () => {
  it.each([
    ['is emailed if the person has no Slack user', refused('no-slack-user'), 'no-slack-user'],
    ['is emailed if the workspace is not connected', refused('not-connected'), 'not-connected'],
    ['is emailed, not posted again, if Slack did not answer', new UnknownOutcomeError('timeout'), 'answer-not-seen'],
  ])('%s', async (_what, error, reason) => {
    const { run, did, stored, due } = await given({ posts: [error] });

    await run();

    expect(did).toEqual(['post', `mail ${KEY}`]);
    expect(await stored()).toMatchObject({ status: 'planned', last: { status: 'fallen-back', reason } });
    expect(await due()).toEqual([]);
  });

  it('is retried two seconds after a temporary error, or after the requested delay if rate limited', async () => {
    const limited = new TransientError('ratelimited', { retryAfterMs: 30_000 });
    const { run, did, clock, due } = await given({ posts: [new TransientError('503'), limited] });

    await run();
    clock.advance(2_000);
    await run();
    expect(did).toEqual(['post', 'post']);
    expect(await due()).toEqual([]);

    // Jitter adds up to the two seconds that the digest has already waited.
    clock.advance(32_000);
    expect(await due()).toEqual([BEN]);
    await run();
    expect(did).toEqual(['post', 'post', 'post']);
  });

  const rateLimit = (code: string) => new TransientError(code, { retryAfterMs: 30_000 });
  it.each<[string, Setting]>([
    ['Slack', { posts: [rateLimit('ratelimited')] }],
    ['the email service', { posts: [refused('no-slack-user')], mails: [rateLimit('mail-rate-limited')] }],
  ])('is retried after the delay that %s requests, plus jitter', async (_service, setting) => {
    const { run, clock, due } = await given(setting);
    clock.advance(4 * MINUTE);
    await run();

    clock.advance(30_000);
    expect(await due()).toEqual([]);
    clock.advance(4 * MINUTE);
    expect(await due()).toEqual([BEN]);
  });

  it.each([
    ['the workspace is not connected', 'not-connected', 'no-mail-api'],
    ['the mail service refuses', 'no-slack-user', 'mail-key-refused'],
  ])('records both reasons and waits a day if the email fails too: %s', async (_what, reason, mail) => {
    const { run, stored, due, log } = await given({ posts: [refused(reason)], mails: [refused(mail)] });

    await run();

    expect(await stored()).toMatchObject({
      status: 'planned',
      nextAt: START + HOUR + DAY,
      last: { status: 'not-sent', reason, mail },
    });
    expect(await due()).toEqual([]);
    expect(log.lines.at(-1)).toMatchObject({ event: 'digest-ended', fields: { status: 'not-sent', reason, mail } });
  });

  it('is suspended until it is saved again if the person cannot be emailed either', async () => {
    const { run, did, stored, due, clock, settings } = await given({
      posts: [refused('no-slack-user')],
      mails: [refused('no-mail-api')],
    });

    await run();
    expect(await stored()).toMatchObject({
      status: 'suspended',
      reason: 'no-slack-user',
      last: { status: 'not-sent' },
    });
    clock.advance(7 * DAY);
    expect(await due()).toEqual([]);
    await run();
    expect(did).toHaveLength(2);

    await settings.setQuietHours(BEN, { timeZone: 'UTC', quietHours: { from: '20:00', to: '06:00' } });
    expect(await stored()).toMatchObject({ status: 'suspended' });
    await settings.setDigest(BEN, { timeZone: 'UTC', plan });
    expect(await stored()).toMatchObject({ status: 'planned', nextAt: clock.now() + DAY });
  });

  it('is not sent again if the mail service did not answer', async () => {
    const { run, did, stored } = await given({
      posts: [refused('no-slack-user')],
      mails: [new UnknownOutcomeError('mail-unanswered')],
    });

    await run();
    await run();

    expect(did).toHaveLength(2);
    expect(await stored()).toMatchObject({ status: 'planned', last: { status: 'not-seen' } });
  });

  it('is recorded as possibly delivered if the post timed out and the email failed', async () => {
    const { run, stored } = await given({
      posts: [new UnknownOutcomeError('timeout')],
      mails: [refused('no-mail-api')],
    });

    await run();

    const after = await stored();
    expect(after).toMatchObject({ status: 'planned', last: { status: 'not-seen' } });
    expect(after && toDigestRow(BEN, { before: undefined, after })?.progress).toMatchObject({
      reason: 'needs-mail-api',
    });
  });
});

it('suspends the digest of a deactivated account', async () => {
  const { run, did, stored, due, clock } = await given({ active: false });

  await run();

  expect(did).toEqual([]);
  expect(await stored()).toMatchObject({ status: 'suspended', reason: 'deactivated' });
  clock.advance(DAY);
  expect(await due()).toEqual([]);
});

describe('an invocation that crashes', () => {
  const dead = new Error('killed');
  /** After this many commits, every store call fails. */
  const dyingAfter = (commits: number): StoreInterceptor => {
    let left = commits;
    return async (call, effect) => {
      if (call.operation === 'commit') left -= 1;
      if (left < 0) throw dead;
      return effect();
    };
  };

  it('leads to an email, and no second post, if it was posting', async () => {
    let store: StoreInterceptor = dyingAfter(1);
    const { run, did, due, clock, stored } = await given({ around: (call, effect) => store(call, effect) });

    await expect(run()).rejects.toBe(dead);
    expect(did).toEqual(['post']);
    expect(await due()).toEqual([]);
    store = async (_call, effect) => effect();
    clock.advance(MINUTE);
    expect(await due()).toEqual([BEN]);
    await run();
    await run();

    expect(did).toEqual(['post', `mail ${KEY}`]);
    expect(await stored()).toMatchObject({ last: { status: 'fallen-back', reason: 'answer-not-seen' } });
  });

  it('causes no second email if it was emailing', async () => {
    let store: StoreInterceptor = dyingAfter(3);
    const { run, did, clock, stored, log, due } = await given({
      posts: [refused('no-slack-user')],
      around: (call, effect) => store(call, effect),
    });

    await expect(run()).rejects.toBe(dead);
    store = async (_call, effect) => effect();
    clock.advance(MINUTE);
    expect(await due()).toEqual([BEN]);
    await run();
    await run();

    expect(did).toEqual(['post', `mail ${KEY}`]);
    expect(await stored()).toMatchObject({ status: 'planned', last: { status: 'not-seen', reason: 'no-slack-user' } });
    expect(await due()).toEqual([]);
    expect(log.events()).toContain('digest-ended');
  });

  it('does not disturb the next invocation if it only stalled and finishes late', async () => {
    const all = await given({
      mails: [new TransientError('mail-rate-limited', { retryAfterMs: 30_000 })],
      async meanwhile() {
        all.clock.advance(MINUTE);
        await all.run();
      },
    });

    await all.run();

    expect(all.did).toEqual(['post', `mail ${KEY}`]);
    expect(await all.stored()).toMatchObject({
      run: {
        fallback: 'answer-not-seen',
        retryAt: expect.toSatisfy((at) => at >= all.clock.now() + 30_000 && at < all.clock.now() + 30_000 + MINUTE),
      },
      last: { status: 'sent' },
    });
  });

  it('leaves the digest to the next invocation if it had no claim yet', async () => {
    let store: StoreInterceptor = dyingAfter(0);
    const { run, did, due } = await given({ around: (call, effect) => store(call, effect) });

    await expect(run()).rejects.toBe(dead);
    expect(did).toEqual([]);
    store = async (_call, effect) => effect();
    expect(await due()).toEqual([BEN]);
    await run();

    expect(did).toEqual(['post']);
  });

  it('is distinguished from a brief store failure, which is retried', async () => {
    let failures = 2;
    let commits = 0;
    const { run, did, stored, log } = await given({
      async around(call, effect) {
        if (call.operation === 'commit') commits += 1;
        if (call.operation === 'commit' && commits > 1 && failures > 0) {
          failures -= 1;
          throw new TransientError('store: 503');
        }
        return effect();
      },
    });

    await run();

    expect(did).toEqual(['post']);
    expect(await stored()).toMatchObject({ last: { status: 'sent' } });
    expect(log.events()).toEqual(['digest-outcome-not-stored', 'digest-outcome-not-stored', 'digest-ended']);
  });
});

describe('a plan changed while the digest is being sent', () => {
  it('is kept along with the outcome, and no second digest is sent that day', async () => {
    const later = { at: '12:00', days: plan.days };
    const all = await given({ meanwhile: () => all.settings.setDigest(BEN, { timeZone: 'UTC', plan: later }) });

    await all.run();
    all.clock.advance(2 * HOUR);
    await all.run();

    expect(all.did).toEqual(['post']);
    expect(await all.stored()).toEqual({
      status: 'planned',
      plan: later,
      nextAt: START + 3 * HOUR + DAY,
      last: { at: START + HOUR, status: 'sent' },
    });
  });

  it('stays off if the digest was turned off', async () => {
    const all = await given({ meanwhile: () => all.settings.setDigest(BEN, { timeZone: 'UTC', plan: undefined }) });

    await all.run();

    expect(await all.stored()).toEqual({ status: 'off', last: { at: START + HOUR, status: 'sent' } });
  });
});

it('refuses an unknown time zone and saves nothing', async () => {
  const { settings, stored } = await given();
  const before = await stored();

  expect(await settings.setDigest(BEN, { timeZone: 'Nowhere/Land', plan })).toEqual({
    ok: false,
    error: 'unknown-time-zone',
  });

  expect(await stored()).toEqual(before);
});

it('reads preferences stored before digests existed', async () => {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const quietHours = { from: '20:00', to: '07:00' };
  await store.createEntity('preference', BEN, { version: 1, data: { v: 1, timeZone: 'UTC', quietHours } });
  const preferences = createPreferences({ store });
  const settings = createOwnSettings({ clock, preferences, loadWallClock });

  expect(await preferences.load(BEN)).toEqual({ timeZone: 'UTC', quietHours });
  await settings.setDigest(BEN, { timeZone: 'UTC', plan });

  expect(await preferences.load(BEN)).toMatchObject({ quietHours, digest: { status: 'planned' } });
});

it('keeps both settings when two are saved at the same time', async () => {
  const clock = fakeClock();
  const preferences = createPreferences({ store: createMemoryStore({ clock }) });
  const settings = createOwnSettings({ clock, preferences, loadWallClock });

  await Promise.all([
    settings.setQuietHours(BEN, { timeZone: 'UTC', quietHours: { from: '20:00', to: '07:00' } }),
    settings.setDigest(BEN, { timeZone: 'UTC', plan }),
  ]);

  expect(await preferences.load(BEN)).toMatchObject({ quietHours: { from: '20:00' }, digest: { status: 'planned' } });
});

describe('a digest whose email is not confirmed', () => {
  const mails = [new UnknownOutcomeError('timeout')];

  it.each([
    ['sent', []],
    ['not-seen', [refused('no-slack-user')]],
    ['not-seen', [new UnknownOutcomeError('timeout')]],
  ])('goes to Slack, is not emailed again, and ends with the status "%s"', async (status, posts) => {
    const { run, did, stored } = await given({ policy: { usual: 'email', allowed: ['email', 'slack'] }, mails, posts });
    await run();

    expect(did).toEqual([`mail ${KEY}`, 'post']);
    expect((await stored())?.last?.status).toBe(status);
  });

  it('is not sent in Slack if the site allows only email', async () => {
    const { run, did } = await given({ policy: { usual: 'email', allowed: ['email'] }, mails });
    await run();

    expect(did).toEqual([`mail ${KEY}`]);
  });
});

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { Fault } from '../../../sandbox/faults';
import { choicesOf } from '../../support/slack-reading';
import { accepted, openStory, type Story, step } from '../../support/story';

const POST = 'slack:chat.postMessage';
const ALWAYS = 100_000;

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Launch', [step(['ben'])]);
});
afterEach(() => story.sandbox.close());

async function startWith(...faults: readonly Fault[]): Promise<void> {
  story.sandbox.faults.add(faults);
  await story.start('Launch');
}

const received = () => ({ posts: story.messages('ben').length, emails: story.mailsTo('ben').length });
const slackHealth = async () => accepted(await story.admin('health/services'))[0];

describe('a new message', () => {
  it.each([
    [3, { posts: 1, emails: 0 }],
    [4, { posts: 0, emails: 1 }],
  ])('that gets HTTP 503 %i times arrives as %o', async (times, expected) => {
    await startWith({ at: POST, kind: 'server-error', status: 503, times });
    await story.settle(1);

    expect(received()).toEqual(expected);
  });

  it('doesn’t use up its retries while Slack asks it to wait', async () => {
    await startWith(
      { at: POST, kind: 'rate-limited', retryAfterSeconds: 5, times: 4 },
      { at: POST, kind: 'server-error', times: 3 },
    );
    await story.settle(10);

    expect(received()).toEqual({ posts: 1, emails: 0 });
  });

  it.each(['internal_error', 'fatal_error'])('isn’t repeated if Slack posts it and answers %s', async (error) => {
    await startWith({ at: POST, kind: 'slack-error', error, effect: 'after' });
    await story.settle(10);

    expect(received()).toEqual({ posts: 1, emails: 1 });
  });
});

describe('while Slack asks Baton to wait and accepts nothing', () => {
  it.each([
    [POST, 1],
    [POST, 60],
    [POST, 3_600],
    ['slack:*', 30],
    ['slack:*', 3_600],
  ])('falls back to email after 15 minutes if %s gets a Retry-After of %i', async (at, retryAfterSeconds) => {
    await startWith({ at, kind: 'rate-limited', retryAfterSeconds, times: ALWAYS });
    await story.settle(14);
    expect([received().emails, (await slackHealth())?.state]).toEqual([0, 'working']);

    await story.settle(2);
    expect([received(), (await slackHealth())?.state]).toEqual([{ posts: 0, emails: 1 }, 'down']);
  });

  it('shows an outage until Slack accepts a post', async () => {
    const since = story.sandbox.clock.now();
    await startWith({ at: POST, kind: 'rate-limited', retryAfterSeconds: 30, times: ALWAYS });
    await story.settle(30);
    expect(await slackHealth()).toMatchObject({ state: 'down', outage: { since } });
    expect(received()).toEqual({ posts: 0, emails: 1 });

    story.sandbox.faults.clear();
    await story.decide('ben', 'approve');
    await story.settle(10);
    expect(await slackHealth()).toEqual({ service: 'slack', state: 'working' });
  });

  it('ends the outage an hour after Slack last asked Baton to wait', async () => {
    await startWith({ at: POST, kind: 'rate-limited', retryAfterSeconds: 30, times: ALWAYS });
    await story.settle(70);
    expect((await slackHealth())?.state).toBe('down');
    await story.settle(10);
    expect((await slackHealth())?.state).toBe('working');
  });
});

it('doesn’t email a batch that Slack accepts slowly', async () => {
  await story.define('Three', [step(['ben', 'cleo', 'ada'])]);
  const pause = { at: POST, kind: 'rate-limited', retryAfterSeconds: 540 } as const;
  story.sandbox.faults.add([{ ...pause, times: 3 }]);
  await story.start('Three');
  await story.settle(8);
  story.sandbox.faults.clear();
  story.sandbox.faults.add([{ ...pause, skip: 1, times: 2 }]);

  await story.settle(8);
  expect(await story.history('pending')).not.toEqual([]);
  story.sandbox.faults.clear();
  await story.settle(15);

  expect([await story.history('pending'), story.sandbox.mail.all()]).toEqual([[], []]);
});

it('retries an update more times than a new message', async () => {
  await story.start('Launch');
  story.sandbox.faults.add([{ at: 'slack:chat.update', kind: 'server-error', times: 10 }]);

  await story.decide('ben', 'approve');
  await story.settle(60);

  expect([received(), choicesOf(story.message('ben'))]).toEqual([{ posts: 1, emails: 0 }, []]);
});

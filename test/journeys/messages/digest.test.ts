import { beforeEach, expect, it } from 'vitest';
import type { NotificationPage } from '../../../src/app/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { revokeMailKey } from '../../support/failed-messages';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Go', [step(['ben', 'dev'])]);
  await story.start('Go');
  for (const who of ['ben', 'cleo', 'dev'] as const) {
    accepted(await story.own('digest/save', who, { at: '08:03', days: [1], timeZone: 'UTC' }));
  }
  return () => story.sandbox.close();
});

const digestsOf = async (who: PersonName): Promise<NotificationPage> =>
  accepted(await story.admin('notifications/search', { person: PEOPLE[who].accountId, type: 'digest' }));

it('shows the result of each digest in the history, and notes who has the digest turned off', async () => {
  await story.settle(21);

  const { rows, notes } = await digestsOf('ben');
  expect(rows).toMatchObject([{ status: 'sent', surface: 'slack-message' }]);
  expect(notes).toEqual([expect.stringContaining('Monday at 08:03 (UTC)')]);
  expect(accepted(await story.admin('notifications/get', rows[0])).sent?.text).toEqual(['Waiting for you: 1 approval']);
  expect((await digestsOf('dev')).rows).toMatchObject([
    { status: 'fallen-back', reason: expect.stringContaining('No Slack user') },
  ]);
  expect((await digestsOf('cleo')).rows).toMatchObject([
    { status: 'suppressed', reason: 'Nothing was waiting for this person.' },
  ]);
  expect(await digestsOf('ada')).toMatchObject({ rows: [], notes: [expect.stringContaining('is off')] });
});

it('shows a digest that failed in both Slack and email, and doesn’t offer to resend it', async () => {
  await revokeMailKey(story);
  await story.settle(11);

  expect(accepted(await story.admin('notifications/get', (await digestsOf('dev')).rows[0]))).toMatchObject({
    status: 'dead',
    firstReason: expect.stringContaining('No Slack user'),
    reason: expect.stringContaining('its key'),
    canResend: false,
  });
});

it('reports an outage if Slack doesn’t accept a digest, and clears it when the next digest is delivered', async () => {
  const slackState = async () => accepted(await story.admin('health/services'))[0]?.state;
  // Otherwise, the Health page's probe would end the outage.
  story.sandbox.faults.add([{ at: 'slack:auth.test', kind: 'rate-limited', retryAfterSeconds: 1, times: 999 }]);
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'server-error', times: 4 }]);
  await story.settle(11);
  expect(await slackState()).toBe('unsure');
  expect(story.sandbox.faults.list().map(({ at }) => at)).toEqual(['slack:auth.test']);

  story.sandbox.clock.advance(7 * DAY_MS);
  await story.settle(11);
  expect(await slackState()).toBe('working');
});

it('emails a digest once Slack has accepted nothing for 15 minutes', async () => {
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 30, times: 999 }]);
  await story.settle(45);

  expect((await digestsOf('ben')).rows).toMatchObject([{ status: 'fallen-back' }]);
});

it('deletes a digest’s history row after the retention period', async () => {
  await story.settle(11);
  const [first] = (await digestsOf('ben')).rows;
  const isKeptAfter = async (days: number): Promise<boolean> => {
    story.sandbox.clock.advance(days * DAY_MS);
    await story.settle(6);
    return (await digestsOf('ben')).rows.some(({ key }) => key === first?.key);
  };

  expect([await isKeptAfter(2), await isKeptAfter(31)]).toEqual([true, false]);
});

it('uses the site’s template in Slack and email', async () => {
  const text = { label: 'Good morning', body: 'You have *{{count}}*.' };
  accepted(await story.admin('templates/save', { id: 'digest.daily', text }));
  await story.settle(11);

  expect(wordsOf(story.message('ben'))).toMatch(/^Good morning\nYou have 1 approval.*SHOP-1/s);
  expect(story.sandbox.mail.all().find(({ subject }) => subject === 'Good morning')?.text).toMatch(
    /Good morning\n\nYou have 1 approval.*SHOP-1/s,
  );
});

it('sends no digest to a person who only waits for others', async () => {
  accepted(await story.own('digest/save', 'ada', { at: '08:03', days: [1], timeZone: 'UTC' }));
  await story.settle(21);

  expect((await digestsOf('ada')).rows).toMatchObject([{ status: 'suppressed' }]);
});

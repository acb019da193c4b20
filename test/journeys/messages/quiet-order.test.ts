import { expect, it } from 'vitest';
import { accepted, openStory, step } from '../../support/story';

it('sends a request before its reminder when quiet hours end', async () => {
  const story = await openStory();
  accepted(await story.own('quiet-hours/save', 'ben', { from: '07:00', to: '10:00', timeZone: 'UTC' }));
  await story.define('Check', [step(['ben'])]);
  await story.start('Check');
  await story.settle(7);
  accepted(await story.act('ada', { type: 'remind', step: 0 }));

  await story.settle(125);

  const sent = story
    .stored('notification')
    .map(({ value }) => Object(value.data))
    .filter(({ kind }) => kind === 'approval-request' || kind === 'reminder');
  const sentAt = (kind: string): number => sent.find((row) => row.kind === kind)?.sent?.at;
  expect(sentAt('reminder')).toBeGreaterThan(sentAt('approval-request'));
  expect(sentAt('reminder') - sentAt('approval-request')).toBeLessThan(3 * 60_000);
});

// It is 8:00, and Dev has no Slack account.
it.each([
  ['without a deadline', undefined, 0],
  ['that leaves an hour after them', { dueInMinutes: 181 }, 0],
  ['that expires right after them', { dueInMinutes: 150 }, 1],
])('applies quiet hours to an emailed request %s', async (_, deadline, sentAtOnce) => {
  const story = await openStory();
  accepted(await story.own('quiet-hours/save', 'dev', { from: '07:00', to: '10:00', timeZone: 'UTC' }));
  await story.define('Check', [step(['dev'], { deadline })]);
  const requests = () => story.mailsTo('dev').filter(({ subject }) => subject.startsWith('Approval requested'));

  await story.start('Check');
  await story.settle(110);
  expect(requests()).toHaveLength(sentAtOnce);

  await story.settle(20);
  expect(requests()).toHaveLength(1);
});

it('emails one list when quiet hours end, if many requests have waited', async () => {
  const story = await openStory();
  accepted(await story.own('quiet-hours/save', 'dev', { from: '07:00', to: '10:00', timeZone: 'UTC' }));
  for (const name of ['Budget', 'Legal', 'Design', 'Security']) {
    await story.define(name, [step(['dev'])]);
    await story.start(name);
  }
  const subjects = () => story.sandbox.mail.all().map(({ subject }) => subject);

  await story.settle(110);
  expect(subjects()).toEqual([]);
  expect(story.headlines('ada').join()).not.toContain('not delivered');

  await story.settle(25);
  expect(subjects()).toEqual([expect.stringContaining('4 approvals need')]);
});

import { expect, it } from 'vitest';
import { adfText } from '../../../src/clients/atlassian/adf-text';
import { choicesOf, wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, type Story, step } from '../../support/story';

const { ben, cleo } = PEOPLE;
const HOUR_MS = 3_600_000;

async function benDelegatesToCleo(story: Story, startInHours: number, hours: number) {
  const from = story.sandbox.clock.now() + startInHours * HOUR_MS;
  const input = { from, until: from + hours * HOUR_MS, definitions: 'all', to: [cleo.accountId] };
  const saved = await story.own('delegations/save', 'ben', input);
  await story.sandbox.drain();
  return saved;
}

it('asks the delegate too, and names both people in the decision', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  expect(await benDelegatesToCleo(story, 0, 48)).toMatchObject({ ok: true, value: [{ state: 'active' }] });

  await story.start('Ben alone');
  expect(wordsOf(story.message('cleo'))).toContain(`You’re <@${ben.slack}>`);
  expect(await story.inbox('cleo')).toMatchObject([{ task: { inPlaceOf: ben.accountId } }]);
  await story.press('cleo', 'approve');

  expect((await story.approval()).steps[0]?.approvers).toMatchObject([
    { id: ben.accountId, decision: { kind: 'approve', by: cleo.accountId } },
  ]);
  const [comment] = story.comments();
  expect(adfText(comment?.body)).toContain('Cleo Dale approved for Ben Castle');
  expect(choicesOf(story.message('ben'))).toEqual([]);
  expect(wordsOf(story.message('ben'))).toContain(`<@${cleo.slack}> approved for you`);
});

it('asks the delegate only for as long as the delegation lasts', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  await story.start('Ben alone');
  await benDelegatesToCleo(story, 2, 8);

  await story.settle(110);
  expect(story.messages('cleo')).toEqual([]);
  await story.settle(20);
  expect(choicesOf(story.message('cleo'))).toEqual(['approve', 'reject']);
  await story.hours(9);

  expect(choicesOf(story.message('cleo'))).toEqual([]);
  expect(await story.inbox('cleo')).toEqual([]);
  expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: false });
  expect(await story.decide('ben', 'approve')).toMatchObject({ ok: true, value: { state: 'approved' } });
});

/** Cleo's delegation ends in 36 seconds, and the next sweep comes minutes after that. */
async function nearTheEnd(before: (story: Story) => Promise<unknown>): Promise<Story> {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'], { allow: { requestChanges: true } })]);
  await benDelegatesToCleo(story, 0, 1.01);
  await before(story);
  await story.settle(60);
  return story;
}

const holdUpPosts = (story: Story) =>
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 100, times: 2 }]);
const start = (story: Story) => story.start('Ben alone');
const nothing = async () => {};

it.each<[string, (story: Story) => Promise<unknown>, (story: Story) => Promise<unknown>]>([
  ['request', nothing, start],
  ['reminder', start, (story) => story.act('ada', { type: 'remind', step: 0 })],
  [
    'second request',
    (story) => start(story).then(() => story.decide('ben', 'request-changes', 'Add the dates')),
    (story) => story.act('ada', { type: 'resubmit', step: 0 }),
  ],
])('drops a %s that is held up until the delegation has ended', async (_what, before, send) => {
  const story = await nearTheEnd(before);
  const [toBen, toCleo] = [story.messages('ben').length, story.messages('cleo').length];

  holdUpPosts(story);
  await send(story);
  await story.settle(12);

  expect([story.messages('ben').length, story.messages('cleo').length]).toEqual([toBen + 1, toCleo]);
});

it('sends no email in place of a request that fails after the delegation has ended', async () => {
  const story = await nearTheEnd(nothing);

  holdUpPosts(story);
  story.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'slack-error', error: 'cannot_dm_bot', times: 9 }]);
  await start(story);
  await story.settle(12);

  expect([story.mailsTo('ben').length, story.mailsTo('cleo').length]).toEqual([1, 0]);
});

it('sends a request that is held up if another delegation follows the one that has ended', async () => {
  const story = await nearTheEnd((each) => benDelegatesToCleo(each, 1.01, 8));

  holdUpPosts(story);
  await start(story);
  await story.settle(12);

  expect(story.messages('cleo').map(choicesOf)).toEqual([expect.arrayContaining(['approve'])]);
});

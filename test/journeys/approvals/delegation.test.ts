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

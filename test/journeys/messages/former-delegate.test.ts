import { expect, it } from 'vitest';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;

async function saveAbsence(story: Story, to: string, id?: string) {
  const from = story.sandbox.clock.now();
  const absence = { id, from, until: from + HOUR_MS, definitions: 'all', to: [to] };
  accepted(await story.own('delegations/save', 'ben', absence));
}

const absenceId = async (story: Story) => accepted(await story.own('delegations/list', 'ben'))[0]?.id;

const BACK = 'Your time as their delegate has ended, so the decision is back with them.';

it.each<[string, (story: Story) => Promise<unknown>, string]>([
  ['the absence ends', (story) => story.hours(2), BACK],
  [
    'the approver is back early',
    async (story) => accepted(await story.own('delegations/remove', 'ben', { id: await absenceId(story) })),
    BACK,
  ],
  [
    'the approver names another delegate',
    async (story) => saveAbsence(story, dev.accountId, await absenceId(story)),
    'Your time as their delegate has ended.',
  ],
  [
    'the approver is replaced',
    async (story) =>
      accepted(
        await story.act('ada', { type: 'reassign', step: 0, from: ben.accountId, to: dev.accountId, reason: 'Away.' }),
      ),
    'They are no longer asked.',
  ],
  [
    'they are asked in another step',
    async (story) =>
      accepted(
        await story.act('ada', { type: 'reassign', step: 1, from: ada.accountId, to: cleo.accountId, reason: 'Hers.' }),
      ),
    'You have a say in another step.',
  ],
])('tells a delegate why they can’t decide after %s', async (_, end, why) => {
  const story = await openStory();
  await saveAbsence(story, cleo.accountId);
  await story.define('Contract', [step(['ben']), step(['ada'], { name: 'Legal', together: true })]);
  await story.start('Contract');

  await end(story);
  await story.settle(5);

  const lines = story.messages('cleo').flatMap((message) => wordsOf(message).split('\n'));
  expect(lines).toContainEqual(expect.stringMatching(new RegExp(`^You can no longer decide for .+\\. ${why}$`)));
});

import { expect, it, onTestFinished } from 'vitest';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, step } from '../../support/story';

const FINISH = '21';

/** Ben approves two minutes after a sweep. */
async function approve(undoMinutes: number, steps = [step(['ben'])]) {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  const definitionId = await story.define('Order', steps, { terms: { undoMinutes } });
  const gate = { module: 'approval-gate', configuration: { definitionId } };
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [gate]);
  await story.start('Order');
  await story.settle(2);
  accepted(await story.decide('ben', 'approve'));
  return { ...story, isRefused: async () => /Order/.test(await story.move('SHOP-1', PEOPLE.ada.accountId, FINISH)) };
}

it.each([1, 5, 60])('opens the gate as soon as %i minutes to undo have passed', async (minutes) => {
  const story = await approve(minutes);
  await story.settle(minutes - 0.5);
  expect(await story.isRefused()).toBe(true);
  await story.settle(1);
  expect(await story.isRefused()).toBe(false);
});

it('counts from the new decision after an undo', async () => {
  const story = await approve(5);
  await story.settle(2);
  accepted(await story.withdraw('ben'));
  accepted(await story.decide('ben', 'approve'));
  await story.settle(4.5);
  expect(await story.isRefused()).toBe(true);
  await story.settle(0.75);
  expect(await story.isRefused()).toBe(false);
});

it('removes Undo on time while a later step is open', async () => {
  const story = await approve(5, [step(['ben']), step(['cleo'], { name: 'Finance' })]);
  await story.settle(4.5);
  expect(actionsOf(story.message('ben'))).toContain('withdraw');
  await story.settle(1);
  expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
  expect(wordsOf(story.message('ben'))).not.toContain('You can undo');
});

it('keeps Undo while the decision’s own step is open', async () => {
  const story = await approve(5, [step(['ben', 'cleo'])]);
  await story.settle(11);
  expect(actionsOf(story.message('ben'))).toContain('withdraw');
});

import { expect, it, onTestFinished } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, step } from '../../support/story';
import { approvalsIn, watchPanel } from '../../support/watching';

const ADA = PEOPLE.ada.accountId;

type Setup = { amount?: number; changes?: object; details?: readonly string[] };

/** Ben has approved SHOP-1. */
async function approve({ amount, changes, details }: Setup = {}) {
  const story = await openStory();
  const { sandbox } = story;
  onTestFinished(() => sandbox.close());
  await story.editItem('SHOP-1', ADA, { [AMOUNT]: amount ?? null });
  const terms = { undoMinutes: 0, details, changes: { onChange: 'ask-again', files: true, ...changes } };
  await story.define('Order', [step(['ben'])], { terms });
  await story.start('Order');
  accepted(await story.decide('ben', 'approve'));
  await story.settle(1);
  const place = { kind: 'work-item', id: sandbox.jira.workItem('SHOP-1')?.id ?? '' } as const;
  return { ...story, place };
}

it('lists a number’s first value in the panel, at no cost', async () => {
  const story = await approve();
  const before = await watchPanel(story, 'ada', story.place)();
  expect(approvalsIn(before)?.[0]?.lateNumbers).toBeUndefined();

  await story.editItem('SHOP-1', ADA, { [AMOUNT]: 90_000 });
  const poll = watchPanel(story, 'ada', story.place);
  const after = await poll();
  expect(approvalsIn(after)).toMatchObject([
    { closed: { state: 'approved' }, lateNumbers: 'Entered after the approval: Amount 90,000' },
  ]);
  expect(after.points).toBe(before.points);
  expect((await poll()).view).toBeUndefined();
});

it.each<[string, Setup, boolean]>([
  ['had a value', { amount: 500 }, true],
  ['is a detail to show', { details: [AMOUNT] }, true],
  ['the admin has removed from the watched content', { changes: { ignoreNumbers: true } }, false],
])('doesn’t list a number that %s', async (_, setup, outdated) => {
  const story = await approve(setup);
  await story.editItem('SHOP-1', ADA, { [AMOUNT]: 90_000 });
  const approval = approvalsIn(await watchPanel(story, 'ada', story.place)())?.find(
    ({ state }) => state === 'approved',
  );
  expect([approval?.closed?.state === 'outdated', approval?.lateNumbers]).toEqual([outdated, undefined]);
});

it('says that “the attachments” changed', async () => {
  const story = await approve();
  story.sandbox.jira.attach('SHOP-1', 'quote-final.pdf', ADA);
  await story.settle(6);
  expect(story.messages('ada').map(wordsOf).join()).toContain('The attachments changed after the approval.');
});

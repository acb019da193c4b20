import { expect, it } from 'vitest';
import { CROWD, crowd, pressAsFirst, requestOf } from '../../../bench/crowd';
import { measured, sum } from '../../../bench/usage';
import { withSeed } from '../../simulation/repeatable';
import { wordsOf } from '../../support/slack-reading';
import { SHOP_2, step } from '../../support/story';

/**
 * Measures a start on another work item for the same people, who have all been looked up by then. The IDs are seeded,
 * because the order of the rows decides whether the relay has to repeat one write.
 */
const usageOfStart = (people: number) =>
  withSeed(1, async () => {
    const story = await crowd(people);
    await story.start(CROWD);
    return (await measured(story.sandbox, () => story.start(CROWD, { place: SHOP_2 }))).usage;
  });

it.each([
  ['asked at once', 2, 10, 3],
  ['asked in batches', 20, 30, 4],
])(
  'needs a fixed number of reads and writes per additional approver when people are %s',
  async (_, few, many, writes) => {
    const [less, more] = [await usageOfStart(few), await usageOfStart(many)];

    expect(more.slack - less.slack).toBe(many - few);
    expect((more.reads - less.reads) / (many - few)).toBeLessThanOrEqual(3);
    // The reader's count of messages, the claim, and the outcome. A batch stores its rows first.
    expect((more.writes - less.writes) / (many - few)).toBeLessThanOrEqual(writes);
  },
);

it('acknowledges a click in a large approval within the click budget', async () => {
  const story = await crowd(30, { quorum: 'all' });
  await story.start(CROWD);

  const { invocations } = await measured(story.sandbox, () => pressAsFirst(story));

  const click = sum(invocations.filter((each) => each.function === 'slack-interactivity'));
  // Four reads for the click, and one for the signing secret.
  expect(click.reads).toBeLessThanOrEqual(5);
  expect(click).toMatchObject({ writes: 1, pushes: 1, slack: 1, points: 0 });
});

it('counts 100 clicks within two minutes, serves everyone else meanwhile, and updates every message', async () => {
  const story = await crowd(100, { quorum: 'all' });
  const { sandbox } = story;
  await story.define('Unrelated', [step(['ben'])]);
  await story.start(CROWD);
  await story.start('Unrelated', { place: SHOP_2 });
  await story.settle(10);
  const approvers = Array.from({ length: 100 }, (_, nth) => nth);

  const { usage } = await measured(sandbox, async () => {
    for (const nth of approvers) {
      await sandbox.slack.click({ ...requestOf(story, nth).place, actionId: 'approve' });
      await sandbox.travel(1_200);
      if (nth === 90) await story.press('ben', 'approve');
      if (nth % 10 === 8) await story.inbox('cleo');
    }
    await story.settle(15);
  });

  const outcomes = [await story.approval(), await story.approval('ada', SHOP_2)];
  expect(outcomes.map(({ state }) => state)).toEqual(['approved', 'approved']);
  const texts = approvers.map((nth) => wordsOf(requestOf(story, nth).message));
  expect(texts.filter((text) => !text.startsWith('Approved'))).toEqual([]);
  // A write costs one unit for each 10 KB that it has begun, so this is an upper limit.
  expect(usage.writes + usage.writeBytes / 10_240).toBeLessThanOrEqual(4_500);
});

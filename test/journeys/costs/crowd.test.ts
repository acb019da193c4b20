import { expect, it } from 'vitest';
import { CROWD, crowd, pressAsFirst } from '../../../bench/crowd';
import { measured, sum } from '../../../bench/usage';
import { repeatably } from '../../simulation/repeatable';
import { SHOP_2 } from '../../support/story';

/**
 * Measures a start on another work item for the same people, who have all been looked up by then. The IDs are seeded,
 * because the order of the rows decides whether the relay has to repeat one write.
 */
const usageOfStart = (people: number) =>
  repeatably(1, async () => {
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

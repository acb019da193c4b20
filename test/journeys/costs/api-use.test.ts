import { expect, it } from 'vitest';
import { account, openHelpDesk } from '../../support/help-desk';
import { accepted, openStory, type Story } from '../../support/story';

const COUNTING = { env: { COUNT_API_USE: 'on' } };

const usage = async (story: Story) => accepted(await story.admin('site/usage'));
const metered = ({ sandbox }: Story) => sandbox.invocations().reduce((sum, { restPoints }) => sum + restPoints, 0);
const samples = ({ sandbox }: Story) =>
  sandbox.kvs.dump(sandbox.world.site.installationId).filter(({ key }) => key.startsWith('usage:'));

async function approveOften(times: number): Promise<Story> {
  const story = await openStory(COUNTING);
  for (let n = 0; n < times; n += 1) {
    await story.start('Release approval');
    await story.press('ben', 'approve');
    await story.press('cleo', 'approve');
    story.sandbox.clock.advance(20_000);
  }
  return story;
}

it('estimates approval points in line with the sandbox’s count, and writes no sample before responding to Slack', async () => {
  const story = await approveOften(25);

  const { points, causes, quota } = await usage(story);

  // So few points give a rough estimate. The busiest hour is compared more closely.
  expect(Math.abs(points / metered(story) - 1)).toBeLessThan(0.5);
  expect(causes.approvals).toBeGreaterThan(points / 2);
  expect([causes.routing, quota]).toEqual([0, 65_000]);
  const clicks = story.sandbox.invocations().filter((each) => each.function === 'slack-interactivity');
  expect(new Set(clicks.map(({ kvs }) => kvs.writes)).size).toBe(1);
});

it('lists the points of routed work under routing', async () => {
  const desk = await openHelpDesk(COUNTING);
  await desk.rules([{ pool: await desk.pool() }]);
  const before = metered(desk.story);
  for (let n = 0; n < 15; n += 1) {
    const id = await desk.report();
    const holder = desk.asked(id) ?? '';
    await desk.press(holder, 'accept');
    await desk.after(desk.story.closeItem(id, account(holder)));
  }

  const routed = metered(desk.story) - before;
  const { causes } = await usage(desk.story);

  expect(Math.abs(causes.routing / routed - 1)).toBeLessThan(0.6);
  expect([causes.approvals, causes.background]).toEqual([0, 0]);
});

it('stores identical samples for identical activity', async () => {
  const values = (story: Story) =>
    samples(story)
      .map(({ value }) => JSON.stringify(value))
      .sort();

  const first = values(await approveOften(5));

  expect(first).not.toEqual([]);
  expect(values(await approveOften(5))).toEqual(first);
});

import { expect, it } from 'vitest';
import { FULL_SPEED_PAGES } from '../../../src/features/first-views/pace';
import { slowedMs } from '../../../static/app/src/polling/schedule';
import { openStory, SHOP_1 } from '../../support/story';
import { approvalsIn, watchInbox, watchPanel } from '../../support/watching';

/** A panel and copies of "My work" have been open for four minutes, and poll at different moments. */
async function givenOpenPages(count: number) {
  const story = await openStory();
  const [panel, inbox] = [watchPanel(story, 'ada', SHOP_1), watchInbox(story, 'ben')];
  const pages = [panel, inbox, ...Array.from({ length: count - 2 }, () => watchInbox(story, 'cleo'))];
  for (const poll of [...pages, ...pages, ...pages, ...pages, ...pages]) {
    await poll();
    story.sandbox.clock.advance(Math.ceil(60_000 / count));
  }
  return { story, panel, inbox };
}

it('polls at full speed while few pages are open', async () => {
  const { panel, inbox } = await givenOpenPages(FULL_SPEED_PAGES);

  expect([(await panel()).slowdown, (await inbox()).slowdown]).toEqual([undefined, undefined]);
});

it('slows all pages in proportion to their number, until the others are closed', async () => {
  const { story, panel } = await givenOpenPages(3 * FULL_SPEED_PAGES);
  const added = watchInbox(story, 'dev');
  await added();
  expect((await added()).slowdown).toBeCloseTo(3, 0);
  expect((await panel()).slowdown).toBeCloseTo(3, 0);

  await story.start('Release approval');
  const changed = await panel();
  expect(approvalsIn(changed)).toHaveLength(1);
  expect(changed.slowdown).toBeCloseTo(3, 0);

  story.sandbox.clock.advance(120_000);
  expect((await panel()).slowdown).toBeUndefined();
});

it('slows a page while many people take only a short look', async () => {
  const story = await openStory();
  const looks = Array.from({ length: 2 * FULL_SPEED_PAGES }, () => watchPanel(story, 'ben', SHOP_1));
  for (const poll of looks) {
    await poll();
    await poll();
    story.sandbox.clock.advance(100);
  }
  const panel = watchPanel(story, 'ada', SHOP_1);
  await panel();

  expect((await panel()).slowdown).toBeCloseTo(2, 0);
});

it('answers a poll although the page cannot be counted', async () => {
  const { story, panel } = await givenOpenPages(2);
  story.sandbox.faults.add([{ at: 'kvs:batch/set', kind: 'server-error', times: 9 }]);

  expect(await panel()).toMatchObject({ version: expect.any(String), points: 0 });
});

it.each([
  [3_000, undefined, 3_000],
  [3_000, 4, 12_000],
  [60_000, 4, 120_000],
  [600_000, 4, 600_000],
  [false, 4, false],
] as const)('turns a wait of %s ms, slowed %s times, into %s', (ms, slowdown, expected) => {
  expect(slowedMs(ms, slowdown)).toBe(expected);
});

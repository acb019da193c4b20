import { afterEach, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { listTo } from '../../support/lists';
import { type ManyRequests, openManyRequests, titlesOf } from '../../support/many-requests';
import { wordsOf } from '../../support/slack-reading';
import { step } from '../../support/story';

let site: ManyRequests;
afterEach(() => site.sandbox.close());

const list = () => listTo(site, 'ben');
const updates = () => site.sandbox.slack.counts()['chat.update'] ?? 0;
const SHORTENED = 'some lines are shortened';

it('is updated five times at most while forty approvals close in a minute', async () => {
  const titles = titlesOf(40);
  site = await openManyRequests(titles);
  await site.askInList();

  for (const title of titles) {
    await site.sandbox.travel(1_500);
    await site.approve(title);
  }
  await site.settle(1);

  expect(list().title).toBe('Nothing left to decide');
  expect(list().lines.filter(({ text }) => text.includes('*Approved*'))).toHaveLength(40);
  expect(wordsOf(list())).not.toContain(SHORTENED);
  await site.settle(30);
  expect(updates()).toBeLessThanOrEqual(5);
});

it('gives the places of closed lines to open ones that it only counted', async () => {
  site = await openManyRequests(titlesOf(43));
  await site.askInList();
  const named = () => list().lines.map(({ text }) => Number(/Order (\d+)/.exec(text)?.[1]));
  expect([named().at(-1), wordsOf(list())]).toEqual([40, expect.stringContaining('… and 3 more')]);

  for (const title of ['Order 1', 'Order 2', 'Order 3', 'Order 43']) await site.approve(title);
  await site.settle(1);

  expect(list().title).toBe('39 approvals need your decision');
  expect(list().lines.filter(({ button }) => button?.action_id === 'read')).toHaveLength(39);
  expect([named().slice(0, 2), named().at(-1)]).toEqual([[1, 4], 42]);
  expect(wordsOf(list())).toContain('… and 3 more');
});

it.each([
  ['work-item', '<&>|*_`'],
  ['page', '審査 😀&'],
] as const)('keeps the link and the state of forty %ss with the longest titles and comments', async (kind, letters) => {
  const fill = (start: string, length: number) => start + letters.repeat((length - start.length) / letters.length);
  const titles = titlesOf(40).map((each) => fill(`${each} `, 255));
  site = await openManyRequests(titles, { kind });
  await site.define('Long', [step(['ben', 'cleo'], { deadline: { dueInMinutes: 6_000, onExpiry: 'wait' } })]);
  await site.askInList(() => 'Long');
  const firstLines = () => list().lines.map(({ text }) => text.split('\n')[0]);
  expect(firstLines()).toEqual(Array(40).fill(expect.stringMatching(/^<https:\S+\|[^<>]*Order \d+[^<>]+>$/)));
  expect(wordsOf(list())).toContain('Long. They’re due between <!date');
  expect(wordsOf(list())).toContain(SHORTENED);

  for (const title of titles) {
    await site.sandbox.travel(5_000);
    for (const by of ['ben', 'cleo'] as const) await site.approve(title, by, fill('Because ', 2_000));
  }
  await site.settle(1);

  expect(firstLines()).toEqual(Array(40).fill(expect.stringMatching(/^<https:\S+\|[^<>]+> · \*Approved\*$/)));
  expect(wordsOf(list())).toContain(SHORTENED);
  expect(site.messages('ben')).toHaveLength(1);
  expect(list().lines.filter(({ text }) => text.replace(/<.*?>/g, '').split('`').length % 2 === 0)).toEqual([]);
});

it('claims only the compared parts in a list of renewed work items', async () => {
  const titles = titlesOf(4);
  site = await openManyRequests(titles);
  const terms = { validity: { days: 3, renewDaysBefore: 2 }, changes: { onChange: 'tell', parts: ['summary'] } };
  await site.define('Renewed', [step(['ben'])], { terms });
  await site.askInList(() => 'Renewed');
  for (const title of titles) await site.approve(title);

  site.sandbox.clock.advance(DAY_MS);
  await site.settle(20);

  expect(wordsOf(list())).toContain('They all have the same summary as approved.');
});

import { expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../../src/base/shared/durations';
import { PermanentError } from '../../../../src/base/shared/errors';
import { type SearchPart, searchNextPage } from '../../../../src/site/subjects/events/lost-event-search';
import { fakeClock, START } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';

type Subject = { readonly id: number; readonly createdAt: number; readonly changedAt: number };

const KEY = 'router:searched:1';
const changed = (count: number, changedAt: number, apartMs = 1): Subject[] =>
  Array.from({ length: count }, (_, id) => ({ id, createdAt: START - DAY_MS + id * apartMs, changedAt }));

/** A product that returns two subjects at a time, and accepts a cursor only with the query that it came from. */
function givenSearch(subjects: readonly Subject[]) {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const seen: number[] = [];
  const readPage = (readAt?: number, parts: readonly SearchPart[] = [{ key: KEY }]) =>
    searchNextPage({ store, clock }, { parts, readAt }, async ({ from, createdFrom = 0, cursor, ago }) => {
      const query = `${ago(from)} ${createdFrom}`;
      const [asked = query, after = '-1'] = cursor?.split('|') ?? [];
      expect(asked).toBe(query);
      const since = clock.now() - Number(/\d+/.exec(ago(from))) * MINUTE_MS;
      const left = subjects.filter(
        ({ id, createdAt, changedAt }) => changedAt >= since && createdAt >= createdFrom && id > Number(after),
      );
      const page = left.slice(0, 2);
      seen.push(...page.map(({ id }) => id));
      return { cursor: left.length > 2 ? `${query}|${page.at(-1)?.id}` : undefined, createdAt: page.at(-1)?.createdAt };
    });
  async function readPages(most: number): Promise<void> {
    let readAt = await readPage();
    for (let pages = 1; pages < most && readAt !== undefined; pages += 1) {
      clock.advance(10_000);
      readAt = await readPage(readAt);
    }
  }
  const put = (key: string, value: unknown) => store.setMany([{ key, value }], 7 * 86_400);
  const mark = async (key = KEY) => (await store.getMany([{ key }])).get(key);
  return { clock, store, seen, readPage, readPages, put, mark };
}

it('moves the mark to when the search began, and only after its last page', async () => {
  const { clock, seen, readPages, put, mark } = givenSearch(changed(5, START - MINUTE_MS));
  await put(KEY, START - HOUR_MS);

  await readPages(1);
  expect(await mark()).toBe(START - HOUR_MS);
  clock.advance(HOUR_MS);
  await readPages(9);

  expect([seen, await mark()]).toEqual([[0, 1, 1, 2, 3, 4], START]);
});

it('finds the oldest changes although reading takes longer than the overlap', async () => {
  const { seen, readPages, put } = givenSearch(changed(200, START - HOUR_MS));
  await put(KEY, START - HOUR_MS);

  await readPages(999);

  expect(new Set(seen).size).toBe(200);
});

it('gets past more subjects of one creation time than it may read in an hour', async () => {
  const { clock, seen, readPages } = givenSearch(changed(20, START - MINUTE_MS, 0));

  for (let hour = 0; hour < 7; hour += 1) {
    await readPages(2);
    clock.advance(HOUR_MS);
  }

  expect(new Set(seen).size).toBe(20);
});

it('loses nothing if the product refuses the first search for a month', async () => {
  const { clock, store, seen, readPages } = givenSearch(changed(1, START));
  await searchNextPage({ store, clock }, { parts: [{ key: KEY }] }, async () => undefined);
  clock.advance(30 * DAY_MS);

  await readPages(1);

  expect(seen).toEqual([0]);
});

it('goes back to the oldest mark of its parts', async () => {
  const { seen, readPage, put, mark } = givenSearch(changed(1, START - 3 * HOUR_MS));
  await put(KEY, START - HOUR_MS);

  await readPage(undefined, [{ key: KEY }, { key: 'behind', firstFrom: START - 3 * HOUR_MS }]);

  expect([seen, await mark(), await mark('behind')]).toEqual([[0], START, START]);
});

it('skips a search while another task is reading it', async () => {
  const { clock, seen, readPage } = givenSearch(changed(9, START));
  const readAt = await readPage();
  clock.advance(10_000);
  await readPage(readAt);

  expect([await readPage(), await readPage(readAt), seen]).toEqual([undefined, undefined, [0, 1, 2, 3]]);
});

it('stops searching a part once its mark reaches its end', async () => {
  const { store, clock, seen, readPage } = givenSearch(changed(1, START - 30 * DAY_MS));
  const parts = [{ key: KEY, firstFrom: START - 30 * DAY_MS, until: START }];

  await readPage(undefined, parts);

  expect(seen).toEqual([0]);
  await searchNextPage({ store, clock }, { parts }, () => expect.unreachable());
});

it('continues a search that was stored without its query', async () => {
  const { seen, readPage, put, mark } = givenSearch(changed(4, START - MINUTE_MS));
  const [at, readAt] = [START - 20_000, START - 10_000];
  await put(KEY, START - HOUR_MS);
  await put(`${KEY}:unfinished`, { at, readAt, createdAt: START - DAY_MS + 2 });

  await readPage(readAt + 1);

  expect([seen, await mark()]).toEqual([[2, 3], at]);
});

it('keeps the cursor of a slow search for days, and goes on from the last subject if it is refused', async () => {
  const { store, clock } = givenSearch([]);
  const asked: unknown[] = [];
  const readPage = (error?: Error) =>
    searchNextPage({ store, clock }, { parts: [{ key: KEY }], isSlow: true }, async ({ cursor, createdFrom }) => {
      asked.push({ cursor, createdFrom });
      return error === undefined ? { cursor: 'next', createdAt: 5 } : Promise.reject(error);
    });

  await readPage();
  clock.advance(4 * DAY_MS);
  await expect(readPage(new PermanentError('confluence-400'))).rejects.toThrow();
  await readPage();

  expect(asked).toEqual([{}, { cursor: 'next' }, { createdFrom: 5 }]);
});

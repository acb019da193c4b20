import { expect, it } from 'vitest';
import { backlogRefsOf, createEventBacklog } from '../../../src/approvals/events/event-backlog';
import { createWaitingRows } from '../../../src/approvals/events/waiting-rows';
import { type AccountId, toAccountId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import type { KnownSubjectEvent } from '../../../src/site/subjects/core/model';
import { ADA, BEN, CLEO } from '../../support/builders';
import { fakeClock, fakeLog, fakeQueue } from '../../support/fake-ports';
import { createMemoryStore, type StoreCall } from '../../support/memory-store';

const page = (id: number) => ({ kind: 'page', id: `${id}` }) as const;
const changeOf = (id: number, by: AccountId = ADA, more: object = {}) =>
  ({ type: 'subject-changed', subject: page(id), by, ...more }) as const;
const many = (length: number, by: AccountId, from = 0) => Array.from({ length }, (_, n) => changeOf(from + n, by));

function given(onEvent: (event: KnownSubjectEvent) => Promise<unknown> = async () => {}) {
  const [clock, queue] = [fakeClock(), fakeQueue()];
  const memory = createMemoryStore({ clock });
  const calls: StoreCall[] = [];
  const hooks = { before: async (_call: StoreCall) => {} };
  const store = memory.through(async (call, effect) => {
    calls.push(call);
    await hooks.before(call);
    return effect();
  });
  const handled: KnownSubjectEvent[] = [];
  const changes = {
    async onEvent(event: KnownSubjectEvent) {
      await onEvent(event);
      return handled.push(event) > 0;
    },
  };
  const waitingRows = createWaitingRows({ store, clock });
  const backlog = createEventBacklog({ store, clock, queue, log: fakeLog(), waitingRows, changes });
  async function run(after?: string) {
    clock.advance(60_000);
    await backlog.run(after);
  }
  return { clock, queue, memory, calls, hooks, waitingRows, backlog, handled, run };
}

it.each([
  ['handles 150 events at once if they are spread over a minute', 400, 150],
  ['defers the rest of the minute’s events after 25 in ten seconds', 300, 25],
])('%s', async (_, gapMs, atOnce) => {
  const { backlog, clock, handled, memory } = given();
  clock.advance(60_000 - (clock.now() % 60_000));

  for (const event of many(150, ADA)) {
    await backlog.receive(event, await memory.getMany(backlogRefsOf(event)));
    clock.advance(gapMs);
  }

  expect([handled.length, memory.all('subject').size]).toEqual([atOnce, 150 - atOnce]);
});

it('handles an event once if a search returns its subject twice', async () => {
  const { backlog, handled, memory, run } = given();

  await backlog.addAll([changeOf(1), changeOf(1)]);
  await run();

  expect([handled, memory.all('subject').size]).toEqual([[changeOf(1)], 0]);
});

it('takes turns by who made the changes', async () => {
  const { backlog, handled, run } = given();
  await backlog.addAll([...many(300, ADA), ...many(150, CLEO, 300), changeOf(999, BEN)]);

  await run();

  const people = handled.map((event) => event.type === 'subject-changed' && event.by);
  expect(people.slice(0, 3).sort()).toEqual([ADA, BEN, CLEO].sort());
  expect(Math.abs(people.filter((by) => by === ADA).length - people.filter((by) => by === CLEO).length)).toBeLessThan(
    2,
  );
});

it('gives everyone a turn before anyone gets a second, although a run has room for only some', async () => {
  const { backlog, clock, waitingRows } = given();
  for (const person of [0, 1, 2, 3, 4, 5]) await backlog.addAll(many(5, toAccountId(`person-${person}`), person * 10));
  clock.advance(60_000);

  const first = await waitingRows.loadNextTurns('events', 4);
  const second = await waitingRows.loadNextTurns('events', 4, first.at(-1)?.lane);

  expect(new Set([...first, ...second.slice(0, 2)].map(({ lane }) => lane)).size).toBe(6);
  expect(second.slice(2)).toEqual(first.slice(0, 2));
});

it('needs as many queries for a run among 1,000 rows as among 200', async () => {
  async function queriesAmong(length: number): Promise<number> {
    const { backlog, calls, run } = given();
    await backlog.addAll(many(length, ADA));
    await run();
    return calls.filter(({ operation }) => operation === 'query').length;
  }

  expect(await queriesAmong(1_000)).toBe(await queriesAmong(200));
});

it('counts every read of a subject against its run', async () => {
  const { backlog, handled, run } = given();
  for (const field of ['a', 'b', 'c', 'd', 'e', 'f', 'g', 'h'])
    await backlog.addAll(many(30, ADA).map((each) => ({ ...each, edit: { fields: [field] } })));

  await run();

  // Four subjects are handled at a time, and each is finished.
  expect(handled.length).toBeLessThanOrEqual(20 + 4 * 8);
});

it('merges many edits of one subject into one, but keeps its label events', async () => {
  const { backlog, handled, run } = given();
  const told = { id: 'label-1', at: 1, added: { label: ['legal'] }, removed: {} };
  await backlog.addAll([changeOf(1, ADA, { told })]);
  for (let n = 0; n <= 10; n += 1) await backlog.addAll([changeOf(1, ADA, { edit: { title: `Title ${n}` } })]);

  await run();

  expect(handled).toEqual([changeOf(1, ADA, { told }), changeOf(1)]);
});

it('handles an event again if it is repeated while its subject is being read', async () => {
  const { backlog, handled, run } = given(async () => handled.length === 0 && backlog.addAll([changeOf(1)]));
  await backlog.addAll([changeOf(1)]);

  await run();
  await run();

  expect(handled).toHaveLength(2);
});

it('keeps an event that arrives just before its subject’s row is deleted', async () => {
  const { backlog, handled, hooks, run } = given();
  await backlog.addAll([changeOf(1)]);
  hooks.before = async ({ operation }) => {
    if (operation === 'deleteVersion' && handled.length === 1) await backlog.addAll([changeOf(1, BEN)]);
  };

  await run();
  await run();

  expect(handled).toEqual([changeOf(1), changeOf(1, BEN)]);
});

it('sets a failing event aside, and returns to it although its task is lost', async () => {
  let isDown = true;
  const { backlog, clock, handled, waitingRows, run } = given(async () => {
    if (isDown) throw new TransientError('confluence 503');
  });
  await backlog.receive(changeOf(1), new Map());
  isDown = false;
  await run();
  expect(handled).toEqual([]);

  clock.advance(3_600_000);
  expect(await waitingRows.review()).toMatchObject({ events: true });
  await run();

  expect(handled).toEqual([changeOf(1)]);
});

import { expect, it } from 'vitest';
import { createEventBacklog } from '../../../src/approvals/events/event-backlog';
import { TransientError } from '../../../src/base/shared/errors';
import { fakeClock, fakeQueue } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const changeOf = (id: number) =>
  ({ type: 'subject-changed', subject: { kind: 'page', id: `${id}` }, container: 'POL' }) as const;

function ports() {
  const clock = fakeClock();
  return { clock, queue: fakeQueue(), store: createMemoryStore({ clock }) };
}

it.each([
  [0, 0],
  [25, 1],
  [26, 2],
  [500, 20],
])('stores %i events with %i calls', async (length, expected) => {
  const deps = ports();
  let calls = 0;
  const store = deps.store.through(async (_call, effect) => {
    calls += 1;
    return effect();
  });

  await createEventBacklog({ ...deps, store }).addAll(Array.from({ length }, (_, id) => changeOf(id)));

  expect([deps.store.all('subject').size, calls]).toEqual([length, expected]);
});

it('handles an event once if a search returns its subject twice', async () => {
  const backlog = createEventBacklog(ports());
  const handled: unknown[] = [];

  await backlog.addAll([changeOf(1), changeOf(1)]);
  await backlog.run(async (event) => handled.push(event) > 0);

  expect(handled).toEqual([changeOf(1)]);
});

it('asks for a retry if a competing transaction keeps the events from being stored', async () => {
  const deps = ports();
  const backlog = createEventBacklog({ ...deps, store: { ...deps.store, commit: async () => 'conflict' } });

  await expect(backlog.addAll([changeOf(1)])).rejects.toThrow(TransientError);
});

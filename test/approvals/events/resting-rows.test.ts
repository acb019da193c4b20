import { expect, it, vi } from 'vitest';
import { createWaitingRows } from '../../../src/approvals/events/waiting-rows';
import { waitingRef } from '../../../src/approvals/store/waiting-row';
import { toDefinitionId } from '../../../src/base/shared/brand';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

const subject = { kind: 'page', id: '1' } as const;

it.each([
  ['a stand-in for its turn', 'createEntity'],
  ['no turn, as earlier versions stored it', 'seed'],
] as const)('revives a rested row that has %s', async (_what, write) => {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const rows = createWaitingRows({ store, clock });
  const data = { v: 1, subject, starts: [{ definition: 'def-1', since: 0 }], restsUntil: clock.now() };
  await store[write]('subject', waitingRef(subject).key, { version: 1, data });
  expect(await rows.loadNextTurns('starts', 5)).toEqual([]);

  await rows.review();

  expect(await rows.loadNextTurns('starts', 5)).toMatchObject([{ subject }]);
});

it('finds a row whose backoff has ended without reading all waiting rows', async () => {
  const clock = fakeClock();
  const store = createMemoryStore({ clock });
  const rows = createWaitingRows({ store, clock });
  const starts = [{ definition: toDefinitionId('def-1'), since: 0 }];
  const rest = (id: string, ms: number) =>
    rows.change({ kind: 'page', id }, (waiting) => ({ ...waiting, starts, restsUntil: clock.now() + ms }));
  for (let id = 1_000; id < 2_000; id += 1) await rest(String(id), 60_000);
  await rest('9', 0);
  const query = vi.spyOn(store, 'query');

  expect(await rows.review()).toEqual({ events: false, starts: true, revived: true });

  expect(query).toHaveBeenCalledTimes(8);
  expect(await rows.loadNextTurns('starts', 5)).toMatchObject([{ subject: { id: '9' } }]);
});

import { expect, it } from 'vitest';
import { createWaitingRows } from '../../../src/approvals/events/waiting-rows';
import { waitingRef } from '../../../src/approvals/store/waiting-row';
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
  expect(await rows.inTurns('starts', 5)).toEqual([]);

  await rows.review();

  expect(await rows.inTurns('starts', 5)).toMatchObject([{ subject }]);
});

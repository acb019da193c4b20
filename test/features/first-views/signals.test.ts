import { expect, it } from 'vitest';
import type { EntityWrite } from '../../../src/base/ports';
import { createSignals, MAX_SIGNALS } from '../../../src/features/first-views/signals';
import { createMemoryStore } from '../../support/memory-store';

function given() {
  const sent: string[] = [];
  const realtime = { signal: async (channel: string) => void sent.push(channel) };
  const engine = { subjectShownBy: ({ key }: EntityWrite) => ({ kind: 'page', id: key }) as const };
  const store = createMemoryStore({ clock: { now: () => 0 } });
  return { sent, ...createSignals({ store, realtime, log: console } as never, [engine]) };
}

const row = (key: string, ifVersion?: number): EntityWrite => ({
  entity: 'lease',
  key,
  value: { version: 1, data: {} },
  ifVersion,
});

it('signals each subject once, and none whose write was refused', async () => {
  const { sent, store, send } = given();
  await store.createEntity('lease', '1', row('1').value);
  await store.commit([row('1', 1), row('2')]);
  await store.commit([row('1', 7), row('3')]);

  await send();

  expect(sent).toEqual(['page:1', 'page:2']);
});

it('caps the signals of a bulk change', async () => {
  const { sent, store, send } = given();
  await store.commit(Array.from({ length: 2 * MAX_SIGNALS }, (_, index) => row(String(index))));

  await send();

  expect(sent).toHaveLength(MAX_SIGNALS);
});

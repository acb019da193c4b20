import { z } from 'zod';
import type { Store } from '../../../src/base/ports';
import { type Codec, createRecords, type Records, type StoredRecord } from '../../../src/base/runtime/record';
import { parseOrThrow } from '../../../src/base/shared/parse';
import { err, ok } from '../../../src/base/shared/result';
import { type FakeClock, fakeClock } from '../../support/fake-ports';
import {
  createMemoryStore,
  indexedAttributesOf,
  type MemoryStore,
  type StoreInterceptor,
} from '../../support/memory-store';

/** A minimal record: a number, with an event for each increment. */
export type Counted = { readonly type: 'counted'; readonly to: number };
export type StoredCounter = StoredRecord<number, Counted>;

const LIMIT = 1_000;

const row = z.object({
  version: z.number(),
  data: z.object({
    id: z.string(),
    sequence: z.number(),
    state: z.number(),
    outbox: z.array(
      z.object({
        sequence: z.number(),
        at: z.number(),
        correlation: z.string(),
        event: z.object({ type: z.literal('counted'), to: z.number() }),
      }),
    ),
    commands: z.array(z.string()),
  }),
});

const codec: Codec<number, Counted> = {
  entity: 'approval',
  parse(value) {
    const { version, data } = parseOrThrow(row, value, 'stored counter');
    return { ...data, version };
  },
  write: ({ version: _, ...data }) => ({
    ...indexedAttributesOf('approval'),
    owedSince: data.outbox[0]?.at ?? 0,
    data,
  }),
};

export type Counters = Records<number, Counted>;

/** `count(n)` emits n events at once and refuses to exceed the limit. */
export const count =
  (events = 1) =>
  (state: number) =>
    state + events > LIMIT
      ? err('too-high' as const)
      : ok({
          next: state + events,
          events: Array.from({ length: events }, (_, n) => ({ type: 'counted' as const, to: state + n + 1 })),
        });

export const command = (id: string) => ({ id, correlation: `c-${id}` });

export type CounterWorld = {
  readonly clock: FakeClock;
  readonly memory: MemoryStore;
  readonly counters: Counters;
  /** The same counters, with every store call passing through the interceptor. */
  through(around: StoreInterceptor): Counters;
};

export async function givenCounter(id = 'apr-1', events = 1): Promise<CounterWorld> {
  const clock = fakeClock();
  const memory = createMemoryStore({ clock });
  const on = (store: Store) => createRecords({ store, clock, codec });
  const counters = on(memory);
  const first = count(events)(0);
  if (first.ok) await counters.create(id, command('first'), first.value);
  return { clock, memory, counters, through: (around) => on(memory.through(around)) };
}

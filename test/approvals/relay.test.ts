import { expect, it } from 'vitest';
import { relayApproval } from '../../src/approvals/relay';
import { toEntry } from '../../src/base/runtime/audit';
import { createRelay } from '../../src/base/runtime/relay';
import { TransientError } from '../../src/base/shared/errors';
import { type Counters, command, count, givenCounter, type StoredCounter } from '../base/runtime/counters';
import { fakeLog } from '../support/fake-ports';

/** Relays the record, and returns the sequence numbers of each batch that it announced. */
async function relay(records: Counters, process = async (stored: StoredCounter) => stored): Promise<number[][]> {
  const batches: number[][] = [];
  const { announce } = createRelay({
    records,
    dispatchEvents: async (_, events) => void batches.push(events.map(({ sequence }) => sequence)),
    explain: ({ id }, entry) => toEntry(id, entry, 'ada'),
    log: fakeLog(),
  });
  await relayApproval({ load: records.load, process, announce }, 'apr-1');
  return batches;
}

it('processes the approval first, then announces the resulting events', async () => {
  const { counters, memory } = await givenCounter();

  const batches = await relay(counters, async (stored) => {
    await counters.change('apr-1', command('looked-up'), count(2), { current: stored });
    return (await counters.load('apr-1')) ?? stored;
  });

  expect(batches).toEqual([[1, 2, 3]]);
  expect(await counters.load('apr-1')).toMatchObject({ outbox: [], sequence: 3 });
  expect(memory.all('audit').size).toBe(3);
});

it('announces more events than fit into one commit', async () => {
  const { counters } = await givenCounter('apr-1', 45);

  expect((await relay(counters)).map(({ length }) => length)).toEqual([20, 20, 5]);
});

it('leaves all events in the outbox if processing fails', async () => {
  const { counters } = await givenCounter('apr-1', 2);

  await expect(relay(counters, () => Promise.reject(new TransientError('jira-503')))).rejects.toThrow(TransientError);

  expect((await counters.load('apr-1'))?.outbox).toHaveLength(2);
});

it('processes nothing if there are no outbox entries or waiting clicks', async () => {
  const { counters } = await givenCounter();
  await relay(counters);

  expect(await relay(counters, () => Promise.reject(new Error('processed')))).toEqual([]);
});

it('announces nothing if another run has done so meanwhile', async () => {
  const { counters } = await givenCounter();

  const batches = await relay(counters, async (stored) => {
    await relay(counters);
    return (await counters.load('apr-1')) ?? stored;
  });

  expect(batches).toEqual([]);
});

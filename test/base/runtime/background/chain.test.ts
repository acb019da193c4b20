import { expect, it } from 'vitest';
import type { TaskQueue } from '../../../../src/base/ports';
import { runChainStep } from '../../../../src/base/runtime/background/chain';
import { retentionTask } from '../../../../src/features/retention/tasks';
import { brokenQueue, fakeClock, fakeLog, fakeQueue, START } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';

/** The chain `first` has queued its second step, which is due now. */
async function givenChain() {
  const [clock, queue] = [fakeClock(), fakeQueue()];
  const store = createMemoryStore({ clock });
  const run = (id: string, queuedAt?: number, through: TaskQueue = queue) =>
    runChainStep({ store, clock, queue: through, log: fakeLog() }, { kind: 'test', id, queuedAt }, async () => ({
      task: (at) => retentionTask.of({ type: 'retention', from: 0, queuedAt: at }),
      pauseSeconds: 10,
    }));
  await run('first');
  queue.tasks.shift();
  clock.advance(10_000);
  return { run, delays: () => queue.tasks.map(({ delaySeconds }) => delaySeconds) };
}

it.each([
  ['has already run', START],
  ['was replaced by a new beginning', undefined],
])('drops a step that %s', async (_, before) => {
  const { run, delays } = await givenChain();
  await run('first', before);
  await run('first', START);
  expect(delays()).toEqual([10]);
});

it('repeats a step that could not queue the next one', async () => {
  const { run, delays } = await givenChain();
  await expect(run('first', START, brokenQueue(new Error('full')))).rejects.toThrow('full');
  await run('first', START);
  expect(delays()).toEqual([10]);
});

it('lets chains of one kind take turns', async () => {
  const { run, delays } = await givenChain();
  for (const chain of ['second', 'third', 'fourth']) await run(chain);
  expect(delays()).toEqual([10, 20, 30]);
});

import { expect, it } from 'vitest';
import { forgetKeptTask, queueKeptTask, queueOverdueTasks } from '../../../../src/base/runtime/background/kept-tasks';
import { HOUR_MS } from '../../../../src/base/shared/durations';
import { relinkedTask } from '../../../../src/site/people/tasks';
import { fakeClock, fakeLog, fakeQueue } from '../../../support/fake-ports';
import { createMemoryStore } from '../../../support/memory-store';

const TASK = relinkedTask.of({ type: 'relinked', relinked: ['ada'] });

function givenPorts() {
  const clock = fakeClock();
  return { clock, queue: fakeQueue(), log: fakeLog(), store: createMemoryStore({ clock, lagMs: 5_000 }) };
}

it('queues an overdue task once, although the job runs twice and another row is unreadable', async () => {
  const ports = givenPorts();
  ports.store.seed('lease', 'kept-task:0', { version: 1, data: { v: 2 } });
  await queueKeptTask(ports, TASK);
  ports.clock.advance(HOUR_MS);

  await Promise.all([queueOverdueTasks(ports), queueOverdueTasks(ports)]);

  const [lost, ...repeated] = ports.queue.tasks.map(({ task }) => task);
  expect(repeated).toEqual([lost]);
});

it('leaves a task alone while it waits for its delay', async () => {
  const ports = givenPorts();
  await queueKeptTask(ports, TASK, 900);
  ports.clock.advance(900_000);

  await queueOverdueTasks(ports);

  expect(ports.queue.tasks).toHaveLength(1);
});

it('doesn’t bring back a finished task that the index still lists', async () => {
  const ports = givenPorts();
  await queueKeptTask(ports, TASK);
  ports.clock.advance(HOUR_MS);
  await forgetKeptTask(ports.store, ports.queue.tasks.shift()?.task);

  await queueOverdueTasks(ports);

  expect([ports.queue.tasks, ports.store.all('lease').size]).toEqual([[], 0]);
});

it('gives up on a task after three repeats, and deletes it within two days', async () => {
  const ports = givenPorts();
  await queueKeptTask(ports, TASK);

  for (let hour = 0; hour < 48; hour += 1) {
    ports.clock.advance(HOUR_MS);
    await queueOverdueTasks(ports);
  }

  expect(ports.log.events()).toEqual([...Array(3).fill('task-queued-again'), 'task-given-up']);
  expect([ports.queue.tasks.length, ports.store.all('lease').size]).toEqual([4, 0]);
});

it('queues a task that can’t be stored', async () => {
  const ports = givenPorts();

  await queueKeptTask({ ...ports, store: ports.store.through(() => Promise.reject(new Error('busy'))) }, TASK);

  expect([ports.queue.tasks.length, ports.log.events()]).toEqual([1, ['task-not-kept']]);
});

it('costs an idle site one query', async () => {
  const ports = givenPorts();
  const calls: string[] = [];
  const store = ports.store.through(async ({ operation }, effect) => {
    calls.push(operation);
    return effect();
  });

  await queueOverdueTasks({ ...ports, store });

  expect(calls).toEqual(['query']);
});

import { globSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { z } from 'zod';
import { upgradeDeliveryTask, upgradeTask } from '../../src/app/upgrade-task';
import { queuedCommand } from '../../src/approvals/slack/commands';
import { swapAnswer } from '../../src/assignments/schema/schedule-schema';
import { queuedCommandSchema } from '../../src/assignments/slack/queued-commands';
import { asRecord } from '../../src/base/shared/parse';
import { deliveryTask } from '../../src/messaging/delivery/tasks';
import { givenApp } from '../support/given-app';
import { pendingApproval } from '../support/running-approvals';
import { TASKS } from '../support/tasks';
import { readJsonLines } from './fixtures';

/**
 * Reads the queued and kept tasks of every file in this folder. `clicks.jsonl` has the released shapes of clicks and
 * planned messages that no stored site has in its queues. Never change its lines.
 */

const NOW = Date.UTC(2027, 0, 1);

const body = z.record(z.string(), z.unknown());
const storedTask = z.union([
  z.object({ queue: z.string(), task: body }),
  z
    .object({ key: z.string().startsWith('kept-task:'), value: z.object({ data: z.object({ task: body }) }) })
    .transform(({ value }) => ({ queue: 'commands', task: value.data.task })),
]);

const stored = globSync('*.jsonl', { cwd: import.meta.dirname })
  .flatMap((file) => readJsonLines(file, z.unknown()))
  .flatMap((line) => storedTask.safeParse(line).data ?? []);

const tasksIn = (...queues: readonly string[]) =>
  stored.filter(({ queue }) => queues.includes(queue)).map(({ task }) => task);

/** The task as its handler receives it. */
const read = (task: unknown) => TASKS.map(({ schema }) => schema.safeParse(upgradeTask(task, NOW)).data).find(Boolean);

/** What must arrive of a task: all of it, under today's names. */
function renamed(task: object): Record<string, unknown> {
  const text = JSON.stringify(task).replace('"approvalId"', '"record"').replaceAll('"approval-request"', '"request"');
  // Whether an edit was minor is read from the page's versions. The dispatcher reads `keptAs`.
  const { minor: _, keptAs: __, ...rest } = JSON.parse(text);
  return rest;
}

function readClick(task: unknown) {
  const received = read(task);
  if (received?.type === 'slack' && received.slack.type === 'command') return received.slack;
  throw new Error(`no handler takes the click ${JSON.stringify(task)}`);
}

function parseCommand(record: string, what: Record<string, unknown>): unknown {
  // This one starts another approval, so it is no command of its record.
  if (what.type === 'request-again') return what;
  if (record.startsWith('apr-')) return queuedCommand(pendingApproval(), what);
  return (record.startsWith('sch-') ? swapAnswer : queuedCommandSchema).parse(what);
}

const isClick = (task: Record<string, unknown>): boolean => asRecord(task.slack).type === 'command';

describe('a stored task', () => {
  it('reaches its handler whole', () => {
    const tasks = tasksIn('commands', 'daily').filter((task) => !isClick(task) && task.page === undefined);

    expect(tasks.length).toBeGreaterThan(1);
    for (const task of tasks) expect(read(task)).toMatchObject(renamed(task));
  });

  it('gives the engine its click, which keeps the time of its arrival if it has one', () => {
    const tasks = tasksIn('commands').filter(isClick);

    expect(tasks.length).toBeGreaterThan(1);
    for (const task of tasks) {
      const { what, ...expected } = asRecord(renamed(task).slack);
      const click = readClick(task);
      expect(click).toMatchObject({ receivedAt: NOW, ...expected });

      // Nothing reads a reminder's `admin`, which was always false.
      const queued = asRecord(JSON.parse(JSON.stringify(what).replace(',"admin":false', '')));
      const type = click.record.startsWith('apr-') && queued.type === 'reassign' ? 'reassign-in-slack' : queued.type;
      expect(parseCommand(click.record, click.what)).toMatchObject({ ...queued, type });
    }
  });

  it('gives delivery its record, rows, and planned messages', () => {
    const tasks = tasksIn('delivery');

    expect(tasks.filter(({ approvalId, planned }) => approvalId && planned)).not.toEqual([]);
    for (const task of tasks) expect(deliveryTask.parse(upgradeDeliveryTask(task))).toMatchObject(renamed(task));
  });

  it('is accepted by the relay', async () => {
    const { app } = givenApp();
    const tasks = tasksIn('relay');

    expect(tasks.length).toBeGreaterThan(1);
    for (const task of tasks) await expect(app.tasks.runRelay(task)).resolves.toBeUndefined();
  });
});

it('renames the reassignment of an approval, but not that of an assignment', () => {
  const clickOn = (record: string) => ({ slack: { type: 'command', record, what: { type: 'reassign' } } });

  expect([upgradeTask(clickOn('apr-1'), NOW), upgradeTask(clickOn('asg-1'), NOW)]).toMatchObject([
    { slack: { what: { type: 'reassign-in-slack' } } },
    { slack: { what: { type: 'reassign' } } },
  ]);
});

it.each([
  { type: 'review-assignments', ids: ['asg-1'], reads: true, page: { startedAt: 1, index: 0, unreadable: 0 } },
  { type: 'review-assignments', ids: ['asg-1'], reads: true, isBulk: true },
  { type: 'slack', slack: { type: 'list', team: 'T0LIGHT01', user: 'U0BEN0001' } },
])('drops an obsolete task without a fault or a retry: %j', async (task) => {
  const { app, log, queue } = givenApp();

  await app.tasks.runCommand(task);

  expect(upgradeTask(task, NOW)).toBeUndefined();
  expect([log.events(), queue.take('commands')]).toEqual([[], []]);
});

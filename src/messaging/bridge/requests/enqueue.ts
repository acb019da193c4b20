import type { Log } from '../../../base/ports';
import type { KeptTaskPorts } from '../../../base/runtime/background/kept-tasks';
import type { ClickedCopy } from '../../../base/runtime/submission';
import { taskBody } from '../../../base/runtime/task';
import { describeError } from '../../../base/shared/errors';
import type { SlackTask, slackTask } from './tasks';

export type Enqueue = (task: SlackTask, delaySeconds?: number) => Promise<void>;

export const createEnqueue =
  (ports: KeptTaskPorts): Enqueue =>
  async (task, delaySeconds) => {
    const body = taskBody<typeof slackTask>({ type: 'slack', slack: task });
    // The other tasks answer a person, who can ask again, and would be confused by an answer an hour later.
    const reportsChange = task.type === 'connection' || task.type === 'delegations';
    if (!reportsChange) return ports.queue.push('commands', body, delaySeconds);
    const { queueKeptTask } = await import('../../../base/runtime/background/kept-tasks');
    await queueKeptTask(ports, body, delaySeconds);
  };

/** The delay before each attempt. The first comes after any progress is shown. A response URL works for 30 minutes. */
export const COPY_SYNC_DELAY_SECONDS = [2, 30, 120, 600];

/**
 * Queues a task that updates a clicked message (the "copy") through its response URL, in case delivery can't update it.
 * `attempt` counts from 0. After the last one, nothing is queued.
 */
export async function queueCopySync(enqueue: Enqueue, copy: ClickedCopy, attempt = 0): Promise<void> {
  const delaySeconds = COPY_SYNC_DELAY_SECONDS[attempt];
  if (delaySeconds !== undefined) await enqueue({ ...copy, type: 'stranded-progress', looks: attempt }, delaySeconds);
}

/**
 * Queues follow-up work after a successful action. A failed follow-up must not make the action look as if it failed. If
 * the queue is full, the work runs immediately. If that fails too, the next App Home view or people lookup catches up.
 */
export type FollowUp = (
  task: Extract<SlackTask, { type: 'home' | 'list' | 'refusal' | 'delegations' | 'answer-refused' }>,
) => Promise<void>;

export function createFollowUp({
  log,
  enqueue,
  run,
}: {
  log: Log;
  enqueue: Enqueue;
  run: (task: SlackTask) => Promise<void>;
}): FollowUp {
  return async function followUp(task) {
    try {
      await enqueue(task);
    } catch (error) {
      log.warn('follow-up-not-queued', { task: task.type, ...describeError(error) });
      await run(task).catch((cause: unknown) =>
        log.warn('follow-up-lost', { task: task.type, ...describeError(cause) }),
      );
    }
  };
}

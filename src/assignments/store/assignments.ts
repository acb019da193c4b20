import type { Ports } from '../../base/ports';
import { createAlarm, INDEX_LAG_SECONDS } from '../../base/runtime/alarm';
import { queueKeptTask } from '../../base/runtime/background/kept-tasks';
import { createRecords } from '../../base/runtime/record';
import type { ClickedRow } from '../../base/runtime/submission';
import { describeError } from '../../base/shared/errors';
import { ok } from '../../base/shared/result';
import type { Notification } from '../../messaging/core/model';
import { ASSIGNMENT_PREFIX } from '../core/assignment';
import { noteRepair } from '../core/jira/repair';
import { begin } from '../core/transition';
import { assignmentCodec, type ReviewScope } from './store';
import { routingTask } from './tasks';

/** Gives access to the assignment records and wakes the router. */
export function createAssignments(ports: Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'correlation'>) {
  const { store, clock, queue, log, correlation } = ports;
  const records = createRecords({ store, clock, codec: assignmentCodec });
  const alarm = createAlarm(ports, routingTask, 'route');

  /** Ignores a failure to queue: the change is already stored, and the sweep or the daily check picks it up. */
  async function ignoreQueueFailure(push: Promise<void>): Promise<void> {
    try {
      await push;
    } catch (error) {
      log.warn('router-not-queued', describeError(error));
    }
  }

  const wakeRouter = (ids: readonly string[]): Promise<void> => ignoreQueueFailure(alarm.now(ids));

  /** Queues a router run that checks the stored clicks of these assignments, and has the `clicked` message redrawn. */
  const queueCheck = (ids: readonly string[], clicked?: ClickedRow): Promise<void> =>
    queue.push('commands', routingTask.of({ type: 'route', ids, clicked }));

  /**
   * Makes the router review open work after a pool, a schedule, a table or an absence has changed. With `reads`, it
   * reads the work items from Jira again.
   */
  const queueReview = (scope: ReviewScope, { reads }: { reads?: boolean } = {}): Promise<void> =>
    ignoreQueueFailure(
      queueKeptTask(
        ports,
        routingTask.of({ type: 'review-routing', scope, reads, changedAt: clock.now() }),
        INDEX_LAG_SECONDS,
      ),
    );

  /** Records an outdated Slack message as a repair, once regardless of retries. The sweep relays the event. */
  async function noteStaleMessage({ record, key, shown }: Notification): Promise<void> {
    if (!record.startsWith(ASSIGNMENT_PREFIX)) return;
    const commandId = { id: `${key}@${shown}`, correlation };
    await records.change(record, commandId, (state, now) => ok(noteRepair(begin(state, now), 'stale-message')));
  }

  return { wakeRouter, queueCheck, queueReview, noteStaleMessage, records, load: records.load };
}

export type Assignments = ReturnType<typeof createAssignments>;

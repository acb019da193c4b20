import { taskDelaySeconds } from '../base/ledger/judge';
import { runEach } from '../base/ledger/run-each';
import type { TaskHandler } from '../base/ledger/task';
import { describeError } from '../base/shared/errors';
import type { ProductListener } from '../features/module';
import type { KnownSubjectEvent } from '../site/subjects/core/model';
import { subjectTask } from '../site/subjects/product-event';
import type { ApprovalServices } from './services';
import { approversTask, upkeepTask } from './tasks';

/** The time budget for handling an event, well within Forge's 25-second limit. */
const EVENT_MS = 8_000;
/** Long enough for the per-minute rate limits to reset. */
const POSTPONED_SECONDS = 60;

export const handleTasks = ({ log, upkeep, changes }: ApprovalServices): readonly TaskHandler[] => [
  subjectTask.handledBy((event) => handleEvent(changes, event)),
  upkeepTask.handledBy((task) => runEach(log, 'upkeep', [task.upkeep].flat(), upkeep.run)),
  approversTask.handledBy(({ approvers }) => upkeep.refreshApprovers(approvers)),
];

/**
 * Handles an event inline, because queuing every event of a bulk change would fill the queue and block people's
 * decisions. An event that fails or takes too long is queued, since Forge gives tasks more time than events.
 */
export const listenToProducts =
  ({ clock, queue, log, changes }: ApprovalServices): ProductListener =>
  async (event) => ({
    refs: await changes.refsOf(event),
    async handle(rows) {
      if (!(await changes.isConcerned(event, rows))) return;
      if (event.type === 'project-deleted') return queue.push('commands', subjectTask.of(event));
      try {
        await handleEvent(changes, event, clock.now() + EVENT_MS);
      } catch (error) {
        log.warn('event-postponed', { eventType: event.type, ...describeError(error) });
        await queue.push(
          'commands',
          subjectTask.of(event),
          taskDelaySeconds(error, POSTPONED_SECONDS, { isBackground: true }),
        );
      }
    },
  });

function handleEvent(changes: ApprovalServices['changes'], event: KnownSubjectEvent, until?: number): Promise<void> {
  switch (event.type) {
    case 'subject-changed':
      return changes.onSubjectChanged(event, until);
    case 'subject-deleted':
      return changes.onSubjectDeleted(event.subject, event.dedupeKey);
    case 'project-deleted':
      return changes.onProjectDeleted(event.project);
  }
}

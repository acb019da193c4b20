import type { Ports } from '../../../base/ports';
import { inChunks } from '../../../base/shared/parallel';
import type { RouterStep } from '../../core/step';
import type { StoredAssignment } from '../../store/store';
import { routingTask } from '../../store/tasks';

type StoredStep = RouterStep & { readonly stored: StoredAssignment };

export const FIRST_LOOK_SECONDS = 5 * 60;
const LOOK_SECONDS = [FIRST_LOOK_SECONDS, 15 * 60];
const PER_TASK = 100;

/**
 * Rechecks work soon after it starts waiting, because a wake-up misses work that isn't indexed yet. The hourly review
 * covers all other lost wake-ups. Neither writes anything unless the work can move.
 */
export async function queueSecondLooks({ queue }: Pick<Ports, 'queue'>, steps: readonly StoredStep[]): Promise<void> {
  const lists = inChunks(
    PER_TASK,
    steps.filter(beginsToWait).map(({ stored }) => stored.id),
  );
  const tasks = lists.flatMap((ids) =>
    LOOK_SECONDS.map((delaySeconds) => ({
      task: routingTask.of({ type: 'review-assignments', ids: [...ids], tries: 0 }),
      delaySeconds,
    })),
  );
  if (tasks.length > 0) await queue.pushAll('commands', tasks);
}

const beginsToWait = ({ stored, transition }: StoredStep): boolean =>
  transition.next.search?.phase.type === 'waiting' && stored.state.search?.phase.type !== 'waiting';

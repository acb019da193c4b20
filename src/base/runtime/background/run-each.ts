import type { Log } from '../../ports';
import { describeError, OutOfTimeError, PausedError } from '../../shared/errors';
import { inParallelUpTo } from '../../shared/parallel';
import { PER_TASK } from '../sweep';

/**
 * Processes the records that the sweep grouped into one task. If one record fails, the others are still processed, and
 * the next sweep picks up the failed one again.
 */
export async function runEach<Id extends string>(
  log: Log,
  what: string,
  ids: readonly Id[],
  run: (id: Id) => Promise<void>,
): Promise<void> {
  await inParallelUpTo(PER_TASK, ids, async (id) => {
    try {
      await run(id);
    } catch (error) {
      const isExpected = error instanceof PausedError || error instanceof OutOfTimeError;
      (isExpected ? log.warn : log.error)('left-to-sweep', { what, id, ...describeError(error) });
    }
  });
}

import type { Clock } from '../../../base/ports';
import type { ReplyTarget } from '../../../base/runtime/submission';
import type { Instant } from '../../../base/shared/brand';
import { describeError } from '../../../base/shared/errors';
import { ok } from '../../../base/shared/result';
import type { ButtonCommand, ClickOutcome } from '../engine';
import type { Enqueue } from '../requests/enqueue';
import { withTimeout } from '../requests/timeout';
import type { Targets } from './target';

export type RunOrQueueDeps = { clock: Clock; correlation: string; loadLogger: Targets['loadLogger']; enqueue: Enqueue };

type ReceivedClick = {
  readonly commandId: string;
  readonly token: string;
  readonly receivedAt: Instant;
  readonly deadline: Instant;
  readonly to: ReplyTarget;
};

/** A queued task runs the command and answers. `not-stored` adds that storing the click failed or timed out. */
type QueuedOutcome = 'queued' | 'not-stored';

/** After two write conflicts, the command is queued so that the person isn't kept waiting. */
const INLINE_ATTEMPTS = 2;
/** How long a click that is past its deadline waits for the store. */
const LATE_WRITE_MS = 400;

/**
 * Runs a click's command now, queues it, or does both, so that Slack gets its response within three seconds. The
 * command's ID makes a second run harmless.
 */
export async function runOrQueue(
  { clock, correlation, loadLogger, enqueue }: RunOrQueueDeps,
  record: string,
  { what, run, isSlow }: ButtonCommand,
  { commandId, token, deadline, to, receivedAt }: ReceivedClick,
): Promise<ClickOutcome | QueuedOutcome> {
  const ids = { id: commandId, correlation };
  // `what` is the command as data, for the task. `run` executes the same command in this invocation.
  const queueTask = (): Promise<void> => enqueue({ type: 'command', record, command: ids, what, to, receivedAt });
  const tryToRunNow = (): Promise<ClickOutcome | undefined> =>
    run(ids, INLINE_ATTEMPTS, { receivedAt, answerTo: to }).catch(async (error: unknown) => {
      const log = await loadLogger(token);
      log.warn('click-not-inline', { record, ...describeError(error), ...ids });
      return undefined;
    });

  if (isSlow) {
    await queueTask();
    return 'queued';
  }

  if (clock.now() < deadline) {
    const outcome = await tryToRunNow();
    if (outcome !== undefined) return outcome;
    await queueTask();
    return 'not-stored';
  }

  // There is time for only one more round trip, so both calls run in parallel. Neither is abandoned if one fails.
  const calls = [withTimeout(LATE_WRITE_MS, tryToRunNow()), queueTask()] as const;
  await Promise.allSettled(calls);
  const [outcome] = await Promise.all(calls);
  return leaveAnswerToTask(outcome);
}

/**
 * For a command that was both run and queued. The task gives the answer, so this keeps only what the task can't find
 * out again: that this run replaced or undid an earlier click.
 */
function leaveAnswerToTask(outcome: ClickOutcome | undefined): ClickOutcome | QueuedOutcome {
  if (outcome === undefined) return 'not-stored';
  if (!outcome.ok) return 'queued';
  const { replaced, text, queueCheck } = outcome.value;
  const wasStored = queueCheck !== undefined;
  return ok({ replaced, text: wasStored ? text : undefined });
}

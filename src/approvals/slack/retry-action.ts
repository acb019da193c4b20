import * as z from 'zod/mini';
import { toAccountId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { err, ok } from '../../base/shared/result';
import type { ClickOutcome } from '../../messaging/bridge/engine';
import type { Approval } from '../core/model';
import { type RetryDeps, retryFailedAction } from '../history/retry-action';

const command = z.object({
  by: z.pipe(z.string(), z.transform(toAccountId)),
  index: z.number(),
  hasFailed: z.optional(z.boolean()),
});

const ANSWERS = {
  done: 'This is already done.',
  running: 'Baton is already trying again.',
  queued: 'Baton is trying again, and will tell you if it fails.',
};

/** Answers a click on "Try again". */
export async function retryAction(deps: RetryDeps, approval: Approval, queued: unknown): Promise<ClickOutcome> {
  const tried = await retryFailedAction(deps, approval, readOrThrow(command, queued, 'command to retry an action'));
  return tried.ok
    ? ok({ text: () => ANSWERS[tried.value] })
    : err({ code: tried.error.code, text: () => tried.error.text, forEveryone: false });
}

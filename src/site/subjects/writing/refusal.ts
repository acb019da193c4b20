import { PermanentError, TransientError } from '../../../base/shared/errors';
import { sentences } from '../core/writes/obstacle-words';
import { dependsOnStatus, isObstacle } from '../core/writes/obstacles';
import type { ActionOutcome } from '../core/writes/transition-names';
import type { Diagnose, Diagnosis, Write } from '../core/writes/write';

/** Both products answer a write that they don't allow with any of these, so the status alone names no cause. */
const REFUSED = /^(jira|confluence)-40[034]$/;

/**
 * Handles the error of a failed write. A refusal is thrown again with its obstacle as the code, if one is found. It
 * returns only if the subject shows the change anyway, as after an earlier attempt that landed late.
 */
export async function explainRefusal(
  diagnose: Diagnose,
  write: Write,
  error: unknown,
  outcome?: ActionOutcome,
): Promise<void> {
  if (!(error instanceof PermanentError) || error.code === 'subject-gone') throw error;
  const isOwnFinding = isObstacle(error.code);
  if (!isOwnFinding && !REFUSED.test(error.code)) throw error;

  const diagnosis = await diagnoseOrThrow(() => diagnose(write, { wasRefused: true, outcome }), error);
  const { obstacle, isApplied } = diagnosis;
  if (isApplied) return;
  if (obstacle !== undefined)
    throw new PermanentError(obstacle, { cause: error, explanation: explanationOf(diagnosis, error) });
  // Confluence also answers 404 to a comment that it doesn't allow, and the diagnosis has just opened the page.
  if (write.type === 'comment' && error.code === 'confluence-404')
    throw new PermanentError('confluence-403', { cause: error });
  // The work item has changed between the two reads, and nothing was written yet.
  throw isOwnFinding ? new TransientError('obstacle-gone') : error;
}

/**
 * If a product doesn't respond, the write is tried again later, so that no one is told a wrong cause. A 403 isn't
 * repeated: its own text is vague, but true.
 */
async function diagnoseOrThrow(diagnose: () => Promise<Diagnosis>, refusal: PermanentError): Promise<Diagnosis> {
  try {
    return await diagnose();
  } catch (error) {
    throw error instanceof TransientError && !refusal.code.endsWith('-403') ? error : refusal;
  }
}

function explanationOf({ obstacle, status, details }: Diagnosis, refusal: PermanentError): string | undefined {
  // People read this later, when the work item may have another status.
  const namesStatus = obstacle !== undefined && dependsOnStatus(obstacle) && status !== undefined;
  const statusText = namesStatus ? `The status was ${status}.` : undefined;
  return sentences(statusText, details, quote(refusal)) || undefined;
}

function quote({ code, explanation }: PermanentError): string | undefined {
  // A 404 says that the subject doesn't exist, which the diagnosis knows better.
  if (!explanation || code.endsWith('-404')) return undefined;
  return `${code.startsWith('jira') ? 'Jira' : 'Confluence'} said: “${explanation}”`;
}

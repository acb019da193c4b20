import * as z from 'zod/mini';
import { describeError } from '../shared/errors';
import { parseOrThrow } from '../shared/parse';
import { openInvocation } from './invocation';

/** `modifiedFields` holds the edits of the transition screen. */
const request = z.object({
  issue: z.object({ key: z.string() }),
  configuration: z.unknown(),
  transition: z.optional(z.object({ modifiedFields: z.nullish(z.record(z.string(), z.unknown())) })),
});

/**
 * A workflow validator. If the check fails, the transition is blocked with an explanation.
 * https://developer.atlassian.com/platform/forge/manifest-reference/modules/jira-workflow-validator/
 */
export async function approvalGate(payload: unknown) {
  const { app, log, correlation } = openInvocation();
  try {
    const { issue, configuration, transition } = parseOrThrow(request, payload, 'transition');
    const { gate } = await app.integrations();
    return await gate(issue.key, configuration, transition?.modifiedFields ?? {});
  } catch (error) {
    log.error('gate-failed', describeError(error));
    const errorMessage = `Baton could not check the approval. Try again. If it keeps happening, give an admin this reference: ${correlation}`;
    return { result: false, errorMessage };
  }
}

import * as z from 'zod/mini';
import type { App } from '../app';
import { toAccountId } from '../base/shared/brand';
import { describeError, PausedError } from '../base/shared/errors';
import { failureText } from '../base/shared/known-states';
import { clockTimeInUtc, pausedUntilText } from '../base/shared/pause';
import { openInvocation } from './invocation';

/** The owner of the connection that the rule uses. */
const context = z.object({ principal: z.object({ accountId: z.pipe(z.string(), z.transform(toAccountId)) }) });

type Action = keyof Awaited<ReturnType<App['integrations']>>['automation'];

/**
 * Actions for Atlassian Automation. An error stops the rule and notifies its owner.
 * https://developer.atlassian.com/platform/forge/manifest-reference/modules/automation-action/
 */
const runAction = (name: Action) => async (payload: unknown, given: unknown) => {
  const caller = context.safeParse(given).data?.principal.accountId;
  const { app, log, correlation } = openInvocation({ caller });
  try {
    const { automation } = await app.integrations();
    return await automation[name](payload, caller);
  } catch (error) {
    if (error instanceof PausedError)
      return { errors: [{ message: `${pausedUntilText(clockTimeInUtc(error.until))} Run the rule again then.` }] };
    log.error('action-failed', describeError(error));
    return { errors: [{ message: failureText(error, 'Run the rule again.', correlation) }] };
  }
};

export const startApprovalAction = runAction('start');
export const cancelApprovalAction = runAction('cancel');
export const readApprovalAction = runAction('read');
export const routeWorkItemAction = runAction('route');

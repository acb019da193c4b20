import type { Notification } from '../../messaging/core/model';
import { startsWithEmail } from '../../messaging/core/next-action';

/** Says what a pending row waits for, if it has stored no reason. Undefined for any other row. */
export function waitingCauseOf(row: Notification): string | undefined {
  const { kind, progress, claim, attempts, recipient, slack } = row;
  if (progress.status !== 'pending' || claim !== undefined) return undefined;
  if (kind === 'webhook')
    return 'The event waits for its turn. If its webhook is paused or failing, API and webhooks says so.';
  if (attempts > 0) return 'The last attempt failed. Health says if a service is down.';
  if (slack !== undefined)
    return 'The message waits for its turn in Slack. Health says if Slack keeps asking Baton to wait.';
  if (recipient !== undefined && !startsWithEmail(row))
    return 'Baton is still looking this person up in Slack. Health says if Jira or Slack isn’t responding.';
  return 'Baton hasn’t made its first attempt yet.';
}

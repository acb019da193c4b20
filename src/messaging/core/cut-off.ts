import type { Instant, SlackTeamId } from '../../base/shared/brand';
import type { SlackPair } from '../../site/people/core/model';
import { TOLD_IN_CHANNEL } from './channel/membership';
import { hasReachedReader, type Notification, type Reason, SLACK_COPY } from './model';
import { readsFromOutside } from './stored-access';

/**
 * Buttons in a workspace that was removed or has lost its access decide nothing. So a person who was asked only there is
 * asked again: their row starts over, and keeps its old message in `stranded` until it has a new one.
 */

export const WORKSPACE_GONE: Reason = 'workspace-gone';

/** Whether the reader can still respond, and was asked in a workspace that is gone. */
export function isCutOff(row: Notification, isGone: (team: SlackTeamId) => boolean): boolean {
  const { asks, kind, topic, slack, progress } = row;
  if (!asks || slack?.user === undefined || !isGone(slack.team)) return false;
  // Each of these only repeats or points to requests, which have rows of their own.
  if (kind === 'reminder' || kind === 'list' || topic === SLACK_COPY) return false;
  switch (progress.status) {
    case 'sent':
    case 'updated':
    case 'dead':
      return hasReachedReader(row);
    case 'suppressed':
      return progress.reason === TOLD_IN_CHANNEL;
    // The first will find its own way, and the second has an email.
    case 'pending':
    case 'fallen-back':
      return false;
  }
}

/** Such a reader may have the request by email too. Only the copy's own row says whether they do. */
export const mayHaveEmailCopy = (row: Notification): boolean => row.route === 'both' || readsFromOutside(row);

/** Starts a cut-off row over, so that delivery looks for its reader again. */
export function markCutOff(row: Notification, at: Instant): Notification {
  const { slack, list, listedIn, waitsFor: _, waitingSince: __, goesAlone: ___, listTries: ____, ...rest } = row;
  if (slack?.user === undefined) return row;
  const unsent: Notification = {
    ...rest,
    progress: { status: 'pending' },
    attempts: 0,
    retryAt: at,
    redraw: undefined,
    redrawAt: undefined,
    digest: undefined,
  };
  const wasAskedInChannel = row.progress.status === 'suppressed';
  if (wasAskedInChannel) return { ...unsent, directly: WORKSPACE_GONE };
  // A `shown` of 0 forces an update, which takes the place of the redraw.
  return { ...unsent, stranded: { slack, list, listedIn, shown: row.redraw === undefined ? row.shown : 0 } };
}

/**
 * Makes the old message the row's own again, so that it works and is updated once its workspace is back. With `sent`,
 * no new message was needed after all.
 */
export function restoreOldMessage({ stranded, ...row }: Notification, status: 'sent' | 'fallen-back'): Notification {
  if (stranded === undefined) return row;
  const { slack, list, listedIn, shown } = stranded;
  const progress = status === 'sent' ? { status } : { status, reason: WORKSPACE_GONE };
  return { ...row, slack, list, listedIn, shown, progress, digest: undefined, waitsFor: undefined, retryAt: 0 };
}

/** Whether the old message went to this very user, whose workspace is then back. */
export const hasOldMessageTo = ({ stranded }: Notification, { team, user }: SlackPair): boolean =>
  stranded?.slack.team === team && stranded.slack.user === user;

/** A row has only one message in Slack. Once that is in another workspace, the old one counts as lost. */
export function dropOldMessage({ stranded, ...row }: Notification): Notification {
  const posted = stranded?.slack.posted;
  return posted === undefined ? row : { ...row, lost: [...(row.lost ?? []), posted] };
}

/** Whether no other route has reached the reader, so that only the return of their workspace can help. */
export const hasOnlyOldMessage = ({ stranded, progress }: Notification): boolean =>
  stranded !== undefined && progress.status === 'dead';

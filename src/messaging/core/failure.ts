import { list } from '../../base/shared/format';
import type { Person } from '../../site/people/core/model';
import { type FailureDetails, hasFailed, type Notification, type Reason, SLACK_COPY } from './model';

/** Whether the row was its reader's only message. A failed copy doesn't matter, because the original has its own row. */
export const isMissed = (row: Notification): boolean => hasFailed(row) && !row.isCopy && row.topic !== SLACK_COPY;

/** Whether the row is an action, a comment or a property that couldn't be written. */
export const isFailedChange = (row: Notification): boolean => hasFailed(row) && row.recipient === undefined;

/** Whether the reader has to respond, and no route has reached them. */
export const isMissedRequest = (row: Notification): boolean => row.asks && isMissed(row);

export function detailsOf({
  round,
  recipient,
  progress,
  waitsFor,
  mailRefused,
  explanation,
}: Notification): FailureDetails {
  const reason = progress.status === 'dead' ? progress.reason : (waitsFor ?? '');
  const fallback = 'fallback' in progress ? progress.fallback : undefined;
  return { round, recipient, reason, fallback: fallback ?? mailRefused, explanation };
}

const DISCONNECTED_PREFIX = 'disconnected:';

/**
 * Lists the disconnected workspaces in the reason, because a person who wasn't found elsewhere may be in one of them.
 */
export function withDisconnectedReason(person: Person | undefined, names: readonly string[] = []): Person | undefined {
  if (names.length === 0 || person?.slack.type !== 'none' || person.slack.reason !== 'no-slack-user') return person;
  return { ...person, slack: { type: 'none', reason: `${DISCONNECTED_PREFIX}${list(names, { conjunction: 'or' })}` } };
}

export const disconnectedText = (reason: Reason): string | undefined =>
  reason.startsWith(DISCONNECTED_PREFIX)
    ? `Baton was disconnected from ${reason.slice(DISCONNECTED_PREFIX.length)}, and found this person in no other Slack workspace. Connect it again in Baton’s settings, under Slack and email.`
    : undefined;

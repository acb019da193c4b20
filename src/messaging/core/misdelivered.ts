import type { Instant } from '../../base/shared/brand';
import { requireDirectMessage, TOLD_IN_CHANNEL } from './channel/membership';
import type { DirectMessage, Notification, Reason } from './model';

/** The reason for a direct message to a person who was linked to another Slack user after a channel asked them. */
export const LINKED_SINCE: Reason = 'linked-since';

/**
 * Marks a request that went to the wrong Slack user. That message is retracted first, and then the right reader gets a
 * new one. If nothing has been posted yet, the row is unchanged, because the reader is looked up again before posting.
 */
export function markMisdelivered(row: Notification, at: Instant): Notification {
  const { slack, progress } = row;
  if (slack?.user === undefined || row.misdelivered === true) return row;
  if (progress.status === 'suppressed' && progress.reason === TOLD_IN_CHANNEL) {
    return requireDirectMessage(row, LINKED_SINCE, at);
  }
  const isLineOfList = row.list?.posted && (progress.status === 'sent' || progress.status === 'updated');
  if (isLineOfList) {
    // A line has no message of its own to retract. With `listTries`, it waits for others to form a new list.
    const unlisted = { ...row, slack: undefined, list: undefined, listedIn: undefined };
    return { ...unlisted, listTries: 1, retryAt: at, progress: { status: 'pending' } };
  }
  return slack.posted === undefined ? row : { ...row, misdelivered: true, attempts: 0, retryAt: at };
}

/**
 * Records that the wrong user's message was retracted or cannot be changed, by moving it from `slack` to `former`. The
 * reader gets a new message, unless they already got an email.
 */
export function markRetracted(row: Notification): Notification {
  const { claim: _, misdelivered: __, slack, former = [], ...rest } = row;
  const retracted = slack?.user === undefined ? former : [...former, slack];
  const wasEmailed = rest.progress.status === 'fallen-back';
  // A delivered row is updated while `shown` is below `wanted`, so making them equal leaves nothing to do.
  const nextState = wasEmailed ? { shown: rest.wanted } : { progress: { status: 'pending' } as const, shown: 0 };
  return { ...rest, ...nextState, former: retracted, attempts: 0, retryAt: 0 };
}

/** If a retracted message went to the right user after all, restores that message instead of sending a new one. */
export function restoreRetracted(row: Notification, { team, user }: DirectMessage): Notification | undefined {
  const { former = [] } = row;
  const restored = former.find((message) => message.team === team && message.user === user);
  if (restored === undefined) return undefined;
  const others = former.filter((message) => message !== restored);
  return { ...row, slack: restored, former: others, progress: { status: 'sent' }, shown: 0 };
}

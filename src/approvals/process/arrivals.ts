import { type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { range } from '../../base/shared/range';
import { arrivalOf, mentionsRecipientOf } from '../../messaging/core/arrival';
import { channelRequestKey, emailCopyKey, reminderKey, requestKey, slackCopyKey } from '../../messaging/core/keys';
import type { Notification, PlannedNotification } from '../../messaging/core/model';
import { MAX_REMINDERS, requestRoundOf } from '../../messaging/core/replaced';
import { type NotificationStore, notificationKey } from '../../messaging/delivery/store';
import type { Approval } from '../core/model';
import { isUndecided, readersOf, roundOf } from '../core/steps/steps';

/**
 * When this round's request first reached each undecided approver or delegate of a step. Omits those who haven't
 * received it. A deadline that approves needs this, because silence counts only if a person had time to object.
 */
export async function loadArrivals(
  notifications: Pick<NotificationStore, 'loadAll'>,
  approval: Approval,
  index: number,
): Promise<ReadonlyMap<PersonId, Instant>> {
  const step = approval.steps[index];
  if (step?.status !== 'open') return new Map();

  const undecided = readersOf({ approvers: step.approvers.filter(isUndecided) });
  const readers = [...readersOf(step)].flatMap(([recipient, round]) =>
    undecided.has(recipient) ? [{ recipient, round }] : [],
  );
  const possibleMessages = [
    ...range(0, roundOf(step)).map((round) => channelRequestKey({ step: index, round })),
    ...readers.flatMap((reader) => messagesTo(reader, index, step.reminders)),
  ];
  const rows = await notifications.loadAll(possibleMessages.map((message) => notificationKey(approval.id, message)));

  // A request also reaches a person through a channel post that mentions them, in the same round or a later one.
  const channelPosts = rows.filter(({ kind }) => kind === 'channel-request');
  const mentionsOf = (row: Notification) =>
    row.kind === 'request'
      ? channelPosts.filter((post) => post.round >= row.round && mentionsRecipientOf(post, row))
      : [];
  const arrivals = readers.flatMap(({ recipient, round }) => {
    const times = rows
      .filter((row) => row.recipient === recipient && requestRoundOf(row) === round)
      .flatMap((row) => [row, ...mentionsOf(row)])
      .flatMap((row) => arrivalOf(row) ?? []);
    return times.length === 0 ? [] : [[recipient, Math.min(...times)] as const];
  });
  return new Map(arrivals);
}

type Reader = { readonly recipient: PersonId; readonly round: number };

/** The request, the copy sent over the other route, and the latest reminders. */
function messagesTo({ recipient, round }: Reader, step: number, reminders: number): readonly PlannedNotification[] {
  const request = requestKey({ step, recipient, round });
  const numbers = range(Math.max(1, reminders - MAX_REMINDERS + 1), reminders);
  return [
    request,
    isExternal(recipient) ? slackCopyKey(request) : emailCopyKey(request),
    ...numbers.map((number) => reminderKey({ step, recipient, number })),
  ];
}

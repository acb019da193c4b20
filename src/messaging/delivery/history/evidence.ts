import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { EntityWrite } from '../../../base/ports';
import { type AuditEntry, toAuditWrite } from '../../../base/runtime/audit';
import { keyPart } from '../../../base/runtime/document';
import { toPersonId } from '../../../base/shared/brand';
import { TOLD_IN_CHANNEL } from '../../core/channel/membership';
import { WORKSPACE_GONE } from '../../core/cut-off';
import { type Kind, NOT_ASKED, type Notification, type Reason } from '../../core/model';
import { NOT_SEEN, startsWithEmail } from '../../core/next-action';

/**
 * The rows of notifications are deleted after a while, but the audit log must still show who was notified, and how. So
 * each message is summarized in an audit entry, its evidence.
 */

const MESSAGE_KINDS = ['request', 'channel-request', 'channel-outcome', 'reminder', 'notice'] as const satisfies Kind[];

/** Whether and how one message was sent. Contains no subject content or Slack user. */
const evidence = z.object({
  type: z.enum(['message.sent', 'message.suppressed', 'message.failed', 'message.unconfirmed', 'message.pending']),
  /** The record that the message is about. */
  of: z.string(),
  kind: z.enum(MESSAGE_KINDS),
  topic: z.optional(z.string()),
  step: z.number(),
  round: z.number(),
  to: z.optional(z.pipe(z.string(), z.transform(toPersonId))),
  channel: z.optional(z.string()),
  ways: z.array(z.enum(['direct', 'channel', 'email', 'mention'])),
  /** Why each route was abandoned, in the order they were tried. */
  reasons: z.array(z.string()),
  sentAt: z.optional(z.number()),
  /** Set if it went both to Slack and by email. `sentAt` is then the time of the email. */
  postedAt: z.optional(z.number()),
  /** Set if the message was a list of this many records. */
  listSize: z.optional(z.number()),
  hidden: z.optional(z.literal(true)),
});
export type Evidence = z.output<typeof evidence>;
type DeliveryMethod = Evidence['ways'][number];

export const evidenceIn = ({ event }: AuditEntry): Evidence | undefined =>
  event.type.startsWith('message.') ? evidence.safeParse(event).data : undefined;

export const evidencePrefix = (record: string): string => `told-${record}:`;

/**
 * The audit entry for a message, or undefined if the row isn't a message. It is dated like the row, so it has the same
 * place in an export before and after the row is deleted.
 */
export function toEvidenceEntry(row: Notification): AuditEntry | undefined {
  const { record, step, round, topic, recipient, createdAt } = row;
  const kind = MESSAGE_KINDS.find((messageKind) => messageKind === row.kind);
  if (kind === undefined) return undefined;
  const ways = deliveryMethodsOf(row);
  const reasons = reasonsOf(row);
  const event: Evidence = {
    type: resultOf(row, ways, reasons),
    of: record,
    // A row that says why a person wasn't asked appears as a request that wasn't sent.
    ...(topic === NOT_ASKED ? { kind: 'request' } : { kind, topic }),
    step,
    round,
    to: recipient,
    channel: row.slack?.channel?.name,
    ways,
    reasons,
    sentAt: row.sent?.at,
    postedAt: wasEmailed(row) && wasInSlack(row) ? postTimeOf(row) : undefined,
    listSize: row.list?.size,
    hidden: row.hidden,
  };
  // The row's own key hashes the recipient, which would identify them after erasure. Erasure replaces a plain ID.
  const digest = createHash('sha256').update(JSON.stringify([kind, step, round, topic, row.isCopy, createdAt]));
  return {
    record: `${evidencePrefix(record)}${digest.digest('hex').slice(0, 16)}:${keyPart(recipient ?? 'channel')}`,
    sequence: 1,
    at: createdAt,
    actor: 'system',
    list: 'message',
    correlation: row.cause?.correlation ?? 'unknown',
    event,
  };
}

/**
 * Commit this before deleting the row. Repeating it writes the same entry. Waiting until then saves a write for each
 * send and update, but means that a notification must never get a time to live.
 */
export function toEvidenceWrite(row: Notification): EntityWrite | undefined {
  const entry = toEvidenceEntry(row);
  return entry && toAuditWrite(entry);
}

function deliveryMethodsOf(row: Notification): DeliveryMethod[] {
  const { progress, recipient } = row;
  if (progress.status === 'suppressed' && progress.reason === TOLD_IN_CHANNEL) return ['channel'];
  const methods: DeliveryMethod[] = row.directly === WORKSPACE_GONE ? ['channel'] : [];
  if (wasInSlack(row)) methods.push(recipient === undefined ? 'channel' : 'direct');
  if (wasEmailed(row)) methods.push(row.sent?.isMention ? 'mention' : 'email');
  return methods;
}

/** Whether Slack confirmed a post: the row's own message, its list, or a message that can't be updated any more. */
const hasConfirmedPost = ({ slack, list, lost, stranded }: Notification): boolean =>
  (slack?.posted ?? list?.posted ?? lost ?? stranded) !== undefined;

/** When the first message was posted. Its ID in Slack is that time, in seconds. */
function postTimeOf({ slack, list, lost }: Notification): number | undefined {
  const seconds = Number((lost?.[0] ?? slack?.posted ?? list?.posted)?.ts);
  return Number.isFinite(seconds) ? Math.round(seconds * 1_000) : undefined;
}

const isSent = ({ progress }: Notification): boolean => progress.status === 'sent' || progress.status === 'updated';

/** A message sent to the wrong Slack user never reached its recipient. */
const wasInSlack = (row: Notification): boolean =>
  !row.misdelivered && (hasConfirmedPost(row) || (isSent(row) && !startsWithEmail(row)));

const wasEmailed = (row: Notification): boolean =>
  row.recipient !== undefined && (row.progress.status === 'fallen-back' || (isSent(row) && startsWithEmail(row)));

function reasonsOf(row: Notification): Reason[] {
  const { progress, directly: whyNotInChannel, mailRefused: whyNotByEmail } = row;
  const reasons = [whyNotInChannel, whyNotByEmail];
  // Once a message is in Slack, a failure concerns only its updates.
  const isAboutUpdate = progress.status !== 'fallen-back' && hasConfirmedPost(row);
  if (!isAboutUpdate) {
    if ('fallback' in progress) reasons.push(progress.fallback);
    if ('reason' in progress) reasons.push(progress.reason);
  }
  return [...new Set(reasons)].filter((reason) => reason !== undefined).filter((reason) => reason !== TOLD_IN_CHANNEL);
}

function resultOf(
  { progress, unanswered, misdelivered }: Notification,
  ways: DeliveryMethod[],
  reasons: Reason[],
): Evidence['type'] {
  if (ways.length > 0) return 'message.sent';
  if (progress.status === 'pending' || misdelivered) return 'message.pending';
  const mayHaveArrived = unanswered || reasons.includes(NOT_SEEN) || reasons.includes('settled-while-sending');
  if (mayHaveArrived) return 'message.unconfirmed';
  // Only a channel request can be `fallen-back` here. That needn't be a failure: a rule may keep it out of the channel.
  return progress.status === 'suppressed' || progress.status === 'fallen-back'
    ? 'message.suppressed'
    : 'message.failed';
}

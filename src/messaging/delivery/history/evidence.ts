import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { type AuditEntry, toAuditWrite } from '../../../base/ledger/audit';
import { keyPart } from '../../../base/ledger/document';
import type { EntityWrite } from '../../../base/ports';
import { toPersonId } from '../../../base/shared/brand';
import { TOLD_IN_CHANNEL } from '../../core/channel';
import { type Kind, NOT_ASKED, type Notification, type Reason } from '../../core/model';
import { NOT_SEEN, startsWithEmail } from '../../core/next-action';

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
  const kind = MESSAGE_KINDS.find((each) => each === row.kind);
  if (kind === undefined) return undefined;
  const ways = deliveryMethodsOf(row);
  const reasons = reasonsOf(row);
  const event: Evidence = {
    type: resultOf(row, ways, reasons),
    of: record,
    ...(topic === NOT_ASKED ? { kind: 'request' } : { kind, topic }),
    step,
    round,
    to: recipient,
    channel: row.slack?.channel?.name,
    ways,
    reasons,
    sentAt: row.sent?.at,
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

/** Commit this before deleting the row. Repeating it writes the same entry. */
export function toEvidenceWrite(row: Notification): EntityWrite | undefined {
  const entry = toEvidenceEntry(row);
  return entry && toAuditWrite(entry);
}

function deliveryMethodsOf(row: Notification): DeliveryMethod[] {
  const { progress, recipient } = row;
  if (progress.status === 'suppressed' && progress.reason === TOLD_IN_CHANNEL) return ['channel'];
  const inSlack: DeliveryMethod[] = wasInSlack(row) ? [recipient === undefined ? 'channel' : 'direct'] : [];
  return wasEmailed(row) ? [...inSlack, row.sent?.isMention ? 'mention' : 'email'] : inSlack;
}

const isSent = ({ progress }: Notification): boolean => progress.status === 'sent' || progress.status === 'updated';

/** A message sent to the wrong Slack user never reached its recipient. */
const wasInSlack = (row: Notification): boolean =>
  !row.misdelivered &&
  ((row.slack?.posted ?? row.list?.posted ?? row.lost) !== undefined || (isSent(row) && !startsWithEmail(row)));

const wasEmailed = (row: Notification): boolean =>
  row.recipient !== undefined && (row.progress.status === 'fallen-back' || (isSent(row) && startsWithEmail(row)));

function reasonsOf({ progress, directly, mailRefused, slack, list, lost }: Notification): Reason[] {
  // Once a message is in Slack, a failure concerns only its updates.
  const isAboutUpdate = progress.status !== 'fallen-back' && (slack?.posted ?? list?.posted ?? lost) !== undefined;
  const own = [
    'fallback' in progress ? progress.fallback : undefined,
    'reason' in progress ? progress.reason : undefined,
  ];
  const all = [directly, mailRefused, ...(isAboutUpdate ? [] : own)];
  return [...new Set(all.flatMap((each) => (each === undefined || each === TOLD_IN_CHANNEL ? [] : [each])))];
}

function resultOf(
  { progress, unanswered, misdelivered }: Notification,
  ways: DeliveryMethod[],
  reasons: Reason[],
): Evidence['type'] {
  if (ways.length > 0) return 'message.sent';
  if (progress.status === 'pending' || misdelivered) return 'message.pending';
  if (unanswered || reasons.includes(NOT_SEEN) || reasons.includes('settled-while-sending'))
    return 'message.unconfirmed';
  // A channel request also falls back when a rule keeps it out of the channel.
  return progress.status === 'suppressed' || progress.status === 'fallen-back'
    ? 'message.suppressed'
    : 'message.failed';
}

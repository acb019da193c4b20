import { list } from '../../../base/shared/format';
import type { TextWithPeople } from '../../../base/shared/text/with-people';
import { formatUtc } from '../../../base/time/instant';
import { asDirect } from '../../../clients/slack/remedies';
import type { NotificationDetails, RecordHistory } from '../../../messaging/delivery/describe';
import { type Evidence, evidenceIn } from '../../../messaging/delivery/history/evidence';
import { PAST_REASONS } from '../../history/reasons';
import type { DescriberFor, Description } from '../engine';

const KINDS: Record<Evidence['kind'], string> = {
  request: 'Approval request',
  'channel-request': 'Approval request',
  'channel-outcome': 'Reply in the thread',
  reminder: 'Reminder',
  notice: 'Notice',
};
const WAYS: Record<Evidence['ways'][number], string> = {
  direct: 'by direct message',
  channel: 'in a channel',
  email: 'by email',
  mention: 'as a mention in a comment',
};
const RESULTS: Record<Evidence['type'], string> = {
  'message.sent': 'Sent',
  'message.suppressed': 'Not sent',
  'message.failed': 'Failed',
  'message.unconfirmed': 'Not confirmed',
  'message.pending': 'Not sent yet',
};
const SUBJECT_HIDDEN_NOTE = 'The message didn’t show the work item or page, because their access wasn’t confirmed.';

/**
 * Describes the audit entries of messages, with the same labels as the notification history. Such an entry holds
 * `Evidence`: whether and how the message was sent, without its content. Why Slack or email failed is worded for admins,
 * so `explainsFailures` is off for other readers.
 */
export const messageWords =
  (history: Pick<RecordHistory, 'describe'>, { explainsFailures = true } = {}): DescriberFor =>
  async (entries) => {
    const rows = entries.flatMap((entry) => {
      const evidence = evidenceIn(entry);
      if (evidence === undefined) return [];
      const reasons = explainsFailures || evidence.type === 'message.suppressed' ? evidence.reasons : [];
      return [{ ...evidence, reasons, key: entry.record, record: evidence.of, recipient: evidence.to, subjectKey: '' }];
    });
    const details = await history.describe(rows);
    const described = new Map(rows.map((row) => [row.key, describe(row, details.get(row.key))]));
    return ({ record }) => described.get(record);
  };

function describe(evidence: Evidence, details: NotificationDetails = {}): Description {
  const { type, kind, to, ways, reasons, sentAt, hidden } = evidence;
  const { on, label = KINDS[kind], topic } = details;
  // If there is a subject, `details.subject` may be its title, which the reader may not be allowed to see.
  const context = on === undefined ? details.subject : details.definitionName;
  const title = topic ? `${label}: ${topic}` : label;
  const what = `Message “${title}”${context ? ` (${context})` : ''}`;
  const result = `${RESULTS[type]} ${list(wayTextsOf(evidence))}`.trim();
  // Slack's error codes need other words for a direct message than for a channel. If a direct message arrived, the
  // reasons are about the channel that it replaced.
  const isAboutChannel = to === undefined || ways.includes('direct');
  const codes = isAboutChannel ? reasons : reasons.map(asDirect);
  const notes = [...codes.map(PAST_REASONS.reason), ...(hidden && ways.length > 0 ? [SUBJECT_HIDDEN_NOTE] : [])];
  return {
    kind: 'message',
    on,
    text: [`${what} to `, readerOf(evidence), [`: ${result}.`, ...notes].join(' ')],
    delivery: { to, result, sentAt },
  };
}

/** A message that went both ways names each with its time, the earlier one first. */
function wayTextsOf({ ways, sentAt, postedAt }: Evidence): readonly string[] {
  if (sentAt === undefined || postedAt === undefined) return ways.map((way) => WAYS[way]);
  return ways
    .map((way) => ({ way, at: way === 'direct' ? postedAt : sentAt }))
    .toSorted((one, other) => one.at - other.at)
    .map(({ way, at }) => (way === 'channel' ? WAYS[way] : `${WAYS[way]} on ${formatUtc(at)}`));
}

function readerOf({ to, channel }: Evidence): TextWithPeople[number] {
  if (to !== undefined) return { person: to };
  return channel === undefined ? 'the channel' : `#${channel}`;
}

import { list } from '../../../base/shared/format';
import { asDirect } from '../../../clients/slack/remedies';
import type { NotificationDetails, RecordHistory } from '../../../messaging/delivery/describe';
import { type Evidence, evidenceIn } from '../../../messaging/delivery/history/evidence';
import { REASONS } from '../../history/reasons';
import type { AuditText } from '../contract';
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
const HIDDEN = 'The message didn’t show the work item or page, because their access wasn’t confirmed.';

/** Describes messages using the same labels as the notification history. */
export const messageWords =
  (history: Pick<RecordHistory, 'describe'>): DescriberFor =>
  async (entries) => {
    const rows = entries.flatMap((entry) => {
      const found = evidenceIn(entry);
      return found ? [{ ...found, key: entry.record, record: found.of, recipient: found.to, subjectKey: '' }] : [];
    });
    const details = await history.describe(rows);
    const described = new Map(rows.map((row) => [row.key, describe(row, details.get(row.key))]));
    return ({ record }) => described.get(record);
  };

function describe(evidence: Evidence, about: NotificationDetails = {}): Description {
  const { type, kind, to, ways, reasons, sentAt, hidden } = evidence;
  const { on, label = KINDS[kind], topic } = about;
  // If there is a subject, `about.subject` may be its title, which the reader may not be allowed to see.
  const context = on === undefined ? about.subject : about.definitionName;
  const what = `Message “${topic ? `${label}: ${topic}` : label}”${context ? ` (${context})` : ''}`;
  const result = `${RESULTS[type]} ${list(ways.map((way) => WAYS[way]))}`.trim();
  // If a direct message arrived, the reasons are about the channel that it replaced.
  const codes = to === undefined || ways.includes('direct') ? reasons : reasons.map(asDirect);
  const notes = [...codes.map(REASONS.reason), ...(hidden && ways.length > 0 ? [HIDDEN] : [])];
  return {
    kind: 'message',
    on,
    text: [`${what} to `, readerOf(evidence), [`: ${result}.`, ...notes].join(' ')],
    delivery: { to, result, sentAt },
  };
}

function readerOf({ to, channel }: Evidence): AuditText[number] {
  if (to !== undefined) return { person: to };
  return channel === undefined ? 'the channel' : `#${channel}`;
}

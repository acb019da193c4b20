import { isExternal } from '../../base/shared/brand';
import { CLOSING_EMAIL, type Notification, type PlannedNotification } from '../../messaging/core/model';
import { readsFromOutside, type StoredAccess } from '../../messaging/core/stored-access';
import { defineView, hiddenSubject, type View } from '../../site/subjects/core/view';
import type { Approval } from '../core/model';
import { hasLostSeat, hasOutsideSeat, subjectFromOutside } from '../core/steps/outsiders';
import { readerSeat } from '../core/steps/seat';
import { basisForOutside } from './words/included';

export const approvalView = defineView<Approval>((approval, access) => ({
  ...approval,
  subject: hiddenSubject(approval.subject, access),
  basis: { ...approval.basis, parts: {} },
  changed: approval.changed && { ...approval.changed, changes: [], content: undefined },
  baselines: undefined,
  askedAgain: approval.askedAgain && { ...approval.askedAgain, changes: [] },
  // The revision stays, because it identifies the content that a decision is about.
  fields: approval.fields?.changed && { atStart: [], kept: {}, changed: { ...approval.fields.changed, values: [] } },
  display: undefined,
  attachments: undefined,
  addedFiles: undefined,
  edits: undefined,
  editors: undefined,
  edited: approval.edited && { ...approval.edited, by: [] },
  note: undefined,
  restart: approval.restart && { by: approval.restart.by },
  cancellation: undefined,
  requestedTitle: undefined,
  nameAtClose: undefined,
}));

/**
 * All that a message or form may know if its reader is outside: the subject's name, and the number of its files and
 * included pages. Their quote and their page read the subject itself, so only `reading.read` can show them old text.
 */
export function redactIfOutside(approval: Approval, row: Pick<Notification, 'recipient' | 'outside'>): Approval {
  if (!readsFromOutside(row)) return approval;
  const { attachments } = approval;
  const subject = subjectFromOutside(approval);
  return {
    ...approvalView(approval, 'unknown'),
    subject,
    basis: basisForOutside(approval),
    attachments: attachments && { ...attachments, named: [] },
  };
}

/** The notices that people get as approvers. In any other role, such as moderator, an outsider needs access. */
export const APPROVER_TOPICS = ['content-changed', 'answer', 'place-taken', 'decision-removed', CLOSING_EMAIL];

/** Whether the reader was asked from outside, and may now learn only that they are no longer an approver. */
export function isShutOut(approval: Approval, row: PlannedNotification & StoredAccess): boolean {
  const { kind, topic = '', step, recipient } = row;
  if (recipient === undefined || (kind === 'notice' && !APPROVER_TOPICS.includes(topic))) return false;
  if (!row.hidden) return readsFromOutside(row) && hasLostSeat(approval, recipient);
  return (isExternal(recipient) || hasOutsideSeat(approval, recipient)) && !readerSeat(approval, recipient, step).ok;
}

/** Whether the title, the content or a field has changed since the message was rendered. */
export const hasChangedSinceShown = ({ changedFrom = 1 }: Approval, { shown }: Pick<Notification, 'shown'>): boolean =>
  shown < changedFrom;

/** Whether the message was rendered before its approval had fields. The buttons in such a message still work. */
export const lacksFields = ({ fields }: Approval, { shown }: Pick<Notification, 'shown'>): boolean =>
  shown < (fields?.shownFrom ?? 0);

/** Whether a template could now show this person a display value that is newer than their message. */
const lacksDisplay = (
  { display }: Approval,
  { shown, recipient }: Pick<Notification, 'shown' | 'recipient'>,
): boolean => recipient !== undefined && shown < (display?.shownFrom ?? 0);

export const hasUnshownContent = (approval: Approval, row: Pick<Notification, 'shown' | 'recipient'>): boolean =>
  hasChangedSinceShown(approval, row) || lacksFields(approval, row) || lacksDisplay(approval, row);

/**
 * The view for replies that can't wait for an access check. It reveals no more than the clicked message already shows,
 * and a message to a channel or an outsider shows no fields.
 */
export const viewAsShownIn = (approval: Approval, message: Notification | undefined): View<Approval> =>
  approvalView(
    message && (message.recipient === undefined || readsFromOutside(message) || lacksFields(approval, message))
      ? { ...redactIfOutside(approval, message), fields: undefined }
      : approval,
    message === undefined || message.hidden || hasChangedSinceShown(approval, message) ? 'unknown' : 'yes',
  );

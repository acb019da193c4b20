import type { Notification } from '../../../messaging/core/model';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import type { Review } from '../../../messaging/templates/review';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import type { Approval } from '../../core/model';
import { hasRemarks, portalNoteFor, remarksBefore } from '../../core/steps/remarks';
import { type ApprovalCard, cardOf } from '../card';
import type { MessageSource } from './message';

/** Whether this reader's request may quote an earlier comment or a note, which have to be loaded first. */
export const showsRemarks = (approval: Approval, row: Pick<Notification, 'recipient' | 'outside' | 'step'>): boolean =>
  approval.status === 'pending' &&
  row.recipient !== undefined &&
  (readsFromOutside(row) ? portalNoteFor(approval, row.step) !== undefined : hasRemarks(approval, row.step));

/** Whether an update may add a remark. A request has had those of earlier steps since it was sent. */
export const mayGainRemarks = (
  approval: Approval,
  { recipient, step, shown }: Pick<Notification, 'recipient' | 'step' | 'shown'>,
): boolean =>
  recipient !== undefined &&
  !readsFromOutside({ recipient }) &&
  (approval.cancellation !== undefined ||
    remarksBefore(approval, step).some(
      ({ kind, sequence }) => kind === 'replaced' || kind === 'reply' || sequence > shown,
    ));

export const toReview = ({ note, noteLabel, remarks, fields }: ApprovalCard): Review => ({
  note,
  noteLabel,
  remarks,
  fields: fields.map(({ name, text }) => ({ label: [name], value: splitAtPeople(text) })),
});

/** The card for a message that asks its reader for nothing. A message that hides its subject has none. */
export const cardIn = ({ approval, row }: MessageSource): ApprovalCard | undefined =>
  row.hidden ? undefined : cardOf(approval, { id: row.recipient });

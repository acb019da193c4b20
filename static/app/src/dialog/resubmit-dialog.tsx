import { type ReactElement, useState } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { NO_EDITS_SEEN } from '../approval/seen';
import { approvalTexts } from '../texts/approval';
import { dialogTexts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

const texts = dialogTexts.resubmit;
const MAX_NOTE_CHARS = 2_000;

/** Asks the approvers of a returned step again, with an optional reply to their comments. */
export function ResubmitDialog({
  approvalId,
  subjectTitle,
  step,
  editMark = NO_EDITS_SEEN,
  close,
}: DialogProps<'resubmit'>): ReactElement {
  const [comment, setComment] = useState('');
  const mutation = useApprovalMutation(close);
  const send = (): void =>
    mutation.mutate({
      call: 'approvals/act',
      approvalId,
      action: { type: 'resubmit', step, comment, isShared: true, editMark },
    });
  return (
    <DialogForm
      title={texts.title(subjectTitle)}
      confirm={approvalTexts.buttons.resubmit}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <TextAreaField
        label={texts.note}
        hint={texts.noteHint}
        minimumRows={3}
        maxLength={MAX_NOTE_CHARS}
        value={comment}
        onChange={setComment}
      />
      <Outcome change={mutation} what={failureOf(mutation)} />
    </DialogForm>
  );
}

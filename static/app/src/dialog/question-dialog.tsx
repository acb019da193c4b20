import { type ReactElement, useState } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { approvalTexts } from '../texts/approval';
import { dialogTexts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { refusalAt } from '../ui/refusals';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

const texts = dialogTexts.ask;

/** Sends an approver's question to the requester. The back end says if it is empty or too long. */
export function QuestionDialog({ approvalId, subjectTitle, step, isPublic, close }: DialogProps<'ask'>): ReactElement {
  const [comment, setComment] = useState('');
  const mutation = useApprovalMutation(close);
  const send = (): void =>
    mutation.mutate({ call: 'approvals/act', approvalId, action: { type: 'ask', step, comment, isPublic } });
  const error = refusalAt(mutation.data, 'comment');

  function edit(text: string): void {
    setComment(text);
    if (error !== undefined) mutation.reset();
  }

  return (
    <DialogForm
      title={approvalTexts.buttons.ask}
      subtitle={subjectTitle}
      confirm={texts.send}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <p className="field">
        {texts.effect} {isPublic && <strong>{texts.isPublic}</strong>}
      </p>
      <TextAreaField
        label={texts.label}
        hint={texts.readers}
        error={error}
        minimumRows={6}
        isRequired
        value={comment}
        onChange={edit}
      />
      <Outcome change={mutation} what={failureOf(mutation)} inputs={['comment']} />
    </DialogForm>
  );
}

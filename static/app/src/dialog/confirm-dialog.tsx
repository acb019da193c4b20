import { type ReactElement, useState } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { approvalTexts } from '../texts/approval';
import { dialogTexts as texts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

const APPEARANCES = { remind: 'primary', restart: 'primary', cancel: 'warning', delete: 'danger' } as const;
const MAX_REASON_CHARS = 500;

export function ConfirmDialog({
  approvalId,
  names,
  action,
  keepsEarlier,
  isRequestAgain,
  close,
}: DialogProps<'confirm'>): ReactElement {
  const mutation = useApprovalMutation(close);
  const { title, effect } = isRequestAgain ? texts.requestAgain : texts.confirm[action.type];
  const [reason, setReason] = useState('');
  const takesReason = action.type === 'cancel' || action.type === 'restart';
  const send = (): void =>
    mutation.mutate({ call: 'approvals/act', approvalId, action: takesReason ? { ...action, reason } : action });
  return (
    <DialogForm
      title={title(names)}
      confirm={isRequestAgain ? approvalTexts.requestAgain : approvalTexts.buttons[action.type]}
      cancel={action.type === 'cancel' ? texts.keep : undefined}
      appearance={APPEARANCES[action.type]}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <p>
        {effect} {action.type === 'restart' && keepsEarlier && <strong>{texts.endsEarlier}</strong>}
      </p>
      {takesReason && (
        <TextAreaField
          label={texts.optionalReason}
          hint={texts.reasonReaders}
          minimumRows={2}
          maxLength={MAX_REASON_CHARS}
          value={reason}
          onChange={setReason}
        />
      )}
      <Outcome change={mutation} what={failureOf(mutation)} />
    </DialogForm>
  );
}

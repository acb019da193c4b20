import type { ReactElement } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { approvalTexts } from '../texts/approval';
import { dialogTexts as texts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

const APPEARANCES = { remind: 'primary', restart: 'primary', cancel: 'warning', delete: 'danger' } as const;

export function ConfirmDialog({ approvalId, definitionName, action, close }: DialogProps<'confirm'>): ReactElement {
  const mutation = useApprovalMutation(close);
  const { title, effect } = texts.confirm[action.type];
  return (
    <DialogForm
      title={title(definitionName)}
      confirm={approvalTexts.buttons[action.type]}
      cancel={action.type === 'cancel' ? texts.keep : undefined}
      appearance={APPEARANCES[action.type]}
      isSending={mutation.isPending}
      send={() => mutation.mutate({ call: 'approvals/act', approvalId, action })}
      close={close}
    >
      <p>{effect}</p>
      <Outcome change={mutation} what={failureOf(mutation)} />
    </DialogForm>
  );
}

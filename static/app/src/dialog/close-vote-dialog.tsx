import { type ReactElement, useState } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { isEdited } from '../approval/seen';
import { approvalTexts } from '../texts/approval';
import { dialogTexts as texts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';
import { OptionsField } from './options-field';

/** Lets the moderator close a vote and choose among tied options. */
export function CloseVoteDialog({
  approvalId,
  step,
  stepName,
  isOnlyStep,
  tied,
  content,
  close,
}: DialogProps<'close-vote'>): ReactElement {
  const [chosen, setChosen] = useState<readonly number[]>([]);
  const mutation = useApprovalMutation(close);
  // If the first attempt was refused because of an edit, the moderator has been warned, so omit `seen` on the retry.
  const seen = isEdited(mutation.data) ? undefined : content;
  const action = { type: 'close-vote', step, option: chosen[0], seen } as const;
  return (
    <DialogForm
      title={texts.closeVote.title(isOnlyStep ? undefined : stepName)}
      confirm={approvalTexts.buttons['close-vote']}
      isReady={tied.length === 0 || chosen.length > 0}
      isSending={mutation.isPending}
      send={() => mutation.mutate({ call: 'approvals/act', approvalId, action })}
      close={close}
    >
      <p>{texts.closeVote.effect}</p>
      <Outcome change={mutation} what={failureOf(mutation)} />
      {tied.length === 0 ? null : (
        <OptionsField label={texts.closeVote.tie} options={tied} chosen={chosen} onChange={setChosen} />
      )}
    </DialogForm>
  );
}

import { type ReactElement, useState } from 'react';
import type { ApprovalView } from '../../../../src/app/contract';
import { useChange } from '../api';
import { failureOf, useApprovalMutation } from '../approval/change';
import { isEdited } from '../approval/seen';
import { VoteBars } from '../approval/vote-bars';
import { approvalTexts } from '../texts/approval';
import { dialogTexts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { refusalAt } from '../ui/refusals';
import { Message } from '../ui/status';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';
import { OptionsField } from './options-field';

const texts = dialogTexts.closeVote;

/** The votes that the dialog shows. `tied` is undefined if the viewer can't close the vote as it stands. */
type ShownVotes = Partial<Pick<DialogProps<'close-vote'>, 'vote' | 'tied'>>;

/** Lets the moderator close a vote and choose among tied options. The confirmation applies only to the votes shown. */
export function CloseVoteDialog({
  approvalId,
  step,
  stepName,
  isOnlyStep,
  content,
  close,
  ...opened
}: DialogProps<'close-vote'>): ReactElement {
  const [changed, setChanged] = useState<ShownVotes>();
  const [chosen, setChosen] = useState<readonly number[]>([]);
  const [wasWarnedOfEdit, setWarnedOfEdit] = useState(false);
  const mutation = useApprovalMutation(close);
  const reload = useChange('approvals/get', { isRead: true });
  const { vote, tied } = changed ?? opened;

  function showCurrentVotes({ steps, may }: ApprovalView): void {
    setChanged({ vote: steps[step]?.vote, tied: may.closeVote?.step === step ? may.closeVote.tied : undefined });
    setChosen([]);
  }

  function send(): void {
    const votes = vote?.options.map((option) => option.votes);
    const seen = wasWarnedOfEdit ? undefined : content;
    mutation.mutate(
      { call: 'approvals/act', approvalId, action: { type: 'close-vote', step, option: chosen[0], votes, seen } },
      {
        onSuccess(answer) {
          if (isEdited(answer)) setWarnedOfEdit(true);
          if (refusalAt(answer, 'votes') === undefined) return;
          reload.mutate({ approvalId }, { onSuccess: (now) => now.ok && showCurrentVotes(now.value.approval) });
        },
      },
    );
  }

  return (
    <DialogForm
      title={texts.title(isOnlyStep ? undefined : stepName)}
      confirm={approvalTexts.buttons['close-vote']}
      isReady={tied !== undefined && (tied.length === 0 || chosen.length > 0)}
      isSending={mutation.isPending || reload.isPending}
      send={send}
      close={close}
    >
      <p>{texts.effect}</p>
      <Outcome change={mutation} what={failureOf(mutation)} inputs={['votes']} />
      <Outcome change={reload} what={texts.notLoaded} />
      {changed && (
        <Message key={JSON.stringify(changed)} tone="warning" title={texts.changed}>
          <p>{tied === undefined ? texts.cannotClose : texts.decideAgain}</p>
        </Message>
      )}
      {vote && <VoteBars vote={vote} />}
      {vote && tied?.length === 0 && <p className="field">{resultText(vote)}</p>}
      {tied !== undefined && tied.length > 0 && (
        <OptionsField label={texts.tie} options={tied} chosen={chosen} onChange={setChosen} />
      )}
    </DialogForm>
  );
}

/** What closing leads to if the viewer has nothing to choose: the leading option, or else the rule for a tie. */
function resultText({ options, tie }: NonNullable<ShownVotes['vote']>): string {
  const most = Math.max(...options.map(({ votes }) => votes));
  const [leader, ...others] = options.filter(({ votes }) => votes === most);
  return leader === undefined || others.length > 0 ? tie : texts.wins(leader.name, leader.rejects);
}

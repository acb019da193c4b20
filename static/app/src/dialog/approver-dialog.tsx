import { type ReactElement, useState } from 'react';
import type { ApprovalAction } from '../../../../src/app/contract';
import { failureOf, useApprovalMutation } from '../approval/change';
import { SecondStepWarning } from '../approval/second-step';
import { usePeople } from '../people/people';
import { PersonPicker } from '../people/people-picker';
import type { ShownPerson } from '../people/person';
import { approvalTexts } from '../texts/approval';
import { dialogTexts as texts } from '../texts/dialog';
import { Outcome } from '../ui/feedback';
import { SelectField } from '../ui/field';
import { refusalAt } from '../ui/refusals';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

const MAX_REASON_CHARS = 500;

/** The step that the new approver joins. `from` is the approver they replace, if any. */
type ApproverSlot = { step: number; from?: string };

const toAction = ({ step, from }: ApproverSlot, who: string, reason: string, asksFirst: boolean): ApprovalAction =>
  from === undefined
    ? { type: 'add-approver', step, who, reason }
    : { type: 'reassign', step, from, to: who, reason, asksFirst };

/** Adds or replaces an approver. */
export function ApproverDialog({ type, approval, close }: DialogProps<'approver'>): ReactElement {
  const { id: approvalId, steps, may } = approval;
  const seats: readonly ApproverSlot[] = type === 'reassign' ? may.reassign : may.addTo.map((step) => ({ step }));
  const { nameOf } = usePeople(seats.map(({ from }) => from));
  const [index, setIndex] = useState(seats.length === 1 ? 0 : -1);
  const [person, setPerson] = useState<ShownPerson>();
  const [reason, setReason] = useState('');
  const [wasSubmitted, setSubmitted] = useState(false);
  const mutation = useApprovalMutation(close);
  const seat = seats[index];
  const addedVoteNote = type === 'add-approver' && may.addedVoteNotes?.find(({ step }) => step === seat?.step);
  const isConfirming = refusalAt(mutation.data, 'asksFirst') !== undefined;
  const unlessGiven = (value: unknown, error: string): string | undefined =>
    wasSubmitted && !value ? error : undefined;

  function labelOf({ step, from }: ApproverSlot): string {
    const name = steps[step]?.name ?? '';
    return from === undefined ? name : texts.approver.inStep(nameOf(from), name);
  }

  function send(): void {
    setSubmitted(true);
    if (seat === undefined || person === undefined || reason.trim() === '') return;
    mutation.mutate({
      call: 'approvals/act',
      approvalId,
      action: toAction(seat, person.accountId, reason, !isConfirming),
    });
  }

  return (
    <DialogForm
      title={texts.approver.titles[type](approval)}
      confirm={isConfirming ? texts.secondStep.confirm : approvalTexts.buttons[type]}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <PersonPicker
        label={texts.approver.person}
        allowsAddresses={may.askByAddress}
        chosen={person}
        error={unlessGiven(person, texts.choosePerson)}
        onChange={(chosen) => {
          setPerson(chosen);
          mutation.reset();
        }}
      />
      {type === 'add-approver' && steps.length === 1 ? null : (
        <SelectField
          label={texts.approver.seat[type]}
          error={unlessGiven(seat, texts.approver.chooseSeat)}
          options={seats.map((each, value) => ({ value, label: labelOf(each) }))}
          value={index}
          onChange={(chosen) => {
            setIndex(chosen);
            mutation.reset();
          }}
        />
      )}
      {addedVoteNote && <p className="field">{addedVoteNote.text}</p>}
      <TextAreaField
        label={texts.reason}
        hint={texts.approver.reasonHint}
        error={unlessGiven(reason.trim(), texts.enterReason)}
        minimumRows={2}
        maxLength={MAX_REASON_CHARS}
        isRequired
        value={reason}
        onChange={setReason}
      />
      {isConfirming && person ? <SecondStepWarning name={person.name} /> : null}
      <Outcome change={mutation} what={failureOf(mutation)} inputs={['asksFirst']} />
    </DialogForm>
  );
}

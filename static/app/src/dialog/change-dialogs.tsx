import { type ReactElement, useState } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { localZone } from '../form/calendar-hours';
import { usePeople } from '../people/people';
import { approvalTexts } from '../texts/approval';
import { dialogTexts as texts } from '../texts/dialog';
import { requestTexts } from '../texts/request';
import { DateField } from '../ui/date-field';
import { formatDeadline } from '../ui/dates';
import { toDay } from '../ui/days';
import { Outcome } from '../ui/feedback';
import { SelectField } from '../ui/field';
import { refusalAt } from '../ui/refusals';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

const MAX_REASON_CHARS = 500;

export function RemoveApproverDialog({ approval, close }: DialogProps<'remove-approver'>): ReactElement {
  const { steps, isDirect, may } = approval;
  const seats = may.remove ?? [];
  const { nameOf } = usePeople(seats.map(({ from }) => from));
  const [index, setIndex] = useState(seats.length === 1 ? 0 : -1);
  const [reason, setReason] = useState('');
  const [wasSubmitted, setSubmitted] = useState(false);
  const mutation = useApprovalMutation(close);
  const seat = seats[index];
  const lacksReason = may.removalNeedsReason === true && reason.trim() === '';
  const labelOf = ({ step, from }: (typeof seats)[number]): string =>
    steps.length === 1 ? nameOf(from) : texts.approver.inStep(nameOf(from), steps[step]?.name ?? '');

  function send(): void {
    setSubmitted(true);
    if (seat === undefined || lacksReason) return;
    const action = { type: 'remove-approver', step: seat.step, who: seat.from, reason } as const;
    mutation.mutate({ call: 'approvals/act', approvalId: approval.id, action });
  }

  return (
    <DialogForm
      title={texts.removeApprover.title}
      confirm={texts.removeApprover.confirm}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <SelectField
        label={texts.removeApprover.person}
        hint={isDirect ? texts.removeApprover.effect : texts.removeApprover.effectInStep}
        error={wasSubmitted && seat === undefined ? texts.choosePerson : undefined}
        options={seats.map((each, value) => ({ value, label: labelOf(each) }))}
        value={index}
        onChange={setIndex}
      />
      {may.removalNeedsReason && (
        <TextAreaField
          label={texts.reason}
          hint={texts.removeApprover.reasonHint}
          error={wasSubmitted && lacksReason ? texts.enterReason : undefined}
          minimumRows={2}
          maxLength={MAX_REASON_CHARS}
          isRequired
          value={reason}
          onChange={setReason}
        />
      )}
      <Outcome change={mutation} what={failureOf(mutation)} />
    </DialogForm>
  );
}

export const DueDateDialog = (props: DialogProps<'move-due-date'>): ReactElement =>
  props.approval.isDirect ? <ChangeDueDate {...props} /> : <ExtendDueDate {...props} />;

function ChangeDueDate({ approval, close }: DialogProps<'move-due-date'>): ReactElement {
  const before = approval.dueOn ?? '';
  // Null while the date is incomplete.
  const [dueOn, setDueOn] = useState<string | null>(before);
  const [wasSubmitted, setSubmitted] = useState(false);
  const mutation = useApprovalMutation(close);

  function send(): void {
    setSubmitted(true);
    if (dueOn === before) close();
    else if (dueOn !== null) {
      const action = { type: 'move-due-date', dueOn, timeZone: localZone() } as const;
      mutation.mutate({ call: 'approvals/act', approvalId: approval.id, action });
    }
  }

  return (
    <DialogForm
      title={texts.dueDate.title}
      confirm={texts.dueDate.confirm}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <DateField
        label={requestTexts.due}
        placeholder={requestTexts.noDue}
        hint={requestTexts.dueHint}
        error={wasSubmitted && dueOn === null ? requestTexts.incompleteDate : refusalAt(mutation.data, 'dueOn')}
        min={toDay(new Date())}
        value={dueOn}
        onChange={setDueOn}
      />
      <Outcome change={mutation} what={failureOf(mutation)} inputs={['dueOn']} />
    </DialogForm>
  );
}

/** The due date that a definition sets can only move later. */
function ExtendDueDate({ approval, close }: DialogProps<'move-due-date'>): ReactElement {
  const due = approval.steps.flatMap(({ name, dueAt }) => (dueAt === undefined ? [] : [{ name, dueAt }]));
  const earliest = Math.min(...due.map(({ dueAt }) => dueAt));
  const [dueOn, setDueOn] = useState<string | null>('');
  const [wasSubmitted, setSubmitted] = useState(false);
  const mutation = useApprovalMutation(close);
  const missing = dueOn === null ? requestTexts.incompleteDate : texts.extendDueDate.chooseDate;

  function send(): void {
    setSubmitted(true);
    if (!dueOn) return;
    const action = { type: 'move-due-date', dueOn, timeZone: localZone() } as const;
    mutation.mutate({ call: 'approvals/act', approvalId: approval.id, action });
  }

  return (
    <DialogForm
      title={approvalTexts.extendDueDate}
      confirm={texts.extendDueDate.confirm}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      <p>{due.map(({ name, dueAt }) => texts.extendDueDate.current(name, formatDeadline({ dueAt }))).join(' ')}</p>
      <DateField
        label={texts.extendDueDate.date}
        hint={texts.extendDueDate.hint}
        error={wasSubmitted && !dueOn ? missing : refusalAt(mutation.data, 'dueOn')}
        min={toDay(new Date(due.length === 0 ? Date.now() : Math.max(Date.now(), earliest)))}
        value={dueOn}
        onChange={setDueOn}
      />
      <Outcome change={mutation} what={failureOf(mutation)} inputs={['dueOn']} />
    </DialogForm>
  );
}

import { type ReactElement, useState } from 'react';
import { failureOf, useApprovalMutation } from '../approval/change';
import { localZone } from '../form/calendar-hours';
import { usePeople } from '../people/people';
import { dialogTexts as texts } from '../texts/dialog';
import { requestTexts } from '../texts/request';
import { DateField } from '../ui/date-field';
import { toDay } from '../ui/days';
import { Outcome } from '../ui/feedback';
import { SelectField } from '../ui/field';
import { refusalAt } from '../ui/refusals';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

export function RemoveApproverDialog({ approval, close }: DialogProps<'remove-approver'>): ReactElement {
  const places = approval.may.remove ?? [];
  const { nameOf } = usePeople(places.map(({ from }) => from));
  const [index, setIndex] = useState(places.length === 1 ? 0 : -1);
  const [wasSubmitted, setSubmitted] = useState(false);
  const mutation = useApprovalMutation(close);
  const place = places[index];

  function send(): void {
    setSubmitted(true);
    if (place === undefined) return;
    const action = { type: 'remove-approver', step: place.step, who: place.from } as const;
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
        hint={texts.removeApprover.effect}
        error={wasSubmitted && place === undefined ? texts.choosePerson : undefined}
        options={places.map(({ from }, value) => ({ value, label: nameOf(from) }))}
        value={index}
        onChange={setIndex}
      />
      <Outcome change={{ ...mutation, mutate: send }} what={failureOf(mutation)} />
    </DialogForm>
  );
}

export function DueDateDialog({ approval, close }: DialogProps<'move-due-date'>): ReactElement {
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
      <Outcome change={{ ...mutation, mutate: send }} what={failureOf(mutation)} inputs={['dueOn']} />
    </DialogForm>
  );
}

import { type ReactElement, useState } from 'react';
import type { AccountView, ApprovalPlaceView } from '../../../../../src/app/contract';
import { useChangeOnce, whenAccepted } from '../../api';
import { SecondStepWarning } from '../../approval/second-step';
import { firstNameOf } from '../../people/account';
import { PersonPicker } from '../../people/people-picker';
import type { ShownPerson } from '../../people/person';
import { dialogTexts } from '../../texts/dialog';
import { personTexts } from '../../texts/person';
import { Outcome } from '../../ui/feedback';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { PERSON_READS } from './reads';

const texts = personTexts.reassign;
const MAX_REASON_CHARS = 500;

type Props = { person: AccountView; place: ApprovalPlaceView; close: () => void };

export function ReassignDialog({ person, place, close }: Props): ReactElement {
  const { approvalId, subject, step, stepName } = place;
  const who = firstNameOf(person);
  const [successor, setSuccessor] = useState<ShownPerson>();
  const [reason, setReason] = useState(person.status === 'deactivated' ? texts.deactivated : '');
  const [wasSent, setSent] = useState(false);
  const change = useChangeOnce('person/reassign', { done: texts.done(successor?.name ?? ''), outdates: PERSON_READS });
  const isConfirming = refusalAt(change.data, 'asksFirst') !== undefined;

  function choose(chosen: ShownPerson | undefined): void {
    setSuccessor(chosen);
    change.reset();
  }

  function send(): void {
    setSent(true);
    if (successor === undefined || reason.trim() === '') return;
    const input = { approvalId, step, from: person.accountId, to: successor.accountId, reason };
    change.mutate({ ...input, asksFirst: !isConfirming }, whenAccepted(close));
  }

  return (
    <FormDialog
      title={texts.title(subject.key || subject.title)}
      confirm={isConfirming ? dialogTexts.secondStep.confirm : texts.confirm}
      isSending={change.isPending}
      send={send}
      close={close}
    >
      <p>{texts.lead(who, stepName)}</p>
      <PersonPicker
        label={texts.to}
        error={wasSent && successor === undefined ? texts.choose : refusalAt(change.data, 'to')}
        chosen={successor}
        onChange={choose}
      />
      <TextField
        label={texts.reason}
        hint={texts.reasonHint}
        error={wasSent && reason.trim() === '' ? texts.enterReason : undefined}
        maxLength={MAX_REASON_CHARS}
        value={reason}
        onChange={setReason}
      />
      {isConfirming && successor ? <SecondStepWarning name={successor.name} /> : null}
      <Outcome change={change} what={texts.failed} inputs={['to', 'asksFirst']} />
    </FormDialog>
  );
}

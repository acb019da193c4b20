import { type ReactElement, useState } from 'react';
import type { AssignmentView } from '../../../../src/assignments/api/panel-contract';
import { useAnswer, whenAccepted } from '../api';
import { PersonField } from '../people/people-picker';
import type { Person } from '../people/person';
import { Outcome } from '../ui/feedback';
import { SelectField } from '../ui/field';
import { FormDialog } from '../ui/form-dialog';
import { TextAreaField } from '../ui/text-area-field';
import { useActing } from './act';
import { ACTION_LABELS } from './view';

export type ActionDialogProps = {
  type: 'reassign' | 'assign' | 'take-over';
  view: AssignmentView;
  /** Needed outside the work item's panel. */
  workItemId?: string;
  close: () => void;
};

/** Any other target is the id of a pool. */
const NEXT = ':next';
const PERSON = ':person';

/** Asks who should get the work item, and why. */
export function ActionDialog({ type, view, workItemId, close }: ActionDialogProps): ReactElement {
  const acting = useActing();
  const [target, setTarget] = useState(type === 'assign' ? PERSON : NEXT);
  const [person, setPerson] = useState<Person>();
  const [reason, setReason] = useState('');
  const [wasSubmitted, setSubmitted] = useState(false);
  const needsReason = view.actions.some((action) => action.type === type && action.needsReason);
  const missing = {
    to: target === PERSON && person === undefined ? 'Choose a person.' : undefined,
    reason: needsReason && reason.trim() === '' ? 'Enter a reason.' : undefined,
  };
  const errors: Partial<typeof missing> = wasSubmitted ? missing : {};

  function send(): void {
    setSubmitted(true);
    if (missing.to !== undefined || missing.reason !== undefined) return;
    const action = { type, ...receiverOf(target, person), reason: reason.trim() || undefined };
    acting.mutate({ action, round: view.round, workItemId }, whenAccepted(close));
  }

  return (
    <FormDialog
      title={`${ACTION_LABELS[type]} this work item`}
      confirm={ACTION_LABELS[type]}
      isSending={acting.isPending}
      send={send}
      close={close}
    >
      {type === 'reassign' ? (
        <TargetField isHeld={view.holder !== undefined} value={target} onChange={setTarget} />
      ) : null}
      {target === PERSON ? <PersonField label="Person" error={errors.to} chosen={person} onChange={setPerson} /> : null}
      <TextAreaField
        label={needsReason ? 'Reason' : 'Reason (optional)'}
        minimumRows={2}
        error={errors.reason}
        value={reason}
        onChange={setReason}
      />
      <Outcome change={{ ...acting, mutate: send }} what="Couldn’t change the assignment" />
    </FormDialog>
  );
}

function receiverOf(target: string, person: Person | undefined): { to?: string; pool?: string } {
  if (target === NEXT) return {};
  return target === PERSON ? { to: person?.accountId } : { pool: target };
}

type TargetProps = { isHeld: boolean; value: string; onChange: (target: string) => void };

function TargetField({ isHeld, ...field }: TargetProps): ReactElement {
  const { data, isPending } = useAnswer('assignments/pools');
  const pools = data?.ok ? data.value : [];
  return (
    <SelectField
      {...field}
      label="Offer it to"
      hint={isHeld ? 'The assignee stays until someone accepts.' : undefined}
      error={isPending || data?.ok ? undefined : 'Couldn’t load the other pools.'}
      isLoading={isPending}
      options={[
        { value: NEXT, label: 'Next person in the pool' },
        { value: PERSON, label: 'A specific person' },
        ...pools.map(({ id, name }) => ({ value: id, label: `Pool: ${name}` })),
      ]}
    />
  );
}

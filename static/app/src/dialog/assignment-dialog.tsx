import { type ReactElement, useState } from 'react';
import type { CandidateView } from '../../../../src/assignments/panel/contract';
import { ask, load, useAnswer } from '../api';
import { useAssignmentMutation } from '../assignment/act';
import { PersonPicker } from '../people/people-picker';
import type { ShownPerson } from '../people/person';
import { AppError } from '../retries';
import { assignmentTexts } from '../texts/assignment';
import { dialogTexts as texts } from '../texts/dialog';
import { formatDayOrInstant } from '../ui/dates';
import { Outcome } from '../ui/feedback';
import { SelectField } from '../ui/field';
import { Status } from '../ui/status';
import { TextAreaField } from '../ui/text-area-field';
import { DialogForm } from './dialog-form';
import type { DialogProps } from './dialogs';

/** Special values of the target field. Any other value is a pool ID. */
const NEXT = ':next';
const PERSON = ':person';

/** Asks who should get the work item, and why. */
export function AssignmentDialog(props: DialogProps<'assignment'>): ReactElement {
  const { type, round, needsReason, isHeld = false, warning, workItem, close } = props;
  const mutation = useAssignmentMutation(close);
  const [target, setTarget] = useState(type === 'assign' ? PERSON : NEXT);
  const [person, setPerson] = useState<ShownPerson>();
  const [reason, setReason] = useState('');
  const [wasSubmitted, setSubmitted] = useState(false);
  const missing = {
    to: target === PERSON && person === undefined ? texts.choosePerson : undefined,
    reason: needsReason && reason.trim() === '' ? texts.enterReason : undefined,
  };
  const errors: Partial<typeof missing> = wasSubmitted ? missing : {};

  function send(): void {
    setSubmitted(true);
    if (missing.to !== undefined || missing.reason !== undefined) return;
    const action = { type, ...receiverOf(target, person), reason: reason.trim() || undefined };
    mutation.mutate({ action, round, workItemId: workItem?.id });
  }

  return (
    <DialogForm
      title={texts.assignment.titles[type](workItem?.key)}
      subtitle={assignmentTexts.hints[type]}
      confirm={assignmentTexts.actions[type]}
      isSending={mutation.isPending}
      send={send}
      close={close}
    >
      {warning === undefined ? null : (
        <p>
          <Status tone="warning" label={warning} />
        </p>
      )}
      {type === 'reassign' ? (
        <TargetField workItemId={workItem?.id} isHeld={isHeld} value={target} onChange={setTarget} />
      ) : null}
      {target === PERSON ? (
        <AssigneeField workItemId={workItem?.id} error={errors.to} chosen={person} onChange={setPerson} />
      ) : null}
      <TextAreaField
        label={needsReason ? texts.reason : texts.optionalReason}
        hint={type === 'reassign' ? texts.assignment.reasonReaders : undefined}
        minimumRows={2}
        error={errors.reason}
        value={reason}
        onChange={setReason}
      />
      <Outcome change={mutation} what={assignmentTexts.failed} />
    </DialogForm>
  );
}

function receiverOf(target: string, person: ShownPerson | undefined): { to?: string; pool?: string } {
  if (target === NEXT) return {};
  return target === PERSON ? { to: person?.accountId } : { pool: target };
}

type AssigneeProps = {
  workItemId?: string;
  error?: string;
  chosen: ShownPerson | undefined;
  onChange: (person: ShownPerson | undefined) => void;
};

/** Lists only people who can be assigned, and warns if the chosen one isn't available. */
function AssigneeField({ workItemId, ...field }: AssigneeProps): ReactElement {
  const [known, setKnown] = useState<readonly CandidateView[]>([]);

  async function filter(found: readonly ShownPerson[]): Promise<readonly ShownPerson[]> {
    if (found.length === 0) return found;
    const input = { workItemId, people: found.map(({ accountId }) => accountId) };
    const answer = await load(['assignments/candidates', input], () => ask('assignments/candidates', input));
    if (!answer.ok) throw new AppError(answer.error);
    setKnown((earlier) => [...answer.value, ...earlier]);
    return found.filter(({ accountId }) => answer.value.some(({ id }) => id === accountId));
  }

  const { isAvailable = true, backAt, timeZone } = known.find(({ id }) => id === field.chosen?.accountId) ?? {};
  return (
    <PersonPicker
      {...field}
      label={texts.assignment.person}
      only={{ filter, noMatch: texts.assignment.noMatch }}
      warning={
        isAvailable
          ? undefined
          : texts.assignment.notAvailable(backAt === undefined ? undefined : formatDayOrInstant(backAt, timeZone))
      }
    />
  );
}

type TargetProps = { workItemId?: string; isHeld: boolean; value: string; onChange: (target: string) => void };

function TargetField({ workItemId, isHeld, ...field }: TargetProps): ReactElement {
  const { data, isPending } = useAnswer('assignments/pools', { workItemId });
  const pools = data?.ok ? data.value : [];
  return (
    <SelectField
      {...field}
      label={texts.assignment.target}
      hint={isHeld ? texts.assignment.holderStays : undefined}
      error={isPending || data?.ok ? undefined : texts.assignment.poolsFailed}
      isLoading={isPending}
      options={[
        { value: NEXT, label: texts.assignment.next },
        { value: PERSON, label: texts.assignment.specific },
        ...pools.map(({ id, name }) => ({ value: id, label: texts.assignment.pool(name) })),
      ]}
    />
  );
}

import { type ReactElement, useState } from 'react';
import type { Answer, LocalSpan, Span } from '../../../../../src/app/contract';
import { whenAccepted } from '../../api';
import form from '../../form/form.module.css';
import { Outcome } from '../../ui/feedback';
import { type Option, SelectField } from '../../ui/field';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { TextField } from '../../ui/text-field';
import { type DialogProps, memberOptions, remainderOf, useScheduleChange } from './schedule';

type Props = DialogProps & { span: Span };
type Draft = LocalSpan & { person: string };

const INPUTS = ['person', 'from', 'until'];

const draftOf = ({ span, view, times }: Props): Draft => ({ ...times.local(remainderOf(span, view)), person: '' });

export function OverrideDialog(props: Props): ReactElement {
  const { view, times, close } = props;
  const [draft, setDraft] = useState(() => draftOf(props));
  const add = useScheduleChange('schedule/override', 'Override added');
  const send = (): void =>
    add.mutate({ ...draft, poolId: view.poolId, requestId: crypto.randomUUID() }, whenAccepted(close));
  return (
    <FormDialog
      title="Put someone on call"
      confirm="Add override"
      width="medium"
      isReady={draft.person !== ''}
      isSending={add.isPending}
      send={send}
      close={close}
    >
      <p>They take the place of the scheduled person for this time, and Baton tells both.</p>
      <ShiftFields
        label="Person"
        options={memberOptions(props)}
        zone={times.name}
        answer={add.data}
        draft={draft}
        onChange={setDraft}
      />
      <Outcome change={add} what="Couldn’t add the override" inputs={INPUTS} />
    </FormDialog>
  );
}

export function SwapDialog(props: Props): ReactElement {
  const { view, times, close } = props;
  const [draft, setDraft] = useState(() => draftOf(props));
  const [takenFrom, take] = useState(0);
  const ask = useScheduleChange('schedule/request-swap', 'Swap requested');
  const theirs = view.shifts.filter(({ person }) => person === draft.person);
  const taken = theirs.find(({ from }) => from === takenFrom);
  const send = (): void =>
    ask.mutate(
      { ...draft, inReturn: taken && times.local(taken), poolId: view.poolId, requestId: crypto.randomUUID() },
      whenAccepted(close),
    );
  return (
    <FormDialog
      title="Swap shifts"
      confirm="Send request"
      width="medium"
      isReady={draft.person !== ''}
      isSending={ask.isPending}
      send={send}
      close={close}
    >
      <p>You stay on call until they accept, in Slack or on this page.</p>
      <ShiftFields
        label="Who should cover for you?"
        options={memberOptions(props, [view.viewer])}
        zone={times.name}
        answer={ask.data}
        draft={draft}
        onChange={setDraft}
      />
      {theirs.length > 0 && (
        <SelectField
          label="In return, you cover"
          options={[
            { value: 0, label: 'Nothing' },
            ...theirs.map((shift) => ({ value: shift.from, label: times.span(remainderOf(shift, view)) })),
          ]}
          value={taken?.from ?? 0}
          onChange={take}
        />
      )}
      <Outcome change={ask} what="Couldn’t send the request" inputs={INPUTS} />
    </FormDialog>
  );
}

type FieldsProps = {
  label: string;
  options: readonly Option[];
  zone: string;
  answer: Answer<unknown> | undefined;
  draft: Draft;
  onChange: (draft: Draft) => void;
};

function ShiftFields({ label, options, zone, answer, draft, onChange }: FieldsProps): ReactElement {
  const input = (name: keyof Draft): { value: string; error?: string; onChange: (value: string) => void } => ({
    value: draft[name],
    error: refusalAt(answer, name),
    onChange: (value) => onChange({ ...draft, [name]: value }),
  });
  return (
    <>
      <SelectField label={label} placeholder="Choose a member" options={options} {...input('person')} />
      <div className={form.columns}>
        <TextField label="From" type="datetime-local" hint={zone} {...input('from')} />
        <TextField label="Until" type="datetime-local" {...input('until')} />
      </div>
    </>
  );
}

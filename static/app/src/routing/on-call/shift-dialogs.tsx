import { type ReactElement, useState } from 'react';
import type { Answer, LocalSpan, TimeSpan } from '../../../../../src/app/contract';
import { whenAccepted } from '../../api';
import form from '../../form/form.module.css';
import { shiftDialogTexts as texts } from '../../texts/on-call';
import { DateField } from '../../ui/date-field';
import { Outcome } from '../../ui/feedback';
import { type Option, SelectField } from '../../ui/field';
import { FormDialog } from '../../ui/form-dialog';
import { refusalAt } from '../../ui/refusals';
import { memberOptions, remainingSpan, type ScheduleDialogProps, useScheduleChangeOnce } from './schedule';

type Props = ScheduleDialogProps & { span: TimeSpan };
type Draft = LocalSpan & { person: string };

const SPAN_INPUTS = ['from', 'until'];
const INPUTS = ['person', ...SPAN_INPUTS];

const draftOf = ({ span, view, times }: Props): Draft => ({ ...times.local(remainingSpan(span, view)), person: '' });

/** The lead chooses a person. A member can put only themselves on call. */
export function OverrideDialog(props: Props): ReactElement {
  const { view, times, close } = props;
  const [draft, setDraft] = useState(() => ({ ...draftOf(props), person: view.mayEdit ? '' : view.viewer }));
  const add = useScheduleChangeOnce('schedule/override', texts.overrideAdded);
  const send = (): void => add.mutate({ ...draft, poolId: view.poolId }, whenAccepted(close));
  return (
    <FormDialog
      title={view.mayEdit ? texts.overrideTitle : texts.takeTitle}
      confirm={view.mayEdit ? texts.addOverride : texts.take}
      width="medium"
      isReady={draft.person !== ''}
      isSending={add.isPending}
      send={send}
      close={close}
    >
      <p>{view.mayEdit ? texts.overrideHint : texts.takeHint}</p>
      {view.mayEdit ? (
        <ShiftFields
          label={texts.person}
          options={memberOptions(props)}
          zone={times.name}
          answer={add.data}
          draft={draft}
          onChange={setDraft}
        />
      ) : (
        <SpanFields
          hint={times.name}
          answer={add.data}
          span={draft}
          onChange={(span) => setDraft({ ...draft, ...span })}
        />
      )}
      <Outcome change={add} what={texts.overrideFailed} inputs={view.mayEdit ? INPUTS : SPAN_INPUTS} />
    </FormDialog>
  );
}

export function SwapDialog(props: Props): ReactElement {
  const { view, times, close } = props;
  const [draft, setDraft] = useState(() => draftOf(props));
  const [offer, setOffer] = useState<{ shift: number; span: LocalSpan }>();
  const ask = useScheduleChangeOnce('schedule/request-swap', texts.swapRequested);
  const theirs = view.shifts.filter(({ person }) => person === draft.person);
  const taken = theirs.some(({ from }) => from === offer?.shift) ? offer : undefined;

  function selectShift(shift: number): void {
    const whole = theirs.find(({ from }) => from === shift);
    setOffer(whole && { shift, span: times.local(remainingSpan(whole, view)) });
  }

  const send = (): void => ask.mutate({ ...draft, inReturn: taken?.span, poolId: view.poolId }, whenAccepted(close));
  return (
    <FormDialog
      title={texts.swapTitle}
      confirm={texts.requestSwap}
      width="medium"
      isReady={draft.person !== ''}
      isSending={ask.isPending}
      send={send}
      close={close}
    >
      <p>{texts.swapHint}</p>
      <ShiftFields
        label={texts.cover}
        options={memberOptions(props, [view.viewer])}
        zone={times.name}
        answer={ask.data}
        draft={draft}
        onChange={setDraft}
      />
      {theirs.length > 0 && (
        <SelectField
          label={texts.inReturn}
          options={[
            { value: 0, label: texts.nothing },
            ...theirs.map((shift) => ({ value: shift.from, label: times.span(remainingSpan(shift, view)) })),
          ]}
          value={taken?.shift ?? 0}
          onChange={selectShift}
        />
      )}
      {taken && (
        <SpanFields
          path="inReturn."
          hint={texts.inReturnHint}
          answer={ask.data}
          span={taken.span}
          onChange={(span) => setOffer({ ...taken, span })}
        />
      )}
      <Outcome change={ask} what={texts.swapFailed} inputs={[...INPUTS, 'inReturn']} />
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

const ShiftFields = ({ label, options, zone, answer, draft, onChange }: FieldsProps): ReactElement => (
  <>
    <SelectField
      label={label}
      placeholder={texts.chooseMember}
      options={options}
      error={refusalAt(answer, 'person')}
      value={draft.person}
      onChange={(person) => onChange({ ...draft, person })}
    />
    <SpanFields hint={zone} answer={answer} span={draft} onChange={(span) => onChange({ ...draft, ...span })} />
  </>
);

type SpanProps = Pick<FieldsProps, 'answer'> & {
  path?: string;
  hint: string;
  span: LocalSpan;
  onChange: (span: LocalSpan) => void;
};

function SpanFields({ path = '', hint, answer, span, onChange }: SpanProps): ReactElement {
  const field = (edge: keyof LocalSpan, label: string, note?: string): ReactElement => (
    <DateField
      label={label}
      hasTime
      isRequired
      hint={note}
      error={refusalAt(answer, path + edge)}
      value={span[edge]}
      onChange={(value) => onChange({ ...span, [edge]: value ?? '' })}
    />
  );
  return (
    <div className={form.columns}>
      {field('from', texts.from, hint)}
      {field('until', texts.until)}
    </div>
  );
}

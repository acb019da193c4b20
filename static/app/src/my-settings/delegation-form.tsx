import Select from '@atlaskit/select';
import { type FormEvent, type ReactElement, useState } from 'react';
import { useChange, whenAccepted } from '../api';
import { PeoplePicker } from '../people/people-picker';
import { delegationTexts as texts } from '../texts/my-settings';
import { DateField } from '../ui/date-field';
import { Outcome } from '../ui/feedback';
import { Field } from '../ui/field';
import { Fold } from '../ui/fold';
import { lockWhile } from '../ui/form-lock';
import { RadioField } from '../ui/radio-field';
import { SegmentedButtons } from '../ui/segmented-field';
import {
  absenceRefusalAt,
  type DelegatedDefinition,
  type DelegationInput,
  lastDayOf,
  missingInputErrors,
  type Preset,
  toInput,
} from './delegation';
import { FormButtons } from './form-buttons';

const INPUTS = ['to', 'from', 'until', 'definitions'] as const;
type ErrorAt = (input: (typeof INPUTS)[number]) => string | undefined;

type FormProps = { initial: DelegationInput; definitions: readonly DelegatedDefinition[]; close: () => void };

/** Asks for the delegate and the end date. The other options are rarely needed, so they start collapsed. */
export function DelegationForm({ initial, definitions, close }: FormProps): ReactElement {
  const [draft, setDraft] = useState(initial);
  const [wasSent, setSent] = useState(false);
  const save = useChange('delegations/save', {
    done: texts.saved,
    updates: 'delegations/list',
    outdates: ['absence/duties'],
  });
  const isAbsence = draft.definitions === 'all';
  const missing = missingInputErrors(draft);
  const errorAt: ErrorAt = (input) => (wasSent ? missing[input] : undefined) ?? absenceRefusalAt(save.data, input);

  function send(event: FormEvent): void {
    event.preventDefault();
    setSent(true);
    const input = toInput(draft, initial);
    if (input !== undefined && INPUTS.every((each) => missing[each] === undefined)) {
      save.mutate(input, whenAccepted(close));
    }
  }

  return (
    <form
      onSubmit={send}
      {...lockWhile(() => save.isPending)}
      noValidate
      aria-label={texts.form}
      ref={focusFirstButton}
    >
      <Presets lastDay={draft.lastDay} onChange={(lastDay) => setDraft({ ...draft, lastDay })} />
      <DateField
        label={texts.lastDay}
        error={errorAt('until')}
        isRequired
        value={draft.lastDay}
        onChange={(day) => setDraft({ ...draft, lastDay: day ?? '' })}
      />
      <PeoplePicker
        label={isAbsence ? texts.optionalDelegate : texts.delegate}
        hint={texts.delegateHint}
        error={errorAt('to')}
        chosen={draft.to}
        onChange={(to) => setDraft({ ...draft, to })}
      />
      <MoreOptions draft={draft} definitions={definitions} errorAt={errorAt} onChange={setDraft} />
      <Outcome change={save} what={texts.saveFailed} inputs={INPUTS} />
      <FormButtons confirm={texts.save} isSaving={save.isPending} close={close} />
    </form>
  );
}

const focusFirstButton = (form: HTMLFormElement | null): void => form?.querySelector('button')?.focus();

const PRESETS = ['today', 'week', 'two-weeks'] as const;

function Presets({ lastDay, onChange }: { lastDay: string; onChange: (day: string) => void }): ReactElement {
  const dayOf = (preset: Preset): string => lastDayOf(preset, new Date());
  return (
    <SegmentedButtons
      label={texts.presetsLabel}
      options={PRESETS.map((value) => ({ value, label: texts.presets[value] }))}
      // On a Sunday, two presets resolve to the same day. Only the first is shown as pressed.
      pressed={PRESETS.filter((preset) => dayOf(preset) === lastDay).slice(0, 1)}
      onPress={(preset) => onChange(dayOf(preset))}
    />
  );
}

const SCOPES = [
  { value: 'all', label: texts.all },
  { value: 'chosen', label: texts.some },
];

type OptionsProps = {
  draft: DelegationInput;
  definitions: readonly DelegatedDefinition[];
  errorAt: ErrorAt;
  onChange: (draft: DelegationInput) => void;
};

/**
 * Expands automatically if it contains a non-default value or an error, and never collapses while the viewer is
 * editing.
 */
function MoreOptions({ draft, definitions: known, errorAt, onChange }: OptionsProps): ReactElement {
  const { definitions, firstDay, id } = draft;
  const [fromError, definitionsError] = [errorAt('from'), errorAt('definitions')];
  return (
    <Fold
      title={texts.more}
      startsOpen={definitions !== 'all' || id !== undefined}
      hasError={fromError !== undefined || definitionsError !== undefined}
    >
      <DateField
        label={texts.firstDay}
        error={fromError}
        isRequired
        value={firstDay}
        onChange={(day) => onChange({ ...draft, firstDay: day ?? '' })}
      />
      <RadioField
        label={texts.scope}
        options={SCOPES}
        value={definitions === 'all' ? 'all' : 'chosen'}
        onChange={(scope) => onChange({ ...draft, definitions: scope === 'all' ? 'all' : [] })}
      />
      {definitions === 'all' ? null : (
        <Field label={texts.approvals} error={definitionsError}>
          {({ id: inputId }) => (
            <Select<DelegatedDefinition, true>
              inputId={inputId}
              isMulti
              options={known}
              value={definitions}
              getOptionLabel={(definition) => definition.name}
              getOptionValue={(definition) => definition.id}
              isInvalid={definitionsError !== undefined}
              placeholder={texts.chooseApprovals}
              onChange={(chosen) => onChange({ ...draft, definitions: chosen })}
              menuPosition="fixed"
            />
          )}
        </Field>
      )}
    </Fold>
  );
}

import Button from '@atlaskit/button/new';
import { DatePicker } from '@atlaskit/datetime-picker';
import Lozenge from '@atlaskit/lozenge';
import { Radio } from '@atlaskit/radio';
import Select from '@atlaskit/select';
import { useQuery } from '@tanstack/react-query';
import { type FormEvent, type ReactNode, useId, useState } from 'react';
import type { DelegationView } from '../../../../src/app/contract';
import { query, useAnswer, useChange, whenAccepted } from '../api';
import { type People, usePeople } from '../people/people';
import { PeopleField } from '../people/people-picker';
import { Answered, Outcome } from '../ui/feedback';
import { Field, type FieldProps } from '../ui/field';
import { useInPlace } from '../ui/in-place';
import { refusalAt } from '../ui/refusals';
import { End, Instant } from '../ui/time';
import { type Definition, type Draft, emptyDraft, lastDayOf, missingIn, nameIn, toDraft, toInput } from './delegation';
import styles from './my-approvals.module.css';

/** When the viewer is away, and who decides for them. */
export const Delegations = () => (
  <Answered query={useAnswer('delegations/list')} what="your rules">
    {(delegations) => <Overview delegations={delegations} />}
  </Answered>
);

function Overview({ delegations }: { delegations: readonly DelegationView[] }) {
  const names = useQuery({ ...query('definitions/names'), staleTime: 60_000 });
  const definitions = names.data?.ok ? names.data.value : [];
  // A new key makes a new form.
  const [edited, setEdited] = useState({ key: 0, draft: emptyDraft(new Date()) });
  const { rows } = useInPlace(delegations, ({ id }) => id);
  const people = usePeople(rows.flatMap(({ item }) => item.to));
  const open = (draft: Draft) => setEdited({ key: edited.key + 1, draft });

  return (
    <>
      <DelegationForm
        key={edited.key}
        initial={edited.draft}
        definitions={definitions}
        close={() => open(emptyDraft(new Date()))}
      />
      {rows.length === 0 ? null : (
        <ul className={styles.list} aria-label="Your rules">
          {rows.map(({ item: delegation, isListed }) => (
            <li key={delegation.id}>
              <Delegation
                delegation={delegation}
                hasEnded={!isListed}
                people={people}
                definitions={definitions}
                edit={() => open(toDraft(delegation, people, definitions))}
              />
            </li>
          ))}
        </ul>
      )}
    </>
  );
}

type DelegationProps = {
  delegation: DelegationView;
  /** Removed, or over. */
  hasEnded: boolean;
  people: People;
  definitions: readonly Definition[];
  edit: () => void;
};

function Delegation({ delegation, hasEnded, people, definitions: known, edit }: DelegationProps) {
  const remove = useChange('delegations/remove', { done: 'The rule is removed', updates: 'delegations/list' });
  const { id, from, until, isOpenEnded, to, definitions, state } = delegation;
  const badge = hasEnded ? BADGES.ended : BADGES[state];
  const names = to.map(people.nameOf).join(', ');
  const title = to.length === 0 ? 'Away, no delegate' : `${names} can decide for you`;
  return (
    <article className="card" aria-label={`${title}, ${badge.label}`}>
      <div className="card-title">
        <h3>{title}</h3>
        <Lozenge appearance={badge.appearance}>{badge.label}</Lozenge>
      </div>
      <ul className="facts">
        <li>
          From <Instant at={from} /> until {isOpenEnded ? 'further notice' : <End at={until} />}
        </li>
        <li>
          {definitions === 'all'
            ? `${to.length === 0 ? 'Approvals still go to you' : 'All approvals'}. New work goes to others.`
            : definitions.map((each) => nameIn(known, each) ?? 'a definition that is gone').join(', ')}
        </li>
      </ul>
      {hasEnded ? null : (
        <div className="actions">
          <Button spacing="compact" aria-label={`Change: ${title}`} onClick={edit}>
            Change
          </Button>
          <Button
            appearance="subtle"
            spacing="compact"
            aria-label={`Remove: ${title}`}
            isLoading={remove.isPending}
            onClick={() => remove.mutate({ id })}
          >
            Remove
          </Button>
        </div>
      )}
      <Outcome change={remove} what="The rule was not removed" />
    </article>
  );
}

const BADGES = {
  active: { label: 'Active', appearance: 'success' },
  coming: { label: 'Coming', appearance: 'inprogress' },
  ended: { label: 'Ended', appearance: 'default' },
} as const;

const INPUTS = ['to', 'from', 'until', 'definitions'] as const;
type ErrorAt = (input: (typeof INPUTS)[number]) => string | undefined;

type FormProps = { initial: Draft; definitions: readonly Definition[]; close: () => void };

/** Asks who and until when; the rest is rarely needed and stays folded. */
function DelegationForm({ initial, definitions, close }: FormProps) {
  const [draft, setDraft] = useState(initial);
  const [wasSent, setSent] = useState(false);
  const save = useChange('delegations/save', {
    done: 'Saved',
    updates: 'delegations/list',
  });
  const isNew = initial.id === undefined;
  const isAbsence = draft.definitions === 'all';
  const missing = missingIn(draft);
  const errorAt: ErrorAt = (input) => (wasSent ? missing[input] : undefined) ?? refusalAt(save.data, input);

  function send(event: FormEvent) {
    event.preventDefault();
    setSent(true);
    const input = toInput(draft, new Date());
    if (input !== undefined && INPUTS.every((each) => missing[each] === undefined)) {
      save.mutate(input, whenAccepted(close));
    }
  }

  return (
    <form
      className="card"
      onSubmit={send}
      noValidate
      aria-label={isNew ? 'Away until' : 'Change the rule'}
      ref={isNew ? undefined : takeFocus}
      tabIndex={-1}
    >
      {isNew ? null : <h3>Change the rule</h3>}
      <p className="subtle">You can still decide yourself.{isAbsence ? ' New work goes to others.' : ''}</p>
      <DayField
        label={isAbsence ? 'Last day away' : 'Last day'}
        error={errorAt('until')}
        day={draft.lastDay}
        onChange={(lastDay) => setDraft({ ...draft, lastDay })}
      >
        <Presets lastDay={draft.lastDay} onChange={(lastDay) => setDraft({ ...draft, lastDay })} />
      </DayField>
      <PeopleField
        label={isAbsence ? 'Delegate for approvals (optional)' : 'Delegate for approvals'}
        hint="You can name several people."
        error={errorAt('to')}
        allowsAddresses
        chosen={draft.to}
        onChange={(to) => setDraft({ ...draft, to })}
      />
      <MoreOptions draft={draft} definitions={definitions} errorAt={errorAt} onChange={setDraft} />
      <Outcome change={save} what="The rule was not saved" inputs={INPUTS} />
      <div className="actions">
        <Button type="submit" appearance="primary" isLoading={save.isPending}>
          {isNew && isAbsence ? 'Set away' : 'Save'}
        </Button>
        {isNew ? null : (
          <Button appearance="subtle" onClick={close}>
            Discard
          </Button>
        )}
      </div>
    </form>
  );
}

/** The delegation being edited may be far below the form. */
const takeFocus = (form: HTMLFormElement | null) => form?.focus();

type DayProps = FieldProps & { day: string; onChange: (day: string) => void; children?: ReactNode };

const DayField = ({ day, onChange, children, ...field }: DayProps) => (
  <Field {...field}>
    {({ id }) => (
      <>
        {children}
        <DatePicker
          id={id}
          value={day}
          isInvalid={field.error !== undefined}
          onChange={onChange}
          shouldShowCalendarButton
          openCalendarLabel="open calendar"
          inputLabel={field.label}
        />
      </>
    )}
  </Field>
);

const PRESETS = [
  { preset: 'today', label: 'End of today' },
  { preset: 'week', label: 'End of this week' },
  { preset: 'two-weeks', label: 'In two weeks' },
] as const;

function Presets({ lastDay, onChange }: { lastDay: string; onChange: (day: string) => void }) {
  const days = PRESETS.map(({ preset, label }) => ({ label, day: lastDayOf(preset, new Date()) }));
  // On a Sunday, today is also the end of the week: only one is pressed.
  const pressed = days.find(({ day }) => day === lastDay);
  return (
    <fieldset className={styles.choices} aria-label="Usual ends">
      {days.map((preset) => (
        <button key={preset.label} type="button" aria-pressed={preset === pressed} onClick={() => onChange(preset.day)}>
          {preset.label}
        </button>
      ))}
    </fieldset>
  );
}

type OptionsProps = {
  draft: Draft;
  definitions: readonly Definition[];
  errorAt: ErrorAt;
  onChange: (draft: Draft) => void;
};

/** Opens by itself when it holds an unusual value or an error, and never closes while the viewer works in it. */
function MoreOptions({ draft, definitions: known, errorAt, onChange }: OptionsProps) {
  const { definitions, firstDay, id } = draft;
  const [isOpen, setOpen] = useState(definitions !== 'all' || id !== undefined);
  const name = useId();
  const [fromError, definitionsError] = [errorAt('from'), errorAt('definitions')];
  return (
    <details
      open={isOpen || fromError !== undefined || definitionsError !== undefined}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>Start later, or only for some approvals</summary>
      <DayField
        label="From"
        error={fromError}
        day={firstDay}
        onChange={(day) => onChange({ ...draft, firstDay: day })}
      />
      <fieldset className="field">
        <legend className="label">For which approvals</legend>
        <Radio
          name={name}
          value="all"
          label="All"
          isChecked={definitions === 'all'}
          onChange={() => onChange({ ...draft, definitions: 'all' })}
        />
        <Radio
          name={name}
          value="chosen"
          label="Only these"
          isChecked={definitions !== 'all'}
          onChange={() => onChange({ ...draft, definitions: [] })}
        />
      </fieldset>
      {definitions === 'all' ? null : (
        <Field label="Approvals" error={definitionsError}>
          {({ id: inputId }) => (
            <Select<Definition, true>
              inputId={inputId}
              isMulti
              options={known}
              value={definitions}
              getOptionLabel={(definition) => definition.name}
              getOptionValue={(definition) => definition.id}
              isInvalid={definitionsError !== undefined}
              placeholder="Choose approvals"
              onChange={(chosen) => onChange({ ...draft, definitions: chosen })}
              menuPosition="fixed"
            />
          )}
        </Field>
      )}
    </details>
  );
}

import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import { CreatableSelect } from '@atlaskit/select';
import { type ReactElement, type ReactNode, useState } from 'react';
import { PeoplePicker } from '../people/people-picker';
import type { ShownPerson } from '../people/person';
import { formTexts } from '../texts/form';
import { Field, type FieldProps, type Option, SelectField } from '../ui/field';
import { PlainButton } from '../ui/plain-button';
import { TextField } from '../ui/text-field';
import styles from './form.module.css';
import { addEnteredTexts, moveItem } from './lists';
import { enclosingPaths, type FormLocation, type FormPart, items, member, problemAt } from './part';
import { useTypedNumber } from './typed-number';
import { useTypedText } from './typed-text';

const texts = formTexts.fields;

/**
 * Returns the props that connect an input to a part of the form. With `deep`, the input also shows faults nested in the
 * part.
 */
export const bind = <T,>(part: FormPart<T>, { deep = false } = {}) => ({
  id: part.path,
  error: problemAt(part.faults, part.path, { deep }),
  value: part.value,
  onChange: part.onChange,
});

/** Shows a fault that applies to a group of fields as a whole. */
export function PartProblem({ part, deep = false }: { part: FormLocation; deep?: boolean }): ReactNode {
  const problem = problemAt(part.faults, part.path, { deep });
  return problem === undefined ? null : (
    <p className="error" role="alert">
      {problem}
    </p>
  );
}

/** Focuses the field at a path, or its closest rendered container. Returns false if neither exists. */
export function focusPath(path: string): boolean {
  const found = enclosingPaths(path)
    .map((each) => document.getElementById(each))
    .find((element) => element !== null);
  if (!found) return false;
  for (let folded = found.closest('details'); folded; folded = folded.parentElement?.closest('details') ?? null) {
    folded.open = true;
  }
  found.focus();
  found.scrollIntoView({ block: 'nearest' });
  return true;
}

export type Labels = Pick<FieldProps, 'label' | 'hint'>;
type OptionProps<T> = Labels & { part: FormPart<T>; options: readonly Option<T>[] };

export const OptionField = <T extends string>({ part, ...field }: OptionProps<T>): ReactElement => (
  <SelectField<T> {...field} {...bind(part)} isSearchable={false} />
);

type TypeProps<T extends { type: string }> = Omit<OptionProps<T['type']>, 'part'> & {
  part: FormPart<T>;
  /** Creates the initial value when the user selects a different type. */
  create: (type: T['type']) => T;
};

/** Selects the type of a part, which determines its other fields. */
export const TypeField = <T extends { type: string }>({ part, create, ...field }: TypeProps<T>): ReactElement => (
  <SelectField<T['type']>
    {...field}
    id={`${part.path}.type`}
    error={bind(member(part, 'type')).error ?? bind(part).error}
    isSearchable={false}
    value={part.value.type}
    onChange={(type) => (type === part.value.type ? undefined : part.onChange(create(type)))}
  />
);

type NumberProps = Labels & { part: FormPart<number>; min?: number; unit?: string; empty?: number };

/** Shows the number `empty` as an empty input, so that typing doesn't add to it. */
export function NumberField({ part, min = 0, unit, empty = 0, ...field }: NumberProps): ReactElement {
  const shown = Object.is(part.value, empty) ? '' : String(part.value);
  const { problem, type, inputProps } = useTypedNumber(part.value, part.onChange, { shown, empty });
  return (
    <TextField
      {...field}
      {...inputProps}
      id={part.path}
      error={problem ?? bind(part).error}
      width={240}
      placeholder={min > 0 || empty !== 0 ? undefined : '0'}
      elemAfterInput={unit === undefined ? undefined : <span className={styles.unit}>{unit}</span>}
      onChange={type}
    />
  );
}

type CheckProps = { part: FormPart<boolean>; label: string; hint?: string };

export const CheckField = ({ part, label, hint }: CheckProps): ReactElement => (
  <>
    <Checkbox
      id={part.path}
      aria-describedby={hint && `${part.path}-hint`}
      label={label}
      isChecked={part.value}
      onChange={(event) => part.onChange(event.currentTarget.checked)}
    />
    {hint && (
      <p id={`${part.path}-hint`} className="subtle">
        {hint}
      </p>
    )}
    <PartProblem part={part} />
  </>
);

type ChecksProps<T> = { part: FormPart<readonly T[]>; label: string; options: readonly Option<T>[] };

export const ChecksField = <T extends string>({ part, label, options }: ChecksProps<T>): ReactElement => (
  <fieldset className="field" id={part.path}>
    <legend className="label">{label}</legend>
    {options.map(({ value, label }) => (
      <Checkbox
        key={value}
        label={label}
        isChecked={part.value.includes(value)}
        onChange={({ currentTarget }) =>
          part.onChange(currentTarget.checked ? [...part.value, value] : part.value.filter((each) => each !== value))
        }
      />
    ))}
    <PartProblem part={part} deep />
  </fieldset>
);

type OptionalProps<T> = {
  part: FormPart<T | undefined>;
  label: string;
  create: () => T;
  children: (part: FormPart<T>) => ReactNode;
};

/** A part of the form that the user can add or remove. */
export const OptionalPart = <T extends object | number>({
  part,
  label,
  create,
  children,
}: OptionalProps<T>): ReactElement => (
  <div className={styles.optional}>
    <Checkbox
      label={label}
      isChecked={part.value !== undefined}
      onChange={(event) => part.onChange(event.currentTarget.checked ? create() : undefined)}
    />
    {part.value === undefined ? null : <div>{children({ ...part, value: part.value })}</div>}
  </div>
);

type ItemButtonsProps = {
  /** The item's name in screen reader labels, such as `step 2`. */
  name: string;
  move?: (by: -1 | 1) => void;
  isFirst?: boolean;
  isLast?: boolean;
  remove?: () => void;
};

export const ItemButtons = ({ name, move, isFirst, isLast, remove }: ItemButtonsProps): ReactElement => (
  <div className={styles.tools}>
    {move && (
      <>
        <ItemButton label="↑" name={texts.moveUp(name)} isDisabled={isFirst} press={() => move(-1)} />
        <ItemButton label="↓" name={texts.moveDown(name)} isDisabled={isLast} press={() => move(1)} />
      </>
    )}
    {remove && <ItemButton label={texts.remove} name={texts.removeItem(name)} press={remove} />}
  </div>
);

type ItemButtonProps = { label: string; name: string; isDisabled?: boolean; press: () => void };

export const ItemButton = ({ label, name, isDisabled, press }: ItemButtonProps): ReactElement => (
  <PlainButton appearance="subtle" isCompact isUnavailable={isDisabled} aria-label={name} onClick={press}>
    {label}
  </PlainButton>
);

type ListProps<T> = {
  part: FormPart<readonly T[]>;
  label: string;
  /** The noun for one item, used in the button labels. */
  item: string;
  create: () => T;
  isOrdered?: boolean;
  children: (part: FormPart<T>, index: number) => ReactNode;
};

export function ListField<T>({
  part,
  label,
  item: name,
  create,
  isOrdered = false,
  children,
}: ListProps<T>): ReactElement {
  const { value, onChange } = part;

  /** Updates the list and focuses the item at `index`, or the Add button if there is no such item. */
  function change(next: readonly T[], index: number): void {
    onChange(next);
    const target = `:scope > ol > :nth-child(${index + 1}) input, :scope > button`;
    setTimeout(() => document.getElementById(part.path)?.querySelector<HTMLElement>(target)?.focus());
  }

  return (
    <fieldset className={`field ${styles.list}`} id={part.path} tabIndex={-1}>
      <legend className="label">{label}</legend>
      <ol>
        {items(part).map((item, index) => (
          <li key={item.path}>
            <div>{children(item, index)}</div>
            <ItemButtons
              name={`${name} ${index + 1}`}
              isFirst={index === 0}
              isLast={index === value.length - 1}
              move={isOrdered && value.length > 1 ? (by) => change(moveItem(value, index, by), index + by) : undefined}
              remove={() => change(value.toSpliced(index, 1), index)}
            />
          </li>
        ))}
      </ol>
      <PartProblem part={part} />
      <Button spacing="compact" onClick={() => change([...value, create()], value.length)}>
        {texts.addItem(name)}
      </Button>
    </fieldset>
  );
}

export function PeopleField({ part, ...field }: Labels & { part: FormPart<readonly string[]> }): ReactElement {
  // Remembers people who were just selected, because their names haven't been loaded yet.
  const [recent, setRecent] = useState<readonly ShownPerson[]>([]);
  const { value, people, onChange } = part;
  const toPerson = (accountId: string): ShownPerson =>
    recent.find((person) => person.accountId === accountId) ?? { accountId, name: people.nameOf(accountId) };
  return (
    <PeoplePicker
      {...field}
      id={part.path}
      error={problemAt(part.faults, part.path, { deep: true })}
      chosen={value.map(toPerson)}
      onChange={(chosen) => {
        setRecent([...recent, ...chosen.filter(({ accountId }) => !value.includes(accountId))]);
        onChange(chosen.map(({ accountId }) => accountId));
      }}
    />
  );
}

/** Selects one person. A new selection replaces the previous one. */
export const PersonField = ({ part, ...field }: Labels & { part: FormPart<string> }): ReactElement => (
  <PeopleField
    {...field}
    part={{
      ...part,
      value: part.value === '' ? [] : [part.value],
      onChange: (people) => part.onChange(people.at(-1) ?? ''),
    }}
  />
);

type TextsProps = Labels & {
  /** What to show for a value that isn't among the options. */
  labelOf?: (value: string) => string;
  part: FormPart<readonly string[]>;
  placeholder?: string;
  options?: readonly Option[];
  /** Set to false if a value can contain commas, so that the input isn't split at them. */
  isList?: boolean;
};

/** A multi-select that accepts both options and free text. Typed text is added when the field loses focus. */
export function TextsField({
  part,
  placeholder = texts.typingHint,
  options = [],
  isList = true,
  labelOf = (value) => value,
  ...field
}: TextsProps): ReactElement {
  const [typed, setTyped] = useState('');
  useTypedText(typed.trim() !== '');
  const { error } = bind(part, { deep: true });

  function add(text: string) {
    setTyped('');
    const next = addEnteredTexts(part.value, text, { isList });
    if (next.length > part.value.length) part.onChange(next);
  }

  return (
    <Field {...field} id={part.path} error={error}>
      {({ id, 'aria-describedby': noteId }) => (
        <CreatableSelect<Option, true>
          inputId={id}
          aria-describedby={noteId}
          isMulti
          isInvalid={error !== undefined}
          placeholder={placeholder}
          options={options}
          value={part.value.map(
            (value) => options.find((option) => option.value === value) ?? { value, label: labelOf(value) },
          )}
          inputValue={typed}
          onInputChange={(text, { action }) => (action === 'input-change' ? setTyped(text) : undefined)}
          onChange={(chosen) => {
            setTyped('');
            part.onChange(chosen.map(({ value }) => value));
          }}
          onCreateOption={add}
          onBlur={() => add(typed)}
          formatCreateLabel={texts.addText}
          noOptionsMessage={() => texts.typingHint}
          menuPosition="fixed"
        />
      )}
    </Field>
  );
}

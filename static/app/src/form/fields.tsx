import Button from '@atlaskit/button/new';
import Checkbox from '@atlaskit/checkbox';
import { AsyncSelect, CreatableSelect } from '@atlaskit/select';
import { useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { Answer, NamedChoice } from '../../../../src/app/contract';
import { ask, load, query } from '../api';
import { PeopleField as PeoplePicker } from '../people/people-picker';
import type { ShownPerson } from '../people/person';
import { reasonOf } from '../retries';
import { formTexts } from '../texts/form';
import { Field, type FieldProps, type Option, SelectField } from '../ui/field';
import { PlainButton } from '../ui/plain-button';
import { TextField } from '../ui/text-field';
import styles from './form.module.css';
import { addEnteredTexts, moveItem } from './lists';
import { enclosingPaths, type FormLocation, type FormPart, items, member, problemAt } from './part';
import { useIsForPages, useSource } from './source';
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

type Labels = Pick<FieldProps, 'label' | 'hint'>;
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

type NumberProps = Labels & { part: FormPart<number>; min?: number; max?: number; unit?: string };

/** Treats an empty input as 0, but leaves it empty while the user is typing. */
export function NumberField({ part, min = 0, unit, ...field }: NumberProps): ReactElement {
  const [typed, setTyped] = useState(String(part.value));
  return (
    <TextField
      {...field}
      {...bind(part)}
      type="number"
      width={240}
      min={min}
      value={Number(typed) === part.value ? typed : String(part.value)}
      elemAfterInput={unit === undefined ? undefined : <span className={styles.unit}>{unit}</span>}
      onChange={(text) => {
        setTyped(text);
        part.onChange(Number(text));
      }}
    />
  );
}

export const CheckField = ({ part, label }: { part: FormPart<boolean>; label: string }): ReactElement => (
  <>
    <Checkbox
      id={part.path}
      label={label}
      isChecked={part.value}
      onChange={(event) => part.onChange(event.currentTarget.checked)}
    />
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
          value={part.value.map((value) => options.find((option) => option.value === value) ?? { value, label: value })}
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

type Search = 'choices/groups' | 'space-definitions/groups' | 'choices/projects' | 'choices/spaces';
type SearchProps = Labels & { part: FormPart<readonly NamedChoice[]>; search: Search };

export function SearchField({ part, search, ...field }: SearchProps): ReactElement {
  const [failure, setFailure] = useState<string>();
  const { error } = bind(part, { deep: true });
  const noMatch = search === 'choices/spaces' ? texts.noSpace : texts.noMatch;

  /** Rethrows errors, because the select would otherwise cache a failed search as a result. */
  async function find(text: string): Promise<Option[]> {
    const answer = await load([search, text], () => ask(search, { query: text })).catch((cause: unknown) => {
      setFailure(reasonOf(cause, texts.searchFailed));
      throw cause;
    });
    setFailure(answer.ok ? undefined : answer.error);
    if (!answer.ok) throw new Error(answer.error);
    return answer.value.map(({ id, name }) => ({
      value: id,
      label: search.endsWith('/groups') || name === id ? name : `${name} (${id})`,
    }));
  }

  return (
    <Field {...field} id={part.path} error={error ?? failure}>
      {({ id, 'aria-describedby': noteId }) => (
        <AsyncSelect<Option, true>
          inputId={id}
          aria-describedby={noteId}
          isMulti
          cacheOptions
          defaultOptions
          isInvalid={error !== undefined}
          placeholder={texts.typeName}
          noOptionsMessage={({ inputValue }) => (inputValue === '' ? texts.typeName : noMatch)}
          loadOptions={find}
          value={part.value.map((choice) => ({ value: choice.id, label: choice.name }))}
          onChange={(chosen) => part.onChange(chosen.map(({ value, label }) => ({ id: value, name: label })))}
          menuPosition="fixed"
        />
      )}
    </Field>
  );
}

/** Selects projects or spaces, and stores only their keys in the form. */
export const KeysField = ({
  part,
  ...field
}: Omit<SearchProps, 'part'> & { part: FormPart<readonly string[]> }): ReactElement => (
  <SearchField
    {...field}
    part={{
      ...part,
      value: part.value.map((key) => ({ id: key, name: key })),
      onChange: (chosen) => part.onChange(chosen.map(({ id }) => id)),
    }}
  />
);

/** A list loaded from Jira. `failure` is the error message if loading failed. */
type Choices<C extends NamedChoice> = { list: readonly C[]; isLoading: boolean; failure?: string; retry: () => void };

type ChoicesQuery<C> = {
  data: Answer<readonly C[]> | undefined;
  error: Error | null;
  isFetching: boolean;
  refetch: () => void;
};

const failureOf = (error: Error | null) => (error === null ? undefined : reasonOf(error, texts.searchFailed));

const toChoices = <C extends NamedChoice>({ data, error, isFetching, refetch }: ChoicesQuery<C>): Choices<C> => ({
  list: data?.ok ? data.value : [],
  isLoading: !data?.ok && isFetching,
  failure: data?.ok === false ? data.error : failureOf(data === undefined ? error : null),
  retry: refetch,
});

const CACHE_MS = 5 * 60_000;

/** Empty if the definition applies only to pages. */
export function useFields(): Choices<NamedChoice & { people: boolean; isOneLine?: boolean }> {
  const isForPages = useIsForPages();
  const fields = useQuery({ ...query('choices/fields'), enabled: !isForPages, staleTime: CACHE_MS });
  return toChoices(isForPages ? { ...fields, data: undefined } : fields);
}

export function useRoles(project: string): Choices<NamedChoice> {
  const roles: { queryKey: readonly unknown[]; queryFn: () => Promise<Answer<readonly NamedChoice[]>> } =
    useSource().api === 'definitions' ? query('choices/roles', { project }) : query('space-definitions/roles');
  return toChoices(useQuery({ ...roles, enabled: project !== '', staleTime: CACHE_MS }));
}

type ChoiceProps = Labels & {
  part: FormPart<NamedChoice>;
  choices: Choices<NamedChoice>;
  /** The hint shown when the list is empty. */
  emptyHint: string;
};

/** Selects one item from a Jira list, and stores it together with its name. */
export function ChoiceField({
  part,
  choices: { list, isLoading, failure, retry },
  emptyHint,
  ...field
}: ChoiceProps): ReactElement {
  const { error } = bind(part, { deep: true });
  return (
    <SelectField
      {...field}
      id={part.path}
      error={error ?? failure}
      isLoading={isLoading}
      isInvalid={error !== undefined}
      placeholder={texts.choose}
      noOptionsMessage={() => emptyHint}
      onMenuOpen={failure === undefined ? undefined : retry}
      options={list.map(({ id, name }) => ({ value: id, label: name }))}
      value={part.value.id || undefined}
      unlisted={part.value.name}
      onChange={(id) => part.onChange({ id, name: list.find((choice) => choice.id === id)?.name ?? id })}
    />
  );
}

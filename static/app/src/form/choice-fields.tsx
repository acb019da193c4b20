import { keepPreviousData, useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useState } from 'react';
import type { Answer, FieldOption, NamedChoice } from '../../../../src/app/contract';
import type { FieldUse } from '../../../../src/base/shared/fields';
import { ask, load, query } from '../api';
import { reasonOf } from '../retries';
import { formTexts } from '../texts/form';
import { Field, type Option, SelectField } from '../ui/field';
import { nameOfField } from './condition';
import { bind, type Labels } from './fields';
import type { FormPart } from './part';
import { SearchSelect } from './search-select';
import { SourceContext, useIsForPages, useSource } from './source';

const texts = formTexts.fields;

type Search = 'choices/groups' | 'space-definitions/groups' | 'choices/projects' | 'choices/spaces';
type SearchProps = Labels & { part: FormPart<readonly NamedChoice[]>; search: Search };

export function ChoiceSearchField({ part, search, ...field }: SearchProps): ReactElement {
  const [failure, setFailure] = useState<string>();
  const { error } = bind(part, { deep: true });
  const noMatch = search === 'choices/spaces' ? texts.noSpace : texts.noMatch;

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
        <SearchSelect<Option, true>
          inputId={id}
          aria-describedby={noteId}
          isMulti
          isInvalid={error !== undefined}
          placeholder={texts.typeName}
          noOptionsMessage={({ inputValue }) => (inputValue === '' ? texts.typeName : noMatch)}
          search={find}
          value={part.value.map((choice) => ({ value: choice.id, label: choice.name }))}
          onChange={(chosen) => part.onChange(chosen.map(({ value, label }) => ({ id: value, name: label })))}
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
  <ChoiceSearchField
    {...field}
    part={{
      ...part,
      value: part.value.map((key) => ({ id: key, name: key })),
      onChange: (chosen) => part.onChange(chosen.map(({ id }) => id)),
    }}
  />
);

/** A list loaded from Jira. `failure` is the error message if loading failed. */
export type Choices<C extends NamedChoice> = {
  list: readonly C[];
  isLoading: boolean;
  failure?: string;
  retry: () => void;
};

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

/**
 * The fields that are offered for a use. Without one, lists all fields, so that saved ones have a name. Empty if the
 * definition applies only to pages.
 */
export function useFields(use?: FieldUse): Choices<FieldOption> {
  const isForPages = useIsForPages();
  const { projects } = useSource();
  const fields = useQuery({
    ...query('choices/fields', { projects: projects && [...projects], withOthers: true }),
    enabled: !isForPages,
    staleTime: CACHE_MS,
    placeholderData: keepPreviousData,
  });
  const choices = toChoices(isForPages ? { ...fields, data: undefined } : fields);
  return use === undefined ? choices : { ...choices, list: choices.list.filter(({ uses }) => uses.includes(use)) };
}

/** Limits the offered fields to those that one Jira space can have. */
export const FieldsOfSpace = ({ space, children }: { space: string; children: ReactNode }): ReactElement => (
  <SourceContext.Provider value={{ ...useSource(), projects: [space] }}>{children}</SourceContext.Provider>
);

/** The options of a list of fields. A field that is no longer offered stays while it is `chosen`. */
export const fieldOptions = (fields: readonly FieldOption[], use: FieldUse, chosen: readonly string[]): Option[] =>
  [...new Set([...fields.filter(({ uses }) => uses.includes(use)).map(({ id }) => id), ...chosen])].map((id) => ({
    value: id,
    label: nameOfField(id, fields),
  }));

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

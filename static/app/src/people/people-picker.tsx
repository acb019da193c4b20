import { AsyncCreatableSelect, AsyncSelect } from '@atlaskit/select';
import { type ReactElement, useState } from 'react';
import { reasonOf } from '../retries';
import { peopleTexts as texts } from '../texts/people';
import { Field, type FieldProps } from '../ui/field';
import { Avatar } from './avatar';
import styles from './avatar.module.css';
import { searchPeople } from './people';
import { looksLikeAddress, type ShownPerson, toExternal } from './person';

type Option = { value: string; label: string; picture?: string; elemBefore?: ReactElement; __isNew__?: true };

type Props = FieldProps & {
  chosen: readonly ShownPerson[];
  /** Also accepts people without an account, by email address. */
  allowsAddresses?: boolean;
  warning?: string;
  /** Lets the form keep the search text. Without this, the text is dropped when the field loses the focus. */
  search?: { text: string; onChange: (text: string) => void };
  onChange: (people: ShownPerson[]) => void;
};

/** A picker for the people that the viewer can see in Jira or Confluence. */
export function PeoplePicker({ chosen, allowsAddresses = false, search, onChange, ...field }: Props) {
  const [failure, setFailure] = useState<string>();

  /** Rethrows errors, because the select would otherwise cache a failed search as a result. */
  async function load(text: string): Promise<Option[]> {
    const found = await searchPeople(text).catch((error: unknown) => {
      setFailure(reasonOf(error, texts.searchFailed));
      throw error;
    });
    setFailure(undefined);
    return found.map(toOption);
  }

  /** Returns the text to search for. */
  function type(text: string, { action }: { action: string }): string {
    if (search === undefined) return text;
    if (action !== 'input-change' && action !== 'set-value') return search.text;
    search.onChange(text);
    return text;
  }

  const placeholder = allowsAddresses ? texts.typeNameOrAddress : texts.typeName;
  const shared = {
    'aria-label': field.label,
    isMulti: true,
    // Each selected person has a separate remove button.
    isClearable: false,
    cacheOptions: true,
    defaultOptions: true,
    isInvalid: field.error !== undefined,
    loadOptions: load,
    value: chosen.map(toOption),
    onChange: (options: readonly Option[]) => onChange(options.map(toPerson)),
    inputValue: search?.text,
    onInputChange: type,
    menuPosition: 'fixed',
    placeholder,
    noOptionsMessage: ({ inputValue }: { inputValue: string }) => {
      if (failure !== undefined) return failure;
      return inputValue === '' ? placeholder : texts.noMatch;
    },
  } as const;
  return (
    <Field {...field}>
      {({ id, 'aria-describedby': noteId }) =>
        allowsAddresses ? (
          <AsyncCreatableSelect<Option, true>
            {...shared}
            inputId={id}
            aria-describedby={noteId}
            isValidNewOption={looksLikeAddress}
            formatCreateLabel={(text) => texts.emailTo(text.trim())}
          />
        ) : (
          <AsyncSelect<Option, true> {...shared} inputId={id} aria-describedby={noteId} />
        )
      }
    </Field>
  );
}

export const toOption = ({ accountId, name, picture }: ShownPerson): Option => ({
  value: accountId,
  label: name,
  picture,
  elemBefore: (
    <span className={styles.option}>
      <Avatar name={name} picture={picture} />
    </span>
  ),
});

/** If the user typed an email address, the option's value is that address. */
const toPerson = ({ value, label, picture, __isNew__ }: Option): ShownPerson =>
  __isNew__ === true ? toExternal(value) : { accountId: value, name: label, picture };

type PersonPickerProps = Omit<Props, 'chosen' | 'onChange'> & {
  chosen: ShownPerson | undefined;
  onChange: (person: ShownPerson | undefined) => void;
};

/** Selects one person. A new selection replaces the previous one. */
export const PersonPicker = ({ chosen, onChange, ...field }: PersonPickerProps) => (
  <PeoplePicker
    hint={field.allowsAddresses ? texts.addressHint : undefined}
    {...field}
    chosen={chosen === undefined ? [] : [chosen]}
    onChange={(people) => onChange(people.at(-1))}
  />
);

import { type ReactElement, useState } from 'react';
import { SearchSelect } from '../form/search-select';
import { reasonOf } from '../retries';
import { peopleTexts as texts } from '../texts/people';
import { Field, type FieldProps } from '../ui/field';
import type { TypedSearch } from '../ui/use-unchosen-text';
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
  /** Keeps only some of the people whom a search finds. `noMatch` says why a search may find nobody. */
  only?: { filter: (found: readonly ShownPerson[]) => Promise<readonly ShownPerson[]>; noMatch: string };
  typed?: TypedSearch;
  onChange: (people: ShownPerson[]) => void;
};

const ADDRESSES = {
  isValidNewOption: looksLikeAddress,
  formatCreateLabel: (text: string) => texts.emailTo(text.trim()),
};

/** A picker for the people that the viewer can see in Jira or Confluence. */
export function PeoplePicker({ chosen, allowsAddresses = false, only, typed, onChange, ...field }: Props) {
  const [failure, setFailure] = useState<string>();

  async function load(text: string): Promise<Option[]> {
    const found = await searchPeople(text)
      .then((all) => only?.filter(all) ?? all)
      .catch((error: unknown) => {
        setFailure(reasonOf(error, texts.searchFailed));
        throw error;
      });
    setFailure(undefined);
    return found.map(toOption);
  }

  const placeholder = allowsAddresses ? texts.typeNameOrAddress : texts.typeName;
  function noMatchText(text: string): string {
    if (text === '') return placeholder;
    return (
      typed?.refusal ?? (text.includes('@') && !allowsAddresses ? texts.noAddresses : (only?.noMatch ?? texts.noMatch))
    );
  }

  return (
    <Field {...field}>
      {({ id, 'aria-describedby': noteId }) => (
        <SearchSelect<Option, true>
          inputId={id}
          aria-label={field.label}
          aria-describedby={noteId}
          isMulti
          // Each selected person has a separate remove button.
          isClearable={false}
          isInvalid={field.error !== undefined}
          search={load}
          typed={typed}
          creates={allowsAddresses ? ADDRESSES : undefined}
          value={chosen.map(toOption)}
          onChange={(options) => onChange(options.map(toPerson))}
          placeholder={placeholder}
          noOptionsMessage={({ inputValue }) => failure ?? noMatchText(inputValue)}
        />
      )}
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

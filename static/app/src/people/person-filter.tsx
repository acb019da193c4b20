import { type ReactElement, useState } from 'react';
import { peopleTexts as texts } from '../texts/people';
import { Filter, matches } from '../ui/filter';
import { useTypedSearch } from '../ui/use-typed-search';
import { type PeopleNames, searchPeople } from './people';

type Props = {
  label: string;
  anyLabel: string;
  /** The people in the list. A search wouldn't find those who are deactivated or have no account. */
  suggested: readonly string[];
  /** Must include the suggested people and the selected person. */
  people: PeopleNames;
  chosen: string | undefined;
  onChoose: (id: string | undefined) => void;
};

/** A filter that offers the people in a list, and searches for others. */
export function PersonFilter({ suggested, people, ...filter }: Props): ReactElement {
  const [text, setText] = useState('');
  const { found, isError } = useTypedSearch('people/filter', text || undefined, searchPeople);
  const known = [...suggested, ...(filter.chosen ? [filter.chosen] : [])]
    .map((id) => [id, people.nameOf(id)] as const)
    .filter(([, name]) => matches(name, text))
    .sort(([, one], [, other]) => one.localeCompare(other));
  const names = new Map([...known, ...(found ?? []).map(({ accountId, name }) => [accountId, name] as const)]);

  function noteOf(): string | undefined {
    if (text === '') return texts.typeForOthers;
    if (found === undefined) return isError ? texts.searchFailed : texts.searching;
    return names.size === 0 ? texts.noMatch : undefined;
  }

  return (
    <Filter
      {...filter}
      options={[...names].map(([value, label]) => ({ value, label }))}
      chosenLabel={filter.chosen && people.nameOf(filter.chosen)}
      note={noteOf()}
      onType={setText}
    />
  );
}

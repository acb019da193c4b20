import { type ReactElement, type ReactNode, useState } from 'react';
import { outdate, readJira } from '../../api';
import { usePeople } from '../../people/people';
import { looksLikeAddress, parsePeople, type ShownPerson, toExternal } from '../../people/person';
import { historyTexts } from '../../texts/history';
import { peopleTexts } from '../../texts/people';
import { Filter, FilterBar, SearchFilter } from '../../ui/filter';
import { useTypedSearch } from '../../ui/use-typed-search';
import type { ChoiceProps } from './address';

const texts = historyTexts.search;

/** Unlike the people pickers, this also finds deactivated users. */
async function findAnyone(text: string): Promise<readonly ShownPerson[]> {
  const found = await readJira(`/rest/api/3/user/search?query=${encodeURIComponent(text)}&maxResults=20`);
  return [...parsePeople(found), ...(looksLikeAddress(text) ? [toExternal(text)] : [])];
}

export const anyoneNamed = (text: string) => ({
  queryKey: ['people/anyone', text],
  staleTime: 60_000,
  queryFn: () => findAnyone(text),
});

/** The search bar shared by all tabs. The children are a tab's filters. */
export function SearchBar({ choices, change, children }: ChoiceProps & { children: ReactNode }): ReactElement {
  function search(q: string): void {
    if (q === (choices.q ?? '')) void outdate(['audit/find', 'audit/trace', 'notifications/view']);
    else change({ q, page: undefined });
  }
  return (
    <FilterBar>
      <SearchFilter
        label={texts.label}
        placeholder={texts.placeholder}
        waitsForEnter
        value={choices.q ?? ''}
        onSearch={search}
      />
      {children}
    </FilterBar>
  );
}

export function PersonFilter({ choices: { person }, change, label }: ChoiceProps & { label: string }): ReactElement {
  const { nameOf } = usePeople([person]);
  const [text, setText] = useState('');
  const { found, isError } = useTypedSearch('people/anyone', text || undefined, findAnyone);

  function note(): string | undefined {
    if (text === '') return peopleTexts.typeNameOrAddress;
    if (found === undefined) return isError ? peopleTexts.searchFailed : texts.searching;
    return found.length === 0 ? peopleTexts.noMatch : undefined;
  }

  return (
    <Filter
      label={label}
      anyLabel={texts.anyone}
      options={(found ?? []).map(({ accountId, name }) => ({ value: accountId, label: name }))}
      chosen={person}
      chosenLabel={person && nameOf(person)}
      note={note()}
      onType={setText}
      onChoose={(value) => change({ person: value })}
    />
  );
}

import { type ReactElement, type ReactNode, useState } from 'react';
import { ask, outdate } from '../../api';
import { usePeople } from '../../people/people';
import { historyTexts } from '../../texts/history';
import { peopleTexts } from '../../texts/people';
import { Filter, FilterBar, SearchFilter } from '../../ui/filter';
import { useTypedSearch } from '../../ui/use-typed-search';
import type { ChoiceProps } from './address';
import { peopleIn } from './candidates';

const texts = historyTexts.search;

/** The search bar shared by all tabs. The children are a tab's filters. */
export function SearchBar({ choices, change, children }: ChoiceProps & { children: ReactNode }): ReactElement {
  function search(q: string): void {
    if (q === (choices.q ?? '')) void outdate(['audit/find', 'people/identify', 'audit/trace', 'notifications/view']);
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

export function HistoryPersonFilter({
  choices: { person },
  change,
  label,
}: ChoiceProps & { label: string }): ReactElement {
  const { nameOf } = usePeople([person]);
  const [text, setText] = useState('');
  const typed = useTypedSearch('people/anyone', text || undefined, (name) => ask('people/identify', { text: name }));
  const found = typed.found?.ok ? peopleIn(typed.found.value) : undefined;
  const isError = typed.isError || typed.found?.ok === false;

  function note(): string | undefined {
    if (text === '') return peopleTexts.typeNameOrAddress;
    if (found === undefined) return isError ? peopleTexts.searchFailed : texts.searching;
    return found.length === 0 ? peopleTexts.noMatch : undefined;
  }

  return (
    <Filter
      label={label}
      anyLabel={texts.anyone}
      options={(found ?? []).map(({ id, name }) => ({ value: id, label: name }))}
      chosen={person}
      chosenLabel={person && nameOf(person)}
      note={note()}
      onType={setText}
      onChoose={(value) => change({ person: value })}
    />
  );
}

import { AsyncSelect } from '@atlaskit/select';
import { type ReactElement, type ReactNode, useState } from 'react';
import { outdate, queries, readJira } from '../../api';
import { usePeople } from '../../people/people';
import { looksLikeAddress, parsePeople, type ShownPerson, toExternal } from '../../people/person';
import { reasonOf } from '../../retries';
import { historyTexts } from '../../texts/history';
import { peopleTexts } from '../../texts/people';
import type { Option } from '../../ui/field';
import { FilterBar, SearchFilter } from '../../ui/filter';
import type { ChoiceProps } from './address';
import styles from './history.module.css';

const texts = historyTexts.search;

/** Unlike the people pickers, this also finds deactivated users. */
export const anyoneNamed = (text: string) => ({
  queryKey: ['people/anyone', text],
  staleTime: 60_000,
  async queryFn(): Promise<readonly ShownPerson[]> {
    const found = await readJira(`/rest/api/3/user/search?query=${encodeURIComponent(text)}&maxResults=20`);
    return [...parsePeople(found), ...(looksLikeAddress(text) ? [toExternal(text)] : [])];
  },
});

/** The search bar shared by all tabs. The children are a tab's own filters. */
export function SearchBar({
  choices,
  change,
  personLabel,
  children,
}: ChoiceProps & { personLabel?: string; children?: ReactNode }): ReactElement {
  function search(q: string): void {
    if (q === (choices.q ?? '')) void outdate(['audit/find', 'audit/trace', 'notifications/search']);
    else change({ q, page: undefined });
  }
  return (
    <FilterBar>
      <PersonFilter choices={choices} change={change} label={personLabel} />
      {children}
      <div className={styles.search}>
        <SearchFilter
          label={texts.label}
          placeholder={texts.placeholder}
          waitsForEnter
          value={choices.q ?? ''}
          onSearch={search}
        />
      </div>
    </FilterBar>
  );
}

function PersonFilter({ choices: { person }, change, label }: ChoiceProps & { label?: string }): ReactElement {
  const { nameOf } = usePeople([person]);
  const [failure, setFailure] = useState<string>();

  async function find(text: string): Promise<Option[]> {
    setFailure(undefined);
    const found = await queries.fetchQuery(anyoneNamed(text)).catch((error: unknown) => {
      setFailure(reasonOf(error, peopleTexts.searchFailed));
      return [];
    });
    return found.map(({ accountId, name }) => ({ value: accountId, label: name }));
  }

  return (
    <div className={styles.person}>
      <AsyncSelect<Option>
        aria-label={label ?? texts.person}
        placeholder={label ?? texts.anyone}
        spacing="compact"
        menuPosition="fixed"
        isClearable
        loadOptions={find}
        noOptionsMessage={({ inputValue }) =>
          failure ?? (inputValue === '' ? peopleTexts.typeNameOrAddress : peopleTexts.noMatch)
        }
        value={person === undefined ? null : { value: person, label: nameOf(person) }}
        onChange={(option) => change({ person: option?.value })}
      />
    </div>
  );
}

import { useQuery } from '@tanstack/react-query';
import { type ReactElement, useState } from 'react';
import type { DefinitionOption, ListedSpace } from '../../../../src/app/contract';
import { ask, query } from '../api';
import { AppError } from '../retries';
import { allApprovalsTexts as texts } from '../texts/all-approvals';
import { Filter } from '../ui/filter';
import { useTypedSearch } from '../ui/use-typed-search';
import type { ListScope } from './address';

type Props = {
  scope: ListScope;
  /** The chosen space, once the page has loaded. */
  space: ListedSpace | undefined;
  /** The definitions that the page shows. Undefined while it loads. */
  definitions: readonly Named[] | undefined;
  onChange: (changed: ListScope) => void;
};

type Named = { id: string; name: string };

const byLabel = (one: { label: string }, other: { label: string }): number => one.label.localeCompare(other.label);

/** Loads the definitions once their filter opens or needs to display a name. */
function useDefinitions(isNeeded: boolean): {
  options?: readonly DefinitionOption[];
  note?: string;
  onOpen: () => void;
} {
  const [wasOpened, setOpened] = useState(false);
  const { data, isError, isFetching, refetch } = useQuery({
    ...query('all/definitions'),
    enabled: wasOpened || isNeeded,
    staleTime: Number.POSITIVE_INFINITY,
    refetchInterval: false,
  });
  if (data?.ok) return { options: data.value, onOpen: () => undefined };
  const hasFailed = !isFetching && (isError || data !== undefined);
  return hasFailed
    ? { note: texts.optionsFailed, onOpen: () => void refetch() }
    : { note: texts.loadingOptions, onOpen: () => setOpened(true) };
}

function namesOf(shown: readonly Named[] = [], all: readonly DefinitionOption[] = []): ReadonlyMap<string, string> {
  return new Map([
    ...shown.map(({ id, name }) => [id, name] as const),
    ...all.map(({ id, name, isArchived }) => [id, isArchived ? texts.definition.archived(name) : name] as const),
  ]);
}

async function searchSpaces(search: string): Promise<readonly ListedSpace[]> {
  const answer = await ask('all/spaces', { search });
  if (!answer.ok) throw new AppError(answer.error);
  return answer.value;
}

/** Each space costs a REST point, so the filter lists a few, and searches for the others. */
function SpaceFilter({ scope, space, onChange }: Omit<Props, 'definitions'>): ReactElement {
  const [text, setText] = useState<string>();
  const { found, isError } = useTypedSearch('all/spaces', text, searchSpaces);
  const spaces = new Map([...(space && !text ? [space] : []), ...(found ?? [])].map((each) => [each.ref, each]));

  function noteOf(): string {
    if (found === undefined) return isError ? texts.space.failed : texts.loadingOptions;
    if (!text) return texts.space.typeForOthers;
    return found.length === 0 ? texts.space.noMatch : texts.space.keepTyping;
  }

  return (
    <Filter
      label={texts.space.label}
      anyLabel={texts.space.any}
      options={[...spaces].map(([value, each]) => ({ value, label: texts.space.name(each) })).sort(byLabel)}
      chosen={scope.space}
      chosenLabel={space ? texts.space.name(space) : scope.space?.replace(/^\w+:/, '')}
      note={noteOf()}
      onType={setText}
      onChoose={(ref) => onChange({ space: ref })}
    />
  );
}

/** The Space and Definition filters. */
export function ScopeFilters({ scope, space, definitions, onChange }: Props): ReactElement {
  const lacksName = scope.definition !== undefined && definitions?.every(({ id }) => id !== scope.definition) === true;
  const { options, note, onOpen } = useDefinitions(lacksName);
  const names = namesOf(definitions, options);
  return (
    <>
      <SpaceFilter scope={scope} space={space} onChange={onChange} />
      <Filter
        label={texts.definition.label}
        anyLabel={texts.definition.any}
        options={[...names].map(([value, label]) => ({ value, label })).sort(byLabel)}
        chosen={scope.definition}
        chosenLabel={note === texts.loadingOptions ? note : texts.definition.unknown}
        note={note}
        onOpen={onOpen}
        onChoose={(definition) => onChange({ definition })}
      />
    </>
  );
}

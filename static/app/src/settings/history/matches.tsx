import { useQuery } from '@tanstack/react-query';
import { type ReactElement, type ReactNode, useEffect } from 'react';
import type { Answer, PeopleMatches, SubjectMatch } from '../../../../../src/app/contract';
import { query } from '../../api';
import { historyTexts } from '../../texts/history';
import { Answered, Empty, Loading } from '../../ui/feedback';
import { ResultCount } from '../../ui/search-result';
import { channelIn, type HistorySearch } from './address';
import {
  channelsNamed,
  correctionOf,
  isCorrelation,
  isReference,
  peopleIn,
  type SearchSuggestion,
  soleMatch,
  toCandidates,
} from './candidates';
import styles from './history.module.css';

const texts = historyTexts.search;

/** Empty if nothing was searched for. */
export type HistoryMatch = { subject?: SubjectMatch; correlation?: string; channel?: string };

type Props = {
  search: HistorySearch;
  findsChannels: boolean;
  choose: (search: HistorySearch) => void;
  /** Like `choose`, for a change that the viewer didn't make, and that Back should skip. */
  correct: (search: HistorySearch) => void;
  children: (found: HistoryMatch) => ReactNode;
};

/** Resolves the search. Asks the viewer to choose if several pages or people match. */
export function Matches(props: Props): ReactNode {
  const text = props.search.page ?? props.search.q;
  if (text === undefined) return props.children({});
  const channel = channelIn(props.search);
  if (channel !== undefined) return props.children({ channel });
  return isCorrelation(text) ? props.children({ correlation: text }) : <Lookup {...props} text={text} />;
}

const CACHE_MS = 60_000;
const NO_PEOPLE: Answer<PeopleMatches> = { ok: true, value: { accounts: [], addresses: [], isCut: false } };

function Lookup({ text, search, findsChannels, choose, correct, children }: Props & { text: string }): ReactNode {
  const subjects = useQuery({ ...query('audit/find', { text }), staleTime: CACHE_MS });
  const people = useQuery({
    ...query('people/identify', { text }),
    staleTime: CACHE_MS,
    ...(isReference(text) && { enabled: false, initialData: NO_PEOPLE }),
  });
  const channels = useChannelMatches(text, findsChannels);
  const found = subjects.data?.ok ? subjects.data.value : undefined;
  const named = people.data?.ok ? people.data.value : undefined;
  const candidates = [...channels.matches, ...toCandidates(found?.matches ?? [], named ? peopleIn(named) : [])];
  const only = found && named && !channels.isLoading ? soleMatch(candidates, text) : undefined;
  const correction = only && correctionOf(search, only);
  useEffect(() => {
    if (correction !== undefined) correct(correction);
  });

  if (only?.subject !== undefined) return children({ subject: only.subject });
  if (only !== undefined || subjects.isLoading || people.isLoading || channels.isLoading)
    return <Loading what={texts.what} />;
  return (
    <>
      <ResultCount
        search={text}
        count={candidates.length}
        mayHaveMore={[found, named].some((each) => each === undefined || each.isCut)}
      />
      {candidates.length > 0 ? <Candidates candidates={candidates} choose={choose} /> : null}
      <Answered query={subjects} what={texts.whatPages}>
        {({ isCut }) => (isCut || named?.isCut ? <p className="subtle">{texts.more}</p> : null)}
      </Answered>
      <Answered query={people} what={texts.whatPeople}>
        {() =>
          found !== undefined && candidates.length === 0 ? (
            <Empty title={texts.noMatch(search.q ?? text)}>{texts.noMatchHint}</Empty>
          ) : null
        }
      </Answered>
    </>
  );
}

function useChannelMatches(text: string, isWanted: boolean): { matches: SearchSuggestion[]; isLoading: boolean } {
  const enabled = isWanted && !isReference(text) && !/[\s@]/.test(text);
  const { data, isLoading } = useQuery({ ...query('slack/channels-in-use'), staleTime: CACHE_MS, enabled });
  return { matches: enabled && data?.ok ? channelsNamed(text, data.value) : [], isLoading };
}

const Candidates = ({
  candidates,
  choose,
}: Pick<Props, 'choose'> & { candidates: SearchSuggestion[] }): ReactElement => (
  <section className={styles.matches} aria-label={texts.choose}>
    <h2>{texts.choose}</h2>
    <ul>
      {candidates.map(({ name, kind = 'active', subject, search }) => (
        <li key={subject?.query ?? search.person ?? name}>
          <button type="button" className="link" onClick={() => choose(search)}>
            {name}
          </button>
          <span className="subtle">{subject === undefined ? texts.kinds[kind] : texts.kindOf(subject)}</span>
        </li>
      ))}
    </ul>
  </section>
);

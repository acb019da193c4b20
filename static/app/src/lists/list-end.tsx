import type { InfiniteData, UseInfiniteQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Answer } from '../../../../src/app/contract';
import { listTexts as texts } from '../texts/lists';
import { Refusal } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { ResultCount } from '../ui/search-result';
import styles from './lists.module.css';

type Props = {
  list: UseInfiniteQueryResult<InfiniteData<Answer<{ isCut: boolean }>>>;
  search: unknown;
  count: number;
  /** Set if rows may be missing even after the last page. */
  isIncomplete?: boolean;
  /** Says that the search stopped at a limit. */
  notSearched: string;
  /** Says how many rows are shown. */
  shown?: string;
  /** Shown only once the whole list is known to be empty. */
  empty?: ReactNode;
};

/** The list footer: the reason for a refusal, a button to load more, or the empty state. */
export function ListEnd({ list, search, count, isIncomplete, notSearched, shown, empty }: Props): ReactNode {
  const last = list.data?.pages.at(-1);
  if (last?.ok === false) return <Refusal reason={last.error} />;
  const result = (
    <ResultCount
      search={[search, list.data?.pages.length]}
      count={count}
      mayHaveMore={list.hasNextPage || isIncomplete}
    />
  );
  if (!list.hasNextPage && shown === undefined)
    return (
      <>
        {result}
        {empty}
      </>
    );
  const isCut = list.hasNextPage && last?.value.isCut;
  return (
    <section className={styles.end}>
      {result}
      <span className="secondary">{isCut ? notSearched : shown}</span>
      {list.hasNextPage ? (
        <PlainButton
          appearance={isCut ? undefined : 'subtle'}
          isBusy={list.isFetchingNextPage}
          onClick={() => list.fetchNextPage()}
        >
          {isCut ? texts.searchFurther : texts.showMore}
        </PlainButton>
      ) : null}
    </section>
  );
}

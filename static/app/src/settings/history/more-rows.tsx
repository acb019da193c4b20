import Button from '@atlaskit/button/new';
import type { InfiniteData, UseInfiniteQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Answer, NotificationFilter, NotificationPage } from '../../../../../src/app/contract';
import { historyTexts } from '../../texts/history';
import { formatInstant } from '../../ui/dates';
import { Refusal } from '../../ui/feedback';
import styles from './history.module.css';

const texts = historyTexts.paging;

type Props = {
  list: UseInfiniteQueryResult<InfiniteData<Answer<NotificationPage>>>;
  order: NotificationFilter['order'];
  /** True if some loaded rows aren't shown yet. The button then only calls `onMore`. */
  hasHidden?: boolean;
  onMore?: () => void;
};

/** The footer of a list. Shows how far the search got, and a button to continue it. */
export function MoreRows({ list, order, hasHidden, onMore }: Props): ReactNode {
  const last = list.data?.pages.at(-1);
  if (last?.ok === false) return <Refusal reason={last.error} />;
  if (!list.hasNextPage && !hasHidden) return null;
  const searchedTo = hasHidden ? undefined : last?.value.searchedTo;
  function more(): void {
    onMore?.();
    if (!hasHidden) void list.fetchNextPage();
  }
  return (
    <div className={styles.more}>
      {searchedTo === undefined ? null : (
        <span role="status">
          {(order === 'oldest' ? texts.searchedUpTo : texts.searchedBackTo)(formatInstant(searchedTo))}
        </span>
      )}
      <Button isLoading={list.isFetchingNextPage} onClick={more}>
        {searchedTo === undefined ? texts.loadMore : texts.keepSearching}
      </Button>
    </div>
  );
}

import Button from '@atlaskit/button/new';
import type { InfiniteData, UseInfiniteQueryResult } from '@tanstack/react-query';
import type { ReactNode } from 'react';
import type { Answer, NotificationFilter, NotificationPage } from '../../../../../src/app/contract';
import { Refusal } from '../../ui/feedback';
import { Instant } from '../../ui/time';
import styles from './history.module.css';

type Props = {
  list: UseInfiniteQueryResult<InfiniteData<Answer<NotificationPage>>>;
  order: NotificationFilter['order'];
};

/** The end of a list: how far the search got, and the button that continues it. */
export function MoreRows({ list, order }: Props): ReactNode {
  const last = list.data?.pages.at(-1);
  if (last?.ok === false) return <Refusal reason={last.error} />;
  if (!list.hasNextPage) return null;
  const searchedTo = last?.value.searchedTo;
  return (
    <div className={styles.more}>
      {searchedTo === undefined ? null : (
        <span role="status">
          Searched {order === 'oldest' ? 'up' : 'back'} to <Instant at={searchedTo} />
        </span>
      )}
      <Button isLoading={list.isFetchingNextPage} onClick={() => list.fetchNextPage()}>
        {searchedTo === undefined ? 'Load more' : 'Keep searching'}
      </Button>
    </div>
  );
}

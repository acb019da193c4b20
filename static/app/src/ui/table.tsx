import { type InfiniteData, type QueryKey, type UseInfiniteQueryResult, useInfiniteQuery } from '@tanstack/react-query';
import { Fragment, type MouseEvent, type ReactNode } from 'react';
import type { Answer } from '../../../../src/app/contract';
import { RARELY_RELOADED } from '../polling/polled';
import { sharedTexts as texts } from '../texts/shared';
import { Loaded, Refusal } from './feedback';
import styles from './layout.module.css';
import { PlainButton } from './plain-button';

export type Column<T> = {
  title: string;
  /** The title shown next to each cell on a narrow page. */
  short?: string;
  /** Shows the title only to screen readers. */
  isTitleHidden?: boolean;
  /** Replaces the title in the header, such as with a control. */
  header?: ReactNode;
  /** Set if the rows are ordered by this column. */
  order?: 'ascending' | 'descending';
  cell: (row: T) => ReactNode;
};

type TableProps<T> = {
  rows: readonly T[];
  keyOf: (row: T) => string | number;
  columns: readonly Column<T>[];
  /** Renders content below an expanded row, spanning all columns. */
  below?: (row: T) => ReactNode;
  /** A shortcut for the pointer. The row needs a button that does the same for the keyboard. */
  onRowClick?: (event: MouseEvent<HTMLTableRowElement>) => void;
};

/** On a narrow page every row becomes a list of titles and values. */
export const Table = <T,>({ rows, keyOf, columns, below, onRowClick }: TableProps<T>) => (
  <table className={styles.table}>
    <thead>
      <tr>
        {columns.map(({ title, isTitleHidden, header, order }) => (
          <th key={title} scope="col" aria-sort={order}>
            {header ?? (isTitleHidden ? <span className="visually-hidden">{title}</span> : title)}
          </th>
        ))}
      </tr>
    </thead>
    <tbody>
      {rows.map((row) => (
        <Fragment key={keyOf(row)}>
          <tr onClick={onRowClick}>
            {columns.map(({ title, short = title, cell }) => (
              <td key={title} data-label={short}>
                {cell(row)}
              </td>
            ))}
          </tr>
          <WideRow span={columns.length}>{below?.(row)}</WideRow>
        </Fragment>
      ))}
    </tbody>
  </table>
);

const WideRow = ({ span, children }: { span: number; children: ReactNode }): ReactNode =>
  children ? (
    <tr>
      <td colSpan={span}>{children}</td>
    </tr>
  ) : null;

/** Loads the first page, and further pages on request. The pages of an earlier key stay meanwhile if `keeps` says so. */
export const usePages = <T extends { cursor?: string }>(
  queryKey: QueryKey,
  load: PagedListProps<T>['load'],
  keeps?: (earlier: QueryKey) => boolean,
): UseInfiniteQueryResult<InfiniteData<Answer<T>>> =>
  useInfiniteQuery({
    queryKey,
    queryFn: ({ pageParam }) => load(pageParam),
    ...RARELY_RELOADED,
    placeholderData: (pages, earlier) => (earlier && keeps?.(earlier.queryKey) ? pages : undefined),
    initialPageParam: undefined as string | undefined,
    getNextPageParam: (page: Answer<T>) => (page.ok ? page.value.cursor : undefined),
  });

type PagedListProps<T> = {
  header?: ReactNode;
  queryKey: QueryKey;
  load: (cursor: string | undefined) => Promise<Answer<T>>;
  what: string;
  children: (pages: readonly T[]) => ReactNode;
};

/** A list that loads more rows on request. */
export function PagedList<T extends { cursor?: string }>({
  header,
  queryKey,
  load,
  what,
  children,
}: PagedListProps<T>) {
  const list = usePages(queryKey, load);
  return (
    <>
      <div className={styles.header}>
        {header}
        <PlainButton isBusy={list.isRefetching} onClick={() => list.refetch()}>
          {texts.refresh}
        </PlainButton>
      </div>
      <Loaded query={list} what={what}>
        {({ pages }) => {
          const loaded = pages.flatMap((page) => (page.ok ? [page.value] : []));
          return (
            <>
              {loaded.length === 0 ? null : children(loaded)}
              {pages.map((page) => (page.ok ? null : <Refusal key={page.error} reason={page.error} />))}
              {list.hasNextPage ? (
                <div className="centered">
                  <PlainButton isBusy={list.isFetchingNextPage} onClick={() => list.fetchNextPage()}>
                    {texts.loadMore}
                  </PlainButton>
                </div>
              ) : null}
            </>
          );
        }}
      </Loaded>
    </>
  );
}

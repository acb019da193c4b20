import type { ReactElement } from 'react';
import type { AcceptedWork, Answer } from '../../../../src/app/contract';
import { ask, type CallValue } from '../api';
import { usePeople } from '../people/people';
import { inboxTexts as texts } from '../texts/inbox';
import { Loaded, Refusal } from '../ui/feedback';
import { PlainButton } from '../ui/plain-button';
import { ResultCount } from '../ui/search-result';
import { Status } from '../ui/status';
import { usePages } from '../ui/table';
import { ApprovalDetails } from './approval-details';
import { type FollowedItem, peopleIn, toAccepted, toDone, toRequested } from './followed';
import styles from './inbox.module.css';
import { type FilterBarProps, InboxFilters, NoRows } from './inbox-filters';
import { matches } from './item';
import { Row } from './row';

type List = 'requested' | 'done';
type Page = CallValue<'approvals/done'> & { work?: readonly AcceptedWork[] };

async function loadPage(list: List, cursor: string | undefined): Promise<Answer<Page>> {
  const hasWork = list === 'done' && cursor === undefined;
  const [approvals, work] = await Promise.all([
    ask(`approvals/${list}`, { cursor }),
    hasWork ? ask('assignments/accepted') : undefined,
  ]);
  if (!approvals.ok || work === undefined) return approvals;
  return work.ok ? { ok: true, value: { ...approvals.value, work: work.value } } : work;
}

/** Lists the viewer's open requests or completed items, newest first. */
export function FollowedList({ list, ...bar }: FilterBarProps & { list: List }): ReactElement {
  const { filter, setFilter } = bar;
  const query = usePages([`approvals/${list}`], (cursor) => loadPage(list, cursor));
  const pages = query.data?.pages.flatMap((page) => (page.ok ? [page.value] : [])) ?? [];
  const approvals = [...new Map(pages.flatMap(({ rows }) => rows).map((row) => [row.approvalId, row])).values()];
  const { nameOf } = usePeople(approvals.flatMap(peopleIn));
  const items = [
    ...approvals.map((each) => (list === 'done' ? toDone : toRequested)(each, nameOf)),
    ...pages.flatMap(({ work = [] }) => work.map(toAccepted)),
  ].sort((one, other) => other.at - one.at);
  const matching = items.filter((item) => matches(item, filter));
  const refusal = query.data?.pages.find((page) => !page.ok);
  const isEmpty = matching.length === 0 && !query.hasNextPage && refusal === undefined;
  return (
    <>
      <InboxFilters {...bar} hasWork={pages.some(({ work = [] }) => work.length > 0)} />
      <Loaded query={query} what={texts.loading}>
        {() => (
          <>
            <ResultCount search={filter} count={matching.length} mayHaveMore={query.hasNextPage} />
            {isEmpty ? (
              <NoRows list={list} isFiltered={items.length > 0} setFilter={setFilter} />
            ) : (
              <ul className={styles.rows} data-plain>
                {matching.map(toRow)}
              </ul>
            )}
            {refusal && <Refusal reason={refusal.error} />}
            {query.hasNextPage ? (
              <footer className={styles.footer}>
                <p>{texts.hasOlder}</p>
                <PlainButton isBusy={query.isFetchingNextPage} onClick={() => query.fetchNextPage()}>
                  {texts.loadMore}
                </PlainButton>
              </footer>
            ) : null}
          </>
        )}
      </Loaded>
    </>
  );
}

const toRow = (item: FollowedItem): ReactElement => (
  <Row
    key={item.key}
    item={item}
    when={item.when}
    actions={
      item.badge && (
        <span className={styles.state}>
          <Status {...item.badge} />
        </span>
      )
    }
    details={item.approvalId && <ApprovalDetails approvalId={item.approvalId} hasUndo />}
  />
);

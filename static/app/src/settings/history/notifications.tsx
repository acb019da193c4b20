import Button from '@atlaskit/button/new';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import type { NotificationFilter, NotificationPage } from '../../../../../src/app/contract';
import { ask } from '../../api';
import { useNavigation } from '../../frame/navigation';
import { PageHeading } from '../../frame/page-heading';
import { Empty, Loaded, Outcome } from '../../ui/feedback';
import { Menu } from '../../ui/menu';
import { usePages } from '../../ui/table';
import { type Choices, choicesIn, routeTo, toFilter } from './address';
import { saveCsv } from './export';
import { Filters } from './filters';
import styles from './history.module.css';
import { MoreRows } from './more-rows';
import { NotificationTable } from './notification-table';
import { ResendFailed, refresh } from './replay';

/** Every message that Baton owed someone, and what became of it. */
export function Notifications(): ReactElement {
  const { below, goTo } = useNavigation();
  const choices = choicesIn(below.join('/'));
  const filter = toFilter(choices);
  const change = (changed: Choices): void => goTo(routeTo({ ...choices, ...changed }));
  const list = usePages(['notifications/search', filter], (cursor) =>
    ask('notifications/search', { ...filter, cursor }),
  );
  const saving = useMutation({ mutationFn: saveCsv });
  return (
    <>
      <PageHeading title="History">
        <span role="status">{saving.isPending ? 'Preparing the file…' : ''}</span>
        <ResendFailed filter={filter} />
        <Button isLoading={list.isRefetching} onClick={refresh}>
          Refresh
        </Button>
        <Menu
          name="the history"
          items={[
            !saving.isPending && { label: 'Save as CSV', choose: () => saving.mutate(filter) },
            {
              label: filter.technical ? 'Hide technical rows' : 'Show technical rows',
              choose: () => change({ technical: filter.technical ? '' : 'yes' }),
            },
          ]}
        />
      </PageHeading>
      <Outcome change={saving} what="Couldn’t save the file" />
      <Filters choices={choices} change={change} />
      <Loaded query={list} what="the notification history">
        {({ pages }) => (
          <>
            <Results
              key={routeTo(choices)}
              pages={pages.flatMap((page) => (page.ok ? [page.value] : []))}
              filter={filter}
            />
            <MoreRows list={list} order={filter.order} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Results({ pages, filter }: { pages: readonly NotificationPage[]; filter: NotificationFilter }): ReactNode {
  const last = pages.at(-1);
  if (last === undefined) return null;
  // The pages of a work item follow its approvals, which can overlap in time.
  const rows = pages
    .flatMap((page) => page.rows)
    .sort((one, other) => (one.createdAt - other.createdAt) * (filter.order === 'oldest' ? 1 : -1));
  return (
    <>
      {last.notes.length === 0 ? null : (
        <section className={`card ${styles.notes}`}>
          <h2>Why this person wasn’t asked</h2>
          {[...new Set(last.notes)].map((note) => (
            <p key={note}>{note}</p>
          ))}
        </section>
      )}
      {rows.length === 0 ? (
        <NoRows filter={filter} isFinished={last.cursor === undefined} />
      ) : (
        <NotificationTable rows={rows} opensUnsent={filter.person !== undefined} />
      )}
    </>
  );
}

function NoRows({ filter, isFinished }: { filter: NotificationFilter; isFinished: boolean }): ReactElement {
  if (!isFinished) return <Empty title="Nothing found so far">Continue the search, or change the filter.</Empty>;
  if (!Object.values(filter).some(Boolean)) {
    return <Empty title="No notifications yet">Messages about approvals and assignments will be listed here.</Empty>;
  }
  return (
    <Empty title="No matching notifications">
      {filter.person !== undefined && filter.subject === undefined
        ? 'Enter a work item or page to see why this person wasn’t asked.'
        : 'Remove a filter to see more.'}
    </Empty>
  );
}

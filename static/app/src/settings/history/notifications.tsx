import Button from '@atlaskit/button/new';
import { useMutation } from '@tanstack/react-query';
import type { ReactElement, ReactNode } from 'react';
import type { NotificationFilter, NotificationPage } from '../../../../../src/app/contract';
import { HeadingActions } from '../../frame/page-heading';
import { historyTexts } from '../../texts/history';
import { Empty, Loaded, Outcome } from '../../ui/feedback';
import { Menu } from '../../ui/menu';
import { usePages } from '../../ui/table';
import { type ChoiceProps, toFilter } from './address';
import { saveCsv } from './export';
import styles from './history.module.css';
import { MoreRows } from './more-rows';
import { NotificationTable } from './notification-table';
import { Resend, refresh } from './replay';
import { searchWithTitles } from './titles';

const texts = historyTexts.page;

/** Lists every notification that Baton had to send, with its outcome. */
export function Notifications({ choices, change, subject }: ChoiceProps & { subject?: string }): ReactElement {
  const filter = toFilter(choices, subject);
  const search = JSON.stringify({ ...filter, order: undefined });
  const list = usePages(
    ['notifications/search', search, filter.order],
    (cursor) => searchWithTitles({ ...filter, cursor }),
    // The table stays while its order changes, so that its header keeps the focus.
    ([, earlier]) => earlier === search,
  );
  const saving = useMutation({ mutationFn: saveCsv });
  return (
    <>
      <HeadingActions>
        <span role="status">{saving.isPending ? texts.preparing : ''}</span>
        <Resend which="emailed" filter={filter} />
        <Resend which="failed" filter={filter} />
        <Button isLoading={list.isRefetching} onClick={refresh}>
          {texts.refresh}
        </Button>
        <Menu
          name={texts.menu}
          items={[
            !saving.isPending && { label: texts.saveCsv, choose: () => saving.mutate(filter) },
            {
              label: filter.technical ? texts.hideTechnical : texts.showTechnical,
              choose: () => change({ technical: filter.technical ? '' : 'yes' }),
            },
          ]}
        />
      </HeadingActions>
      <Outcome change={saving} what={texts.notSaved} />
      <Loaded query={list} what={texts.what}>
        {({ pages }) => (
          <>
            <Results
              key={search}
              reverse={() => change({ order: filter.order === 'oldest' ? undefined : 'oldest' })}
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

type ResultsProps = { pages: readonly NotificationPage[]; filter: NotificationFilter; reverse: () => void };

function Results({ pages, filter, reverse }: ResultsProps): ReactNode {
  const last = pages.at(-1);
  if (last === undefined) return null;
  // A work item's results are paged by approval, and approvals can overlap in time, so the rows need sorting.
  const rows = pages
    .flatMap((page) => page.rows)
    .sort((one, other) => (one.createdAt - other.createdAt) * (filter.order === 'oldest' ? 1 : -1));
  return (
    <>
      {last.notes.length === 0 ? null : (
        <section className={`card ${styles.notes}`}>
          <h2>{filter.type === 'digest' ? texts.digest : texts.notAsked}</h2>
          {[...new Set(last.notes)].map((note) => (
            <p key={note}>{note}</p>
          ))}
        </section>
      )}
      {rows.length === 0 ? (
        <NoRows filter={filter} isFinished={last.cursor === undefined} />
      ) : (
        <NotificationTable
          rows={rows}
          opensUnsent={filter.person !== undefined}
          isOldestFirst={filter.order === 'oldest'}
          reverse={reverse}
        />
      )}
    </>
  );
}

function NoRows({ filter, isFinished }: { filter: NotificationFilter; isFinished: boolean }): ReactElement {
  if (!isFinished) return <Empty title={texts.noneSoFar}>{texts.continueSearch}</Empty>;
  if (!Object.values(filter).some(Boolean)) {
    return <Empty title={texts.noneYet}>{texts.willBeListed}</Empty>;
  }
  return (
    <Empty title={texts.noMatch}>
      {filter.person !== undefined && filter.subject === undefined && filter.type !== 'digest'
        ? texts.enterSubject
        : texts.removeFilter}
    </Empty>
  );
}

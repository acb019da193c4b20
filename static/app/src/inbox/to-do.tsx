import { type ReactElement, useRef, useState } from 'react';
import { inboxTexts as texts } from '../texts/inbox';
import { PlainButton } from '../ui/plain-button';
import { ResultCount } from '../ui/search-result';
import { SelectBox } from '../ui/selection';
import { type StableRow, useStableOrder } from '../ui/stable-order';
import type { BulkApproval } from './bulk';
import styles from './inbox.module.css';
import { type FilterProps, NoRows } from './inbox-filters';
import { matches } from './item';
import { LeadRow } from './lead-row';
import { SelectionBar } from './selection';
import { ShortcutList } from './shortcuts';
import { ApprovalRow, WorkRow } from './task-rows';
import { type ApprovalTask, groupOf, isSelectable, type MyWorkTask, type TaskGroup, type TaskResult } from './tasks';
import type { Tasks } from './use-tasks';

const PAGE_SIZE = 25;

type Props = FilterProps & { tasks: Tasks; bulk: BulkApproval; moreOffers: number };

/** Rows never move while this list is shown. Decided rows stay in place, and new ones are added at the end. */
export function ToDo({ tasks, bulk, moreOffers, filter, setFilter }: Props): ReactElement {
  const { rows } = useStableOrder(tasks.latest, ({ key }) => key);
  const [groups] = useState(() => new Map(tasks.latest.map((task) => [task.key, groupOf(task, Date.now())])));
  const [from, setFrom] = useState(0);
  const top = useRef<HTMLDivElement>(null);
  const matching = rows.filter(({ item }) => matches(item, filter));
  const result = <ResultCount search={filter} count={matching.length} />;
  if (matching.length === 0)
    return (
      <>
        {result}
        <NoRows list="to-do" isFiltered={rows.length > 0} setFilter={setFilter} />
      </>
    );

  const page = matching.slice(from, from + PAGE_SIZE);
  const groupIn = ({ item }: StableRow<MyWorkTask>): TaskGroup => groups.get(item.key) ?? 'new';
  const selectableIn = (some: readonly StableRow<MyWorkTask>[]): readonly ApprovalTask[] =>
    some.flatMap((row) => (isSelectable(row.item) && tasks.outcomeOf(row) === undefined ? [row.item] : []));

  function showPage(first: number): void {
    setFrom(first);
    bulk.clear();
    top.current?.focus({ preventScroll: true });
    top.current?.scrollIntoView();
  }

  function toRow(row: StableRow<MyWorkTask>): ReactElement {
    const { item } = row;
    const shared = { outcome: tasks.outcomeOf(row), record: (result: TaskResult) => tasks.record(item, result) };
    if ('question' in item) return <LeadRow key={item.key} {...shared} task={item} />;
    if ('offer' in item) return <WorkRow key={item.key} {...shared} task={item} />;
    return <ApprovalRow key={item.key} {...shared} task={item} people={tasks.people} seen={tasks.seen} bulk={bulk} />;
  }

  function toSection(group: TaskGroup): ReactElement {
    const members = page.filter((row) => groupIn(row) === group);
    return (
      <section key={group}>
        <header className={styles.group}>
          <SelectBox
            label={texts.selectAll(texts.groups[group])}
            rows={selectableIn(members)}
            isSelected={bulk.isSelected}
            select={bulk.select}
          />
          <h2>{texts.groups[group]}</h2>
        </header>
        <ul className={styles.rows}>{members.map(toRow)}</ul>
      </section>
    );
  }

  return (
    <div ref={top} className={styles.list} tabIndex={-1}>
      {result}
      {[...new Set(page.map(groupIn))].map(toSection)}
      <footer className={styles.footer}>
        {moreOffers === 0 ? null : <p>{texts.moreOffers(moreOffers)}</p>}
        <ShortcutList />
        {page.length === matching.length ? null : (
          <nav aria-label={texts.pages}>
            <span role="status">{texts.range(from + 1, from + page.length, matching.length)}</span>
            <PlainButton disabled={from === 0} onClick={() => showPage(from - PAGE_SIZE)}>
              {texts.previous}
            </PlainButton>
            <PlainButton disabled={from + PAGE_SIZE >= matching.length} onClick={() => showPage(from + PAGE_SIZE)}>
              {texts.next}
            </PlainButton>
          </nav>
        )}
      </footer>
      <SelectionBar tasks={selectableIn(page)} bulk={bulk} />
    </div>
  );
}

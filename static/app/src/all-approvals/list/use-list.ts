import type { InfiniteData, UseInfiniteQueryResult } from '@tanstack/react-query';
import type { Answer, ApprovalList, ApprovalRow, BackfillView, ListCounts } from '../../../../../src/app/contract';
import { ask, queries, replaceAnswer } from '../../api';
import { INDEX_LAG_MS } from '../../lists/backfill';
import { pagedRows, usePagedRows } from '../../lists/use-paged-rows';
import { type ListChoices, toListInput } from '../address';

type Pages = InfiniteData<Answer<ApprovalList>>;

/** The data that depends only on the Space filter. */
type Summary = Pick<ApprovalList, 'counts' | 'space'>;

export type LoadedList = Summary &
  Pick<ApprovalList, 'rows' | 'names' | 'mayReplace' | 'unchecked'> & {
    pages: UseInfiniteQueryResult<Pages>;
    counts?: ListCounts;
    backfill?: BackfillView;
    isSpaceHidden: boolean;
  };

const list = pagedRows({
  call: 'all/approvals',
  ask: (choices: ListChoices, cursor, withCounts) =>
    ask('all/approvals', { ...toListInput(choices), cursor, withCounts }),
  summaryIn: ({ counts, space }): Summary => ({ counts, space }),
  scopeOf: ({ space }) => space,
  // A thorough search can move approvals into the space.
  changesCounts: ({ thorough }) => thorough !== undefined,
});

export const reloadList = list.reload;

/** Updates rows in place, even if they no longer match the filters, so that nothing moves under the pointer. */
export function showChanged(changed: readonly ApprovalRow[]): void {
  if (changed.length === 0) return;
  const byId = new Map(changed.map((row) => [row.approvalId, row]));
  // The result of an action has no evidence, so a row keeps its own.
  function update(row: ApprovalRow): ApprovalRow {
    const next = byId.get(row.approvalId);
    return next === undefined ? row : { ...next, evidence: row.evidence };
  }
  const patch = (page: Answer<ApprovalList>): Answer<ApprovalList> =>
    page.ok ? { ...page, value: { ...page.value, rows: page.value.rows.map(update) } } : page;
  for (const [key, data] of queries.getQueriesData<Pages>({ queryKey: ['all/approvals'] })) {
    if (data !== undefined) replaceAnswer(key, { ...data, pages: data.pages.map(patch) });
  }
}

/** Recounts once a change has reached the indexes. If that fails, the counts are updated with the next list. */
export function recountSoon(choices: ListChoices): void {
  setTimeout(async () => {
    await list.outdateSummary();
    await Promise.allSettled([list.load({ state: 'stuck', space: choices.space })]);
  }, INDEX_LAG_MS);
}

export function useList(choices: ListChoices): LoadedList {
  const { pages, loaded, rows, summary, backfill } = usePagedRows(list, choices);
  const [first] = loaded;
  const unchecked = [...new Set(loaded.flatMap((each) => each.unchecked))];
  return {
    ...summary,
    pages,
    rows,
    names: Object.fromEntries(loaded.flatMap(({ names }) => Object.entries(names))),
    mayReplace: loaded.some(({ mayReplace }) => mayReplace),
    unchecked,
    backfill,
    isSpaceHidden: choices.space !== undefined && first !== undefined && !first.space && unchecked.length === 0,
  };
}

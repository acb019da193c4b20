import type { Clock } from '../../../base/ports';
import type { ApprovalId } from '../../../base/shared/brand';
import type { ListedPage } from '../../../clients/atlassian/confluence/lists';
import type { Approval } from '../../core/model';
import { listedSubject, rankOf, type Space } from '../../core/verdict/listing';
import type { ListQueries } from '../../store/list-queries';
import type { ApprovalQueries } from '../../store/store';
import { type CatchUp, isBehind } from '../search/catch-up';
import type { Scan } from '../search/scan';
import { type FoundRows, findPage } from '../search/search';
import type { ViewerVisibility } from '../search/visibility';
import type { SpaceRow } from './contract';
import { narrow, type RankRange, type RowFilter } from './filter';
import { toSpaceRow } from './row-view';

/**
 * The rows of a space's Approvals page. Candidates come from an index that is sorted by rank, a text that puts problems
 * first (see `rankOf`). The index lags behind, so each candidate is read again by key, and its page as the viewer.
 */

type Deps = {
  clock: Clock;
  listed: Pick<ListQueries, 'listByRank'>;
  queries: Pick<ApprovalQueries, 'loadListed'>;
  visibility: Pick<ViewerVisibility, 'read'>;
  catchUp: CatchUp;
};

/** `position` is the rank in the index, after which the next page continues. `rank` is the current one, to sort by. */
type RankedRow = { readonly row: SpaceRow; readonly position: string; readonly rank: string };

const MAX_QUERIES = 5;
const MAX_PER_QUERY = 100;
/** Each page that the viewer can open costs a REST point. */
const MAX_CHECKED = 100;

/** Finds the rows that the viewer may see in one space. Create one instance per call. */
export function createSpaceRowSearch({ clock, listed, queries, visibility, catchUp }: Deps, space: Space) {
  const freshById = new Map<ApprovalId, Approval>();
  const remember = (found: readonly Approval[]) => {
    for (const approval of found) freshById.set(approval.id, approval);
  };

  async function find(filter: RowFilter, limit: number, after = ''): Promise<FoundRows<SpaceRow>> {
    // `!` sorts before every character of a rank, and `~` after, so the ranges continue right after the previous page.
    const ranges = narrow(filter.ranges, [{ from: `${after}!`, to: '~' }]);
    if (ranges.length === 0) return { found: [], isCut: false };
    // `findPage` looks one row ahead. Twice as many candidates leave room for hidden pages.
    const rowsPerQuery = filter.maySkipRows ? MAX_PER_QUERY : Math.min(MAX_PER_QUERY, 2 * (limit + 1));
    const scan = scanRanks(ranges, filter, rowsPerQuery);
    const page = await findPage(scan, (batch) => confirm(batch, filter), { limit, maxChecked: MAX_CHECKED });
    const sorted = page.found.toSorted((left, right) => (left.rank < right.rank ? -1 : 1));
    return { ...page, found: sorted.map(({ row }) => row) };
  }

  function scanRanks(ranges: readonly RankRange[], { mayMatch }: RowFilter, limit: number): Scan {
    const unread: Approval[] = [];
    const unfinished = [...ranges];
    let reached = ranges[0]?.from ?? '';
    let queryCount = 0;
    let cursor: string | undefined;
    const hasMore = () => unfinished.length > 0;

    async function takeFirst(): Promise<Approval | undefined> {
      while (unread.length === 0 && queryCount < MAX_QUERIES) {
        const [range] = unfinished;
        if (range === undefined) break;
        const page = await listed.listByRank(space, range, { limit, cursor });
        unread.push(...page.approvals);
        cursor = page.cursor;
        if (cursor === undefined) unfinished.shift();
        queryCount += 1;
      }
      return unread.shift();
    }

    return {
      async next(wanted) {
        const approvals: Approval[] = [];
        while (approvals.length < wanted) {
          const approval = await takeFirst();
          if (approval === undefined) return { approvals, reached, isEnd: !hasMore(), isCut: hasMore() };
          reached = rankOf(approval);
          if (mayMatch(approval)) approvals.push(approval);
        }
        return { approvals, reached, isEnd: !hasMore() && !unread.some(mayMatch), isCut: false };
      },
    };
  }

  /** Reads the approvals by key, and their pages as the viewer. */
  async function confirm(batch: readonly Approval[], filter: RowFilter): Promise<readonly RankedRow[]> {
    // A row also shows the last approved version, which can belong to an earlier approval.
    const ids = batch.flatMap(({ id, listing }) => [id, ...(listing?.earlier ? [listing.earlier.id] : [])]);
    const [stored, subjects] = await Promise.all([
      queries.loadListed([...new Set(ids)]),
      visibility.read(batch.map(listedSubject)),
    ]);
    remember(stored.map(({ state }) => state));

    const rows: RankedRow[] = [];
    for (const [index, approval] of batch.entries()) {
      const page = subjects[index]?.page;
      const row = page && (await refreshRankedRow(approval, page, filter));
      if (row) rows.push(row);
    }
    return rows;
  }

  /** Applies any move or edit that Baton has missed. Undefined if the row no longer belongs in the list. */
  async function refreshRankedRow(
    indexed: Approval,
    page: ListedPage,
    filter: RowFilter,
  ): Promise<RankedRow | undefined> {
    const current = () => freshById.get(indexed.id) ?? indexed;
    const isMoved = page.spaceId !== space.containerId;
    if (isMoved || isBehind(current(), page)) remember(await catchUp({ ...page, kind: 'page' }));
    const approval = current();
    if (isMoved || !filter.mayMatch(approval)) return undefined;
    const earlier = approval.listing?.earlier && freshById.get(approval.listing.earlier.id);
    const row = toSpaceRow(approval, { page, earlier, at: clock.now() });
    return row && filter.matches(row) ? { row, position: rankOf(indexed), rank: rankOf(approval) } : undefined;
  }

  /** `freshApprovals` returns the approvals that were read by key, which are newer than any index. */
  return { find, freshApprovals: (): readonly Approval[] => [...freshById.values()] };
}

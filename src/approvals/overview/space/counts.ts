import { inChunks } from '../../../base/shared/parallel';
import type { Subject } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { listedSubject, type Space } from '../../core/verdict/listing';
import type { ListQueries } from '../../store/list-queries';
import { MAX_COUNTED, toCount, type ViewerVisibility } from '../search/visibility';
import type { Count, SpaceOverview } from './contract';
import { isInRanges, RANGES, type RankRange } from './filter';

type Deps = { listed: Pick<ListQueries, 'listByRank'>; visibility: Pick<ViewerVisibility, 'countShown'> };

/** Further queries are needed only to make up for hidden pages. */
const MAX_QUERIES = 3;
const MAX_SEARCHES = 5;

/**
 * The counts on a space's Approvals page, each of which is one or two ranges of the index. They include only pages that the
 * viewer can open. `freshApprovals` were just read by key, so they replace their copies in the index, which lags
 * behind.
 */
export async function countRows(
  { listed, visibility }: Deps,
  space: Space,
  freshApprovals: readonly Approval[],
): Promise<Pick<SpaceOverview, 'counts' | 'hasPagesToRequest'>> {
  const pages = new Map<string, Subject>();
  const freshIds = new Set(freshApprovals.map(({ id }) => id));
  const countShown = async (subjects: readonly Subject[]) => (await visibility.countShown([subjects]))[0]?.count ?? 0;

  async function countRange(range: RankRange): Promise<Count> {
    const freshInRange = freshApprovals.filter((approval) => isInRanges([range], approval));
    let value = 0;
    let queryCount = 0;
    let cursor: string | undefined;
    do {
      const page = await listed.listByRank(space, range, { limit: MAX_COUNTED, cursor });
      const indexed = page.approvals.filter(({ id }) => !freshIds.has(id));
      const approvals = queryCount === 0 ? [...freshInRange, ...indexed] : indexed;
      const subjects = approvals.map(listedSubject);
      for (const subject of subjects) pages.set(subject.id, subject);
      value += await countShown(subjects);
      cursor = page.cursor;
      queryCount += 1;
    } while (cursor !== undefined && value < MAX_COUNTED && queryCount < MAX_QUERIES);
    return toCount(value, cursor !== undefined);
  }

  async function countRanges(ranges: readonly RankRange[]): Promise<Count> {
    const parts = await Promise.all(ranges.map(countRange));
    const total = parts.reduce((sum, { value }) => sum + value, 0);
    const isAnyCut = parts.some(({ isCut }) => isCut);
    return toCount(total, isAnyCut);
  }

  /** A page can have several rows, so the total counts the distinct pages that `countRange` has collected. */
  async function countPages(isAnyCut: boolean): Promise<Count> {
    const chunks = inChunks(MAX_COUNTED, [...pages.values()]);
    let value = 0;
    for (const chunk of chunks.slice(0, MAX_SEARCHES)) if (value < MAX_COUNTED) value += await countShown(chunk);
    return toCount(value, isAnyCut || chunks.length > MAX_SEARCHES);
  }

  const rangeCounts = await Promise.all([
    countRanges(RANGES.approved),
    countRanges(RANGES.open),
    countRanges(RANGES.outdated),
    countRanges(RANGES.lapsed),
    // Rejected and expired approvals have no count of their own, but their pages belong to the total.
    countRanges(RANGES.ended),
  ]);
  const [approved, open, outdated, lapsed] = rangeCounts;
  const counts = { pages: await countPages(rangeCounts.some(({ isCut }) => isCut)), approved, open, outdated, lapsed };
  const hasPagesToRequest = outdated.value + lapsed.value > 0 && (await countRanges(RANGES.toRequest)).value > 0;
  return { counts, hasPagesToRequest };
}

import { inChunks } from '../../../base/shared/parallel';
import type { Subject } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { listedSubject, type Space } from '../../core/verdict/listing';
import type { ListQueries } from '../../store/list-queries';
import { MAX_COUNTED, toCount, type ViewerVisibility } from '../search/visibility';
import type { Count, SpaceCount } from './contract';
import { isInRankRange, RANGES, type RankRange } from './filter';

type Deps = { listed: Pick<ListQueries, 'listByRank'>; visibility: Pick<ViewerVisibility, 'countShown'> };

/** Further queries are needed only to make up for hidden pages. */
const MAX_QUERIES = 3;
const MAX_SEARCHES = 5;

/**
 * Counts the rows and pages that the viewer can open. The approvals in `exact` were just read by key, so they are newer
 * than the index.
 */
export async function countRows(
  { listed, visibility }: Deps,
  space: Space,
  exact: readonly Approval[],
): Promise<Record<SpaceCount, Count>> {
  const pages = new Map<string, Subject>();
  const isExact = new Set(exact.map(({ id }) => id));
  const countShown = async (subjects: readonly Subject[]) => (await visibility.countShown([subjects]))[0]?.count ?? 0;

  async function countIn(range: RankRange): Promise<Count> {
    let known = exact.filter((each) => isInRankRange(range, each));
    let [value, asked] = [0, 0];
    let cursor: string | undefined;
    do {
      const page = await listed.listByRank(space, range, { limit: MAX_COUNTED, cursor });
      const subjects = [...known, ...page.approvals.filter(({ id }) => !isExact.has(id))].map(listedSubject);
      for (const subject of subjects) pages.set(subject.id, subject);
      value += await countShown(subjects);
      [known, cursor, asked] = [[], page.cursor, asked + 1];
    } while (cursor !== undefined && value < MAX_COUNTED && asked < MAX_QUERIES);
    return toCount(value, cursor !== undefined);
  }

  async function countPages(isAnyCut: boolean): Promise<Count> {
    const chunks = inChunks(MAX_COUNTED, [...pages.values()]);
    let value = 0;
    for (const chunk of chunks.slice(0, MAX_SEARCHES)) if (value < MAX_COUNTED) value += await countShown(chunk);
    return toCount(value, isAnyCut || chunks.length > MAX_SEARCHES);
  }

  const all = await Promise.all([
    countIn(RANGES.approved),
    countIn(RANGES.open),
    countIn(RANGES.outdated),
    countIn(RANGES.lapsed),
    countIn(RANGES.ended),
  ]);
  const [approved, open, outdated, lapsed] = all;
  return { pages: await countPages(all.some(({ isCut }) => isCut)), approved, open, outdated, lapsed };
}

import type { Store } from '../../../base/ports';
import type { ApprovalId } from '../../../base/shared/brand';
import type { Approval } from '../../core/model';
import { positionOf, positionsBetween, tracksSubject } from '../../core/verdict/listing';
import { type ListFilter, matchesName, matchesRecord } from './filter';
import { createStageReader, type StageReader } from './stage-reader';

/**
 * The index files each approval under one stage, such as `overdue`, sorted by its position: its time and ID. A list
 * covers several stages, so a scan merges them as a merge sort does.
 */

type Limits = {
  /** The position after which to continue. */
  readonly after?: string;
  /** The last position to read. */
  readonly until?: string;
  /** The maximum number of 100-row queries, not counting each stage's small first query. */
  readonly maxQueries?: number;
};

/**
 * Every approval up to the position `reached` has been checked. `isEnd` means that there are no more, and `isCut` that
 * the scan has used up its queries.
 */
type Batch = {
  readonly approvals: readonly Approval[];
  readonly reached: string;
  readonly isEnd: boolean;
  readonly isCut: boolean;
};

/** Returns fewer than `wanted` approvals only at the end of the list, or when it hits the query limit. */
export type Scan = { next(wanted: number): Promise<Batch> };

/** `unread` holds the rows that were fetched but not yet merged. */
type Partition = { readonly reader: StageReader; unread: Approval[] };

/** Enough for a page of a list, even if all of its rows are in one stage. */
const FIRST_ROWS = 30;
const FURTHER_ROWS = 100;
const MAX_QUERIES = 8;

const needsQuery = ({ unread, reader }: Partition): boolean => unread.length === 0 && reader.hasMore();

/**
 * Reads the approvals of several stages as one ordered list. Doesn't check access. The approvals come from an index, so
 * they can be a few seconds old.
 */
export function createScan(store: Pick<Store, 'query'>, filter: ListFilter, limits: Limits = {}): Scan {
  const { after, until, maxQueries = MAX_QUERIES } = limits;
  const descending = filter.order === 'newest';
  const { from, to } = positionsBetween(filter.from, filter.to);
  const range = descending ? { from: until ?? from, to } : { from, to: until ?? to };
  const partitions = filter.stages.map(
    (stage): Partition => ({
      reader: createStageReader(store, stage, { ...filter, range, descending, after }),
      unread: [],
    }),
  );
  /** An approval that has just changed can be in two stages. */
  const seen = new Set<ApprovalId>();
  let reached = after ?? (descending ? range.to : range.from);
  let queriesLeft = maxQueries;

  async function loadMore(partition: Partition): Promise<void> {
    partition.unread = [...(await partition.reader.read(partition.reader.isStarted() ? FURTHER_ROWS : FIRST_ROWS))];
  }

  /** The next row is known only once every partition has loaded its first row. Returns false at the limit. */
  async function refillPartitions(): Promise<boolean> {
    while (partitions.some(needsQuery)) {
      const empty = partitions.filter(needsQuery);
      queriesLeft -= empty.filter(({ reader }) => reader.isStarted()).length;
      if (queriesLeft < 0) return false;
      await Promise.all(empty.map(loadMore));
    }
    return true;
  }

  function takeFirst(): Approval | undefined {
    const heads = partitions.flatMap(({ unread }) => (unread[0] ? [{ unread, position: positionOf(unread[0]) }] : []));
    const sorted = heads.toSorted((left, right) => (left.position < right.position ? -1 : 1));
    return sorted.at(descending ? -1 : 0)?.unread.shift();
  }

  async function next(wanted: number): Promise<Batch> {
    const approvals: Approval[] = [];
    let isCut = false;
    while (approvals.length < wanted) {
      isCut = !(await refillPartitions());
      const approval = isCut ? undefined : takeFirst();
      if (approval === undefined) break;
      reached = positionOf(approval);
      if (seen.has(approval.id) || !mayMatch(filter, approval)) continue;
      seen.add(approval.id);
      approvals.push(approval);
    }
    const isEnd = partitions.every((partition) => partition.unread.length === 0 && !needsQuery(partition));
    return { approvals, reached, isEnd, isCut };
  }

  return { next };
}

function mayMatch(filter: ListFilter, approval: Approval): boolean {
  // By default, only pending and approved approvals are ruled out by their stored name. The others miss renames.
  const isNameTrusted = filter.trustsNamesOf === undefined ? tracksSubject(approval) : filter.trustsNamesOf === 'all';
  return matchesRecord(filter, approval) && (!isNameTrusted || matchesName(filter, approval.subject));
}

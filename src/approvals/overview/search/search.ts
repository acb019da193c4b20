import type { Store } from '../../../base/ports';
import type { ApprovalId } from '../../../base/shared/brand';
import type { SubjectName } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { positionOf } from '../../core/verdict/listing';
import type { ApprovalQueries } from '../../store/store';
import { type ListFilter, matchesName, matchesRecord } from './filter';
import { createScan, type Scan } from './scan';

/**
 * Fills one page of a list. The index supplies candidates, but it lags behind and knows nothing of access. So they are
 * confirmed in batches until the page is full, the list ends, or a limit is reached.
 */

type Deps = { store: Pick<Store, 'query'>; queries: Pick<ApprovalQueries, 'loadListed'> };

/** Checks the reader's access. Returns each approval's subject in the same order, or undefined if it is hidden. */
type SubjectOpener<Shown> = (approvals: readonly Approval[]) => Promise<readonly (Shown | undefined)[]>;

type Limits = {
  readonly limit: number;
  /** The maximum number of approvals to check access for. Must be larger than `limit`. */
  readonly maxChecked?: number;
  /** For a list whose checks can be slow. It checks one portion at a time, and stops when the time is up. */
  readonly pace?: {
    planPortions(approvals: readonly Approval[]): readonly (readonly Approval[])[];
    isTimeUp(): boolean;
  };
};

type Search<Shown> = Limits & { readonly after?: string; readonly open: SubjectOpener<Shown> };

/** `position` is the original position in the list, even if the approval has since closed. */
export type Hit<Shown> = { readonly approval: Approval; readonly subject: Shown; readonly position: string };

/**
 * `after` is the position at which to continue. It can belong to a hidden approval, so a reader may get it only
 * through `cursors.ts`. `isCut` means that the search stopped at a limit, and can't tell whether more rows match.
 */
export type FoundRows<Row> = { readonly found: readonly Row[]; readonly after?: string; readonly isCut: boolean };

const MAX_CHECKED = 125;
const MAX_BATCH_SIZE = 100;
/** More than the first scan may use, so that the second always gets as far. */
const MAX_RESCAN_QUERIES = 24;

/** Finds one page of approvals in the given stages. */
export function findListed<Shown extends SubjectName>(
  deps: Deps,
  filter: ListFilter,
  { after, open, ...limits }: Search<Shown>,
): Promise<FoundRows<Hit<Shown>>> {
  const scan = createScan(deps.store, filter, { after });
  return findPage(scan, (approvals) => confirmListed(deps, filter, approvals, open), limits);
}

/**
 * Like `findListed`, for a file that must be complete. A scan reads one stage after another, so it misses an approval
 * that moves to a stage which it has already read. This scans the page's range again, and adds such approvals at the end.
 */
export async function findListedWithoutGaps<Shown extends SubjectName>(
  deps: Deps,
  filter: ListFilter,
  search: Search<Shown>,
): Promise<FoundRows<Hit<Shown>>> {
  const checked = new Set<ApprovalId>();
  const open: SubjectOpener<Shown> = (approvals) => {
    for (const { id } of approvals) checked.add(id);
    return search.open(approvals);
  };
  const page = await findListed(deps, filter, { ...search, open });

  const range = { after: search.after, until: page.after, maxQueries: MAX_RESCAN_QUERIES };
  const { approvals } = await createScan(deps.store, filter, range).next(Number.POSITIVE_INFINITY);
  const missed = approvals.filter(({ id }) => !checked.has(id));
  return { ...page, found: [...page.found, ...(await confirmListed(deps, filter, missed, search.open))] };
}

/**
 * Finds one page of any list. `confirm` returns the rows that the reader can see. The search looks one row ahead, so
 * that it offers a next page only if the reader can see a row there.
 */
export async function findPage<Row extends { readonly position: string }>(
  scan: Scan,
  confirm: (approvals: readonly Approval[]) => Promise<readonly Row[]>,
  { limit, maxChecked = MAX_CHECKED, pace }: Limits,
): Promise<FoundRows<Row>> {
  const found: Row[] = [];
  let checked = 0;
  while (true) {
    const wanted = batchSize(limit + 1 - found.length, checked, found.length);
    const { approvals, reached, isEnd, isCut } = await scan.next(Math.min(wanted, maxChecked - checked));
    const { rows, stoppedAt } = await confirmInPortions(approvals, confirm, pace);
    found.push(...rows);
    checked += approvals.length;
    if (found.length > limit) return { found: found.slice(0, limit), after: found[limit - 1]?.position, isCut: false };
    if (stoppedAt !== undefined) return { found, after: stoppedAt, isCut: true };
    if (isEnd) return { found, isCut: false };
    if (isCut || checked >= maxChecked || pace?.isTimeUp()) return { found, after: reached, isCut: true };
  }
}

/** `stoppedAt` is the position of the last approval that was checked, if no time was left for the others. */
async function confirmInPortions<Row>(
  approvals: readonly Approval[],
  confirm: (approvals: readonly Approval[]) => Promise<readonly Row[]>,
  pace: Limits['pace'],
): Promise<{ rows: readonly Row[]; stoppedAt?: string }> {
  const rows: Row[] = [];
  let last: Approval | undefined;
  for (const portion of pace?.planPortions(approvals) ?? [approvals]) {
    if (last !== undefined && pace?.isTimeUp()) return { rows, stoppedAt: positionOf(last) };
    rows.push(...(await confirm(portion)));
    last = portion.at(-1);
  }
  return { rows };
}

/**
 * How many candidates to check next: at least one for each missing row, and more if earlier ones dropped out. If 10 of
 * 20 were visible and 5 rows are missing, that is 10. A visible subject costs REST points even if the page has no room
 * for it, so the estimate is capped at the number checked so far.
 */
function batchSize(missing: number, checked: number, found: number): number {
  const estimate = Math.ceil((missing * checked) / Math.max(found, 1));
  const cappedEstimate = Math.min(estimate, checked);
  return Math.min(Math.max(missing, cappedEstimate), MAX_BATCH_SIZE);
}

/** Keeps the approvals that the reader can see, and that still match when they are read by key. */
export async function confirmListed<Shown extends SubjectName>(
  { queries }: Pick<Deps, 'queries'>,
  filter: ListFilter,
  approvals: readonly Approval[],
  open: SubjectOpener<Shown>,
): Promise<readonly Hit<Shown>[]> {
  const subjects = approvals.length === 0 ? [] : await open(approvals);
  const shown = approvals.flatMap((listed, index) => {
    const subject = subjects[index];
    return subject !== undefined && matchesName(filter, subject) ? [{ listed, subject }] : [];
  });
  const stored = await queries.loadListed(shown.map(({ listed }) => listed.id));
  const current = new Map(stored.map(({ state }) => [state.id, state]));
  return shown.flatMap(({ listed, subject }) => {
    const approval = current.get(listed.id);
    return approval && matchesRecord(filter, approval) ? [{ approval, subject, position: positionOf(listed) }] : [];
  });
}

import type { Clock, Store } from '../../../base/ports';
import { isTimeUp } from '../../../base/runtime/time-left';
import type { ApprovalId } from '../../../base/shared/brand';
import type { Approval } from '../../core/model';
import { type IndexedStage, listedSubject, type Space } from '../../core/verdict/listing';
import { LIST_STATES, type ListState, matchesRecord, STATE_STAGES } from '../search/filter';
import { createStageReader } from '../search/stage-reader';
import type { ViewerVisibility } from '../search/visibility';
import { MAX_COUNTED, toCount } from '../search/visibility';
import type { ListCounts } from './contract';

/**
 * The counts in All approvals, such as "12 overdue". They include only subjects that the viewer can open, and stop at
 * `MAX_COUNTED`. Each pass reads some approvals from the index, which files each under one stage, and asks the products
 * how many are visible. If hidden subjects leave a count below the cap, another pass reads more.
 */

type Deps = { clock: Clock; store: Pick<Store, 'query'>; visibility: Pick<ViewerVisibility, 'countShown'> };

/** Stages that belong to the same counts. `shown` is the number of visible approvals found in them so far. */
type Part = ReturnType<typeof createPartReader> & {
  readonly stages: readonly IndexedStage[];
  shown: number;
};

/**
 * The counts overlap: `stuck-overdue` is open, stuck, and overdue. These parts don't, and each count is a sum of some.
 */
const PARTS: readonly (readonly IndexedStage[])[] = [
  ['overdue'],
  ['stuck-overdue'],
  ['pending-outdated-overdue'],
  ['stuck'],
  ['pending-outdated'],
  ['waiting'],
  ['outdated'],
  STATE_STAGES.closed.filter((stage) => stage !== 'outdated'),
];

/** Leaves room for some hidden subjects, which would otherwise take another pass. */
const SPARE_ROWS = 30;
const MAX_PASSES = 3;

/**
 * Counts the approvals whose subjects the viewer can open. `freshApprovals` were just read by key, so they are
 * newer than the index.
 */
export async function countListed(
  { clock, store, visibility }: Deps,
  space: Space | undefined,
  freshApprovals: readonly Approval[],
): Promise<ListCounts> {
  const parts = PARTS.map((stages): Part => ({ ...createPartReader(store, stages, space), stages, shown: 0 }));
  const seen = new Set<ApprovalId>(freshApprovals.map(({ id }) => id));
  // One flag covers all counts, so that no count reveals a hidden approval's state.
  let isComplete = true;
  const partsOf = (state: ListState) =>
    parts.filter(({ stages }) => stages.every((stage) => STATE_STAGES[state].includes(stage)));
  const shownIn = (state: ListState) => partsOf(state).reduce((sum, { shown }) => sum + shown, 0);

  /** True only the first time, because the index can have an approval that has just changed in two stages. */
  function markIfUnseen({ id }: Approval): boolean {
    const wasSeen = seen.has(id);
    seen.add(id);
    return !wasSeen;
  }

  async function countNextBatch(partsToRead: readonly Part[], alreadyRead: readonly Approval[]): Promise<void> {
    const groups = await Promise.all(
      partsToRead.map(async (part) => [
        ...alreadyRead.filter((approval) => matchesRecord({ stages: part.stages, space, order: 'newest' }, approval)),
        ...(await part.read()).filter(markIfUnseen),
      ]),
    );
    const tallies = await visibility.countShown(groups.map((approvals) => approvals.map(listedSubject)));
    for (const [index, part] of partsToRead.entries()) {
      part.shown += tallies[index]?.count ?? 0;
      isComplete &&= tallies[index]?.isComplete === true;
    }
  }

  await countNextBatch(parts, freshApprovals);
  for (let pass = 1; pass < MAX_PASSES && !isTimeUp(clock); pass += 1) {
    const statesBelowCap = LIST_STATES.filter((state) => shownIn(state) < MAX_COUNTED);
    const unfinishedParts = [...new Set(statesBelowCap.flatMap(partsOf))].filter((part) => part.hasMore());
    await countNextBatch(unfinishedParts, []);
  }

  return countsOf((state) => toCount(shownIn(state), !isComplete || partsOf(state).some((part) => part.hasMore())));
}

export const countsOf = (count: (state: ListState) => ListCounts[ListState]): ListCounts => ({
  open: count('open'),
  overdue: count('overdue'),
  stuck: count('stuck'),
  outdated: count('outdated'),
  closed: count('closed'),
});

/** Reads enough approvals for a count. The first pass makes the same queries however many there are. */
function createPartReader(store: Deps['store'], stages: readonly IndexedStage[], space: Space | undefined) {
  let readers = stages.map((stage) => createStageReader(store, stage, { space, descending: true }));
  const [firstStageReader] = readers;

  /** A query returns 100 rows at most, so the spare ones come from the other end of the first stage. */
  async function readFirstStage(): Promise<readonly Approval[]> {
    const fromOldest = stages.slice(0, 1).map((stage) => createStageReader(store, stage, { space }).read(SPARE_ROWS));
    const [newest = [], oldest = []] = await Promise.all([firstStageReader?.read(MAX_COUNTED), ...fromOldest]);
    // If the two ends overlap, there is nothing between them.
    const isStageExhausted = oldest.some(({ id }) => newest.some((approval) => approval.id === id));
    if (isStageExhausted) readers = readers.slice(1);
    return [...newest, ...oldest];
  }

  async function read(): Promise<readonly Approval[]> {
    const isFirstPass = firstStageReader?.isStarted() === false;
    const approvals = isFirstPass ? [...(await readFirstStage())] : [];
    for (const reader of readers) {
      const room = MAX_COUNTED + SPARE_ROWS - approvals.length;
      // The first pass asks every stage, for at least one row. Later passes stop when they have enough.
      const isWanted = isFirstPass ? !reader.isStarted() : room > 0 && reader.hasMore();
      if (isWanted) approvals.push(...(await reader.read(Math.min(Math.max(room, 1), MAX_COUNTED))));
    }
    return approvals;
  }

  return { read, hasMore: (): boolean => readers.some((reader) => reader.hasMore()) };
}

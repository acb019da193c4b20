import type { Store } from '../../../base/ports';
import type { ApprovalId } from '../../../base/shared/brand';
import type { Approval } from '../../core/model';
import { type IndexedStage, listedSubject, type Space } from '../../core/verdict/listing';
import { LIST_STATES, type ListState, matchesRecord, STATE_STAGES } from '../search/filter';
import { createStageReader } from '../search/stage-reader';
import type { ViewerVisibility } from '../search/visibility';
import { MAX_COUNTED, toCount } from '../search/visibility';
import type { ListCounts } from './contract';

type Deps = { store: Pick<Store, 'query'>; visibility: Pick<ViewerVisibility, 'countShown'> };

/** Stages that belong to the same counts. `shown` grows with each round. */
type Part = ReturnType<typeof createPartReader> & {
  readonly stages: readonly IndexedStage[];
  shown: number;
};

/** The counts overlap, so each is a sum of these. */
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

/** Leaves room for some hidden subjects, which would otherwise take another round. */
const SPARE = 30;
const MAX_ROUNDS = 3;

/** Reads enough approvals for a count. The first round makes the same queries however many there are. */
function createPartReader(store: Deps['store'], stages: readonly IndexedStage[], space: Space | undefined) {
  let readers = stages.map((stage) => createStageReader(store, stage, { space, descending: true }));
  const [largest] = readers;

  /** A query returns 100 rows at most, so the spare ones come from the other end of the first stage. */
  async function readFirst(): Promise<readonly Approval[]> {
    const fromOldest = stages.slice(0, 1).map((stage) => createStageReader(store, stage, { space }).read(SPARE));
    const [newest = [], oldest = []] = await Promise.all([largest?.read(MAX_COUNTED), ...fromOldest]);
    const haveMet = oldest.some(({ id }) => newest.some((each) => each.id === id));
    if (haveMet) readers = readers.slice(1);
    return [...newest, ...oldest];
  }

  async function read(): Promise<readonly Approval[]> {
    const isFirst = largest?.isStarted() === false;
    const approvals = isFirst ? [...(await readFirst())] : [];
    for (const reader of readers) {
      const room = MAX_COUNTED + SPARE - approvals.length;
      const isWanted = isFirst ? !reader.isStarted() : room > 0 && reader.hasMore();
      if (isWanted) approvals.push(...(await reader.read(Math.min(Math.max(room, 1), MAX_COUNTED))));
    }
    return approvals;
  }

  return { read, hasMore: (): boolean => readers.some((reader) => reader.hasMore()) };
}

/**
 * Counts the approvals whose subjects the viewer can open. The approvals in `exact` were just read by key, so they are
 * newer than the index.
 */
export async function countListed(
  { store, visibility }: Deps,
  space: Space | undefined,
  exact: readonly Approval[],
): Promise<ListCounts> {
  const parts = PARTS.map((stages): Part => ({ ...createPartReader(store, stages, space), stages, shown: 0 }));
  const seen = new Set<ApprovalId>(exact.map(({ id }) => id));
  // One flag covers all counts, so that no count reveals a hidden approval's state.
  let isComplete = true;
  const partsOf = (state: ListState) =>
    parts.filter(({ stages }) => stages.every((stage) => STATE_STAGES[state].includes(stage)));
  const shownIn = (state: ListState) => partsOf(state).reduce((all, { shown }) => all + shown, 0);

  /** An approval that has just changed can be in two stages. */
  function isNew({ id }: Approval): boolean {
    const wasSeen = seen.has(id);
    seen.add(id);
    return !wasSeen;
  }

  async function countRound(some: readonly Part[], known: readonly Approval[]): Promise<void> {
    const groups = await Promise.all(
      some.map(async (part) => [
        ...known.filter((each) => matchesRecord({ stages: part.stages, space, order: 'newest' }, each)),
        ...(await part.read()).filter(isNew),
      ]),
    );
    const tallies = await visibility.countShown(groups.map((approvals) => approvals.map(listedSubject)));
    for (const [index, part] of some.entries()) {
      part.shown += tallies[index]?.count ?? 0;
      isComplete &&= tallies[index]?.isComplete === true;
    }
  }

  await countRound(parts, exact);
  for (let round = 1; round < MAX_ROUNDS; round += 1) {
    const short = LIST_STATES.filter((state) => shownIn(state) < MAX_COUNTED).flatMap(partsOf);
    await countRound(
      [...new Set(short)].filter((part) => part.hasMore()),
      [],
    );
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

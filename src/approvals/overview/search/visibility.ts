import { inChunks, inParallel } from '../../../base/shared/parallel';
import { confirmByCounts } from '../../../clients/atlassian/counting';
import { SUBJECT_KINDS, type Subject, subjectRef } from '../../../site/subjects/core/model';
import type { Viewer } from '../../../site/subjects/viewer';
import { createReaders, type ReaderDeps, type ViewedSubject } from './readers';
import { createViewerSpaces, type KnownSpace, type ViewerSpaces } from './spaces';

/** If `isComplete` is false, some subjects couldn't be checked within the limits, and were left out. */
type Tally = { readonly count: number; readonly isComplete: boolean };

type Options = {
  readonly spaces?: Pick<ViewerSpaces, 'ask' | 'mayBrowse'>;
  readonly space?: KnownSpace;
  readonly pointsForReads?: number;
};

const PER_READ = 100;
/** The REST points to spend on reading subjects one by one, if a product can't count them. */
const POINTS_FOR_READS = 100;
/** The maximum number of searches that `findVisibleRefs` runs to find hidden subjects. */
const MAX_SEARCHES = 80;

/** Counts are capped at this number. */
export const MAX_COUNTED = 100;

/** Exactly 100 is also shown as "100+", so that the plus sign doesn't reveal a hidden subject. */
export const toCount = (value: number, hasMore: boolean): { value: number; isCut: boolean } => ({
  value: Math.min(value, MAX_COUNTED),
  isCut: hasMore || value >= MAX_COUNTED,
});

const distinct = (subjects: readonly Subject[]): readonly Subject[] => [
  ...new Map(subjects.map((each) => [subjectRef(each), each])).values(),
];

/** Whole spaces are often hidden, so sorting the subjects by space minimizes the number of searches. */
const bySpace = (subjects: readonly Subject[]): readonly Subject[] =>
  distinct(subjects).toSorted((one, other) => one.container.localeCompare(other.container, 'en'));

const sum = (tallies: readonly Tally[]): Tally => ({
  count: tallies.reduce((all, { count }) => all + count, 0),
  isComplete: tallies.every(({ isComplete }) => isComplete),
});

/**
 * Determines which subjects the viewer can open. Only `read` and `confirm` are reliable enough to show a subject.
 * Figures come from the products' searches, which cost one point for hundreds of subjects. Create one instance per call.
 */
export function createVisibility(
  deps: ReaderDeps,
  viewer: Viewer,
  { spaces = createViewerSpaces(deps, viewer), space, pointsForReads = POINTS_FOR_READS }: Options = {},
) {
  const readers = createReaders(deps, viewer, spaces, space);
  const isShown = new Map<string, boolean>();
  const wasRead = new Map<string, ViewedSubject | undefined>();
  /** Subjects that couldn't be counted, and for which no points were left. */
  const skipped = new Set<string>();
  let pointsLeft = pointsForReads;
  let searches = 0;

  const isVisibilityKnown = (subject: Subject): boolean => isShown.has(subjectRef(subject));
  const unknownAmong = (subjects: readonly Subject[]) =>
    subjects.filter((each) => !isVisibilityKnown(each) && !skipped.has(subjectRef(each)));
  const knownShown = (subjects: readonly Subject[]) => subjects.filter((each) => isShown.get(subjectRef(each)));

  /** Returns each subject as it is now, or undefined if the viewer can't open it. */
  async function read(subjects: readonly Subject[]): Promise<readonly (ViewedSubject | undefined)[]> {
    const unread = distinct(subjects).filter((each) => !wasRead.has(subjectRef(each)));
    await inParallel(SUBJECT_KINDS.length, batchesOf(unread, PER_READ), async ({ kind, batch }) => {
      const found = await readers[kind].read(batch);
      for (const each of batch) {
        const live = found.find(({ id }) => id === each.id);
        wasRead.set(subjectRef(each), live);
        isShown.set(subjectRef(each), live !== undefined && !live.isElsewhere);
      }
    });
    return subjects.map((each) => wasRead.get(subjectRef(each)));
  }

  function batchesOf(subjects: readonly Subject[], size?: number) {
    return SUBJECT_KINDS.flatMap((kind) => {
      const ofKind = subjects.filter((each) => each.kind === kind);
      return inChunks(size ?? readers[kind].maxPerCount, ofKind).map((batch) => ({ kind, batch }));
    });
  }

  /** If the search finds all of the subjects or none, that also determines each subject's visibility. */
  async function search({ kind, batch }: { kind: Subject['kind']; batch: readonly Subject[] }): Promise<Tally> {
    searches += 1;
    const counted = await readers[kind].count(batch);
    if (counted === undefined) return readInstead(kind, batch);
    const missing = new Set(counted.missing);
    const isAllOrNone = counted.count === 0 || counted.count === batch.length - missing.size;
    for (const each of batch) {
      if (isAllOrNone || missing.has(each.id))
        isShown.set(subjectRef(each), counted.count > 0 && !missing.has(each.id));
    }
    return { count: counted.count, isComplete: true };
  }

  async function readInstead(kind: Subject['kind'], subjects: readonly Subject[]): Promise<Tally> {
    const { maxPointsPerRead } = readers[kind];
    const some = subjects.slice(0, Math.floor(pointsLeft / maxPointsPerRead));
    pointsLeft -= some.length * maxPointsPerRead;
    await read(some);
    return { count: knownShown(some).length, isComplete: some.length === subjects.length };
  }

  async function readUncountable(subjects: readonly Subject[]): Promise<void> {
    for (const kind of SUBJECT_KINDS) {
      const unknown = unknownAmong(distinct(subjects)).filter((each) => each.kind === kind);
      const uncountable = (await readers[kind].findUncountable?.(unknown)) ?? [];
      await readInstead(kind, uncountable);
      for (const each of unknownAmong(uncountable)) skipped.add(subjectRef(each));
    }
  }

  /** `subjects` must not contain duplicates. */
  async function countOnce(subjects: readonly Subject[]): Promise<Tally> {
    const known = { count: knownShown(subjects).length, isComplete: true };
    return sum([known, ...(await inParallel(1, batchesOf(unknownAmong(subjects)), search))]);
  }

  /**
   * Tries to resolve several groups with one search per product. This works if the search finds all of the subjects or
   * none.
   */
  async function tryTogether(groups: readonly (readonly Subject[])[]): Promise<void> {
    for (const kind of SUBJECT_KINDS) {
      const unknown = groups.map((group) => unknownAmong(group).filter((each) => each.kind === kind));
      const batch = distinct(unknown.flat());
      const isWorthIt = unknown.filter(({ length }) => length > 0).length > 1;
      if (isWorthIt && batch.length <= readers[kind].maxPerCount) await search({ kind, batch });
    }
  }

  /** A search counts each subject once, so subjects are grouped by how often they occur. */
  async function countAll(subjects: readonly Subject[]): Promise<Tally> {
    const times = new Map<string, number>();
    for (const each of subjects) times.set(subjectRef(each), (times.get(subjectRef(each)) ?? 0) + 1);
    const weights = [...new Set(times.values())];
    const groups = weights.map((weight) => distinct(subjects).filter((each) => times.get(subjectRef(each)) === weight));
    await tryTogether(groups);
    const tallies = await inParallel(1, groups, countOnce);
    return sum(tallies.map((tally, index) => ({ ...tally, count: tally.count * (weights[index] ?? 1) })));
  }

  /** Halves a group until each part is shown or hidden as a whole. `count` is how many of the group are shown. */
  async function narrowDown(subjects: readonly Subject[], count: number): Promise<void> {
    const unknown = unknownAmong(subjects);
    const left = count - knownShown(subjects).length;
    if (left <= 0 || left >= unknown.length) {
      for (const each of unknown) isShown.set(subjectRef(each), left > 0);
      return;
    }
    if (searches >= MAX_SEARCHES) return;
    const [first = [], second = []] = inChunks(Math.ceil(unknown.length / 2), unknown);
    const tally = await countOnce(first);
    if (!tally.isComplete) return;
    await narrowDown(first, tally.count);
    await narrowDown(second, left - tally.count);
  }

  /** Unlike `narrowDown`, this concludes nothing from a difference: each subject is in a group that was found in full. */
  async function confirmBySearch({
    kind,
    batch,
  }: {
    kind: Subject['kind'];
    batch: readonly Subject[];
  }): Promise<readonly Subject[]> {
    const uncountable = (await readers[kind].findUncountable?.(batch)) ?? [];
    const missing = new Set<string>();
    const confirmed = await confirmByCounts(
      batch.filter((each) => !uncountable.includes(each)),
      async (some) => {
        const counted = await readers[kind].count(some);
        for (const id of counted?.missing ?? []) missing.add(id);
        return counted === undefined ? 0 : counted.count + counted.missing.length;
      },
    );
    return confirmed.filter(({ id }) => !missing.has(id));
  }

  return {
    read,

    /** Like `read`, but a subject that the viewer's search finds isn't read, and keeps its stored key and title. */
    async confirm(subjects: readonly Subject[]): Promise<readonly (ViewedSubject | undefined)[]> {
      const found = await inParallel(SUBJECT_KINDS.length, batchesOf(bySpace(subjects)), confirmBySearch);
      const confirmed = new Set(found.flat().map(subjectRef));
      await read(subjects.filter((each) => !confirmed.has(subjectRef(each))));
      return subjects.map((each) =>
        confirmed.has(subjectRef(each)) ? { ...each, isElsewhere: false } : wasRead.get(subjectRef(each)),
      );
    },

    /** How many of each group the viewer can open. A subject counts as often as it occurs. */
    async countShown(groups: readonly (readonly Subject[])[]): Promise<readonly Tally[]> {
      await readUncountable(groups.flat());
      await tryTogether(groups);
      return inParallel(1, groups, async (group) => {
        const { count, isComplete } = await countAll(group);
        return { count, isComplete: isComplete && !group.some((each) => skipped.has(subjectRef(each))) };
      });
    },

    /** The `subjectRef`s that figures may include. If `isComplete` is false, some visible subjects may be missing. */
    async findVisibleRefs(subjects: readonly Subject[]): Promise<{ shown: ReadonlySet<string>; isComplete: boolean }> {
      await readUncountable(subjects);
      const all = bySpace(subjects);
      for (const { batch } of batchesOf(all)) {
        const { count, isComplete } = await countOnce(batch);
        if (isComplete) await narrowDown(batch, count);
      }
      return { shown: new Set(knownShown(all).map(subjectRef)), isComplete: all.every(isVisibilityKnown) };
    },
  };
}

export type ViewerVisibility = ReturnType<typeof createVisibility>;

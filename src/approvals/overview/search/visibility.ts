import { isTimeUp } from '../../../base/runtime/time-left';
import { inChunks, inParallelUpTo, inSequence } from '../../../base/shared/parallel';
import { confirmByCounts } from '../../../clients/atlassian/counting';
import { SUBJECT_KINDS, type Subject, subjectRef } from '../../../site/subjects/core/model';
import type { Viewer } from '../../../site/subjects/viewer';
import { createReaders, type ReaderDeps, type ViewedSubject } from './readers';
import { createViewerSpaces, type KnownSpace, type ViewerSpaces } from './spaces';

/**
 * Determines which subjects the viewer can open, with few REST points. Reading costs points for each subject. A search
 * costs one point for hundreds, but says only how many of them are visible, not which.
 * - `read` and `confirm` prove the access to each subject. Only they may be used to show one.
 * - `countShown` and `findVisibleRefs` also infer access from counts, which is good enough only for figures.
 */

/** If `isComplete` is false, some subjects couldn't be checked within the limits, and were left out. */
type Tally = { readonly count: number; readonly isComplete: boolean };

/** Subjects of one kind that fit into one request. */
type Batch = { readonly kind: Subject['kind']; readonly batch: readonly Subject[] };

/** Subjects of which `count` are shown, although it isn't known which. */
type CountedGroup = { readonly subjects: readonly Subject[]; readonly count: number };

type Options = {
  readonly spaces?: Pick<ViewerSpaces, 'unlessDenied' | 'mayBrowse'>;
  readonly space?: KnownSpace;
  readonly pointsForReads?: number;
};

const PER_READ = 100;
/** The REST points to spend on reading subjects one by one, if a product can't count them. */
const POINTS_FOR_READS = 100;
/** The maximum number of searches that `findVisibleRefs` runs to find hidden subjects. */
const MAX_SEARCHES = 80;
const MAX_CONCURRENT = 8;
/** Checking this many spaces takes about three seconds. */
const SPACES_PER_PORTION = 20;

/** Counts are capped at this number. */
export const MAX_COUNTED = 100;

/** Exactly 100 is also shown as "100+", so that the plus sign doesn't reveal a hidden subject. */
export const toCount = (value: number, hasMore: boolean): { value: number; isCut: boolean } => ({
  value: Math.min(value, MAX_COUNTED),
  isCut: hasMore || value >= MAX_COUNTED,
});

const distinct = (subjects: readonly Subject[]): readonly Subject[] => [
  ...new Map(subjects.map((subject) => [subjectRef(subject), subject])).values(),
];

/** Whole spaces are often hidden, so sorting the subjects by space minimizes the number of searches. */
const distinctSortedBySpace = (subjects: readonly Subject[]): readonly Subject[] =>
  distinct(subjects).toSorted((left, right) => left.container.localeCompare(right.container, 'en'));

const sum = (tallies: readonly Tally[]): Tally => ({
  count: tallies.reduce((all, { count }) => all + count, 0),
  isComplete: tallies.every(({ isComplete }) => isComplete),
});

/** Remembers what it learns about each subject, so create one instance per call. */
export function createVisibility(
  deps: ReaderDeps,
  viewer: Viewer,
  { spaces = createViewerSpaces(deps, viewer), space, pointsForReads = POINTS_FOR_READS }: Options = {},
) {
  const { clock } = deps;
  const readers = createReaders(deps, viewer, spaces, space);
  const isShownByRef = new Map<string, boolean>();
  const readByRef = new Map<string, ViewedSubject | undefined>();
  /** Subjects that couldn't be counted, and for which no points or no time were left. */
  const skippedRefs = new Set<string>();
  /** The spaces that an earlier portion checks. */
  const plannedSpaces = new Set<string>();
  let pointsLeft = pointsForReads;
  let searchCount = 0;

  const isVisibilityKnown = (subject: Subject): boolean => isShownByRef.has(subjectRef(subject));
  const unknownAmong = (subjects: readonly Subject[]) =>
    subjects.filter((subject) => !isVisibilityKnown(subject) && !skippedRefs.has(subjectRef(subject)));
  const knownShown = (subjects: readonly Subject[]) =>
    subjects.filter((subject) => isShownByRef.get(subjectRef(subject)));

  /** Returns each subject as it is now, or undefined if the viewer can't open it. */
  async function read(subjects: readonly Subject[]): Promise<readonly (ViewedSubject | undefined)[]> {
    const unread = distinct(subjects).filter((subject) => !readByRef.has(subjectRef(subject)));
    await inParallelUpTo(SUBJECT_KINDS.length, batchesOf(unread, PER_READ), async ({ kind, batch }) => {
      const found = await readers[kind].read(batch);
      for (const subject of batch) {
        const live = found.find(({ id }) => id === subject.id);
        readByRef.set(subjectRef(subject), live);
        isShownByRef.set(subjectRef(subject), live !== undefined && !live.isElsewhere);
      }
    });
    return subjects.map((subject) => readByRef.get(subjectRef(subject)));
  }

  /** Like `read`, but a subject that the viewer's search finds isn't read, and keeps its stored key and title. */
  async function confirm(subjects: readonly Subject[]): Promise<readonly (ViewedSubject | undefined)[]> {
    const found = await inParallelUpTo(
      SUBJECT_KINDS.length,
      batchesOf(distinctSortedBySpace(subjects)),
      confirmBySearch,
    );
    const confirmed = new Set(found.flat().map(subjectRef));
    await read(subjects.filter((subject) => !confirmed.has(subjectRef(subject))));
    return subjects.map((subject) =>
      confirmed.has(subjectRef(subject)) ? { ...subject, isElsewhere: false } : readByRef.get(subjectRef(subject)),
    );
  }

  /** How many of each group the viewer can open. A subject counts as often as it occurs. */
  async function countShown(groups: readonly (readonly Subject[])[]): Promise<readonly Tally[]> {
    await readUncountable(groups.flat());
    await trySharedSearch(groups);
    return inParallelUpTo(MAX_CONCURRENT, groups, async (group) => {
      const { count, isComplete } = await countWithRepeats(group);
      return { count, isComplete: isComplete && !group.some((subject) => skippedRefs.has(subjectRef(subject))) };
    });
  }

  /** The `subjectRef`s that figures may include. If `isComplete` is false, some visible subjects may be missing. */
  async function findVisibleRefs(
    subjects: readonly Subject[],
  ): Promise<{ shown: ReadonlySet<string>; isComplete: boolean }> {
    const all = distinctSortedBySpace(subjects);
    await inParallelUpTo(SUBJECT_KINDS.length, SUBJECT_KINDS, async (kind) => {
      const ofKind = all.filter((subject) => subject.kind === kind);
      for (const portion of planPortions(ofKind, (subject) => subject)) {
        if (isTimeUp(clock)) return;
        await readUncountable(portion);
        const batches = batchesOf(portion).map(({ batch }) => batch);
        await narrowDown((await inParallelUpTo(MAX_CONCURRENT, batches, countGroup)).flat());
      }
    });
    return { shown: new Set(knownShown(all).map(subjectRef)), isComplete: all.every(isVisibilityKnown) };
  }

  /**
   * Splits a list so that no portion has many spaces to check. A caller can then stop between two portions. It notes the
   * list's spaces as planned, so they count toward no portion of a later list.
   */
  function planPortions<T>(items: readonly T[], subjectOf: (item: T) => Subject): readonly (readonly T[])[] {
    const portions: T[][] = [];
    let newSpaces = 0;
    for (const item of items) {
      const { kind, container } = subjectOf(item);
      if (readers[kind].checksEachSpace && !plannedSpaces.has(container)) {
        plannedSpaces.add(container);
        newSpaces += 1;
      }
      if (portions.length === 0 || newSpaces > portions.length * SPACES_PER_PORTION) portions.push([]);
      portions.at(-1)?.push(item);
    }
    return portions;
  }

  /** Without `size`, each batch is as large as one search allows. */
  function batchesOf(subjects: readonly Subject[], size?: number): readonly Batch[] {
    return SUBJECT_KINDS.flatMap((kind) => {
      const ofKind = subjects.filter((subject) => subject.kind === kind);
      return inChunks(size ?? readers[kind].maxPerCount, ofKind).map((batch) => ({ kind, batch }));
    });
  }

  /** If the search finds all of the subjects or none, that also determines each subject's visibility. */
  async function countBySearch({ kind, batch }: Batch): Promise<Tally> {
    searchCount += 1;
    const counted = await readers[kind].count(batch);
    if (counted === undefined) return countByReading(kind, batch);
    const missing = new Set(counted.missing);
    const isAllOrNone = counted.count === 0 || counted.count === batch.length - missing.size;
    for (const subject of batch) {
      if (missing.has(subject.id)) isShownByRef.set(subjectRef(subject), false);
      else if (isAllOrNone) isShownByRef.set(subjectRef(subject), counted.count > 0);
    }
    return { count: counted.count, isComplete: true };
  }

  /** The fallback for subjects that can't be counted: reads as many as the remaining points and time allow. */
  async function countByReading(kind: Subject['kind'], subjects: readonly Subject[]): Promise<Tally> {
    const { maxPointsPerRead } = readers[kind];
    const affordable = isTimeUp(clock) ? [] : subjects.slice(0, Math.floor(pointsLeft / maxPointsPerRead));
    pointsLeft -= affordable.length * maxPointsPerRead;
    await read(affordable);
    return { count: knownShown(affordable).length, isComplete: affordable.length === subjects.length };
  }

  /** Reads the subjects that a search could count although they are hidden, so that no search includes them. */
  async function readUncountable(subjects: readonly Subject[]): Promise<void> {
    for (const kind of SUBJECT_KINDS) {
      const unknown = unknownAmong(distinct(subjects)).filter((subject) => subject.kind === kind);
      for (const portion of planPortions(unknown, (subject) => subject)) {
        const uncountable = await findUncountableInTime({ kind, batch: portion });
        await countByReading(kind, uncountable);
        for (const subject of unknownAmong(uncountable)) skippedRefs.add(subjectRef(subject));
      }
    }
  }

  /** If no time is left to check their spaces, all of them are uncountable. */
  async function findUncountableInTime({ kind, batch }: Batch): Promise<readonly Subject[]> {
    const { findUncountable } = readers[kind];
    if (findUncountable === undefined) return [];
    return isTimeUp(clock) ? batch : findUncountable(batch);
  }

  /** `subjects` must not contain duplicates. */
  async function countDistinct(subjects: readonly Subject[]): Promise<Tally> {
    const knownTally = { count: knownShown(subjects).length, isComplete: true };
    return sum([
      knownTally,
      ...(await inParallelUpTo(SUBJECT_KINDS.length, batchesOf(unknownAmong(subjects)), countBySearch)),
    ]);
  }

  /**
   * Tries to resolve several groups with one search per product. This works if the search finds all of the subjects or
   * none.
   */
  async function trySharedSearch(groups: readonly (readonly Subject[])[]): Promise<void> {
    for (const kind of SUBJECT_KINDS) {
      const unknown = groups.map((group) => unknownAmong(group).filter((subject) => subject.kind === kind));
      const batch = distinct(unknown.flat());
      const spansSeveralGroups = unknown.filter(({ length }) => length > 0).length > 1;
      if (spansSeveralGroups && batch.length <= readers[kind].maxPerCount) await countBySearch({ kind, batch });
    }
  }

  /**
   * A subject with three approvals must count three times, but a search finds it once. So subjects are grouped by how
   * often they occur, and each group's count is multiplied.
   */
  async function countWithRepeats(subjects: readonly Subject[]): Promise<Tally> {
    const occurrences = new Map<string, number>();
    for (const subject of subjects)
      occurrences.set(subjectRef(subject), (occurrences.get(subjectRef(subject)) ?? 0) + 1);
    const weights = [...new Set(occurrences.values())];
    const groups = weights.map((weight) =>
      distinct(subjects).filter((subject) => occurrences.get(subjectRef(subject)) === weight),
    );
    await trySharedSearch(groups);
    const tallies = await inSequence(groups, countDistinct);
    return sum(tallies.map((tally, index) => ({ ...tally, count: tally.count * (weights[index] ?? 1) })));
  }

  /** Empty if the subjects couldn't all be counted. */
  async function countGroup(subjects: readonly Subject[]): Promise<readonly CountedGroup[]> {
    const { count, isComplete } = await countDistinct(subjects);
    return isComplete ? [{ subjects, count }] : [];
  }

  /** Halves groups until each part is shown or hidden as a whole, or the searches or the time are used up. */
  async function narrowDown(groups: readonly CountedGroup[]): Promise<void> {
    const mixed = groups.flatMap(settleUnlessMixed);
    while (mixed.length > 0 && searchCount < MAX_SEARCHES && !isTimeUp(clock)) {
      const next = mixed.splice(0, Math.min(MAX_CONCURRENT, MAX_SEARCHES - searchCount));
      // The halves go first, so that a search that has to stop has settled some groups, instead of none.
      mixed.unshift(...(await inParallelUpTo(MAX_CONCURRENT, next, halve)).flat().flatMap(settleUnlessMixed));
    }
  }

  /** Notes the visibility of the group's unknown subjects if it is the same for all. Otherwise, returns them. */
  function settleUnlessMixed({ subjects, count }: CountedGroup): readonly CountedGroup[] {
    const unknown = unknownAmong(subjects);
    const shownAmongUnknown = count - knownShown(subjects).length;
    const isMixed = shownAmongUnknown > 0 && shownAmongUnknown < unknown.length;
    if (isMixed) return [{ subjects: unknown, count: shownAmongUnknown }];
    for (const subject of unknown) isShownByRef.set(subjectRef(subject), shownAmongUnknown > 0);
    return [];
  }

  async function halve({ subjects, count }: CountedGroup): Promise<readonly CountedGroup[]> {
    const [firstHalf = [], secondHalf = []] = inChunks(Math.ceil(subjects.length / 2), subjects);
    const [first] = await countGroup(firstHalf);
    return first === undefined ? [] : [first, { subjects: secondHalf, count: count - first.count }];
  }

  /**
   * Returns the subjects that are proven visible, because a search found their whole group. Unlike `narrowDown`, it
   * never infers one half of a group from the other.
   */
  async function confirmBySearch({ kind, batch }: Batch): Promise<readonly Subject[]> {
    const uncountable = (await readers[kind].findUncountable?.(batch)) ?? [];
    const missing = new Set<string>();
    const confirmed = await confirmByCounts(
      batch.filter((subject) => !uncountable.includes(subject)),
      async (group) => {
        // The caller reads what isn't confirmed, which costs more points, but less time.
        if (isTimeUp(clock)) return 0;
        const counted = await readers[kind].count(group);
        for (const id of counted?.missing ?? []) missing.add(id);
        // Subjects that are known to be missing need no halving. They pass as found here, and are removed below.
        return counted === undefined ? 0 : counted.count + counted.missing.length;
      },
      MAX_CONCURRENT,
    );
    return confirmed.filter(({ id }) => !missing.has(id));
  }

  return { read, confirm, countShown, findVisibleRefs, planPortions };
}

export type ViewerVisibility = ReturnType<typeof createVisibility>;

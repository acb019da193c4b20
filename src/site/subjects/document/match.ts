import { diffArrays } from 'diff';
import { type Block, type Cell, type Document, textOfBlock } from '../core/document';
import { partsAtBorders } from './borders';
import { numberLengthOf } from './numbering';
import { affordsSplitting, isWord, MAX_WORK, splitWords, type Work } from './words';

/** A block that was removed, added, or is in both versions. */
export type BlockMatch =
  | { readonly old: Block; readonly now?: undefined }
  | { readonly old?: undefined; readonly now: Block }
  | Pair;

export type Pair = { readonly old: Block; readonly now: Block; readonly isMoved?: boolean };

type Blocks = { readonly removed: Document; readonly added: Document };

/** The blocks that differ before the next one that stayed. */
type Gap = Blocks & { readonly kept?: Pair };

/** The blocks of each version that start with a running number. */
type Numbered = readonly [before: ReadonlySet<Block>, after: ReadonlySet<Block>];

type KeyOf = (block: Block) => string;

const MAX_BLOCK_EDITS = 1_000;
const MAX_CANDIDATES = 50;
/** Stands for the memory that a possible pair takes. */
const WORK_PER_CANDIDATE = 8;
/** The other half is kept for the words. */
export const MAX_MATCHING_WORK = MAX_WORK / 2;
const MIN_LIKENESS = { edited: 0.45, moved: 0.7 };
/** Among blocks that resemble each other, the one in the same place is the likeliest source. */
const IN_PLACE_FACTOR = 1.15;

export const cellKey = (cell: Cell | undefined): string =>
  cell?.runs.map(({ text, href, ref }) => (href || ref ? `\0${text}\0${href}\0${ref}\0` : text)).join('') ?? '';

export const blockKey = ({ cells }: Block): string => cells.map(cellKey).join('\u0001');

/** Such as an attachment. Only its name tells what it replaces, and its place in the list means nothing. */
const isListedFile = ({ kind, cells }: Block): boolean =>
  kind === 'item' && cells.every(({ runs }) => runs.length === 1 && runs[0]?.is === 'file');

/** Lists every block of both versions once, whole or in parts, in the order of the page. */
export function matchBlocks(before: Document, after: Document, numbered: Numbered, work: Work): readonly BlockMatch[] {
  const gaps = gapsWithSameBorders(before, after, keyWithoutNumber(numbered), work);
  const all: Blocks = { removed: gaps.flatMap(({ removed }) => removed), added: gaps.flatMap(({ added }) => added) };
  /** Has both blocks of each pair as keys. */
  const pairs = new Map<Block, Pair>();
  const unpaired = ({ removed, added }: Blocks, isWanted = (block: Block) => !isListedFile(block)): Blocks => ({
    removed: removed.filter((block) => !pairs.has(block) && isWanted(block)),
    added: added.filter((block) => !pairs.has(block) && isWanted(block)),
  });
  function accept(candidates: readonly Pair[], isMoved: boolean): void {
    for (const { old, now } of candidates) {
      const pair = { old, now, isMoved };
      if (!pairs.has(old) && !pairs.has(now)) pairs.set(old, pair).set(now, pair);
    }
  }

  const replaced = gaps.filter(({ removed, added }) => removed.length > 0 && added.length > 0);
  for (const gap of replaced) accept(onlyPair(unpaired(gap)), false);
  accept(equalPairs(unpaired(all, Boolean), blockKey), true);
  accept(equalPairs(unpaired(all, isListedFile), textOfBlock), false);
  for (const gap of replaced) accept(similarPairs(unpaired(gap), MIN_LIKENESS.edited, work), false);
  accept(similarPairs(unpaired(all), MIN_LIKENESS.moved, work), true);

  // If a heading has jumped over a block, a reader sees that block move to another section.
  const movedHeadings = all.added.filter((block) => block.kind === 'heading' && pairs.get(block)?.isMoved);
  const jumped = new Set<string | undefined>(movedHeadings.map(textOfBlock));
  const isJumped = ({ old, now }: Pair) => old.under !== now.under && (jumped.has(old.under) || jumped.has(now.under));
  return gaps.flatMap((gap) => [
    ...inOrder(gap, pairs),
    ...(gap.kept ? [{ ...gap.kept, isMoved: isJumped(gap.kept) }] : []),
  ]);
}

/** A removed block follows the edited block that it followed before. */
function inOrder({ removed, added }: Blocks, pairs: ReadonlyMap<Block, Pair>): readonly BlockMatch[] {
  const first: BlockMatch[] = [];
  const groups = new Map<Block, BlockMatch[]>(added.map((now) => [now, [pairs.get(now) ?? { now }]]));
  let group = first;
  for (const old of removed) {
    const pair = pairs.get(old);
    if (pair === undefined) group.push({ old });
    else group = groups.get(pair.now) ?? group;
  }
  return [first, ...groups.values()].flat();
}

/** Gives a renumbered block the key that it had before, so that a new first row doesn't read as an edit of every row. */
function keyWithoutNumber([before, after]: Numbered): KeyOf {
  const [was, is] = [keysByWords(before), keysByWords(after)];
  const earlier = new Map([...is].map(([words, key]) => [key, was.get(words)]));
  return (block) => {
    const key = blockKey(block);
    return earlier.get(key) ?? key;
  };
}

/** Leaves out the blocks that only their number tells apart, and those whose number leads to an amount. */
function keysByWords(numbered: ReadonlySet<Block>): ReadonlyMap<string, string | undefined> {
  const keys = new Map<string, string | undefined>();
  for (const block of numbered) {
    const words = textOfBlock(block).slice(numberLengthOf(block));
    if (/^[^\p{L}\p{N}]*\p{L}/u.test(words)) keys.set(words, keys.has(words) ? undefined : blockKey(block));
  }
  return keys;
}

function gapsWithSameBorders(before: Document, after: Document, keyOf: KeyOf, work: Work): readonly Gap[] {
  const gaps = gapsBetween(before, after, keyOf, work);
  const parts = partsAtBorders(gaps);
  const inParts = (blocks: Document) => blocks.flatMap((block) => parts.get(block) ?? block);
  return parts.size === 0 ? gaps : gapsBetween(inParts(before), inParts(after), keyOf, work);
}

function gapsBetween(before: Document, after: Document, keyOf: KeyOf, work: Work): readonly Gap[] {
  const [oldPlaces, newPlaces] = keptPlaces(before.map(keyOf), after.map(keyOf), work);
  return [...oldPlaces, before.length].map((oldEnd, index) => {
    const newEnd = newPlaces[index] ?? after.length;
    const [old, now] = [before[oldEnd], after[newEnd]];
    return {
      removed: before.slice((oldPlaces[index - 1] ?? -1) + 1, oldEnd),
      added: after.slice((newPlaces[index - 1] ?? -1) + 1, newEnd),
      kept: old && now && { old, now },
    };
  });
}

type Keys = readonly string[];

/** The positions of the blocks that stayed, in each version. */
function keptPlaces(old: Keys, now: Keys, work: Work): readonly [number[], number[]] {
  // Equal ends are set aside first, so that an edit among repeated blocks is found in its own place.
  const most = Math.min(old.length, now.length);
  let [head, tail] = [0, 0];
  while (head < most && old[head] === now[head]) head += 1;
  while (head + tail < most && old.at(-1 - tail) === now.at(-1 - tail)) tail += 1;
  const middle = <T>(all: readonly T[]) => all.slice(head, all.length - tail);
  // Blocks that only one side has can't match, so they use up no edits.
  const shared = (keys: Keys, others: ReadonlySet<string | undefined>) =>
    middle([...keys.keys()]).filter((place) => others.has(keys[place]));
  const [left, right] = [shared(old, new Set(middle(now))), shared(now, new Set(middle(old)))];
  const parts = diffArrays(left, right, { comparator: (x, y) => old[x] === now[y], maxEditLength: MAX_BLOCK_EDITS });
  if (parts === undefined) work.done += MAX_MATCHING_WORK;

  function kept(keys: Keys, places: readonly number[], side: 'removed' | 'added'): number[] {
    const lost = new Set(parts?.flatMap((part) => (part[side] ? part.value : [])) ?? places);
    const all = [...keys.keys()];
    return [...all.slice(0, head), ...places.filter((place) => !lost.has(place)), ...all.slice(all.length - tail)];
  }
  return [kept(old, left, 'removed'), kept(now, right, 'added')];
}

/** One block in place of another is an edit, however little they share. Another row is about another thing. */
function onlyPair({ removed, added }: Blocks): readonly Pair[] {
  const [[old], [now]] = [removed, added];
  const isOnly = removed.length + added.length === 2;
  return isOnly && old && now && old.kind === now.kind && now.kind !== 'row' ? [{ old, now }] : [];
}

function equalPairs({ removed, added }: Blocks, keyOf: KeyOf): readonly Pair[] {
  const waiting = new Map<string, Block[]>(added.map((now) => [keyOf(now), []]));
  for (const old of removed.toReversed()) waiting.get(keyOf(old))?.push(old);
  return added.flatMap((now) => {
    const old = waiting.get(keyOf(now))?.pop();
    return old ? [{ old, now }] : [];
  });
}

/** Compares each block with those at about the same place, and returns the best pairs first. */
function similarPairs({ removed, added }: Blocks, minLikeness: number, work: Work): readonly Pair[] {
  const known = new Map<Block, ReadonlySet<string>>();
  function stems(block: Block): ReadonlySet<string> {
    const found = known.get(block) ?? stemsOf(textOfBlock(block), work);
    known.set(block, found);
    return found;
  }
  function likenessOf(old: Block, now: Block): number {
    if ((old.kind === 'row') !== (now.kind === 'row')) return 0;
    const [left, right] = [stems(old), stems(now)];
    const isSameRow = old.kind === 'row' && cellKey(old.cells[0]) === cellKey(now.cells[0]);
    work.done += left.size + 1;
    const shared = [...left].filter((stem) => right.has(stem)).length;
    return (2 * shared) / (left.size + right.size || 1) + (isSameRow ? 0.3 : 0);
  }
  const candidates = added.flatMap((now, index) => {
    const from = Math.max(0, Math.min(index - MAX_CANDIDATES / 2, removed.length - MAX_CANDIDATES));
    const near = work.done < MAX_MATCHING_WORK ? removed.slice(from, from + MAX_CANDIDATES) : [];
    const inPlace = removed.length === added.length ? removed[index] : undefined;
    const alike = near
      .map((old) => ({ old, now, likeness: likenessOf(old, now) * (old === inPlace ? IN_PLACE_FACTOR : 1) }))
      .filter((each) => each.likeness >= minLikeness);
    work.done += alike.length * WORK_PER_CANDIDATE;
    return alike;
  });
  return candidates.sort((one, other) => other.likeness - one.likeness);
}

/** Only the start of each word counts, so that another ending still matches. Any two numbers are half alike. */
function stemsOf(text: string, work: Work): ReadonlySet<string> {
  const words = affordsSplitting(work, text.length) ? splitWords(text.toLowerCase()).filter(isWord) : [];
  const counts = new Map<string, number>();
  const stems = new Set<string>();
  for (const stem of words.map((word) => word.slice(0, 5))) {
    const count = counts.get(stem) ?? 0;
    counts.set(stem, count + 1);
    stems.add(count === 0 ? stem : `${stem} ${count}`);
  }
  return words.length < 4 && /\d/.test(words.join()) ? stems.add('#') : stems;
}

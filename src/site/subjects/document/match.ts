import { diffArrays } from 'diff';
import { type Block, type Cell, type Document, textOfBlock } from '../core/document';
import { partsAtBorders } from './borders';
import { numberLengthOf } from './numbering';
import { isWord, splitWords } from './split-words';
import { affordsSplitting, MAX_WORK, type Work } from './words';

/**
 * Finds out what became of each block (paragraph, row, and so on) between two versions of a text. A diff finds the
 * blocks that stayed. The removed and added blocks between two of those are a *gap*, and are paired as edited or moved
 * where possible. `work` counts the effort: once it is used up, similar blocks are no longer paired.
 */

/** A block that was removed, added, or is in both versions. */
export type BlockMatch =
  { readonly old: Block; readonly now?: undefined } | { readonly old?: undefined; readonly now: Block } | Pair;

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
/** Half of a comparison's budget. The other half is kept for comparing the words in each pair. */
export const MAX_MATCHING_WORK = MAX_WORK / 2;
/** Likeness is the share of their words that two blocks have in common. */
const MIN_LIKENESS = { edited: 0.45, moved: 0.7 };
/** Among blocks that resemble each other, the one in the same place is the likeliest source. */
const IN_PLACE_FACTOR = 1.15;
const SAME_FIRST_CELL_BONUS = 0.3;
const STEM_CHARS = 5;

/** The same for cells with the same text, links, and embedded items. */
export const cellKey = (cell: Cell | undefined): string =>
  cell?.runs.map(({ text, href, ref }) => (href || ref ? `\0${text}\0${href}\0${ref}\0` : text)).join('') ?? '';

export const blockKey = ({ cells }: Block): string => cells.map(cellKey).join('\u0001');

/** A list item that is only a file, such as an attachment. It is paired by name alone, and never by its position. */
const isListedFile = ({ kind, cells }: Block): boolean =>
  kind === 'item' && cells.every(({ runs }) => runs.length === 1 && runs[0]?.is === 'file');

/** Lists every block of both versions once, whole or in parts, in the order of the page. */
export function matchBlocks(before: Document, after: Document, numbered: Numbered, work: Work): readonly BlockMatch[] {
  const gaps = gapsWithSameBorders(before, after, keyWithoutNumber(numbered), work);
  const pairs = pairChangedBlocks(gaps, work);

  // If a heading has jumped over a block, a reader sees that block move to another section.
  const movedHeadings = gaps
    .flatMap(({ added }) => added)
    .filter((block) => block.kind === 'heading' && pairs.get(block)?.isMoved);
  const movedTitles = new Set<string | undefined>(movedHeadings.map(textOfBlock));
  const changedSection = ({ old, now }: Pair): boolean =>
    old.under !== now.under && (movedTitles.has(old.under) || movedTitles.has(now.under));
  return gaps.flatMap((gap) => [
    ...inOrder(gap, pairs),
    ...(gap.kept ? [{ ...gap.kept, isMoved: changedSection(gap.kept) }] : []),
  ]);
}

/** Pairs removed with added blocks. The result has both blocks of each pair as keys. */
function pairChangedBlocks(gaps: readonly Gap[], work: Work): ReadonlyMap<Block, Pair> {
  const all: Blocks = { removed: gaps.flatMap(({ removed }) => removed), added: gaps.flatMap(({ added }) => added) };
  const pairs = new Map<Block, Pair>();
  const anyBlock = (): boolean => true;
  const unpaired = ({ removed, added }: Blocks, isWanted = (block: Block) => !isListedFile(block)): Blocks => ({
    removed: removed.filter((block) => !pairs.has(block) && isWanted(block)),
    added: added.filter((block) => !pairs.has(block) && isWanted(block)),
  });
  function acceptAs(change: 'edited' | 'moved', candidates: readonly Pair[]): void {
    for (const { old, now } of candidates) {
      const pair = { old, now, isMoved: change === 'moved' };
      if (!pairs.has(old) && !pairs.has(now)) pairs.set(old, pair).set(now, pair);
    }
  }

  // Each pass gets only the blocks that the earlier ones left.
  const twoSidedGaps = gaps.filter(({ removed, added }) => removed.length > 0 && added.length > 0);
  for (const gap of twoSidedGaps) acceptAs('edited', onlyPair(unpaired(gap)));
  acceptAs('moved', equalPairs(unpaired(all, anyBlock), blockKey));
  acceptAs('edited', equalPairs(unpaired(all, isListedFile), textOfBlock));
  for (const gap of twoSidedGaps) acceptAs('edited', similarPairs(unpaired(gap), MIN_LIKENESS.edited, work));
  acceptAs('moved', similarPairs(unpaired(all), MIN_LIKENESS.moved, work));
  return pairs;
}

/** Lists a gap in the new order. A removed block comes after the edited block that it used to follow, or else first. */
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
  const oldKeys = keysByWords(before);
  const oldKeyByNewKey = new Map([...keysByWords(after)].map(([words, newKey]) => [newKey, oldKeys.get(words)]));
  return (block) => {
    const key = blockKey(block);
    return oldKeyByNewKey.get(key) ?? key;
  };
}

/**
 * The key of each numbered block, by the text after its number. A block has none if another has the same text, or if
 * the text starts with a digit, as in the row "2 · 150 euros". There, the number says what the block is about.
 */
function keysByWords(numbered: ReadonlySet<Block>): ReadonlyMap<string, string | undefined> {
  const keys = new Map<string, string | undefined>();
  for (const block of numbered) {
    const words = textOfBlock(block).slice(numberLengthOf(block));
    if (/^[^\p{L}\p{N}]*\p{L}/u.test(words)) keys.set(words, keys.has(words) ? undefined : blockKey(block));
  }
  return keys;
}

/** If paragraphs were split or merged, cuts both versions at the same places, and compares them again. */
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
    const old = before[oldEnd];
    const now = after[newEnd];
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
  const { head, tail } = countEqualEnds(old, now);
  const middle = <T>(all: readonly T[]) => all.slice(head, all.length - tail);
  // Blocks that only one version has can't match. Leaving them out keeps the diff within `MAX_BLOCK_EDITS`.
  const sharedPlaces = (keys: Keys, others: ReadonlySet<string | undefined>) =>
    middle([...keys.keys()]).filter((place) => others.has(keys[place]));
  const oldPlaces = sharedPlaces(old, new Set(middle(now)));
  const newPlaces = sharedPlaces(now, new Set(middle(old)));
  const comparator = (oldPlace: number, newPlace: number): boolean => old[oldPlace] === now[newPlace];
  const diff = diffArrays(oldPlaces, newPlaces, { comparator, maxEditLength: MAX_BLOCK_EDITS });
  // If the diff gives up, the budget is spent, and the whole middle counts as changed.
  if (diff === undefined) work.done += MAX_MATCHING_WORK;

  function unchangedPlaces(keys: Keys, places: readonly number[], side: 'removed' | 'added'): number[] {
    const changed = new Set(diff?.flatMap((part) => (part[side] ? part.value : [])) ?? places);
    const all = [...keys.keys()];
    return [...all.slice(0, head), ...places.filter((place) => !changed.has(place)), ...all.slice(all.length - tail)];
  }
  return [unchangedPlaces(old, oldPlaces, 'removed'), unchangedPlaces(now, newPlaces, 'added')];
}

function countEqualEnds(old: Keys, now: Keys): { readonly head: number; readonly tail: number } {
  const maxCount = Math.min(old.length, now.length);
  let head = 0;
  let tail = 0;
  while (head < maxCount && old[head] === now[head]) head += 1;
  while (head + tail < maxCount && old.at(-1 - tail) === now.at(-1 - tail)) tail += 1;
  return { head, tail };
}

/**
 * A single block in place of another of its kind is an edit, however little they share. Table rows are the exception,
 * because a different row is about a different thing.
 */
function onlyPair({ removed, added }: Blocks): readonly Pair[] {
  const [old] = removed;
  const [now] = added;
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
  const cache = new Map<Block, ReadonlySet<string>>();
  function stems(block: Block): ReadonlySet<string> {
    const found = cache.get(block) ?? stemsOf(textOfBlock(block), work);
    cache.set(block, found);
    return found;
  }
  function likenessOf(old: Block, now: Block): number {
    if ((old.kind === 'row') !== (now.kind === 'row')) return 0;
    const oldStems = stems(old);
    const newStems = stems(now);
    const isSameRow = old.kind === 'row' && cellKey(old.cells[0]) === cellKey(now.cells[0]);
    work.done += oldStems.size + 1;
    const shared = [...oldStems].filter((stem) => newStems.has(stem)).length;
    return (2 * shared) / (oldStems.size + newStems.size || 1) + (isSameRow ? SAME_FIRST_CELL_BONUS : 0);
  }
  const candidates = added.flatMap((now, index) => {
    const from = Math.max(0, Math.min(index - MAX_CANDIDATES / 2, removed.length - MAX_CANDIDATES));
    const near = work.done < MAX_MATCHING_WORK ? removed.slice(from, from + MAX_CANDIDATES) : [];
    const inPlace = removed.length === added.length ? removed[index] : undefined;
    const alike = near
      .map((old) => ({ old, now, likeness: likenessOf(old, now) * (old === inPlace ? IN_PLACE_FACTOR : 1) }))
      .filter(({ likeness }) => likeness >= minLikeness);
    work.done += alike.length * WORK_PER_CANDIDATE;
    return alike;
  });
  return candidates.sort((one, other) => other.likeness - one.likeness);
}

/** The start of each word, so that another ending still matches. Repeats are numbered, so that each one counts. */
function stemsOf(text: string, work: Work): ReadonlySet<string> {
  const words = affordsSplitting(work, text.length) ? splitWords(text.toLowerCase()).filter(isWord) : [];
  const counts = new Map<string, number>();
  const stems = new Set<string>();
  for (const stem of words.map((word) => word.slice(0, STEM_CHARS))) {
    const count = counts.get(stem) ?? 0;
    counts.set(stem, count + 1);
    stems.add(count === 0 ? stem : `${stem} ${count}`);
  }
  // Short texts with a number share an extra stem, which makes "150" and "450" half alike.
  const isShortWithNumber = words.length < 4 && /\d/.test(words.join());
  return isShortWithNumber ? stems.add('#') : stems;
}

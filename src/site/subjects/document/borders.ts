import { diffArrays } from 'diff';
import { type Block, type Document, type Run, textOfBlock, WORD } from '../core/document';
import type { Work } from './words';

/**
 * Keeps a split or merged paragraph from showing as removed and added words. If "A. B." became the paragraphs "A." and
 * "B.", this cuts the old one at the same *border*, so that `match.ts` finds both parts unchanged. It compares the
 * words regardless of paragraphs, groups the shared ones into overlaps, and cuts a paragraph that overlaps several
 * others.
 */

/** In compared words. This budget is separate, so that it takes nothing from the one for matching blocks. */
const MAX_BORDER_WORK = 1_000_000;
const WORK_PER_CHAR = 4;
const MAX_WORD_EDITS = 600;
const MAX_TWIN_BLOCKS = 30;
/** Each part takes a pass over its whole paragraph. */
const MAX_CUTS_PER_PARAGRAPH = 100;
/** So many words in a row are no coincidence. */
const SURE_WORDS = 8;

type Paragraph = { readonly block: Block; readonly text: string; readonly words: Word[] };

/** `index` counts the paragraph's words, and `start` and `end` its characters. */
type Word = { readonly text: string; readonly paragraph: Paragraph } & Readonly<
  Record<'index' | 'start' | 'end', number>
>;

type Side = 'old' | 'now';
type KeptWord = Readonly<Record<Side, Word>>;

/** The words that one old and one new paragraph share. */
type Overlap = { readonly first: KeptWord; last: KeptWord; count: number; inARow: number; isSure: boolean };

/** Blocks that differ, and the unchanged one after them. */
type Stretch = { readonly removed: Document; readonly added: Document; readonly kept?: Readonly<Record<Side, Block>> };

/** The parts of each block that has to be cut. */
export function partsAtBorders(gaps: readonly Stretch[]): ReadonlyMap<Block, Document> {
  const work: Work = { done: 0 };
  return new Map(joinAcrossTwins(gaps).flatMap((stretch) => cutParagraphs(stretch, work)));
}

function cutParagraphs({ removed, added }: Stretch, work: Work): readonly (readonly [Block, Document])[] {
  const old = removed.filter(isProse);
  const now = added.filter(isProse);
  const mayBeSplitOrMerged = old.length > 0 && now.length > 0 && (old.length > 1 || now.length > 1);
  if (!mayBeSplitOrMerged || !tryToSpend(work, [...old, ...now])) return [];

  const sharedWords = keptWords(old.flatMap(wordsOf), now.flatMap(wordsOf), work);
  const overlaps = overlapsIn(sharedWords).filter(isSameText);
  return [...cutsOf(overlaps, 'old'), ...cutsOf(overlaps, 'now')]
    .filter(mayCut)
    .map(([paragraph, cuts]) => [paragraph.block, partsOf(paragraph, cuts)] as const);
}

/**
 * An unchanged paragraph ends a stretch of changes, unless its text also occurs inside that stretch. It may then only
 * seem unchanged, because a split has made a paragraph of this twin, so the stretch takes it in and goes on.
 */
function joinAcrossTwins(gaps: readonly Stretch[]): readonly Stretch[] {
  const stretches: Stretch[] = [];
  let carried: Stretch = { removed: [], added: [] };
  for (const { kept, ...gap } of gaps) {
    const removed = carried.removed.concat(gap.removed);
    const added = carried.added.concat(gap.added);
    if (removed.length + added.length === 0) continue;
    if (kept && hasTwin(kept.now, [...removed, ...added])) {
      carried = { removed: removed.concat(kept.old), added: added.concat(kept.now) };
    } else {
      stretches.push({ removed, added });
      carried = { removed: [], added: [] };
    }
  }
  return stretches;
}

const hasTwin = (block: Block, others: Document): boolean =>
  isProse(block) && others.length <= MAX_TWIN_BLOCKS && others.map(textOfBlock).join(' ').includes(textOfBlock(block));

const isProse = ({ kind }: Block): boolean => kind === 'text' || kind === 'item';

/** A part from the middle of struck text wouldn't show that it is struck. */
const mayCut = ([{ block }, cuts]: readonly [Paragraph, readonly number[]]): boolean =>
  cuts.length <= MAX_CUTS_PER_PARAGRAPH && !cuts.some((cut) => isStruckAt(block, cut));

/** Struck-out text lies between two `strike` runs, so an odd number of them comes before it. */
const isStruckAt = (block: Block, offset: number): boolean =>
  runsBetween(block, 0, offset).filter(({ is }) => is === 'strike').length % 2 === 1;

function tryToSpend(work: Work, blocks: Document): boolean {
  const total = blocks.reduce((sum, block) => sum + textOfBlock(block).length * WORK_PER_CHAR, work.done);
  if (total > MAX_BORDER_WORK) return false;
  work.done = total;
  return true;
}

function wordsOf(block: Block): readonly Word[] {
  const paragraph: Paragraph = { block, text: textOfBlock(block), words: [] };
  const { words } = paragraph;
  let offset = 0;
  for (const run of block.cells[0]?.runs ?? []) {
    // A special run, such as a person or a file, is one word.
    for (const { 0: text, index } of run.text.matchAll(run.is ? /.+/gs : WORD)) {
      const start = offset + index;
      words.push({ text: text.toLowerCase(), paragraph, index: words.length, start, end: start + text.length });
    }
    offset += run.text.length;
  }
  return words;
}

/** Pairs the unchanged words. Those that only one version has are left out first, to stay within `MAX_WORD_EDITS`. */
function keptWords(before: readonly Word[], after: readonly Word[], work: Work): readonly KeptWord[] {
  const oldWords = alsoIn(before, after);
  const newWords = alsoIn(after, before);
  const comparator = (one: Word, other: Word) => ++work.done < MAX_BORDER_WORK && one.text === other.text;
  const parts = diffArrays(oldWords, newWords, { comparator, maxEditLength: MAX_WORD_EDITS });
  if (parts === undefined) return [];
  const edited = new Set(parts.flatMap(({ added, removed, value }) => (added || removed ? value : [])));
  const kept = newWords.filter((word) => !edited.has(word));
  return oldWords
    .filter((word) => !edited.has(word))
    .flatMap((old, index) => (kept[index] ? { old, now: kept[index] } : []));
}

function alsoIn(words: readonly Word[], others: readonly Word[]): Word[] {
  const otherTexts = new Set(others.map(({ text }) => text));
  return words.filter(({ text }) => otherTexts.has(text));
}

function overlapsIn(kept: readonly KeptWord[]): readonly Overlap[] {
  const overlaps: Overlap[] = [];
  for (const word of kept) {
    const { old, now } = word;
    const overlap = overlaps.at(-1);
    if (overlap?.last.old.paragraph !== old.paragraph || overlap.last.now.paragraph !== now.paragraph) {
      overlaps.push({ first: word, last: word, count: 1, inARow: 1, isSure: false });
      continue;
    }
    const isNext = old.index === overlap.last.old.index + 1 && now.index === overlap.last.now.index + 1;
    overlap.inARow = isNext ? overlap.inARow + 1 : 1;
    overlap.isSure ||= overlap.inARow >= SURE_WORDS;
    overlap.count += 1;
    overlap.last = word;
  }
  return overlaps;
}

/**
 * An overlap is no coincidence if it has `SURE_WORDS` in a row, or at least half of the words that the two paragraphs
 * could share when they are aligned on it.
 */
function isSameText({ first, last, count, isSure }: Overlap): boolean {
  const wordsAfter = ({ paragraph, index }: Word) => paragraph.words.length - index - 1;
  const before = Math.min(first.old.index, first.now.index);
  const within = Math.max(last.old.index - first.old.index, last.now.index - first.now.index) + 1;
  const after = Math.min(wordsAfter(last.old), wordsAfter(last.now));
  return isSure || 2 * count >= before + within + after;
}

/** A paragraph that overlaps several others is cut between each two of them. */
function cutsOf(overlaps: readonly Overlap[], side: Side): ReadonlyMap<Paragraph, readonly number[]> {
  const cuts = new Map<Paragraph, number[]>();
  for (const [index, { first }] of overlaps.entries()) {
    const from = overlaps[index - 1]?.last[side];
    const to = first[side];
    if (from?.paragraph !== to.paragraph) continue;
    // If `to` is the third word of its paragraph in the other version, the border is probably two words before it.
    const counterpart = side === 'old' ? first.now : first.old;
    const offsets = cuts.get(to.paragraph) ?? [];
    offsets.push(cutBetween(from, to, to.index - counterpart.index));
    cuts.set(to.paragraph, offsets);
  }
  return cuts;
}

/** The character offset to cut at. Prefers the start of a sentence, and then the word nearest to `likeliestIndex`. */
function cutBetween(from: Word, to: Word, likeliestIndex: number): number {
  const { text, words } = to.paragraph;
  const places = words.slice(from.index + 1, to.index + 1).map(({ index, start }) => {
    const between = text.slice(words[index - 1]?.end, start);
    // A quotation mark or a currency sign stays with the word after it.
    const opening = /(?:(?<=\s)\S*|[\p{Ps}\p{Pi}]*)$/u.exec(between.slice(-10))?.[0] ?? '';
    const startsSentence = /[.!?:;]\S?\s|[。！？]/.test(between);
    return {
      at: start - opening.length,
      distance: Math.abs(index - likeliestIndex) + (startsSentence ? 0 : words.length),
    };
  });
  return places.reduce((best, place) => (place.distance < best.distance ? place : best)).at;
}

const partsOf = ({ block, text }: Paragraph, cuts: readonly number[]): Document =>
  [0, ...cuts].map((start, index) => {
    const end = start + text.slice(start, cuts[index]).trimEnd().length;
    return { ...block, isPart: true, cells: [{ runs: runsBetween(block, start, end) }] };
  });

function runsBetween({ cells }: Block, start: number, end: number): readonly Run[] {
  const runs: Run[] = [];
  let offset = 0;
  for (const run of cells[0]?.runs ?? []) {
    const text = run.text.slice(Math.max(0, start - offset), Math.max(0, end - offset));
    if (text !== '') runs.push({ ...run, text });
    offset += run.text.length;
  }
  return runs;
}

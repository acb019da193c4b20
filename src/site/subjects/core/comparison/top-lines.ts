import { ATTACHMENTS } from '../attachments';
import { type ChangedLine, type Piece, textOfRuns, WORD } from '../document';
import { PERSON_TOKEN } from '../person-token';
import { RANKS } from './changed-lines';

const MAX_LINES = 5;

/** Weights count changed words. These are for the edits that can't be counted. */
const WEIGHTS = { unseen: 8, least: 1, repeatedDecisive: 0.75, spelling: 0.5, repeated: 0.25, noWord: 0 };
/** The first decisive edits outweigh any text. The later ones don't, so that a table of prices can't hide a new rule. */
const DECISIVE_BONUSES = [30_000, 20_000, 10_000];
const LATER_DECISIVE_BONUS = 5;
/** A longer text is among the heaviest anyway. */
const MAX_WEIGHED_CHARS = 4_000;

type Weighed = { readonly line: ChangedLine; readonly isRepeat: boolean; weight: number };

/** The most important lines first. Lines of the same weight keep their order. */
export function topLines(lines: readonly ChangedLine[]): readonly ChangedLine[] {
  const all = weigh(lines);
  for (const [place, each] of decisiveAmong(all).entries())
    each.weight += DECISIVE_BONUSES[place] ?? LATER_DECISIVE_BONUS;
  const sorted = all.sort((one, other) => other.weight - one.weight).map(({ line }) => line);
  return withReplacements(sorted.slice(0, MAX_LINES), lines);
}

function weigh(lines: readonly ChangedLine[]): Weighed[] {
  const seen = new Set<string>();
  return lines.map((line) => {
    const { key, weight } = editOf(line);
    const isRepeat = weight > WEIGHTS.noWord && seen.has(key);
    seen.add(key);
    if (!isRepeat) return { line, isRepeat, weight };
    return { line, isRepeat, weight: line.rank < RANKS.date ? WEIGHTS.repeatedDecisive : WEIGHTS.repeated };
  });
}

/** Marks that stand for more than their own words. */
const UNSEEN = /^(?:\((?:replaced|changed)\)|\s*\[struck out: )$/;

/** `key` is the same wherever the edit is repeated. */
function editOf({ where, rank, pieces }: ChangedLine): { readonly key: string; readonly weight: number } {
  if (rank === RANKS.move || rank === RANKS.formatting) return { key: '', weight: WEIGHTS.noWord };
  if (where === ATTACHMENTS || pieces.some(({ text, mark }) => mark && UNSEEN.test(text)))
    return { key: textOfRuns(pieces), weight: Math.max(WEIGHTS.unseen, wordsIn(pieces).length) };

  const [old = [], now = []] = ['removed', 'added'].map((side) => wordsIn(pieces.filter(({ mark }) => mark === side)));
  const [removed, added] = [onlyIn(old, now), onlyIn(now, old)];
  const count = removed.length + added.length;
  const key = count === 0 ? textOfRuns(pieces) : `${[...new Set(removed)]} ${[...new Set(added)]}`;
  if (rank === RANKS.spelling) return { key, weight: count === 0 ? WEIGHTS.noWord : WEIGHTS.spelling };
  return { key, weight: Math.max(WEIGHTS.least, count) };
}

const WEIGHED_WORD = new RegExp(`${PERSON_TOKEN.source}|\\[\\w+: [^\\]]{1,80}\\]|${WORD.source}`, 'gu');

/** A person or a picture counts as one word, and an address as none. */
const wordsIn = (pieces: readonly Piece[]): readonly string[] =>
  pieces
    .map(({ text }) => text)
    .join(' ')
    .slice(0, MAX_WEIGHED_CHARS)
    .toLowerCase()
    .replace(/(?:https?:|mailto:|(?<!\S)[/#])\S+|['’]/g, '')
    .match(WEIGHED_WORD) ?? [];

function onlyIn(words: readonly string[], others: readonly string[]): readonly string[] {
  const known = new Set(others);
  return words.filter((word) => !known.has(word));
}

/** Amounts and reversals take turns. Only one date follows them, because many pages note the day of each edit. */
function decisiveAmong(all: readonly Weighed[]): readonly Weighed[] {
  const withRank = (rank: number) => all.filter(({ line, isRepeat }) => line.rank === rank && !isRepeat);
  const inTurns = [...withRank(RANKS.number).entries(), ...withRank(RANKS.reversal).entries()]
    .sort(([one], [other]) => one - other)
    .map(([, each]) => each);
  return [...inTurns, ...withRank(RANKS.date).slice(0, 1)];
}

/** A removal alone would read as if nothing had taken its place. If only one of the two fits, it is the new text. */
function withReplacements(top: readonly ChangedLine[], all: readonly ChangedLine[]): readonly ChangedLine[] {
  const shown = new Set<ChangedLine>();
  for (const line of top) {
    const next = all[all.indexOf(line) + 1];
    const missing = (line.label === 'Removed' && next?.isReplacement ? [line, next] : [line]).filter(
      (each) => !shown.has(each),
    );
    for (const each of missing.slice(shown.size - MAX_LINES)) shown.add(each);
    if (shown.size === MAX_LINES) break;
  }
  return [...shown];
}

import { diffArrays } from 'diff';
import { RANKS } from '../core/comparison/changed-lines';
import { type Piece, textOfRuns } from '../core/document';

/**
 * Guesses how much an edit matters, so that a message can show the important ones first. The *decisive* edits rank
 * highest: those of an amount, of a word that reverses a rule, or of a date. Removals, other words, and spelling
 * follow.
 */

/** An edit that shortens the text by more than this ranks as a removal. */
const REMOVAL_CHARS = 20;
const MAX_SPELLING_CHARS = 400;
/** In a longer edit, a number or a "not" is only one of its words. */
const MAX_DECISIVE_CHARS = { replaced: 60, addedOrRemoved: 20 };

/** The unchanged words on either side of an edit. */
type Surroundings = { readonly before: string; readonly after: string };

/** `edit` is a stretch of removed and added pieces of text. Returns one of `RANKS`. */
export function rankOf(edit: readonly Piece[], surroundings: Surroundings): number {
  const old = edit.filter(({ mark }) => mark === 'removed');
  const now = edit.filter(({ mark }) => mark === 'added');
  const oldText = bareTextOf(old);
  const newText = bareTextOf(now);

  const kind = oldText !== '' && newText !== '' ? 'replaced' : 'addedOrRemoved';
  const isShort = oldText.length + newText.length <= MAX_DECISIVE_CHARS[kind];
  const decisiveRank = isShort ? decisiveRankOf(old, now, surroundings) : undefined;
  if (decisiveRank !== undefined) return decisiveRank;

  const isOnlyRemoved = oldText !== '' && newText === '';
  const isMuchShorter = oldText.length - newText.length > REMOVAL_CHARS;
  if (isOnlyRemoved || isMuchShorter || edit.some((piece) => piece.is === 'strike')) return RANKS.removal;

  // Another person, file, status, or digit is never a matter of spelling.
  const hasSpecialItem = edit.some((piece) => piece.is);
  if (hasSpecialItem || digitsIn(old) !== digitsIn(now)) return RANKS.words;
  return oldText === newText || isRespelled(textOfRuns(old), textOfRuns(now)) ? RANKS.spelling : RANKS.words;
}

const digitsIn = (pieces: readonly Piece[]): string => textOfRuns(pieces).replace(/\P{N}+/gu, '');

/** In lowercase, and without spaces and punctuation. */
const bareTextOf = (pieces: readonly Piece[]): string =>
  textOfRuns(pieces)
    .toLowerCase()
    .replace(/[\s␣.,;:!?'"‘’“”„«»。、，\-–—]+/g, '');

const anyOf = (...patterns: readonly RegExp[]): RegExp =>
  new RegExp(patterns.map(({ source }) => source).join('|'), 'gu');

const wholeWords = (...lists: readonly string[]): RegExp =>
  new RegExp(`(?<!\\p{L})(?:${lists.join(' ').replaceAll(' ', '|')})(?![\\p{L}-])`, 'u');

/** Knows no names of months, so that it works in any language. The patterns below all read lowercase text. */
const DATE = anyOf(
  /\b\d{4}[-/.]\d\d?[-/.]\d\d?\b|\b\d\d?[-/.]\d\d?[-/.]\d{4}\b/,
  /\b\d\d?(?:\.|st|nd|rd|th|er| de)? \p{L}{3,}(?:\.| de)? 20\d\d\b/u,
  /\p{L}{3,}\.? \d\d?(?:st|nd|rd|th)?, 20\d\d\b/u,
  /(?:\d{4}[年년] ?)?\d\d?[月월] ?\d\d?[日일]/,
  /\b20[1-3]\d\b/,
);

/** Digits that are no amount: those of an address, a version, a name such as "S3", or a section's number. */
const NO_AMOUNT = anyOf(
  /https?:\S+/,
  /^\d[\d.]*(?:[.)]| ·) /,
  /\d+\.\d\d?\.\d[\d.]*/,
  /\b(?!eur|usd|gbp|chf)[a-z]+\d[\d.]*/,
  /(?:§|\b(?:version|section|clause|article|chapter|abschnitt|kapitel)) ?\d[\d.]*/,
);

const AMOUNT = anyOf(
  /(?:(?<!\S)[-−])?\p{N}(?:[.,]?\p{N})*|[\p{Sc}%]/u,
  wholeWords('two three four five six seven eight nine ten twelve fourteen fifteen twenty thirty sixty ninety'),
  wholeWords('hundred thousand million billion'),
  wholeWords('zwei drei vier fünf sechs sieben acht neun zehn zwölf vierzehn zwanzig dreißig hundert tausend'),
  /(?<=\d )(?:minute|hour|day|week|month|year|stunde|tag|woche|monat|jahr)/,
);

/** Words that turn a rule around. In a language that isn't listed, they weigh as much as any other word. */
const REVERSAL = anyOf(
  wholeWords(
    'no not never cannot without except unless only must shall should may',
    'optional required mandatory allowed permitted prohibited forbidden',
    'nicht nie niemals kein keine keinen keinem keiner ohne nur muss müssen darf dürfen soll sollte erlaubt verboten',
    'pas jamais aucun aucune sans sauf seulement doit doivent peut peuvent',
    'nunca sin solo debe deben puede pueden não sem apenas deve devem pode podem non senza devono può possono',
    'niet nooit geen zonder alleen moet moeten mag mogen inte ikke aldrig bez tylko musi może',
    'не нет нельзя без только должен должны может могут',
  ),
  /n['’]t\b|[不禁必無无没未]|ない|ません|[않없못]|금지|불가/,
);

function decisiveRankOf(old: readonly Piece[], now: readonly Piece[], surroundings: Surroundings): number | undefined {
  const oldTerms = decisiveIn(old, surroundings);
  const newTerms = decisiveIn(now, surroundings);
  if (oldTerms.amounts !== newTerms.amounts) return RANKS.number;
  if (oldTerms.reversals !== newTerms.reversals) return RANKS.reversal;
  return oldTerms.dates !== newTerms.dates || [...old, ...now].some((piece) => piece.is === 'date')
    ? RANKS.date
    : undefined;
}

/** Reads one side of an edit within its surroundings, because only they tell a day of the month from an amount. */
function decisiveIn(side: readonly Piece[], { before, after }: Surroundings) {
  const text = (before + textOfRuns(side.filter(({ is }) => !is)) + after).toLowerCase();
  const rest = text.replace(DATE, ' ').replace(NO_AMOUNT, ' ');
  return {
    dates: text.match(DATE)?.join(),
    amounts: rest.match(AMOUNT)?.join(),
    reversals: rest
      .match(REVERSAL)
      ?.join()
      .replace(/n['’]t|cannot/g, 'not'),
  };
}

function isRespelled(before: string, after: string): boolean {
  if (before.length + after.length > MAX_SPELLING_CHARS) return false;
  const oldWords = before.split(/\s+/);
  const newWords = after.split(/\s+/);
  return oldWords.length === newWords.length && oldWords.every((word, index) => isNear(word, newWords[index] ?? ''));
}

/** Whether the words start with the same letter, and differ by only a few inserted or deleted ones. */
function isNear(oldWord: string, newWord: string): boolean {
  if (oldWord[0] !== newWord[0]) return false;
  return diffArrays([...oldWord], [...newWord], { maxEditLength: maxLetterEdits(oldWord) }) !== undefined;
}

function maxLetterEdits(word: string): number {
  if (word.length > 3) return 2;
  // Short English words that differ at all, such as "not" and "now", are different words.
  const isAscii = !/[^ -~]/.test(word);
  return isAscii ? 0 : 1;
}

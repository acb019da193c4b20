import { diffArrays } from 'diff';
import { RANKS } from '../core/comparison/changed-lines';
import { type Piece, textOfRuns } from '../core/document';

/** An edit that shortens the text by more than this ranks as a removal. */
const REMOVAL_CHARS = 20;
const MAX_SPELLING_CHARS = 400;
/** In a longer edit, a number or a "not" is only one of its words. */
const MAX_DECISIVE_CHARS = { replaced: 60, addedOrRemoved: 20 };

/** The unchanged words on either side of an edit. */
type Surroundings = { readonly before: string; readonly after: string };

export function rankOf(edit: readonly Piece[], surroundings: Surroundings): number {
  const [old, now] = [edit.filter(({ mark }) => mark === 'removed'), edit.filter(({ mark }) => mark === 'added')];
  const [was, is] = [lettersIn(old), lettersIn(now)];
  const isShort = was.length + is.length <= MAX_DECISIVE_CHARS[was && is ? 'replaced' : 'addedOrRemoved'];
  const decisive = isShort ? decisiveRankOf(old, now, surroundings) : undefined;
  if (decisive !== undefined) return decisive;
  const isShortened = was.length - is.length > (is === '' ? 0 : REMOVAL_CHARS);
  if (isShortened || edit.some((piece) => piece.is === 'strike')) return RANKS.removal;
  if (edit.some((piece) => piece.is) || digitsIn(old) !== digitsIn(now)) return RANKS.words;
  return was === is || isRespelled(textOfRuns(old), textOfRuns(now)) ? RANKS.spelling : RANKS.words;
}

const digitsIn = (pieces: readonly Piece[]): string => textOfRuns(pieces).replace(/\P{N}+/gu, '');

const lettersIn = (pieces: readonly Piece[]): string =>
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
  const [was, is] = [decisiveIn(old, surroundings), decisiveIn(now, surroundings)];
  if (was.amounts !== is.amounts) return RANKS.number;
  if (was.reversals !== is.reversals) return RANKS.reversal;
  return was.dates !== is.dates || [...old, ...now].some((piece) => piece.is === 'date') ? RANKS.date : undefined;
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
  const [old, now] = [before.split(/\s+/), after.split(/\s+/)];
  return old.length === now.length && old.every((word, index) => isNear(word, now[index] ?? ''));
}

/** Short English words that differ at all, such as "not" and "now", are different words. */
function isNear(one: string, other: string): boolean {
  const maxEditLength = one.length > 3 ? 2 : Number(/[^ -~]/.test(one));
  return one[0] === other[0] && diffArrays([...one], [...other], { maxEditLength }) !== undefined;
}

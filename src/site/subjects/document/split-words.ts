const segmenter = new Intl.Segmenter('en', { granularity: 'word' });

const CHUNK_CHARS = 200;
const OVERLAP_SEGMENTS = 3;
const SPACE_OR_PLAIN_WORD = /^(?:\s+|\w+)$/;
const HALF_CHARACTER_AT_END = /(?<=.)[\ud800-\udbff]$/;

/** "1 500,50". Its first group has at most three digits, so a year before a number stays a word of its own. */
const SPACED_AMOUNT =
  /(?:\b(?:R|kr|[A-Z]{3})|(?<![\p{Nd}a-zA-Z]|\p{Nd}[.,:/]))\p{Nd}{1,3}(?:\p{Zs}\p{Nd}{3}){1,6}(?:[.,]\p{Nd}+)?(?!\p{Nd})/u;
const UNITS = '十百千万萬億亿兆십백천만억조';
const DIGITS = String.raw`(?:[\p{Nd}〇零一二两三四五六七八九](?:[.,．，](?=\p{Nd}))?){1,16}`;
/** "1万5000", "一万五千", or the Korean "1만 5000". */
const AMOUNT_WITH_UNITS = String.raw`[十百千]{0,3}(?:${DIGITS}[${UNITS}]{1,3}(?:(?<=[万億亿만억조]) (?=\d))?){1,12}(?:${DIGITS})?`;
const AMOUNT = new RegExp(`(${SPACED_AMOUNT.source}|${AMOUNT_WITH_UNITS})`, 'u');
const MAY_HAVE_AMOUNT = new RegExp(String.raw`\p{Nd}\s\p{Nd}|[${UNITS}]`, 'u');

/**
 * Splits a text in any script into words, spaces, and punctuation. An amount is one word, or a raise from 1 500 to 1 900
 * would read as a cut to 900.
 */
export function splitWords(text: string): readonly string[] {
  if (!MAY_HAVE_AMOUNT.test(text)) return splitProse(text);
  // Every second part is an amount.
  return text.split(AMOUNT).flatMap((part, index) => (index % 2 === 1 ? part : splitProse(part)));
}

/** The segmenter is slow, so plain words skip it. */
const splitProse = (text: string): readonly string[] =>
  (text.match(/\s+|\S+/g) ?? []).flatMap((token) => (SPACE_OR_PLAIN_WORD.test(token) ? token : [...segmentsOf(token)]));

/** A long text is slow to segment at once. A chunk's last words may be cut, so they are left for the next chunk. */
function* segmentsOf(text: string): Generator<string> {
  for (let start = 0; start < text.length;) {
    const chunk = text.slice(start, start + CHUNK_CHARS).replace(HALF_CHARACTER_AT_END, '');
    const segments = Array.from(segmenter.segment(chunk), ({ segment }) => segment);
    const isLastChunk = start + chunk.length === text.length;
    const words = isLastChunk ? segments : segments.slice(0, Math.max(1, segments.length - OVERLAP_SEGMENTS));
    start += words.join('').length;
    yield* words;
  }
}

export const isWord = (text: string): boolean => /[\p{L}\p{N}]/u.test(text);

import { PERSON_TOKEN } from './person-token';

const UNBREAKABLE = new RegExp(`${PERSON_TOKEN.source}|[\\ud800-\\udbff][\\udc00-\\udfff]|[\\w.,À-ӿ]{1,15}`, 'g');
const MAX_TOKEN_CHARS = 141;

/** The start and end of the person, character, or short word that a cut at this place would break. */
function brokenAt(text: string, at: number): readonly [number, number] {
  const offset = Math.max(0, at - MAX_TOKEN_CHARS);
  for (const { index, 0: found } of text.slice(offset, at + MAX_TOKEN_CHARS).matchAll(UNBREAKABLE)) {
    const start = offset + index;
    if (start < at && at < start + found.length) return [start, start + found.length];
  }
  return [at, at];
}

/** Shortens a text to the part around `focus`, with "…" at each cut. A person at `focus` stays, even if too long. */
export function cutText(text: string, maxChars: number, focus = 0): string {
  if (text.length <= maxChars) return text;
  const margin = Math.floor(maxChars / 4);
  const [, focusEnd] = brokenAt(text, focus + 1);
  const start = focusEnd + margin < maxChars ? 0 : Math.min(focus - margin, text.length - maxChars + 2);
  const from = start <= 0 ? 0 : Math.min(brokenAt(text, start)[1], brokenAt(text, focus)[0]);
  const to = Math.max(brokenAt(text, from + maxChars - 2)[0], focusEnd);
  const kept = from === 0 ? text.slice(0, to) : `…${text.slice(from, to).trimStart()}`;
  return to < text.length ? `${kept.trimEnd()}…` : kept;
}

const NUMBER = /\p{N}+/gu;

/** The place of the first number that differs from the other text's, or else of the first character that does. */
export function firstDifference(text: string, other: string): number {
  const others = other.matchAll(NUMBER);
  for (const { index, 0: number } of text.matchAll(NUMBER)) {
    if (number !== (others.next().value?.[0] ?? number)) return index;
  }
  let index = 0;
  while (index < text.length && text[index] === other[index]) index += 1;
  return index;
}

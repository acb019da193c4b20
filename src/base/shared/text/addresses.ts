/** Finds the web addresses that people paste into notes and comments. */

/** `isAddress` is set if the text can be a link to itself. */
export type TypedPiece = { readonly text: string; readonly isAddress?: true };

/** Markup such as `<https://…|words>` or `[words](https://…)` stays text as a whole. */
const NOT_IN_WORD_OR_MARKUP = /(?<![\w@/|<=]|\]\()/;
const ADDRESS = /https?:\/\/(?:(?![,;]https?:|’(?!\w))[^\s<>"`“”„‘«»—、。「」，！？：；])+/;
/** Chinese, Japanese, and Korean put no space after an address. Words count as its part only if more of it follows. */
const WORDS_AFTER = /(?<=\w)[（\u3040-\u30ff\u4e00-\u9fff\uac00-\ud7af][^\w/]*$/;
/** A bracket, or a Japanese particle other than the two that join nouns. Any other words could be a file's name. */
const STARTS_AS_PROSE = /^(?![のと])[（\u3040-\u309f]/;
const CANDIDATE = new RegExp(NOT_IN_WORD_OR_MARKUP.source + ADDRESS.source, 'gi');
const SHORTENED_OR_MISLEADING = /…|\.\.\.$|[\\|\p{C}]/u;
const MAX_CHARS = 2_000;

export const addressesIn = (text: string): readonly string[] => findAddresses(text).map(({ address }) => address);

/** Splits a text at those of its addresses that are `allowed`. */
export function splitAtAddresses(text: string, allowed: readonly string[]): readonly TypedPiece[] {
  const pieces: TypedPiece[] = [];
  let end = 0;
  for (const { address, index } of findAddresses(text).filter((found) => allowed.includes(found.address))) {
    pieces.push({ text: text.slice(end, index) }, { text: address, isAddress: true });
    end = index + address.length;
  }
  return [...pieces, { text: text.slice(end) }].filter((piece) => piece.text !== '');
}

const findAddresses = (text: string): readonly { address: string; index: number }[] =>
  [...text.matchAll(CANDIDATE)].flatMap(({ 0: candidate, index }) => {
    if (candidate.length > MAX_CHARS || SHORTENED_OR_MISLEADING.test(candidate)) return [];
    const [wordsAfter] = WORDS_AFTER.exec(candidate) ?? [];
    if (wordsAfter !== undefined && !STARTS_AS_PROSE.test(wordsAfter)) return [];
    const address = withoutPunctuation(candidate.replace(WORDS_AFTER, ''));
    return showsItsHost(address) ? [{ address, index }] : [];
  });

/** A closing bracket belongs to the address only if it has the opening one, as in `/wiki/Baton_(running)`. */
function withoutPunctuation(candidate: string): string {
  let depth = 0;
  let end = 0;
  for (let index = 0; index < candidate.length; index += 1) {
    const character = candidate.charAt(index);
    if ('([{（'.includes(character)) depth += 1;
    if (')]}）'.includes(character)) depth -= 1;
    if (depth < 0) break;
    if (!".,;:!?'*،؟".includes(character)) end = index + 1;
  }
  return candidate.slice(0, end);
}

/** `https://bank.example@other.example`, or a host with look-alike letters, leads elsewhere than it seems to. */
function showsItsHost(address: string): boolean {
  const [, shownHost] = /^https?:\/\/([\w.-]+)(?::\d+)?(?:[/?#]|$)/i.exec(address) ?? [];
  return URL.canParse(address) && new URL(address).hostname === shownHost?.toLowerCase();
}

import { normalizeText, normalizeUnicode } from '../../../base/shared/names';
import { checkEmail } from '../../../base/shared/shapes';

/** Email travels with `müller.example` as `xn--mller-kva.example`. */
export function asciiDomain(domain: string): string {
  const isInternational = /[^ -~]/.test(domain) && /^[\p{L}\p{M}\d.-]{1,253}$/u.test(domain);
  return isInternational && URL.canParse(`http://${domain}`) ? new URL(`http://${domain}`).hostname : domain;
}

export function asciiAddress(address: string): string {
  const start = address.lastIndexOf('@') + 1;
  return address.slice(0, start) + asciiDomain(address.slice(start));
}

/** Most mail services deliver `ada+x@` to `ada@`. */
export const withoutPlusTag = (address: string): string => asciiAddress(address).replace(/\+[^@]*@/, '@');

export const isDomain = (domain: string): boolean => checkEmail('', `a@${asciiDomain(domain)}`).length === 0;

/** Two addresses with their names are far shorter. */
const MAX_TYPED_CHARS = 1_000;

/**
 * The address in a text that a person typed or pasted, if all that it holds are the same. A word with an @ that isn't an
 * address may be a second, mistyped one, so the text then has none. Parsers of RFC 5322 refuse such texts, and those that
 * find links cut a shorter address out of a longer one.
 */
export function oneAddressIn(text: string): string | undefined {
  if (text.length > MAX_TYPED_CHARS) return undefined;
  const phrases = normalizeText(normalizeUnicode(text, 'NFKC'))
    .split(/[<>()[\]]/)
    .map((phrase) => phrase.split(' '));
  if (phrases.some(hasSplitAddress)) return undefined;
  const found = phrases.flat().filter(hasAt).flatMap(listedIn).map(unwrapped);
  const [address, ...others] = new Set(found.map((each) => asciiAddress(each).toLowerCase()));
  return address !== undefined && others.length === 0 && checkEmail('', address).length === 0 ? address : undefined;
}

const hasAt = (word: string): boolean => word.includes('@');

/** Words that often stand right before an address, and are no one's name. */
const LEAD_IN = /^(?:-+|is|it's|at|to|by|via|from|cc|ask|use|contact|e?-?mail|address|manager|approver|[js]r\.?)$/i;
const ADDRESS_CHARS = /^[\p{Script=Latin}\d._+'’-]+$/u;
const CAPITALIZED = /^\p{Lu}/u;

/** In `pat doe@example.com` the space is a typo, and the rest is someone else's address. */
const hasSplitAddress = (words: readonly string[]): boolean =>
  words.some((word, index) => hasAt(word) && mayContinue(words.slice(0, index), word));

/** Whether the last of the words before an address looks like its first half. */
function mayContinue(before: readonly string[], address: string): boolean {
  const [mailbox = ''] = address.split('@');
  const [last = '', secondLast = ''] = before.toReversed();
  const isQuoted = /^['’]/.test(mailbox);
  const half = last.replace(/^.*[:,;"“„«]/, '');
  if (isQuoted || !ADDRESS_CHARS.test(mailbox) || !ADDRESS_CHARS.test(half) || LEAD_IN.test(half)) return false;
  if (/[._+-]$/.test(half)) return true;
  const followsFullName = CAPITALIZED.test(last) && CAPITALIZED.test(secondLast) && isName(secondLast);
  return !repeatsName(mailbox, half) && !(followsFullName && !CAPITALIZED.test(mailbox));
}

const isName = (word: string): boolean => !word.endsWith(':') && !LEAD_IN.test(word);

/** As in `Doe pat.doe` or `Doe pdoe`. */
const repeatsName = (mailbox: string, name: string): boolean =>
  mailbox
    .toLowerCase()
    .split(/[._+-]/)
    .some((part) => [part, part.slice(1)].includes(name.toLowerCase()));

/** A comma separates only addresses. In `pat,doe@example.com` it is a typo, and the rest is someone else's address. */
function listedIn(word: string): readonly string[] {
  const parts = word.split(/[,;|]/).filter((each) => each !== '');
  return parts.length > 1 && parts.every(hasAt) ? parts : [word];
}

/** Removes the punctuation of a sentence, quotation marks, and a prefix such as `mailto:`. */
const unwrapped = (word: string): string =>
  word
    .replace(/^[,;]|[.,;:!?。、]{1,3}$/g, '')
    .replace(/^["'‘“„«](.*?)\.?["'’”“»]$/, '$1')
    .replace(/^(?:mailto|smtp|e-?mail):/i, '');

import { normalizeText, normalizeUnicode } from '../../../base/shared/names';
import { checkEmail } from '../../../base/shared/shapes';

/** Converts a domain to the form that mail servers use: `müller.example` becomes `xn--mller-kva.example`. */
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

/** Longer texts aren't searched. Even two addresses with their owners' names are far shorter. */
const MAX_TYPED_CHARS = 1_000;

/**
 * Extracts the email address from a typed or pasted text, such as `Pat Doe <pat@example.com>`. Returns undefined if the
 * text has no address, two different ones, or one that looks mistyped, because a guess could reach a stranger.
 *
 * Libraries don't fit: RFC 5322 parsers refuse free text, and link finders cut a shorter address out of a longer one.
 */
export function oneAddressIn(text: string): string | undefined {
  if (text.length > MAX_TYPED_CHARS) return undefined;
  const phrases = normalizeText(normalizeUnicode(text, 'NFKC'))
    .split(/[<>()[\]]/)
    .map((phrase) => phrase.split(' '));
  if (phrases.some(hasSplitAddress)) return undefined;
  const candidates = phrases.flat().filter(hasAt).flatMap(splitAddressList).map(stripPunctuation);
  const [address, ...others] = new Set(candidates.map((candidate) => asciiAddress(candidate).toLowerCase()));
  if (address === undefined || others.length > 0) return undefined;
  return checkEmail('', address).length === 0 ? address : undefined;
}

const hasAt = (word: string): boolean => word.includes('@');

/** Words that often stand right before an address, and are no one's name. */
const LEAD_IN = /^(?:-+|is|it's|at|to|by|via|from|cc|ask|use|contact|e?-?mail|address|manager|approver|[js]r\.?)$/i;
const ADDRESS_CHARS = /^[\p{Script=Latin}\d._+'’-]+$/u;
const CAPITALIZED = /^\p{Lu}/u;

/** In `pat doe@example.com` the space is a typo, and the rest is someone else's address. */
const hasSplitAddress = (words: readonly string[]): boolean =>
  words.some((word, index) => hasAt(word) && endsWithHalfOfAddress(words.slice(0, index), word));

/** Whether the last of the words before an address looks like its first half. */
function endsWithHalfOfAddress(before: readonly string[], address: string): boolean {
  const [mailbox = ''] = address.split('@');
  const [last = '', secondLast = ''] = before.toReversed();
  const isQuoted = /^['’]/.test(mailbox);
  // Drops a label or an opening quotation mark, as in `cc:pat`.
  const half = last.replace(/^.*[:,;"“„«]/, '');
  const couldBeJoined = !isQuoted && ADDRESS_CHARS.test(mailbox) && ADDRESS_CHARS.test(half);
  if (!couldBeJoined || LEAD_IN.test(half)) return false;
  const endsWithSeparator = /[._+-]$/.test(half);
  if (endsWithSeparator) return true;
  if (repeatsName(mailbox, half)) return false;

  // `Pat Doe sales@` is a name and an address. In `Pat Van Doe@`, the name runs on into the address.
  const followsFullName = CAPITALIZED.test(last) && CAPITALIZED.test(secondLast) && isName(secondLast);
  return followsFullName ? CAPITALIZED.test(mailbox) : true;
}

const isName = (word: string): boolean => !word.endsWith(':') && !LEAD_IN.test(word);

/** Whether the mailbox repeats the name before it, as in `Doe pat.doe@` or `Doe pdoe@`. */
const repeatsName = (mailbox: string, name: string): boolean =>
  mailbox
    .toLowerCase()
    .split(/[._+-]/)
    .some((part) => [part, part.slice(1)].includes(name.toLowerCase()));

/** Splits `a@x.com,b@x.com` into its addresses. `pat,doe@x.com` is a typo, so it stays whole and is refused later. */
function splitAddressList(word: string): readonly string[] {
  const parts = word.split(/[,;|]/).filter((part) => part !== '');
  return parts.length > 1 && parts.every(hasAt) ? parts : [word];
}

/** Removes the punctuation of a sentence, quotation marks, and a prefix such as `mailto:`. */
const stripPunctuation = (word: string): string =>
  word
    .replace(/^[,;]|[.,;:!?。、]{1,3}$/g, '')
    .replace(/^["'‘“„«](.*?)\.?["'’”“»]$/, '$1')
    .replace(/^(?:mailto|smtp|e-?mail):/i, '');

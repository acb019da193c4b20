import { normalizeUnicode } from '../../../base/shared/names';
import { asciiAddress } from './addresses';

const ERASED = '[Erased address]';

/**
 * Finds possible addresses, also with full-width characters. The lookbehind rules out a start in the middle of a
 * mailbox, so `ada@x.com` isn't found in `nada@x.com`. The address is captured in a lookahead, which lets matches
 * overlap: `to:ada@x.com` yields both itself and `ada@x.com`.
 */
const POSSIBLE_ADDRESS =
  /(?<![\p{L}\d._%+-]|[\p{L}\d]')(?=([^\s@＠]{1,64}[@＠][\p{L}\p{M}\p{Nd}_－-]{1,63}(?:[.．][\p{L}\p{Nd}][\p{L}\p{M}\p{Nd}_－-]{0,62}){1,20}))/gu;

/** Replaces the addresses for which `isErased` holds. It receives them in lower case, and with an ASCII domain. */
export function withoutAddresses(text: string, isErased: (address: string) => boolean): string {
  if (!/[@＠]/.test(text)) return text;
  let result = '';
  let copiedUpTo = 0;
  for (const match of text.matchAll(POSSIBLE_ADDRESS)) {
    const isAlreadyReplaced = match.index < copiedUpTo;
    if (isAlreadyReplaced) continue;
    const [, typed = ''] = match;
    const address = asciiAddress(normalizeUnicode(typed, 'NFKC')).toLowerCase();
    if (!isErased(address)) continue;
    result += text.slice(copiedUpTo, match.index) + ERASED;
    copiedUpTo = match.index + typed.length;
  }
  return result + text.slice(copiedUpTo);
}

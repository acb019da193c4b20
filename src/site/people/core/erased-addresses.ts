import { normalizeUnicode } from '../../../base/shared/names';
import { asciiAddress } from './addresses';

const ERASED = '[Erased address]';

/** Unlike an account ID, an address can be part of a longer one. A lookahead finds it from every start that it can have. */
const TYPED =
  /(?<![\p{L}\d._%+-]|[\p{L}\d]')(?=([^\s@＠]{1,64}[@＠][\p{L}\p{M}\p{Nd}_－-]{1,63}(?:[.．][\p{L}\p{Nd}][\p{L}\p{M}\p{Nd}_－-]{0,62}){1,20}))/gu;

/** Erases the addresses for which `isErased` holds, in every spelling that a field can name an approver with. */
export function withoutAddresses(text: string, isErased: (address: string) => boolean): string {
  if (!/[@＠]/.test(text)) return text;
  let [kept, end] = ['', 0];
  for (const { index, 1: typed = '' } of text.matchAll(TYPED)) {
    if (index < end || !isErased(asciiAddress(normalizeUnicode(typed, 'NFKC')).toLowerCase())) continue;
    kept += text.slice(end, index) + ERASED;
    end = index + typed.length;
  }
  return kept + text.slice(end);
}

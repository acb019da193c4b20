import { normalizeUnicode } from '../names';

/** People write 1500.50 as "1.500,50", "1,500.50", or "1 500,50". Baton takes only what reads the same to all of them. */

const PLAIN = /^[-+]?(?:\d{1,15}(?:\.\d*)?|\.\d+)$/;
const FULL_WIDTH = /[＋－．０-９]/g;

/** In much of the world, the text "50.000" means fifty thousand. */
export const isAmbiguousNumber = (text: string): boolean => /^\s*[-+]?[1-9]\d{0,2}\.\d{3}\s*$/.test(text);

/** Whether a stored text, such as an action's value, stands for exactly one number. */
export const isWritableNumber = (text: string): boolean => Number.isFinite(Number(text)) && !isAmbiguousNumber(text);

const toHalfWidth = (text: string): string => text.trim().replace(FULL_WIDTH, (sign) => normalizeUnicode(sign, 'NFKC'));

/** Undefined unless the text is plain digits, with at most a sign and a decimal point. */
export function parseTypedNumber(typed: string): number | undefined {
  const text = toHalfWidth(typed);
  return PLAIN.test(text) && !isAmbiguousNumber(text) ? Number(text) : undefined;
}

/** What to tell a person whose number was refused, without a period. */
export function howToWriteNumber(typed: string): string {
  const text = toHalfWidth(typed);
  if (!isAmbiguousNumber(text)) return 'Write plain digits, such as 50000 or 1500.50';
  const asDecimal = text.endsWith('0') ? Number(text) : `${text}0`;
  return `${text} can be read in two ways. Write ${text.replace('.', '')} or ${asDecimal}`;
}

/**
 * Stands in for a value that a surface must not get. Equal values get equal stand-ins, so that code can still tell
 * what has changed, and what was changed back. A stand-in is never shown: whoever words a value checks `isWithheld`.
 */

/** Unicode reserves this code point for the internal use of programs. */
const MARK = '\uFDD0';
const STAND_IN = new RegExp(`^${MARK}\\d+…?$`);

export const isWithheld = (text: string): boolean => STAND_IN.test(text);

/** Only stand-ins from the same function can be compared. An empty value stays empty, and a cut one still ends in "…". */
export function createWithholder(): (text: string) => string {
  const numbers = new Map<string, number>();
  return (text) => {
    if (text === '') return text;
    if (!numbers.has(text)) numbers.set(text, numbers.size);
    return `${MARK}${numbers.get(text)}${text.endsWith('…') ? '…' : ''}`;
  };
}

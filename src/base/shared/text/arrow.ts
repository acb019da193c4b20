export const ARROW = ' → ';

/** The blocks of Hebrew, Arabic, and the other scripts that run from right to left. */
const RIGHT_TO_LEFT = /[\u0590-\u08ff\ufb1d-\ufdff\ufe70-\ufefc\u{10800}-\u{10fff}\u{1e800}-\u{1efff}]/u;

/**
 * The sign that leads from old words to new ones in this line. Right-to-left text reverses their order but doesn't
 * mirror an arrow. It does mirror "»", which is therefore right in either direction.
 */
export const arrowFor = (line: string): string => (RIGHT_TO_LEFT.test(line) ? ' » ' : ARROW);

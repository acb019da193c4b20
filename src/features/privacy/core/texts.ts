import { asRecord } from '../../../base/shared/parse';

/** Finds and erases the comments and reasons that a closed account wrote, in stored values of any shape. */

/**
 * Text that people write is stored as `comment` or `reason`, next to its author. The author is in `writtenBy` if
 * another person can pass the text on, and otherwise in `by`.
 */
const TEXT_FIELDS = ['comment', 'reason'];
const ERASED = '[Erased with the account]';
/** A message may truncate or reformat a text, so this many consecutive words from the text count as a quote. */
const QUOTE_WORDS = 3;

/**
 * Only in format 1 and earlier of an assignment, an accepted hand-over names no author. `from` counts as one, because
 * the reason is by or about the former holder.
 */
export function authorOf(value: unknown): unknown {
  const { writtenBy, by, from } = asRecord(value);
  return writtenBy ?? by ?? from;
}

export const textsIn = (value: unknown): readonly string[] =>
  TEXT_FIELDS.map((name) => asRecord(value)[name]).filter(
    (text): text is string => typeof text === 'string' && text !== ERASED,
  );

export function withoutTexts(value: unknown): unknown {
  const members = asRecord(value);
  const written = TEXT_FIELDS.filter((name) => typeof members[name] === 'string');
  return written.length === 0 ? value : { ...members, ...Object.fromEntries(written.map((name) => [name, ERASED])) };
}

/** Erases the copies of a text that name no author: in the stored wording of messages, and in assignments. */
export const withoutCopies = <T>(stored: T, text: string): T =>
  JSON.parse(JSON.stringify(stored), (name, value: unknown) => {
    const isMessageText = name === 'text' && Array.isArray(value);
    if (isMessageText) return quotes(value, text) ? [ERASED] : value;
    return isUnattributedCopy(value) && textsIn(value).includes(text) ? withoutTexts(value) : value;
  });

/**
 * Whether the value is an unattributed copy of a reason. Only in format 1 and earlier of an assignment, the next
 * search and the accepted hand-over have the reason, but not its author.
 */
function isUnattributedCopy(value: unknown): boolean {
  const { writtenBy, by, cause, how } = asRecord(value);
  if (writtenBy !== undefined) return false;
  const isSearchForAssignee = cause !== undefined;
  const isHandOverWithoutAuthor = how !== undefined && by === undefined;
  return isSearchForAssignee || isHandOverWithoutAuthor;
}

const wordsOf = (text: string): readonly string[] => text.match(/[\p{L}\p{N}]{1,20}/gu) ?? [];

/** Whether a message quotes `text`. `parts` is a mix of text fragments and mentions of people. */
function quotes(parts: readonly unknown[], text: string): boolean {
  const fragments = parts.filter((part) => typeof part === 'string');
  const message = toPhrase(wordsOf(fragments.join(' ')));
  const words = wordsOf(text);
  const quoteLength = Math.min(QUOTE_WORDS, words.length);
  return words.some((_, start) => {
    const quote = words.slice(start, start + quoteLength);
    return quote.length === quoteLength && message.includes(toPhrase(quote));
  });
}

/** The surrounding spaces make a phrase match only whole words. */
const toPhrase = (words: readonly string[]): string => ` ${words.join(' ')} `;

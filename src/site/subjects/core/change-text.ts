import { ATTACHMENT, ATTACHMENTS } from './attachments';
import type { ContentChange } from './model';
import { peopleIn } from './person-token';
import { isWithheld } from './values/withheld';

/** The parts that contain prose, with the names to show for them regardless of the site's language. */
const PROSE = new Map([
  ['summary', 'summary'],
  ['description', 'description'],
  ['title', 'title'],
  ['body', 'text of the page'],
]);

export const FILE_CHANGED = 'An attachment was removed or replaced.';
const FILES_CHANGED = 'An attachment was added, removed, or replaced.';

export const isProse = (part: string): boolean => PROSE.has(part);

/**
 * Returns a name that can follow "the" in a sentence.
 * Only in format 1 and earlier, an approval's change has just the field's ID.
 */
export const partName = ({ part, name }: Pick<ContentChange, 'part' | 'name'>): string =>
  PROSE.get(part) ?? name ?? part.replace(/^customfield_/, 'custom field ');

/**
 * Describes a change, such as "Amount changed from 500 to 50,000." Show it only to readers who can open the subject.
 * People appear as tokens.
 */
export const changeText = (change: ContentChange): string =>
  change.extent === 'unquoted' ? `${shortened(unquotedChangeText(change))}.` : quotingText(change);

/** `before` and `after` stand for the whole part, unless `extent` says that they are a passage or an entry of it. */
function quotingText(change: ContentChange): string {
  const { part, extent } = change;
  // The lists of watched files aren't quoted. A file that was removed and uploaded again would read as only removed.
  const isListOfWatchedFiles = part === ATTACHMENT && change.name === ATTACHMENTS && extent === undefined;
  if (isListOfWatchedFiles) return FILES_CHANGED;
  const changed = unquotedChangeText(change);
  if (extent === 'structure') return `${changed}, but reads the same. Check its layout, links, and embedded items.`;
  return [change.before, change.after].some(isWithheld) ? `${changed}.` : withValues(changed, change);
}

/** Adds the earlier and the later value to the words `changed`. */
function withValues(changed: string, change: ContentChange): string {
  const { part, extent } = change;
  const needsQuoteMarks =
    isProse(part) || extent !== undefined || !isShortValue(change.before) || !isShortValue(change.after);
  const before = toOneLine(change.before, needsQuoteMarks);
  const after = toOneLine(change.after, needsQuoteMarks);
  if (before === after) {
    const namesOneFile = part === ATTACHMENT && extent !== undefined && before !== '';
    return namesOneFile ? `${changed}: ${after} was replaced.` : `${changed}. Its history shows the difference.`;
  }
  if (!needsQuoteMarks) return `${changed} from ${before || 'empty'} to ${after || 'empty'}.`;

  const ending = extent === 'passages' ? ', among other changes' : '';
  return withPeriod(`${changed}${differenceClause(before, after)}${ending}`);
}

/** A sentence that ends with a quoted sentence needs no period of its own. */
const withPeriod = (sentence: string): string => (/[.!?]”$/.test(sentence) ? sentence : `${sentence}.`);

/** A shorter text for requests, where the title already names the page. */
export const briefChangeText = (change: ContentChange): string => shortened(changeText(change));

const shortened = (text: string): string => text.replace(/^The text of the page/, 'The text');

/** Describes a change for places that don't look up names. Values that mention people are left out. */
export function plainChangeText(change: ContentChange): string {
  const text = changeText(change);
  return peopleIn(text).length === 0 ? text : `${unquotedChangeText(change)}.`;
}

/** Says what changed without quoting it: “The description changed”. */
export const unquotedChangeText = (change: ContentChange): string =>
  `${PROSE.has(change.part) || change.name === undefined ? 'The ' : ''}${partName(change)} changed`;

function differenceClause(before: string, after: string): string {
  if (before === '') return `: ${after} was added`;
  return after === '' ? `: ${before} was removed` : ` from ${before} to ${after}`;
}

const MAX_VALUE_WORDS = 6;

const isShortValue = (text: string): boolean =>
  text.split('\n').every((line) => line.split(/\s+/).length <= MAX_VALUE_WORDS && !/[.!?]$/.test(line));

function toOneLine(text: string, needsQuoteMarks: boolean): string {
  const line = text
    .trim()
    .replaceAll('\n', needsQuoteMarks ? ' ' : ', ')
    .replace(/\s+/g, ' ');
  return needsQuoteMarks && line !== '' ? `“${line}”` : line;
}

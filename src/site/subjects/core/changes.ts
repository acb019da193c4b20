import { isProse } from './change-text';
import type { ContentChange, Fingerprint, PartFingerprint } from './model';
import { PASSAGE_HASH_CHARS } from './model';
import { LISTED_FILES } from './watched';

/** Lists the parts that differ, each with its excerpts, or with the first changed entry of a list. */
export function changesBetween(basis: Fingerprint, current: Fingerprint): readonly ContentChange[] {
  const parts = new Set([...Object.keys(basis.parts), ...Object.keys(current.parts)]);
  return [...parts].flatMap((part) => {
    const before = basis.parts[part];
    const after = current.parts[part];
    if (before?.hash === after?.hash) return [];
    return [{ part, name: after?.name ?? before?.name, ...difference(part, before, after) }];
  });
}

/**
 * Whether a file that both versions embed was replaced, or they list other files. An upload is not a page edit, so it
 * never counts as a minor edit.
 */
export const isFileReplaced = ({ files = {}, parts }: Fingerprint, current: Fingerprint): boolean =>
  parts[LISTED_FILES]?.hash !== current.parts[LISTED_FILES]?.hash ||
  Object.entries(files).some(([name, version]) => (current.files?.[name] ?? version) !== version);

type Difference = Omit<ContentChange, 'part' | 'name'>;

/** A change whose earlier text must not be shown, because its page version may have been deleted. */
export const UNQUOTED: Difference = { before: '', after: '', extent: 'unquoted' };

function difference(part: string, before: PartFingerprint | undefined, after: PartFingerprint | undefined): Difference {
  if (before?.isUnquoted) return UNQUOTED;
  const whole = { before: before?.excerpt ?? '', after: after?.excerpt ?? '' };
  const readsTheSame = before?.textHash !== undefined && before.textHash === after?.textHash;
  if (readsTheSame) return { ...whole, extent: 'structure' };
  if (isProse(part) || part === 'attachment') return whole;

  return firstChangedEntry(entriesOf(before), entriesOf(after)) ?? whole;
}

/** Undefined if the whole value should be quoted instead. */
function firstChangedEntry(oldEntries: readonly string[], newEntries: readonly string[]): Difference | undefined {
  if (oldEntries.length === 0 || newEntries.length === 0) return undefined;
  const isSingleValue = oldEntries.length === 1 && newEntries.length === 1;
  if (isSingleValue) return undefined;

  const removed = oldEntries.filter((entry) => !newEntries.includes(entry));
  const added = newEntries.filter((entry) => !oldEntries.includes(entry));
  if (removed.length + added.length === 0) return undefined;
  const extent = Math.max(removed.length, added.length) > 1 ? 'passages' : 'passage';
  return { before: removed[0] ?? '', after: added[0] ?? '', extent };
}

/** The entries of a list are the lines of its excerpt. If that is cut, only labels still have them, in `passages`. */
function entriesOf(part: PartFingerprint | undefined): readonly string[] {
  if (part === undefined) return [];
  const { excerpt, passages = [] } = part;
  return excerpt.endsWith('…') ? passages.map((passage) => passage.slice(PASSAGE_HASH_CHARS)) : excerpt.split('\n');
}

/**
 * Joins successive changes into one for each part. Parts that were changed back are left out, unless nothing else would
 * remain. So an edit and its undoing still name the part that they touched.
 */
export function mergeByPart(changes: readonly ContentChange[]): readonly ContentChange[] {
  const byPart = new Map<string, ContentChange>();
  for (const change of changes) {
    const earlier = byPart.get(change.part);
    byPart.set(change.part, earlier === undefined ? change : mergeChanges(earlier, change));
  }
  const merged = [...byPart.values()];
  const lasting = merged.filter((change) => !isChangedBack(change));
  return lasting.length > 0 ? lasting : merged;
}

/** `ContentChange` explains the values of `extent`. */
function mergeChanges(earlier: ContentChange, later: ContentChange): ContentChange {
  if (later.extent === 'unquoted') return later;
  const areWholeValues = earlier.extent === undefined && later.extent === undefined;
  if (areWholeValues) return { ...later, before: earlier.before };
  // A change that isn't visible in the text doesn't replace a quote.
  if (later.extent === 'structure') return earlier;
  // A long text keeps its last quote, as one of several changes.
  return { ...later, extent: 'passages' };
}

export function isChangedBack({ before, after, extent }: ContentChange): boolean {
  const quoteMayHideChange = extent === 'structure' || extent === 'unquoted' || after.endsWith('…');
  return before === after && !quoteMayHideChange;
}

import { isProse } from './change-text';
import type { ContentChange, Fingerprint, PartFingerprint } from './model';
import { PASSAGE_HASH_CHARS } from './model';

/** Lists the parts that differ, each with its excerpts, or with the first changed entry of a list. */
export function changesBetween(basis: Fingerprint, seen: Fingerprint): readonly ContentChange[] {
  const parts = new Set([...Object.keys(basis.parts), ...Object.keys(seen.parts)]);
  return [...parts].flatMap((part) => {
    const [before, after] = [basis.parts[part], seen.parts[part]];
    return before?.hash === after?.hash
      ? []
      : [{ part, name: after?.name ?? before?.name, ...difference(part, before, after) }];
  });
}

/**
 * Whether a file that both versions embed was replaced. A replacement is not a page edit, so it never counts as a minor
 * edit.
 */
export const isFileReplaced = ({ files = {} }: Fingerprint, seen: Fingerprint): boolean =>
  Object.entries(files).some(([name, version]) => (seen.files?.[name] ?? version) !== version);

type Difference = Omit<ContentChange, 'part' | 'name'>;

export const UNQUOTED: Difference = { before: '', after: '', extent: 'unquoted' };

function difference(part: string, before: PartFingerprint | undefined, after: PartFingerprint | undefined): Difference {
  if (before?.isUnquoted) return UNQUOTED;
  const whole = { before: before?.excerpt ?? '', after: after?.excerpt ?? '' };
  if (before?.textHash !== undefined && before.textHash === after?.textHash) return { ...whole, extent: 'structure' };
  const [old, now] = [entriesOf(before), entriesOf(after)];
  if (isProse(part) || part === 'attachment' || old.length * now.length <= 1) return whole;
  const [removed, added] = [old.filter((each) => !now.includes(each)), now.filter((each) => !old.includes(each))];
  if (removed.length + added.length === 0) return whole;
  const extent = Math.max(removed.length, added.length) > 1 ? 'passages' : 'passage';
  return { before: removed[0] ?? '', after: added[0] ?? '', extent };
}

/** The entries of a list, if the fingerprint has them all. */
function entriesOf(part: PartFingerprint | undefined): readonly string[] {
  if (part === undefined) return [];
  const { excerpt, passages = [] } = part;
  return excerpt.endsWith('…') ? passages.map((each) => each.slice(PASSAGE_HASH_CHARS)) : excerpt.split('\n');
}

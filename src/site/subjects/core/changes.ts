import type { ContentChange, Fingerprint, PartFingerprint } from './model';

/** Lists the parts that differ, each with its excerpts. */
export function changesBetween(basis: Fingerprint, seen: Fingerprint): readonly ContentChange[] {
  const parts = new Set([...Object.keys(basis.parts), ...Object.keys(seen.parts)]);
  return [...parts].flatMap((part) => {
    const [before, after] = [basis.parts[part], seen.parts[part]];
    return before?.hash === after?.hash
      ? []
      : [{ part, name: after?.name ?? before?.name, ...difference(before, after) }];
  });
}

/**
 * Whether a file that both versions embed was replaced. A replacement is not a page edit, so it never counts as a minor
 * edit.
 */
export const isFileReplaced = ({ files = {} }: Fingerprint, seen: Fingerprint): boolean =>
  Object.entries(files).some(([name, version]) => (seen.files?.[name] ?? version) !== version);

type Difference = Omit<ContentChange, 'part' | 'name'>;

function difference(before: PartFingerprint | undefined, after: PartFingerprint | undefined): Difference {
  const whole = { before: before?.excerpt ?? '', after: after?.excerpt ?? '' };
  return before?.textHash !== undefined && before.textHash === after?.textHash
    ? { ...whole, extent: 'structure' }
    : whole;
}

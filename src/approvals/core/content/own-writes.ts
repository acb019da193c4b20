import { changesBetween } from '../../../site/subjects/core/changes';
import { hasValue } from '../../../site/subjects/core/has-value';
import {
  type ContentChange,
  EXCERPT_CHARS,
  type Fingerprint,
  PASSAGE_HASH_CHARS,
  type SubjectContent,
} from '../../../site/subjects/core/model';
import type { Approval } from '../model';

/**
 * Baton's own writes to a subject don't count as edits. This exemption covers only the values written by the
 * definition's actions.
 */

/**
 * The fields whose current value was set by this approval's actions. An approval that was outdated when it closed ran
 * no actions.
 */
export function writtenFields(approval: Approval, content: SubjectContent): readonly string[] {
  if (approval.status !== 'approved' || !approval.settled) return [];
  if (approval.outdatedAt !== undefined && approval.outdatedAt <= approval.finalAt) return [];
  return approval.terms.onApproved.flatMap((effect) =>
    effect.type === 'set-field' && hasValue(content, effect) ? [effect.field] : [],
  );
}

/** Makes the written values part of what was approved, so that any later edit of their fields is a change. */
export function withWritten<A extends Approval>(approval: A, seen: Fingerprint, written: readonly string[]): A {
  const { basis } = approval;
  const fresh = written.filter((part) => basis.parts[part]?.hash !== seen.parts[part]?.hash);
  if (fresh.length === 0) return approval;
  const entriesOf = ({ parts }: Fingerprint, isFresh: boolean) =>
    Object.entries(parts).filter(([part]) => fresh.includes(part) === isFresh);
  const parts = Object.fromEntries([...entriesOf(basis, false), ...entriesOf(seen, true)]);
  return { ...approval, basis: { ...basis, parts } };
}

/**
 * The definition's own labels are added and removed as the verdict changes, even if another approval in the series is
 * open.
 */
export function editsIn(
  { basis, terms }: Pick<Approval, 'basis' | 'terms'>,
  seen: Fingerprint,
  earlierLabels: readonly string[] = [],
): readonly ContentChange[] {
  const own = [...ownLabels(terms), ...earlierLabels];
  return changesBetween(withoutLabels(basis, own), withoutLabels(seen, own));
}

export const ownLabels = ({ onApproved }: Approval['terms']): readonly string[] =>
  onApproved.flatMap((effect) => (effect.type === 'add-label' ? [effect.label] : []));

/** Each label is one passage. Older fingerprints have only an excerpt, so labels are compared by their text. */
function withoutLabels(fingerprint: Fingerprint, own: readonly string[]): Fingerprint {
  const { labels, ...parts } = fingerprint.parts;
  if (labels === undefined || own.length === 0) return fingerprint;
  const all = labels.passages?.map((each) => each.slice(PASSAGE_HASH_CHARS)) ?? labels.excerpt.split('\n');
  const text = all.filter((label) => !own.includes(label)).join('\n');
  const rest = { hash: text, name: labels.name, excerpt: text.slice(0, EXCERPT_CHARS) };
  return { ...fingerprint, parts: text === '' ? parts : { ...parts, labels: rest } };
}

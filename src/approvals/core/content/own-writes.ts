import { isSameName } from '../../../base/shared/names';
import { changesBetween } from '../../../site/subjects/core/changes';
import {
  type ContentChange,
  EXCERPT_CHARS,
  type Fingerprint,
  PASSAGE_HASH_CHARS,
  type SubjectContent,
  type SubjectFacts,
} from '../../../site/subjects/core/model';
import { hasValue } from '../../../site/subjects/core/values/has-value';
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
  // Actions run only once the outcome is final (`settled`), which is at `finalAt`.
  if (approval.status !== 'approved' || !approval.settled) return [];
  if (approval.outdatedAt !== undefined && approval.outdatedAt <= approval.finalAt) return [];
  return approval.terms.onApproved.flatMap((effect) =>
    effect.type === 'set-field' && hasValue(content, effect) ? [effect.field] : [],
  );
}

/**
 * Makes the written values part of what was approved, so that any later edit of their fields is a change. `seen` is the
 * content as just read. The basis keeps its digest, by which decisions refer to it.
 */
export function withOwnWritesInBasis<A extends Approval>(
  approval: A,
  seen: Fingerprint,
  written: readonly string[],
): A {
  const { basis } = approval;
  const newlyWritten = written.filter((part) => basis.parts[part]?.hash !== seen.parts[part]?.hash);
  if (newlyWritten.length === 0) return approval;
  const untouchedParts = Object.entries(basis.parts).filter(([part]) => !newlyWritten.includes(part));
  const writtenParts = Object.entries(seen.parts).filter(([part]) => newlyWritten.includes(part));
  const parts = Object.fromEntries([...untouchedParts, ...writtenParts]);
  // `seen` may have a number's first value, which is watched from here on.
  const numbers = seen.numbers && { ...seen.numbers, ...basis.numbers };
  return { ...approval, basis: { ...basis, parts, numbers } };
}

/**
 * The changes from the basis to `seen`, apart from the labels that this or an earlier approval's actions add. Baton
 * adds and removes those as the verdict changes, even while another approval in the series is open.
 */
export function editsIn(
  { basis, terms }: Pick<Approval, 'basis' | 'terms'>,
  seen: Fingerprint,
  earlierLabels: readonly string[] = [],
): readonly ContentChange[] {
  const ignoredLabels = [...ownLabels(terms), ...earlierLabels];
  return changesBetween(withoutLabels(basis, ignoredLabels), withoutLabels(seen, ignoredLabels));
}

export const ownLabels = ({ onApproved }: Approval['terms']): readonly string[] =>
  onApproved.flatMap((effect) => (effect.type === 'add-label' ? [effect.label] : []));

export function factsWithoutLabels(facts: SubjectFacts, labels: readonly string[]): SubjectFacts {
  const isKept = (label: string): boolean => !labels.some((other) => isSameName(other, label));
  const labelFacts = ['label', 'field:labels'].filter((fact) => Object.hasOwn(facts, fact));
  return { ...facts, ...Object.fromEntries(labelFacts.map((fact) => [fact, (facts[fact] ?? []).filter(isKept)])) };
}

/**
 * A fingerprint stores each label as a "passage": a short hash, followed by the label. Only in format 1 and earlier, it
 * can have just an excerpt, so the text of the remaining labels serves as their hash.
 */
function withoutLabels(fingerprint: Fingerprint, ignoredLabels: readonly string[]): Fingerprint {
  const { labels, ...parts } = fingerprint.parts;
  if (labels === undefined || ignoredLabels.length === 0) return fingerprint;
  const allLabels = labels.passages?.map((passage) => passage.slice(PASSAGE_HASH_CHARS)) ?? labels.excerpt.split('\n');
  const text = allLabels.filter((label) => !ignoredLabels.includes(label)).join('\n');
  const remaining = { hash: text, name: labels.name, excerpt: text.slice(0, EXCERPT_CHARS) };
  // A subject without labels has no such part, and one with only ignored labels must compare as equal to it.
  return { ...fingerprint, parts: text === '' ? parts : { ...parts, labels: remaining } };
}

import { PASSAGE_HASH_CHARS, type PartFingerprint, type SubjectContent } from '../../../site/subjects/core/model';
import type { Approval } from '../model';
import { ownLabels } from './own-writes';

/** In other number fields, and in labels that no admin has listed, what an app writes is no edit. */

/** `before` is the value in the basis. `fromLog` spells a value from Jira's changelog as these two are spelled. */
export type FieldChange = {
  readonly field: string;
  readonly before: string;
  readonly after: string;
  fromLog(logged: string): string;
};

type LoggedChange = {
  readonly isByApp?: boolean;
  readonly items: readonly Readonly<Record<'field' | 'from' | 'fromText' | 'to' | 'toText', string>>[];
};

/** Whether apps alone led from the earlier value to this one. An app can't make a person's change harmless. */
export function isWrittenByApps(change: FieldChange, newestFirst: readonly LoggedChange[]): boolean {
  const { field, before, after, fromLog } = change;
  let value = after;
  for (const { isByApp, items } of newestFirst) {
    const entry = items.find((item) => item.field === field);
    if (entry === undefined) continue;
    const [from, to] = [fromLog(entry.fromText || entry.from), fromLog(entry.toText || entry.to)];
    if (from === to) continue;
    if (!isByApp || to !== value) return false;
    if (from === before) return true;
    value = from;
  }
  return false;
}

/**
 * The change of the labels, unless it is on record as an edit. Two approvals that show the labels, and each add one,
 * would otherwise outdate each other in turns.
 */
export function newLabelChangesIn(
  { terms, basis, changed }: Approval,
  content: SubjectContent,
): readonly FieldChange[] {
  if (!terms.changes.implied?.parts.includes('labels')) return [];
  const own = ownLabels(terms);
  const fromLog = (text: string): string =>
    text
      .split(/\s+/)
      .filter((label) => label !== '' && !own.includes(label))
      .sort()
      .join(' ');
  const before = fromLog(labelsIn(basis.parts.labels));
  const recorded = fromLog(labelsIn((changed?.content ?? basis).parts.labels));
  const after = fromLog(content.parts.labels ?? '');
  return after === before || after === recorded ? [] : [{ field: 'labels', before, after, fromLog }];
}

const labelsIn = (part: PartFingerprint | undefined): string =>
  (part?.passages ?? []).map((passage) => passage.slice(PASSAGE_HASH_CHARS)).join(' ');

import type { ContentChange } from '../../../site/subjects/core/model';
import { currentContent } from '../approval';
import { currentFields } from '../fields/fields';
import type { Approval, FieldValue } from '../model';

type Value = Pick<FieldValue, 'part' | 'name' | 'text'>;

/** What was approved, for the audit log. Values are shortened like those in requests, and name people by their ID. */
export type ApprovedContent = {
  readonly fingerprint: string;
  /** Only pages have a version. */
  readonly version?: number;
  /** Set if the definition ignores edits. The fingerprint and version then date from the start of the approval. */
  readonly isUnwatched?: true;
  readonly values: readonly Value[];
  /** How many values didn't fit. */
  readonly omitted?: number;
};

/** The values wait in the approval's record until they are relayed, and a record has a size limit. */
const MAX_CHARS = 12_000;

export function approvedContentOf(approval: Approval): ApprovedContent {
  const { digest: fingerprint, version } = currentContent(approval);
  const isUnwatched = ignoresEdits(approval) || undefined;
  // A page needs no values, because Confluence keeps its versions.
  const all = approval.subject.kind === 'page' ? [] : workItemValues(approval);
  const values: Value[] = [];
  let chars = 0;
  for (const value of all) {
    chars += JSON.stringify(value).length;
    if (chars <= MAX_CHARS) values.push(value);
  }
  return { fingerprint, version, isUnwatched, values, omitted: all.length - values.length || undefined };
}

/** The summary, the fields that requests show, and the rest of the watched content. A field's first value wins. */
function workItemValues(approval: Approval): readonly Value[] {
  const watched = ignoresEdits(approval) ? [] : watchedValues(approval);
  const shown = currentFields(approval).map(({ part, name, text }) => ({ part, name, text }));
  const all = [{ part: 'summary', text: approval.subject.title }, ...shown, ...watched];
  return all.filter(({ part }, index) => all.findIndex((value) => value.part === part) === index);
}

const ignoresEdits = ({ terms }: Approval): boolean => terms.changes.onChange === 'ignore';

function watchedValues({ basis, changed }: Approval): readonly Value[] {
  const values = Object.entries((changed?.content ?? basis).parts).map(([part, { name, excerpt }]) => ({
    part,
    name,
    text: excerpt,
  }));
  // The latest content lacks a part that an edit has emptied. Only in format 2 and earlier, it can be missing.
  const changesWithoutExcerpt = (changed?.changes ?? []).filter(({ part }) => !changed?.content?.parts[part]);
  return [...changesWithoutExcerpt.map(valueAfterChange), ...values];
}

/** Only in format 2 and earlier: just the changed passage is known of a text edited before the outcome. */
function valueAfterChange({ part, name, after, extent }: ContentChange): Value {
  // Without an `extent`, `after` is the whole value. A change of `structure` has left the words as they were.
  if (extent === undefined || extent === 'structure') return { part, name, text: after };
  return { part, name, text: after === '' ? '…' : `… ${after} …` };
}

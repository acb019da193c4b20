import { fieldTypeOf } from '../../../base/shared/fields';
import { isSameName } from '../../../base/shared/names';
import { withoutErased } from '../../../site/people/core/erasure';
import { FORMER_USER, namesToErase, withoutMentioned } from '../../../site/people/core/mentions';
import { comparisonsIn } from '../../../site/subjects/core/condition';
import { EXCERPT_CHARS } from '../../../site/subjects/core/model';
import { withoutCutToken } from '../../../site/subjects/core/person-token';
import { formatSeconds } from '../../../site/subjects/core/values/format-value';
import { isDocument } from '../../../site/subjects/core/values/has-value';
import { otherNumbersOf } from '../content/other-numbers';
import { factsToKeep } from '../content/outcome-changes';
import { factsWithoutLabels, ownLabels } from '../content/own-writes';
import { unstableNames } from '../content/quoted-people';
import type { Approval, FieldValue } from '../model';
import { fieldChanges } from './field-changes';
import { type ApprovalSetup, currentFields, type FieldSource, partOf, shownFacts } from './fields';

/**
 * Reads the values that a request shows from its subject, without the personal data of erased people. A "fact" is a
 * field as a condition names it, such as `field:duedate`, and a "part" is its ID, such as `duedate`.
 */

/** Confluence supplies no names for its fields, and both products call a project a space. */
const DISPLAY_NAMES = new Map([
  ['labels', 'Labels'],
  ['space', 'Space'],
  ['project', 'Space'],
]);

/** Builds an approval's initial `fields`. Returns undefined if it shows none. */
export function readFields(approval: ApprovalSetup, source: FieldSource): Approval['fields'] {
  const atStart = fieldValues(approval, source);
  if (atStart.length === 0) return undefined;
  return { atStart, kept: factsToKeep(approval, source.facts) };
}

/** A new approval has no `status` yet. */
type ShownIn = ApprovalSetup & Pick<Approval, 'fields' | 'mentions'> & Partial<Pick<Approval, 'status'>>;

/**
 * Reads the shown fields. Keeps a stored value that differs only by its format, an erasure, a person's new name, or
 * Baton's own labels. No one has edited such a field, so it must not be reported as changed.
 */
export function fieldValues(approval: ShownIn, source: FieldSource): readonly FieldValue[] {
  const storedValues = currentFields(approval);
  const ignoredNames = unstableNames(approval, source.content);
  // An erasure that is still under way may not have reached the record yet.
  const redactedValues = withoutMentioned(withoutErased(storedValues, source.content.erased), ignoredNames);
  const valuesWithRedactions = storedValues.filter((stored, index) => hasRedaction(stored, redactedValues[index]));

  const hiddenLabels = hiddenLabelsOf(approval);
  const shown = { ...source, facts: factsWithoutLabels(source.facts, hiddenLabels) };

  return readValues([...shownFacts(approval), ...shownNumberFacts(approval, source)], shown).map((fresh) => {
    const sameLabels = storedValues.find((stored) => hasSameOtherLabels(stored, fresh, hiddenLabels));
    if (sameLabels !== undefined) return sameLabels;

    const rawValue = storedValues.find((stored) => stored.part === fresh.part && isSameInRawFormat(stored, source));
    if (rawValue !== undefined) return rawValue;

    const stored = valuesWithRedactions.find(({ part }) => part === fresh.part);
    if (stored === undefined) return fresh;
    const isSameOnceRedacted = fieldChanges(redactedValues, [withoutMentioned(fresh, ignoredNames)]).length === 0;
    return isSameOnceRedacted ? stored : fresh;
  });
}

/**
 * Baton adds and removes its actions' labels as the verdict changes, even while the next request is open. So they aren't
 * shown, unless a step's condition names them.
 */
function hiddenLabelsOf({ terms, steps }: ApprovalSetup): readonly string[] {
  const named = steps
    .flatMap(({ when }) => (when === undefined ? [] : comparisonsIn(when)))
    .flatMap((comparison) => (partOf(comparison.fact) === 'labels' && 'values' in comparison ? comparison.values : []));
  return ownLabels(terms).filter((label) => !named.some((name) => isSameName(name, label)));
}

/** A stored value can include the hidden labels. */
function hasSameOtherLabels(stored: FieldValue, fresh: FieldValue, hidden: readonly string[]): boolean {
  if (stored.part !== 'labels' || fresh.part !== 'labels') return false;
  const { label: others = [] } = factsWithoutLabels({ label: stored.text.split('\n') }, hidden);
  return others.join('\n') === fresh.text;
}

/** The other number fields that have had a value while the approval was open. */
function shownNumberFacts(approval: ShownIn, { content }: FieldSource): readonly string[] {
  const { status = 'pending' } = approval;
  const wasShown = (field: string) => currentFields(approval).some(({ part }) => part === field);
  return otherNumbersOf(approval)
    .filter((field) => wasShown(field) || (status === 'pending' && Object.hasOwn(content.parts, field)))
    .map((field) => `field:${field}`);
}

/** Whether an address or a name was removed from the stored value earlier, or from its redacted copy just now. */
const hasRedaction = (stored: FieldValue, redacted: FieldValue | undefined): boolean =>
  stored.erased !== undefined || stored.text.includes(FORMER_USER) || stored.text !== redacted?.text;

/** Only in format 2 and earlier, a value can be as Jira sends it, such as a number of seconds for "4h". */
function isSameInRawFormat({ part, text }: FieldValue, { facts, content }: FieldSource): boolean {
  const rawSeconds = isDuration(part) ? facts[`field:${part}`]?.[0] : undefined;
  // `encoded` has the text of such a field before Baton formats it.
  const rawText = content.encoded?.[part] ?? rawSeconds;
  return rawText !== undefined && text === truncate(rawText);
}

/** Reads the field behind each fact, formatted for display. */
export function readValues(factNames: readonly string[], source: FieldSource): readonly FieldValue[] {
  const { facts, content } = source;
  const values = factNames.map((fact) => {
    const part = partOf(fact);
    return {
      part,
      name: DISPLAY_NAMES.get(part) ?? content.names?.[part],
      text: withoutErased(truncate(displayText(fact, source)), content.erased),
      // With the IDs of its options, a field doesn't count as changed when an admin renames one.
      ids: facts[`id:${fact}`],
      isRichText: isDocument(content.sources?.[part]) || undefined,
    };
  });
  return withoutMentioned(values, namesToErase(content.mentions, content.erased));
}

function displayText(fact: string, { facts, content }: FieldSource): string {
  const part = partOf(fact);
  const formatted = content.parts[part];
  // Labels come from the facts, because the content would include the labels that Baton added.
  if (formatted !== undefined && part !== 'labels') return formatted;

  const values = facts[fact] ?? [];
  const lines = isDuration(part) ? values.map((seconds) => formatSeconds(Number(seconds))) : values;
  return lines.toSorted().join('\n');
}

function truncate(text: string): string {
  const chars = [...text];
  if (chars.length <= EXCERPT_CHARS) return text;
  // A person appears as `[~accountid:…]`. If the cut falls inside such a token, the rest of it goes too.
  return `${withoutCutToken(chars.slice(0, EXCERPT_CHARS).join(''))}…`;
}

const isDuration = (part: string): boolean => fieldTypeOf(part)?.format === 'seconds';

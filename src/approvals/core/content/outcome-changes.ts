import { isSameName } from '../../../base/shared/names';
import { aliasFact, emptyFact, unknownFact } from '../../../site/subjects/core/fact-fields';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import type { Terms } from '../definition';
import {
  type ApprovalSetup,
  conditionFacts,
  currentFields,
  detailFacts,
  type FieldSource,
  fieldsRevision,
  partOf,
  ruleFacts,
} from '../fields/fields';
import type { Approval, FieldValue } from '../model';
import { writtenFields } from './own-writes';

/**
 * An "outcome change" is one that approving is expected to cause: a new status, or a field or label that the
 * definition's actions set. Once an approval is approved, it keeps seeing the values from before these changes.
 */

/** Longer than any value that a condition can name. */
const MAX_KEPT_CHARS = 300;

const STATUS_FIELDS = ['status', 'statusCategory', 'statuscategorychangedate', 'resolution', 'resolutiondate'];

/** Returns the subject's fields with the outcome changes undone, so that an approval doesn't make itself outdated. */
export function withoutOutcomeChanges(approval: Approval, { facts, content }: FieldSource): FieldSource {
  const terms = termsStillInEffect(approval, content);
  const setup = { ...approval, terms };

  // `kept` was stored for all actions. Filtering it again leaves the values for those still in effect.
  const frozenFacts = factsToKeep(setup, approval.fields?.kept ?? {});
  const restoredFacts: Record<string, readonly string[]> = {};
  for (const { key, part } of trackedFactKeys(setup)) {
    const liveValues = (facts[key] ?? []).filter((value) => !isOutcomeValue(terms, part, value));
    const values = [...liveValues, ...(frozenFacts[key] ?? [])];
    if (values.length > 0) restoredFacts[key] = values;
  }

  const restoredTexts = { ...content.parts };
  for (const { part, text } of valuesWhenApproved(approval)) {
    if (isOutcomeField(terms, part)) restoredTexts[part] = text;
  }

  const { names, erased, mentions, encoded, sources } = content;
  return { facts: restoredFacts, content: { names, erased, mentions, encoded, sources, parts: restoredTexts } };
}

/** The values that the outcome may overwrite. They are stored as `kept`, for `withoutOutcomeChanges` to restore. */
export function factsToKeep(approval: ApprovalSetup, facts: SubjectFacts): SubjectFacts {
  const kept: Record<string, readonly string[]> = {};
  for (const { key, part } of trackedFactKeys(approval)) {
    const values = (facts[key] ?? []).filter((value) => isOutcomeValue(approval.terms, part, value));
    if (values.length > 0) kept[key] = values.map((value) => value.slice(0, MAX_KEPT_CHARS));
  }
  return kept;
}

/** The values that were approved, without the fields that the outcome is expected to change. */
export function approvedFields(approval: Approval): readonly FieldValue[] {
  const { terms } = approval;
  const values = valuesWhenApproved(approval).filter(({ part }) => !isOutcomeField(terms, part));
  // All labels are stored as one text, so one added label would make the whole value differ.
  const addsLabels = terms.onApproved.some(({ type }) => type === 'add-label');
  return addsLabels ? values.filter(({ part }) => part !== 'labels') : values;
}

/** `atClose` is stored only once a value has changed after the approval. */
export const valuesWhenApproved = (approval: Approval): readonly FieldValue[] =>
  approval.fields?.atClose ?? currentFields(approval);

/** The sequence number of the last change of a value before the approval, or 0. */
export const approvedRevision = (approval: Approval): number =>
  approval.fields?.revisionAtClose ?? fieldsRevision(approval);

/** Drops each "set field" action whose field doesn't hold the action's value, so that other edits of it count. */
function termsStillInEffect(approval: Approval, content: FieldSource['content']): Terms {
  const written = writtenFields(approval, content);
  const onApproved = approval.terms.onApproved.filter(
    (action) => action.type !== 'set-field' || written.includes(action.field),
  );
  return { ...approval.terms, onApproved };
}

/** The keys of `SubjectFacts` for each tested or shown fact: its values, their IDs, and its markers. */
function trackedFactKeys(approval: ApprovalSetup): readonly { key: string; part: string }[] {
  return [...ruleFacts(approval), ...conditionFacts(approval), ...detailFacts(approval)].flatMap((fact) => {
    const keys = [fact, `id:${fact}`, aliasFact(fact), unknownFact(fact), emptyFact(fact)];
    return keys.map((key) => ({ key, part: partOf(fact) }));
  });
}

/** Whether the workflow or one of the approval's own actions is expected to change this field after the approval. */
const isOutcomeField = ({ onApproved }: Terms, part: string): boolean =>
  STATUS_FIELDS.includes(part) || onApproved.some((action) => action.type === 'set-field' && action.field === part);

/** True for every value of an outcome field, and for a label that one of the actions adds. */
function isOutcomeValue(terms: Terms, part: string, value: string): boolean {
  if (isOutcomeField(terms, part)) return true;
  if (part !== 'labels') return false;
  return terms.onApproved.some((action) => action.type === 'add-label' && isSameName(action.label, value));
}

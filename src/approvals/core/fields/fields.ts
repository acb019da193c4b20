import { factsOf } from '../../../site/subjects/core/condition';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Approval, FieldValue } from '../model';
import { isFactOf } from '../scope';
import { factsTestedBy } from '../table/rows';

/**
 * A request shows some fields of its subject: those that the definition lists as details, and those that the steps'
 * conditions and tables test. This file says which they are, and returns their stored values.
 *
 * A "fact" is a field as a condition names it, such as `label` or `field:duedate`. A "part" is the field's ID, such as
 * `labels` or `duedate`.
 */

/** What determines the fields that an approval shows. */
export type ApprovalSetup = Pick<Approval, 'steps' | 'subject' | 'terms'>;

/** Conditions test `facts`. `content` provides the names of the fields and their display values. */
export type FieldSource = Pick<SubjectState, 'facts' | 'content'>;

/** Limits only what is stored and shown. Conditions are evaluated on all facts. */
const MAX_CONDITION_FIELDS = 30;

export function shownFacts(approval: ApprovalSetup): readonly string[] {
  const ofTables = approval.steps.flatMap(({ row }) => row?.fact ?? []);
  const tested = uniqueByField([...ruleFacts(approval), ...conditionFacts(approval)]).filter(
    (fact, rank) => rank < MAX_CONDITION_FIELDS || ofTables.includes(fact),
  );
  return uniqueByField([...detailFacts(approval), ...tested]);
}

/** The IDs of the definition's detail fields that apply to this subject. */
export const detailFields = (approval: ApprovalSetup): readonly string[] => detailFacts(approval).map(partOf);

/** Labels use the fact `label`, because pages have it too. Only work items have `field:` facts. */
export const detailFacts = ({ terms, subject }: ApprovalSetup): readonly string[] =>
  (terms.details ?? [])
    .map((field) => (field === 'labels' ? 'label' : `field:${field}`))
    .filter((fact) => isFactOf(subject.kind, fact));

export const conditionFacts = ({ steps, subject }: ApprovalSetup): readonly string[] =>
  steps.flatMap(factsTestedBy).filter((fact) => isFactOf(subject.kind, fact));

/** The facts that "Approve without asking if…" tests. */
export const ruleFacts = ({ terms: { approveWhen }, subject }: ApprovalSetup): readonly string[] =>
  (approveWhen === undefined ? [] : factsOf(approveWhen)).filter((fact) => isFactOf(subject.kind, fact));

function uniqueByField(factNames: readonly string[]): readonly string[] {
  const factByPart = new Map(factNames.map((fact) => [partOf(fact), fact]));
  return [...factByPart.values()];
}

export const partOf = (fact: string): string => fieldOf(fact) ?? fact;

export const currentFields = ({ fields }: Pick<Approval, 'fields'>): readonly FieldValue[] =>
  fields?.changed?.values ?? fields?.atStart ?? [];

/** The version of the current values: 0 for the initial ones, otherwise the sequence number of their last change. */
export const fieldsRevision = ({ fields }: Pick<Approval, 'fields'>): number => fields?.changed?.sequence ?? 0;

/** The current value of a table's field, unless the subject has no such field. */
export const tableFieldOf = (approval: Approval, fact: string): readonly FieldValue[] =>
  currentFields(approval).filter(({ part }) => part === partOf(fact));

/** The current values of the fields that these steps' conditions test. */
export function fieldsReadBySteps(approval: Approval, stepIndexes: readonly number[]): readonly FieldValue[] {
  const steps = approval.steps.filter((_, index) => stepIndexes.includes(index));
  const testedParts = conditionFacts({ ...approval, steps }).map(partOf);
  return currentFields(approval).filter(({ part }) => testedParts.includes(part));
}

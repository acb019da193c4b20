import { list } from '../../../base/shared/format';
import { quotedStepLabel } from '../../../base/shared/steps/step-names';
import type { StepDoubt } from '../../../site/subjects/core/doubts';
import { isWithheld } from '../../../site/subjects/core/values/withheld';
import { isPassedByVote } from '../../core/approval';
import { isAboutEmpty } from '../../core/content/unchecked';
import { fieldChanges } from '../../core/fields/field-changes';
import { nameOf, toSingleLine } from '../../core/fields/field-text';
import { currentFields } from '../../core/fields/fields';
import type { Approval, FieldValue } from '../../core/model';
import { restsOnForeignSeat } from '../../core/steps/foreign-seats';

/**
 * Words for the field values that step conditions test, and for missing steps: those that an approved approval would
 * need after a change. Field values can contain a `personToken`, which the caller replaces with a name.
 */

type FieldEntry = { readonly name: string; readonly text: string };

/**
 * Each field's name and a text such as "50,000 (was 500)". An empty field is omitted, unless it had a value before, or
 * decides on a step. `earlier` are the values to compare with, by default those at the start or at the approval.
 */
export function fieldEntries(approval: Approval, earlier?: readonly FieldValue[]): readonly FieldEntry[] {
  const fields = currentFields(approval);
  const { atStart = [], atClose } = approval.fields ?? {};
  const changes = fieldChanges(earlier ?? atClose ?? atStart, fields);
  const atOutcome = isPassedByVote(approval) ? ' at the vote' : ' when approved';
  const then = atClose === undefined ? '' : atOutcome;
  return fields.flatMap((field) => {
    const before = changes.find(({ part }) => part === field.part)?.before;
    const was = earlierValueRemark(before, then);
    // A field that a condition couldn't find is shown as unknown, so that approvers don't take it to be empty.
    const missing = approval.unchecked?.find(({ part, because }) => part === field.part && because === 'missing');
    if (field.text === '' && missing) return [{ name: missing.name, text: `unknown, check in Jira${was}` }];
    const remark = namedValueRemark(approval, field) + askedRemark(approval, field) + leftOutRemark(approval, field);
    if (field.text === '' && before === undefined && remark === '') return [];
    if (isWithheld(field.text)) return withheldEntries(field, before !== undefined, remark);
    return [{ name: nameOf(field), text: `${toSingleLine(field.text)}${was}${remark}` }];
  });
}

function earlierValueRemark(before: string | undefined, when: string): string {
  if (before === undefined) return '';
  return isWithheld(before) ? ' (changed)' : ` (was ${toSingleLine(before)}${when})`;
}

/** A field whose value may not be shown is listed only with a warning: "Amount: changed". */
function withheldEntries(field: FieldValue, isChanged: boolean, remark: string): readonly FieldEntry[] {
  if (!isChanged && remark === '') return [];
  return [{ name: nameOf(field), text: `${isChanged ? 'changed' : 'see Jira'}${remark}` }];
}

/** ", so Finance is asked". */
function askedRemark({ unchecked = [], steps, status }: Approval, { part, text }: FieldValue): string {
  const doubts = unchecked.filter((doubt) => doubt.part === part && isAboutEmpty(doubt));
  const names = doubts.flatMap(({ step }) => steps[step]?.name ?? []);
  if (text !== '' || names.length === 0) return '';
  const [one, several] = status === 'pending' ? ['is', 'are'] : ['was', 'were'];
  return `, so ${list(names)} ${names.length === 1 ? one : several} ${status === 'pending' ? 'asked' : 'included'}`;
}

function leftOutRemark({ fields, steps, status }: Approval, { part, text }: FieldValue): string {
  const names = (fields?.leftOut ?? []).flatMap(({ step, emptyParts }) =>
    emptyParts.includes(part) ? (steps[step]?.name ?? []) : [],
  );
  return text === '' && names.length > 0 ? notAskedClause(names, { isPast: status !== 'pending' }) : '';
}

/** ", so Finance isn’t asked". */
export function notAskedClause(names: readonly string[], { isPast = false } = {}): string {
  const [one, several] = isPast ? ['wasn’t', 'weren’t'] : ['isn’t', 'aren’t'];
  return `, so ${list(names)} ${names.length === 1 ? one : several} asked`;
}

const VALUE_DOUBTS = {
  'no-such-value': 'that Jira doesn’t have',
  unconfirmed: 'that Baton can’t look up',
} satisfies Partial<Record<StepDoubt, string>>;

/** Explains a step that is asked although the field's value doesn't meet its condition. Empty if there is none. */
function namedValueRemark(approval: Approval, { part }: FieldValue): string {
  const remarks = Object.entries(VALUE_DOUBTS).map(([doubt, description]) => {
    const doubts = approval.unchecked?.filter((each) => each.part === part && each.because === doubt) ?? [];
    if (doubts.length === 0) return '';
    const steps = stepsText(
      approval,
      doubts.map(({ step }) => step),
    );
    const reason =
      doubts.length === 1
        ? 'is asked because its condition names a value'
        : 'are asked because their conditions name values';
    return ` (${steps} ${reason} ${description})`;
  });
  return remarks.join('');
}

/** "Amount: 50,000 (was 500)". */
export const fieldLines = (approval: Approval, earlier?: readonly FieldValue[]): readonly string[] =>
  fieldEntries(approval, earlier).map(({ name, text }) => `${name}: ${text}`);

/** "Amount: 500." */
export const valuesText = (fields: readonly FieldValue[]): string =>
  fields.map((field) => `${nameOf(field)}: ${toSingleLine(field.text)}.`).join(' ');

export const stepNames = ({ steps }: Approval, indexes: readonly number[]): string =>
  list(
    indexes.map((index) => `“${steps[index]?.name}”`),
    { serialComma: false },
  );

/** "step “Finance”", or "steps 2 and “Finance”". */
export function stepsText({ steps }: Approval, indexes: readonly number[]): string {
  const labels = indexes.map((index) => quotedStepLabel(steps[index]?.name ?? ''));
  return `${labels.length === 1 ? 'step' : 'steps'} ${list(labels, { serialComma: false })}`;
}

export const RULE_UNMET = 'the rule that approved it stopped applying';

/** Names the missing steps that make an approved request outdated. The text is meant to follow a colon. */
export function missingText(approval: Approval, steps = approval.missingSteps): string | undefined {
  if (steps === undefined) return undefined;
  if (approval.byRule) return RULE_UNMET;
  const names = stepsText(approval, steps);
  const other = approvedForOther(approval, steps);
  if (other) return `${names} ${steps.length === 1 ? 'was' : 'were'} approved for another ${other}`;
  return `${names} ${steps.length === 1 ? 'is' : 'are'} now needed`;
}

/**
 * Why steps that have already passed are needed again: the subject moved to another space, or has a new reporter, or
 * a new value in a table's field.
 * Undefined if one of the steps never passed. History asks even after the cause was undone, so the reporter is assumed
 * unless a space granted one of the seats.
 */
export function approvedForOther(
  approval: Approval,
  missing: readonly number[],
): 'space' | 'reporter' | 'value' | undefined {
  const { steps, hasOtherReporter, onlySpace } = approval;
  const passed = steps.filter(({ status }, index) => status === 'approved' && missing.includes(index));
  if (passed.length < missing.length) return undefined;
  if (passed.every(({ row }) => row !== undefined))
    return passed.some((step) => restsOnForeignSeat(approval, step, onlySpace)) ? 'space' : 'value';
  const seats = passed.flatMap(({ approvers }) => approvers);
  const hasMoved = seats.some(({ space }) => space !== undefined) && !hasOtherReporter;
  return hasMoved ? 'space' : 'reporter';
}

export function missingNote(approval: Approval): string | undefined {
  const missing = missingText(approval);
  return missing && `The approval is outdated: ${missing}.`;
}

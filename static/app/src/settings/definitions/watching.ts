import { isContentField, isRestrictedField } from '../../../../../src/base/shared/fields';
import { canRenewEdits } from '../../../../../src/base/shared/steps/edit-renewal';
import type { EditorSource } from '../../form/source';
import type { Form, StepForm } from './form';
import { isOffered, onlyProductIn } from './offered';

/** The parts that Baton watches if a definition doesn't specify any. */
const DEFAULT_PARTS = ['summary', 'description', 'title', 'body'];

export const watchedIn = ({ parts }: Form['terms']['changes']): readonly string[] =>
  parts.length === 0 ? DEFAULT_PARTS : parts;

export const isWatchable = (field: string): boolean => field !== '' && isContentField(field);

/** Whether a field can be watched in addition to the default parts. */
export const isOptionalPart = (field: string): boolean => isWatchable(field) && !DEFAULT_PARTS.includes(field);

/** Stands for the other number fields in the list. It is no part, so it is stored as `ignoreNumbers`. */
export const NUMBERS = 'numbers';

export const watchesNumbers = ({ ignoreNumbers }: Form['terms']['changes'], source: EditorSource): boolean =>
  !ignoreNumbers && isOffered(NUMBERS, source);

/** Requests show the other number fields that the approval watches. */
export const showsNumbers = (form: Form, source: EditorSource): boolean =>
  !hasOnlyPages(form) && form.terms.changes.onChange !== 'ignore' && watchesNumbers(form.terms.changes, source);

const FIELD_BY_FACT = new Map([
  ['type', 'issuetype'],
  ['label', 'labels'],
  ['priority', 'priority'],
  ['status', 'status'],
]);

function fieldsIn(condition: StepForm['when']): readonly string[] {
  if (condition === undefined) return [];
  if ('of' in condition) return [condition.of].flat().flatMap(fieldsIn);
  return fieldsOfFact(condition.fact);
}

function fieldsOfFact(fact: string): readonly string[] {
  const field = FIELD_BY_FACT.get(fact) ?? /^field:(.+)/.exec(fact)?.[1];
  return field === undefined ? [] : [field];
}

/** The fields that decide whether anyone is asked, whether a step is, and which row of its table. */
export const conditionFields = ({ steps, terms }: Form): readonly string[] => [
  ...fieldsIn(terms.approveWhen),
  ...steps.flatMap(({ when, asks }) => [...fieldsIn(when), ...(asks.type === 'table' ? fieldsOfFact(asks.fact) : [])]),
];

export const hasOnlyPages = ({ scope }: Form): boolean => onlyProductIn(scope) === 'confluence';

/** The fields that an approval watches without their being listed. Confluence pages have no fields. */
function watchedAmong(form: Form, fields: readonly string[]): readonly string[] {
  if (hasOnlyPages(form) || form.terms.changes.onChange === 'ignore') return [];
  return fields.filter((field) => isWatchable(field) && field !== 'assignee' && field !== 'attachment');
}

const shownFields = (form: Form): readonly string[] => [...(form.terms.details ?? []), ...conditionFields(form)];

const approverFields = ({ steps }: Form): readonly string[] =>
  steps.flatMap(({ asks }) => (asks.type === 'field' ? [asks.field.id] : []));

export const impliedFields = (form: Form): readonly string[] =>
  watchedAmong(form, [...approverFields(form), ...shownFields(form)]);

/** What an approver without Jira reads besides the listed content. */
export const fieldsForOutsiders = (form: Form): readonly string[] =>
  watchedAmong(form, shownFields(form)).filter((field) => !isRestrictedField(field));

/** Whether the option to send an edited page back to its approvers has any effect. */
export const offersEditRenewal = ({ terms, scope, steps }: Form): boolean =>
  terms.changes.onChange === 'ask-again' && onlyProductIn(scope) !== 'jira' && canRenewEdits(steps);

export const renewsEdits = (form: Form): boolean => form.terms.changes.renew === true && offersEditRenewal(form);

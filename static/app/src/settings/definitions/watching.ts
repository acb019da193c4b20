import { isContentField } from '../../../../../src/base/shared/fields';
import { canRenewEdits } from '../../../../../src/base/shared/steps/edit-renewal';
import type { Form, StepForm } from './form';
import { onlyProductIn } from './offered';

/** The parts that Baton watches if a definition doesn't specify any. */
const DEFAULT_PARTS = ['summary', 'description', 'title', 'body'];

export const watchedIn = ({ parts }: Form['terms']['changes']): readonly string[] =>
  parts.length === 0 ? DEFAULT_PARTS : parts;

export const isWatchable = (field: string): boolean => field !== '' && isContentField(field);

/** Whether a field can be watched in addition to the default parts. */
export const isOptionalPart = (field: string): boolean => isWatchable(field) && !DEFAULT_PARTS.includes(field);

const FIELD_BY_FACT = new Map([
  ['type', 'issuetype'],
  ['label', 'labels'],
  ['priority', 'priority'],
  ['status', 'status'],
]);

function fieldsIn(condition: StepForm['when']): readonly string[] {
  if (condition === undefined) return [];
  if ('of' in condition) return [condition.of].flat().flatMap(fieldsIn);
  const field = FIELD_BY_FACT.get(condition.fact) ?? /^field:(.+)/.exec(condition.fact)?.[1];
  return field === undefined ? [] : [field];
}

export const conditionFields = ({ steps }: Form): readonly string[] => steps.flatMap(({ when }) => fieldsIn(when));

export const hasOnlyPages = ({ scope }: Form): boolean => onlyProductIn(scope) === 'confluence';

/** Returns the fields that determine which steps run and who is asked. Confluence pages have no fields. */
function fieldsReadBy(form: Form): readonly string[] {
  if (hasOnlyPages(form)) return [];
  const fields = form.steps.flatMap(({ when, asks }) => [
    ...fieldsIn(when),
    ...(asks.type === 'field' ? [asks.field.id] : []),
  ]);
  return [...new Set(fields)].filter(isWatchable);
}

/** Whether the option to send an edited page back to its approvers has any effect. */
export const offersEditRenewal = ({ terms, scope, steps }: Form): boolean =>
  terms.changes.onChange === 'ask-again' && onlyProductIn(scope) !== 'jira' && canRenewEdits(steps);

export const renewsEdits = (form: Form): boolean => form.terms.changes.renew === true && offersEditRenewal(form);

const keepsDecisions = ({ terms: { changes } }: Form) => changes.onChange === 'ignore' || changes.onChange === 'tell';

/** Returns the fields that steps depend on but that can change without invalidating earlier decisions. */
export const unguardedFields = (form: Form): readonly string[] =>
  fieldsReadBy(form).filter((field) => keepsDecisions(form) || !watchedIn(form.terms.changes).includes(field));

const withChanges = (form: Form, changes: Partial<Form['terms']['changes']>): Form => ({
  ...form,
  terms: { ...form.terms, changes: { ...form.terms.changes, ...changes } },
});

export const withFieldsGuarded = (form: Form): Form =>
  withChanges(form, {
    onChange: keepsDecisions(form) ? 'ask-again' : form.terms.changes.onChange,
    parts: [...new Set([...watchedIn(form.terms.changes), ...fieldsReadBy(form)])],
  });

/** `suggested` lists the watched fields that the editor added automatically. */
export type WatchState = { form: Form; suggested: readonly string[] };

/**
 * Starts watching a field when a step uses it, and stops when no step does. Fields that the admin selected are never
 * removed.
 */
export function syncWatchedFields(before: WatchState, form: Form): WatchState {
  const [wasRead, isRead, watched] = [fieldsReadBy(before.form), fieldsReadBy(form), watchedIn(form.terms.changes)];
  const added = isRead.filter((field) => !wasRead.includes(field) && !watched.includes(field));
  const dropped = before.suggested.filter((field) => !isRead.includes(field));
  const parts = [...watched.filter((field) => !dropped.includes(field)), ...added];
  return {
    form: added.length + dropped.length === 0 ? form : withChanges(form, { parts }),
    suggested: [...before.suggested, ...added].filter((field) => parts.includes(field)),
  };
}

import { isCustomField } from '../../site/subjects/core/changelog';
import { comparisonsIn, type FactCondition } from '../../site/subjects/core/condition';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import { spacesOf } from '../../site/subjects/core/spaces';
import { fieldsInCondition, type UsedField } from '../../site/subjects/fields/check-fields';
import type { FieldUsage } from '../../site/subjects/fields/field-problems';
import type { ApproverTable, DefinitionDraft, StepDefinition, Terms } from '../core/definition';
import { spacesIn } from '../core/scope';
import { conditionsIn } from '../core/table/definition-conditions';

/**
 * Lists the Jira fields that a definition uses, and the spaces that must have them. Empty for a definition that covers
 * only pages: they have no fields, and its author may have no access to Jira.
 */
export function fieldUsageOf({ name, scope, startWhen, steps, terms }: Omit<DefinitionDraft, 'id'>): FieldUsage {
  const chosen = scope.type === 'global' ? undefined : spacesOf(spacesIn(scope, 'work-item'));
  const spaces = chosen?.map(({ container: key, containerId: id }) => ({ key, id }));
  if (spaces?.length === 0) return { used: [], spaces };

  const startFields = fieldsInCondition('startWhen', startWhen, 'start').map((field) => ({
    ...field,
    conditionOf: name,
  }));
  const ruleFields = fieldsInCondition('terms.approveWhen', terms.approveWhen, 'test').map((field) => ({
    ...field,
    conditionOf: name,
  }));
  return { used: [...startFields, ...steps.flatMap(fieldsInStep), ...ruleFields, ...fieldsInTerms(terms)], spaces };
}

function fieldsInStep({ name, when, asks }: StepDefinition, index: number): readonly UsedField[] {
  const tested = fieldsInCondition(`steps[${index}].when`, when, 'test').map((field) => ({
    ...field,
    conditionOf: name,
    stepCondition: when,
  }));
  if (asks.type === 'table')
    return [...tested, ...listIfCustom(`steps[${index}].asks.fact`, fieldOf(asks.fact) ?? '', 'table')];
  if (asks.type !== 'field') return tested;
  return [...tested, ...listIfCustom(`steps[${index}].asks.field`, asks.field.id, 'other')];
}

function fieldsInTerms(terms: Terms): readonly UsedField[] {
  const shown = (terms.details ?? []).flatMap((id, index) => listIfCustom(`terms.details[${index}]`, id, 'show'));
  const watched = terms.changes.parts.flatMap((id, index) =>
    listIfCustom(`terms.changes.parts[${index}]`, id, 'watch'),
  );
  const setByActions = (['onApproved', 'onRejected'] as const).flatMap((outcome) =>
    terms[outcome].flatMap((effect, index) =>
      effect.type === 'set-field'
        ? listIfCustom(`terms.${outcome}[${index}].field`, effect.field, 'other').map((field) => ({
            ...field,
            written: effect.value,
          }))
        : [],
    ),
  );
  return [...shown, ...watched, ...setByActions];
}

/** System fields are left out: they are in every space, and the checks of the terms know their types. */
const listIfCustom = (path: string, id: string, use: UsedField['use']): readonly UsedField[] =>
  isCustomField(id) ? [{ path, id, use }] : [];

/** The comparisons of all conditions and tables. An action that sets a field counts as a comparison with its value. */
export function valueComparisonsOf(draft: DefinitionDraft): readonly FactCondition[] {
  const { terms } = draft;
  const conditions = conditionsIn(draft).flatMap(({ kind, condition }) => (kind === 'row' ? [] : [condition]));
  const tables = draft.steps.flatMap(({ asks }) => (asks.type === 'table' ? [asOneComparison(asks)] : []));
  const writes = [...terms.onApproved, ...terms.onRejected].flatMap((action): readonly FactCondition[] =>
    action.type === 'set-field' && action.value.trim() !== ''
      ? [{ op: 'is', fact: `field:${action.field}`, values: [action.value], valueIds: action.valueIds }]
      : [],
  );
  return [...conditions.flatMap(comparisonsIn), ...tables, ...writes];
}

/** So that a table gets one warning about its values, and not one for each row. */
const asOneComparison = ({ fact, rows }: ApproverTable): FactCondition => ({
  op: 'is',
  fact,
  values: rows.flatMap(({ values }) => values),
  valueIds: rows.flatMap(({ valueIds = [] }) => valueIds),
  unconfirmed: rows.flatMap(({ unconfirmed = [] }) => unconfirmed),
});

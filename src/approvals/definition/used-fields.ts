import { isCustomField } from '../../site/subjects/core/changelog';
import { spacesOf } from '../../site/subjects/core/spaces';
import { fieldsInCondition, type UsedField } from '../../site/subjects/fields/check-fields';
import type { FieldUsage } from '../../site/subjects/fields/field-problems';
import type { DefinitionDraft } from '../core/definition';
import { spacesIn } from '../core/scope';

/** Empty for a definition of pages, which have no fields. Its author may have no access to Jira. */
export function fieldUsageOf({ name, scope, startWhen, steps, terms }: Omit<DefinitionDraft, 'id'>): FieldUsage {
  const chosen = scope.type === 'global' ? undefined : spacesOf(spacesIn(scope, 'work-item'));
  const spaces = chosen?.map(({ container: key, containerId: id }) => ({ key, id }));
  if (spaces?.length === 0) return { used: [], spaces };
  // System fields are in every space, and the checks of the terms know their types.
  const custom = (path: string, id: string, use: UsedField['use']) => (isCustomField(id) ? [{ path, id, use }] : []);
  const used = [
    ...fieldsInCondition('startWhen', startWhen, 'start').map((each) => ({ ...each, conditionOf: name })),
    ...steps.flatMap(({ name: conditionOf, when, asks }, n) => [
      ...fieldsInCondition(`steps[${n}].when`, when, 'test').map((each) => ({
        ...each,
        conditionOf,
        stepCondition: when,
      })),
      ...(asks.type === 'field' ? custom(`steps[${n}].asks.field`, asks.field.id, 'other') : []),
    ]),
    ...(terms.details ?? []).flatMap((id, n) => custom(`terms.details[${n}]`, id, 'show')),
    ...terms.changes.parts.flatMap((id, n) => custom(`terms.changes.parts[${n}]`, id, 'watch')),
    ...(['onApproved', 'onRejected'] as const).flatMap((outcome) =>
      terms[outcome].flatMap((effect, n) =>
        effect.type === 'set-field' ? custom(`terms.${outcome}[${n}].field`, effect.field, 'other') : [],
      ),
    ),
  ];
  return { used, spaces };
}

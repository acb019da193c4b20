import { checkCount, checkEach, checkUnique, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import { checkProject, checkSpace } from '../../../base/shared/shapes';
import { sourcesIn } from '../../../base/shared/steps/approver-sources';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import { checkCondition } from '../../../site/subjects/conditions/check-condition';
import type { Condition } from '../../../site/subjects/core/condition';
import type { Effect, Subject } from '../../../site/subjects/core/model';
import type { DefinitionDraft, Scope, StepDefinition } from '../../core/definition';
import { canHold, isFactOf, kindsOf } from '../../core/scope';
import { conditionsIn } from '../../core/table/definition-conditions';

export const MAX_KEYS = 100;

type Kind = Subject['kind'];

export function checkScope(field: string, scope: Scope): DefinitionFaults {
  if (scope.type === 'global') return [];
  const { projects, spaces } = scope;
  return [
    ...faultIf(projects.length + spaces.length === 0, field, 'must name at least one space'),
    ...checkCount(`${field}.projects`, projects, { max: MAX_KEYS, one: 'space', many: 'spaces' }),
    ...checkEach(`${field}.projects`, projects, checkProject),
    ...checkUnique(`${field}.projects`, projects),
    ...checkCount(`${field}.spaces`, spaces, { max: MAX_KEYS, one: 'space', many: 'spaces' }),
    ...checkEach(`${field}.spaces`, spaces, checkSpace),
    ...checkUnique(
      `${field}.spaces`,
      spaces.map((key) => key.toLowerCase()),
    ),
  ];
}

/** Finds fields and conditions that can't apply within the definition's scope. */
export function checkWithinScope(draft: DefinitionDraft): DefinitionFaults {
  const { scope, steps, terms } = draft;
  const kinds = kindsOf(scope);
  if (kinds.length === 0) return [];

  const checkScopeHas = (path: string, kind: Kind | undefined) =>
    faultIf(
      kind !== undefined && !kinds.includes(kind),
      path,
      `must not be there: the scope has no ${SPACE_NAMES[kind ?? 'page']}`,
    );
  const checkEffect = (path: string, { type }: Effect) => checkScopeHas(path, KIND_OF_EFFECT[type]);
  const lacksFact = (asks: StepDefinition['asks'] | undefined): boolean =>
    asks?.type === 'table' && !kinds.some((kind) => isFactOf(kind, asks.fact));

  return [
    ...checkEach('steps', steps, (path, step) => [
      ...checkScopeHas(`${path}.outsiders`, step.outsiders && 'work-item'),
      ...sourcesIn(step).flatMap((placed) => checkScopeHas(`${path}.${placed.path}`, kindOf(placed.source).onlyOn)),
      ...faultIf(lacksFact(step.asks), `${path}.asks.fact`, 'must be a field that something in the scope has'),
    ]),
    ...conditionsIn(draft).flatMap((placed) => {
      if (placed.kind !== 'row') return checkFeasible(placed.path, placed.condition, scope);
      // A wrong field is one fault, not one in each row.
      return lacksFact(steps[placed.step]?.asks) ? [] : checkFeasible(`${placed.path}.values`, placed.condition, scope);
    }),
    ...checkEach('terms.details', terms.details ?? [], (path, id) =>
      id === 'labels' ? [] : checkScopeHas(path, 'work-item'),
    ),
    ...(terms.portal ? checkScopeHas('terms.portal', 'work-item') : []),
    ...checkEach('terms.onApproved', terms.onApproved, checkEffect),
    ...checkEach('terms.onRejected', terms.onRejected, checkEffect),
  ];
}

/** Skips conditions that are already invalid. */
const checkFeasible = (field: string, condition: Condition, scope: Scope): DefinitionFaults =>
  faultIf(
    checkCondition(field, condition).length === 0 && !canHold(condition, scope),
    field,
    'must be possible for something in the scope',
  );

const SPACE_NAMES: Readonly<Record<Kind, string>> = { 'work-item': 'Jira space', page: 'Confluence space' };

const KIND_OF_EFFECT: Readonly<Record<Effect['type'], Kind | undefined>> = {
  transition: 'work-item',
  'set-field': 'work-item',
  'add-label': undefined,
  comment: undefined,
};

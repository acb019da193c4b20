import { type Condition, type FactCondition, holds, namesUnknownSpace } from '../../site/subjects/core/condition';
import { SUBJECT_KINDS, type Subject } from '../../site/subjects/core/model';
import {
  type NamedSpaces,
  namesSpace,
  SPACE_FACT,
  type Space,
  spaceFacts,
  spacesOf,
} from '../../site/subjects/core/spaces';
import type { Scope } from '../schema/scope-schema';

type ChosenScope = Extract<Scope, { type: 'chosen' }>;

export const spacesIn = (scope: ChosenScope, kind: Subject['kind']): NamedSpaces =>
  kind === 'page'
    ? { kind, keys: scope.spaces, ids: scope.spaceIds }
    : { kind, keys: scope.projects, ids: scope.projectIds };

/** The inverse of `spacesIn`. */
export function toScope(named: (kind: Subject['kind']) => Omit<NamedSpaces, 'kind'>): ChosenScope {
  const [projects, spaces] = [named('work-item'), named('page')];
  return {
    type: 'chosen',
    projects: projects.keys,
    spaces: spaces.keys,
    projectIds: projects.ids,
    spaceIds: spaces.ids,
  };
}

export const scopeOfOne = ({ kind, container, containerId }: Space): Scope =>
  toScope((each) =>
    each === kind ? { keys: [container], ids: containerId ? { [container]: containerId } : undefined } : { keys: [] },
  );

export const inScope = (scope: Scope, space: Space): boolean =>
  scope.type === 'global' || namesSpace(spacesIn(scope, space.kind), space);

export const hasOneSpace = (scope: Scope): boolean =>
  scope.type === 'chosen' && scope.projects.length + scope.spaces.length === 1;

export const kindsOf = (scope: Scope): readonly Subject['kind'][] =>
  SUBJECT_KINDS.filter((kind) => scope.type === 'global' || spacesIn(scope, kind).keys.length > 0);

/** Whether any subject in scope could meet the condition. */
export const canHold = (condition: Condition, scope: Scope): boolean =>
  kindsOf(scope).some((kind) => outcomesOf(condition, { kind, scope }).yes);

/** The results that a condition can have across all in-scope subjects of one kind. */
type Outcomes = { readonly yes: boolean; readonly no: boolean };
type Subjects = { readonly kind: Subject['kind']; readonly scope: Scope };

function outcomesOf(condition: Condition, subjects: Subjects): Outcomes {
  switch (condition.op) {
    case 'all': {
      const parts = condition.of.map((each) => outcomesOf(each, subjects));
      return { yes: parts.every(({ yes }) => yes), no: parts.some(({ no }) => no) };
    }
    case 'any': {
      const parts = condition.of.map((each) => outcomesOf(each, subjects));
      return { yes: parts.some(({ yes }) => yes), no: parts.every(({ no }) => no) };
    }
    case 'not': {
      const { yes, no } = outcomesOf(condition.of, subjects);
      return { yes: no, no: yes };
    }
    case 'is':
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'below':
      return outcomesOfFact(condition, subjects);
  }
}

export const isFactOf = (kind: Subject['kind'], fact: string): boolean =>
  fact === 'label' || kind === (fact === 'space' ? 'page' : 'work-item');

function outcomesOfFact(condition: FactCondition, { kind, scope }: Subjects): Outcomes {
  const { fact } = condition;
  if (!isFactOf(kind, fact)) return { yes: false, no: true };
  if (scope.type === 'global' || fact !== SPACE_FACT[kind] || namesUnknownSpace(condition))
    return { yes: true, no: true };

  const answers = spacesOf(spacesIn(scope, kind)).map((space) => holds(condition, spaceFacts(space)));
  return { yes: answers.includes(true), no: answers.includes(false) };
}

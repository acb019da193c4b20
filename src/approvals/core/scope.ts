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

/** A definition's scope is the whole site, or chosen Jira spaces (`projects`) and Confluence spaces (`spaces`). */

type ChosenScope = Extract<Scope, { type: 'chosen' }>;

export const spacesIn = (scope: ChosenScope, kind: Subject['kind']): NamedSpaces =>
  kind === 'page'
    ? { kind, keys: scope.spaces, ids: scope.spaceIds }
    : { kind, keys: scope.projects, ids: scope.projectIds };

/** The inverse of `spacesIn`. */
export function toScope(spacesFor: (kind: Subject['kind']) => Omit<NamedSpaces, 'kind'>): ChosenScope {
  const projects = spacesFor('work-item');
  const spaces = spacesFor('page');
  return {
    type: 'chosen',
    projects: projects.keys,
    spaces: spaces.keys,
    projectIds: projects.ids,
    spaceIds: spaces.ids,
  };
}

export function scopeOfOne({ kind, container: key, containerId: id }: Space): Scope {
  const ids = id ? { [key]: id } : undefined;
  return toScope((subjectKind) => (subjectKind === kind ? { keys: [key], ids } : { keys: [] }));
}

export const inScope = (scope: Scope, space: Space): boolean =>
  scope.type === 'global' || namesSpace(spacesIn(scope, space.kind), space);

export const hasOneSpace = (scope: Scope): boolean =>
  scope.type === 'chosen' && scope.projects.length + scope.spaces.length === 1;

export const kindsOf = (scope: Scope): readonly Subject['kind'][] =>
  SUBJECT_KINDS.filter((kind) => scope.type === 'global' || spacesIn(scope, kind).keys.length > 0);

/** Whether this kind of subject has the fact that a condition tests. A work item's space is the fact `project`. */
export function isFactOf(kind: Subject['kind'], fact: string): boolean {
  // A page has only labels and a space.
  if (fact === 'label') return true;
  if (fact === 'space') return kind === 'page';
  return kind === 'work-item';
}

/** Whether any subject in scope could meet the condition. */
export const canHold = (condition: Condition, scope: Scope): boolean =>
  kindsOf(scope).some((kind) => outcomesOf(condition, { kind, scope }).canBeTrue);

/** The results that a condition can have across all in-scope subjects of one kind. */
type Outcomes = { readonly canBeTrue: boolean; readonly canBeFalse: boolean };
type Subjects = { readonly kind: Subject['kind']; readonly scope: Scope };

function outcomesOf(condition: Condition, subjects: Subjects): Outcomes {
  switch (condition.op) {
    case 'all': {
      const parts = condition.of.map((part) => outcomesOf(part, subjects));
      return {
        canBeTrue: parts.every(({ canBeTrue }) => canBeTrue),
        canBeFalse: parts.some(({ canBeFalse }) => canBeFalse),
      };
    }
    case 'any': {
      const parts = condition.of.map((part) => outcomesOf(part, subjects));
      return {
        canBeTrue: parts.some(({ canBeTrue }) => canBeTrue),
        canBeFalse: parts.every(({ canBeFalse }) => canBeFalse),
      };
    }
    case 'not': {
      const { canBeTrue, canBeFalse } = outcomesOf(condition.of, subjects);
      return { canBeTrue: canBeFalse, canBeFalse: canBeTrue };
    }
    case 'is':
    case 'contains':
    case 'exists':
    case 'at-least':
    case 'above':
    case 'below':
      return outcomesOfFact(condition, subjects);
  }
}

function outcomesOfFact(condition: FactCondition, { kind, scope }: Subjects): Outcomes {
  const { fact } = condition;
  if (!isFactOf(kind, fact)) return { canBeTrue: false, canBeFalse: true };
  // Only a test of the space can be answered in advance, by trying each space in scope. That takes a list of spaces,
  // and a condition whose space keys Baton could all find.
  if (scope.type === 'global' || fact !== SPACE_FACT[kind] || namesUnknownSpace(condition))
    return { canBeTrue: true, canBeFalse: true };

  const answers = spacesOf(spacesIn(scope, kind)).map((space) => holds(condition, spaceFacts(space)));
  return { canBeTrue: answers.includes(true), canBeFalse: answers.includes(false) };
}

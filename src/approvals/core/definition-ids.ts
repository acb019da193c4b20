import type { Effect } from '../../site/subjects/core/model';
import {
  type IdResolver,
  type ListMapper,
  mapConditionIds,
  mapEffectIds,
  type SpaceMapper,
} from '../../site/subjects/core/naming';
import { spacesOf } from '../../site/subjects/core/spaces';
import type { Scope } from '../schema/scope-schema';
import { spacesIn, toScope } from './scope';
import { mapConditions, type WithConditions } from './table/definition-conditions';

/** A definition refers to spaces, statuses, and the like by key or name, and stores their IDs beside these. */

/** The parts that an approval copies from its definition. */
type StepsAndActions = WithConditions & {
  readonly terms: Readonly<Record<'onApproved' | 'onRejected', readonly Effect[]>>;
};
type MappableDefinition = StepsAndActions & { readonly scope: Scope };

type Mappers = [toIds: IdResolver, toSpaces?: SpaceMapper, toList?: ListMapper];

/** Maps the IDs in the scope and in every condition, row, and action of a definition. */
export function mapDefinitionIds<T extends MappableDefinition>(draft: T, ...mappers: Mappers): T {
  const [, toSpaces] = mappers;
  const scope = mapScope(draft.scope, toSpaces);
  return { ...mapStepAndActionIds(draft, ...mappers), scope };
}

export function mapStepAndActionIds<T extends StepsAndActions>(value: T, ...mappers: Mappers): T {
  const mapped = mapConditions(value, (condition) => mapConditionIds(condition, ...mappers));
  const { terms } = mapped;
  return {
    ...mapped,
    terms: {
      ...terms,
      onApproved: terms.onApproved.map((effect) => mapEffectIds(effect, ...mappers)),
      onRejected: terms.onRejected.map((effect) => mapEffectIds(effect, ...mappers)),
    },
  };
}

/** The Jira spaces whose options and components a definition can meet. Empty if it applies in all of them. */
export const valueScopeOf = ({ scope }: Pick<MappableDefinition, 'scope'>): readonly string[] =>
  scope.type === 'global'
    ? []
    : spacesOf(spacesIn(scope, 'work-item')).map(({ containerId, container }) => containerId ?? container);

function mapScope(scope: Scope, toSpaces: SpaceMapper | undefined): Scope {
  if (scope.type === 'global' || toSpaces === undefined) return scope;
  const next = toScope((kind) => toSpaces(spacesIn(scope, kind)));
  // Mapping changes a key only together with its ID, so a scope that has no IDs before or after stays as it is.
  const hasIds = [scope, next].some(({ projectIds, spaceIds }) => projectIds ?? spaceIds);
  return hasIds ? next : scope;
}

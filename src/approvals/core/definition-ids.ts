import type { Condition } from '../../site/subjects/core/condition';
import type { Effect } from '../../site/subjects/core/model';
import { type IdResolver, mapConditionIds, mapEffectIds, type SpaceMapper } from '../../site/subjects/core/naming';
import type { Scope } from '../schema/scope-schema';
import { spacesIn, toScope } from './scope';

/** A definition refers to spaces, statuses, and the like by key or name, and stores their IDs beside these. */

type MappableDefinition = {
  readonly scope: Scope;
  readonly startWhen?: Condition;
  readonly steps: readonly { readonly when?: Condition }[];
  readonly terms: Readonly<Record<'onApproved' | 'onRejected', readonly Effect[]>>;
};

/** Maps the IDs in the scope and in every condition and action of a definition. */
export const mapDefinitionIds = <T extends MappableDefinition>(
  draft: T,
  toIds: IdResolver,
  toSpaces?: SpaceMapper,
): T => ({
  ...draft,
  scope: mapScope(draft.scope, toSpaces),
  ...(draft.startWhen && { startWhen: mapConditionIds(draft.startWhen, toIds, toSpaces) }),
  steps: draft.steps.map((step) => (step.when ? { ...step, when: mapConditionIds(step.when, toIds, toSpaces) } : step)),
  terms: {
    ...draft.terms,
    onApproved: draft.terms.onApproved.map((effect) => mapEffectIds(effect, toIds)),
    onRejected: draft.terms.onRejected.map((effect) => mapEffectIds(effect, toIds)),
  },
});

function mapScope(scope: Scope, toSpaces: SpaceMapper | undefined): Scope {
  if (scope.type === 'global' || toSpaces === undefined) return scope;
  const next = toScope((kind) => toSpaces(spacesIn(scope, kind)));
  // Mapping changes a key only together with its ID, so a scope that has no IDs before or after stays as it is.
  const hasIds = [scope, next].some(({ projectIds, spaceIds }) => projectIds ?? spaceIds);
  return hasIds ? next : scope;
}

import * as z from 'zod/mini';
import type { EntityValue } from '../../base/ports';
import { toAccountId, toDefinitionId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { withoutIds } from '../../site/subjects/core/naming';
import type { Definition, DefinitionDraft } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { definitionParts, owningSpace } from '../schema/definition-contract';
import { FILE_MARK } from '../schema/definition-draft';

const id = z.pipe(z.string(), z.transform(toDefinitionId));
const { name, ...details } = definitionParts;
const startsSince = z.optional(z.number());

const record = z.object({
  version: z.number(),
  name,
  state: z.enum(['active', 'archived']),
  data: z.object({
    v: z.literal([1, 2, 3]),
    id,
    owner: z.pipe(z.string(), z.transform(toAccountId)),
    startsSince,
    formerStarts: z.optional(z.array(z.object({ scope: details.scope, startWhen: details.startWhen, startsSince }))),
    space: owningSpace,
    ...details,
  }),
});

/**
 * The entity `definition` also stores the runs that start approvals on existing pages. Their rows have this `state`.
 */
export const RUN_STATE = 'existing';

export type DefinitionState = 'active' | 'archived';
export type StoredDefinition = { readonly definition: Definition; readonly state: DefinitionState };

/** Exports a definition without data that only this site understands. */
export function exportDefinition(definition: Omit<DefinitionDraft, 'id'>): Readonly<Record<string, unknown>> {
  return { ...FILE_MARK, ...partsOf(withoutIds(definition, mapDefinitionIds)) };
}

/** `name`, `state` and `trigger` are outside `data` so that indexes can use them. */
export function toStored(definition: Definition, state: DefinitionState): EntityValue {
  const { name, ...details } = partsOf(definition);
  const { id, version, owner, startWhen, startsSince, formerStarts, space } = definition;
  const trigger = state === 'active' && startWhen !== undefined ? 'automatic' : 'manual';
  return {
    version,
    name,
    state,
    trigger,
    data: { v: 3, id, owner, startsSince, formerStarts, space, ...details },
  };
}

export function parseStored(value: unknown): StoredDefinition {
  const { version, name, state, data } = readOrThrow(record, value, 'stored definition');
  const { v: _v, ...rest } = data;
  return { definition: { ...rest, version, name }, state };
}

const partsOf = ({ name, description, scope, steps, startWhen, terms }: Omit<DefinitionDraft, 'id'>) => ({
  name,
  description,
  scope,
  steps,
  startWhen,
  terms,
});

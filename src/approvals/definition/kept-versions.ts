import * as z from 'zod/mini';
import type { EntityWrite, Store } from '../../base/ports';
import type { DefinitionId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { parseStored, type StoredDefinition, toStored } from './definition-codec';

/**
 * Keeps each version of a definition in a row `id#version` of the entity `definition`. These rows have a `state` and a
 * `trigger` that no list asks for, so no list reads them. The audit entry with the same number says who saved a version.
 */

export type VersionRef = { readonly id: DefinitionId; readonly version: number };

/** `row` is the definition's own row as it was, which has its own format number. */
const keptRow = z.object({ data: z.object({ v: z.literal(1), row: z.unknown() }) });

export const versionKeyOf = ({ id, version }: VersionRef): string => `${id}#${version}`;

export const isVersionKey = (key: string): boolean => key.includes('#');

/** The writes to commit with `saved`. They also keep `former` if it was saved before Baton kept versions. */
export async function planVersionWrites(
  store: Pick<Store, 'getEntity'>,
  saved: StoredDefinition,
  former: StoredDefinition | undefined,
): Promise<readonly EntityWrite[]> {
  if (former === undefined || former.definition.version === saved.definition.version) return [toWrite(saved)];
  const isFormerKept = (await store.getEntity('definition', versionKeyOf(former.definition))) !== undefined;
  return isFormerKept ? [toWrite(saved)] : [toWrite(former), toWrite(saved)];
}

export const parseKeptVersion = (value: unknown): StoredDefinition =>
  parseStored(readOrThrow(keptRow, value, 'version of a definition').data.row);

/** Leaves out `formerStarts`, which repeats parts of earlier versions. */
function toWrite({ definition, state }: StoredDefinition): EntityWrite {
  const row = toStored({ ...definition, formerStarts: undefined }, state);
  const value = { state: 'version', trigger: 'version', name: definition.name, data: { v: 1, row } };
  return { entity: 'definition', key: versionKeyOf(definition), value };
}

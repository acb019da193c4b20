import * as z from 'zod/mini';
import type { EntityWrite, Store } from '../../base/ports';
import { type ChangeLogPorts, changeWrites } from '../../base/runtime/change-log';
import type { AccountId, DefinitionId } from '../../base/shared/brand';
import { withoutNewer } from '../../base/shared/newer-rows';
import { readOrThrow } from '../../base/shared/parse';
import { spaceText } from '../core/owning-space';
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

/**
 * The writes that keep and log `saved`. They also keep `former` if it was saved before Baton kept versions. A save that
 * only fills in IDs keeps its version number, and isn't logged.
 */
export async function planVersionWrites(
  ports: ChangeLogPorts,
  by: AccountId | 'system',
  saved: StoredDefinition,
  former: StoredDefinition | undefined,
): Promise<readonly EntityWrite[]> {
  const { id, version, name, space } = saved.definition;
  const write = toWrite(saved);
  if (former?.definition.version === version) return [write];

  const what = `Definition ${name}`;
  const entry = { record: id, sequence: version };
  if (former === undefined) {
    const spaceLine = { what: `${what}: Space`, after: space && `${space.name} (${spaceText(space)})` };
    return [write, ...changeWrites(ports, by, [{ what, after: 'created' }, spaceLine], entry)];
  }

  const formerWrite = toWrite(former);
  const isFormerKept = (await ports.store.getEntity('definition', formerWrite.key)) !== undefined;
  const line = { what, before: `version ${former.definition.version}`, after: `version ${version}` };
  const comparedChars = JSON.stringify([formerWrite, write]).length;
  return [
    write,
    ...(isFormerKept ? [] : [formerWrite]),
    ...changeWrites(ports, by, [line], { ...entry, comparedChars }),
  ];
}

/** Returns the versions by `versionKeyOf`, without those that weren't kept, or are in a newer format. */
export async function loadKeptVersions(
  store: Pick<Store, 'getMany'>,
  refs: readonly VersionRef[],
): Promise<ReadonlyMap<string, StoredDefinition>> {
  const rows = await store.getMany(refs.map((ref) => ({ entity: 'definition', key: versionKeyOf(ref) })));
  return new Map(withoutNewer([...rows], ([key, value]) => [key, parseKeptVersion(value)] as const));
}

export const parseKeptVersion = (value: unknown): StoredDefinition =>
  parseStored(readOrThrow(keptRow, value, 'version of a definition').data.row);

/** Leaves out `formerStarts`, which repeats parts of earlier versions. */
function toWrite({ definition, state }: StoredDefinition): EntityWrite {
  const row = toStored({ ...definition, formerStarts: undefined }, state);
  const value = { state: 'version', trigger: 'version', name: definition.name, data: { v: 1, row } };
  return { entity: 'definition', key: versionKeyOf(definition), value };
}

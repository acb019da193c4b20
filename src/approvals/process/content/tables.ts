import type { SubjectFacts } from '../../../site/subjects/core/model';
import type { Approval } from '../../core/model';
import { type FoundTable, findTables, tablesToRead } from '../../core/table/coverage';
import type { Definitions } from '../../definition/definitions';

export type TableDeps = { definitions: Pick<Definitions, 'load' | 'loadVersion' | 'resolve'> };

/**
 * Loads the approval's tables, but only if one of their fields has a new value. They are today's. If today's definition
 * is archived or lacks a table, that one comes from the version that the approval started with.
 */
export async function loadTables(
  { definitions }: TableDeps,
  approval: Approval,
  facts: SubjectFacts,
): Promise<readonly FoundTable[] | undefined> {
  const wanted = tablesToRead(approval, facts);
  if (wanted.length === 0) return undefined;
  const { id, version } = approval.definition;
  const latest = await definitions.load(id);
  const laterVersion = latest?.version === version ? undefined : latest?.version;
  const today = findTables(approval, latest?.steps ?? []).map((found) => ({ ...found, version: laterVersion }));
  const isFound = ({ position }: { readonly position: number }) => today.some((found) => found.position === position);
  if (wanted.every(isFound)) return today;

  const atStart = await definitions.loadVersion(id, version);
  const former = atStart === undefined ? [] : findTables(approval, (await definitions.resolve(atStart)).steps);
  return [...today, ...former.filter((found) => !isFound(found))];
}

import { isSameName } from '../../base/shared/names';
import { ok } from '../../base/shared/result';
import type { Jira } from '../../clients/atlassian/jira/jira';
import { type ApiOutcome, fail } from '../../features/web-api/outcome';
import type { FindPerson } from '../../features/web-api/people';
import { ASSIGNMENT_PREFIX, assignmentId } from '../core/assignment';
import { isUsableIn } from '../core/choose/usable';
import type { Pools } from '../definition/pools';
import type { Assignments } from '../store/assignments';
import type { StoredAssignment } from '../store/store';
import { FAILURES } from './failures';

export type LookupDeps = {
  jira: Pick<Jira, 'fetchWorkItemAsApp'>;
  assignments: Assignments;
  pools: Pick<Pools, 'list'>;
  findPerson: FindPerson;
};

/** Accepts an assignment id, or a work item's key or id. The caller must check who may see the assignment. */
export async function findAssignment(
  { jira, assignments }: LookupDeps,
  name: string,
): Promise<StoredAssignment | undefined> {
  if (name.startsWith(ASSIGNMENT_PREFIX)) return assignments.load(name);
  const workItem = await jira.fetchWorkItemAsApp(name.toUpperCase(), ['summary']);
  return workItem && assignments.load(assignmentId(workItem.id));
}

/** Returns the id of the pool with this id or name, if the request names a pool. With `space`, it must be usable there. */
export async function findPool(
  { pools }: LookupDeps,
  wanted: string | undefined,
  space?: string,
): Promise<ApiOutcome<string | undefined>> {
  if (wanted === undefined) return ok(undefined);
  const pool = (await pools.list()).find(({ id, name }) => id === wanted || isSameName(name, wanted));
  if (pool === undefined) return FAILURES['no-pool'];
  return space === undefined || isUsableIn(pool, space)
    ? ok(pool.id)
    : fail(404, 'no-pool', 'This pool belongs to another space. Choose another one.', 'pool');
}

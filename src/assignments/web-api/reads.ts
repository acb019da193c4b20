import type { AccountId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { ok } from '../../base/shared/result';
import { type ApiRoute, route } from '../../features/web-api/endpoint';
import { type ApiOutcome, fail } from '../../features/web-api/outcome';
import type { ApiToken } from '../../features/web-api/tokens';
import type { TokenVisibility } from '../../features/web-api/visibility';
import { subjectOf } from '../core/assignment';
import { assignmentView } from '../core/view';
import type { Pools } from '../definition/pools';
import type {
  AssignmentListName,
  AssignmentPage,
  AssignmentQueries,
  ReviewScope,
  StoredAssignment,
} from '../store/store';
import { type AssignmentAnswer, toAssignmentAnswer, toPoolAnswer } from './answers';
import { assignmentEndpoints as endpoints, PAGE_SIZE } from './endpoints';
import { FAILURES } from './failures';
import { findAssignment, findPool, type LookupDeps } from './lookup';

type Deps = LookupDeps & {
  pools: Pick<Pools, 'loadAll' | 'load'>;
  queries: Pick<AssignmentQueries, 'loadPage'>;
  visibility: TokenVisibility;
};

/** The web API routes that read assignments. */
export function createReadRoutes(deps: Deps): readonly ApiRoute[] {
  const { pools, queries, visibility } = deps;

  async function listVisible(token: ApiToken, all: readonly StoredAssignment[]): Promise<readonly AssignmentAnswer[]> {
    const states = all.map(({ state }) => state);
    const isVisible = await visibility.checkCached(token, states.map(subjectOf));
    return states.filter((_, index) => isVisible[index]).map((each) => toAssignmentAnswer(assignmentView(each, 'yes')));
  }

  async function loadPage(
    list: AssignmentListName,
    scope: ReviewScope,
    cursor: string | undefined,
  ): Promise<ApiOutcome<AssignmentPage>> {
    try {
      return ok(await queries.loadPage(list, scope, { limit: PAGE_SIZE, cursor }));
    } catch (error) {
      if (cursor === undefined || !(error instanceof PermanentError)) throw error;
      return fail(400, 'invalid', 'cursor must come from the previous page of the same list', 'cursor');
    }
  }

  const isInPool = async (person: AccountId): Promise<boolean> =>
    (await pools.loadAll()).some(({ members }) => members.some(({ id }) => id === person));

  async function resolveScope(pool: string | undefined, person: string | undefined): Promise<ApiOutcome<ReviewScope>> {
    if (person === undefined) {
      const found = await findPool(deps, pool);
      return found.ok ? ok({ pool: found.value }) : found;
    }
    if (pool !== undefined) return fail(400, 'invalid', 'Send pool or person, not both.', 'person');
    const found = await deps.findPerson(person, { field: 'person', described: 'member of a pool', includes: isInPool });
    return found.ok ? ok({ person: found.value }) : found;
  }

  return [
    route(endpoints.listAssignments, async ({ list, person, cursor, pool }, { token }) => {
      const scope = await resolveScope(pool, person);
      if (!scope.ok) return scope;
      const page = await loadPage(list, scope.value, cursor);
      if (!page.ok) return page;
      return ok({ assignments: await listVisible(token, page.value.found), cursor: page.value.cursor });
    }),
    route(endpoints.readAssignment, async (input, { token }) => {
      const stored = await findAssignment(deps, input.assignment);
      const [assignment] = stored === undefined ? [] : await listVisible(token, [stored]);
      return assignment === undefined ? FAILURES['not-found'] : ok({ assignment });
    }),
    route(endpoints.listPools, async ({ cursor = '' }) => {
      const ids = (await pools.list()).flatMap(({ id }) => (id > cursor ? [id] : [])).sort();
      const page = await Promise.all(ids.slice(0, PAGE_SIZE).map((id) => pools.load(id)));
      return ok({
        pools: page.filter((pool) => pool !== undefined).map(toPoolAnswer),
        cursor: ids.length > PAGE_SIZE ? ids[PAGE_SIZE - 1] : undefined,
      });
    }),
  ];
}

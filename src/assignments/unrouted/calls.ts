import * as z from 'zod/mini';
import { type Answer, answered, refused } from '../../base/shared/answer';
import { inParallelUpTo } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import type { Quota } from '../../clients/atlassian/quota';
import { call } from '../../features/call';
import { positionOf } from '../core/switches';
import { MAX_BATCH } from '../schema/limits';
import { poolId } from '../schema/pool-schema';
import type { RoutedSpace } from '../schema/table-schema';
import type { SettingsCaller, SettingsDeps } from '../settings/deps';
import { spaceName } from '../settings/tables';
import type { Batches } from './batches';
import type { BatchView, UnroutedCount, UnroutedPreview, UnroutedView } from './contract';
import { type FindDeps, findUnrouted, type UnroutedWorkItem } from './find';
import { type PreviewDeps, previewRouting } from './preview';

type Deps = FindDeps &
  PreviewDeps &
  Pick<SettingsDeps, 'routingRights' | 'isLicensed'> & { quota: Pick<Quota, 'lowUntil'>; batches: Batches };

/** With `pool`, a call covers only work that the rules route to that pool. */
const scope = z.object({ space: z.optional(spaceName), pool: z.optional(poolId) });
const spaceScope = z.extend(scope, { space: spaceName });
const startInput = z.extend(spaceScope, { ids: z.array(z.string()).check(z.minLength(1), z.maxLength(MAX_BATCH)) });
type Scope = z.output<typeof scope>;

/** `isCut` means that there may be more work than `items`. */
type RoutableWork = { space: RoutedSpace; items: readonly UnroutedWorkItem[]; isCut: boolean };

/** Each counted work item costs a REST point, whenever a page opens. */
const MAX_COUNTED = 100;
const MAX_SPACES = 5;
const MAX_CONCURRENT = 2;

const NOT_ALLOWED = refused('Only an admin of this space, or the lead of a pool that its rules use, can do this.');
const NOT_ON = refused('Routing isn’t turned on in this space. Turn it on, then try again.');
const NO_LICENSE = refused('This site has no active license for Baton. Ask a Jira admin to renew it, then try again.');
const NOT_NEEDED = refused('These work items no longer need routing.');
const STILL_RUNNING = refused('Baton is still routing other work items in this space. Try again when it has finished.');

/** Counts the unassigned work that Baton doesn't route, and routes it on request. */
export function createUnroutedCalls(deps: Deps) {
  const { tables, pools, routingRights, quota, batches, isLicensed } = deps;

  async function loadSpaces({ space, pool }: Scope): Promise<readonly RoutedSpace[]> {
    const poolSpaces = pool === undefined ? undefined : (await pools.list()).find(({ id }) => id === pool)?.spaces;
    return (await tables.loadSpaces())
      .filter(({ id, key }) => space === undefined || space === id || space === key)
      .filter(({ id }) => pool === undefined || poolSpaces?.includes(id));
  }

  /** The caller needs either this right on the scope's pool, or the right to edit the rules of the scope's space. */
  async function hasRight(right: 'maySeePool' | 'mayEditPool', { accountId }: SettingsCaller, { space, pool }: Scope) {
    const storedPool = pool === undefined ? undefined : await pools.load(pool);
    if (storedPool !== undefined && (await routingRights[right](accountId, storedPool))) return true;
    return space !== undefined && routingRights.mayEditTable(space);
  }

  /** Refuses callers who may not route in the scope, spaces in which routing isn't on, and sites without a license. */
  async function findRoutable(
    input: Scope & { ids?: readonly string[] },
    caller: SettingsCaller,
  ): Promise<Result<RoutableWork, typeof NOT_ALLOWED>> {
    const [space] = await loadSpaces(input);
    if (space === undefined || !(await hasRight('mayEditPool', caller, input))) return err(NOT_ALLOWED);
    if (positionOf(space) !== 'on') return err(NOT_ON);
    if (!(await isLicensed())) return err(NO_LICENSE);
    const { found, isCut } = await findUnrouted(deps, space, { pool: input.pool, only: input.ids, limit: MAX_BATCH });
    const routable = found.filter(({ reason }) => reason === 'routable');
    return ok({ space, items: routable.slice(0, MAX_BATCH), isCut: isCut || routable.length > MAX_BATCH });
  }

  async function countIn(space: RoutedSpace, pool: string | undefined, caller: SettingsCaller): Promise<UnroutedCount> {
    const { found, isCut } = await findUnrouted(deps, space, { pool, limit: MAX_COUNTED });
    const count = (reason: UnroutedWorkItem['reason']): number => found.filter((item) => item.reason === reason).length;
    const routable = count('routable');
    return {
      space: space.key,
      routable,
      released: count('released'),
      withoutRule: count('withoutRule'),
      isCut,
      mayRoute: (routable > 0 || isCut) && (await hasRight('mayEditPool', caller, { space: space.id, pool })),
    };
  }

  return {
    /** Covers one space, or the spaces whose rules use a pool. Leaves out spaces in which routing isn't on. */
    'unrouted/count': call({
      access: 'shared',
      input: scope,
      async run(input, caller): Promise<Answer<UnroutedView>> {
        if (!(await hasRight('maySeePool', caller, input))) return NOT_ALLOWED;
        const routedSpaces = (await loadSpaces(input)).filter((space) => positionOf(space) === 'on');
        const heldUntil = routedSpaces.length === 0 ? undefined : await quota.lowUntil();
        if (heldUntil !== undefined) return answered({ spaces: [], moreSpaces: 0, heldUntil });
        const spaces = await inParallelUpTo(MAX_CONCURRENT, routedSpaces.slice(0, MAX_SPACES), (space) =>
          countIn(space, input.pool, caller),
        );
        return answered({ spaces, moreSpaces: routedSpaces.length - spaces.length });
      },
    }),

    'unrouted/preview': call({
      access: 'shared',
      input: spaceScope,
      async run(input, caller): Promise<Answer<UnroutedPreview>> {
        const routable = await findRoutable(input, caller);
        if (!routable.ok) return routable.error;
        const { space, items, isCut } = routable.value;
        return answered({ ...(await previewRouting(deps, space, items)), isCut });
      },
    }),

    /** `ids` are the work items of the preview. Baton searches again as the caller, and routes only those it finds. */
    'unrouted/start': call({
      access: 'shared',
      input: startInput,
      async run(input, caller): Promise<Answer<BatchView | null>> {
        const routable = await findRoutable(input, caller);
        if (!routable.ok) return routable.error;
        const { space, items } = routable.value;
        const confirmed = items.map(({ workItem }) => workItem.id);
        if (confirmed.length > 0 && (await batches.start(space.id, confirmed, caller.accountId)))
          return answered((await batches.loadView(space.id)) ?? null);

        // A repeated call finds its work in the batch that it started, or already routed.
        const latest = await batches.loadView(space.id);
        const mayBeRepeat = latest !== undefined && latest.state !== 'stopped' && latest.total <= input.ids.length;
        if (mayBeRepeat && (await batches.covers(space.id, confirmed, caller.accountId))) return answered(latest);
        return confirmed.length === 0 ? NOT_NEEDED : STILL_RUNNING;
      },
    }),

    /** Null unless a batch is running in the space, or has just ended. It costs a pool's members no REST points. */
    'unrouted/progress': call({
      access: 'shared',
      input: spaceScope,
      async run(input, caller): Promise<Answer<BatchView | null>> {
        const [space] = await loadSpaces(input);
        if (space === undefined || !(await hasRight('maySeePool', caller, input))) return NOT_ALLOWED;
        return answered((await batches.loadView(space.id)) ?? null);
      },
    }),
  };
}

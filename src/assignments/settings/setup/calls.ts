import * as z from 'zod/mini';
import { type Answer, type RefusedAnswer, refused, refusedFor } from '../../../base/shared/answer';
import type { AccountId } from '../../../base/shared/brand';
import type { Project } from '../../../clients/atlassian/jira/routing';
import { call, parsedLater } from '../../../features/call';
import type { Tables } from '../../definition/tables';
import { REFUSALS } from '../../on-call/notify/refusals';
import { MAX_MEMBERS, MAX_POOLS, MAX_RULES } from '../../schema/limits';
import type { TableView } from '../contract';
import type { SettingsDeps } from '../deps';
import { TOO_MANY } from '../pools';
import { createTableAccess, HIDDEN, spaceName } from '../tables';
import { type CheckedSetup, checkSetup } from './check';
import { type RoutingSetupInput, type SetupTestView, workSample } from './contract';
import { testSetup } from './test-run';

const setupInput = { space: spaceName, setup: parsedLater<RoutingSetupInput>() };
const testInput = z.object({ ...setupInput, sample: z.optional(workSample) });
const publishInput = z.object({
  ...setupInput,
  isShadow: z.optional(z.boolean()),
  requestId: z.string().check(z.minLength(8), z.maxLength(64)),
});
const limits = { people: MAX_MEMBERS, rules: MAX_RULES };

const NO_VERSION_YET = 0;

const HAS_RULES = refused('Routing is already set up in this space. Reload the page to see its rules.');
const POOLS_CHANGED = refused('Someone has just changed the site’s pools. Select Publish again.');

/** Undefined if all went well. */
type RefusalIfAny = Promise<RefusedAnswer | undefined>;
type Publication = { project: Project; by: AccountId; setupId: string; isShadow?: boolean };

/** The calls with which an admin of a space that has no rules sets up its routing. */
export function createSetupCalls(deps: SettingsDeps) {
  const { pools, tables, changes, assignments } = deps;
  const { asSpaceAdmin, loadView } = createTableAccess(deps);

  const saveRules = async (request: Omit<Parameters<Tables['save']>[0], 'opened'>): RefusalIfAny =>
    (await tables.save({ ...request, opened: NO_VERSION_YET })).ok ? undefined : POOLS_CHANGED;

  /**
   * Stores a new pool, its schedule, and the rules in one commit; `stage` only prepares the writes. Even a pool without
   * a rotation gets a schedule, because that record holds the messages to send.
   */
  async function save({ pool, draft, rotation, table }: CheckedSetup, publication: Publication): RefusalIfAny {
    const { project, by } = publication;
    const usesExistingPool = draft === undefined;
    if (usesExistingPool) return saveRules({ ...publication, table });
    if ((await pools.list()).length >= MAX_POOLS) return TOO_MANY;
    const schedule = await changes.stage(pool, rotation ? { type: 'save', by, rotation } : { type: 'review' });
    if (!schedule.ok) return refused(REFUSALS[schedule.error]);
    const members = pool.members.map(({ id }) => id);
    const refusal = await saveRules({
      ...publication,
      table,
      async addPool(catalog) {
        const staged = await pools.stage(pool.id, { draft, members, by, space: project.id }, catalog);
        return staged.ok ? { ...staged.value, writes: [...staged.value.writes, schedule.value] } : undefined;
      },
    });
    if (refusal === undefined) await changes.refresh(pool.id);
    return refusal;
  }

  /**
   * A setup also fails if the space already has rules. That counts as a success if another attempt of the same request
   * published them.
   */
  async function reconsiderRefusal(refusal: RefusedAnswer, { project, setupId }: Publication): RefusalIfAny {
    const stored = await tables.loadSpace(project.id);
    if (stored === undefined) return refusal;
    return stored.setupId === setupId ? undefined : HAS_RULES;
  }

  return {
    'routing/test-setup': call({
      access: 'shared',
      input: testInput,
      limits,
      run: asSpaceAdmin(async (space, { setup, sample }, caller): Promise<Answer<SetupTestView>> => {
        if (space.isHidden) return HIDDEN;
        const checked = await checkSetup(deps, setup, { space, caller, occasion: 'draft' });
        return checked.ok ? testSetup(deps, space, checked.value, sample) : refusedFor(checked.error);
      }),
    }),

    /** A repetition with the same `requestId` changes nothing, and gets the same answer. */
    'routing/set-up': call({
      access: 'shared',
      input: publishInput,
      limits,
      run: asSpaceAdmin(async (space, { setup, isShadow, requestId }, caller): Promise<Answer<TableView>> => {
        if (space.isHidden) return HIDDEN;
        const checked = await checkSetup(deps, setup, { space, caller, occasion: 'save' });
        const publication = { project: space, by: caller.accountId, setupId: requestId, isShadow };
        const failure = checked.ok ? await save(checked.value, publication) : refusedFor(checked.error);
        const refusal = failure && (await reconsiderRefusal(failure, publication));
        if (refusal !== undefined) return refusal;
        await assignments.queueReview({ space: space.id });
        return loadView(space);
      }),
    }),
  };
}

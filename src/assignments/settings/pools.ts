import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import { type Answer, answered, type RefusedAnswer, refused, refusedFor } from '../../base/shared/answer';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { err, ok, type Result } from '../../base/shared/result';
import { isSameJson } from '../../base/shared/same-json';
import type { Project } from '../../clients/atlassian/jira/routing';
import { call, parsedLater, requestId } from '../../features/call';
import { enteredDay } from '../../site/people/absence-days';
import { refuseOlderVersion } from '../../site/people/newer-version';
import { detachHolder } from '../core/choose/leaving';
import { isUsableIn } from '../core/choose/usable';
import { withKeptSettings } from '../core/replace-member';
import { begin } from '../core/transition';
import { type PoolEffects, previewArchiving, previewLeaving } from '../definition/effects';
import type { PoolRefusal, StoredPool } from '../definition/pools';
import { NOT_SPACE_ADMIN } from '../definition/rights';
import { MAX_MEMBERS, MAX_POOLS } from '../schema/limits';
import { type Pool, type PoolDraft, poolId } from '../schema/pool-schema';
import { changeAbsence } from './absences';
import type { PoolInput, PoolSummary, PoolView, RoutingCheck } from './contract';
import type { SettingsCaller, SettingsDeps } from './deps';
import { checkPool, NAME_TAKEN } from './pool-check';
import { buildPoolSummary, buildPoolView } from './pool-view';
import { HIDDEN, spaceName } from './tables';

const listInput = z._default(z.object({ space: z.optional(spaceName), includesUsed: z.optional(z.boolean()) }), {});
const poolInput = z.object({ id: poolId });
/** The effects on open work and shifts that the caller has been shown. */
const confirmed = z.optional(z.array(z.string()));
const archiveInput = z.object({ id: poolId, confirmed });
const draftInput = z.object({
  id: z.optional(poolId),
  version: z._default(z.int(), 0),
  pool: parsedLater<PoolInput>(),
  /** The space that owns a new pool. */
  space: z.optional(spaceName),
  confirmed,
  /** An import shows the effects in its own preview, and wakes no one. */
  isImport: z.optional(z.boolean()),
});
/** A new pool that is sent again with the same `requestId` is created only once. */
const saveInput = z.extend(draftInput, { requestId: z.optional(requestId) });
const awayInput = z.object({
  id: poolId,
  person: z.pipe(z.string(), z.transform(toAccountId)),
  backOn: z.nullable(enteredDay),
});

/** A new pool has no `existing`, and a pool of the site has no `space` that owns it. */
type EditTarget = { existing?: Pool; revision?: number; space?: Project };
type SavedPool = PoolView & Pick<RoutingCheck, 'warnings'>;
type RefreshedPool = PoolView & { effects: readonly string[] };

const LISTED_MEMBERS = 6;

const GONE = refused('This pool doesn’t exist, or it was archived.');
const NOT_ADMIN = refused('Only a Jira admin can create a pool. Ask one to create it with you as its lead.');
const NOT_LEAD = refused('Only the pool’s lead or a Jira admin can do this.');
export const TOO_MANY = refused(`A site can have at most ${MAX_POOLS} pools. Archive one that is no longer used.`);
const NOT_MEMBER = refused('Only the pool’s members, its lead and admins can see this pool.');
const TOO_LARGE = refused(
  `The pool’s groups have grown past ${MAX_MEMBERS} members, so Baton keeps the members it had. Choose smaller groups.`,
  'groups',
);

/** Refuses a change that affects open work or shifts, unless the caller has confirmed exactly these effects. */
function askToConfirm(effects: readonly string[], shown: readonly string[] | undefined): Answer<never> | undefined {
  if (effects.length === 0 || isSameJson(effects, shown)) return undefined;
  const error =
    shown === undefined
      ? 'This affects open work or on-call shifts.'
      : 'The work or the shifts have changed. Check the effects again.';
  return { ...refused(error), effects };
}

const sentencesOf = ({ work, shifts }: PoolEffects): readonly string[] => [...work, ...shifts];

/** A file has every member's settings, but the editor drops them with a person's name. */
const draftToStore = (
  { draft, members }: { draft: PoolDraft; members: readonly AccountId[] },
  { existing }: EditTarget,
  { isImport }: { isImport?: boolean },
): PoolDraft => (existing === undefined || isImport ? draft : withKeptSettings(draft, existing, members));

/** The calls for pools. A save fails with an error on `version` if someone else has saved a newer version. */
export function createPoolCalls(deps: SettingsDeps) {
  const { jira, routingRights, pools, tables, profiles, poolChanged } = deps;

  async function loadEditable({ accountId }: SettingsCaller, id: string): Promise<Result<StoredPool, RefusedAnswer>> {
    const stored = await pools.find(id);
    if (stored === undefined) return err(GONE);
    if (await routingRights.mayEditPool(accountId, stored.pool)) return ok(stored);
    return err(stored.pool.space === undefined ? NOT_LEAD : NOT_SPACE_ADMIN);
  }

  /** Returns the stored pool unless the draft is new, and the space that owns it. */
  async function loadEditableOrNew(
    caller: SettingsCaller,
    input: z.output<typeof draftInput>,
  ): Promise<Result<EditTarget, RefusedAnswer>> {
    if (input.id === undefined) {
      return (await routingRights.isAdmin()) ? fetchOwningSpace(input.space) : err(NOT_ADMIN);
    }
    const stored = await loadEditable(caller, input.id);
    if (!stored.ok) return stored;
    return fetchOwningSpace(stored.value.pool.space, stored.value);
  }

  async function fetchOwningSpace(
    idOrKey: string | undefined,
    stored?: StoredPool,
  ): Promise<Result<EditTarget, RefusedAnswer>> {
    const target = { existing: stored?.pool, revision: stored?.revision };
    if (idOrKey === undefined) return ok(target);
    const space = await jira.fetchProject(idOrKey);
    return space === undefined ? err(HIDDEN) : ok({ ...target, space });
  }

  /** Undefined unless the caller administers the space. */
  async function findOwnSpaceId(space: string | undefined): Promise<string | undefined> {
    if (space === undefined || !(await routingRights.mayEditTable(space))) return undefined;
    // If Baton can't open the space any more, its stored row still has the ID.
    const found = (await jira.fetchProject(space)) ?? (await tables.loadSpaces()).find(({ key }) => key === space);
    return found?.id ?? space;
  }

  async function loadView(caller: SettingsCaller, id: string): Promise<Answer<PoolView>> {
    const stored = await pools.find(id);
    if (stored === undefined) return GONE;
    const maySee =
      (await routingRights.maySeePool(caller.accountId, stored.pool)) || (await routingRights.isUsedByOwnSpace(id));
    return maySee ? answered(await buildPoolView(deps, caller, stored)) : NOT_MEMBER;
  }

  /** Returns a refusal if the caller has yet to confirm what becomes of the work and shifts of those who leave. */
  async function prepareLeaving(
    { existing, revision }: EditTarget,
    members: readonly AccountId[],
    input: z.output<typeof draftInput>,
  ): Promise<Answer<never> | undefined> {
    // A save over a newer version is refused anyway.
    if (existing === undefined || revision !== input.version) return undefined;
    const effects = await previewLeaving(deps, existing, members, { wakesNoOne: input.isImport });
    if (!input.isImport) return askToConfirm(sentencesOf(effects), input.confirmed);
    // This precedes the save, or the router could take the work back first.
    const cause = { id: deps.ids.next('cmd'), correlation: deps.correlation };
    await inParallelUpTo(MANY_AT_ONCE, effects.kept, (id) =>
      deps.assignments.records.change(id, cause, (state, now) => ok(detachHolder(begin(state, now), existing.id))),
    );
    return undefined;
  }

  async function reviewAfterSave({ pool: { id, space }, revision }: StoredPool): Promise<void> {
    const isNew = revision <= 1;
    if (!isNew) await poolChanged(id);
    // The first review creates the schedule, which tells each new lead.
    else if (space !== undefined) await deps.changes.handle(id, { type: 'review' });
  }

  async function savePool(
    input: z.output<typeof draftInput>,
    caller: SettingsCaller,
    newId?: string,
  ): Promise<Answer<SavedPool>> {
    const { id, version, pool } = input;
    const target = await loadEditableOrNew(caller, input);
    if (!target.ok) return target.error;
    const checked = await checkPool(deps, pool, { caller, ...target.value, occasion: 'save' });
    if (!checked.ok) return refusedFor(checked.error);
    const { members, warnings } = checked.value;
    const unconfirmed = await prepareLeaving(target.value, members, input);
    if (unconfirmed) return unconfirmed;
    const draft = draftToStore(checked.value, target.value, input);
    const opened = id === undefined ? undefined : { id, revision: version };
    const isByLead = !(await routingRights.isAdmin()) || undefined;
    const space = target.value.space?.id;
    const saved = await pools.save({ draft, members, opened, newId, space, by: caller.accountId, isByLead });
    if (!saved.ok) return toRefused(saved.error, caller);
    await reviewAfterSave(saved.value);
    return answered({ ...(await buildPoolView(deps, caller, saved.value)), warnings });
  }

  /** Returns the pool if another attempt of the same request has created it. */
  async function answerRepeat(caller: SettingsCaller, newId: string | undefined) {
    const created = newId === undefined ? undefined : await pools.find(newId);
    if (created === undefined) return undefined;
    await reviewAfterSave(created);
    return answered({ ...(await buildPoolView(deps, caller, created)), warnings: [] });
  }

  async function toRefused(refusal: PoolRefusal, { accountId: viewer }: SettingsCaller): Promise<RefusedAnswer> {
    switch (refusal.type) {
      case 'gone':
        return GONE;
      case 'name-taken':
        return refusedFor(NAME_TAKEN);
      case 'too-many':
        return TOO_MANY;
      case 'changed':
        return await refuseOlderVersion(profiles, { ...refusal, field: 'version', viewer });
    }
  }

  return {
    /**
     * Lists the viewer's own pools. `includesUsed` adds the pools used by their spaces' rules. Jira admins get all
     * pools. With `space`, its admins get the pools that it may use.
     */
    'pools/list': call({
      access: 'shared',
      input: listInput,
      async run(
        { space, includesUsed = false },
        caller,
      ): Promise<Answer<{ pools: readonly PoolSummary[]; mayCreate: boolean; isSiteEmpty?: true }>> {
        const [ownSpaceId, listed, stored] = await Promise.all([findOwnSpaceId(space), pools.list(), pools.loadAll()]);
        const summaries = await Promise.all(
          stored.map(async (pool): Promise<PoolSummary> => {
            const summary = await buildPoolSummary(routingRights, caller, pool);
            const spaces = listed.find(({ id }) => id === pool.id)?.spaces ?? [];
            const maySee =
              summary.maySee ||
              spaces.some((id) => id === ownSpaceId) ||
              (includesUsed && (await routingRights.isUsedByOwnSpace(pool.id)));
            const firstMembers =
              maySee && ownSpaceId !== undefined
                ? pool.members.slice(0, LISTED_MEMBERS).map(({ id }) => id)
                : undefined;
            return { ...summary, maySee, firstMembers, isUnused: spaces.length === 0 || undefined };
          }),
        );
        const shown = summaries.filter((pool) =>
          ownSpaceId === undefined ? pool.maySee : isUsableIn(pool, ownSpaceId),
        );
        return answered({
          pools: shown,
          mayCreate: await routingRights.isAdmin(),
          isSiteEmpty: summaries.length === 0 || undefined,
        });
      },
    }),

    /** The admins of a space may see the pools that its published rules use. */
    'pools/get': call({
      access: 'shared',
      input: poolInput,
      run: ({ id }, caller): Promise<Answer<PoolView>> => loadView(caller, id),
    }),

    'pools/check': call({
      access: 'shared',
      input: draftInput,
      limits: { people: MAX_MEMBERS },
      async run(input, caller): Promise<Answer<RoutingCheck>> {
        const target = await loadEditableOrNew(caller, input);
        if (!target.ok) return target.error;
        const checked = await checkPool(deps, input.pool, { caller, ...target.value, occasion: 'draft' });
        if (!checked.ok) return answered({ faults: checked.error, warnings: [] });
        const { members, warnings } = checked.value;
        const { existing } = target.value;
        const effects =
          input.isImport && existing
            ? sentencesOf(await previewLeaving(deps, existing, members, { wakesNoOne: true }))
            : [];
        return answered({ faults: [], warnings: [...effects.map((text) => ({ field: 'people', text })), ...warnings] });
      },
    }),

    'pools/save': call({
      access: 'shared',
      input: saveInput,
      limits: { people: MAX_MEMBERS },
      async run(input, caller): Promise<Answer<SavedPool>> {
        const { id, requestId: request } = input;
        const newId = id === undefined && request !== undefined ? poolIdFor(caller, request) : undefined;
        const saved = await savePool(input, caller, newId);
        if (saved.ok || saved.field !== 'name') return saved;
        return (await answerRepeat(caller, newId)) ?? saved;
      },
    }),

    /** Refused while a rule uses the pool. */
    'pools/archive': call({
      access: 'shared',
      input: archiveInput,
      async run({ id, confirmed: shown }, caller): Promise<Answer<null>> {
        const editable = await loadEditable(caller, id);
        if (!editable.ok) return editable.error;
        const isUsed = (await pools.list()).some((each) => each.id === id && each.spaces.length > 0);
        const unconfirmed = !isUsed && askToConfirm(await previewArchiving(deps, editable.value.pool), shown);
        if (unconfirmed) return unconfirmed;
        const archived = await pools.archive(id, caller.accountId);
        if (!archived.ok) {
          const keys = (await tables.loadSpaces())
            .filter((each) => archived.error.includes(each.id))
            .map(({ key }) => key);
          return refused(
            `Rules in ${keys.join(', ')} use ${editable.value.pool.name}. Choose another pool there first.`,
          );
        }
        await poolChanged(id);
        return answered(null);
      },
    }),

    /** Looks up the members of the pool's groups again. The daily lookup would drop those who left too, so nothing is confirmed. */
    'pools/refresh': call({
      access: 'shared',
      input: poolInput,
      async run({ id }, caller): Promise<Answer<RefreshedPool>> {
        const editable = await loadEditable(caller, id);
        if (!editable.ok) return editable.error;
        const { pool } = editable.value;
        const hasChanged = await pools.refresh(id);
        // A refresh also changes nothing if the groups have too many members to list.
        if (!hasChanged && (await pools.fetchMembers(pool)) === undefined) return TOO_LARGE;
        // Refreshes the cached profiles, which may not show a recent deactivation yet.
        await profiles.fetchByIds(
          pool.members.map((each) => each.id),
          SKIP_CACHE,
        );
        const members = ((await pools.load(id)) ?? pool).members.map((each) => each.id);
        // The preview comes before the router moves the work, but its failure must not keep the router from doing so.
        const effects = await previewLeaving(deps, pool, members).finally(() => poolChanged(id));
        const view = await loadView(caller, id);
        return view.ok ? answered({ ...view.value, effects: sentencesOf(effects) }) : view;
      },
    }),

    /** `backOn` is the member's first day back, and null ends the absence. The member is notified. */
    'pools/set-away': call({
      access: 'shared',
      input: awayInput,
      async run({ id, person: who, backOn }, caller): Promise<Answer<PoolView>> {
        const editable = await loadEditable(caller, id);
        if (!editable.ok) return editable.error;
        const { members, name } = editable.value.pool;
        if (!members.some((each) => each.id === who)) return refused(`Choose a member of ${name}.`, 'person');
        const change = { who, by: caller.accountId, backOn: backOn ?? undefined };
        return (await changeAbsence(deps, editable.value.pool, change)) ?? loadView(caller, id);
      },
    }),
  };
}

const poolIdFor = ({ accountId }: SettingsCaller, request: string): string =>
  `pool-${createHash('sha256').update(`${accountId} ${request}`).digest('hex').slice(0, 20)}`;

export type PoolCalls = ReturnType<typeof createPoolCalls>;

import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { type Answer, answered, refused, toRefusal } from '../../../base/shared/answer';
import { type AccountId, type Instant, toAccountId } from '../../../base/shared/brand';
import { parseOrThrow } from '../../../base/shared/parse';
import { loadWallClock } from '../../../base/time/wall-clock';
import { loadZones, type Zone } from '../../../base/time/zone';
import { call, parsedLater } from '../../../features/call';
import { refuseOlderVersion } from '../../../site/people/newer-version';
import { type ScheduleCommand, SWAP_ANSWERS } from '../../core/on-call/command';
import type { Crew } from '../../core/on-call/coverage';
import type { Pools } from '../../definition/pools';
import type { RoutingRights } from '../../definition/rights';
import { NOT_SPACE_ADMIN } from '../../definition/rights';
import { REFUSALS } from '../../on-call/notify/refusals';
import type { ScheduleChanges } from '../../on-call/schedule-changes';
import type { UserGroups } from '../../on-call/slack/user-groups';
import type { Pool } from '../../schema/pool-schema';
import { type RotationInput, rotationDraft, type Schedule } from '../../schema/schedule-schema';
import { checkMember, checkRotation, readSpan, throwIfAny } from './checks';
import type { ScheduleView } from './contract';
import type { ImportDeps } from './import';
import { toScheduleView } from './view';

type Deps = Pick<Ports, 'clock' | 'correlation'> &
  ImportDeps & {
    routingRights: RoutingRights;
    pools: Pick<Pools, 'load'>;
    changes: ScheduleChanges;
    userGroups: UserGroups;
  };

type Caller = { readonly accountId: AccountId };
type Role = 'reader' | 'member' | 'lead';

/** A request whose caller is known to have the required role. */
type Request<Input> = {
  input: Input;
  viewer: AccountId;
  mayEdit: boolean;
  /** The members whose absences the viewer may see. */
  visibleAbsences: ReadonlySet<AccountId>;
  pool: Pool;
  schedule: Schedule;
  /** The pool's active members and their absences. */
  crew: Crew;
  zone: Zone;
  at: Instant;
};

/** `rawInput` is unparsed, and serves only to choose the required role. `parse` throws if it is invalid. */
type PoolRequest<Input> = { poolId: string; rawInput: Readonly<Record<string, unknown>>; parse: () => Input };

const poolInput = z.looseObject({ poolId: z.string().check(z.regex(/^[a-zA-Z0-9-]{1,60}$/)) });

/** Parses a `poolId` right away, but the fields of `shape` only after the caller's role has been checked. */
function poolRequestSchema<Shape extends z.core.$ZodShape>(shape: Shape) {
  const rest = z.object(shape);
  const schema: z.ZodMiniType = z.pipe(
    poolInput,
    z.transform((rawInput) => ({
      poolId: rawInput.poolId,
      rawInput,
      parse: () => parseOrThrow(rest, rawInput, 'schedule'),
    })),
  );
  return schema as z.ZodMiniType<
    PoolRequest<z.output<typeof rest>>,
    z.input<z.ZodMiniObject<typeof poolInput.shape & Shape>>
  >;
}

/** A change that is sent again with the same `requestId` is applied only once. */
const repeatable = { requestId: z.optional(z.string().check(z.maxLength(100))) };
const account = z.pipe(z.string(), z.transform(toAccountId));
/** `YYYY-MM-DDTHH:MM` in the schedule's time zone. */
const span = { from: z.string(), until: z.string() };
/** `timeZone` applies only to a schedule without layers. */
const calendarFile = { text: z.string(), timeZone: z.optional(z.string()) };
const groupHandle = z.string().check(
  z.overwrite((text) => text.trim().replace(/^@/, '').toLowerCase()),
  z.regex(/^[a-z0-9._-]{0,50}$/, 'must be up to 50 letters, digits, periods, hyphens or underscores'),
);

const FORBIDDEN: Record<Role, string> = {
  reader: 'Only the pool’s members, its lead and admins can see its schedule.',
  member: 'Only the pool’s members, its lead and Jira admins can swap its shifts or take them.',
  lead: 'Only the pool’s lead or a Jira admin can change its schedule.',
};

/**
 * Members may read the schedule, swap shifts, and add and remove their own overrides. The admins of a space that uses the
 * pool may read it. Everything else is for the pool's lead and Jira admins.
 */
export function createScheduleCalls(deps: Deps) {
  const { clock, correlation, routingRights, pools, changes } = deps;

  async function hasRole(role: Role, viewer: AccountId, pool: Pool): Promise<boolean> {
    if (role === 'lead') return routingRights.mayEditPool(viewer, pool);
    if (await routingRights.maySeePool(viewer, pool)) return true;
    return role === 'reader' && routingRights.isUsedByOwnSpace(pool.id);
  }

  /** Builds a handler that checks the caller's role, loads the schedule, parses the input, and then calls `answer`. */
  function withRole<Input, T>(role: Role, answer: (request: Request<Input>) => Promise<Answer<T>>) {
    return async ({ poolId, parse }: PoolRequest<Input>, { accountId: viewer }: Caller): Promise<Answer<T>> => {
      const pool = await pools.load(poolId);
      if (pool === undefined) return refused(REFUSALS['no-pool']);
      if (!(await hasRole(role, viewer, pool)))
        return role === 'lead' && pool.space !== undefined ? NOT_SPACE_ADMIN : refused(FORBIDDEN[role]);
      const mayEdit = await routingRights.mayEditPool(viewer, pool);

      const [schedule, crew, zones] = await Promise.all([changes.load(pool.id), changes.loadCrew(pool), loadZones()]);
      const zone = zones(schedule.timeZone);
      const visibleAbsences = await routingRights.listMembersWithVisibleAbsences(viewer, pool);
      const parseAndAnswer = async () =>
        answer({ input: parse(), viewer, mayEdit, visibleAbsences, pool, schedule, crew, zone, at: clock.now() });
      return parseAndAnswer().catch(toRefusal);
    };
  }

  async function describeConflict({ pool, viewer }: Request<unknown>): Promise<Answer<never>> {
    const { revision, lastSave } = await changes.load(pool.id);
    const by = lastSave?.revision === revision ? lastSave.by : undefined;
    return refuseOlderVersion(deps.profiles, { field: 'revision', version: revision, by, viewer });
  }

  /** Like `withRole`, for a call that changes the schedule: applies the command, and answers with the new view. */
  const withCommand = <Input extends { requestId?: string }>(
    role: Role,
    commandOf: (request: Request<Input>) => ScheduleCommand | Promise<ScheduleCommand>,
  ) =>
    withRole(role, async (request: Request<Input>): Promise<Answer<ScheduleView>> => {
      const { requestId } = request.input;
      const cause = requestId === undefined ? undefined : { id: requestId, correlation };
      const applied = await changes.handle(request.pool.id, await commandOf(request), cause);
      if (!applied.ok)
        return applied.error === 'changed-meanwhile' ? describeConflict(request) : refused(REFUSALS[applied.error]);
      const { state } = applied.value;
      return answered(
        toScheduleView(state, { ...request, zone: (await loadZones())(state.timeZone), at: clock.now() }),
      );
    });

  /**
   * Whether the override puts the caller on call. One with `replaces` doesn't count, because it is part of a swap that
   * a colleague agreed to.
   */
  async function isOwnOverride({ poolId, rawInput }: PoolRequest<unknown>, { accountId }: Caller): Promise<boolean> {
    if (typeof rawInput.id !== 'number') return false;
    const { overrides } = await changes.load(poolId);
    // This also holds for an override that is gone, so that a repeated call gets its usual answer.
    return overrides
      .filter(({ id }) => id === rawInput.id)
      .every(({ person, replaces }) => person === accountId && replaces === undefined);
  }

  return {
    'schedule/get': call({
      access: 'shared',
      input: poolRequestSchema({}),
      run: withRole('reader', async (request) => answered(toScheduleView(request.schedule, request))),
    }),

    /** If `revision` is given, the save is refused when the rotation has been saved since that revision. */
    'schedule/save': call({
      access: 'shared',
      input: poolRequestSchema({
        ...repeatable,
        rotation: parsedLater<RotationInput>(),
        revision: z.optional(z.number()),
      }),
      run: withCommand('lead', async ({ input, viewer: by, crew }) => {
        // Parsed separately, so that the paths of its faults match the form's fields.
        const rotation = parseOrThrow(rotationDraft, input.rotation, 'rotation');
        throwIfAny(checkRotation(rotation, crew.members, (await loadWallClock()).isTimeZone));
        return { type: 'save', by, rotation, revision: input.revision };
      }),
    }),

    'schedule/override': call({
      access: 'shared',
      input: poolRequestSchema({ ...repeatable, ...span, person: account }),
      run(request, caller) {
        const role = request.rawInput.person === caller.accountId ? 'member' : 'lead';
        return withCommand(role, toOverrideCommand)(request, caller);
      },
    }),

    'schedule/remove-override': call({
      access: 'shared',
      input: poolRequestSchema({ ...repeatable, id: z.number() }),
      async run(request, caller) {
        const role = (await isOwnOverride(request, caller)) ? 'member' : 'lead';
        return withCommand(role, toRemoveCommand)(request, caller);
      },
    }),

    'schedule/request-swap': call({
      access: 'shared',
      input: poolRequestSchema({ ...repeatable, ...span, person: account, inReturn: z.optional(z.object(span)) }),
      run: withCommand('member', ({ input, viewer: by, crew, zone, at }) => {
        const { person: to, inReturn: offered, from, until } = input;
        throwIfAny(checkMember('person', to, crew.members));
        const inReturn = offered && readSpan(offered, zone, at, 'inReturn.');
        return { type: 'request-swap', by, to, span: readSpan({ from, until }, zone, at), inReturn };
      }),
    }),

    'schedule/answer-swap': call({
      access: 'shared',
      input: poolRequestSchema({ ...repeatable, id: z.number(), answer: z.enum(SWAP_ANSWERS) }),
      run: withCommand('member', ({ input: { id, answer }, viewer: by }) => ({ type: 'answer-swap', by, id, answer })),
    }),

    'schedule/preview-import': call({
      access: 'shared',
      input: poolRequestSchema(calendarFile),
      run: withRole('lead', async (request) => {
        const { previewImport } = await import('./import');
        return answered(await previewImport(deps, request));
      }),
    }),

    /**
     * Replaces the shifts from an earlier import. Every name must be listed; names not mapped to a person leave a gap.
     */
    'schedule/import': call({
      access: 'shared',
      input: poolRequestSchema({
        ...repeatable,
        names: z.array(z.object({ name: z.string(), person: z.optional(account) })),
        ...calendarFile,
      }),
      run: withCommand('lead', async (request) => {
        const { readImport } = await import('./import');
        return { type: 'import', by: request.viewer, ...(await readImport(deps, request)) };
      }),
    }),

    'schedule/remove-import': call({
      access: 'shared',
      input: poolRequestSchema(repeatable),
      run: withCommand('lead', ({ viewer: by }) => ({ type: 'import', by, shifts: [] })),
    }),

    /** An empty handle turns the user group off. */
    'schedule/set-user-group': call({
      access: 'shared',
      input: poolRequestSchema({ ...repeatable, handle: groupHandle }),
      run: withCommand('lead', async ({ input: { handle }, viewer: by, pool }) => ({
        type: 'set-user-group',
        by,
        group: handle === '' ? undefined : await deps.userGroups.ensureGroup(pool, handle),
      })),
    }),
  };
}

export type ScheduleCalls = ReturnType<typeof createScheduleCalls>;

type OverrideInput = { person: AccountId; from: string; until: string; requestId?: string };

function toOverrideCommand({ input, viewer: by, crew, zone, at }: Request<OverrideInput>): ScheduleCommand {
  const { person, from, until } = input;
  throwIfAny(checkMember('person', person, crew.members));
  return { type: 'override', by, shift: { ...readSpan({ from, until }, zone, at), person } };
}

const toRemoveCommand = ({
  input: { id },
  viewer: by,
}: Request<{ id: number; requestId?: string }>): ScheduleCommand => ({ type: 'remove-override', by, id });

import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { keyPart } from '../../../base/runtime/document';
import {
  type Codec,
  createRecords,
  oldestPendingAt,
  type Records,
  type StoredRecord,
} from '../../../base/runtime/record';
import { submissionShape } from '../../../base/runtime/submission';
import { toAccountId } from '../../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../../base/shared/parse';
import { err, ok } from '../../../base/shared/result';
import { NEVER } from '../../../base/time/instant';
import { createNotificationStore, notificationKey } from '../../../messaging/delivery/store';
import {
  ASSIGNMENT_PREFIX,
  assignmentId,
  hasLapsed,
  isAwaited,
  isStopped,
  misplacementOf,
  offerOf,
  standingEscalationsOf,
} from '../../core/assignment';
import { CHANGES } from '../../core/codes';
import type { AssignmentCommandTime } from '../../core/transition';
import { isHeld, isUrgent } from '../../notify/ask-rules';
import { bundleMessageKey } from '../../notify/keys';
import { bundleButtons } from '../../notify/slack/actions';
import type { Ask, Assignment } from '../../schema/assignment-schema';
import type { StoredAssignment } from '../../store/store';
import { type QueuedCommand, queuedCommandSchema } from '../queued-commands';

/**
 * A bundle is one message that lists many asks of one kind for one person, such as 40 offers after an import. Its
 * members are the assignments of those asks. This file stores bundles, and tracks the stage of each member.
 */

export const BUNDLE_PREFIX = bundleButtons.prefix;
/** If a person gets more than this many asks of one kind, the asks are bundled into one message. */
export const SINGLE_ASKS = 3;
export const MAX_BUNDLE_MEMBERS = 500;

/**
 * A member's stage only moves forward, so a late report changes nothing.
 * - `new`: the member's ask isn't yet known to refer to this bundle.
 * - `open`: the ask waits for the reader's answer.
 * - `held`: the ask needs no answer but is still listed, usually because the reader has the work item.
 * - `ended`: the member is no longer listed.
 */
const STAGES = ['new', 'open', 'held', 'ended'] as const;
export type BundleStage = (typeof STAGES)[number];

const bundle = z.object({
  kind: z.enum(['offer', 'assigned', 'suggestion', 'escalation', 'misplaced', 'relieved']),
  to: z.pipe(z.string(), z.transform(toAccountId)),
  at: z.number(),
  /** Whether any member is too urgent to wait until quiet hours end. */
  isUrgent: z.optional(z.boolean()),
  /** When the first of its offers ends. */
  respondBy: z.optional(z.number()),
  /** Whether any member's ask ended without the reader's answer. */
  hasLapsed: z.optional(z.boolean()),
  /** Whether the reader accepted any of its offers. */
  isAccepted: z.optional(z.boolean()),
  /** Whether a newer message asks about any member again. */
  isRepeated: z.optional(z.boolean()),
  /** What changed, if a change ended a member's ask. */
  endedBy: z.optional(z.enum(CHANGES)),
  /**
   * Each member is `[work item ID, round of its ask, stage, listedSince]`, a tuple because there can be 500. Only a
   * member that joined later has `listedSince`, the bundle's first sequence number that includes it. That keeps "Accept
   * all" from accepting work that the clicked message didn't show yet.
   */
  members: z.array(z.tuple([z.string(), z.number(), z.enum(STAGES), z.optional(z.number())])),
});
const event = z.object({ type: z.enum(['bundle.created', 'bundle.joined', 'bundle.changed']) });
const row = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal(1),
    id: z.string(),
    sequence: z.number(),
    bundle,
    owed: z.array(z.object({ sequence: z.number(), at: z.number(), correlation: z.string(), event })),
    /** Clicks that have yet to be stored with the members. */
    submitted: z.optional(z.array(z.object({ ...submissionShape, command: queuedCommandSchema }))),
  }),
});

/** A bundle stores each member's stage, so an update only has to read the members listed in the message. */
export type Bundle = DeepReadonly<z.output<typeof bundle>>;
type StoredMember = Bundle['members'][number];
type BundleEvent = z.output<typeof event>;
export type StoredBundle = StoredRecord<Bundle, BundleEvent, QueuedCommand>;

/** `id` is the assignment's id. */
export type Member = { readonly id: string; readonly round: number };

/** Bundles share the entity of assignments, so they fill its attributes `pool`, `space`, and `dueAt` with blanks. */
const codec: Codec<Bundle, BundleEvent, QueuedCommand> = {
  entity: 'assignment',
  parse(value) {
    const { version, data } = readOrThrow(row, value, 'stored bundle');
    // Changes to a bundle are idempotent, so it stores no command ids.
    const { id, sequence, bundle: state, owed: outbox, submitted } = data;
    return { id, version, sequence, state, outbox, submitted, commands: [] };
  },
  write: ({ id, sequence, state, outbox, submitted }) => ({
    state: 'bundle',
    pool: 'none',
    person: state.to,
    space: 'none',
    since: state.at,
    dueAt: NEVER,
    owedSince: oldestPendingAt({ outbox, submitted }),
    data: { v: 1, id, sequence, bundle: state, owed: outbox, submitted: submitted?.length ? submitted : undefined },
  }),
};

type Draft = Pick<Ask, 'kind' | 'to'> & {
  readonly id: string;
  readonly members: readonly Member[];
  /** Whether a change in Jira caused the asks. They get their own lists, so that they aren't lost among new work. */
  readonly isChange?: boolean;
};

export type Bundles = {
  readonly records: Records<Bundle, BundleEvent, QueuedCommand>;
  /** Call this before storing the members, and queue the bundle's relay once they are stored. */
  create(draft: Draft): Promise<void>;
  /** Adds to a list that the person has just received and not answered, and returns its id if there is one. */
  joinLatest(draft: Draft): Promise<string | undefined>;
  /** Like `joinLatest`, but creates a list if there is none. */
  joinOrCreate(draft: Draft): Promise<string>;
  /** Records the stages of these assignments, and returns the updated bundle. */
  updateStages(current: StoredBundle, assignments: readonly StoredAssignment[]): Promise<StoredBundle>;
};

/** The relay tasks of all members may write at the same time, and only one of them succeeds per attempt. */
const ATTEMPTS = 25;
/** How long a bundle accepts new members. Jira's rate limit spreads an import over several router runs. */
const JOINABLE_SECONDS = 120;

export function createBundles({ store, clock, correlation }: Pick<Ports, 'store' | 'clock' | 'correlation'>): Bundles {
  const records = createRecords({ store, clock, codec });
  const command = { id: correlation, correlation };

  async function create({ id, kind, to, members: draftMembers }: Draft): Promise<void> {
    if (draftMembers.length > MAX_BUNDLE_MEMBERS)
      throw new RangeError(`bundle ${id} has ${draftMembers.length} members`);
    const members = draftMembers.map((member) => [itemOf(member), member.round, 'new'] as const);
    const next = { kind, to, at: clock.now(), members };
    await records.create(id, command, { next, events: [{ type: 'bundle.created' }] });
  }

  async function join(id: string, draft: Draft): Promise<boolean> {
    if (!(await canExtendMessage(id, draft))) return false;
    const changed = await records.change(
      id,
      command,
      (state, now) => {
        const next = tryAddMembers(state, draft.members, now);
        return next === undefined ? err('closed') : ok({ next, events: [{ type: 'bundle.joined' }] });
      },
      { attempts: ATTEMPTS },
    );
    return changed?.ok === true;
  }

  /** Only a message that went to Slack alone can be extended. An email would never show the new members. */
  async function canExtendMessage(id: string, draft: Draft): Promise<boolean> {
    const message = await createNotificationStore(store).load(notificationKey(id, bundleMessageKey(draft)));
    if (message?.slack?.posted === undefined || message.route === 'both') return false;
    return message.progress.status === 'sent' || message.progress.status === 'updated';
  }

  async function joinLatest(draft: Draft): Promise<string | undefined> {
    const key = latestKey(draft);
    const latest = (await store.getMany([{ key }])).get(key);
    return typeof latest === 'string' && (await join(latest, draft)) ? latest : undefined;
  }

  return {
    records,
    create,
    joinLatest,
    async joinOrCreate(draft) {
      const latest = await joinLatest(draft);
      if (latest !== undefined) return latest;
      await create(draft);
      await store.setMany([{ key: latestKey(draft), value: draft.id }], JOINABLE_SECONDS);
      return draft.id;
    },
    async updateStages(current, assignments) {
      const changed = await records.change(
        current.id,
        // If the id were reused, a second call on the first call's result would be ignored as a duplicate.
        { ...command, id: `${correlation}:${current.sequence}` },
        (state, { sequence }) => {
          const next = advanceMembers(current.id, state, assignments, sequence);
          return next === state ? err('unchanged') : ok({ next, events: [{ type: 'bundle.changed' }] });
        },
        { current, attempts: ATTEMPTS },
      );
      return changed?.ok ? changed.value.stored : current;
    },
  };
}

const latestKey = ({ kind, to, isChange }: Draft): string =>
  `latest-bundle:${kind}:${keyPart(to)}${isChange ? ':change' : ''}`;

const itemOf = ({ id }: Member): string => id.slice(ASSIGNMENT_PREFIX.length);

/**
 * Returns undefined if the bundle is too old or too full, has been answered, or already includes one of the added
 * members.
 */
function tryAddMembers(
  state: Bundle,
  added: readonly Member[],
  { at, sequence }: AssignmentCommandTime,
): Bundle | undefined {
  const addedItems = new Set(added.map(itemOf));
  const unansweredStage: BundleStage = isAboutHeldWork(state) ? 'held' : 'open';
  const isUntouched = state.members.every(
    ([item, , stage]) => stage === 'new' || (stage === unansweredStage && !addedItems.has(item)),
  );
  const members = [
    ...state.members.filter(([item]) => !addedItems.has(item)),
    ...added.map((member) => [itemOf(member), member.round, 'new', sequence] as const),
  ];
  const isRecent = at - state.at < JOINABLE_SECONDS * 1_000;
  return isUntouched && isRecent && members.length <= MAX_BUNDLE_MEMBERS ? { ...state, members } : undefined;
}

/** The bundle's first sequence number at which it included all of its members, or 0 if none joined later. */
export const sequenceListingAll = ({ members }: Bundle): number =>
  Math.max(0, ...members.map(([, , , listedSince = 0]) => listedSince));

/** The members in a stage. Leaves out those that joined after the sequence `shownSequence`. */
export const membersAt = (
  { members }: Bundle,
  wanted: BundleStage,
  shownSequence = Number.POSITIVE_INFINITY,
): readonly Member[] =>
  members.flatMap(([item, round, stage, listedSince = 0]) =>
    stage === wanted && listedSince <= shownSequence ? [{ id: assignmentId(item), round }] : [],
  );

/** The members shown in the message: those awaiting an answer or, if there are none, those that the reader holds. */
export function currentMembers(state: Bundle): readonly Member[] {
  const open = membersAt(state, 'open');
  return open.length > 0 ? open : membersAt(state, 'held');
}

/** A message about held work needs no answer. */
export const isAboutHeldWork = ({ kind }: Pick<Ask, 'kind'>): boolean =>
  kind === 'assigned' || kind === 'misplaced' || kind === 'relieved';

export const isForLead = ({ kind }: Pick<Ask, 'kind'>): boolean => kind === 'suggestion' || kind === 'escalation';

/** Returns the same bundle if no member has moved forward. */
function advanceMembers(id: string, state: Bundle, assignments: readonly StoredAssignment[], sequence: number): Bundle {
  const asksInBundle = ({ asks }: Assignment): readonly Ask[] => asks.filter((ask) => ask.bundle === id);
  const bundled = assignments.map((stored) => stored.state).filter((assignment) => asksInBundle(assignment).length > 0);
  const byItem = new Map(bundled.map((assignment) => [assignment.item.id, assignment]));
  const members = state.members.map((member) => {
    const [item] = member;
    const assignment = byItem.get(item);
    return assignment === undefined ? member : advanceMember(id, member, assignment, sequence);
  });
  if (members.every((member, index) => member === state.members[index])) return state;

  // Each call sees only some of the members, so a fact stays once it is set.
  const asks = bundled.flatMap(asksInBundle);
  const hasLapsedAsk = (assignment: Assignment): boolean =>
    asksInBundle(assignment).some((ask) => hasLapsed(assignment, ask));
  const deadlines = state.kind === 'offer' ? bundled.flatMap((assignment) => offerOf(assignment)?.until ?? []) : [];
  return {
    ...state,
    members,
    isUrgent: state.isUrgent || bundled.some((assignment) => isUrgent(assignment, state.kind)),
    hasLapsed: state.hasLapsed || bundled.some(hasLapsedAsk),
    endedBy: state.endedBy ?? asks.find((ask) => ask.endedBy)?.endedBy?.what,
    isAccepted: state.isAccepted || asks.some((ask) => ask.isAccepted),
    isRepeated: state.isRepeated || asks.some((ask) => ask.isRepeated),
    respondBy: state.respondBy ?? (deadlines.length === 0 ? undefined : Math.min(...deadlines)),
  };
}

function advanceMember(bundleId: string, member: StoredMember, assignment: Assignment, sequence: number): StoredMember {
  const [item, , storedStage, listedSince] = member;
  // Read the round from the ask, because a command that lost a race ends up with a later round than planned.
  const round = assignment.asks.findLast((ask) => ask.bundle === bundleId)?.round;
  if (round === undefined) return member;
  const stage = stageOf(assignment, round);
  if (STAGES.indexOf(stage) <= STAGES.indexOf(storedStage)) return member;
  if (listedSince === undefined) return [item, round, stage];
  // The message shows a member only once it has left the stage `new`.
  return [item, round, stage, storedStage === 'new' ? sequence : listedSince];
}

export function stageOf(assignment: Assignment, round: number): BundleStage {
  if (isAwaited(assignment, { round })) return 'open';
  if (standingEscalationsOf(assignment).some((ask) => ask.round === round)) return 'open';
  // A `relieved` ask reports work that was reassigned while its holder was off duty. That stays true, so it never ends.
  if (assignment.asks.some((ask) => ask.round === round && ask.kind === 'relieved')) return 'held';
  if (misplacementOf(assignment)?.round === round) return 'held';
  return isHeld(assignment, round) && !isStopped(assignment) ? 'held' : 'ended';
}

import * as z from 'zod/mini';
import { submissionShape } from '../../base/runtime/submission';
import { toAccountId, toSlackTeamId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';

/** A schedule and its events as they are stored. */
const account = z.pipe(z.string(), z.transform(toAccountId));
const maybeAccount = z.optional(account);
const instant = z.number();

/** From `from` until just before `until`. */
const span = z.object({ from: instant, until: instant });
const shift = z.object({ ...span.shape, person: account });

/** A person's shifts in a row. `series` tells apart the turns that they have at the same time, as in two layers. */
const turn = z.object({ ...shift.shape, series: z.string() });

const layer = z.object({
  id: z.string(),
  /** In turn order, beginning at `start`. */
  people: z.array(account),
  /** `YYYY-MM-DD`. Weekly turns change on this day of the week. */
  start: z.string(),
  /** `HH:MM`: when each day of duty begins. */
  handOver: z.string(),
  /**
   * When each duty day ends. A time at or before `handOver` falls on the next day. By default, duty lasts until the
   * next hand-over.
   */
  end: z.optional(z.string()),
  /** A turn lasts `every` weeks or `every` duty days, depending on the unit. */
  unit: z._default(z.enum(['day', 'week']), 'week'),
  every: z._default(z.number(), 1),
  /** Weekdays, from 1 for Monday to 7 for Sunday. */
  days: z._default(z.array(z.number()), [1, 2, 3, 4, 5, 6, 7]),
  skipsHolidays: z._default(z.boolean(), false),
});

const rotation = z.object({
  timeZone: z.string(),
  /** Layers are listed in the order in which their people are asked. */
  layers: z.array(layer),
  holidays: z._default(z.array(z.string()), []),
});

/** The editable form of a rotation. */
export const rotationDraft = z.strictObject({
  ...rotation.shape,
  layers: z.array(
    z.strictObject({
      ...layer.shape,
      /** The id of the stored layer that this draft layer continues. Defaults to its position, starting at "1". */
      id: z.optional(z.string()),
      /** Gives the current turn to this person. */
      current: maybeAccount,
    }),
  ),
});

/** Overrides, swaps and notices use the sequence number of the event that created them as their id. */
const id = z.number();

/** Replaces the first person on call or, for a swap, the person named in `replaces`. */
const override = z.object({ ...shift.shape, id, replaces: maybeAccount });

/** `by` asks `to` to cover a span, and may offer to cover one of the other person's spans in return. */
const swap = z.object({
  ...span.shape,
  id,
  by: account,
  to: account,
  inReturn: z.optional(span),
  status: z.enum(['open', 'accepted', 'declined', 'cancelled', 'expired', 'outdated', 'undone']),
});

/** The fields of every notice. A notice is obsolete after `until`. */
const addressed = { id, to: account, until: instant };
const notice = z.discriminatedUnion('topic', [
  z.object({ ...addressed, topic: z.literal('new-lead') }),
  z.object({ ...addressed, topic: z.literal('shift-started') }),
  /** Lists the shifts between `from` and `until`. A shift has no `until` if it has no known end. */
  z.object({
    ...addressed,
    topic: z.literal('shift-ahead'),
    from: instant,
    shifts: z.array(z.object({ from: instant, until: z.optional(instant), isBackup: z.boolean() })),
    hasMore: z.optional(z.literal(true)),
  }),
  z.object({
    ...addressed,
    topic: z.literal('shifts-changed'),
    /** With `isBackup`, `person` is the reader if they become a backup, and undefined if they no longer are one. */
    changes: z.array(z.object({ ...span.shape, person: maybeAccount, isBackup: z.optional(z.literal(true)) })),
    more: z.number(),
  }),
  z.object({ ...addressed, topic: z.literal('gap'), standsInFor: z.optional(account) }),
  /** Stands until an update of the group succeeds. `problem` is the latest one that doesn't pass by itself. */
  z.object({ ...addressed, topic: z.literal('user-group'), problem: z.string(), standsInFor: z.optional(account) }),
  /** `from` and `until` are the start and end of the absence. The message is redrawn when `summary` changes. */
  z.object({ ...addressed, topic: z.literal('going-away'), from: instant, summary: z.optional(z.string()) }),
  z.object({ ...addressed, topic: z.enum(['set-away', 'set-back']), by: account }),
]);

const userGroup = z.object({
  workspace: z.pipe(z.string(), z.transform(toSlackTeamId)),
  id: z.string(),
  handle: z.string(),
  /** Why the last update failed: Slack's error code, or ours. */
  problem: z.optional(z.string()),
});

const schedule = z.object({
  ...rotation.shape,
  pool: z.string(),
  /** Incremented each time the rotation is saved. */
  revision: z.number(),
  /** The revision's author, shown to anyone whose save would overwrite it. */
  lastSave: z.optional(z.object({ revision: z.number(), by: account })),
  /** Shifts from a calendar file, the earliest first. They take precedence over all layers. */
  imported: z.array(shift),
  /** Imported shifts that weren't mapped to a member. */
  vacant: z.optional(z.array(span)),
  /** In the order in which they apply. */
  overrides: z.array(override),
  swaps: z.array(swap),
  notices: z.array(notice),
  /** The current shift as of the last review. `until` is undefined if the shift has no known end. */
  onCall: z.optional(z.object({ id, person: account, until: z.optional(instant), next: maybeAccount })),
  /** When the latest shifts ended, which tells whether a shift repeats yesterday's. */
  recentShifts: z.optional(z.array(z.object({ person: account, until: instant }))),
  /** The turns that need no reminder any more. Only in format 2 and earlier (no longer written), it can be missing. */
  knownTurns: z.optional(z.array(turn)),
  /** The shifts that messages have named since the last review. */
  announced: z.optional(z.array(shift)),
  /** The gaps that were already reported to the lead. */
  gaps: z.array(span),
  userGroup: z.optional(userGroup),
  /** In a space's pool, the person who was last told that they lead it. */
  lead: maybeAccount,
  reviewAt: instant,
});

/** The command sent by the buttons of a swap request. */
export const swapAnswer = z.object({
  type: z.literal('answer-swap'),
  id,
  by: account,
  answer: z.enum(['accepted', 'declined']),
});
const click = z.object({ ...submissionShape, command: swapAnswer });

const refusal = z.enum([
  'no-pool',
  'changed-meanwhile',
  'not-available',
  'override-overlaps',
  'override-gone',
  'too-many-overrides',
  'too-many-swaps',
  'not-your-shift',
  'not-their-shift',
  'swap-with-self',
  'swap-overlaps',
  'swap-not-yours',
  'swap-not-available',
  'swap-accepted',
  'swap-declined',
  'swap-cancelled',
  'swap-expired',
  'swap-outdated',
  'swap-undone',
  'swap-gone',
  'inactive',
  'account-unknown',
  'left-pool',
]);

export const scheduleEvent = z.discriminatedUnion('type', [
  z.object({ type: z.literal('rotation.saved'), by: account, rotation }),
  z.object({ type: z.literal('shifts.imported'), by: account, count: z.number() }),
  z.object({ type: z.literal('person.replaced'), by: account, from: account, to: account, reason: z.string() }),
  z.object({ type: z.enum(['override.added', 'override.removed']), by: account, override }),
  z.object({ type: z.enum(['swap.requested', 'swap.ended']), by: maybeAccount, swap }),
  /** A click failed its check. The audit entry leaves out `submission`. */
  z.object({ type: z.literal('swap.refused'), by: account, because: refusal, submission: z.optional(click) }),
  z.object({ type: z.literal('shift.started'), who: account }),
  z.object({ type: z.literal('reminder.sent'), who: account }),
  z.object({ type: z.literal('reminder.corrected'), who: account, id }),
  z.object({ type: z.literal('gaps.found'), count: z.number(), from: instant }),
  z.object({ type: z.literal('absence.reported'), by: account, who: account }),
  z.object({ type: z.literal('leave.announced'), who: account }),
  z.object({ type: z.literal('leave.corrected'), who: account, id }),
  z.object({ type: z.literal('lead.announced'), who: account }),
  z.object({ type: z.literal('user-group.reported') }),
  /** The notice has ended, or names another problem. */
  z.object({ type: z.literal('user-group.corrected'), who: account, id }),
  z.object({ type: z.literal('user-group.changed'), by: account, handle: z.optional(z.string()) }),
]);

export const scheduleRecord = z.object({
  version: z.number(),
  data: z.object({
    v: z.literal([1, 2]),
    sequence: z.number(),
    schedule,
    owed: z.array(z.object({ sequence: z.number(), at: instant, correlation: z.string(), event: scheduleEvent })),
    submitted: z.optional(z.array(click)),
    pausedUntil: z.optional(instant),
    commands: z.array(z.string()),
  }),
});

type Shape<Schema> = DeepReadonly<z.output<Schema>>;

export type TimeSpan = Shape<typeof span>;
export type Shift = Shape<typeof shift>;
export type OnCallTurn = Shape<typeof turn>;
export type Layer = Shape<typeof layer>;
export type Rotation = Shape<typeof rotation>;
export type RotationDraft = Shape<typeof rotationDraft>;
export type RotationInput = DeepReadonly<z.input<typeof rotationDraft>>;
export type Override = Shape<typeof override>;
export type ShiftSwap = Shape<typeof swap>;
export type SwapAnswer = Shape<typeof swapAnswer>;
export type ScheduleNotice = Shape<typeof notice>;
export type UserGroup = Shape<typeof userGroup>;
export type Schedule = Shape<typeof schedule>;
export type ScheduleEvent = Shape<typeof scheduleEvent>;

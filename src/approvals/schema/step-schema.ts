import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/runtime/schema-parts';
import { LOOKUP_PROBLEMS } from '../core/steps/naming-problems';
import { approver, excluded } from './approver-schema';
import { account, index, instant, optionalInstant, person } from './common-schema';
import { approverSource, definedStep, onExpiry } from './definition-contract';
import { namedPerson } from './outsider-schema';

/**
 * A step of an approval, as it is stored. It goes from `waiting` through `resolving` and `open` to a closed status. An
 * undo or an edit can send it back. `test/legal/step-rules.ts` lists the legal combinations of its members.
 */

/** A step is `left-out` if its condition is false, and `skipped` if the approval closed before the step did. */
export const closedStatus = z.enum(['approved', 'rejected', 'skipped', 'left-out', 'expired']);
/** Why a step closed. `moderator` and `admin` mean that a person closed a vote manually. */
export const closedBecause = z.enum(['quorum', 'escalation', 'expiry', 'moderator', 'admin']);
/** Why a step expired although it is set to approve at its deadline. */
export const noConsent = z.enum([
  'not-reached',
  'too-little-time',
  /** Baton had to refuse an objection. */
  'objection',
  'rejection',
  'earlier-rejection',
  'question',
  'outdated',
  'subject-closed',
  'unreadable',
  'stuck',
  'outage',
]);
/** Why a step can neither pass nor fail. */
export const deadlockReason = z.enum([
  ...LOOKUP_PROBLEMS,
  'quorum-out-of-reach',
  'tie',
  /** The moderator's account is inactive, or the moderator is not allowed to break the tie. */
  'no-moderator',
]);

/** What the clock also has if its deadline approves. A new round begins without them. See `late-timers.ts`. */
const silenceTimers = {
  /** Planned anew if the deadline moves. Its tick adds `madeAt`, and the reminder's `number` if it sends one. */
  lastCall: optionalLazy(() => z.object({ at: instant, madeAt: optionalInstant, number: optionalNumber })),
  /** Lateness counts from this time at the earliest. Set when timers that had to wait can run again. */
  resumedAt: optionalInstant,
  /** Set by a late timer, until the approvers have been given their time. Silence approves nothing while it is set. */
  owesTime: optionalTrue,
  /** When a timer last ran late. Silence counts only from people who have been present since. */
  ranLateAt: optionalInstant,
  /** How often a late timer has moved the deadline. */
  extensions: optionalNumber,
};

/**
 * A step's deadline. `remindAt` and `escalations` are in ascending order, and `reminded` and `escalated` count how many
 * of them are done.
 */
const clock = z.object({
  dueAt: instant,
  onExpiry,
  remindAt: z.array(instant),
  reminded: anyNumber,
  escalations: z.array(z.object({ at: instant, to: account })),
  escalated: anyNumber,
  /** The end of the last pause that extended the deadline. */
  extendedFor: optionalInstant,
  ...silenceTimers,
  /**
   * The periods when no one could decide, for a step that approves at its deadline. `isStop` means that the clock was
   * stopped too.
   */
  gaps: optionalLazy(() => z.array(z.object({ from: instant, until: instant, isStop: optionalTrue }))),
  /**
   * Set once a step that keeps waiting has passed its deadline. `nextAt` is the earliest time for the next reminder or
   * the notice to the requester, and is missing after that notice. `restartReminded` counts the reminders that went to
   * the requester instead. It starts at 0 whenever the step comes to be both overdue and outdated.
   */
  overdue: optionalLazy(() =>
    z.object({ reminded: anyNumber, nextAt: optionalInstant, restartReminded: optionalNumber }),
  ),
});

/**
 * Who is asked. The start lists the `approvers` that are known by name, and opening the step sets `places`. Each lookup
 * (`commands/staff.ts`) merges its result into `approvers`, and replaces `named`, `excluded`, and `ineligible`. A
 * decision in another step can add to the last two.
 */
const people = {
  approvers: z.array(approver),
  named: namedPerson,
  /**
   * The minimum number of approvers that the quorum is based on: the number when the step opened, or more if people
   * have since been added to the approver field. Only in format 1 and earlier, a step that has opened can lack it.
   */
  places: optionalNumber,
  /** The people whom the step would ask, but who may not decide, and an inactive moderator. */
  excluded: z.array(excluded),
  /**
   * People who may not decide in this step, including some that it would not ask, such as its moderator. Unlike an
   * approver's `ineligible`, this holds no seat. Omitted if there are none.
   */
  ineligible: z.optional(z.array(excluded)),
};

/** What outlasts a round. Written by the event that each names. Only `aheadOf` is cleared, on going back to wait. */
const acrossRounds = {
  /** The steps that joined late, after the approval had already reached this step. */
  aheadOf: z.optional(z.array(index)),
  /** Number of reminders sent so far, in all rounds. Omitted if there are none. */
  reminders: optionalNumber,
  /** Time of the last scheduled reminder, in any round. Stored only for a step that keeps waiting. */
  autoRemindedAt: optionalInstant,
  /** The due date that a Jira admin has granted. No later round is due before it. */
  extendedTo: optionalInstant,
  /**
   * Who rejected or requested changes in an earlier round or request, since people last passed the step. It is empty
   * once those rejections have ended. See `deadlines/objections.ts`.
   */
  rejectedBy: z.optional(z.array(person)),
  /**
   * Who did so in another request while this one was open, if the step approves at its deadline. `at` and `sequence`
   * say when `deadlines/spread-rejections.ts` noted it. A new round sets `endedAt` on those that have ended.
   */
  rejectedElsewhere: optionalLazy(() =>
    z.array(z.object({ by: person, at: instant, sequence: anyNumber, endedAt: optionalInstant })),
  ),
};

/**
 * Set on each step that a definition's table has led to. The start writes it, and `core/table/` keeps it up to date while
 * the approval is open. `asks` has the row's approvers, and `name` is the definition's, which gives no value away.
 */
const row = optionalLazy(() =>
  z.object({
    /** The position of the table's step in the definition at the start. Steps that share it count as one. */
    table: index,
    fact: anyText,
    /**
     * The subject's values that the step is asked for. `isUnlisted` means that the table's last row took the value. An
     * empty `name` stands for no value, or one that Baton can't read.
     */
    values: z.array(z.object({ name: anyText, id: optionalText, isUnlisted: optionalTrue })),
    /** Set if a changed value took the row from a later version of the definition than the approval started with. */
    version: optionalNumber,
    /** Set if the step was left out because its values have gone. It then has no `values` or `when`, and asks no one. */
    isRetired: optionalTrue,
  }),
);

/** What a step has in every status. A change of status keeps only the members that `termsOf` lists. */
const commonToSteps = { ...definedStep.shape, asks: approverSource, row, ...people, ...acrossRounds };

/**
 * Set after an edit, until the new round's requests go out at `at`. `since` is the time of the first edit. `only` has
 * the positions of the approvers who get one. Without it, all of them do.
 */
const nextRequest = optionalLazy(() => z.object({ since: instant, at: instant, only: z.optional(z.array(index)) }));

/**
 * What a step also has while it is `open` or `returned`. `toOpenStep` begins these anew in each round, except
 * `reminders`. A lookup then starts the `clock`, and each evaluation sets or clears `deadlock`. A reminder by hand
 * writes `remindedAt` and `remindedBy` together.
 */
const running = {
  /** When the current round began. */
  openedAt: instant,
  clock: z.optional(clock),
  nextRequest,
  deadlock: z.optional(z.object({ reason: deadlockReason, since: instant })),
  /** Time of the last approver lookup, or 0 if one is due at once. */
  staffedAt: instant,
  /** When the next known delegation or absence starts, or the next absence ends. */
  delegatingFrom: optionalInstant,
  /** Who couldn't open the subject at the last routine lookup. That checks few people: see `awaited-access.ts`. */
  withoutAccess: z.optional(z.array(person)),
  reminders: anyNumber,
  /** Time of the last reminder sent by hand. */
  remindedAt: optionalInstant,
  /** Who sent that reminder, and its number among `reminders`. Only in format 2 and earlier, it can be missing. */
  remindedBy: optionalLazy(() => z.object({ id: account, number: anyNumber })),
};

/** An approver has requested changes. Submitting again drops these, and so does undoing that request. */
const returned = {
  returnedAt: instant,
  /** Number of reminders sent to the requester. Omitted if there are none. */
  prompted: optionalNumber,
  /** When to remind the requester. These times fall within the calendar's working hours. */
  promptAt: z.optional(z.array(instant)),
};

/**
 * Written when the step closes, and dropped when it runs again. A step that had opened keeps `openedAt`, `clock`, and
 * `nextRequest`, so that an undo can resume it. A skipped or left-out step has no `because`. `basis` and `noConsent`
 * need it to be `expiry`.
 */
const closed = {
  ...commonToSteps,
  openedAt: optionalInstant,
  closedAt: instant,
  clock: z.optional(clock),
  nextRequest,
  /** The content's digest at the deadline, if the deadline decided the step. */
  basis: optionalText,
  /** The winning option of a vote. */
  winner: z.optional(index),
  because: z.optional(closedBecause),
  noConsent: z.optional(noConsent),
  /**
   * Only with `not-reached`: the positions of the approvers who weren't. Only in format 2 and earlier, it can be
   * missing then too.
   */
  unreached: z.optional(z.array(index)),
  /**
   * Only in format 1 and earlier: set if the step was left out by a condition that neither the record nor the current
   * definition contains.
   */
  isConditionUnknown: optionalTrue,
};

const approved = { ...closed, status: z.literal('approved') };

export const storedStep = z.discriminatedUnion('status', [
  z.object({ ...commonToSteps, status: z.literal('waiting') }),
  /** Reached, and waiting for the approver lookup. */
  z.object({ ...commonToSteps, status: z.literal('resolving'), reachedAt: instant }),
  z.object({ ...commonToSteps, ...running, status: z.literal('open') }),
  z.object({ ...commonToSteps, ...running, status: z.literal('returned'), ...returned }),
  z.object({ ...closed, status: z.enum(['skipped', 'left-out']) }),
  z.object({ ...closed, status: z.enum(['rejected', 'expired']), because: closedBecause }),
  z.discriminatedUnion('because', [
    z.object({ ...approved, because: z.literal('expiry'), basis: anyText }),
    /** Only in format 1 and earlier, `because` can be missing. The deadline may then have approved the step. */
    z.object({ ...approved, because: z.optional(z.enum(['quorum', 'escalation', 'moderator', 'admin'])) }),
  ]),
]);

/** A step that is asked because Baton can't check this field of its condition. */
export const uncheckedStep = () => ({
  step: index,
  part: anyText,
  name: anyText,
  because: z.enum(['missing', 'unreadable', 'not-a-number', 'empty', 'no-such-value', 'unconfirmed']),
});
export type DeadlockReason = z.output<typeof deadlockReason>;

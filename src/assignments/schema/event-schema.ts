import * as z from 'zod/mini';
import { optionalText, optionalTrue } from '../../base/runtime/schema-parts';
import { type Submission, submissionShape } from '../../base/runtime/submission';
import type { DeepReadonly } from '../../base/shared/parse';
import { DEPARTURES, DRIFTS, EXCLUSIONS, OCCASIONS } from '../core/codes';
import { REFUSALS } from '../core/command';
import { escalation, how, refusal, withdrawal } from './assignment-schema';
import { account, change, instant, maybeAccount, why } from './common-schema';
import { deferralEvents } from './deferral-schema';
import { demand } from './routing-schema';
import { authoredReasonShape, cause, search, searchRequest } from './search-schema';

/**
 * The stored form of an assignment's events and pending clicks. Several members sound alike:
 * - `cause`: what began a search, such as `reopened`, or what made a repair necessary.
 * - `why`: what made Baton choose this person, such as the rule's strategy.
 * - `how`: the way in which the person became the holder, such as `accepted`.
 * - `via`: where a person gave the command, such as `slack` or `api`. Baton's own actions have none.
 * - `because`: the code for why something was ended, refused, or escalated.
 * - `reason`: a text that a person wrote.
 */

/** Account, open work items, capacity, and why they were passed over. A tuple, because there can be 200. */
const candidate = z.tuple([account, z.number(), z.number(), z.optional(z.enum(EXCLUSIONS))]);

/** The command sent by a button or a form in Slack. */
export const enteredCommand = z.object({
  type: z.enum(['accept', 'reassign', 'assign', 'take-over', 'hand-over', 'leave-unassigned']),
  by: account,
  round: z.number(),
  to: maybeAccount,
  pool: optionalText,
  reason: optionalText,
  /** The Slack user who becomes `to` once their account has been looked up. */
  other: z.optional(z.object({ team: z.string(), user: z.string() })),
});

/** A command as its assignment stores it. Only a copy of a click on a bundle has the further members. */
const clickCommand = z.object({
  ...enteredCommand.shape,
  /** The bundle whose message was clicked. */
  clickedBundle: optionalText,
  /** The bundle that notifies the new assignee. */
  assigneeBundle: optionalText,
  /** How many of the bundle's work items refused the click at once. */
  leftOut: z.optional(z.number()),
});
export const click = z.object({ ...submissionShape, command: clickCommand });

export const assignmentEvent = z.discriminatedUnion('type', [
  z.object({
    type: z.literal('assignment.requested'),
    cause: z.enum([...cause.options, 'new-round']),
    key: z.string(),
    ...searchRequest,
  }),
  z.object({
    type: z.literal('assignment.resolved'),
    outcome: z.enum(['offered', 'assigned', 'suggested', 'shadow', 'waiting']),
    to: maybeAccount,
    why: z.optional(why),
    isBackup: optionalTrue,
    /** Set under an on-call rule, also if another person or no one was chosen. */
    isOnCall: optionalTrue,
    occasions: z.optional(z.array(z.enum(OCCASIONS))),
    /** The details of the occasion `shift-end`. Only in format 2 and earlier, that occasion lacks them. */
    endedShift: z.optional(z.object({ who: account, at: instant })),
    /** When the offer or suggestion ends. In shadow mode, the next shift, if the work would wait for that. */
    until: z.optional(instant),
    table: z.number(),
    rule: z.number(),
    ruleName: optionalText,
    pool: z.string(),
    poolName: optionalText,
    alsoMatched: demand.shape.alsoMatched,
    skills: demand.shape.skills,
    /** Sorted with the best candidate first. */
    candidates: z.array(candidate),
    /** The declined offers that counted toward the candidates' loads. */
    declines: z.optional(z.array(z.object({ who: account, count: z.number() }))),
    gone: search.shape.gone,
    waited: search.shape.waited,
    change: z.optional(change),
  }),
  /** The work item was matched again after a change, and stays where it is. */
  z.object({ type: z.literal('assignment.rechecked'), change, isNewTable: optionalTrue, isNewRule: optionalTrue }),
  /** Another pool's rule, or an on-call rule of its own pool, matches the work item now, and its holder is told. */
  z.object({
    type: z.literal('assignment.misplaced'),
    to: account,
    pool: z.string(),
    poolName: z.string(),
    change,
    isOwnPool: optionalTrue,
  }),
  /**
   * Work that was assigned manually, before any rule assigned it, now falls under the matching rule. `to` keeps it, and
   * is missing if a person has removed the assignee.
   */
  z.object({ type: z.literal('assignment.adopted'), to: maybeAccount, ruleName: z.string(), poolName: z.string() }),
  ...deferralEvents,
  z.object({ type: z.literal('assignment.accepted'), by: account }),
  /** An offer or suggestion got more time, because Baton was paused. */
  z.object({ type: z.literal('assignment.extended'), until: instant }),
  /** An offer ended, or a holder lost the work item. */
  z.object({
    type: z.literal('assignment.rejected'),
    who: account,
    because: z.enum(['declined', 'timed-out', 'away', 'off-shift', ...DEPARTURES]),
    shiftEndedAt: z.optional(instant),
    /** Only with `timed-out`: the offer didn't reach the person in time, so they didn't miss it. */
    isUndelivered: z.optional(z.literal(true)),
    by: maybeAccount,
    reason: optionalText,
    refusal,
  }),
  /** The holder was changed through Baton, or a person chose the first holder in Baton. */
  z.object({
    type: z.literal('assignment.reassigned'),
    from: maybeAccount,
    to: account,
    how,
    by: maybeAccount,
    ...authoredReasonShape,
  }),
  z.object({
    type: z.literal('assignment.escalated'),
    ...escalation.shape,
    standsInFor: maybeAccount,
    others: z.optional(z.array(account)),
  }),
  /** A person removed the assignee, or ended the search, through Baton. */
  z.object({ type: z.literal('assignment.released'), from: maybeAccount, by: account, reason: optionalText }),
  /** A person changed the assignee in Jira. `changedAt` is set if Baton learned of it late. */
  z.object({
    type: z.literal('assignment.overridden'),
    from: maybeAccount,
    to: maybeAccount,
    by: maybeAccount,
    changedAt: z.optional(instant),
  }),
  z.object({ type: z.literal('assignment.repaired'), cause: z.enum(DRIFTS), key: z.string(), pool: optionalText }),
  /** `formerHolder` is set if another person moved the work item away from a holder whom Baton had chosen. */
  z.object({
    type: z.literal('assignment.withdrawn'),
    because: z.enum([...withdrawal.options, 'changed', 'lead-changed', 'kept']),
    formerHolder: maybeAccount,
  }),
  /** `stopped` means that the work item went back to a to-do status. */
  z.object({
    type: z.enum(['assignment.started', 'assignment.blocked', 'assignment.stopped', 'assignment.closed']),
    by: maybeAccount,
    isDeleted: optionalTrue,
    /** The work item now waits for others, or has come back from waiting. */
    isWaiting: optionalTrue,
    wasWaiting: optionalTrue,
    /** Set once per holder, when work with a time to start has started. */
    isInTime: z.optional(z.boolean()),
  }),
  /** The holder `who` hasn't started in time. `to` is told: first the holder, and later the lead. */
  z.object({ type: z.literal('assignment.reminded'), who: account, to: account }),
  /** The holder is warned of an SLA. With `ruleName`, a lead is told of work that this rule keeps waiting. */
  z.object({ type: z.literal('assignment.warned'), to: account, ruleName: optionalText }),
  /** An unanswered on-call question is repeated, or widened to one more person, who is from `pool`. */
  z.object({ type: z.literal('assignment.paged'), to: account, isFirst: optionalTrue, pool: optionalText }),
  z.object({ type: z.literal('assignment.page-ended'), to: account }),
  /** A click failed its check. The audit entry leaves out `submission`. */
  z.object({
    type: z.literal('assignment.refused'),
    by: account,
    because: z.enum(REFUSALS),
    submission: z.optional(click),
  }),
  /**
   * Jira accepted the assignee, or doesn't let Baton assign. A `refusal` means that `releasedBy` asked to remove the
   * assignee `to`, but Jira refused.
   */
  z.object({
    type: z.enum(['assignment.written', 'assignment.forbidden']),
    to: maybeAccount,
    refusal,
    releasedBy: maybeAccount,
  }),
]);

/** Stored with an event. Each pair holds the values before and after; `table` is the version of the rules. */
export const eventContext = z.object({
  pool: optionalText,
  table: z.optional(z.number()),
  via: optionalText,
  states: z.optional(z.tuple([z.string(), z.string()])),
  holders: z.optional(z.tuple([z.nullable(account), z.nullable(account)])),
  /** When the former holder got the work item. Set if that holder was adopted from Jira, which may leave no event. */
  since: z.optional(instant),
});

export type AssignmentEvent = DeepReadonly<z.output<typeof assignmentEvent>>;
export type EventContext = DeepReadonly<z.output<typeof eventContext>>;
export type ClickCommand = DeepReadonly<z.output<typeof clickCommand>>;
export type AssignmentClick = Submission<ClickCommand>;
export type RankedCandidate = DeepReadonly<z.output<typeof candidate>>;

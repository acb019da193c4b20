import * as z from 'zod/mini';
import { optionalText, optionalTrue } from '../../base/runtime/schema-parts';
import { OBSTACLES } from '../core/codes';
import { account, change, departure, instant, maybeAccount, why } from './common-schema';
import { deferredPhase, waited } from './deferral-schema';
import { demand, routing } from './routing-schema';

/**
 * An assignment's search for a holder. `startSearch` writes `cause`, `since`, and the request, in the phase `due`. The
 * router then chooses the next phase and adds the rest. A declined or missed offer makes the search `due` again.
 */

/** Why no one can be given the work. */
const obstacle = z.enum(OBSTACLES);

/** The end of the last pause for Atlassian's quota that extended `until`. */
const extendedFor = z.optional(instant);

/** When to look again because a shift or an absence begins or ends. */
const checkAt = z.optional(instant);

/** `round` is the sequence of the event that began the phase. It also identifies the phase's message. */
const phase = z.discriminatedUnion('type', [
  /** The router has not processed the search yet. */
  z.object({ type: z.literal('due') }),
  deferredPhase,
  z.object({
    type: z.literal('offered'),
    round: z.number(),
    to: account,
    why,
    at: instant,
    until: instant,
    extendedFor,
    checkAt,
    /** The person was asked as part of the rotation, so their working hours don't matter. */
    isByRota: optionalTrue,
    /** The person is off duty, and keeps the offer only until a colleague can take it. */
    isResting: optionalTrue,
    /** When the person's shift ends or ended, if that is before `until`. */
    shiftEndsAt: z.optional(instant),
    /** A colleague is on duty between the end of that shift and the person's return. */
    mayMove: optionalTrue,
  }),
  z.object({
    type: z.literal('suggested'),
    round: z.number(),
    to: account,
    why,
    /** Only in format 2 and earlier, it is missing. The default precedes every pause. */
    at: z._default(instant, 0),
    until: instant,
    extendedFor,
    checkAt,
  }),
  z.object({
    type: z.literal('waiting'),
    obstacle,
    /** For `lacks-skill`, the missing skills. For `unavailable`, the required ones, if only some members have them. */
    skills: z.optional(z.array(z.string())),
    /** Whether a member is on call. Set only if the search asks no one else in this pool. */
    onCall: z.optional(z.enum(['nobody', 'someone'])),
    retryAt: instant,
    /** When the lead is notified. */
    escalateAt: instant,
    /** When the people who missed their offer are asked again. */
    newRoundAt: z.optional(instant),
  }),
]);

/**
 * Why a search for a holder began. `asked`: routing was requested or resumed, or an offer was passed on. `hand-over`: a
 * person passes held work on. `changed`: another pool's rule matches now. `unattended`: the holder is off duty when the
 * work needs attention. `take-back`: a rule that `takesBack` overrules a choice that was made in Jira. `emptied`:
 * work whose assignee was removed in Jira is for the person on call. `urgent`: any other urgent work that had come to
 * rest without a yes.
 */
export const cause = z.enum([
  'created',
  'reopened',
  'moved',
  'asked',
  'hand-over',
  'holder-gone',
  'take-back',
  'changed',
  'unattended',
  'emptied',
  'urgent',
]);
/** A reason is passed on with the work item, so its author may differ from the actor. */
export const authoredReasonShape = { reason: optionalText, writtenBy: maybeAccount };
/** The person who requested the search and the pool or person they named, or the change that led to it. */
export const searchRequest = {
  by: maybeAccount,
  ...authoredReasonShape,
  pool: optionalText,
  to: maybeAccount,
  change: z.optional(change),
};

/** An on-call offer that has no deadline. `round` is the person's latest message. */
const page = z.object({
  to: account,
  round: z.number(),
  askedAt: instant,
  why,
  pool: z.string(),
  repeatAt: z.optional(instant),
});

/** The repeats of an unanswered on-call question, which was first asked at `since`. `routing` has the rule's own pool. */
const paging = z.object({
  since: instant,
  routing,
  pages: z.array(page),
  /** When one more person is asked. Unset once it is the lead's turn. */
  widenAt: z.optional(instant),
  /** Who that would be, as of the router's last look. It is only shown, and decides nothing. */
  widensTo: maybeAccount,
  /** When the lead is asked again. */
  leadAt: z.optional(instant),
});

/** A person removed the assignee or ended the search. The members from `isInJira` on are for emptied work in `core/waiting/`. */
export const release = z.object({
  at: instant,
  by: maybeAccount,
  wasUnassigned: optionalTrue,
  /** They did so in Jira, not through Baton. */
  isInJira: optionalTrue,
  /** They were the assignee themselves. */
  isByHolder: optionalTrue,
  /** The work had come to be for the person on call, who hadn't taken it over yet. */
  wasForOnCall: optionalTrue,
  /** The work came with its assignee, and no rule was on for it at the router's first look. Cleared once it has one. */
  hadNoRule: optionalTrue,
  /** Baton didn't follow the work item after the removal. The lead's lists show the question, but it isn't sent. */
  isOnlyListed: optionalTrue,
  /** When the lead is asked. The router sets it at its first look. */
  escalateAt: z.optional(instant),
});

/** The search for a new holder. */
export const search = z.object({
  cause,
  since: instant,
  phase,
  ...searchRequest,
  demand: z.optional(demand),
  /** The last "not yet" rule that held the work back, and until when. It helps to explain the choice. */
  waited: z.optional(waited),
  paging: z.optional(paging),
  /** The lead has heard that the work item waits under "not yet", for an approval or for anything else. */
  isApprovalReported: optionalTrue,
  /** The pool that was being asked before a rule deferred the work item. */
  askedIn: z.optional(z.object({ pool: z.string(), isOnCall: optionalTrue })),
  /** The previous holder, who gets the work item back if they can take it. */
  formerHolder: maybeAccount,
  /** Holds `released` as a `take-back` search begins. It is restored if the matching rule doesn't take work back. */
  release: z.optional(release),
  /** The suggested person, if the lead didn't decide in time. From then on, the search makes offers. */
  unconfirmed: maybeAccount,
  /** The people in `asked` whose offer ended without an answer. */
  missed: z.optional(z.array(account)),
  /** When the wait that a new search or rule has interrupted would have reached the lead. Kept until the next choice. */
  leadDueAt: z.optional(instant),
  /** How many times the people in `missed` have been asked again. */
  newRounds: z.optional(z.number()),
  /**
   * People whose offer moved on without counting as missed. They can be asked again, with the time they had left to
   * accept.
   */
  interrupted: z.optional(z.array(z.object({ who: account, minutesLeft: z.number() }))),
  /** `pool` is the rule's fallback pool, and Baton switched to it automatically. */
  isFallback: optionalTrue,
  /** A person chose `pool`. A hand-over to the next person has a `pool` too: the one that the work is in. */
  isPoolChosen: optionalTrue,
  /** People who cannot see the work item in Jira. */
  hiddenFrom: z.optional(z.array(account)),
  /** The holder who left, for the cause `holder-gone`. Kept until the lead has been told who is next. */
  gone: z.optional(z.object({ who: account, because: departure })),
});

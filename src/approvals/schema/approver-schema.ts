import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/ledger/schema-parts';
import { account, decisionKind, index, instant, person, textRef, via } from './common-schema';
import { exclusion as definedExclusion } from './definition-contract';
import { outsideSeat } from './outsider-schema';

/**
 * A step's approvers and their decisions, as they are stored. A `sequence` is the number of one of the approval's
 * events. A lookup finds the people whom the step's definition names now, such as a group's members.
 */

const decision = z.object({
  kind: decisionKind,
  at: instant,
  via,
  sequence: anyNumber,
  /** Whether the audit entry of `sequence` has a comment. The record itself holds no comments. */
  commented: z.boolean(),
  /** Set if the form said that the request's customer can read the comment. */
  isPublic: optionalTrue,
  /** The delegate who decided for the approver. */
  by: z.optional(person),
  /** Indexes of the options voted for. */
  options: z.optional(z.array(index)),
  /** The digest of the content that was decided on, and the page version at that time. */
  basis: anyText,
  version: optionalNumber,
  /** For consent to a work item: the ID of the newest file that was there to be seen, or 0 for none. */
  lastFile: optionalNumber,
  /** Set if a pause has extended the undo window. `extendedFor` is the end of that pause. */
  undo: optionalLazy(() => z.object({ until: instant, extendedFor: instant })),
});
const exclusion = z.enum([...definedExclusion.options, 'inactive']);
/** Why and when an approver gave up their seat, and to whom. */
const departure = optionalLazy(() =>
  z.object({
    reason: z.enum(['reassigned', 'no-longer-named', 'inactive', 'removed']),
    at: instant,
    to: z.optional(person),
  }),
);

/** One seat in a step: who has it, how they got it, and what they decided. */
export const approver = z.object({
  id: person,
  /** How many times this step has asked the approver again, starting at 0. Each round sends a new message. */
  round: anyNumber,
  /** The round in which Baton had to refuse a rejection or a request for changes made for this approver. */
  objectedIn: optionalNumber,
  /** Set if the last decision that a new round cleared was a rejection or a request for changes. */
  hasObjected: optionalTrue,
  /** The content that the approver was asked about, or last decided on. Not set until that content changes. */
  askedAbout: optionalText,
  delegates: z.array(z.object({ id: person, until: instant, enteredBy: z.optional(account) })),
  decision: z.optional(decision),
  /** The last decision that a new round replaced, if it was a rejection or had a comment. `by` is the delegate. */
  earlier: optionalLazy(() => z.object({ ...textRef, by: z.optional(person), kind: z.optional(decisionKind) })),
  /** Only in format 1 records. The front end still receives this field for those records. */
  wasCleared: optionalTrue,
  /** Set when the approver is no longer asked. Their messages still show the outcome. */
  left: departure,
  /** The Jira admin who removed the approver, and why. */
  removal: optionalLazy(() => z.object({ by: account, reason: optionalText })),
  /** The earlier departure of a person who reassigned their seat and was then brought back by an escalation. */
  leftBefore: departure,
  /** The ID of the space whose role, permission or admin granted this seat. Omitted if the seat counts everywhere. */
  space: optionalText,
  /** Set while the seat is for someone who is no longer the reporter. Null if it was given while there was none. */
  formerReporter: z.optional(z.nullable(account)),
  /** The person originally named for this seat, if someone else has it now. */
  inPlaceOf: z.optional(person),
  /** Set if the approver was added later rather than named by the definition, so that a lookup does not remove them. */
  added: z.optional(z.enum(['by-hand', 'escalation'])),
  /**
   * Set if another approver added this one. Their decision is required on top of the quorum and doesn't count toward
   * it.
   */
  onTop: optionalTrue,
  ...outsideSeat,
  /** Set if the approver delegates to an email address that no admin has named in this approval. */
  addressIgnored: optionalTrue,
  /** The person who added the approver, and why. */
  called: z.optional(z.object({ by: account, reason: anyText })),
  /**
   * Set while a manually added approver is not allowed to decide. They keep their seat, so the step cannot pass
   * without it and the seat can be reassigned.
   */
  barred: z.optional(exclusion),
  /**
   * Set if an admin has replaced this person everywhere. If the seat can't be transferred yet, because its step has
   * closed or its decision stands, it is transferred when the step starts over.
   */
  successor: optionalLazy(() => z.object({ to: account, by: account, reason: anyText, at: instant })),
});
/**
 * A person who is not allowed to decide or close the vote, and why. A portal customer is stored as `inactive`, and
 * `isCustomer` lets messages show the real reason.
 */
export const excluded = z.object({ id: person, because: exclusion, isCustomer: optionalTrue });

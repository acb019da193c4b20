import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/runtime/schema-parts';
import { account, decisionKind, index, instant, person, textRef, via } from './common-schema';
import { exclusion as definedExclusion } from './definition-contract';
import { outsideSeat } from './outsider-schema';

/**
 * A step's approvers and their decisions, as they are stored. A `sequence` is the number of one of the approval's
 * events. A lookup finds the people whom the step's definition names now, such as a group's members.
 * `test/legal/step-rules.ts` lists the legal combinations of an approver's members.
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
  /** Set if the seat had `isEditor` at the time. Consent then counts as an abstention, whatever changes later. */
  asEditor: optionalTrue,
  /** Set while the step no longer names the approver, so that the decision can't be undone. Lookups set and clear it. */
  isLocked: optionalTrue,
  /** Set if this request for changes also stops silence in running rounds. See `withoutRequestsThatAllowSilence`. */
  holdsSilence: optionalTrue,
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
/** `reported` and `wrote` are for an author who is only in reserve. See `whom-to-ask/reserve.ts`. */
const exclusion = z.enum([...definedExclusion.options, 'inactive', 'reported', 'wrote']);
/** Why and when an approver gave up their seat, and to whom. */
const departure = optionalLazy(() =>
  z.object({
    reason: z.enum(['reassigned', 'no-longer-named', 'inactive', 'removed']),
    at: instant,
    to: z.optional(person),
    /** Only in format 2 and earlier: the step has kept no seat for this approver, who had edited the page. */
    withSeat: optionalTrue,
  }),
);

/**
 * The request and its answer. A click sets `decision`, or `objectedIn` if it is refused, and an edit sets `askedAbout`.
 * An undo clears `decision`. When the step starts over, `steps/round.ts` clears `decision` and `objectedIn`.
 */
const currentRound = {
  /**
   * Identifies the approver's request: raising it sends a new message. 0 is their first request, also if they join a
   * step that has asked others again. It can skip numbers, so it isn't a count.
   */
  round: anyNumber,
  /** The content that the approver was asked about, or last decided on. Not set until that content changes. */
  askedAbout: optionalText,
  decision: z.optional(decision),
  /** Set to `round` if Baton had to refuse a rejection or a request for changes made for this approver. */
  objectedIn: optionalNumber,
  /** When that was. `by` is the delegate who tried. Only in format 2 and earlier, `objectedIn` can come without it. */
  attempt: optionalLazy(() => z.object({ at: instant, by: z.optional(person) })),
};

/** What remains of a decision that a new round cleared. It stays beside a new `decision`, until that is cleared too. */
const earlierRounds = {
  /** Set if the last decision that a new round cleared was a rejection or a request for changes. */
  hasObjected: optionalTrue,
  /**
   * The last decision that a new round replaced, if it was an objection or had a comment. `by` is the delegate. Only a
   * request for changes keeps its `basis`.
   */
  earlier: optionalLazy(() =>
    z.object({ ...textRef, by: z.optional(person), kind: z.optional(decisionKind), basis: optionalText }),
  ),
};

/**
 * How the person got the seat. Written when it is given, and anew if a person who has left is given another. A seat
 * that was given by hand has `called`, which `onTop` and `inPlaceOf` need. Lookups also set `space`, and
 * `commands/sync-reporter.ts` sets and clears `formerReporter`.
 */
const origin = {
  /**
   * Set if the definition doesn't name the approver, so that a lookup doesn't remove them. `by-hand`: a person added
   * them, or passed a seat to them. `escalation`: they can decide the step alone, and leave when the round ends.
   */
  added: z.optional(z.enum(['by-hand', 'escalation'])),
  /** The person who added the approver, and why. */
  called: z.optional(z.object({ by: account, reason: anyText })),
  /**
   * Set if another approver added this one. Their decision is required on top of the quorum and doesn't count toward
   * it.
   */
  onTop: optionalTrue,
  /** The person originally named for this seat, if someone else has it now. */
  inPlaceOf: z.optional(person),
  /** The ID of the space whose role, permission or admin granted this seat. Omitted if the seat counts everywhere. */
  space: optionalText,
  /** Set while the seat is for someone who is no longer the reporter. Null if it was given while there was none. */
  formerReporter: z.optional(z.nullable(account)),
  /** Set if the seat is from a row of a table that no longer applies. It is kept only for its objection. */
  isForFormerRow: optionalTrue,
};

/** What lookups found. `steps/merge-approvers.ts` writes these while the step is open. */
const lookedUp = {
  /** Who may decide for the approver. Former delegates stay listed, with an `until` in the past. */
  delegates: z.array(
    z.object({ id: person, until: instant, enteredBy: z.optional(account), timeZone: z.optional(z.string()) }),
  ),
  /**
   * Set once a lookup has found a delegation to an email address that no admin has named in this approval. It only
   * prompts a notice, which is sent once, so it never needs clearing.
   */
  addressIgnored: optionalTrue,
  /**
   * Set while an approver who was added by hand may not decide. They keep their seat, so the step can't pass without
   * it, and it can be reassigned. It blocks their decision, so the first lookup that finds them eligible clears it.
   */
  ineligible: z.optional(exclusion),
  /** Set while the approver has edited the page, and is asked only so that they can object. */
  isEditor: optionalTrue,
  /** Set if only the step's `instead` names the approver. See `whom-to-ask/instead.ts`. */
  isInstead: optionalTrue,
  /**
   * The `toldAt` of the approver's latest reported absence that has ended, so that its notice can say who is back.
   * `commands/sync-people.ts` sets it, and it never needs clearing.
   */
  backFrom: z.optional(instant),
};

/**
 * How the seat is given up. The entry stays, with `left` and without a `decision`. A lookup that finds the person again
 * clears `left`, unless they were reassigned or removed. `left.to` goes with the reason `reassigned`, and `removal`
 * with `removed`. `leftBefore` becomes `left` again when the escalation's round ends.
 */
const leaving = {
  /** Set when the approver is no longer asked. Their messages still show the outcome. */
  left: departure,
  /** The Jira admin who removed the approver, and why. */
  removal: optionalLazy(() => z.object({ by: account, reason: optionalText })),
  /** The earlier departure of a person who reassigned their seat and was then brought back by an escalation. */
  leftBefore: departure,
  /**
   * Set if an admin has replaced this person everywhere. If the seat can't be transferred yet, because its step has
   * closed or its decision stands, it is transferred when the step starts over.
   */
  successor: optionalLazy(() => z.object({ to: account, by: account, reason: anyText, at: instant })),
};

/** One seat in a step: who has it, how they got it, and what they decided. */
export const approver = z.object({
  id: person,
  ...currentRound,
  ...earlierRounds,
  ...origin,
  ...lookedUp,
  ...outsideSeat,
  ...leaving,
});
/**
 * A person who is not allowed to decide or close the vote, and why. A portal customer is stored as `inactive`, and
 * `isCustomer` lets messages show the real reason. `isVoter` marks an inactive moderator whom the step also asks to vote.
 */
export const excluded = z.object({ id: person, because: exclusion, isCustomer: optionalTrue, isVoter: optionalTrue });

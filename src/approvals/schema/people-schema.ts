import * as z from 'zod/mini';
import { anyNumber, anyText, optionalLazy, optionalNumber, optionalTrue } from '../../base/runtime/schema-parts';
import { account, index, instant, optionalInstant, person, textRef } from './common-schema';

/** What an approval stores about people, apart from their seats. `approval-schema.ts` puts the groups together. */

const question = z.lazy(() =>
  z.object({
    step: index,
    by: person,
    ...textRef,
    /** Set if the form said that the request's customer can read the question. */
    isPublic: optionalTrue,
    /** Set if a colleague asked in Slack or the panel, and not a person from outside behind their link. */
    isInternal: optionalTrue,
    /** When the definition's owner is told that the customer hasn't answered, and whether that has happened. */
    promptAt: optionalInstant,
    isPrompted: optionalTrue,
    /** When a new round cleared the decision that had made an answer needless. Never cleared, and excludes `answer`. */
    endedAt: optionalInstant,
    answer: z.optional(z.object({ ...textRef, by: account })),
  }),
);

/** Who asks for approval. Set at the start. Replacing a pending approval's requester writes all three. */
export const requesters = {
  requester: account,
  /** Requesters who were replaced, in this approval or its predecessor, and editors who count as requesters. */
  formerRequesters: z.optional(z.array(account)),
  /** When the requester took another one's place. */
  requesterSince: optionalInstant,
};

/**
 * Copies of facts about people. Reads of the subject refresh `reporter`, `authors`, and `pageOwner`.
 * `commands/sync-people.ts` sets and clears the rest after a lookup. Replacing the requester clears `ownerStandsIn` and
 * `requesterCheck`.
 */
export const checkedPeople = {
  /** The reporter at the last read while pending, or null for none. Only if the definition is for the portal. */
  reporter: z.optional(z.nullable(account)),
  /**
   * Who wrote the subject: see `whom-to-ask/authors.ts`. Set at the start, if a step excludes the requester.
   * Only in format 2 and earlier, it can be missing then too, so that steps hold neither authors nor the approvers of
   * other steps in reserve.
   */
  authors: optionalLazy(() => z.array(account)),
  /** `since` is when Baton first saw this person as the owner. */
  pageOwner: optionalLazy(() => z.object({ id: account, since: instant })),
  /** Set if the requester of a portal request couldn't open the work item at the last check. */
  ownerStandsIn: optionalTrue,
  /** The last check of the people whose turn it was. Each check replaces it as a whole. */
  requesterCheck: optionalLazy(() =>
    z.object({
      at: instant,
      /** Set while an open approval can't go on, because its requester is deactivated. */
      goneSince: optionalInstant,
      /**
       * Each turn's people, up to the first who can act. `backAt` is when an obstacle was found to have ended.
       * Only in format 2 and earlier, the list can be missing.
       */
      people: z.optional(
        z.array(
          z.object({ id: account, obstacle: z.optional(z.enum(['inactive', 'no-access'])), backAt: optionalInstant }),
        ),
      ),
      /** Set if a turn had no one who could act: the definition's owner, or else the site's contacts. */
      standIns: z.optional(z.array(account)),
    }),
  ),
  /** The people who were away at their last lookup. `toldAt` is when the requester was told. `timeZone` is the absence's. */
  away: optionalLazy(() =>
    z.array(
      z.object({
        id: person,
        since: instant,
        until: instant,
        toldAt: optionalInstant,
        timeZone: z.optional(z.string()),
      }),
    ),
  ),
};

/** What the requester entered. Set at the start, and carried over by their restart. `due` and `chosen` can change. */
export const enteredWithRequest = {
  /**
   * The requester's note. Erasure finds texts by `by` and `comment`. `version` is the page version when the note was
   * written. `carriedFrom` is set by a restart or renewal, to the start of the request that the note came with.
   */
  note: optionalLazy(() =>
    z.object({ by: account, comment: anyText, version: optionalNumber, carriedFrom: optionalInstant }),
  ),
  /** The people chosen by the requester, for each step that needs them. */
  chosen: optionalLazy(() => z.array(z.object({ step: index, people: z.array(account) }))),
  /** A due date that was chosen at the start. It replaces the steps' deadlines, and they keep waiting after it. */
  due: optionalLazy(() => z.object({ at: instant, timeZone: anyText })),
};

/**
 * What people did after the start, apart from deciding. Each is written by that person's action, and stays after the
 * outcome. Asking again drops the `replies` of steps that have a decision. `cancellation` needs the status `cancelled`.
 */
export const enteredLater = {
  /**
   * The notes entered with "Submit again", at most one per step. `answers` is the sequence of the request for changes,
   * if the form said that its author reads the note even from outside.
   */
  replies: optionalLazy(() =>
    z.array(z.object({ step: index, by: account, ...textRef, inPortal: optionalTrue, answers: z.optional(anyNumber) })),
  ),
  /** Questions that approvers have asked the requester. */
  questions: z.optional(z.array(question)),
  /** In steps that approve at their deadline: the latest request whose link each external approver has opened. */
  openedLinks: optionalLazy(() => z.array(z.object({ step: index, by: person, round: anyNumber, at: instant }))),
  /** Set if the person who cancelled or restarted this approval gave a reason. */
  cancellation: optionalLazy(() => z.object({ by: account, reason: anyText })),
};

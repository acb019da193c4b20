import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/runtime/schema-parts';
import { account, approvalRef, decisionKind, instant, optionalInstant, person, textRef } from './common-schema';

/**
 * An approval's listing notes how it relates to the subject's other approvals, so that lists and messages needn't read
 * those. `core/verdict/series.ts` computes it, and `store/marks.ts` writes it. An approval is overruled if the
 * rejection of another one keeps it from counting.
 */

export const listing = optionalLazy(() =>
  z.object({
    /** The approval that lists show instead of this one: the next newer one that counts, or an older rejection. */
    replacedBy: z.optional(approvalRef),
    /**
     * Why the verdict doesn't come from this open or approved approval. Omitted while it still holds alongside its
     * renewal.
     */
    setAside: z.optional(z.enum(['overruled', 'replaced'])),
    /** How many approvals would be overruled if this open approval were rejected, and the newest of them. */
    ends: z.optional(z.object({ count: anyNumber, id: approvalRef, startedAt: instant })),
    /**
     * The newest approved approval that this one has replaced. `hasEnded` (the series' verdict no longer holds) and
     * `version` (the approved page version) are set only while this one is open.
     */
    earlier: z.optional(
      z.object({ id: approvalRef, validUntil: optionalInstant, hasEnded: optionalTrue, version: optionalNumber }),
    ),
    /** The renewal or restart that is open, or not final yet, while the verdict still comes from this approval. */
    renewal: z.optional(approvalRef),
    /**
     * Set on such a renewal, and on one that ended unanswered: the approval that it leaves the verdict to. `state` is
     * that verdict, or `replaced` once it comes from another approval.
     */
    renews: z.optional(
      z.object({
        id: approvalRef,
        validUntil: optionalInstant,
        state: z.enum(['approved', 'outdated', 'lapsed', 'replaced']),
      }),
    ),
    /**
     * Set on a closed approval that has no part in its subject's state: a direct request beside a definition, or an
     * archived definition's approval beside any other.
     */
    isBesideDefinition: optionalTrue,
    /** Set if this approval is valid for a limited time, and a newer one is approved and final. */
    isRenewed: optionalTrue,
    /** Set if a newer approval, other than a renewal, was started after this one expired or lapsed. */
    isRequestedAgain: optionalTrue,
    /** Set if this approval's content has changed, and a newer one is approved and final. */
    isRetired: optionalTrue,
    /** The last request after this approval of a page, if none of them is open or approved. */
    failed: z.optional(z.object({ id: approvalRef, closedAt: instant, digest: anyText, requester: account })),
    /** Set on a failed request after an edit, once the page needs nothing more from its editors. */
    isFollowedUp: optionalTrue,
    /**
     * Set when a change of this listing has ended someone's turn, or brought one back. `ended` is also set when it
     * ends an outcome's action or brings it back. It is cleared once the update of the notices has been requested.
     */
    turnChange: z.optional(z.enum(['ended', 'back'])),
    /** Set when this approved approval became overruled, or stopped being so, until an event has reported that. */
    hasOverrulingChanged: optionalTrue,
    /** The approvals among the baselines that no longer count. */
    voidBaselines: z.optional(z.array(approvalRef)),
    /**
     * The objections in the latest request that had failed since the last approval. An approved or expired approval
     * keeps them, for its outcome.
     */
    rejected: z.optional(
      z.object({
        id: approvalRef,
        decisions: z.array(z.object({ ...textRef, by: person, kind: decisionKind, version: optionalNumber })),
        /** The number of rejections before those. */
        others: anyNumber,
        /** Further people who objected, in the failed requests before that one. */
        before: z.optional(z.array(z.object({ by: person, kind: decisionKind, at: instant, version: optionalNumber }))),
      }),
    ),
    /** While this approval is open: who was asked from outside in the one that it follows, and in `rejected` and `ends`. */
    askedFromOutside: z.optional(z.array(z.object({ id: approvalRef, people: z.array(person) }))),
    /**
     * The key and ID of the subject's present space, if it has moved. Not used for pending and approved approvals,
     * which keep their own `subject` up to date.
     */
    movedTo: optionalText,
    movedToId: optionalText,
    /** The latest page version that a list compared and found to have no effect on the approval. */
    comparedVersion: optionalNumber,
    /** A later page version in which a list found the approved text. */
    sameTextIn: optionalNumber,
  }),
);

import * as z from 'zod/mini';
import { anyNumber, anyText, optionalLazy, optionalNumber, optionalTrue } from '../../base/runtime/schema-parts';
import { account, instant, optionalInstant } from './common-schema';
import { renewalFault } from './outcome-schema';

/** What an approval stores about its subject's editors. `approval-schema.ts` puts the groups together. */

/** `isMember` is set for an active member of Confluence. Apps and guests can edit too. */
const editor = { id: account, isMember: optionalTrue };
/** The edits after the approval. Those of a page make it someone's turn to get it approved again. */
const edited = optionalLazy(() =>
  z.object({
    /** When the turn about these edits began. */
    since: instant,
    /** If that was after a later request had failed, the time at which that request closed. */
    after: optionalInstant,
    /** The last editor comes last. `since` is their first edit in this turn, if they have made one. */
    by: z.array(z.object({ ...editor, since: optionalInstant })),
    /** Set if `by` lacks someone. */
    isIncomplete: optionalTrue,
    /** When Baton asks the approvers again, or why it couldn't. */
    renewAt: optionalInstant,
    notRenewed: z.optional(
      z.object({
        because: z.enum([
          ...renewalFault.options,
          'no-member',
          'editors-unknown',
          'too-many-editors',
          'switched-off',
          'request-open',
          'no-approver-left',
        ]),
        at: instant,
      }),
    ),
  }),
);

/**
 * Who edited the subject. `editors/editors.ts` adds each read's authors to `editors` while the approval is pending, and to
 * `edited` while it is approved, so an approved approval can have both. `editors` loses no one.
 *
 * Restoring the approved text clears `edited`, unless a later request has failed and counts instead. So `edited` can be
 * set without `changed`. An undo moves its people to `editors`.
 */
export const pageEditors = {
  /**
   * Who edited the subject between its last approval (or its series' first request, if it has none) and the outcome.
   * The latest editor comes last. A work item has editors only if a step excludes them.
   */
  editors: optionalLazy(() => z.array(z.object(editor))),
  /**
   * If the page was never approved, who wrote the version that its series first requested.
   * Only in format 2 and earlier, it can also have the editors of the earlier requests. Set at the start, and only if a
   * step excludes editors. If the approved content is requested again, and the latest version changed nothing, this has
   * the author of the last one that did.
   */
  earlierEditors: optionalLazy(() => z.array(account)),
  /**
   * Set by a restart: those whom an edit had made requesters of the restarted approval. If they still are, they keep
   * their say, even though that edit may since have been approved or undone.
   */
  formerEditors: optionalLazy(() => z.array(account)),
  /** Set if `editors` or `earlierEditors` lacks someone. */
  hasUnknownEditors: optionalTrue,
  /** The edits since this approval was approved. */
  edited,
  /** The page version, or the time in a work item's changelog, up to which `editors` and `edited` have the authors. */
  authorsKnownTo: optionalNumber,
  /**
   * The last version whose authors were read, with its content at that time. `isUnchanged` means that it made no one an
   * editor. Deleting a version clears this.
   */
  lastReadVersion: optionalLazy(() => z.object({ number: anyNumber, digest: anyText, isUnchanged: optionalTrue })),
  /**
   * The editors who came to count as requesters without having asked. One who does ask leaves this list. `voucher` was
   * the requester before their edit. Vouching takes them out of `formerRequesters`, and `isVouched` keeps them out until
   * the content changes. A restart carries the list over.
   */
  passiveEditors: optionalLazy(() =>
    z.array(z.object({ id: account, voucher: z.optional(account), isVouched: optionalTrue })),
  ),
};

/**
 * For a page that was approved before. The start takes these from the series, and an edit while the approval is pending
 * can add the last two. None is cleared.
 *
 * A person's own request can have `afterEdit` alone, and a later request inherits `firstRequester` even if it isn't
 * about an edit.
 */
export const afterEarlierApproval = {
  /** The page version that was last approved, if edits outdate that approval. */
  approvedBefore: optionalNumber,
  /** Set if a version was deleted before the start, so that the approved version may have another number now. */
  isApprovedRenumbered: optionalTrue,
  /** Set if this request is about edits of an approved page. It is a `renewal` if those edits started it. */
  afterEdit: z.optional(z.enum(['renewal', 'request'])),
  /** Set once an edit has led to an approval in this series: the requester before that. */
  firstRequester: z.optional(account),
};

import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/runtime/schema-parts';
import { toDefinitionId } from '../../base/shared/brand';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { ARCHIVES } from '../../site/subjects/core/archives';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import { fieldValues, watchPolicy } from './change-schema';
import { account, approvalRef, instant, optionalInstant, person } from './common-schema';
import { comparedContent, filesAndFields, standing } from './content-schema';
import { definedTerms, owningSpace } from './definition-contract';
import { afterEarlierApproval, pageEditors } from './editing-schema';
import { listing } from './listing-schema';
import { afterOutcome, closing, limitedValidity, REQUEST_OBSTACLES } from './outcome-schema';
import { addressOwners, sharing } from './outsider-schema';
import { checkedPeople, enteredLater, enteredWithRequest, requesters } from './people-schema';
import { quoteSources } from './quote-schema';
import { storedStep } from './step-schema';

/**
 * An approval as it is stored, and the source of the type `Approval`. Start with `approval` at the end. The record is
 * flat, and its members are declared in groups that share a life cycle. `test/legal/approval-rules.ts` lists the
 * legal combinations. Only tests check them, so that no stored row is refused.
 *
 * A new member is required, and `store/upgrade.ts` fills it in for stored rows. A `sequence` is the number of one of
 * the approval's events, and a digest is a hash of the subject's content. A read fetches the subject from Jira or
 * Confluence. `optionalLazy` builds a schema at its first use, to speed up cold starts.
 */

export const outcome = z.enum(['approved', 'rejected', 'expired', 'cancelled']);

/** A person, or Baton itself. */
export const actor = z.union([
  z.object({ type: z.literal('account'), accountId: account }),
  z.object({ type: z.literal('system') }),
]);

/** Copied at the start. Reads refresh `subject`, and Replace everywhere can change the definition's owner. */
const identity = {
  id: approvalRef,
  definition: z.object({
    id: z.pipe(anyText, z.transform(toDefinitionId)),
    version: anyNumber,
    name: anyText.check(z.overwrite<string>(normalizeUnicode)),
    owner: account,
    space: owningSpace,
  }),
  terms: z.extend(definedTerms, { changes: z.prefault(watchPolicy, {}) }),
  subject: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: anyText,
    key: anyText,
    title: anyText,
    url: anyText,
    /** The key of its space. */
    container: anyText,
    containerId: optionalText,
    containerName: optionalText,
  }),
};

/**
 * How the approval began. Written by `start`, and never cleared. `restart`, `line`, `objectors`, and
 * `wasRequestedByHand` come from a predecessor, so they need `follows`. `runBy` needs `automatic`.
 */
const origin = {
  startedAt: instant,
  /** Whether a change to the subject or a renewal started the approval, rather than a person. */
  automatic: z.optional(z.boolean()),
  /** The admin whose run over a space's existing pages started the approval, or the one that it renews. */
  runBy: z.optional(account),
  /** Set if the terms have a rule, and an automation rule or a script asked in the requester's name. */
  isScripted: optionalTrue,
  /** Set on the renewal of an approval that a person had requested. */
  wasRequestedByHand: optionalTrue,
  /** The approval that this one renews or restarts. */
  follows: z.optional(approvalRef),
  /** Who restarted the approval that this one follows, and why. */
  restart: optionalLazy(() => z.object({ by: account, reason: optionalText })),
  /**
   * The ID of a direct request's series, which is the ID of the first request in it. That request has no `line`, and
   * neither has an approval from a definition, whose series goes by the definition's ID.
   */
  line: optionalText,
  /** The people who objected before this direct request was restarted. The requester can't remove or replace them. */
  objectors: z.optional(z.array(person)),
};

/**
 * The subject's condition, and when to read it.
 * - `commands/sync-subject.ts` sets and clears `unreadable`, `subjectClosedAt`, and `subjectArchive`, which needs
 *   `subjectClosedAt`. It also clears `startedClosed`, which occurs together with `subjectClosedAt` only in an archive.
 * - `subjectDeleted` lasts until the subject can be read again. An undo before that cancels the approval.
 * - The start sets `onlySpace` and `sharing`, and reads update `sharing`.
 * - `routineAfter` is never cleared. It has no effect once it has passed.
 */
const subjectCondition = {
  /** Set while Baton can't read the subject, which may be restricted or deleted. */
  unreadable: z.optional(z.object({ since: instant, checkedAt: instant })),
  /** The subject was deleted after the approval had closed. */
  subjectDeleted: optionalTrue,
  /** Set if the subject has been done ever since the start. This does not pause the approval. */
  startedClosed: optionalTrue,
  /** When Baton saw that the subject was archived, or done after the start. Kept up to date until the outcome is final. */
  subjectClosedAt: optionalInstant,
  /** Set if that is because of an archive, as it always is for a page. */
  subjectArchive: z.optional(z.enum(ARCHIVES)),
  /** The space's ID, if the definition applies to only one space. */
  onlySpace: optionalText,
  sharing,
  /** Routine lookups and reads aren't due before this time, because Atlassian's quota was nearly used up. */
  routineAfter: optionalInstant,
};

/**
 * Whether anyone can be asked to act. Only a closed approval can be suspended. The read that finds the cause gone clears
 * `isSuspended` and sets `resumedAt`. An undo clears `isSuspended` too, but nothing clears `resumedAt`.
 */
const turnObstacles = {
  /** Set while edits and lost access are no one's turn, because the subject or the definition is archived or deleted. */
  isSuspended: optionalTrue,
  /** When the approval last stopped being suspended. */
  resumedAt: optionalInstant,
  /**
   * Why a new request in place of this one would be refused. It is set or cleared by each read of the subject, by
   * archiving or restoring the definition, by the switch of direct requests, and by `recheckStart`.
   */
  startObstacle: optionalLazy(() => z.enum([...REQUEST_OBSTACLES, 'direct-off', 'unfit-approver'])),
};

/** What messages and views need to remember. Each is written by the command that causes the fact it records. */
const forMessages = {
  /** The first sequence whose messages show the latest title and changes. Omitted if nothing has changed. */
  changedFrom: optionalNumber,
  /**
   * The last edit that was announced. `sequence` is its event: 0 if that is unknown, and missing if no one was told.
   * `from` identifies the content before the edit. `approvers` are those whose edits the requester has been told of.
   */
  editNews: optionalLazy(() =>
    z.object({ at: instant, sequence: optionalNumber, from: optionalText, approvers: z.optional(z.array(account)) }),
  ),
  /**
   * The sequence of the last click that was refused for lack of access. For older messages, the reader's access is
   * checked again.
   */
  lastDenial: optionalNumber,
  /**
   * Priority, type, status and assignee at the last read while pending, for message templates. `shownFrom` is the first
   * sequence whose messages can show these values, and is missing for the initial ones.
   */
  display: optionalLazy(() => z.object({ values: fieldValues, shownFrom: optionalNumber })),
  /** The project or space in which the approval started. Set only while the subject is in a different one. */
  movedFrom: optionalText,
  /** The subject's name at the final outcome, if that has changed since. Readers from outside learn no later one. */
  nameAtClose: optionalLazy(() => z.object({ key: z.string(), title: z.string() })),
  /** The page's title when the requester asked, which they may be shown even after the page is gone. */
  requestedTitle: optionalText,
  /** The last time limit for an undo that passed while the approval was open. Only messages depend on it. */
  undoEndedAt: optionalInstant,
  /** The sequence at which an undo last reopened the approval. The outcomes before it were undone. */
  reopenedIn: optionalNumber,
  /** Who undid their decision then. Only in format 2 and earlier, `reopenedIn` can come without it. */
  reopenedBy: z.optional(person),
};

/**
 * Set by `rule/approve-by-rule.ts` as it closes the approval, and never cleared. Such an approval is approved and final,
 * has no decisions, and ignores edits. Once its rule isn't met, all of its steps are `missingSteps`.
 */
const approvedByRule = { byRule: optionalTrue };

/** What an approval has whether it is pending or closed. */
const commonToApprovals = {
  ...approvedByRule,
  ...identity,
  ...origin,
  ...requesters,
  ...checkedPeople,
  ...enteredWithRequest,
  ...enteredLater,
  ...comparedContent,
  ...filesAndFields,
  ...standing,
  ...pageEditors,
  ...afterEarlierApproval,
  ...subjectCondition,
  ...turnObstacles,
  ...quoteSources,
  ...forMessages,
  /** Only in format 2 and earlier: whose an address was before. */
  addressOwners,
  /** Notes for the lists of approvals. No decision depends on them. */
  listing,
  steps: z.array(storedStep),
};
export const approval = z.discriminatedUnion('status', [
  z.object({ ...commonToApprovals, status: z.literal('pending') }),
  z.object({ ...commonToApprovals, status: outcome, ...closing, ...limitedValidity, ...afterOutcome }),
]);

export type Approval = DeepReadonly<z.output<typeof approval>>;
export type ApprovalActor = DeepReadonly<z.output<typeof actor>>;
export type CancelReason = NonNullable<z.output<typeof closing.cancelled>>;

import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/ledger/schema-parts';
import { toAccountId, toApprovalId, toDefinitionId, toPersonId } from '../../base/shared/brand';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import { NAMING_PROBLEMS } from '../core/steps/naming-problems';
import { baselines, change, fieldValues } from './change-schema';
import { exclusion as definedExclusion, definedStep, definedTerms, onExpiry, owningSpace } from './definition-contract';
import { fileList, fingerprint } from './fingerprint-schema';
import { addressOwners, namedPerson, outsideSeat, sharing } from './outsider-schema';
import { quoteSources } from './quote-schema';
import { DECISION_KINDS } from './submission-schema';

/** An approval as it is stored. Its events share many of these parts. */
export const account = z.pipe(anyText, z.transform(toAccountId));
export const person = z.pipe(anyText, z.transform(toPersonId));
/** Only in entries of format 1, which removed a decision that failed its check. */
export const revokedBecause = z.enum(['no-longer-named', 'inactive', 'no-access']);
export const instant = z.number();
const optionalInstant = z.optional(instant);
export const index = anyNumber;

export const decisionKind = z.enum(DECISION_KINDS);
export const via = z.enum(['slack', 'jira', 'confluence', 'email', 'api']);
export const outcome = z.enum(['approved', 'rejected', 'expired', 'cancelled']);
/** A step is `left-out` if its condition is false, and `skipped` if the approval closed before the step did. */
export const closedStatus = z.enum(['approved', 'rejected', 'skipped', 'left-out', 'expired']);
/** Why a step closed. `moderator` and `admin` mean that a person closed a vote manually. */
export const closedBecause = z.enum(['quorum', 'escalation', 'expiry', 'moderator', 'admin']);
/** Why a step expired although it is set to approve at its deadline. */
export const noConsent = z.enum([
  'not-reached',
  'too-little-time',
  'objection',
  'outdated',
  'subject-closed',
  'unreadable',
  'stuck',
]);
/** Why a step can neither pass nor fail. */
export const deadlockReason = z.enum([
  'nobody-to-ask',
  'nobody-active',
  'too-many-people',
  /** Jira does not let Baton see who the approvers are. */
  'group-hidden',
  'role-hidden',
  'too-many-permissions',
  ...NAMING_PROBLEMS,
  'quorum-out-of-reach',
  'tie',
  /** The moderator's account is inactive, or the moderator is not allowed to break the tie. */
  'no-moderator',
]);

/** A person, or Baton itself. */
export const actor = z.union([
  z.object({ type: z.literal('account'), accountId: account }),
  z.object({ type: z.literal('system') }),
]);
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
/** The text is stored in the audit entry with this `sequence`. */
const written = { at: instant, sequence: anyNumber };
const exclusion = z.enum([...definedExclusion.options, 'inactive']);
const departure = optionalLazy(() =>
  z.object({
    reason: z.enum(['reassigned', 'no-longer-named', 'inactive', 'removed']),
    at: instant,
    to: z.optional(person),
  }),
);

const approver = z.object({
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
  earlier: optionalLazy(() => z.object({ ...written, by: z.optional(person), kind: z.optional(decisionKind) })),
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
/** Each list is in ascending order and has a counter of the entries already handled. */
const clock = z.object({
  dueAt: instant,
  onExpiry,
  remindAt: z.array(instant),
  reminded: anyNumber,
  escalations: z.array(z.object({ at: instant, to: account })),
  escalated: anyNumber,
  /** The end of the last pause that extended the deadline. */
  extendedFor: optionalInstant,
  /**
   * The periods when no one could decide, for a step that approves at its deadline. `isStop` means that the clock was
   * stopped too.
   */
  gaps: optionalLazy(() => z.array(z.object({ from: instant, until: instant, isStop: optionalTrue }))),
  /**
   * Set once a step that keeps waiting has passed its deadline. `nextAt` is the earliest time for the next reminder or
   * the notice to the requester, and is missing after that notice.
   */
  overdue: optionalLazy(() => z.object({ reminded: anyNumber, nextAt: optionalInstant })),
});

const stepTerms = {
  ...definedStep.shape,
  /** The steps that joined late, after the approval had already reached this step. */
  aheadOf: z.optional(z.array(index)),
  approvers: z.array(approver),
  named: namedPerson,
  /**
   * The minimum number of approvers that the quorum is based on: the number when the step opened, or more if people
   * have since been added to the approver field. Missing in older records.
   */
  places: optionalNumber,
  excluded: z.array(excluded),
  /** Everyone who is not allowed to decide in this step, even if it would not ask them. Omitted if there are none. */
  barred: z.optional(z.array(excluded)),
  /** Number of reminders sent so far, in all rounds. Omitted if there are none. */
  reminders: optionalNumber,
  /** Time of the last scheduled reminder, in any round. Stored only for a step that keeps waiting. */
  autoRemindedAt: optionalInstant,
  /** The due date that a Jira admin has granted. No later round is due before it. */
  extendedTo: optionalInstant,
};
/**
 * Set after an edit, until the new round's requests go out at `at`. `since` is the time of the first edit. `only` has
 * the positions of the approvers who get one. Without it, all of them do.
 */
const nextRequest = optionalLazy(() => z.object({ since: instant, at: instant, only: z.optional(z.array(index)) }));

const running = {
  /** When the current round began. */
  openedAt: instant,
  clock: z.optional(clock),
  nextRequest,
  deadlock: z.optional(z.object({ reason: deadlockReason, since: instant })),
  /** Time of the last approver lookup; 0 for never. */
  staffedAt: instant,
  /** When the next known delegation or absence starts, or the next absence ends. */
  delegatingFrom: optionalInstant,
  reminders: anyNumber,
  /** Time of the last reminder sent by hand. */
  remindedAt: optionalInstant,
};
const step = z.discriminatedUnion('status', [
  z.object({ ...stepTerms, status: z.literal('waiting') }),
  /** Reached, and waiting for the approver lookup. */
  z.object({ ...stepTerms, status: z.literal('resolving'), reachedAt: instant }),
  z.object({ ...stepTerms, ...running, status: z.literal('open') }),
  /** An approver requested changes, and the requester has to resubmit. */
  z.object({
    ...stepTerms,
    ...running,
    status: z.literal('returned'),
    returnedAt: instant,
    /** Number of reminders sent to the requester. Omitted if there are none. */
    prompted: optionalNumber,
    /** When to remind the requester. These times fall within the calendar's working hours. */
    promptAt: z.optional(z.array(instant)),
  }),
  z.object({
    ...stepTerms,
    status: closedStatus,
    openedAt: optionalInstant,
    closedAt: instant,
    clock: z.optional(clock),
    nextRequest,
    /** The content's digest at the deadline, if the deadline decided the step. Missing in older records. */
    basis: optionalText,
    /** The winning option of a vote. */
    winner: z.optional(index),
    /** Omitted if the step never ran, and in older records. */
    because: z.optional(closedBecause),
    noConsent: z.optional(noConsent),
    /** Set if the step was left out by a condition that neither the record nor the current definition contains. */
    isConditionUnknown: optionalTrue,
  }),
]);

/** A step that is asked because Baton can't check this field of its condition. */
export const uncheckedStep = () => ({
  step: index,
  part: anyText,
  name: anyText,
  because: z.enum(['missing', 'unreadable', 'not-a-number']),
});
const texts = z.array(anyText);
const fields = optionalLazy(() =>
  z.object({
    atStart: fieldValues,
    /** For a record created without fields, the first sequence whose messages show the fields. */
    shownFrom: optionalNumber,
    /** Set while the values differ from the initial ones. `sequence` identifies the latest change. */
    changed: z.optional(z.object({ sequence: anyNumber, values: fieldValues })),
    /** The values when approvers were last asked again, and their changes since the round before. */
    round: z.optional(z.object({ values: fieldValues, changes: z.array(change) })),
    /** The values that were approved. Set the first time they change after approval. */
    atClose: z.optional(fieldValues),
    /** The facts that stay frozen once the approval is approved. */
    kept: z.record(anyText, texts),
  }),
);
const question = z.lazy(() =>
  z.object({
    step: index,
    by: person,
    ...written,
    /** Set if the form said that the request's customer can read the question. */
    isPublic: optionalTrue,
    /** When the definition's owner is told that the customer hasn't answered, and whether that has happened. */
    promptAt: optionalInstant,
    isPrompted: optionalTrue,
    answer: z.optional(z.object({ ...written, by: z.optional(account) })),
  }),
);
const listing = optionalLazy(() => {
  const approvalId = z.pipe(anyText, z.transform(toApprovalId));
  return z.object({
    /** The approval that lists show instead of this one: the next newer one that counts, or an older rejection. */
    replacedBy: z.optional(approvalId),
    /**
     * Why the verdict doesn't come from this open or approved approval. Omitted while it still holds alongside its
     * renewal.
     */
    setAside: z.optional(z.enum(['overruled', 'replaced'])),
    /** How many approvals would be overruled if this open approval were rejected, and the newest of them. */
    ends: z.optional(z.object({ count: anyNumber, id: approvalId, startedAt: instant })),
    /** The newest approved approval that this one has replaced. The last two are noted only while this one is open. */
    earlier: z.optional(
      z.object({ id: approvalId, validUntil: optionalInstant, hasEnded: optionalTrue, version: optionalNumber }),
    ),
    /** Set if this approval has an end, and a newer one is approved and final. */
    isRenewed: optionalTrue,
    /** Set if a newer approval, other than a renewal, was started after this one expired or lapsed. */
    isRequestedAgain: optionalTrue,
    /** Set if this approval's content has changed, and a newer one is approved and final. */
    isRetired: optionalTrue,
    /** The last request after this approval of a page, if none of them is open or approved. */
    failed: z.optional(z.object({ id: approvalId, closedAt: instant, digest: anyText, requester: account })),
    /** Set on a failed request after an edit, once the page needs nothing more from its editors. */
    isFollowedUp: optionalTrue,
    /** Set from the time that these notes end a turn, or bring one back, until the notices have been told to follow. */
    turnChange: z.optional(z.enum(['ended', 'back'])),
    /** The approvals among the baselines that no longer count. */
    voidBaselines: z.optional(z.array(approvalId)),
    /** While this approval is open: the rejections in the latest request that has failed since the last approval. */
    rejected: z.optional(
      z.object({
        id: approvalId,
        decisions: z.array(z.object({ ...written, by: person, kind: decisionKind, version: optionalNumber })),
        /** The number of rejections before those. */
        others: anyNumber,
      }),
    ),
    /** Where the subject is now, if it has moved since the approval stopped following it. */
    movedTo: optionalText,
    movedToId: optionalText,
    /** The latest page version that a list compared and found to have no effect on the approval. */
    comparedVersion: optionalNumber,
    /** A later page version in which a list found the approved text. */
    sameTextIn: optionalNumber,
  });
});
const renewalFault = z.enum([
  'definition-archived',
  'out-of-scope',
  'no-step-applies',
  'page-too-large',
  'subject-gone',
  'not-licensed',
  'outside-space',
  'owner-without-access',
  'external-not-allowed',
  /** The definition has changed, and the people chosen earlier no longer fit its steps. */
  'needs-people',
  /** A newer approval is already in force, so the requester is not notified. */
  'succeeded',
  /** The renewal starts when the page leaves the archive, so the requester is not notified. */
  'page-archived',
]);
/** `isMember` is set for an active member of Confluence. Apps and guests can edit too. */
const editor = { id: account, isMember: optionalTrue };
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
        because: z.enum([...renewalFault.options, 'no-member', 'editors-unknown', 'switched-off', 'request-open']),
        at: instant,
      }),
    ),
  }),
);
const terms = {
  id: z.pipe(anyText, z.transform(toApprovalId)),
  definition: z.object({
    id: z.pipe(anyText, z.transform(toDefinitionId)),
    version: anyNumber,
    name: anyText.check(z.overwrite<string>(normalizeUnicode)),
    owner: account,
    space: owningSpace,
  }),
  terms: definedTerms,
  subject: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: anyText,
    key: anyText,
    title: anyText,
    url: anyText,
    container: anyText,
    containerId: optionalText,
    containerName: optionalText,
  }),
  requester: account,
  /** The reporter at the last read while pending, or null for none. Only if the definition is for the portal. */
  reporter: z.optional(z.nullable(account)),
  /** Set while an approved approval's `reporter` isn't the work item's. */
  hasOtherReporter: optionalTrue,
  /** The page's title when the requester asked, which they may be shown even after the page is gone. */
  requestedTitle: optionalText,
  /** Requesters who were replaced, in this approval or its predecessor, and editors who count as requesters. */
  formerRequesters: z.optional(z.array(account)),
  /** When the requester took another one's place. */
  requesterSince: optionalInstant,
  /** Set once an edit has led to an approval in this series: the requester before that. */
  firstRequester: z.optional(account),
  /** Set on the renewal of an approval that a person had requested. */
  wasRequestedByHand: optionalTrue,
  /** `since` is when Baton first saw this person as the owner. */
  pageOwner: optionalLazy(() => z.object({ id: account, since: instant })),
  /** Set if this request is about edits of an approved page. It is a `renewal` if those edits started it. */
  afterEdit: z.optional(z.enum(['renewal', 'request'])),
  /** The page version that was last approved, if edits outdate that approval. */
  approvedBefore: optionalNumber,
  /** Who edited the page between its last approval, or else this request, and the outcome. The last one comes last. */
  editors: optionalLazy(() => z.array(z.object(editor))),
  /** The edits of the page since this approval was approved. */
  edited,
  /** The page version up to which `editors` and `edited` have the authors. */
  authorsKnownTo: optionalNumber,
  /** The last edit of which people were told: its event, and the content before it. Without `sequence`, no one was. */
  editNews: optionalLazy(() => z.object({ at: instant, sequence: optionalNumber, from: optionalText })),
  /** Set while edits and lost access are no one's turn, because the subject or the definition is archived or deleted. */
  isDormant: optionalTrue,
  /** When the approval last stopped being dormant. */
  resumedAt: optionalInstant,
  /** The people who objected before this direct request was restarted. The requester can't remove or replace them. */
  objectors: z.optional(z.array(person)),
  /** Only older approvals have this. */
  addressOwners,
  /** Set if the requester of a portal request couldn't open the work item at the last check. */
  ownerStandsIn: optionalTrue,
  /** The last check of the requester's account while the approval was waiting for them. */
  requesterCheck: optionalLazy(() => z.object({ at: instant, goneSince: optionalInstant })),
  /** The people who were away at their last lookup. `toldAt` is when the requester was told. */
  away: optionalLazy(() => z.array(z.object({ id: person, since: instant, until: instant, toldAt: optionalInstant }))),
  startedAt: instant,
  /** Whether a change to the subject or a renewal started the approval, rather than a person. */
  automatic: z.optional(z.boolean()),
  /** The admin whose run over a space's existing pages started the approval, or the one that it renews. */
  runBy: z.optional(account),
  /** A due date that was chosen at the start. It replaces the steps' deadlines, and they keep waiting after it. */
  due: optionalLazy(() => z.object({ at: instant, timeZone: anyText })),
  /** The approval that this one renews or restarts. */
  follows: z.optional(z.pipe(anyText, z.transform(toApprovalId))),
  /** Who restarted the approval that this one follows, and why. */
  restart: optionalLazy(() => z.object({ by: account, reason: optionalText })),
  /** Set if the person who cancelled or restarted this approval gave a reason. */
  cancellation: optionalLazy(() => z.object({ by: account, reason: anyText })),
  /** For a restarted direct request, the ID of the first request in its series. */
  line: optionalText,
  /** The people chosen by the requester, for each step that needs them. */
  chosen: optionalLazy(() => z.array(z.object({ step: index, people: z.array(account) }))),
  /**
   * The requester's note. Erasure finds texts by `by` and `comment`. `version` is the page version when the note was
   * written.
   */
  note: optionalLazy(() => z.object({ by: account, comment: anyText, version: optionalNumber })),
  basis: fingerprint,
  /** The differences from `basis` that Baton has seen. `digest` identifies the latest content. */
  changed: optionalLazy(() =>
    z.object({
      at: instant,
      digest: anyText,
      version: optionalNumber,
      changes: z.array(change),
      content: z.optional(fingerprint),
    }),
  ),
  baselines,
  ...quoteSources,
  /** The files at the last read while pending, and those that an approved approval doesn't cover. */
  attachments: fileList,
  addedFiles: fileList,
  /** The latest page version that was a major edit but left the watched content unchanged. */
  unchangedIn: optionalNumber,
  /** The changes that caused the approvers to be asked again, and the digest and page version before them. */
  askedAgain: z.optional(
    z.object({ at: instant, changes: z.array(change), from: optionalText, fromVersion: optionalNumber }),
  ),
  /** The notes entered with "Submit again", at most one per step. */
  replies: optionalLazy(() => z.array(z.object({ step: index, by: account, ...written, inPortal: optionalTrue }))),
  /** The latest edits. `from` identifies the content that requests showed before the edit. */
  edits: z.optional(z.array(z.object({ from: anyText, fromVersion: optionalNumber, changes: z.array(change) }))),
  /** The first sequence whose messages show the latest title and changes. Omitted if nothing has changed. */
  changedFrom: optionalNumber,
  /** The subject's name at the final outcome, if that has changed since. Readers from outside learn no later one. */
  nameAtClose: optionalLazy(() => z.object({ key: z.string(), title: z.string() })),
  /**
   * The sequence of the last click that was refused for lack of access. For older messages, the reader's access is
   * checked again.
   */
  lastDenial: optionalNumber,
  /** The project or space in which the approval started. Set only while the subject is in a different one. */
  movedFrom: optionalText,
  /** The space's ID, if the definition applies to only one space. */
  onlySpace: optionalText,
  sharing,
  /** Field values that are shown as details or used by step conditions. Omitted if there are none. */
  fields,
  /**
   * Priority, type, status and assignee at the last read while pending, for message templates. `shownFrom` is the first
   * sequence whose messages can show these values, and is missing for the initial ones.
   */
  display: optionalLazy(() => z.object({ values: fieldValues, shownFrom: optionalNumber })),
  /**
   * The steps that an approved approval lacks: left-out steps whose conditions are now true, and steps approved by
   * people from one of the subject's former spaces, or for a former reporter. Omitted if there are none.
   */
  missingSteps: z.optional(z.array(index)),
  unchecked: optionalLazy(() => z.array(z.object(uncheckedStep()))),
  /** When the approval became outdated, because its content changed or steps are missing. */
  outdatedAt: optionalInstant,
  /** Set while Baton can't read the subject, which may be restricted or deleted. */
  unreadable: z.optional(z.object({ since: instant, checkedAt: instant })),
  /** Only in records from format 1. Nothing depends on it. */
  lostAccess: z.optional(z.array(person)),
  /** The subject was deleted after the approval had closed. */
  subjectDeleted: optionalTrue,
  /** Set if the subject has been done or archived ever since the start. This does not pause the approval. */
  startedClosed: optionalTrue,
  /** When Baton saw that the subject was closed after the start. Kept up to date until the outcome is final. */
  subjectClosedAt: optionalInstant,
  /** The last time limit for an undo that passed while the approval was open. Only messages depend on it. */
  undoEndedAt: optionalInstant,
  /** Routine lookups and reads aren't due before this time, because Atlassian's quota was nearly used up. */
  routineAfter: optionalInstant,
  /** Questions that external approvers have asked the requester. */
  questions: z.optional(z.array(question)),
  /** Notes for the lists of approvals. No decision depends on them. */
  listing,
  steps: z.array(step),
};
const cancelReason = z.enum(['by-requester', 'by-admin', 'subject-deleted', 'restarted', 'overruled', 'edit-undone']);
export const approval = z.discriminatedUnion('status', [
  z.object({ ...terms, status: z.literal('pending') }),
  z.object({
    ...terms,
    status: outcome,
    closedAt: instant,
    cancelled: z.optional(cancelReason),
    /** The subject, whose deletion cancelled the approval, is back. */
    subjectRestored: optionalTrue,
    /** After `finalAt`, decisions can no longer be withdrawn. `settled` is set once the outcome's effects are due. */
    finalAt: instant,
    settled: z.boolean(),
    /** When the approval lapses, and the progress of its renewal. */
    validUntil: optionalInstant,
    validity: z.optional(z.enum(['valid', 'renewing', 'lapsed'])),
    /** Why the renewal could not be started. */
    notRenewed: z.optional(renewalFault),
    /** `endsTurns` is set if it was someone's turn at the time. Otherwise it still counts, and a later edit is news. */
    shelved: z.optional(z.object({ as: z.enum(['archived', 'deleted']), at: instant, endsTurns: optionalTrue })),
  }),
]);

export type Approval = DeepReadonly<z.output<typeof approval>>;
export type ApprovalActor = DeepReadonly<z.output<typeof actor>>;
export type CancelReason = z.output<typeof cancelReason>;
export type DeadlockReason = z.output<typeof deadlockReason>;

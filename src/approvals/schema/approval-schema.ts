import * as z from 'zod/mini';
import { optionalLazy } from '../../base/ledger/optional-lazy';
import { toAccountId, toApprovalId, toDefinitionId, toPersonId } from '../../base/shared/brand';
import { normalizeUnicode } from '../../base/shared/names';
import type { DeepReadonly } from '../../base/shared/parse';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import { NAMING_PROBLEMS } from '../core/steps/naming-problems';
import { exclusion as definedExclusion, definedStep, definedTerms, onExpiry, owningSpace } from './definition-contract';
import { fingerprint } from './fingerprint-schema';
import { namedPerson, outsidePlace, sharing } from './outsider-schema';
import { DECISION_KINDS } from './submission-schema';

/** An approval as it is stored. Its events share many of these parts. */
export const account = z.pipe(z.string(), z.transform(toAccountId));
export const person = z.pipe(z.string(), z.transform(toPersonId));
/** Only in entries of format 1, which removed a decision that failed its check. */
export const revokedBecause = z.enum(['no-longer-named', 'inactive', 'no-access']);
export const instant = z.number();
export const index = z.number();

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
  sequence: z.number(),
  /** Whether the audit entry of `sequence` has a comment. The record itself holds no comments. */
  commented: z.boolean(),
  /** The delegate who decided for the approver. */
  by: z.optional(person),
  /** Indexes of the options voted for. */
  options: z.optional(z.array(index)),
  /** The digest of the content that was decided on, and the page version at that time. */
  basis: z.string(),
  version: z.optional(z.number()),
  /** Set if a pause has extended the undo window. `extendedFor` is the end of that pause. */
  undo: optionalLazy(() => z.object({ until: instant, extendedFor: instant })),
});
/** The text is stored in the audit entry with this `sequence`. */
const written = { at: instant, sequence: z.number() };
const exclusion = z.enum([...definedExclusion.options, 'inactive']);
const departure = optionalLazy(() =>
  z.object({ reason: z.enum(['reassigned', 'no-longer-named', 'inactive']), at: instant, to: z.optional(person) }),
);

const approver = z.object({
  id: person,
  /** How many times this step has asked the approver again, starting at 0. Each round sends a new message. */
  round: z.number(),
  /** The round in which Baton had to refuse a rejection or a request for changes made for this approver. */
  objectedIn: z.optional(z.number()),
  /** Set if the last decision that a new round cleared was a rejection or a request for changes. */
  hasObjected: z.optional(z.literal(true)),
  /** The content that the approver was asked about, or last decided on. Not set until that content changes. */
  askedAbout: z.optional(z.string()),
  delegates: z.array(z.object({ id: person, until: instant, enteredBy: z.optional(account) })),
  decision: z.optional(decision),
  /** The comment on the last decision that a new round replaced. `by` is set if a delegate wrote it. */
  earlier: optionalLazy(() => z.object({ ...written, by: z.optional(person) })),
  /** Only in format 1 records. The front end still receives this field for those records. */
  wasCleared: z.optional(z.literal(true)),
  /** Set when the approver is no longer asked. Their messages still show the outcome. */
  left: departure,
  /** The earlier departure of a person who reassigned their place and was then brought back by an escalation. */
  leftBefore: departure,
  /** The ID of the space whose role, permission or admin granted this place. Omitted if the place counts everywhere. */
  space: z.optional(z.string()),
  /** The person originally named for this place, if someone else has it now. */
  inPlaceOf: z.optional(person),
  /** Set if the approver was added later rather than named by the definition, so that a lookup does not remove them. */
  added: z.optional(z.enum(['by-hand', 'escalation'])),
  /**
   * Set if another approver added this one. Their decision is required on top of the quorum and doesn't count toward
   * it.
   */
  onTop: z.optional(z.literal(true)),
  ...outsidePlace,
  /** Set if the approver delegates to an email address that no admin has named in this approval. */
  addressIgnored: z.optional(z.literal(true)),
  /** The person who added the approver, and why. */
  called: z.optional(z.object({ by: account, reason: z.string() })),
  /**
   * Set while a manually added approver is not allowed to decide. They keep their place, so the step cannot pass
   * without it and the place can be reassigned.
   */
  barred: z.optional(exclusion),
  /**
   * Set if an admin has replaced this person everywhere. If the place can't be transferred yet, because its step has
   * closed or its decision stands, it is transferred when the step starts over.
   */
  successor: optionalLazy(() => z.object({ to: account, by: account, reason: z.string(), at: instant })),
});
/**
 * A person who is not allowed to decide or close the vote, and why. A portal customer is stored as `inactive`, and
 * `isCustomer` lets messages show the real reason.
 */
export const excluded = z.object({ id: person, because: exclusion, isCustomer: z.optional(z.literal(true)) });
/** Each list is in ascending order and has a counter of the entries already handled. */
const clock = z.object({
  dueAt: instant,
  onExpiry,
  remindAt: z.array(instant),
  reminded: z.number(),
  escalations: z.array(z.object({ at: instant, to: account })),
  escalated: z.number(),
  /** The end of the last pause that extended the deadline. */
  extendedFor: z.optional(instant),
  /**
   * The periods when no one could decide, for a step that approves at its deadline. `isStop` means that the clock was
   * stopped too.
   */
  gaps: optionalLazy(() => z.array(z.object({ from: instant, until: instant, isStop: z.optional(z.literal(true)) }))),
  /**
   * Set once a step that keeps waiting has passed its deadline. `nextAt` is the earliest time for the next reminder or
   * the notice to the requester, and is missing after that notice.
   */
  overdue: optionalLazy(() => z.object({ reminded: z.number(), nextAt: z.optional(instant) })),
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
  places: z.optional(z.number()),
  excluded: z.array(excluded),
  /** Everyone who is not allowed to decide in this step, even if it would not ask them. Omitted if there are none. */
  barred: z.optional(z.array(excluded)),
  /** Number of reminders sent so far, in all rounds. Omitted if there are none. */
  reminders: z.optional(z.number()),
  /** Time of the last scheduled reminder, in any round. Stored only for a step that keeps waiting. */
  autoRemindedAt: z.optional(instant),
};
/** Set after an edit, until the new round's requests go out at `at`. `since` is the time of the first edit. */
const nextRequest = optionalLazy(() => z.object({ since: instant, at: instant }));

const running = {
  /** When the current round began. */
  openedAt: instant,
  clock: z.optional(clock),
  nextRequest,
  deadlock: z.optional(z.object({ reason: deadlockReason, since: instant })),
  /** Time of the last approver lookup; 0 for never. */
  staffedAt: instant,
  /** When the next known delegation or absence starts, or the next absence ends. */
  delegatingFrom: z.optional(instant),
  reminders: z.number(),
  /** Time of the last reminder sent by hand. */
  remindedAt: z.optional(instant),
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
    prompted: z.optional(z.number()),
    /** When to remind the requester. These times fall within the calendar's working hours. */
    promptAt: z.optional(z.array(instant)),
  }),
  z.object({
    ...stepTerms,
    status: closedStatus,
    openedAt: z.optional(instant),
    closedAt: instant,
    clock: z.optional(clock),
    nextRequest,
    /** The content's digest at the deadline, if the deadline decided the step. Missing in older records. */
    basis: z.optional(z.string()),
    /** The winning option of a vote. */
    winner: z.optional(index),
    /** Omitted if the step never ran, and in older records. */
    because: z.optional(closedBecause),
    noConsent: z.optional(noConsent),
    /** Set if the step was left out by a condition that neither the record nor the current definition contains. */
    isConditionUnknown: z.optional(z.literal(true)),
  }),
]);

export const change = z.object({
  part: z.string(),
  name: z.optional(z.string()),
  before: z.string(),
  after: z.string(),
  extent: z.optional(z.enum(['passage', 'passages', 'structure'])),
});
const texts = z.array(z.string());
export const fieldValues = z.lazy(() =>
  z.array(
    z.object({
      /** The ID of a field, `project` or `space`. */
      part: z.string(),
      name: z.optional(z.string()),
      /** The value as it is displayed, with one line per entry of a list. Long values are truncated. */
      text: z.string(),
      ids: z.optional(texts),
    }),
  ),
);
const fields = optionalLazy(() =>
  z.object({
    atStart: fieldValues,
    /** For a record created without fields, the first sequence whose messages show the fields. */
    shownFrom: z.optional(z.number()),
    /** Set while the values differ from the initial ones. `sequence` identifies the latest change. */
    changed: z.optional(z.object({ sequence: z.number(), values: fieldValues })),
    /** The values when approvers were last asked again, and their changes since the round before. */
    round: z.optional(z.object({ values: fieldValues, changes: z.array(change) })),
    /** The values that were approved. Set the first time they change after approval. */
    atClose: z.optional(fieldValues),
    /** The facts that stay frozen once the approval is approved. */
    kept: z.record(z.string(), texts),
  }),
);
const question = z.lazy(() => z.object({ step: index, by: person, ...written, answer: z.optional(z.object(written)) }));
const listing = optionalLazy(() => {
  const approvalId = z.pipe(z.string(), z.transform(toApprovalId));
  return z.object({
    /** The approval that lists show instead of this one: the next newer one that counts, or an older rejection. */
    replacedBy: z.optional(approvalId),
    /**
     * Why the verdict doesn't come from this open or approved approval. Omitted while it still holds alongside its
     * renewal.
     */
    setAside: z.optional(z.enum(['overruled', 'replaced'])),
    /** How many approvals would be overruled if this open approval were rejected, and the newest of them. */
    ends: z.optional(z.object({ count: z.number(), id: approvalId, startedAt: instant })),
    /** The newest approved approval that this one has replaced. */
    earlier: z.optional(z.object({ id: approvalId, validUntil: z.optional(instant) })),
    /** Where the subject is now, if it has moved since the approval stopped following it. */
    movedTo: z.optional(z.string()),
    movedToId: z.optional(z.string()),
    /** The latest page version that a list compared and found to have no effect on the approval. */
    comparedVersion: z.optional(z.number()),
    /** A later page version in which a list found the approved text. */
    sameTextIn: z.optional(z.number()),
  });
});
const terms = {
  id: z.pipe(z.string(), z.transform(toApprovalId)),
  definition: z.object({
    id: z.pipe(z.string(), z.transform(toDefinitionId)),
    version: z.number(),
    name: z.string().check(z.overwrite<string>(normalizeUnicode)),
    owner: account,
    space: owningSpace,
  }),
  terms: definedTerms,
  subject: z.object({
    kind: z.enum(SUBJECT_KINDS),
    id: z.string(),
    key: z.string(),
    title: z.string(),
    url: z.string(),
    container: z.string(),
    containerId: z.optional(z.string()),
    containerName: z.optional(z.string()),
  }),
  requester: account,
  /** The page's title when the requester asked, which they may be shown even after the page is gone. */
  requestedTitle: z.optional(z.string()),
  /** Requesters who were replaced, in this approval or its predecessor. */
  formerRequesters: z.optional(z.array(account)),
  /** The people who objected before this direct request was restarted. The requester can't remove or replace them. */
  objectors: z.optional(z.array(person)),
  /** Set if the requester of a portal request couldn't open the work item at the last check. */
  ownerStandsIn: z.optional(z.literal(true)),
  /** The last check of the requester's account while the approval was waiting for them. */
  requesterCheck: optionalLazy(() => z.object({ at: instant, goneSince: z.optional(instant) })),
  /** The people who were away at their last lookup. `toldAt` is when the requester was told. */
  away: optionalLazy(() =>
    z.array(z.object({ id: person, since: instant, until: instant, toldAt: z.optional(instant) })),
  ),
  startedAt: instant,
  /** Whether a change to the subject or a renewal started the approval, rather than a person. */
  automatic: z.optional(z.boolean()),
  /** The admin whose run over a space's existing pages started the approval. */
  runBy: z.optional(account),
  /** A due date that was chosen at the start. It replaces the steps' deadlines, and they keep waiting after it. */
  due: optionalLazy(() => z.object({ at: instant, timeZone: z.string() })),
  /** The approval that this one renews or restarts. */
  follows: z.optional(z.pipe(z.string(), z.transform(toApprovalId))),
  /** For a restarted direct request, the ID of the first request in its line. */
  line: z.optional(z.string()),
  /** The people chosen by the requester, for each step that needs them. */
  chosen: optionalLazy(() => z.array(z.object({ step: index, people: z.array(account) }))),
  /**
   * The requester's note. Erasure finds texts by `by` and `comment`. `version` is the page version when the note was
   * written.
   */
  note: optionalLazy(() => z.object({ by: account, comment: z.string(), version: z.optional(z.number()) })),
  basis: fingerprint,
  /** The differences from `basis` that Baton has seen. `digest` identifies the latest content. */
  changed: optionalLazy(() =>
    z.object({ at: instant, digest: z.string(), version: z.optional(z.number()), changes: z.array(change) }),
  ),
  /** The latest page version that was a major edit but left the watched content unchanged. */
  unchangedIn: z.optional(z.number()),
  /** The changes that caused the approvers to be asked again, and the page version before them. */
  askedAgain: z.optional(z.object({ at: instant, changes: z.array(change), fromVersion: z.optional(z.number()) })),
  /** The notes entered with "Submit again", at most one per step. */
  replies: optionalLazy(() => z.array(z.object({ step: index, by: account, ...written }))),
  /** The latest edits. `from` identifies the content that requests showed before the edit. */
  edits: z.optional(
    z.array(z.object({ from: z.string(), fromVersion: z.optional(z.number()), changes: z.array(change) })),
  ),
  /** The first sequence whose messages show the latest title and changes. Omitted if nothing has changed. */
  changedFrom: z.optional(z.number()),
  /**
   * The sequence of the last click that was refused for lack of access. For older messages, the reader's access is
   * checked again.
   */
  lastDenial: z.optional(z.number()),
  /** The project or space in which the approval started. Set only while the subject is in a different one. */
  movedFrom: z.optional(z.string()),
  /** The space's ID, if the definition applies to only one space. */
  onlySpace: z.optional(z.string()),
  sharing,
  /** Field values that are shown as details or used by step conditions. Omitted if there are none. */
  fields,
  /**
   * Priority, type, status and assignee at the last read while pending, for message templates. `shownFrom` is the first
   * sequence whose messages can show these values, and is missing for the initial ones.
   */
  display: optionalLazy(() => z.object({ values: fieldValues, shownFrom: z.optional(z.number()) })),
  /**
   * The steps that an approved approval lacks: left-out steps whose conditions are now true, and steps approved by
   * people from one of the subject's former spaces. Omitted if there are none.
   */
  missingSteps: z.optional(z.array(index)),
  /** When the approval became outdated, because its content changed or steps are missing. */
  outdatedAt: z.optional(instant),
  /** Set while Baton can't read the subject, which may be restricted or deleted. */
  unreadable: z.optional(z.object({ since: instant, checkedAt: instant })),
  /** Only in records from format 1. Nothing depends on it. */
  lostAccess: z.optional(z.array(person)),
  /** The subject was deleted after the approval had closed. */
  subjectDeleted: z.optional(z.literal(true)),
  /** Set if the subject has been done or archived ever since the start. This does not pause the approval. */
  startedClosed: z.optional(z.literal(true)),
  /** When Baton saw that the subject was closed after the start. Kept up to date until the outcome is final. */
  subjectClosedAt: z.optional(instant),
  /** Routine lookups and reads aren't due before this time, because Atlassian's quota was nearly used up. */
  routineAfter: z.optional(instant),
  /** Questions that external approvers have asked the requester. */
  questions: z.optional(z.array(question)),
  /** Notes for the lists of approvals. No decision depends on them. */
  listing,
  steps: z.array(step),
};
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
]);
const cancelReason = z.enum(['by-requester', 'by-admin', 'subject-deleted', 'restarted', 'overruled']);
export const approval = z.discriminatedUnion('status', [
  z.object({ ...terms, status: z.literal('pending') }),
  z.object({
    ...terms,
    status: outcome,
    closedAt: instant,
    cancelled: z.optional(cancelReason),
    /** The subject, whose deletion cancelled the approval, is back. */
    subjectRestored: z.optional(z.literal(true)),
    /** After `finalAt`, decisions can no longer be withdrawn. `settled` is set once the outcome's effects are due. */
    finalAt: instant,
    settled: z.boolean(),
    /** When the approval lapses, and the progress of its renewal. */
    validUntil: z.optional(instant),
    validity: z.optional(z.enum(['valid', 'renewing', 'lapsed'])),
    /** Why the renewal could not be started. */
    notRenewed: z.optional(renewalFault),
    shelved: z.optional(z.object({ as: z.enum(['archived', 'deleted']), at: instant })),
  }),
]);

export type Approval = DeepReadonly<z.output<typeof approval>>;
export type ApprovalActor = DeepReadonly<z.output<typeof actor>>;
export type CancelReason = z.output<typeof cancelReason>;
export type DeadlockReason = z.output<typeof deadlockReason>;

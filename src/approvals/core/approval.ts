import { type Instant, toDefinitionId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { withoutFiles } from '../../site/subjects/core/attachments';
import type { Effect, Fingerprint } from '../../site/subjects/core/model';
import type { Approval, Decision, Step } from './model';
import { isArchiveObstacle } from './turns/renewal-obstacles';

/**
 * Small questions about one approval. Several depend on its policy for edits, `terms.changes.onChange`: `ignore` them,
 * `tell` people but keep the decisions, `mark` the approval as outdated, or `ask-again` in a new round.
 */

export function effectsOf({ status, terms }: Pick<Approval, 'status' | 'terms'>): readonly Effect[] {
  if (status === 'approved') return terms.onApproved;
  return status === 'rejected' ? terms.onRejected : [];
}

/** Work that was finished since its first approval must not go back to where that approval had sent it. */
export const isSkippedByRenewal = (approval: Approval, { type }: Effect): boolean =>
  type === 'transition' && approval.status === 'approved' && approval.keepsStatus === true;

/** The deadline for undoing a decision that closed its step. */
export const undoableUntil = ({ terms }: Pick<Approval, 'terms'>, { at, undo }: Decision): Instant =>
  undo?.until ?? at + terms.undoMinutes * 60_000;

type Content = { readonly digest: string; readonly formerDigest?: string; readonly version?: number | undefined };

/**
 * The latest content that Baton has seen, to which new decisions apply. `basis` is the content at the start, or when
 * the approvers were last asked again. `changed` is set while the content differs from it.
 */
export const currentContent = ({ basis, changed }: Pick<Approval, 'basis' | 'changed'>): Content => changed ?? basis;

/** The fingerprint of that content. Only in format 2 and earlier, `changed` can lack it, and the basis stands in. */
export const currentFingerprint = ({ basis, changed }: Approval): Fingerprint => changed?.content ?? basis;

/**
 * Compares the content of two approvals, without a work item's files. They may have hashed it in different ways, so a
 * match with `formerDigest`, the digest in the former scheme, counts too.
 */
export function isSameContent(one: Content, other: Content): boolean {
  const digest = withoutFiles(one.digest);
  const otherDigest = withoutFiles(other.digest);
  return digest === otherDigest || one.formerDigest === otherDigest || digest === other.formerDigest;
}

/**
 * The content a decision was based on, if that content has since changed and the policy is `tell`. Other policies drop
 * the decision or mark the approval as outdated.
 */
export function olderContentOf(approval: Approval, { basis: digest, version }: Decision): Content | undefined {
  const isOther = digest !== currentContent(approval).digest;
  return isOther && approval.terms.changes.onChange === 'tell' ? { digest, version } : undefined;
}

/**
 * Whether a current decision, or an automatic approval at the deadline, was based on content that has since changed.
 */
export function hasChangedSinceDecision(approval: Approval): boolean {
  const { digest } = currentContent(approval);
  return approval.steps.some((step) => isDecidedOnOtherContent(step, digest));
}

const isDecidedOnOtherContent = (step: Step, digest: string): boolean =>
  step.approvers.some(({ decision }) => decision !== undefined && decision.basis !== digest) ||
  (step.status === 'approved' && step.because === 'expiry' && step.basis !== digest);

export const isDeleted = (approval: Approval): boolean =>
  approval.status !== 'pending' && approval.shelved?.as === 'deleted';

/** Whether the subject's deletion cancelled the approval, and Baton hasn't seen the subject since. */
export const awaitsRestore = (approval: Approval): boolean =>
  approval.status === 'cancelled' && approval.cancelled === 'subject-deleted' && !approval.subjectRestored;

/**
 * Whether the subject was deleted after the outcome, and Baton hasn't seen it since. Only in format 2 and earlier, an
 * approved approval can still say `subjectDeleted` after a restoration, but isn't suspended then.
 */
export const isSubjectGone = ({ subjectDeleted, status, isSuspended }: Approval): boolean =>
  subjectDeleted === true && (status !== 'approved' || isSuspended === true);

/** Whether the subject is deleted, or Baton has reported that it can't open it. A suspended one reports nothing. */
export const isOutOfReach = (approval: Approval): boolean =>
  isSubjectGone(approval) || (approval.unreadable !== undefined && !approval.isSuspended);

export const TRIAL = toDefinitionId('trial');

/**
 * The trial in Get started runs on a real work item or page. People, searches, rules, and scripts must not mistake the
 * trial for a real approval.
 */
export const isTrial = ({ definition }: Approval): boolean => definition.id === TRIAL;

/** Whether the panel and My work list the approval. They list a trial only for as long as it needs a decision. */
export const isShownToPeople = (approval: Approval): boolean =>
  isTrial(approval) ? approval.status === 'pending' : !isDeleted(approval);

/** The current content's page version, corrected for deleted versions, or 0 for a work item. Not for display. */
export function currentVersion({ basis, changed }: Approval): number {
  if (changed) return changed.content?.renumbered ?? changed.version ?? 0;
  return basis.renumbered ?? basis.version ?? 0;
}

/** The latest page version that Baton has compared with the approval. */
export const lastComparedVersion = (approval: Approval): number =>
  Math.max(currentVersion(approval), approval.unchangedIn ?? 0);

/**
 * Whether a step has a decision, or was approved at its deadline, on content other than `digest`. False if the policy
 * lets decisions stand after an edit. `exceptStep` is the step that asked for changes, and so expects other content.
 */
export function hasConsentToOtherContent(approval: Approval, digest: string, exceptStep: number): boolean {
  if (!isOutdatedByEdits(approval)) return false;
  return approval.steps.some((step, index) => index !== exceptStep && isDecidedOnOtherContent(step, digest));
}

/** Whether Baton starts a new approval when this one's validity ends. */
export const renews = ({ terms }: Approval): boolean => terms.validity?.renewDaysBefore !== undefined;

/**
 * A day's renewals start together, at its beginning in UTC, so that approvers don't get them one by one. With no days
 * before, a renewal waits for the lapse.
 */
export function renewalTimeOf({ terms }: Pick<Approval, 'terms'>, validUntil: Instant): Instant {
  const days = terms.validity?.renewDaysBefore ?? 0;
  return days === 0 ? validUntil : (Math.floor(validUntil / DAY_MS) - days) * DAY_MS;
}

/** Whether Baton started the approval because the validity of the one before it was ending. */
export const isRenewal = ({ automatic, follows, afterEdit }: Approval): boolean =>
  automatic === true && follows !== undefined && afterEdit !== 'renewal';

/** Whether this open approval renews one that still holds. The lapse may not have been recorded yet. */
export function renewsValidApproval(approval: Approval, at: Instant): boolean {
  const earlier = approval.listing?.earlier;
  return isRenewal(approval) && earlier?.validUntil !== undefined && !earlier.hasEnded && at < earlier.validUntil;
}

/**
 * Whether the requester hears nothing if it is approved: an edit started it, or an admin's run over a space's existing
 * pages did. That admin gets one message at the end of the run instead. Of an approval by rule, only a requester who
 * asked by hand hears.
 */
export function isApprovedQuietly({ runBy, afterEdit, byRule, automatic, isScripted }: Approval): boolean {
  if (byRule) return automatic === true || isScripted === true;
  return runBy !== undefined || afterEdit === 'renewal';
}

/** Whether others may have been told that it is approved. */
export function tellsOthers({ status, terms }: Approval): boolean {
  const { people = [], channel } = terms.tell ?? {};
  return status === 'approved' && (people.length > 0 || channel !== undefined);
}

/** Whether an edit after the outcome outdates the approval. */
export const isOutdatedByEdits = ({ terms }: Approval): boolean =>
  terms.changes.onChange === 'mark' || terms.changes.onChange === 'ask-again';

/** Whether the renewal was deferred until the subject leaves the archive. */
export const awaitsUnarchiving = (approval: Approval): boolean =>
  approval.status === 'approved' && isArchiveObstacle(approval.notRenewed) && !isDeleted(approval);

/** Whether votes alone passed the approval. Its status is `approved`, but people chose an option and approved nothing. */
export const isPassedByVote = ({ status, steps, byRule }: Approval): boolean =>
  status === 'approved' && !byRule && steps.every((step) => step.status !== 'approved' || step.winner !== undefined);

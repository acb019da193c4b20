import { type Instant, toDefinitionId } from '../../base/shared/brand';
import { DAY_MS } from '../../base/shared/durations';
import { withoutFiles } from '../../site/subjects/core/attachments';
import type { Effect } from '../../site/subjects/core/model';
import type { Approval, Decision, Step } from './model';

export function effectsOf({ status, terms }: Pick<Approval, 'status' | 'terms'>): readonly Effect[] {
  if (status === 'approved') return terms.onApproved;
  return status === 'rejected' ? terms.onRejected : [];
}

/** The effects that would run now: none on an outdated approval, and no transition on a closed subject. */
export function expectedEffects(approval: Approval): readonly Effect[] {
  if (approval.outdatedAt !== undefined) return [];
  return effectsOf(approval).filter(({ type }) => type !== 'transition' || approval.subjectClosedAt === undefined);
}

/** The deadline for undoing a decision that closed its step. */
export const undoableUntil = ({ terms }: Pick<Approval, 'terms'>, { at, undo }: Decision): Instant =>
  undo?.until ?? at + terms.undoMinutes * 60_000;

type Content = { readonly digest: string; readonly formerDigest?: string; readonly version?: number | undefined };

/** The latest content that Baton has seen. New decisions apply to this content. */
export const currentContent = ({ basis, changed }: Pick<Approval, 'basis' | 'changed'>): Content => changed ?? basis;

/** Compares the content of two approvals, which may have different schemes, without a work item's files. */
export function isSameContent(one: Content, other: Content): boolean {
  const [own, others] = [withoutFiles(one.digest), withoutFiles(other.digest)];
  return own === others || one.formerDigest === others || own === other.formerDigest;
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
  const changedAt = approval.changed?.at ?? 0;
  return approval.steps.some(
    (step) =>
      step.approvers.some(({ decision }) => decision !== undefined && decision.basis !== digest) ||
      (step.status === 'approved' && step.because === 'expiry' && step.closedAt < changedAt),
  );
}

export const isDeleted = (approval: Approval): boolean =>
  approval.status !== 'pending' && approval.shelved?.as === 'deleted';

/** Whether the subject's deletion cancelled the approval, and Baton hasn't seen the subject since. */
export const awaitsRestore = (approval: Approval): boolean =>
  approval.status === 'cancelled' && approval.cancelled === 'subject-deleted' && !approval.subjectRestored;

export const TRIAL = toDefinitionId('trial');

/**
 * The trial in Get started runs on a real work item. Searches, rules, and scripts must not mistake the trial for a real
 * approval.
 */
export const isTrial = ({ definition }: Approval): boolean => definition.id === TRIAL;

/** The page version of the current content, in today's numbering. Use it to compare versions, and not to name one. */
export const currentVersion = ({ basis, changed }: Approval): number =>
  (changed ? changed.content : basis)?.renumbered ?? (changed ?? basis).version ?? 0;

/** The latest page version that Baton has compared with the approval. */
export const lastComparedVersion = (approval: Approval): number =>
  Math.max(currentVersion(approval), approval.unchangedIn ?? 0);

/** Whether a decision or silence that still counts applied to different content. False if the policy allows that. */
export function hasConsentToOtherContent({ steps, terms, basis }: Approval, digest: string, except: number): boolean {
  const { onChange } = terms.changes;
  const isAboutOther = (step: Step) =>
    step.approvers.some(({ decision }) => decision !== undefined && decision.basis !== digest) ||
    (step.status === 'approved' && step.because === 'expiry' && (step.basis ?? basis.digest) !== digest);
  return (
    (onChange === 'mark' || onChange === 'ask-again') && steps.some((step, n) => n !== except && isAboutOther(step))
  );
}

/** Whether Baton starts a new approval when this one's validity ends. */
export const renews = ({ terms }: Approval): boolean => terms.validity?.renewDaysBefore !== undefined;

/** A day's renewals start together, at its beginning in UTC. With no days before, a renewal waits for the lapse. */
export function renewalTimeOf({ terms }: Pick<Approval, 'terms'>, validUntil: Instant): Instant {
  const days = terms.validity?.renewDaysBefore ?? 0;
  return days === 0 ? validUntil : (Math.floor(validUntil / DAY_MS) - days) * DAY_MS;
}

/** Whether Baton started the approval because the validity of the one before it was ending. */
export const isRenewal = ({ automatic, follows, afterEdit }: Approval): boolean =>
  automatic === true && follows !== undefined && afterEdit !== 'renewal';

/** Whether the requester hears nothing if it is approved. The admin of a run gets one message at its end instead. */
export const isApprovedQuietly = ({ runBy, afterEdit }: Approval): boolean =>
  runBy !== undefined || afterEdit === 'renewal';

/** Whether an edit after the outcome outdates the approval. */
export const isOutdatedByEdits = ({ terms }: Approval): boolean =>
  terms.changes.onChange === 'mark' || terms.changes.onChange === 'ask-again';

/** Whether the renewal was deferred until the page leaves the archive. */
export const awaitsUnarchiving = (approval: Approval): boolean =>
  approval.status === 'approved' && approval.notRenewed === 'page-archived' && !isDeleted(approval);

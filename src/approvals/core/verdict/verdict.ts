import type { ApprovalId, DefinitionId, Instant } from '../../../base/shared/brand';
import { currentContent, isDeleted, isSameContent, isTrial } from '../approval';
import { rejectsFilesOf } from '../content/attachments';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval, Step } from '../model';
import { isConsent, isObjection } from '../steps/steps';
import { newestFirst } from './order';

/** Combines a series' approvals into one verdict. This is the only code that decides which of them counts. */

export type VerdictState = Approval['status'] | 'not-started' | 'provisional' | 'outdated' | 'lapsed';

export type Verdict = {
  readonly state: VerdictState;
  readonly holds: boolean;
  /** The approval that the state comes from. */
  readonly by?: ApprovalId;
  /** A pending approval, even if another approval holds. */
  readonly open?: ApprovalId;
};

/** An approval, with the state that it gives its series. */
export type DecidingApproval = { readonly approval: Approval; readonly state: Exclude<VerdictState, 'not-started'> };

/** The time to use for a stored copy of a verdict. The copy is rewritten when the sweep records a lapse. */
export const AS_RECORDED: Instant = 0;

/**
 * A definition's approvals of one subject form a series, named by its ID. Each direct request begins a series of
 * its own, which only a restart continues.
 */
export const seriesIdOf = ({ definition, line, id }: Approval): string =>
  isDirect(definition) ? (line ?? id) : definition.id;

export const seriesOf = (onSubject: readonly Approval[], approval: Approval): readonly Approval[] =>
  onSubject.filter((each) => seriesIdOf(each) === seriesIdOf(approval));

/** Leaves out trials, which no surface may mistake for real approvals. */
export const groupBySeries = (onSubject: readonly Approval[]): readonly (readonly Approval[])[] =>
  [...new Set(onSubject.filter((each) => !isTrial(each)).map(seriesIdOf))].map((seriesId) =>
    onSubject.filter((each) => seriesIdOf(each) === seriesId),
  );

/** `series` includes archived and deleted approvals, in any order. */
export function verdictOf(series: readonly Approval[], at: Instant): Verdict {
  const deciding = decidingApprovalIn(series, at);
  if (deciding === undefined) return { state: 'not-started', holds: false };
  const { state, approval } = deciding;
  const open = series.toSorted(newestFirst).find(isOpen)?.id;
  return { state, holds: state === 'approved', by: approval.id, open };
}

/** The verdict with the approval that it comes from, for surfaces that show details. Undefined for an empty series. */
export function decidingApprovalIn(series: readonly Approval[], at: Instant): DecidingApproval | undefined {
  const [newest, before] = countedApprovalsIn(series);
  if (newest === undefined) return undefined;
  const own = decidingApprovalFor(newest, series, at);
  const isUnfinished = own.state === 'pending' || own.state === 'provisional';
  const renewed =
    isUnfinished && before && before.id === newest.follows ? decidingApprovalFor(before, series, at) : undefined;
  return renewed?.state === 'approved' ? renewed : own;
}

/**
 * Whether this approval is approved, final, valid, not outdated and not overruled. A newer one may still be pending. One
 * that has dropped out of its series no longer follows its subject, so it doesn't hold.
 */
export const holdsIn = (series: readonly Approval[], approval: Approval, at: Instant): boolean =>
  series.some(({ id }) => id === approval.id) && decidingApprovalFor(approval, series, at).state === 'approved';

function decidingApprovalFor(approval: Approval, series: readonly Approval[], at: Instant): DecidingApproval {
  const rejection = overrulerOf(approval, series);
  return rejection ? { approval: rejection, state: 'rejected' } : { approval, state: stateOf(approval, at) };
}

function stateOf(approval: Approval, at: Instant): DecidingApproval['state'] {
  if (approval.status !== 'approved') return approval.status;
  const { outdatedAt, validUntil = Number.POSITIVE_INFINITY, validity, settled } = approval;
  if (isDeleted(approval)) return 'cancelled';
  // The sweep may not have recorded the lapse yet.
  if (validity === 'lapsed' || at >= validUntil) return 'lapsed';
  if (outdatedAt !== undefined) return 'outdated';
  return settled ? 'approved' : 'provisional';
}

const isOpen = ({ status }: Approval): boolean => status === 'pending';
const isFinal = (approval: Approval): boolean => approval.status !== 'pending' && approval.settled;

/** The approvals that aren't skipped, newest first. If all are skipped, returns only the newest. */
function countedApprovalsIn(series: readonly Approval[]): readonly Approval[] {
  const sorted = series.toSorted(newestFirst);
  const counting = sorted.filter((each) => !isSkipped(each, series));
  return counting.length > 0 ? counting : sorted.slice(0, 1);
}

/** A restart cancels the old approval before starting the new one. No earlier approval may hold in between. */
function isSkipped(approval: Approval, series: readonly Approval[]): boolean {
  if (approval.status !== 'cancelled' || isCancelledAfterObjection(approval)) return false;
  return approval.cancelled !== 'restarted' || series.some(({ follows }) => follows === approval.id);
}

/** An objection can't be cancelled away, so such an approval counts both in its series and beside other series. */
export const isCancelledAfterObjection = ({ status, steps }: Approval): boolean =>
  status === 'cancelled' && steps.some(hasObjection);

/** Whether anyone's last decision was a rejection or a request for changes, even one that a new round has cleared. */
const hasObjection = (step: Step): boolean =>
  step.approvers.some(({ decision, hasObjected }) => (decision ? isObjection(step, decision) : hasObjected));

/** The approvals that have replaced this one in its series, newest first. A renewal does so as soon as it starts. */
export function successorsOf(approval: Approval, onSubject: readonly Approval[]): readonly Approval[] {
  const series = seriesOf(onSubject, approval);
  const counting = countedApprovalsIn(series);
  const [newest] = counting;
  if (newest !== undefined && overrulerOf(newest, series)?.id === approval.id) return [];
  const rejection = overrulerOf(approval, series);
  return counting.filter((each) => each.id !== approval.id && (newestFirst(each, approval) < 0 || each === rejection));
}

/** The others, newest first, whether or not they count. */
export function splitByAge(
  approval: Approval,
  all: readonly Approval[],
): Record<'older' | 'newer', readonly Approval[]> {
  const others = all.filter(({ id }) => id !== approval.id).sort(newestFirst);
  return {
    older: others.filter((each) => newestFirst(approval, each) < 0),
    newer: others.filter((each) => newestFirst(approval, each) > 0),
  };
}

/** The rejection that overrules an approval. If there are several, a final one wins, because it can't be undone. */
export function overrulerOf(approval: Approval, series: readonly Approval[]): ClosedApproval | undefined {
  if (approval.status === 'rejected') return undefined;
  return series
    .filter(isRejectedByPeople)
    .filter((rejected) => wouldOverrule(rejected, approval, rejected.closedAt))
    .sort((one, other) => Number(other.settled) - Number(one.settled) || newestFirst(one, other))[0];
}

/** Whether a rejection of `rejected` at this time overrules the other approval. */
function wouldOverrule(rejected: Approval, other: Approval, at: Instant): boolean {
  if (other.id === rejected.id || seriesIdOf(other) !== seriesIdOf(rejected)) return false;
  const hasConsent = other.startedAt < at && other.steps.some((step) => consentSince(step) <= at);
  return hasConsent || newestFirst(rejected, other) < 0;
}

/**
 * A lost vote counts as a rejection by people, even if the deadline closed it. Older records don't store why a step
 * closed.
 */
const isRejectedByPeople = (approval: Approval): approval is ClosedApproval =>
  approval.status === 'rejected' &&
  approval.steps.some(
    (step) =>
      step.status === 'rejected' &&
      (step.winner !== undefined || (step.because === undefined ? hasObjection(step) : step.because !== 'expiry')),
  );

/** When the step got its first approving decision, or the start of a silence that could approve it. */
function consentSince(step: Step): Instant {
  const consents = step.approvers.flatMap(({ decision }) =>
    decision && isConsent(step, decision) ? [decision.at] : [],
  );
  return Math.min(...consents, silenceSince(step) ?? Number.POSITIVE_INFINITY);
}

function silenceSince(step: Step): Instant | undefined {
  if (!('openedAt' in step) || step.deadline?.onExpiry !== 'approve') return undefined;
  const isDecided = step.status === 'approved' && step.because !== 'expiry';
  return isDecided ? undefined : step.openedAt;
}

/** The open approvals that Baton cancels, because a final rejection overrules them. */
export const overruledAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  onSubject.filter((each) => isOpen(each) && overrulerOf(each, onSubject)?.settled === true);

/** Whether the actions of an outcome may run. They wait while an overruling rejection can still be undone. */
export function actionClearanceOf(approval: Approval, onSubject: readonly Approval[]): 'run' | 'wait' | 'never' {
  const rejection = overrulerOf(approval, onSubject);
  if (rejection === undefined) return 'run';
  return rejection.settled ? 'never' : 'wait';
}

/** The approvals, open or approved, that would no longer count if this one were rejected now. Newest first. */
export const endedByRejecting = (approval: Approval, onSubject: readonly Approval[]): readonly Approval[] =>
  onSubject
    .filter((each) => wouldOverrule(approval, each, Number.MAX_SAFE_INTEGER))
    .filter((each) =>
      ['pending', 'provisional', 'approved'].includes(decidingApprovalFor(each, onSubject, AS_RECORDED).state),
    )
    .sort(newestFirst);

/**
 * The approvals that a verdict could depend on, now or after a cancellation or an undo. The rest can be dropped, oldest
 * first. Nothing replaces a direct request, so its series is needed only while it holds.
 */
export function approvalsToKeep(onSubject: readonly Approval[]): readonly Approval[] {
  const lastWords = groupBySeries(onSubject).flatMap((series) => {
    const last = countedApprovalsIn(series).find(isFinal);
    return last && (!isDirect(last.definition) || holdsIn(series, last, AS_RECORDED)) ? [last] : [];
  });
  const couldHold = onSubject.filter((each) => isOpen(each) || each.status === 'approved');
  const rejections = [...lastWords, ...couldHold].flatMap((each) => overrulerOf(each, onSubject) ?? []);
  return [...new Set([...onSubject.filter((each) => !isFinal(each)), ...lastWords, ...rejections])];
}

/** The open approvals of a subject that can still pass, newest first. */
export const openAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  groupBySeries(onSubject)
    .flatMap((series) => series.filter((each) => isOpen(each) && overrulerOf(each, series) === undefined))
    .sort(newestFirst);

/** The deciding approval for each of a subject's series, newest first. */
export const decidingApprovalsPerSeries = (onSubject: readonly Approval[], at: Instant): readonly DecidingApproval[] =>
  groupBySeries(onSubject)
    .flatMap((series) => decidingApprovalIn(series, at) ?? [])
    .sort((one, other) => newestFirst(one.approval, other.approval));

/** Whether every approval in the series was cancelled, and no one had objected. */
export const isAbandoned = (series: readonly Approval[]): boolean =>
  series.every((each) => each.status === 'cancelled' && !isCancelledAfterObjection(each));

/**
 * One state for all series of a subject: an open approval, or else the newest verdict, but never "approved" while a
 * definition's series doesn't hold. Abandoned series and those of `archived` definitions count only if no other exists.
 */
export function overallVerdictOf(
  onSubject: readonly Approval[],
  at: Instant,
  archived: readonly DefinitionId[] = [],
): DecidingApproval | undefined {
  const [open] = openAmong(onSubject);
  if (open !== undefined) return { approval: open, state: 'pending' };

  const all = decidingApprovalsPerSeries(onSubject, at);
  const live = all.filter(({ approval }) => !isAbandoned(seriesOf(onSubject, approval)));
  const active = live.filter(({ approval }) => !archived.includes(approval.definition.id));
  const [newest, ...others] = [active, live, all].find((each) => each.length > 0) ?? [];
  if (newest?.state !== 'approved' && newest?.state !== 'provisional') return newest;
  const against = others.filter((each) => contradicts(each, newest.approval));
  return against.find(({ state }) => state !== 'provisional') ?? against[0] ?? newest;
}

/**
 * A definition's series that doesn't hold, or another direct request about the same content that was rejected, or
 * cancelled after an objection.
 */
function contradicts({ approval: other, state }: DecidingApproval, approved: Approval): boolean {
  if (!isDirect(other.definition)) return state !== 'approved';
  const isSame = isSameContent(currentContent(other), currentContent(approved));
  const isOpposed = state === 'rejected' || isCancelledAfterObjection(other);
  return isDirect(approved.definition) && isOpposed && isSame && rejectsFilesOf(other, approved);
}

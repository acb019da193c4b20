import type { ApprovalId, DefinitionId, Instant } from '../../../base/shared/brand';
import type { VoidReason } from '../../../base/shared/text/closed-states';
import { currentContent, isDeleted, isRenewal, isSameContent, isTrial } from '../approval';
import { rejectsFilesOf } from '../content/attachments';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval, Step } from '../model';
import { isConsent, isObjection } from '../steps/steps';
import { newestFirst } from './order';

/**
 * Combines a series' approvals into one verdict, and is the only code that decides which of them counts. The newest one
 * decides, skipping cancelled ones, but an approved one keeps deciding while its renewal is open, or if that ends
 * unanswered. A rejection by people "overrules" every older approval, and any newer one that someone had already begun
 * to approve. Several can be open at once, and only consent that is given after a rejection may outweigh it.
 *
 * Throughout, `onSubject` is all approvals of one subject, and a "direct request" is one without a saved definition.
 */

/** `provisional` is approved, but can still be undone. `lapsed` is past the end of its validity. */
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
export type DecidingApproval = {
  readonly approval: Approval;
  readonly state: Exclude<VerdictState, 'not-started'>;
  /** The renewal or restart of `approval` that is open, or not final yet. Only beside `approved` and `lapsed`. */
  readonly renewal?: Approval;
};

/**
 * Pass this as the time to ignore the clock, so that only a lapse that the sweep has recorded counts. Stored copies of
 * a verdict use it, and are rewritten at that point.
 */
export const AS_RECORDED: Instant = 0;

/**
 * A definition's approvals of one subject form a series, named by its ID. Each direct request begins a series of
 * its own, which only a restart continues. A restart stores the ID of that first request as `line`.
 */
export const seriesIdOf = ({ definition, line: firstRequestId, id }: Approval): string =>
  isDirect(definition) ? (firstRequestId ?? id) : definition.id;

export const seriesOf = (onSubject: readonly Approval[], approval: Approval): readonly Approval[] =>
  onSubject.filter((other) => seriesIdOf(other) === seriesIdOf(approval));

/** Leaves out the trials from Get started, which no surface may mistake for real approvals. */
export function groupBySeries(onSubject: readonly Approval[]): readonly (readonly Approval[])[] {
  const seriesIds = new Set(onSubject.filter((approval) => !isTrial(approval)).map(seriesIdOf));
  return [...seriesIds].map((seriesId) => onSubject.filter((approval) => seriesIdOf(approval) === seriesId));
}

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
  const [newest, previous] = countedApprovalsIn(series);
  if (newest === undefined) return undefined;
  const byNewest = decidingApprovalFor(newest, series, at);
  const isUnfinished = byNewest.state === 'pending' || byNewest.state === 'provisional';
  if (!isUnfinished || previous === undefined) return byNewest;
  if (!continues(newest, previous, unansweredRenewalsIn(series))) return byNewest;

  const byPrevious = decidingApprovalFor(previous, series, at);
  const staysLapsed = byPrevious.state === 'lapsed' && byNewest.state === 'pending';
  return byPrevious.state === 'approved' || staysLapsed ? { ...byPrevious, renewal: newest } : byNewest;
}

/**
 * Whether this approval is approved, final, valid, not outdated and not overruled. A newer one may still be pending. One
 * that its subject has dropped (see `approvalsToKeep`) no longer learns of edits, so it doesn't hold.
 */
export const holdsIn = (series: readonly Approval[], approval: Approval, at: Instant): boolean =>
  series.some(({ id }) => id === approval.id) && decidingApprovalFor(approval, series, at).state === 'approved';

function decidingApprovalFor(approval: Approval, series: readonly Approval[], at: Instant): DecidingApproval {
  const rejection = overrulerOf(approval, series);
  if (rejection) return { approval: rejection, state: 'rejected' };
  return { approval, state: approval.status === 'pending' ? 'pending' : ownStateOf(approval, at) };
}

/** The state that a closed approval gives its series, unless another one overrules or replaces it. */
export function ownStateOf(approval: ClosedApproval, at: Instant): Exclude<DecidingApproval['state'], 'pending'> {
  if (approval.status !== 'approved') return approval.status;
  // A deleted approval keeps its place in the series, so that deleting it never makes an older one hold again.
  if (isDeleted(approval)) return 'cancelled';
  return ownVoidReasonOf(approval, at) ?? (approval.settled ? 'approved' : 'provisional');
}

/**
 * The verdict on one approval for its messages, which are drawn from its record alone. Its listing has the answer of
 * `overrulerOf`. Undefined if the approval counts, or wasn't approved.
 */
export function voidReasonOf(approval: Approval, at: Instant = AS_RECORDED): VoidReason | undefined {
  if (approval.status !== 'approved') return undefined;
  return approval.listing?.setAside === 'overruled' ? 'overruled' : ownVoidReasonOf(approval, at);
}

function ownVoidReasonOf(approval: ClosedApproval, at: Instant): Exclude<VoidReason, 'overruled'> | undefined {
  const { outdatedAt, validUntil = Number.POSITIVE_INFINITY, validity } = approval;
  // The sweep may not have recorded the lapse yet.
  if (validity === 'lapsed' || at >= validUntil) return 'lapsed';
  return outdatedAt === undefined ? undefined : 'outdated';
}

const isOpen = ({ status }: Approval): boolean => status === 'pending';
const isFinal = (approval: Approval): boolean => approval.status !== 'pending' && approval.settled;

/** The approvals that aren't skipped, newest first. If all are skipped, returns only the newest. */
function countedApprovalsIn(series: readonly Approval[]): readonly Approval[] {
  const sorted = series.toSorted(newestFirst);
  const unanswered = unansweredRenewalsIn(series);
  const counting = sorted.filter((approval) => !isSkipped(approval, series) && !unanswered.has(approval.id));
  return counting.length > 0 ? counting : sorted.slice(0, 1);
}

/** A cancelled approval is skipped, so that the one before it counts again, unless someone had objected to it. */
function isSkipped(approval: Approval, series: readonly Approval[]): boolean {
  if (approval.status !== 'cancelled' || isCancelledAfterObjection(approval)) return false;
  if (approval.cancelled !== 'restarted') return true;
  // A restart cancels the old approval before starting the new one. No earlier approval may hold in between.
  return series.some(({ follows }) => follows === approval.id);
}

type UnansweredRenewals = ReadonlyMap<ApprovalId, Approval>;

/**
 * The renewals that ended unanswered, by their IDs, each with the approval that it was to renew. They don't count, so
 * that approval holds until its own date.
 */
export function unansweredRenewalsIn(series: readonly Approval[]): UnansweredRenewals {
  const unanswered = new Map<ApprovalId, Approval>();
  let previous: Approval | undefined;
  for (const approval of series.toSorted(newestFirst).reverse()) {
    if (isSkipped(approval, series)) continue;
    if (previous && hasEndedUnanswered(approval) && renewsValidity(approval, previous, unanswered))
      unanswered.set(approval.id, previous);
    else previous = approval;
  }
  return unanswered;
}

/** Whether a deadline ended the approval, and no one had objected. */
function hasEndedUnanswered(approval: Approval): boolean {
  const isRejectedByDeadline = approval.status === 'rejected' && !isRejectedByPeople(approval);
  return (approval.status === 'expired' || isRejectedByDeadline) && !approval.steps.some(hasObjection);
}

/** Whether the approval asks for a new term of `earlier`, rather than about an edit. */
function renewsValidity(approval: Approval, earlier: Approval, unanswered: UnansweredRenewals): boolean {
  const hasValidity = earlier.status === 'approved' && earlier.validUntil !== undefined;
  return hasValidity && !isAboutEdit(approval) && continues(approval, earlier, unanswered);
}

const isAboutEdit = (approval: Approval): boolean => approval.afterEdit !== undefined && !isRenewal(approval);

/**
 * For a renewal that ended unanswered, its listing's note of the approval that it was to renew. Any renewal still has
 * that note just after it closes, so the record itself has to say how it ended.
 */
export const unrenewedApprovalOf = (approval: Approval): NonNullable<Approval['listing']>['renews'] =>
  hasEndedUnanswered(approval) && !isAboutEdit(approval) ? approval.listing?.renews : undefined;

/** Whether the approval renews or restarts `earlier`, or repeats a renewal of it that ended unanswered. */
const continues = ({ follows }: Approval, earlier: Approval, unanswered: UnansweredRenewals): boolean =>
  follows !== undefined && (follows === earlier.id || unanswered.get(follows)?.id === earlier.id);

/** An objection can't be cancelled away, so such an approval counts both in its series and beside other series. */
export const isCancelledAfterObjection = ({ status, steps }: Approval): boolean =>
  status === 'cancelled' && steps.some(hasObjection);

/** Whether anyone's last decision was a rejection or a request for changes, even one that a new round has cleared. */
export const hasObjection = (step: Step): boolean =>
  step.approvers.some(({ decision, hasObjected }) => (decision ? isObjection(step, decision) : hasObjected));

/** The approvals that have replaced this one in its series, newest first. A renewal does so as soon as it starts. */
export function successorsOf(approval: Approval, onSubject: readonly Approval[]): readonly Approval[] {
  const series = seriesOf(onSubject, approval);
  const counted = countedApprovalsIn(series);
  const [newest] = counted;
  // A rejection that overrules the newest approval gives the verdict, so it replaces that one, although it is older.
  const overrulesNewest = newest !== undefined && overrulerOf(newest, series)?.id === approval.id;
  if (overrulesNewest) return [];
  const overruler = overrulerOf(approval, series);
  // An unanswered renewal replaces no approval that counts, but it does replace the attempts before it.
  const unanswered = unansweredRenewalsIn(series);
  const attempts = unanswered.has(approval.id) ? series.filter(({ id }) => unanswered.has(id)) : [];
  return [...counted, ...attempts]
    .filter((other) => other.id !== approval.id && (isNewerThan(other, approval) || other === overruler))
    .sort(newestFirst);
}

const isNewerThan = (approval: Approval, other: Approval): boolean => newestFirst(approval, other) < 0;

/** The others, newest first, whether or not they count. */
export function splitByAge(
  approval: Approval,
  all: readonly Approval[],
): Record<'older' | 'newer', readonly Approval[]> {
  const others = all.filter(({ id }) => id !== approval.id).sort(newestFirst);
  return {
    older: others.filter((other) => isNewerThan(approval, other)),
    newer: others.filter((other) => isNewerThan(other, approval)),
  };
}

// Overruling

/** The rejection that overrules an approval. If there are several, a final one wins, because it can't be undone. */
export function overrulerOf(approval: Approval, series: readonly Approval[]): ClosedApproval | undefined {
  if (approval.status === 'rejected') return undefined;
  return series
    .filter(isRejectedByPeople)
    .filter((rejected) => wouldOverrule(rejected, approval, rejected.closedAt))
    .sort((one, other) => Number(other.settled) - Number(one.settled) || newestFirst(one, other))[0];
}

/** Whether a rejection of `rejected` at this time overrules the other approval. */
function wouldOverrule(rejected: Approval, other: Approval, rejectedAt: Instant): boolean {
  if (other.id === rejected.id || seriesIdOf(other) !== seriesIdOf(rejected)) return false;
  // Consent in the same instant as the rejection isn't after it (`<=`). But a request that starts in that instant is a
  // new attempt (`<`), even if its silence counts as consent from the start.
  const hadConsentByThen = other.startedAt < rejectedAt && other.steps.some((step) => consentSince(step) <= rejectedAt);
  // A rule is off after a rejection, so one that approved in the same instant can't have known of it.
  const wasApprovedByRule = other.status === 'approved' && other.byRule === true && other.closedAt <= rejectedAt;
  return hadConsentByThen || wasApprovedByRule || isNewerThan(rejected, other);
}

/** False if a deadline rejected the approval only because no one answered. */
const isRejectedByPeople = (approval: Approval): approval is ClosedApproval =>
  approval.status === 'rejected' && approval.steps.some(isStepRejectedByPeople);

function isStepRejectedByPeople(step: Step): boolean {
  if (step.status !== 'rejected') return false;
  // A lost vote counts, even if the deadline closed it.
  if (step.winner !== undefined) return true;
  return step.because !== 'expiry';
}

/** When the step got its first approving decision, or the start of a silence that could approve it. */
function consentSince(step: Step): Instant {
  const consents = step.approvers.flatMap(({ decision }) =>
    decision && isConsent(step, decision) ? [decision.at] : [],
  );
  return Math.min(...consents, silenceSince(step) ?? Number.POSITIVE_INFINITY);
}

/** In a step that approves at its deadline, silence is consent from the start, unless people approved it themselves. */
function silenceSince(step: Step): Instant | undefined {
  if (!('openedAt' in step) || step.deadline?.onExpiry !== 'approve') return undefined;
  const isDecided = step.status === 'approved' && step.because !== 'expiry';
  return isDecided ? undefined : step.openedAt;
}

/** The open approvals that Baton cancels, because a final rejection overrules them. */
export const overruledAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  onSubject.filter((approval) => isOpen(approval) && overrulerOf(approval, onSubject)?.settled === true);

/** Whether the actions of an outcome may run. They wait while an overruling rejection can still be undone. */
export function actionClearanceOf(approval: Approval, onSubject: readonly Approval[]): 'run' | 'wait' | 'never' {
  const rejection = overrulerOf(approval, onSubject);
  if (rejection === undefined) return 'run';
  return rejection.settled ? 'never' : 'wait';
}

/** The approvals, open or approved, that would no longer count if this one were rejected now. Newest first. */
export function endedByRejecting(approval: Approval, onSubject: readonly Approval[]): readonly Approval[] {
  const afterAllDecisions = Number.MAX_SAFE_INTEGER;
  const liveStates: readonly VerdictState[] = ['pending', 'provisional', 'approved'];
  return onSubject
    .filter((other) => wouldOverrule(approval, other, afterAllDecisions))
    .filter((other) => liveStates.includes(decidingApprovalFor(other, onSubject, AS_RECORDED).state))
    .sort(newestFirst);
}

// All series of a subject

/**
 * The approvals that a verdict could depend on, now or after a cancellation or an undo. The rest can be dropped, oldest
 * first. A subject lists only so many. Nothing replaces a direct request, so its series is needed only while it holds.
 */
export function approvalsToKeep(onSubject: readonly Approval[]): readonly Approval[] {
  const lastFinalOutcomes = groupBySeries(onSubject).flatMap((series) => {
    const last = countedApprovalsIn(series).find(isFinal);
    return last && (!isDirect(last.definition) || holdsIn(series, last, AS_RECORDED)) ? [last] : [];
  });
  const couldHold = onSubject.filter((approval) => isOpen(approval) || approval.status === 'approved');
  const rejections = [...lastFinalOutcomes, ...couldHold].flatMap((approval) => overrulerOf(approval, onSubject) ?? []);
  // A request that repeats an unanswered renewal names only that, and not the approval that is still in force.
  const unanswered = groupBySeries(onSubject).flatMap((series) => {
    const renewals = unansweredRenewalsIn(series);
    return series.filter(({ id }) => {
      const renewed = renewals.get(id);
      return renewed !== undefined && lastFinalOutcomes.includes(renewed) && holdsIn(series, renewed, AS_RECORDED);
    });
  });
  const unfinished = onSubject.filter((approval) => !isFinal(approval));
  return [...new Set([...unfinished, ...lastFinalOutcomes, ...rejections, ...unanswered])];
}

/** The open approvals of a subject that can still pass, newest first. */
export const openAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  groupBySeries(onSubject)
    .flatMap((series) => series.filter((approval) => isOpen(approval) && overrulerOf(approval, series) === undefined))
    .sort(newestFirst);

/** The deciding approval for each of a subject's series, newest first. */
export const decidingApprovalsPerSeries = (onSubject: readonly Approval[], at: Instant): readonly DecidingApproval[] =>
  groupBySeries(onSubject)
    .flatMap((series) => decidingApprovalIn(series, at) ?? [])
    .sort((one, other) => newestFirst(one.approval, other.approval));

/** Whether every approval in the series was cancelled, and no one had objected. */
export const isSeriesAbandoned = (series: readonly Approval[]): boolean =>
  series.every((approval) => approval.status === 'cancelled' && !isCancelledAfterObjection(approval));

/**
 * The one state that a subject shows, which is what the workflow rule would answer for its definitions: a pending series
 * comes first, then the newest verdict, but never "approved" while another series doesn't hold.
 */
export function overallVerdictOf(
  onSubject: readonly Approval[],
  at: Instant,
  archived: readonly DefinitionId[] = [],
): DecidingApproval | undefined {
  const shown = shownVerdictsOf(onSubject, at, archived);
  const [newest, ...others] = shown;
  const pending = shown.find(({ state }) => state === 'pending');
  if (pending !== undefined) return pending;
  if (newest?.state !== 'approved' && newest?.state !== 'provisional') return newest;

  const contradicting = others.filter((other) => contradicts(other, newest.approval));
  // A provisional approval will hold by itself, so a series that needs someone's attention is shown first.
  const contradiction = contradicting.find(({ state }) => state !== 'provisional') ?? contradicting[0];
  if (contradiction !== undefined || newest.state === 'provisional') return contradiction ?? newest;
  const isDirectRequest = isDirect(newest.approval.definition);
  return isDirectRequest ? newest : (shown.find(({ renewal }) => renewal !== undefined) ?? newest);
}

/**
 * The verdicts that make up a subject's state, newest first: those of its definitions, or else its direct requests.
 * Abandoned series count only if no other exists. So do those of `archived` definitions, unless they wait for people.
 */
export function shownVerdictsOf(
  onSubject: readonly Approval[],
  at: Instant,
  archived: readonly DefinitionId[] = [],
): readonly DecidingApproval[] {
  const all = decidingApprovalsPerSeries(onSubject, at);
  const notAbandoned = all.filter(({ approval }) => !isSeriesAbandoned(seriesOf(onSubject, approval)));
  const isWaiting = ({ approval, state }: DecidingApproval) =>
    state !== 'approved' && openAmong(seriesOf(onSubject, approval)).length > 0;
  const active = notAbandoned.filter((each) => !archived.includes(each.approval.definition.id) || isWaiting(each));
  const byDefinition = active.filter(({ approval }) => !isDirect(approval.definition));
  return [byDefinition, active, notAbandoned].find((candidates) => candidates.length > 0) ?? all;
}

/**
 * A definition's series that doesn't hold, or another direct request about the same content that was rejected, or
 * cancelled after an objection.
 */
function contradicts({ approval: other, state }: DecidingApproval, approved: Approval): boolean {
  if (!isDirect(other.definition)) return state !== 'approved';
  // `isSameContent` leaves out a work item's files. `rejectsFilesOf` is false if Ben rejected one quote.pdf, and Cleo
  // approved its replacement.
  const isSame = isSameContent(currentContent(other), currentContent(approved));
  const isOpposed = state === 'rejected' || isCancelledAfterObjection(other);
  return isOpposed && isSame && rejectsFilesOf(other, approved);
}

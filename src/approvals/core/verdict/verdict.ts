import type { ApprovalId, DefinitionId, Instant } from '../../../base/shared/brand';
import { currentContent, isDeleted, isSameContent, isTrial } from '../approval';
import { rejectsFilesOf } from '../content/attachments';
import { isDirect } from '../direct';
import type { Approval, ClosedApproval, Step } from '../model';
import { isConsent, isObjection } from '../steps/steps';
import { newestFirst } from './order';

/** Combines a line's approvals into one verdict. This is the only code that decides which of them counts. */

export type VerdictState = Approval['status'] | 'not-started' | 'provisional' | 'outdated' | 'lapsed';

export type Verdict = {
  readonly state: VerdictState;
  readonly holds: boolean;
  /** The approval that the state comes from. */
  readonly by?: ApprovalId;
  /** A pending approval, even if another approval holds. */
  readonly open?: ApprovalId;
};

/** An approval, with the state that it gives its line. */
export type DecidingApproval = { readonly approval: Approval; readonly state: Exclude<VerdictState, 'not-started'> };

/** The time to use for a stored copy of a verdict. The copy is rewritten when the sweep records a lapse. */
export const AS_RECORDED: Instant = 0;

/**
 * A definition's approvals of one subject form a line, named by the definition's ID. Each direct request begins a line of
 * its own, which only a restart continues.
 */
export const lineOf = ({ definition, line, id }: Approval): string =>
  isDirect(definition) ? (line ?? id) : definition.id;

export const lineIn = (onSubject: readonly Approval[], approval: Approval): readonly Approval[] =>
  onSubject.filter((each) => lineOf(each) === lineOf(approval));

/** Leaves out trials, which no surface may mistake for real approvals. */
export const linesIn = (onSubject: readonly Approval[]): readonly (readonly Approval[])[] =>
  [...new Set(onSubject.filter((each) => !isTrial(each)).map(lineOf))].map((line) =>
    onSubject.filter((each) => lineOf(each) === line),
  );

/** `line` includes archived and deleted approvals, in any order. */
export function verdictOf(line: readonly Approval[], at: Instant): Verdict {
  const deciding = decidingApprovalIn(line, at);
  if (deciding === undefined) return { state: 'not-started', holds: false };
  const { state, approval } = deciding;
  const open = line.toSorted(newestFirst).find(isOpen)?.id;
  return { state, holds: state === 'approved', by: approval.id, open };
}

/** The verdict with the approval that it comes from, for surfaces that show details. Undefined for an empty line. */
export function decidingApprovalIn(line: readonly Approval[], at: Instant): DecidingApproval | undefined {
  const [newest, before] = countedApprovalsIn(line);
  if (newest === undefined) return undefined;
  const own = decidingApprovalFor(newest, line, at);
  const isUnfinished = own.state === 'pending' || own.state === 'provisional';
  const renewed =
    isUnfinished && before && before.id === newest.follows ? decidingApprovalFor(before, line, at) : undefined;
  return renewed?.state === 'approved' ? renewed : own;
}

/**
 * Whether this approval is approved, final, valid, not outdated and not overruled. A newer one may still be pending. One
 * that has dropped out of its line no longer follows its subject, so it doesn't hold.
 */
export const holdsIn = (line: readonly Approval[], approval: Approval, at: Instant): boolean =>
  line.some(({ id }) => id === approval.id) && decidingApprovalFor(approval, line, at).state === 'approved';

function decidingApprovalFor(approval: Approval, line: readonly Approval[], at: Instant): DecidingApproval {
  const rejection = overrulerOf(approval, line);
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
function countedApprovalsIn(line: readonly Approval[]): readonly Approval[] {
  const sorted = line.toSorted(newestFirst);
  const counting = sorted.filter((each) => !isSkipped(each, line));
  return counting.length > 0 ? counting : sorted.slice(0, 1);
}

/** A restart cancels the old approval before starting the new one. No earlier approval may hold in between. */
function isSkipped(approval: Approval, line: readonly Approval[]): boolean {
  if (approval.status !== 'cancelled' || isCancelledAfterObjection(approval)) return false;
  return approval.cancelled !== 'restarted' || line.some(({ follows }) => follows === approval.id);
}

/** An objection can't be cancelled away, so such an approval counts both in its line and beside other lines. */
export const isCancelledAfterObjection = ({ status, steps }: Approval): boolean =>
  status === 'cancelled' && steps.some(hasObjection);

/** Whether anyone's last decision was a rejection or a request for changes, even one that a new round has cleared. */
const hasObjection = (step: Step): boolean =>
  step.approvers.some(({ decision, hasObjected }) => (decision ? isObjection(step, decision) : hasObjected));

/** The approvals that have taken this one's place in its line, newest first. A renewal does so as soon as it starts. */
export function successorsOf(approval: Approval, onSubject: readonly Approval[]): readonly Approval[] {
  const line = lineIn(onSubject, approval);
  const counting = countedApprovalsIn(line);
  const [newest] = counting;
  if (newest !== undefined && overrulerOf(newest, line)?.id === approval.id) return [];
  const rejection = overrulerOf(approval, line);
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
export function overrulerOf(approval: Approval, line: readonly Approval[]): ClosedApproval | undefined {
  if (approval.status === 'rejected') return undefined;
  return line
    .filter(isRejectedByPeople)
    .filter((rejected) => wouldOverrule(rejected, approval, rejected.closedAt))
    .sort((one, other) => Number(other.settled) - Number(one.settled) || newestFirst(one, other))[0];
}

/** Whether a rejection of `rejected` at this time overrules the other approval. */
function wouldOverrule(rejected: Approval, other: Approval, at: Instant): boolean {
  if (other.id === rejected.id || lineOf(other) !== lineOf(rejected)) return false;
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
export function actionsOf(approval: Approval, onSubject: readonly Approval[]): 'run' | 'wait' | 'never' {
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
 * first. Nothing replaces a direct request, so its line is needed only while it holds.
 */
export function approvalsToKeep(onSubject: readonly Approval[]): readonly Approval[] {
  const lastWords = linesIn(onSubject).flatMap((line) => {
    const last = countedApprovalsIn(line).find(isFinal);
    return last && (!isDirect(last.definition) || holdsIn(line, last, AS_RECORDED)) ? [last] : [];
  });
  const couldHold = onSubject.filter((each) => isOpen(each) || each.status === 'approved');
  const rejections = [...lastWords, ...couldHold].flatMap((each) => overrulerOf(each, onSubject) ?? []);
  return [...new Set([...onSubject.filter((each) => !isFinal(each)), ...lastWords, ...rejections])];
}

/** The open approvals of a subject that can still pass, newest first. */
export const openAmong = (onSubject: readonly Approval[]): readonly Approval[] =>
  linesIn(onSubject)
    .flatMap((line) => line.filter((each) => isOpen(each) && overrulerOf(each, line) === undefined))
    .sort(newestFirst);

/** The deciding approval for each of a subject's lines, newest first. */
export const decidingApprovalsPerLine = (onSubject: readonly Approval[], at: Instant): readonly DecidingApproval[] =>
  linesIn(onSubject)
    .flatMap((line) => decidingApprovalIn(line, at) ?? [])
    .sort((one, other) => newestFirst(one.approval, other.approval));

/** Whether every approval in the line was cancelled, and no one had objected. */
export const isAbandoned = (line: readonly Approval[]): boolean =>
  line.every((each) => each.status === 'cancelled' && !isCancelledAfterObjection(each));

/**
 * One state for all lines of a subject: an open approval, or else the newest verdict, but never "approved" while a
 * definition's line doesn't hold. Abandoned lines and those of `archived` definitions count only if there are no others.
 */
export function overallVerdictOf(
  onSubject: readonly Approval[],
  at: Instant,
  archived: readonly DefinitionId[] = [],
): DecidingApproval | undefined {
  const [open] = openAmong(onSubject);
  if (open !== undefined) return { approval: open, state: 'pending' };

  const all = decidingApprovalsPerLine(onSubject, at);
  const live = all.filter(({ approval }) => !isAbandoned(lineIn(onSubject, approval)));
  const active = live.filter(({ approval }) => !archived.includes(approval.definition.id));
  const [newest, ...others] = [active, live, all].find((each) => each.length > 0) ?? [];
  if (newest?.state !== 'approved' && newest?.state !== 'provisional') return newest;
  const against = others.filter((each) => contradicts(each, newest.approval));
  return against.find(({ state }) => state !== 'provisional') ?? against[0] ?? newest;
}

/**
 * A definition's line that doesn't hold, or another direct request about the same content that was rejected, or
 * cancelled after an objection.
 */
function contradicts({ approval: other, state }: DecidingApproval, approved: Approval): boolean {
  if (!isDirect(other.definition)) return state !== 'approved';
  const isSame = isSameContent(currentContent(other), currentContent(approved));
  const isOpposed = state === 'rejected' || isCancelledAfterObjection(other);
  return isDirect(approved.definition) && isOpposed && isSame && rejectsFilesOf(other, approved);
}

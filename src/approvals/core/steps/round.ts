import type { Instant } from '../../../base/shared/brand';
import { isExternal } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { currentContent } from '../approval';
import { objectedSince, rejectersAfter, rejectionsElsewhereAfter } from '../deadlines/objections';
import { expiryOf } from '../deadlines/overdue';
import { withGap } from '../deadlines/time-to-object';
import type { Approval, Approver, OpenStep, Step, StepClock, StepTerms } from '../model';
import { isObjection, isUndecided, roundOf, termsOf, toOpenStep, toWaitingStep } from './steps';

/**
 * Starts a step over, for example after an edit. A round is one time that a step asks its approvers about one version
 * of the content, and raising an approver's `round` is what sends them a new request. Every new round is built here
 * from the step's terms, so no decision or escalation of the last one is left behind.
 */

/** People edit in bursts, so a new request waits until the content has been unchanged for this long. */
const EDIT_DEBOUNCE_MS = 5 * MINUTE_MS;
const LONGEST_WAIT_MS = 60 * MINUTE_MS;

/** Begins a round whose requests go out at once. */
export function askNow(step: Step, at: Instant): OpenStep {
  const terms = withoutRound(step, at);
  // `askedAbout` marks a request whose content has changed since it was sent, which isn't true of a new one.
  const approvers = withNewRequests(terms.approvers).map(({ askedAbout: _, ...approver }) => approver);
  return toOpenStep({ ...terms, approvers }, at);
}

/** Begins a round after an edit. Until the new requests go out, people decide from their existing requests. */
export function askAfterEditsStop({ due }: Pick<Approval, 'due'>, step: Step, at: Instant): OpenStep {
  // A due date that was chosen for the whole approval stays. Any other clock starts again with the new requests.
  const clock = due !== undefined && 'clock' in step ? step.clock : undefined;
  return { ...toOpenStep(withoutRound(step, at), at), clock, nextRequest: planNextRequest(step, at) };
}

/** Sends a step back to waiting. If it had asked anyone, its round begins when it is reached again. */
export function askLater(step: Step, at: Instant): Step {
  if (step.status === 'waiting' || step.status === 'left-out') return step;
  const terms = withoutRound(step, at);
  const wasAsked = 'openedAt' in step && step.openedAt !== undefined;
  return toWaitingStep({ ...terms, approvers: wasAsked ? withNewRequests(terms.approvers) : terms.approvers });
}

/**
 * Clears the decisions in a step that isn't open yet. It has any only if a move to another space or a change of
 * reporter has reset it, which keeps rejections.
 */
export function withoutKeptRejections(step: Step): Step {
  if (step.status !== 'waiting' && step.status !== 'resolving') return step;
  const approvers = step.approvers.map((seat) => (seat.decision ? withNewRequest(withoutDecision(step, seat)) : seat));
  return { ...step, approvers, rejectedBy: rejectersAfter(step) };
}

/** The step without its decisions and escalations. It remembers only comments, and who has objected. */
function withoutRound(step: Step, at: Instant): StepTerms {
  const approvers = step.approvers.map((seat) => withoutEscalation(withoutDecision(step, seat), at));
  return {
    ...termsOf(step),
    approvers,
    rejectedBy: rejectersAfter(step),
    rejectedElsewhere: rejectionsElsewhereAfter(step),
  };
}

function withoutDecision(step: Step, { decision, objectedIn, attempt, ...approver }: Approver): Approver {
  if (decision === undefined) return approver;
  const { commented, at, sequence, by, kind } = decision;
  const hasObjected = isObjection(step, decision) || undefined;
  const basis = kind === 'request-changes' ? decision.basis : undefined;
  const earlier = commented || hasObjected ? { at, sequence, by, kind, basis } : undefined;
  return { ...approver, earlier, hasObjected };
}

/** A person whom an escalation added leaves again. If they had reassigned a seat before, that departure is restored. */
const withoutEscalation = ({ leftBefore, ...approver }: Approver, at: Instant): Approver =>
  approver.added === 'escalation' && approver.left === undefined
    ? { ...approver, left: leftBefore ?? { reason: 'no-longer-named', at } }
    : approver;

const withNewRequests = (approvers: readonly Approver[]): readonly Approver[] =>
  approvers.map((approver) => (approver.left === undefined ? withNewRequest(approver) : approver));

const withNewRequest = (approver: Approver, round = approver.round + 1): Approver => ({ ...approver, round });

/** Plans the delayed requests. Each edit postpones them, up to a limit that counts from the first edit. */
function planNextRequest(step: Step, at: Instant): OpenStep['nextRequest'] {
  const earlierPlan = step.status === 'open' ? step.nextRequest : undefined;
  const firstEditAt = earlierPlan?.since ?? at;
  const sendAt = Math.min(at + EDIT_DEBOUNCE_MS, firstEditAt + LONGEST_WAIT_MS);
  return { since: firstEditAt, at: sendAt, only: positionsToAskAgain(step) };
}

/**
 * The positions of the approvers who need a new request, or undefined for everyone. Usually these are the ones who had
 * decided. An undecided approver keeps their request, which shows the edit.
 */
function positionsToAskAgain(step: Step): readonly number[] | undefined {
  // Everyone needs one if their requests had closed, or if their silence would approve the new content.
  if (step.status !== 'open' || step.deadline?.onExpiry === 'approve') return undefined;
  const alreadyPlanned = step.nextRequest === undefined ? [] : step.nextRequest.only;
  const isPlannedForEveryone = alreadyPlanned === undefined;
  if (isPlannedForEveryone) return undefined;

  return step.approvers.flatMap((approver, position) => {
    // A link in an email expires at the old deadline, and the new round gets a new one.
    const hasExpiringLink = expiryOf(step) !== undefined && decidesByEmailLink(approver);
    return approver.decision !== undefined || hasExpiringLink || alreadyPlanned.includes(position) ? [position] : [];
  });
}

const decidesByEmailLink = ({ id, outside, delegates }: Approver): boolean =>
  outside !== undefined || [id, ...delegates.map((delegate) => delegate.id)].some(isExternal);

export const getsNextRequest = ({ nextRequest, approvers }: OpenStep, approver: Approver): boolean =>
  nextRequest !== undefined && (nextRequest.only?.includes(approvers.indexOf(approver)) ?? true);

/** A person who gets their seat back is asked at once, so they need none of the delayed requests. */
export function nextRequestAfterLookup(before: OpenStep, approvers: readonly Approver[]): OpenStep['nextRequest'] {
  const { nextRequest } = before;
  const hasRejoined = (position: number): boolean =>
    before.approvers[position]?.left !== undefined && approvers[position]?.left === undefined;
  const planned = nextRequest?.only ?? [...before.approvers.keys()];
  if (nextRequest === undefined || !planned.some(hasRejoined)) return nextRequest;
  return { ...nextRequest, only: planned.filter((position) => !hasRejoined(position)) };
}

/** Sends the delayed requests, and starts `clock`. Escalations that were already scheduled keep their times. */
export function withRequestsSent(step: OpenStep, clock: StepClock | undefined, at: Instant): OpenStep {
  const { nextRequest: _, ...rest } = step;
  // An approver without `askedAbout` joined after the last edit, so their request is up to date.
  const isDue = (seat: Approver) => isUndecided(seat) && seat.askedAbout !== undefined && getsNextRequest(step, seat);
  // A channel's message belongs to the step's highest round, so going above that gives the channel a new one too.
  const round = roundOf(step) + 1;
  const { escalations, escalated } = step.clock ?? clock ?? { escalations: [], escalated: 0 };
  return {
    ...rest,
    openedAt: at,
    approvers: step.approvers.map((seat) => (isDue(seat) ? withNewRequest(seat, round) : seat)),
    clock: clock && { ...clock, escalations, escalated },
  };
}

/**
 * Runs after each command, for the open steps that count silence as consent at their deadline. The approvers' time to
 * object restarts if the content has changed, and excludes any period in which no one could decide, or in which an
 * objection stood, so that silence seemed not to count.
 */
export function updateSilencePeriods(before: Approval, after: Approval, at: Instant): Approval {
  const blockedSince = startOfEndedBlock(before, after);
  const steps = after.steps.map((step, index) => {
    if (step.status !== 'open' || step.deadline?.onExpiry !== 'approve') return step;
    const former = before.steps[index];
    const isSameRound = former !== undefined && 'openedAt' in former && former.openedAt === step.openedAt;
    // A round that this command began has its full time ahead.
    if (!isSameRound) return step;

    const hasContentChanged = contentAskedIn(before, former) !== contentAsked(after);
    if (hasContentChanged && after.terms.changes.onChange !== 'ignore') return restartSilence(step, at);
    return withGapSince(step, [blockedSince, startOfEndedObjection(former, step)], at);
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

function withGapSince(step: OpenStep, starts: readonly (Instant | undefined)[], until: Instant): OpenStep {
  const from = Math.min(...starts.map((start) => start ?? until));
  return from === until ? step : { ...step, clock: withGap(step.clock, { from, until }) };
}

/** If the oldest objection has just been taken back, since when it had stood in this round. */
const startOfEndedObjection = (before: Step, after: OpenStep): Instant | undefined =>
  objectedSince(after) > objectedSince(before) ? Math.max(objectedSince(before), after.openedAt) : undefined;

/** If the approval has just stopped being outdated or unreadable, the time at which that state began. */
function startOfEndedBlock(before: Approval, after: Approval): Instant | undefined {
  const starts = [
    after.outdatedAt === undefined ? before.outdatedAt : undefined,
    after.unreadable === undefined ? before.unreadable?.since : undefined,
  ].filter((start) => start !== undefined);
  return starts.length === 0 ? undefined : Math.min(...starts);
}

/** The digest of the content that requests ask about. For an outdated approval, that is the content before the edit. */
const contentAsked = (approval: Approval): string =>
  (approval.outdatedAt === undefined ? currentContent(approval) : approval.basis).digest;

/**
 * The digest that this step last asked about. For a closed or returned step, which an undo may reopen, that is the
 * content of the decision that stopped it.
 */
function contentAskedIn(approval: Approval, step: Step): string {
  if (step.status === 'open') return contentAsked(approval);
  const stoppedAt = step.status === 'returned' ? step.returnedAt : 'closedAt' in step && step.closedAt;
  // That decision may be in a parallel step, whose rejection cut this one short.
  const stoppedBy = approval.steps
    .flatMap(({ approvers }) => approvers)
    .find(({ decision }) => decision?.at === stoppedAt);
  return stoppedBy?.decision?.basis ?? contentAsked(approval);
}

/**
 * Gives the approvers their full time again, and keeps decisions and escalations. The deadline is an estimate, and
 * there are no reminders, until `withRequestsSent` starts the new clock.
 */
function restartSilence(step: OpenStep, at: Instant): OpenStep {
  const { clock, openedAt } = step;
  // A past deadline isn't moved. The whole round becomes a gap instead, because no one had time to review this content.
  const isPastDeadline = at >= (expiryOf(step) ?? Number.POSITIVE_INFINITY);
  if (isPastDeadline) return { ...step, clock: withGap(clock, { from: openedAt, until: at }) };
  return {
    ...step,
    openedAt: at,
    clock: clock && { ...clock, dueAt: clock.dueAt + at - openedAt, remindAt: [], reminded: 0, gaps: undefined },
    nextRequest: planNextRequest(step, at),
  };
}

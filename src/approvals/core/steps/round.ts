import type { Instant } from '../../../base/shared/brand';
import { isExternal } from '../../../base/shared/brand';
import { MINUTE_MS } from '../../../base/shared/durations';
import { currentContent } from '../approval';
import { expiryOf } from '../deadlines/overdue';
import { withGap } from '../deadlines/time-to-object';
import type { Approval, Approver, OpenStep, Step, StepClock, StepTerms } from '../model';
import { isObjection, isUndecided, roundOf, termsOf, toOpenStep, toWaitingStep } from './steps';

/**
 * A round is one question about one content: a step's requests, clock, escalations, decisions and silences. Every new
 * round is built here from the step's terms, so nothing of the last one is left behind.
 */

/** People edit in bursts, so a new request waits until the content has been unchanged for this long. */
const EDIT_DEBOUNCE_MS = 5 * MINUTE_MS;
const LONGEST_WAIT_MS = 60 * MINUTE_MS;

/** The step without its decisions and escalations. It remembers only comments, and who has objected. */
function withoutRound(step: Step, at: Instant): StepTerms {
  const approvers = step.approvers.map((each) => withoutEscalation(withoutDecision(step, each), at));
  return { ...termsOf(step), approvers };
}

function withoutDecision(step: Step, { decision, objectedIn: _, ...approver }: Approver): Approver {
  if (decision === undefined) return approver;
  const { commented, at, sequence, by, kind } = decision;
  const earlier = commented || kind === 'reject' ? { at, sequence, by, kind } : undefined;
  return { ...approver, earlier, hasObjected: isObjection(step, decision) || undefined };
}

const withoutEscalation = ({ leftBefore, ...approver }: Approver, at: Instant): Approver =>
  approver.added === 'escalation' && approver.left === undefined
    ? { ...approver, left: leftBefore ?? { reason: 'no-longer-named', at } }
    : approver;

const withNewRequests = (approvers: readonly Approver[], which: (approver: Approver) => boolean): readonly Approver[] =>
  approvers.map((each) => (each.left === undefined && which(each) ? withNewRequest(each) : each));

/** An objection that Baton had to refuse since the last edit still keeps the approver from counting as silent. */
const withNewRequest = ({ round, objectedIn, ...approver }: Approver, next = round + 1): Approver => ({
  ...approver,
  round: next,
  objectedIn: objectedIn === round ? next : undefined,
});

/** Begins a round whose requests go out at once. */
export function askNow(step: Step, at: Instant): OpenStep {
  const terms = withoutRound(step, at);
  const approvers = withNewRequests(terms.approvers, () => true).map(({ askedAbout: _, ...each }) => each);
  return toOpenStep({ ...terms, approvers }, at);
}

/** Begins a round after an edit. Until the new requests go out, people decide from their existing requests. */
export function askAfterEditsStop({ due }: Pick<Approval, 'due'>, step: Step, at: Instant): OpenStep {
  const clock = due !== undefined && 'clock' in step ? step.clock : undefined;
  return { ...toOpenStep(withoutRound(step, at), at), clock, nextRequest: nextRequestOf(step, at) };
}

/** A step that isn't open yet has decisions only after a move, which keeps its rejections. */
export const withoutKeptRejections = (step: Step): Step =>
  step.status === 'waiting' || step.status === 'resolving'
    ? {
        ...step,
        approvers: step.approvers.map((each) => (each.decision ? withNewRequest(withoutDecision(step, each)) : each)),
      }
    : step;

/** Sends a step back to waiting. If it had asked anyone, its round begins when it is reached again. */
export function askLater(step: Step, at: Instant): Step {
  if (step.status === 'waiting' || step.status === 'left-out') return step;
  const terms = withoutRound(step, at);
  const wasAsked = 'openedAt' in step && step.openedAt !== undefined;
  return toWaitingStep({ ...terms, approvers: withNewRequests(terms.approvers, () => wasAsked) });
}

function nextRequestOf(step: Step, at: Instant): OpenStep['nextRequest'] {
  const since = (step.status === 'open' ? step.nextRequest?.since : undefined) ?? at;
  return { since, at: Math.min(at + EDIT_DEBOUNCE_MS, since + LONGEST_WAIT_MS), only: clearedPositionsIn(step) };
}

/**
 * An undecided approver keeps their request, which shows the edit. Undefined if everyone needs a new one, because their
 * requests had closed, or their silence would approve.
 */
function clearedPositionsIn(step: Step): readonly number[] | undefined {
  if (step.status !== 'open' || step.deadline?.onExpiry === 'approve') return undefined;
  const earlier = step.nextRequest === undefined ? [] : step.nextRequest.only;
  // A link in an email expires at the deadline, which starts anew.
  const needsRequest = (each: Approver) =>
    each.decision !== undefined || (expiryOf(step) !== undefined && usesLink(each));
  return (
    earlier &&
    step.approvers.flatMap((each, position) => (needsRequest(each) || earlier.includes(position) ? [position] : []))
  );
}

const usesLink = ({ id, outside, delegates }: Approver): boolean =>
  outside !== undefined || [id, ...delegates.map((each) => each.id)].some(isExternal);

export const getsNextRequest = ({ nextRequest, approvers }: OpenStep, approver: Approver): boolean =>
  nextRequest !== undefined && (nextRequest.only?.includes(approvers.indexOf(approver)) ?? true);

/** Sends the delayed requests, and starts `clock`. Anyone who joined after the last edit already has a request. */
export function withRequestsSent(step: OpenStep, clock: StepClock | undefined, at: Instant): OpenStep {
  const { nextRequest: _, ...rest } = step;
  const isDue = (each: Approver) => isUndecided(each) && each.askedAbout !== undefined && getsNextRequest(step, each);
  // A channel gets a new message with the step's highest round.
  const round = roundOf(step) + 1;
  const { escalations, escalated } = step.clock ?? clock ?? { escalations: [], escalated: 0 };
  return {
    ...rest,
    openedAt: at,
    approvers: step.approvers.map((each) => (isDue(each) ? withNewRequest(each, round) : each)),
    clock: clock && { ...clock, escalations, escalated },
  };
}

/**
 * Updates each open step's period of silence after a command. The period restarts if the content has changed since it
 * began, and excludes any time when no one could decide.
 */
export function updateSilencePeriods(before: Approval, after: Approval, at: Instant): Approval {
  const blockedSince = [
    after.outdatedAt === undefined ? before.outdatedAt : undefined,
    after.unreadable === undefined ? before.unreadable?.since : undefined,
  ].filter((each) => each !== undefined);
  const steps = after.steps.map((step, index) => {
    const former = before.steps[index];
    if (step.status !== 'open' || step.deadline?.onExpiry !== 'approve') return step;
    if (former === undefined || !('openedAt' in former) || former.openedAt !== step.openedAt) return step;
    const isOtherContent = contentAskedIn(before, former) !== contentAsked(after);
    if (isOtherContent && after.terms.changes.onChange !== 'ignore') return restartSilence(step, at);
    if (blockedSince.length === 0) return step;
    return { ...step, clock: withGap(step.clock, { from: Math.min(...blockedSince), until: at }) };
  });
  return steps.every((step, index) => step === after.steps[index]) ? after : { ...after, steps };
}

/** An outdated approval still asks about the content before the edit. */
const contentAsked = (approval: Approval): string =>
  (approval.outdatedAt === undefined ? currentContent(approval) : approval.basis).digest;

/** If an undo reopens a step, the step stopped asking at the time of the undone decision. */
function contentAskedIn(approval: Approval, step: Step): string {
  if (step.status === 'open') return contentAsked(approval);
  const stoppedAt = step.status === 'returned' ? step.returnedAt : 'closedAt' in step && step.closedAt;
  const last = approval.steps.flatMap(({ approvers }) => approvers).find(({ decision }) => decision?.at === stoppedAt);
  return last?.decision?.basis ?? contentAsked(approval);
}

/**
 * Decisions and escalations are kept, and the deadline is an estimate until the new requests go out. A past deadline
 * isn't moved, but no one counts as having had time to review this content.
 */
function restartSilence(step: OpenStep, at: Instant): OpenStep {
  const { clock, openedAt } = step;
  if (at >= (expiryOf(step) ?? Number.POSITIVE_INFINITY))
    return { ...step, clock: withGap(clock, { from: openedAt, until: at }) };
  return {
    ...step,
    openedAt: at,
    clock: clock && { ...clock, dueAt: clock.dueAt + at - openedAt, remindAt: [], reminded: 0, gaps: undefined },
    nextRequest: nextRequestOf(step, at),
  };
}

import type { PersonId } from '../../../base/shared/brand';
import { requestRoundOf } from '../../../messaging/core/replaced';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { undoableUntil } from '../../core/approval';
import { customerOf } from '../../core/customer';
import { isExcludedForEdit } from '../../core/editors/editor-seats';
import type { Approval, Step } from '../../core/model';
import { undoOffer } from '../../core/offers/offers';
import { keepsSeatForLater } from '../../core/steps/foreign-seats';
import { decisionOf } from '../../core/steps/seat';
import { actingRequester } from '../../core/steps/stand-in';
import { changeRequestIn, isUndecided, readersOf } from '../../core/steps/steps';
import { awaitedIn, awaitsModerator } from '../../core/steps/vote';
import { DECIDED, pauseText } from '../../core/words';
import { cardOf, formerHolderOf } from '../card';
import { formerDelegateNotes } from './former-delegate';
import {
  type ApprovalMessage,
  decisionLines,
  decisionsIn,
  type MessageSource,
  nameFor,
  namesFor,
  say,
  sayChanged,
  stepFacts,
} from './message';
import { briefStepResult, changedSinceNotes, outcomeInRequest } from './outcome';
import { toReview } from './review';

/** What a request says when its reader has nothing to decide in it. */

export const isFromReadersLatestRound = ({ row }: MessageSource, step: Step, reader: PersonId): boolean =>
  (readersOf(step).get(reader) ?? 0) === requestRoundOf(row);

/** The request for a reader who can't decide in it. Only their latest round lists decisions and offers Undo. */
export function closedRequest(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval } = source;
  const isLatest = isFromReadersLatestRound(source, step, reader);
  const undo = isLatest ? undoOffer(approval, reader, { step: source.row.step }) : undefined;
  const undoDeadline = undo && 'closedAt' in step ? undoableUntil(approval, undo.decision) : undefined;
  const card = cardOf(approval, { id: reader });
  const isResultObvious = approval.status === 'pending' && isPassedBy(step, reader);
  const result = isResultObvious ? [] : resultNotes(step, reader);
  const message = noDecisionMessage(source, step, reader);
  // "Step Review is closed" adds nothing to "Review: Approved."
  const repeatsResult = isLatest && result.length > 0 && message.template.id === 'approval.step-closed';
  return {
    briefValues: repeatsResult ? { step: undefined } : undefined,
    details: isLatest ? decisionsBelow(message, source, step) : [],
    notes: isLatest && approval.status === 'pending' ? [...result, ...pendingNotes(approval)] : [],
    // Its own details and notes, such as those of an outcome, replace the two above.
    ...message,
    review: isLatest ? { ...toReview(card), fields: [] } : undefined,
    page: card,
    facts: [
      ...stepFacts(source),
      ...(undoDeadline === undefined ? [] : [phrase`You can undo your decision until ${{ at: undoDeadline }}`]),
    ],
    offers: { undo },
  };
}

/** If the heading "You approved" says all about the only decision, its line adds just the time and the comment. */
function decisionsBelow({ template }: ApprovalMessage, source: MessageSource, step: Step): ApprovalMessage['details'] {
  const lines = decisionsSoFar(source, step);
  const [only, ...others] = decisionsIn([step]);
  if (template.id !== 'approval.decided' || only === undefined || others.length > 0) return lines;
  const isForAnother = only.decider !== only.id || formerHolderOf(step, only.id) !== undefined;
  if (isForAnother || only.decision.kind === 'vote') return lines;
  return lines?.map((line) => ({ ...line, briefText: phrase`Decided ${{ at: only.decision.at }}` }));
}

/** Whether the step passed with the reader's approval, so that its result would only repeat the list of decisions. */
const isPassedBy = (step: Step, reader: PersonId): boolean =>
  step.status === 'approved' && step.because === 'quorum' && decisionOf(step, reader)?.kind === 'approve';

function resultNotes(step: Step, reader: PersonId): readonly Phrase[] {
  const result = briefStepResult(step, reader);
  return result.length === 0 ? [] : [phrase`${step.name}: ${result}`];
}

/**
 * Omits the note about changed content for an outdated approval, because the message itself already reports the change.
 */
const pendingNotes = (approval: Approval): readonly Phrase[] => [
  ...(approval.outdatedAt === undefined ? changedSinceNotes(approval) : []),
  ...closureNotes(approval),
];

export function closureNotes(approval: Approval): readonly Phrase[] {
  const text = pauseText(approval);
  return text === undefined ? [] : [[text]];
}

export const decisionsSoFar = (source: MessageSource, step: Step): ApprovalMessage['details'] =>
  source.isEmail ? [] : decisionLines(source, decisionsIn([step]));

/**
 * Returns the message if no one can decide, for a reason that is the same for all: the approval is closed or outdated,
 * the step has yet to open (`waiting`, `resolving`), or an approver has asked for changes (`returned`).
 */
export function messageForAllReaders(source: MessageSource, step: Step): ApprovalMessage | undefined {
  const { approval, row } = source;
  if (approval.status !== 'pending') return outcomeInRequest(source, approval);
  if (approval.outdatedAt !== undefined) {
    return sayChanged(source, 'request-outdated');
  }
  if (step.status === 'waiting' || step.status === 'resolving') {
    return say(source, 'not-yet');
  }
  if (step.status !== 'returned') return undefined;
  const changeRequest = changeRequestIn(step);
  const person = changeRequest?.decision.by ?? changeRequest?.id ?? ['An approver'];
  // A public request for changes goes to the customer in the service portal, so the step waits for them.
  const requester = changeRequest?.decision.isPublic
    ? (customerOf(approval) ?? ['the customer'])
    : actingRequester(approval);
  const type = person === row.recipient ? 'returned-by-reader' : 'returned';
  return { ...say(source, type, { person, requester }), details: [] };
}

const willAskLater = ({ status }: Step): boolean =>
  status === 'waiting' || status === 'resolving' || status === 'returned';

/** Explains why the reader has nothing to decide. */
export function noDecisionMessage(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval } = source;
  // While the step waits to ask, the shared message promises a request, which only those with a seat will get.
  const isPromise = approval.status === 'pending' && approval.outdatedAt === undefined && willAskLater(step);
  const hasLostSeat = isPromise && !keepsSeatForLater(approval, step, reader);
  const shared = hasLostSeat ? undefined : messageForAllReaders(source, step);
  if (shared !== undefined) return shared;
  if (step.status === 'left-out') return droppedStepMessage(source, step);
  const ownDecision = decisionOf(step, reader);
  const departure = step.approvers.find(({ id }) => id === reader)?.left;
  const latestRound = readersOf(step).get(reader) ?? 0;
  const hasNewerRequest = latestRound > (requestRoundOf(source.row) ?? latestRound);
  if (step.status === 'open' && departure === undefined && hasNewerRequest) return say(source, 'replaced');
  if (ownDecision !== undefined)
    return say(source, 'decided', { decided: DECIDED[ownDecision.kind], next: nextActionText(source, step) });
  if (departure?.to !== undefined) return say(source, 'reassigned', { to: departure.to });
  return withoutOwnDecision(source, step, reader);
}

/**
 * A left-out step has requests only if it was asked for an empty field, or for a value that has gone. Why is only for
 * those who see the fields.
 */
function droppedStepMessage(source: MessageSource, step: Step): ApprovalMessage {
  const { row } = source;
  const why = [
    step.row?.isRetired
      ? 'You were asked for a value that has since been removed.'
      : 'You were asked because a field was empty. It has been filled in, and the step doesn’t apply.',
  ];
  return { ...say(source, 'step-closed'), notes: row.hidden || readsFromOutside(row) ? [] : [why] };
}

/** For a reader who didn't decide: another person decided in their seat, they were removed, or the step closed. */
export function withoutOwnDecision(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const seatDecision = decisionsIn([step]).find(
    ({ id, delegates }) => id === reader || delegates.some((delegate) => delegate.id === reader),
  );
  const hasEditorSeat = step.approvers.some(({ id, isEditor }) => id === reader && isEditor);
  if (seatDecision === undefined && !hasEditorSeat && isExcludedForEdit(source.approval, step, reader))
    return say(source, 'removed-editor');
  if (seatDecision === undefined) {
    if (step.status !== 'open' && !willAskLater(step)) return say(source, 'step-closed');
    const notes = formerDelegateNotes(source, step, reader);
    return notes.length === 0 ? say(source, 'removed') : { ...say(source, 'removed'), notes };
  }
  const approver = seatDecision.decider === seatDecision.id ? undefined : nameFor(reader, seatDecision.id);
  return say(source, 'decided-by-other', { person: seatDecision.decider, approver });
}

/** Outsiders and readers without access don't learn who is asked in other steps. */
function otherStepsText({ approval, row }: MessageSource): Phrase {
  const open = row.hidden || readsFromOutside(row) ? [] : approval.steps.filter(({ status }) => status === 'open');
  const waiting = open.flatMap((step) => awaitedIn(approval, step));
  return waiting.length === 0
    ? ['The approval continues with its other steps.']
    : phrase`Waiting for ${namesFor(row.recipient, waiting)}.`;
}

function nextActionText(source: MessageSource, step: Step): Phrase {
  if (step.status !== 'open') return otherStepsText(source);
  const { approval, row } = source;
  const moderator = awaitsModerator(approval, step) ? step.vote?.moderator : undefined;
  if (moderator !== undefined) return phrase`Waiting for ${nameFor(row.recipient, moderator)} to close the vote.`;
  const waiting = step.approvers.filter(isUndecided).map(({ id }) => id);
  return waiting.length === 0
    ? ['The approval is still open.']
    : phrase`Waiting for ${namesFor(row.recipient, waiting)}.`;
}

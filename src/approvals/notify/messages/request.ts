import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import { replacementOf, requestRoundOf } from '../../../messaging/core/replaced';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { shortComment } from '../../../messaging/templates/variables';
import { undoableUntil } from '../../core/approval';
import { withdraw } from '../../core/commands/withdraw';
import { customerOf } from '../../core/customer';
import type { Approval, Decision, Step } from '../../core/model';
import { ownEarlierRemark, portalNoteFor, type RemarkRef } from '../../core/steps/remarks';
import { decisionOf, principalOf, readerSeat, type Seat } from '../../core/steps/seat';
import { actingRequester } from '../../core/steps/stand-in';
import { changeRequestIn, currentApprovers, isEscalatedTo, isUndecided, readersOf } from '../../core/steps/steps';
import { awaitedIn, awaitsModerator } from '../../core/steps/vote';
import { DECIDED, SUBJECT_CLOSED } from '../../core/words';
import { type ApprovalCard, cardOf } from '../card';
import { lateFileNotes, rejectionRemarks, restartNotes } from '../remarks';
import { excerptOf } from './excerpt';
import {
  type ApprovalMessage,
  byName,
  changedParts,
  decisionLines,
  decisionsIn,
  type MessageSource,
  nameFor,
  namesFor,
  overdueIn,
  type StepDecision,
  say,
  sayChanged,
  stepFacts,
} from './message';
import { briefStepResult, changedSinceNotes, outcomeInRequest } from './outcome';
import { toReview } from './review';

/** A request or reminder to one person, showing the current state. It offers only actions that its reader may take. */
export function requestMessage(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval, row } = source;
  if (row.hidden) return hiddenRequest(source, step, reader);
  // The link to a later reminder that has taken over this message's buttons.
  const newer = replacementOf(row);
  if (newer !== undefined && (approval.status === 'pending' || row.kind === 'reminder')) {
    return { ...say(source, 'replaced'), facts: stepFacts(source).slice(0, 1), offers: { newer } };
  }
  const seat = readerSeat(approval, reader, row.step);
  if (!seat.ok || approval.outdatedAt !== undefined) return closedRequest(source, step, reader);
  // A reminder sent by an earlier app version has no round, so it can't offer a decision.
  if (requestRoundOf(row) === undefined) return { ...openRequest(source, seat.value, reader), offers: {} };
  return isFromReadersLatestRound(source, step, reader)
    ? openRequest(source, seat.value, reader)
    : closedRequest(source, step, reader);
}

const isFromReadersLatestRound = ({ row }: MessageSource, step: Step, reader: PersonId): boolean =>
  (readersOf(step).get(reader) ?? 0) === requestRoundOf(row);

/** The request for a reader who can't decide in it. Only their latest round lists decisions and offers Undo. */
function closedRequest(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval } = source;
  const isLatest = isFromReadersLatestRound(source, step, reader);
  const undoable = isLatest ? undoableDecision(source, step, reader) : undefined;
  const undoDeadline = undoable && 'closedAt' in step ? undoableUntil(approval, undoable) : undefined;
  const card = cardOf(approval, { id: reader });
  const isResultObvious = approval.status === 'pending' && isPassedBy(step, reader);
  const result = isResultObvious ? [] : resultNotes(step, reader);
  return {
    details: isLatest ? decisionsSoFar(source, step) : [],
    notes: isLatest && approval.status === 'pending' ? [...result, ...pendingNotes(approval)] : [],
    // Its own details and notes, such as those of an outcome, replace the two above.
    ...noDecisionMessage(source, step, reader),
    review: isLatest ? { ...toReview(card), fields: [] } : undefined,
    page: card,
    facts: [
      ...stepFacts(source),
      ...(undoDeadline === undefined ? [] : [phrase`You can undo your decision until ${{ at: undoDeadline }}`]),
    ],
    offers: { undo: undoable !== undefined },
  };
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

/** The request for a reader without access. It offers no decision and shows only the state of the approval. */
function hiddenRequest(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval, row, isEmail } = source;
  const hasSeat = readerSeat(approval, reader, row.step).ok;
  if (hasSeat && approval.outdatedAt === undefined) {
    const approver = principalOf(approval, row.step, reader);
    const denied = approver === undefined ? 'request-hidden' : 'request-hidden-delegate';
    const message = row.isAccessUnknown
      ? say(source, 'request-unconfirmed')
      : say(source, denied, { approver, inSlack: !isEmail });
    return { ...message, facts: isEmail ? message.facts : [], offers: { checkAccess: true } };
  }
  const message =
    approval.status === 'pending'
      ? noDecisionMessage(source, step, reader)
      : say(source, approval.status, { result: 'There is nothing for you to do.' });
  return { ...message, facts: [], offers: hasSeat ? { checkAccess: true } : message.offers };
}

/** The request for a reader who can decide now. The card holds what this reader is shown of the approval. */
function openRequest(source: MessageSource, seat: Seat, reader: PersonId): ApprovalMessage {
  const { approval } = source;
  const { step } = seat;
  const { requester } = approval;
  const isOutside = readsFromOutside(source.row);
  const card = cardOf(approval, {
    id: reader,
    seat,
    outside: source.row.outside,
    comments: source.remarks,
    asOf: frozenAt(source),
  });
  const { change, formerHolder } = card;
  const message = openingMessage(source, seat, reader, card);
  const excerpt = excerptOf(approval, source.row.createdAt, source.fieldNames, card);
  const others = source.isEmail ? [] : alsoAsked(source, step);
  const omitsRequesterFact = !isPersonalFor(approval, reader) || message.template.body.includes('{{requester}}');
  return {
    ...message,
    changed: { sections: card.sections, isFirst: change !== undefined },
    notes: [
      ...overdueNotes(source),
      ...(message.notes ?? []),
      ...(card.renewal ? [card.renewal] : []),
      ...(isOutside ? notesForOutside(source, reader) : []),
      ...(formerHolder === undefined ? [] : [phrase`You decide in place of ${{ person: formerHolder }}.`]),
      ...(card.isOwnRequest ? [['This is your own request.']] : []),
      ...closureNotes(approval),
      ...(card.included ?? []),
    ],
    review: toReview(card),
    attachments: card.attachments,
    page: card,
    // External approvers see the content only through their link, because a link expires and a message doesn't.
    excerpt: isOutside ? undefined : excerpt,
    facts: [
      ...stepFacts(source),
      ...managerFacts(approval, step, reader),
      ...(others.length === 0 ? [] : [phrase`Also asked: ${byName(others)}`]),
      ...(omitsRequesterFact ? [] : [phrase`Requested by ${{ person: requester }}`]),
    ],
    details: source.isEmail ? [] : decisionLines(source, decisionsIn([step]).filter(isNoRejection)),
    offers: card.offers,
  };
}

/** The list of decisions omits rejections, because the message already quotes them further up. */
const isNoRejection = ({ decision }: StepDecision): boolean => decision.kind !== 'reject';

/** An email shows the state at its creation, so that a retry has the same text. */
const frozenAt = ({ isEmail, row }: MessageSource): Instant | undefined => (isEmail ? row.createdAt : undefined);

/** An external approver or outsider learns who rejected, but reads only their own words and the customer's. */
function notesForOutside(source: MessageSource, reader: PersonId): readonly Phrase[] {
  const { approval, row, remarks } = source;
  const quote = (remark: RemarkRef | undefined): readonly Phrase[] => {
    const text = remark && remarks?.get(remark.sequence);
    const verb = remark?.kind === 'request-changes' ? 'asked for changes' : 'wrote';
    const words = remark?.by === reader ? shortComment(text ?? '') : text;
    return remark && words ? [phrase`${nameFor(reader, remark.by, 'You')} ${verb}: “${words}”`] : [];
  };
  return [
    ...rejectionRemarks(approval, row.step, { id: reader, asOf: frozenAt(source) }).map(({ label }) => label),
    ...restartNotes(approval),
    ...lateFileNotes(approval),
    ...quote(ownEarlierRemark(approval, row.step, reader)),
    ...quote(portalNoteFor(approval, row.step)),
  ];
}

const managerFacts = ({ requester }: Approval, step: Step, reader: PersonId): readonly Phrase[] =>
  step.asks.type === 'manager' && step.named?.id === reader
    ? [byName(phrase`You’re asked as ${{ person: step.named.requester ?? requester }}’s manager`)]
    : [];

/** The step's other approvers, unless the message lists their decisions. External approvers don't learn who they are. */
export function alsoAsked(
  { approval, row: { recipient, outside, step: index }, isEmail }: MessageSource,
  step: Step,
): Phrase {
  if (recipient === undefined || readsFromOutside({ recipient, outside })) return [];
  const readersSeats = [recipient, principalOf(approval, index, recipient)];
  const others = currentApprovers(step).filter(({ id }) => !readersSeats.includes(id));
  const unlisted = isEmail ? others : others.filter(({ decision }) => decision === undefined);
  return namesFor(
    undefined,
    unlisted.map(({ id }) => id),
  );
}

/** Chooses the text by why the reader is asked. `principal` is the approver for whom a delegate decides. */
function openingMessage(
  source: MessageSource,
  { step, approver }: Seat,
  reader: PersonId,
  { change, principal }: ApprovalCard,
): ApprovalMessage {
  const { approval, row } = source;
  if (row.kind === 'reminder') return say(source, 'reminder', { approver: principal });
  if (principal !== undefined) return say(source, 'request-delegate', { approver: principal });
  if (isEscalatedTo(step, approver)) return say(source, 'request-escalated');
  const isReassigned = step.approvers.some(({ left }) => left?.to === reader && left.at >= step.openedAt);
  // `called` says who brought this approver in, and why.
  if (approver.called !== undefined && (row.round === 0 || isReassigned)) {
    const { by: person, reason } = approver.called;
    return say(source, isReassigned ? 'request-reassigned' : 'request-added', { person, reason });
  }
  if (row.round === 0) return firstOpeningMessage(source, step, reader);
  return say(source, 'request-again', {
    changes: changedParts(change?.changes),
    isPersonal: isPersonalFor(approval, reader),
  });
}

/** Whether another person asks the reader. That isn't so for an automatic start, or for their own request. */
export const isPersonalFor = ({ automatic, requester }: Approval, reader: PersonId | undefined): boolean =>
  !automatic && requester !== reader;

function firstOpeningMessage(source: MessageSource, { vote }: Step, reader: PersonId): ApprovalMessage {
  const { outside } = source.row;
  // An outsider gets the text for external approvers by email, and the ordinary one in Slack.
  const usesExternalText = outside ? source.isEmail : isExternal(reader);
  if (usesExternalText) return say(source, 'request-external', { company: source.company });
  const isImpersonal = !outside && !isPersonalFor(source.approval, reader);
  if (vote === undefined) return say(source, isImpersonal ? 'request-automatic' : 'request');
  return say(source, isImpersonal ? 'request-vote-automatic' : 'request-vote', {
    options: vote.options.map(({ name }) => name),
  });
}

/** A note rather than a template, so that it also appears below a site's own text. */
export function overdueNotes(source: MessageSource): readonly Phrase[] {
  const at = overdueIn(source);
  return at === undefined ? [] : [phrase`Overdue since ${{ at }}.`];
}

export const closureNotes = ({ subject, subjectClosedAt }: Approval): readonly Phrase[] =>
  subjectClosedAt === undefined ? [] : [[SUBJECT_CLOSED[subject.kind]]];

export const decisionsSoFar = (source: MessageSource, step: Step): ApprovalMessage['details'] =>
  source.isEmail ? [] : decisionLines(source, decisionsIn([step]));

/** Returns the message if the current state looks the same to every reader, and undefined otherwise. */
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
  const requester = changeRequest?.decision.isPublic
    ? (customerOf(approval) ?? ['the customer'])
    : actingRequester(approval);
  const type = person === row.recipient ? 'returned-by-reader' : 'returned';
  return { ...say(source, type, { person, requester }), details: [] };
}

/** Explains why the reader has nothing to decide. */
function noDecisionMessage(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const shared = messageForAllReaders(source, step);
  if (shared !== undefined) return shared;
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

/** For a reader who didn't decide: another person decided in their seat, they were removed, or the step closed. */
export function withoutOwnDecision(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const seatDecision = decisionsIn([step]).find(
    ({ id, delegates }) => id === reader || delegates.some((delegate) => delegate.id === reader),
  );
  if (seatDecision === undefined) return say(source, step.status === 'open' ? 'removed' : 'step-closed');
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

/**
 * The reader's decision, if a trial run of the undo command succeeds. Rendering has no clock, so the trial runs at the
 * time of the decision, or at the last undo limit that the record knows to have passed (`undoEndedAt`).
 */
function undoableDecision({ approval, row }: MessageSource, step: Step, reader: PersonId): Decision | undefined {
  const decision = decisionOf(step, reader);
  const at = Math.max(decision?.at ?? 0, approval.undoEndedAt ?? 0);
  const undone = decision && withdraw(approval, { type: 'withdraw', by: reader, step: row.step }, { ...decision, at });
  return undone?.ok ? decision : undefined;
}

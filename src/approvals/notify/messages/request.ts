import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import { kindOf } from '../../../base/shared/steps/source-kinds';
import { reminderNumber } from '../../../messaging/core/keys';
import { readyAtOf } from '../../../messaging/core/quiet';
import { replacementOf, requestRoundOf, showsOnlyLink } from '../../../messaging/core/replaced';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { shortComment, wholeWords } from '../../../messaging/templates/variables';
import { listsChanges } from '../../../site/subjects/core/comparison/change-section';
import type { Approval, Step } from '../../core/model';
import { decisionOffer } from '../../core/offers/offers';
import { ownEarlierRemark, type RemarkRef, replyForOutside } from '../../core/steps/remarks';
import { principalOf, readerSeat, type Seat } from '../../core/steps/seat';
import { currentApprovers, isEscalatedTo } from '../../core/steps/steps';
import { type ApprovalCard, cardOf } from '../card';
import { lateFileNotes, rejectionRemarks, restartNotes } from '../remarks';
import { answerNotes } from '../words/answer-notes';
import { duePhrase } from '../words/due';
import { closedRequest, closureNotes, isFromReadersLatestRound, noDecisionMessage } from './closed-request';
import { excerptOf } from './excerpt';
import {
  type ApprovalMessage,
  byName,
  changedParts,
  decisionLines,
  decisionsIn,
  definitionFact,
  type MessageSource,
  nameFor,
  namesFor,
  overdueIn,
  type StepDecision,
  say,
  stepFacts,
} from './message';
import { passedStepNotes } from './passed-steps';
import { toReview, withOneRejectionNote } from './review';
import { whyAskedNotes } from './why-asked';

/** A request or reminder to one person, showing the current state. It offers only actions that its reader may take. */
export function requestMessage(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval, row } = source;
  if (row.hidden) return hiddenRequest(source, step, reader);
  // The link to a later reminder that has taken over this message's buttons.
  const newer = replacementOf(row);
  if (showsOnlyLink(row, { hasOutcome: approval.status !== 'pending' })) {
    return { ...say(source, 'replaced'), facts: stepFacts(source).slice(0, 1), offers: { newer } };
  }
  const seat = decisionOffer(approval, reader, { step: row.step });
  if (seat === undefined) return closedRequest(source, step, reader);
  // A reminder sent by an earlier app version has no round, so it can't offer a decision.
  if (requestRoundOf(row) === undefined) return { ...openRequest(source, seat, reader), offers: {} };
  return isFromReadersLatestRound(source, step, reader)
    ? openRequest(source, seat, reader)
    : closedRequest(source, step, reader);
}

/** The request for a reader without access. It offers no decision and shows only the state of the approval. */
function hiddenRequest(source: MessageSource, step: Step, reader: PersonId): ApprovalMessage {
  const { approval, row, isEmail } = source;
  // An email stands alone in an inbox, so without the title it needs the approval's name.
  const facts = isEmail ? [definitionFact(approval)] : [];
  const seat = readerSeat(approval, reader, row.step);
  if (seat.ok && approval.outdatedAt === undefined) {
    const approver = principalOf(approval, row.step, reader);
    const denied = approver === undefined ? 'request-hidden' : 'request-hidden-delegate';
    const message = row.isAccessUnknown
      ? say(source, 'request-unconfirmed')
      : say(source, denied, { approver, inSlack: !isEmail });
    const notes = answerNotes(approval, seat.value, reader, { isHidden: true });
    return { ...message, notes, facts, offers: { checkAccess: true } };
  }
  const message =
    approval.status === 'pending'
      ? noDecisionMessage(source, step, reader)
      : say(source, approval.status, { result: 'There is nothing for you to do.' });
  return { ...message, facts, offers: seat.ok ? { checkAccess: true } : message.offers };
}

/** The request for a reader who can decide now. The card holds what this reader is shown of the approval. */
function openRequest(source: MessageSource, seat: Seat, reader: PersonId): ApprovalMessage {
  const { approval } = source;
  const { step } = seat;
  const { requester } = approval;
  const isOutside = readsFromOutside(source.row);
  const wholeCard = cardOf(approval, {
    id: reader,
    seat,
    outside: source.row.outside,
    comments: source.remarks,
    asOf: frozenAt(source),
  });
  const card = withOneRejectionNote(approval, reader, wholeCard);
  const { change, formerHolder } = card;
  const message = openingMessage(source, seat, reader, card);
  const excerpt = excerptOf(approval, source.row.createdAt, source.fieldNames, card);
  const others = source.isEmail ? [] : alsoAsked(source, step);
  const omitsRequesterFact = !isPersonalFor(approval, reader) || message.template.body.includes('{{requester}}');
  return {
    ...message,
    changed: { sections: card.sections, isFirst: change !== undefined, followsRemarks: changesAnswerReader(card) },
    notes: [
      ...overdueNotes(source),
      ...(message.notes ?? []),
      ...card.answerNotes,
      ...(card.renewal ? [card.renewal] : []),
      ...(isOutside ? notesForOutside(source, reader) : whyAskedNotes(approval, seat, reader)),
      ...(formerHolder === undefined ? [] : [phrase`You decide in place of ${{ person: formerHolder }}.`]),
      ...(card.isOwnRequest ? [['This is your own request.']] : []),
      ...earlierStepNotes(source),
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
      ...relationFacts(approval, step, reader),
      ...(others.length === 0 ? [] : [phrase`Also asked: ${byName(others)}`]),
      ...(omitsRequesterFact ? [] : [phrase`Requested by ${{ person: requester }}`]),
    ],
    details: source.isEmail ? [] : decisionLines(source, decisionsIn([step]).filter(isNoRejection)),
    offers: card.offers,
  };
}

/** Whether the changes may be the answer to something that the reader wrote, which they then need to read first. */
const changesAnswerReader = ({ sections, remarks }: ApprovalCard): boolean =>
  listsChanges(sections) &&
  remarks.some(({ by, value, isFact, isOwnExchange }) => isOwnExchange || (by === undefined && value && !isFact));

/** An email has the passed steps in its table. */
const earlierStepNotes = ({ approval, row, isEmail }: MessageSource): readonly Phrase[] =>
  isEmail || readsFromOutside(row) ? [] : passedStepNotes(approval);

/** The list of decisions omits rejections, because the message already quotes them further up. */
const isNoRejection = ({ decision }: StepDecision): boolean => decision.kind !== 'reject';

/** An email shows the state at its first attempt, so that a retry has the same text. */
const frozenAt = ({ isEmail, row }: MessageSource): Instant | undefined => (isEmail ? readyAtOf(row) : undefined);

/** The room in a Slack message's body for an outside reader's own words and the reply. */
const MAX_EXCHANGE_CHARS = 2_300;

/** An external approver or outsider learns who rejected, but reads only their own words and the reply to them. */
function notesForOutside(source: MessageSource, reader: PersonId): readonly Phrase[] {
  const { approval, row, remarks } = source;
  const own = ownEarlierRemark(approval, row.step, reader);
  const reply = replyForOutside(approval, row.step, reader);
  const wordsOf = (remark: RemarkRef | undefined): string =>
    wholeWords((remark && remarks?.get(remark.sequence)) ?? '');
  const doBothFit = wordsOf(own).length + wordsOf(reply).length <= MAX_EXCHANGE_CHARS;
  const quote = (remark: RemarkRef | undefined, words: string): readonly Phrase[] => {
    const verb = remark?.kind === 'request-changes' ? 'asked for changes' : 'wrote';
    return remark && words ? [phrase`${nameFor(reader, remark.by, 'You')} ${verb}: “${words}”`] : [];
  };
  return [
    ...rejectionRemarks(approval, row.step, { id: reader, asOf: frozenAt(source) }).map(({ label }) => label),
    ...restartNotes(approval),
    ...lateFileNotes(approval),
    ...quote(own, doBothFit ? wordsOf(own) : shortComment(wordsOf(own))),
    ...quote(reply, wordsOf(reply)),
  ];
}

function relationFacts({ requester }: Approval, { asks, named }: Step, reader: PersonId): readonly Phrase[] {
  const { relation } = kindOf(asks);
  if (relation === undefined || named?.id !== reader) return [];
  return [byName(['You’re asked as ', { person: named.requester ?? requester }, `’s ${relation}`])];
}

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
  if (row.kind === 'reminder')
    return say(source, 'reminder', {
      approver: principal,
      person: reminderSenderOf(step, row),
      options: step.vote?.options.map(({ name }) => name),
    });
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

/** Who sent this reminder by hand. Outside readers aren't told, because it may be an admin whom they don't know of. */
export function reminderSenderOf(step: Step, row: MessageSource['row']): PersonId | undefined {
  if (row.kind !== 'reminder' || step.status !== 'open' || readsFromOutside(row)) return undefined;
  return step.remindedBy?.number === reminderNumber(row) ? step.remindedBy.id : undefined;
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
  const due = duePhrase(source.approval, overdueIn(source));
  return due === undefined ? [] : [phrase`Overdue since ${due}.`];
}

import type { AccountId } from '../../../base/shared/brand';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import {
  isAwaited,
  isStandingEscalation,
  isStopped,
  misplacementOf,
  type Offer,
  offerOf,
  pagesIn,
} from '../../core/assignment';
import type { ChoiceReason } from '../../core/codes';
import { reasonsOf } from '../../core/reasons';
import { isPaged, isUnanswered } from '../../core/urgent/state';
import type { Ask, Assignment, Holder, Page } from '../../schema/assignment-schema';
import { isHeld } from '../ask-rules';
import { assignmentCardOf, quoteReasons } from '../card';
import { workCatalog } from '../catalog';
import { changeText } from '../change-words';
import { shiftEndNotes } from '../shift-words';
import { choiceReasonTextsInRound, poolNameOf } from '../words';
import { reviewWith, URGENT, type WorkContent } from './content';
import { questionToLead, standingQuestion } from './lead-questions';
import { holderText, statusText } from './status';

/**
 * An ask's message is redrawn as the assignment changes: it waits for an answer, its recipient holds the work item, or
 * it has ended. An ask is identified by its `round`, the sequence number of the event that caused it.
 */

export const ASK_LABEL: Record<Ask['kind'], string> = {
  offer: 'Work offered',
  assigned: 'Assigned to you',
  suggestion: 'Assignee suggested',
  escalation: 'Assignee needed',
  /** Tells the holder that the work item is now for another pool, or for the person on call. */
  misplaced: 'Work item changed',
  /** Tells a former holder that the work item was reassigned while they were off duty. */
  relieved: 'Reassigned',
};

const { say } = workCatalog;

/** Undefined for a channel. */
type Reader = AccountId | undefined;

/** The current content of an ask's message. */
export function askContent(assignment: Assignment, ask: Pick<Ask, 'kind' | 'round'>, reader: Reader): WorkContent {
  const { holder } = assignment;
  if (ask.kind === 'misplaced') return misplacedContent(assignment, ask.round, reader);
  if (holder !== undefined && isHeld(assignment, ask.round)) return heldContent(assignment, holder, ask.kind, reader);
  if (isStandingEscalation(assignment, ask.round, reader)) return standingQuestion(assignment, reader);
  if (!isAwaited(assignment, ask)) return endedContent(assignment, ask, reader);
  // A page, as in paging someone, is an on-call offer without a deadline.
  const offer = pagesIn(assignment).find(({ round }) => round === ask.round) ?? offerOf(assignment);
  const question =
    offer?.round === ask.round ? offerContent(assignment, offer, reader) : questionToLead(assignment, ask.kind, reader);
  return { ...question, titlePrefix: isPaged(assignment) ? URGENT : undefined };
}

function endedContent(assignment: Assignment, ask: Pick<Ask, 'kind' | 'round'>, reader: Reader): WorkContent {
  if (ask.kind === 'relieved') return say('relieved');
  const isRepeated = assignment.asks.some((each) => each.round === ask.round && each.to === reader && each.isRepeated);
  return isRepeated
    ? say('asked-again')
    : say(chooseEndedTemplate(assignment, ask), { status: endedText(assignment, ask, reader) });
}

type EndedTemplate = `${Exclude<Ask['kind'], 'relieved'>}-ended`;

export const endedTemplateOf = (kind: Ask['kind']): EndedTemplate => `${kind === 'relieved' ? 'assigned' : kind}-ended`;

function offerContent(assignment: Assignment, offer: Offer | Page, reader: Reader): WorkContent {
  const { to, why, round } = offer;
  const { brief, named, handOver, change, reasons } = assignmentCardOf(assignment, reader);
  const review = reviewWith(reasons);
  const values = { pool: poolNameOf(assignment), to };
  const buttons = ['accept', 'reassign'] as const;
  const due = 'until' in offer ? offer.until : undefined;
  const changeNotes = change.length === 0 ? [] : [change];
  if (why === 'assignee' && reader !== undefined)
    return { ...say('urgent-assignee', { due }), facts: brief, named, notes: changeNotes, review, buttons };

  const facts = [...brief, ...poolAndReasonFacts(assignment, why, round)];
  // Someone who is on call knows why they are woken.
  const notes = why !== 'on-call' && isUnanswered(assignment) ? [...changeNotes, [IS_URGENT]] : changeNotes;
  if (!('until' in offer)) return { ...say('page', values), facts, named, notes, review, buttons };

  const rest = { facts, named, notes: [...notes, ...shiftEndNotes(offer, reader)], buttons };
  if (reader === undefined) return { ...say('channel-offer', { ...values, due }), ...rest };
  if (handOver.length === 0) return { ...say('offer', { ...values, due }), ...rest, review };
  return { ...handOverStatement(assignment, offer, reader), ...rest };
}

/** The text quotes only the person who asks. What others wrote follows it, under their own names. */
function handOverStatement(assignment: Assignment, { until: due }: Offer, reader: AccountId): WorkContent {
  const { by: person, reason } = assignment.search ?? {};
  const reasons = reasonsOf(assignment);
  const own = reasons.find((each) => each.by === person && each.reason === reason);
  const others = reasons.filter((each) => each !== own);
  return {
    ...say('hand-over', { pool: poolNameOf(assignment), due, person, reason: own?.reason }),
    review: reviewWith(quoteReasons(others, reader)),
  };
}

const IS_URGENT = 'This work is urgent, so Baton asks at any hour, until someone accepts.';

const poolAndReasonFacts = (
  assignment: Assignment,
  why: ChoiceReason | undefined,
  round: number | undefined,
): readonly string[] => [
  ...(assignment.routing === undefined ? [] : [assignment.routing.poolName]),
  ...(why === undefined || why === 'named' ? [] : [`Why you: ${choiceReasonTextsInRound(assignment, why, round).you}`]),
];

/** An email is never updated, so it says what happened, not who the assignee is or what Baton is doing. */
export function assignedEmail(assignment: Assignment, round: number, reader: Reader): WorkContent | undefined {
  const { holder, write } = assignment;
  if (holder === undefined || !isHeld(assignment, round)) return undefined;
  const refusal = write?.status === 'forbidden' ? ', but Jira didn’t let Baton change the assignee' : '';
  const event = holder.isReopened ? 'was reopened' : 'went to you';
  return heldContent(assignment, holder, 'assigned', reader, [`This work item ${event}${refusal}.`]);
}

function heldContent(
  assignment: Assignment,
  holder: Holder,
  kind: Ask['kind'],
  reader: Reader,
  status: Phrase = heldText(assignment, holder, reader),
): WorkContent {
  const acceptedTemplate = reader === undefined ? 'channel-accepted' : 'accepted';
  const rule = assignment.routing?.ruleName;
  // A person whose own work was reopened needs no other reason.
  const why = holder.isReopened && holder.why === 'before' ? undefined : holder.why;
  // Leaves out any later search or escalation, so that the card has the facts that were stored with the holder.
  const { brief, named, reasons } = assignmentCardOf(
    { ...assignment, search: undefined, escalation: undefined },
    reader,
  );
  // An offer has already shown the reasons, and those of a later search aren't why the reader got the work.
  const showsReasons = kind === 'assigned' && assignment.search === undefined;
  return {
    ...say(kind === 'offer' ? acceptedTemplate : 'assigned', {
      pool: poolNameOf(assignment),
      rule,
      status,
      ownStatus: status,
      person: holder.how === 'chosen' ? holder.by : undefined,
      takenBack: holder.how === 'taken-back' && assignment.routing?.takesBack === true,
    }),
    facts: [...brief, ...poolAndReasonFacts(assignment, reader === undefined ? undefined : why, holder.round)],
    named,
    review: showsReasons ? reviewWith(reasons) : undefined,
    buttons: isStopped(assignment) ? [] : ['reassign'],
  };
}

function heldText(assignment: Assignment, holder: Holder, reader: Reader): Phrase {
  if (assignment.search === undefined) return holderText(assignment, holder, reader);
  const { change, meanwhile } = assignmentCardOf(assignment, reader);
  return phrase`${change}${change.length === 0 ? '' : ' '}${statusText(assignment, reader)} ${meanwhile}`;
}

function chooseEndedTemplate(
  { closed, holder, search, asks }: Assignment,
  { kind, round }: Pick<Ask, 'kind' | 'round'>,
): 'closed' | 'settled' | EndedTemplate {
  // An offer that was accepted ends as an assignment does.
  const wasAccepted = holder?.round === round || asks.some((ask) => ask.round === round && ask.isAccepted);
  if (kind === 'offer' && !wasAccepted) return 'offer-ended';
  if (closed !== undefined) return 'closed';
  if (holder !== undefined && search === undefined) return 'settled';
  return endedTemplateOf(kind === 'offer' ? 'assigned' : kind);
}

/** Says where the work item is now and, if a change, the deadline, or the end of a shift ended the ask, says that first. */
function endedText(assignment: Assignment, { kind, round }: Pick<Ask, 'kind' | 'round'>, reader: Reader): Phrase {
  const { escalation } = assignment;
  if (kind === 'escalation' && escalation !== undefined && escalation.to !== reader)
    return phrase`Baton asked ${{ person: escalation.to }} to choose an assignee.`;
  const status = statusText(assignment, reader);
  const endedBy = assignment.asks.find((ask) => ask.round === round)?.endedBy;
  if (endedBy !== undefined) {
    const change = changeText(endedBy, { showsValues: reader !== undefined });
    return phrase`${change}, so Baton routed this work item again. ${status}`;
  }
  if (assignment.asks.some((ask) => ask.round === round && ask.isTimedOut)) return afterTimeout(status);
  const isShiftOver = assignment.asks.some((ask) => ask.round === round && ask.to === reader && ask.isShiftOver);
  return isShiftOver ? phrase`Your shift ended, so this doesn’t count as a missed offer. ${status}` : status;
}

export const afterTimeout = (status: Phrase): Phrase => phrase`The time to accept ran out. ${status}`;

/** The message that tells a holder that their work item is now for another pool, or for the person on call. */
function misplacedContent(assignment: Assignment, round: number, reader: Reader): WorkContent {
  const misplaced = misplacementOf(assignment);
  if (misplaced?.round === round) {
    const change = changeText(misplaced.change, { showsValues: true });
    const template = misplaced.isOwnPool ? 'now-on-call' : 'misplaced';
    // A holder who is off duty needs to know that Baton has stepped in.
    const notes = assignment.search && [statusText(assignment, reader)];
    const buttons = isUnanswered(assignment) ? (['accept', 'hand-over'] as const) : (['hand-over'] as const);
    return { ...say(template, { change, pool: misplaced.poolName }), notes, buttons };
  }
  const stays = assignment.holder?.id === reader && assignment.search === undefined && assignment.closed === undefined;
  return say('misplaced-ended', { status: stays ? 'You’re still the assignee.' : statusText(assignment, reader) });
}

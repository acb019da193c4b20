import type { AccountId, Instant } from '../../../base/shared/brand';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import { isAwaited, isStarted, misplacementOf, type Offer, offerOf, pagesIn } from '../../core/assignment';
import type { ChoiceReason } from '../../core/codes';
import type { Ask, Assignment, Holder, Page } from '../../schema/assignment-schema';
import { assignmentCardOf } from '../card';
import { workCatalog } from '../catalog';
import { changeText } from '../change-words';
import { deferralText } from '../deferral-words';
import { shiftEndNotes } from '../shift-words';
import {
  choiceReasonTextsInRound,
  departureText,
  missingPermissionText,
  newRoundText,
  obstacleText,
  poolNameOf,
  REOPENED,
  releaseText,
} from '../words';
import type { WorkContent } from './content';

export const ASK_LABEL: Record<Ask['kind'], string> = {
  offer: 'Work offered',
  assigned: 'Assigned to you',
  suggestion: 'Assignee suggested',
  escalation: 'Assignee needed',
  misplaced: 'Work item changed',
  relieved: 'Reassigned',
};

const { say } = workCatalog;

/** Undefined for a channel. */
type Reader = AccountId | undefined;

/** Whether the recipient of this round still holds the work item. */
export const isHeld = ({ holder, closed }: Assignment, round: number): boolean =>
  holder?.round === round && closed === undefined;

/**
 * Offers are urgent because the time to accept keeps running during quiet hours. On-call work can't wait either, but
 * doesn't wake a holder whom Baton is relieving of it.
 */
export const isUrgent = ({ routing, search }: Assignment, kind: Ask['kind']): boolean =>
  kind === 'offer' || (routing?.isOnCall === true && kind !== 'relieved' && !(kind === 'misplaced' && search));

/** The time when Jira confirmed to the router that the recipient of this round can see the work item. */
export function accessSeenAt(assignment: Assignment, { kind, round }: Ask): Instant | undefined {
  if (assignment.isAccessUnknown) return undefined;
  const { holder, write } = assignment;
  const offer = offerOf(assignment);
  if (offer?.round === round) return offer.at;
  if (kind !== 'assigned' || holder?.round !== round) return undefined;
  // If a person was chosen by name, their access isn't checked until the assignee is written.
  return holder.how !== 'chosen' || write?.status === 'done' ? holder.since : undefined;
}

/** The current content of an ask's message. */
export function askContent(assignment: Assignment, ask: Pick<Ask, 'kind' | 'round'>, reader: Reader): WorkContent {
  const { holder } = assignment;
  if (ask.kind === 'misplaced')
    return misplacedContent(assignment, ask.round, holder?.id === reader, statusText(assignment, reader));
  if (holder !== undefined && isHeld(assignment, ask.round)) return heldContent(assignment, holder, ask.kind, reader);
  if (!isAwaited(assignment, ask)) return endedContent(assignment, ask, reader);
  const offer = pagesIn(assignment).find(({ round }) => round === ask.round) ?? offerOf(assignment);
  if (offer?.round === ask.round) return offerMessage(assignment, offer, reader);
  return questionToLead(assignment, ask.kind, reader);
}

function questionToLead(assignment: Assignment, kind: Ask['kind'], reader: Reader): WorkContent {
  const { brief, named, change } = assignmentCardOf(assignment, reader);
  const notes = [change, ...standInNotes(assignment), newRoundText(assignment)].filter((each) => each.length > 0);
  const pool = poolNameOf(assignment);
  const phase = assignment.search?.phase;
  if (kind === 'suggestion' && phase?.type === 'suggested') {
    const statement = say('suggestion', {
      pool,
      to: phase.to,
      why: choiceReasonTextsInRound(assignment, phase.why, phase.round).they,
      due: phase.until,
    });
    return { ...statement, facts: [...brief, pool], named, notes, buttons: ['confirm', 'choose-other'] };
  }
  const statement = say('escalation', {
    pool,
    problem: escalationText(assignment),
    next: remedyText(assignment),
    allBusy: assignment.escalation?.because === 'unavailable',
    noneAccepted: assignment.escalation?.because === 'not-accepted',
  });
  const facts = problemNamesPool(assignment) ? brief : [...brief, pool];
  return { ...statement, facts, named, notes, buttons: ['assign', 'take-over'] };
}

const problemNamesPool = ({ escalation }: Assignment): boolean =>
  escalation?.because === 'holder-gone' ? escalation.departure === 'left-pool' : escalation?.because !== 'holder-away';

function endedContent(assignment: Assignment, ask: Pick<Ask, 'kind' | 'round'>, reader: Reader): WorkContent {
  if (ask.kind === 'relieved') return say('relieved');
  const isRepeated = assignment.asks.some((each) => each.round === ask.round && each.to === reader && each.isRepeated);
  return isRepeated
    ? say('asked-again')
    : say(endedType(assignment, ask), { status: endedText(assignment, ask, reader) });
}

type EndedTemplate = `${Exclude<Ask['kind'], 'relieved'>}-ended`;

export const endedTemplateOf = (kind: Ask['kind']): EndedTemplate => `${kind === 'relieved' ? 'assigned' : kind}-ended`;

const standInNotes = ({ routing }: Assignment): readonly Phrase[] =>
  routing?.standIns === undefined
    ? []
    : [phrase`You’re deciding for ${{ person: routing.lead }}, who isn’t available.`];

function offerMessage(assignment: Assignment, offer: Offer | Page, reader: Reader): WorkContent {
  const { to, why, round } = offer;
  const { by: person, reason } = assignment.search ?? {};
  const { brief, named, handOver, change } = assignmentCardOf(assignment, reader);
  const direct = handOver.length === 0 ? 'offer' : 'hand-over';
  const values = { pool: poolNameOf(assignment), to, person, reason };

  return {
    ...('until' in offer
      ? say(reader === undefined ? 'channel-offer' : direct, { ...values, due: offer.until })
      : say('page', values)),
    facts: [...brief, ...factsOf(assignment, why, round)],
    named,
    notes: [...(change.length === 0 ? [] : [change]), ...('until' in offer ? shiftEndNotes(offer, reader) : [])],
    buttons: ['accept', 'reassign'],
  };
}

const factsOf = (
  assignment: Assignment,
  why: ChoiceReason | undefined,
  round: number | undefined,
): readonly string[] => [
  ...(assignment.routing === undefined ? [] : [assignment.routing.poolName]),
  ...(why === undefined || why === 'named' ? [] : [`Why you: ${choiceReasonTextsInRound(assignment, why, round).you}`]),
];

/** Explains why the lead has to step in. */
function escalationText(assignment: Assignment): Phrase {
  const { search, escalation, holder } = assignment;
  const phase = search?.phase;
  if (phase?.type === 'suggested')
    return phrase`Baton suggests ${{ person: phase.to }} because ${choiceReasonTextsInRound(assignment, phase.why, phase.round).they}.`;
  if (escalation === undefined) return [];
  if (escalation.because === 'holder-away') {
    const work = isStarted(assignment) ? 'has this work in progress' : 'hasn’t started this work';
    return phrase`${holder ? { person: holder.id } : 'The assignee'} isn’t available for a day or more, and ${work}.`;
  }
  if (escalation.because !== 'holder-gone') return obstacleText(escalation.because, assignment);
  const left = departureText(escalation.departure ?? 'left-pool', assignment);
  return phrase`${holder ? { person: holder.id } : 'The assignee'} ${left} with this work in progress.`;
}

/** A shorter version for lists, which have no room to show a time. */
export const briefEscalationText = (assignment: Assignment): Phrase =>
  assignment.escalation?.because === 'unavailable'
    ? [`Everyone in ${poolNameOf(assignment)} is busy or not available.`]
    : escalationText(assignment);

function remedyText({ escalation, search }: Assignment): string {
  if (search?.cause === 'unattended') return 'Please choose who continues. If it can wait, choose the same assignee.';
  const because = escalation?.because;
  if (because === 'unavailable') return 'Baton keeps trying, or you can choose an assignee.';
  if (because === 'holder-away') return 'Please choose who continues, unless it can wait.';
  if (because === 'holder-gone') return 'Please choose who continues.';
  return `Please choose an assignee${because === 'not-accepted' ? '' : ', or update the pool'}.`;
}

/** Whether routing was turned off in the space, which then accepts no commands. */
export const isTurnedOff = ({ withdrawn }: Assignment): boolean => withdrawn === 'turned-off';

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
  const accepted = reader === undefined ? 'channel-accepted' : 'accepted';
  const rule = assignment.routing?.ruleName;
  // A person whose own work was reopened needs no other reason.
  const why = holder.isReopened && holder.why === 'before' ? undefined : holder.why;
  const { brief, named } = assignmentCardOf({ ...assignment, search: undefined, escalation: undefined }, reader);
  return {
    ...say(kind === 'offer' ? accepted : 'assigned', {
      pool: poolNameOf(assignment),
      rule,
      status,
      ownStatus: status,
      person: holder.how === 'chosen' ? holder.by : undefined,
      takenBack: holder.how === 'taken-back' && rule !== undefined,
    }),
    facts: [...brief, ...factsOf(assignment, reader && why, holder.round)],
    named,
    buttons: isTurnedOff(assignment) ? [] : ['reassign'],
  };
}

function heldText(assignment: Assignment, holder: Holder, reader: Reader): Phrase {
  if (assignment.search === undefined) return holderText(assignment, holder, reader);
  const { change, meanwhile } = assignmentCardOf(assignment, reader);
  return phrase`${change}${change.length === 0 ? '' : ' '}${statusText(assignment, reader)} ${meanwhile}`;
}

function holderText(assignment: Assignment, { id, isReopened }: Holder, reader: Reader): Phrase {
  const status = assignment.write?.status ?? 'done';
  if (isReopened && id === reader && status !== 'forbidden') return [REOPENED];
  if (status === 'done') return phrase`${id === reader ? 'You’re' : phrase`${{ person: id }} is`} now the assignee.`;
  const delay =
    status === 'owed' ? 'Updating Jira…' : `Jira doesn’t show this yet. ${missingPermissionText(assignment)}`;
  return id === reader ? [delay] : phrase`${{ person: id }} has this work item. ${delay}`;
}

function endedType(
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

/** Channels get no field values. If a shift was the cause, only the affected person is told that. */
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
  const isShiftOver = assignment.asks.some((ask) => ask.round === round && ask.to === reader && ask.isShiftOver);
  return isShiftOver ? phrase`Your shift ended, so this doesn’t count as a missed offer. ${status}` : status;
}

/** Describes the current state of the work item. */
export function statusText(assignment: Assignment, reader: Reader): Phrase {
  const { closed, search, holder, released } = assignment;
  const offer = offerOf(assignment);
  if (closed?.isDeleted) return ['This work item was deleted.'];
  if (closed !== undefined) return phrase`${actor(closed.by, reader)} closed this work item.`;
  if (offer !== undefined) {
    return phrase`Baton offered this work item to ${offer.to === reader ? 'you in a newer message' : { person: offer.to }}.`;
  }
  if (search?.phase.type === 'deferred') return [`This work item ${deferralText(search.phase)}.`];
  if (search !== undefined) return searchText(assignment, reader);
  if (holder !== undefined) return holderText(assignment, holder, reader);
  if (released !== undefined) return phrase`${actor(released.by, reader)} ${releaseText(assignment)}.`;
  return [isTurnedOff(assignment) ? 'Routing was turned off in this space.' : 'Baton no longer routes this work item.'];
}

function searchText({ search, escalation }: Assignment, reader: Reader): Phrase {
  if (search?.phase.type !== 'waiting') return ['Baton is looking for someone else.'];
  if (escalation === undefined) return ['This work item is waiting for someone to take it.'];
  return phrase`Baton asked ${escalation.to === reader ? 'you' : { person: escalation.to }} to choose an assignee.`;
}

function actor(by: AccountId | undefined, reader: Reader): Phrase[number] {
  if (by === undefined) return 'Someone';
  return by === reader ? 'You' : { person: by };
}

/** The message that tells a holder that their work item now belongs to another pool. `status` says where it is now. */
function misplacedContent(assignment: Assignment, round: number, isHolder: boolean, status: Phrase): WorkContent {
  const misplaced = misplacementOf(assignment);
  if (misplaced?.round === round) {
    const change = changeText(misplaced.change, { showsValues: true });
    return { ...say('misplaced', { change, pool: misplaced.poolName }), buttons: ['hand-over'] };
  }
  const stays = isHolder && assignment.search === undefined && assignment.closed === undefined;
  return say('misplaced-ended', { status: stays ? 'You’re still the assignee.' : status });
}

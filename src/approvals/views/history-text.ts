import type { PersonId } from '../../base/shared/brand';
import type { TextWithPeople } from '../../base/shared/text/with-people';
import { calendarDay, zoneName } from '../../base/time/instant';
import { ARCHIVE_NAMES } from '../../site/subjects/core/archives';
import { changeText, partName } from '../../site/subjects/core/change-text';
import { splitAtPeople } from '../../site/subjects/core/person-token';
import { isPassedByVote, isTrial } from '../core/approval';
import { withoutQuotes } from '../core/content/deleted-versions';
import { uncheckedText } from '../core/content/unchecked';
import { shownReason } from '../core/editors/editor-seats';
import type { ApprovalEvent } from '../core/event';
import type { Approval } from '../core/model';
import { actingRequester } from '../core/steps/stand-in';
import { withNumberedRows } from '../core/table/labels';
import { changesTableField } from '../core/table/rows';
import { deadlockCauseText, decidedText, excludedText, noConsentText, VIA } from '../core/words';
import { missingText, stepNames, valuesText } from '../notify/words/conditions';
import { hadEditedText } from '../notify/words/had-edited';
import { refusalReason } from '../notify/words/refusals';
import { byRuleText } from '../notify/words/rule';
import { BY_RULE } from '../notify/words/status';
import { voteEndText } from '../notify/words/vote-result';
import type { StaffingNews } from './history-lines';

/** Describes the events of an approval as text. The front end fills in the names of people. */

/** For a reader who can open the subject. */
export function textWithQuote(approval: Approval, event: ApprovalEvent, sequence: number): TextWithPeople {
  // The quotes of a change already name the parts that changed.
  if (event.type === 'content.changed' && event.changes.length > 0)
    return splitAtPeople([...quotedChanges(approval, event, sequence), meaningText(approval, event)].join(' '));
  return [...historyText(approval, event), ...quoteIn(approval, event, sequence)];
}

type EventOf<T extends ApprovalEvent['type']> = Extract<ApprovalEvent, { type: T }>;

const CLOSING_REASONS: Record<EventOf<'step.closed'>['because'], string> = {
  quorum: 'enough approvers had decided',
  escalation: 'it was decided after escalation',
  expiry: 'its deadline had passed',
  moderator: 'the moderator closed the vote',
  admin: 'an admin closed the vote',
};
const CLOSED: Record<EventOf<'step.closed'>['status'], string> = {
  approved: 'was approved',
  rejected: 'was rejected',
  skipped: 'was skipped',
  'left-out': 'was left out',
  expired: 'expired',
};
const SHELVED: Record<EventOf<'approval.shelved'>['as'], string> = {
  archived: 'archived the approval',
  deleted: 'deleted the approval',
  none: 'restored the approval',
};
const REVOKED: Record<NonNullable<EventOf<'decision.withdrawn'>['because']>, string> = {
  'earlier-step': 'an earlier step opened again',
  inactive: 'the account was deactivated',
  'no-longer-named': 'they were no longer an approver',
  'no-access': 'they couldn’t open the work item or page',
};
const ATTEMPTED: Record<EventOf<'command.refused'>['command'], string> = {
  decide: 'decision',
  withdraw: 'undo',
  'reassign-in-slack': 'reassignment',
  remind: 'reminder',
  answer: 'answer',
  ask: 'question',
};
const CHANGED: Record<EventOf<'content.changed'>['meaning'], string> = {
  tell: 'Earlier decisions still count.',
  mark: 'The approval is outdated.',
  'ask-again': 'Everyone is asked again.',
};

const person = (id: PersonId) => ({ person: id });
const people = (ids: readonly PersonId[]): TextWithPeople =>
  ids.flatMap((id, index) => (index === 0 ? [person(id)] : [', ', person(id)]));

export const historyText = (approval: Approval, event: ApprovalEvent): TextWithPeople =>
  eventText(withNumberedRows(approval), event);

function eventText(approval: Approval, event: ApprovalEvent): TextWithPeople {
  const step = 'step' in event ? `“${approval.steps[event.step]?.name ?? event.step + 1}”` : '';
  switch (event.type) {
    case 'approval.started':
      return startedText(event);
    case 'approval.restarted':
      return [person(event.by), ' requested approval again, in place of the earlier request'];
    case 'step.reached':
      return [`The approval reached ${step}`];
    case 'step.opened':
      return openedText(event, step);
    case 'step.staffed':
      return staffedText(approval, event, step);
    case 'step.deadlocked':
      return [`${step} was stuck: it had ${deadlockCauseText(event.reason)}`];
    case 'decision.made':
      return decisionText(approval, event, step);
    case 'decision.withdrawn':
      return event.because === undefined
        ? [person(event.by), ` undid a decision in ${step}`, ...inPlaceOf(event.inPlaceOf)]
        : ['The decision of ', person(event.by), ` in ${step} was removed: ${REVOKED[event.because]}`];
    case 'decision.received':
      return [person(event.by), ` sent a decision in ${step} from Slack`];
    case 'command.refused':
      return [
        `The ${ATTEMPTED[event.command]} by `,
        person(event.by),
        ` in ${step} didn’t count: ${refusalReason(event.because)}`,
      ];
    case 'question.asked':
      return [person(event.by), ' asked a question'];
    case 'question.answered':
      return [person(event.by), ' answered ', person(event.to)];
    case 'step.returned':
      return [`${step} went back to `, person(actingRequester(approval)), ' for changes'];
    case 'step.resubmitted':
      return [person(event.by), ` submitted ${step} again`];
    case 'requester.access-changed':
      return [standInText(event)];
    case 'requester.deactivated':
      return ['The approval was stuck, because its requester was deactivated'];
    case 'step.unavailable':
      return [`Not available for ${step}: `, ...people(event.people)];
    case 'requester.reminded':
      return requesterRemindedText(approval, event, step);
    case 'step.closed':
      return stepClosedText(approval, event, step);
    case 'step.reopened':
      return [`${step} opened again`];
    case 'approver.reassigned':
      return [person(event.by), ` reassigned ${step} from `, person(event.from), ' to ', person(event.to)];
    case 'person.replaced':
      return [
        person(event.by),
        ' replaced ',
        person(event.from),
        ' with ',
        person(event.to),
        replacedIn(approval, event),
      ];
    case 'approver.added':
      return [person(event.by), ' added ', person(event.who), ` to ${step}`];
    case 'approver.removed':
      return [person(event.by), ' removed ', person(event.who), ` from ${step}`];
    case 'due-date.moved':
      return [person(event.by), dueDateText(approval, event)];
    case 'step.reminded':
      return remindedText(approval, event, step);
    case 'step.escalated':
      return event.to === undefined
        ? [`${step} was late, with nobody left to escalate to`]
        : [`${step} was escalated to `, person(event.to)];
    case 'step.overdue':
      return [`${step} was overdue and kept waiting`];
    case 'step.reminders-ended':
      return [`Baton stopped reminding in ${step} and told `, person(actingRequester(approval))];
    case 'step.extended':
      return [`${step} got more time, because ${EXTENDED_BECAUSE[event.because ?? 'pause']}`];
    case 'undo.extended':
      return ['The time to undo was extended, because Atlassian’s hourly API limit had paused Baton'];
    case 'step.undo-ended':
      return [`The time to undo the decision in ${step} ended`];
    case 'step.asked-again':
      return [`${step} asked its approvers again after the change`];
    case 'row.changed':
      return [rowChangeText(approval, event)];
    case 'steps.moved':
      return [startedOverText(approval, event)];
    case 'content.changed':
      return [changedText(approval, event)];
    case 'subject.closed':
      return [`${subjectClosedText(event)}, so reminders and escalation paused`];
    case 'sharing.stopped':
      return ['A security level or a move shut out approvers who can’t open the work item'];
    case 'sharing.resumed':
      return ['Approvers who can’t open the work item can take part again'];
    case 'subject.reopened':
      return [subjectReopenedText(event)];
    case 'quotes.removed':
      return ['Baton stopped quoting earlier versions, because the page no longer has all of them'];
    case 'attachments.listed':
      return ['The request’s list of attachments was updated'];
    case 'fields.changed':
      return [approval.terms.details?.length ? 'The details were edited' : 'The conditions were checked after an edit'];
    case 'steps.left-out':
    case 'steps.joined':
    case 'steps.missing':
    case 'conditions.unknown':
      return [conditionsText(approval, event)];
    case 'step.unchecked':
      return [`${stepNames(approval, [event.step])} was included, because ${uncheckedText(event)}`];
    case 'step.dropped':
      return [`${stepNames(approval, [event.step])} left the approval, because its condition turned out not to be met`];
    case 'subject.unreadable':
      return ['Baton lost access to the work item or page'];
    case 'subject.readable':
      return ['Baton had access again'];
    case 'approval.closed':
      return closedText(approval, event);
    case 'approval.reopened':
      return reopenedText(event);
    case 'approval.settled':
      return [isTrial(approval) ? 'The test is over. It approves nothing' : `The outcome is final: ${event.outcome}`];
    case 'approval.renewing':
      return ['The approval was due for renewal'];
    case 'approval.lapsed':
      return ['The approval was no longer valid'];
    case 'approval.loop-stopped':
      return ['The approval wasn’t restarted, because the only change was Baton’s own'];
    case 'turns.changed':
      return ['Baton updated whose turn it is'];
    case 'line.changed':
      return [seriesChangeText(event)];
    case 'approval.shelved':
      return [person(event.by), ` ${SHELVED[event.as]}`];
  }
}

/** The field's new value follows as a quote. */
function rowChangeText(approval: Approval, { step, how, version }: EventOf<'row.changed'>): string {
  const name = stepNames(approval, [step]);
  const source = version === undefined ? '' : ` with the table of version ${version}`;
  switch (how) {
    case 'restarted':
      return `${name} started over${source}, because the field that chooses its approvers changed`;
    case 'added':
      return `${name} joined the approval${source}, because the field that chooses its approvers got another value`;
    case 'retired':
      return `${name} left the approval, because the value that it was asked for was removed`;
  }
}

function startedOverText(approval: Approval, { steps, hasNewReporter, hasNewValue }: EventOf<'steps.moved'>): string {
  if (hasNewValue) return `${stepNames(approval, steps)} started over without the approvers for its former value`;
  const cause = hasNewReporter ? 'the request has another reporter' : 'the work item or page moved to another space';
  return `${stepNames(approval, steps)} started over, because ${cause}`;
}

function seriesChangeText({ endsOthers, isBaseline, isOverruled }: EventOf<'line.changed'>): string {
  if (isOverruled === true) return 'The approval ended, because another one was rejected';
  if (isOverruled === false) return 'The rejection of another approval no longer applied to this one';
  if (isBaseline) return 'The comparison with an earlier approval was updated';
  return `A rejection would ${endsOthers ? 'now also' : 'no longer'} end another approval`;
}

type ConditionEvent = EventOf<'steps.left-out' | 'steps.joined' | 'steps.missing' | 'conditions.unknown'>;

function conditionsText(approval: Approval, { type, steps }: ConditionEvent): string {
  const names = stepNames(approval, steps);
  const was = steps.length === 1 ? 'was' : 'were';
  const condition = steps.length === 1 ? 'its condition' : 'their conditions';
  switch (type) {
    case 'steps.left-out':
      return `${names} ${was} left out, because ${condition} ${was}n’t met`;
    case 'steps.joined':
      return `${names} joined the approval, because ${condition} ${was} met`;
    case 'steps.missing':
      return steps.length === 0
        ? 'No step is missing any more'
        : `The approval is outdated: ${missingText(approval, steps)}`;
    case 'conditions.unknown':
      return `${names} stayed left out: the definition has changed since the start, so Baton can’t check ${condition} again`;
  }
}

/** Values quoted from the subject, to append to an event's text. Only for readers who can open the subject. */
export function quoteIn(approval: Approval, event: ApprovalEvent, sequence: number): TextWithPeople {
  if (event.type === 'content.changed')
    return quotedChanges(approval, event, sequence).flatMap((sentence) => splitAtPeople(` ${sentence}`));
  if (isClosingByRule(approval, event)) return splitAtPeople(byRuleText(approval).slice(BY_RULE.length));
  if (event.type === 'fields.changed') return splitAtPeople(`. ${event.changes.map(changeText).join(' ')}`);
  return 'fields' in event && event.fields.length > 0 ? splitAtPeople(`. ${valuesText(event.fields)}`) : [];
}

/** Events before `quotesFrom` may quote a page version that has been deleted since. */
const quotedChanges = (
  { quotesFrom = 0 }: Approval,
  { changes }: EventOf<'content.changed'>,
  sequence: number,
): readonly string[] => (sequence < quotesFrom ? withoutQuotes(changes) : changes).map((change) => changeText(change));

function reopenedText({ by, because }: EventOf<'approval.reopened'>): TextWithPeople {
  if (because === undefined) return ['The approval opened again, because ', person(by), ' undid a decision'];
  const what = because === 'unreadable' ? ' couldn’t be checked yet' : ' was removed';
  return ['The approval opened again, because the decision of ', person(by), what];
}

function startedText({ by, automatic, changedBy }: EventOf<'approval.started'>): TextWithPeople {
  if (!automatic) return [person(by), ' started the approval'];
  const after: TextWithPeople =
    changedBy === undefined || changedBy === by ? [] : [', after a change by ', person(changedBy)];
  return ['The approval started automatically, for ', person(by), ...after];
}

function dueDateText(approval: Approval, { due, steps }: EventOf<'due-date.moved'>): string {
  if (due === undefined) return ' removed the due date';
  if (steps === undefined) return ` moved the due date to ${dateIn(due)}`;
  return ` extended the due date of ${stepNames(approval, steps)} to ${dateIn(due)}`;
}

/** The history has the same text for every reader, so it names the zone in which the day ends. */
const dateIn = ({ at, timeZone }: NonNullable<Approval['due']>): string =>
  `${calendarDay(at, timeZone)} (${zoneName(at, timeZone)})`;

const EXTENDED_BECAUSE = {
  pause: 'Atlassian’s hourly API limit had paused Baton',
  outage: 'an outage may have kept approvers from deciding',
};

function requesterRemindedText(approval: Approval, event: EventOf<'requester.reminded'>, step: string): TextWithPeople {
  if (event.toRestart) return ['Approval still had to be requested again when a reminder was due'];
  if (event.question !== undefined) return [`The customer hadn’t answered a question in ${step} after a working day`];
  return [person(actingRequester(approval)), ` was reminded of the changes for ${step}`];
}

function remindedText({ questions }: Approval, { by }: EventOf<'step.reminded'>, step: string): TextWithPeople {
  // An asker's reminder may have gone to the person who owed the answer.
  const whom =
    questions === undefined ? `everyone who hadn’t decided in ${step}` : `those whose turn it was in ${step}`;
  return by.type === 'account' ? [person(by.accountId), ` reminded ${whom}`] : [`Baton reminded ${whom}`];
}

const meaningText = (approval: Approval, { changes, meaning }: EventOf<'content.changed'>): string =>
  meaning === 'tell' && changesTableField(approval, changes)
    ? 'Decisions in other steps still count.'
    : CHANGED[meaning];

const changedText = (approval: Approval, event: EventOf<'content.changed'>): string =>
  event.changes.length === 0
    ? 'The change to the content was undone'
    : `The content changed: ${event.changes.map(partName).join(', ')}. ${meaningText(approval, event)}`;

/** An earlier outcome, which people gave and undid, has their name. */
const isClosingByRule = ({ byRule }: Approval, event: ApprovalEvent): boolean =>
  byRule === true && event.type === 'approval.closed' && event.by.type === 'system';

function closedText(approval: Approval, event: EventOf<'approval.closed'>): TextWithPeople {
  const { by, outcome } = event;
  if (outcome === 'cancelled' && by.type === 'account') return [person(by.accountId), ' cancelled the approval'];
  if (isTrial(approval)) return ['The test request was closed'];
  if (isClosingByRule(approval, event)) return [BY_RULE];
  return [`The approval ended: ${outcome === 'approved' && isPassedByVote(approval) ? 'vote closed' : outcome}`];
}

const inPlaceOf = (other: PersonId | undefined): TextWithPeople =>
  other === undefined ? [] : [', for ', person(other)];

function decisionText({ steps, subject }: Approval, event: EventOf<'decision.made'>, step: string): TextWithPeople {
  const hadEdited = hadEditedText({ ...event, by: event.inPlaceOf && event.by }, subject);
  return [
    person(event.by),
    ` ${decidedText(steps[event.step]?.vote, event)} in ${step}, ${VIA[event.via]}`,
    ...inPlaceOf(event.inPlaceOf),
    ...(hadEdited === '' ? [] : [hadEdited]),
  ];
}

const subjectClosedText = ({ archive }: EventOf<'subject.closed'>): string =>
  archive === undefined ? 'The work item or page was closed' : `The ${ARCHIVE_NAMES[archive]} was archived`;

const subjectReopenedText = ({ archive }: EventOf<'subject.reopened'>): string =>
  archive === undefined ? 'The work item or page was reopened' : `The ${ARCHIVE_NAMES[archive]} was restored`;

function stepClosedText(approval: Approval, event: EventOf<'step.closed'>, step: string): TextWithPeople {
  const vote = approval.steps[event.step]?.vote;
  if (vote !== undefined && (event.because === 'quorum' || event.by !== undefined))
    return voteEndText(vote, event, ` in ${step}`);
  const verb = event.status === 'approved' && approval.steps[event.step]?.vote ? 'was decided' : CLOSED[event.status];
  const text = `${step} ${verb}${winnerText(approval, event)}, because ${CLOSING_REASONS[event.because]}`;
  return [event.noConsent === undefined ? text : `${text}. ${noConsentText(event.noConsent)}`];
}

function winnerText({ steps }: Approval, { step, winner }: EventOf<'step.closed'>): string {
  const name = winner === undefined ? undefined : steps[step]?.vote?.options[winner]?.name;
  return name === undefined ? '' : ` with “${name}”`;
}

function replacedIn(
  approval: Approval,
  { steps, asRequester, asTold, isAfterOutcome }: EventOf<'person.replaced'>,
): string {
  if (isAfterOutcome) return ' for what is left to do';
  if (asTold) return ' as a person to tell when it is approved';
  if (steps.length === 0) return asRequester ? ' as the requester' : ' as the definition’s owner';
  return `${asRequester ? ' as the requester and' : ''} in ${stepNames(approval, steps)}, from now on`;
}

const askedText = (asked: readonly PersonId[], step: string): TextWithPeople => [
  `Asked in ${step}: `,
  ...people(asked),
];

const openedText = ({ asked = [] }: EventOf<'step.opened'>, step: string): TextWithPeople =>
  asked.length === 0 ? [`${step} opened`] : askedText(asked, step);

function staffedText(approval: Approval, news: StaffingNews, step: string): TextWithPeople {
  const { left, instead = [], neverAsked = [] } = news;
  const asked = news.asked.filter((id) => !instead.includes(id));
  const sentences: TextWithPeople[] = [];
  if (asked.length > 0) sentences.push(askedText(asked, step));
  if (asked.length < news.asked.length)
    sentences.push([`Asked in ${step} because too few other approvers were left: `, ...people(instead)]);
  if (left.length > 0) sentences.push([`No longer asked in ${step}: `, ...people(left)]);
  for (const person of neverAsked) {
    const because = shownReason(approval, person.id, person.because);
    const reason = excludedText({ ...person, because }, approval.subject.kind);
    sentences.push([`Not asked in ${step}: `, ...people([person.id]), ` (${reason})`]);
  }
  if (sentences.length === 0) return [`The approvers and deadline of ${step} were refreshed`];
  return sentences.flatMap((sentence, position) => (position === 0 ? sentence : ['. ', ...sentence]));
}

const standInText = ({ ownerStandsIn }: EventOf<'requester.access-changed'>): string =>
  `The definition’s owner ${ownerStandsIn ? 'began' : 'stopped'} standing in for the requester`;

import { isExternal } from '../../../base/shared/brand';
import { stepLabel } from '../../../base/shared/steps/step-names';
import { NEVER } from '../../../base/time/instant';
import { type Phrase, phrase } from '../../../messaging/templates/phrase';
import type { Doubt } from '../../../site/subjects/core/condition';
import type { Effect, Subject } from '../../../site/subjects/core/model';
import { expectedEffects } from '../../core/approval';
import { may } from '../../core/authority';
import { answererOf, awaitsAnswer, questionAt } from '../../core/commands/questions';
import { uncheckedText } from '../../core/content/unchecked';
import { customerOf, isShownToCustomer } from '../../core/customer';
import { isEscalationExhausted } from '../../core/deadlines/escalate';
import { MAX_PEOPLE } from '../../core/definition';
import { isDirect } from '../../core/direct';
import type { Approval, ClosedApproval, DeadlockReason, ExcludedPerson, Step } from '../../core/model';
import { currentDecisionsOf } from '../../core/steps/decisions';
import { isNamingProblem } from '../../core/steps/naming-problems';
import { type RemarkRef, remarksOfPastRounds } from '../../core/steps/remarks';
import type { ApproverAbsence } from '../../core/steps/stand-in';
import { changeRequestIn, exclusionReason } from '../../core/steps/steps';
import { awaitedIn, awaitsModerator } from '../../core/steps/vote';
import { keepsEarlier, needsNewApproval } from '../../core/verdict/follow-up';
import { CUSTOMERS, deadlockCauseText, emptyFieldText, REMEDY } from '../../core/words';
import type { Values } from '../catalog';
import { absenceReportedAt, eventSequence } from '../keys';
import { NOT_RENEWED } from '../words/renewal';
import { type ApprovalMessage, definitionFact, listPhrase, type MessageSource, namesFor, say } from './message';
import { outcomeMessage, quoted, stepResult, tiedOptionNames } from './outcome';

/**
 * Notices whose text depends on the state of the approval. `../notices.ts` lists all notices. Most are never updated, so
 * they say what happened, not how things stand.
 */

const closed = ({ approval }: MessageSource): ClosedApproval | undefined =>
  approval.status === 'pending' ? undefined : approval;

/** Only rows from earlier versions report a renewal that has started. */
export function renewing(source: MessageSource): ApprovalMessage {
  const { validUntil: until, notRenewed } = closed(source) ?? {};
  return say(source, notRenewed ? 'renewal-needed' : 'renewal-started', {
    until,
    why: notRenewed && NOT_RENEWED[notRenewed],
  });
}

export const lapsed = (source: MessageSource): ApprovalMessage =>
  say(source, 'lapsed', {
    until: closed(source)?.validUntil,
    hasRenewal: source.approval.listing?.replacedBy !== undefined,
  });

export function question(source: MessageSource): ApprovalMessage {
  const asked = questionAt(source.approval, eventSequence(source.row));
  const isOpen = asked !== undefined && awaitsAnswer(source.approval, asked);
  const { requester, definition } = source.approval;
  if (isOpen && source.row.recipient !== requester && source.row.recipient !== definition.owner)
    return resolved(source);
  const person = asked?.answer?.by;
  if (person !== undefined && person !== source.row.recipient)
    return say(source, 'question-answered-by', { ...questionValues(source), person });
  const settled = asked?.answer === undefined ? 'question-closed' : 'question-answered';
  const notes = isOpen ? customerNotes(source, asked.isPublic) : [];
  return { ...say(source, isOpen ? 'question' : settled, questionValues(source)), notes, offers: { answer: isOpen } };
}

export const answer = (source: MessageSource): ApprovalMessage =>
  say(source, 'answer', {
    ...questionValues(source),
    requester: answererOf(source.approval, questionAt(source.approval, eventSequence(source.row))),
  });

function questionValues({ approval, row, comments }: MessageSource): Values {
  const sequence = eventSequence(row);
  const { by, answer: given } = questionAt(approval, sequence) ?? {};
  return { approver: by, question: comments?.get(sequence), answer: given && comments?.get(given.sequence) };
}

export function outcome(source: MessageSource): ApprovalMessage {
  const approval = closed(source);
  if (approval === undefined) return say(source, 'reopened');
  const message = outcomeMessage(source, approval);
  if (approval.finalAt <= approval.closedAt) return message;
  const effects = expectedEffects(approval);
  const then = listPhrase([...new Set(effects.map(effectText))].map((each) => [each]));
  const final = phrase`Final as of ${{ at: approval.finalAt }}`;
  return {
    ...message,
    facts: [definitionFact(approval), effects.length === 0 ? final : phrase`${final}, when Baton ${then}`],
  };
}

function effectText(effect: Effect): string {
  switch (effect.type) {
    case 'add-label':
      return `adds the label “${effect.label}”`;
    case 'transition':
      return `changes the status to ${effect.to}`;
    case 'set-field':
      return 'sets a field';
    case 'comment':
      return 'adds a comment';
  }
}

export function changesRequested(source: MessageSource, step: Step): ApprovalMessage {
  const asked = changeRequestIn(step);
  const message = say(source, 'changes-requested', {
    person: asked?.decision.by ?? asked?.id ?? ['An approver'],
    comment: asked && source.comments?.get(asked.decision.sequence),
  });
  return { ...message, notes: customerNotes(source, asked?.decision.isPublic) };
}

/** The rejection that a notice reports, unless it was undone. */
export const rejectionReportedBy = (approval: Approval, row: MessageSource['row']): RemarkRef | undefined =>
  [...currentDecisionsOf(approval), ...remarksOfPastRounds(approval)].find(
    ({ sequence }) => sequence === eventSequence(row),
  );

export function oneRejection(source: MessageSource): ApprovalMessage {
  const { approval, row, comments } = source;
  const person = rejectionReportedBy(approval, row)?.by ?? ['An approver'];
  // The notice only reports an event, so it has no Remind.
  return { ...say(source, 'one-rejection', { person, comment: comments?.get(eventSequence(row)) }), offers: {} };
}

/** Says whether the reader has to pass an approver's words on. */
function customerNotes({ approval, row }: MessageSource, isPublic: boolean | undefined): readonly Phrase[] {
  if (!isShownToCustomer(approval) || row.recipient === customerOf(approval)) return [];
  return [
    [isPublic ? 'Baton asked the customer in the portal, and had no response yet.' : 'The customer wasn’t told.'],
  ];
}

export function voteTurn(source: MessageSource, step: Step): ApprovalMessage {
  return awaitsModerator(source.approval, step) && step.vote?.moderator === source.row.recipient
    ? say(source, 'vote-ready', { tied: step.vote?.tie === 'moderator' ? tiedOptionNames(step) : [] })
    : say(source, 'vote-not-ready', { result: stepResult(step, source.row.recipient) });
}

export function delegateNamed(source: MessageSource, { approvers }: Step): ApprovalMessage {
  const { recipient } = source.row;
  const all = approvers.find(({ id }) => id === recipient)?.delegates ?? [];
  const person = all.find(({ enteredBy }) => enteredBy !== undefined)?.enteredBy;
  const named = all.flatMap(({ id, enteredBy }) => (person !== undefined && enteredBy === person ? [id] : []));
  return say(source, 'delegate-named', { person, delegates: namesFor(recipient, named) });
}

export function overdue(source: MessageSource, step: Step): ApprovalMessage {
  return say(source, 'overdue', { waiting: namesFor(source.row.recipient, awaitedIn(source.approval, step)) });
}

/** The absences that a notice reports, limited to people the step is still waiting for. */
function unavailableIn(approval: MessageSource['approval'], row: MessageSource['row']): readonly ApproverAbsence[] {
  const step = approval.steps[row.step];
  const awaited = step?.status === 'open' ? awaitedIn(approval, step) : [];
  return approval.away?.filter(({ id, toldAt }) => toldAt === absenceReportedAt(row) && awaited.includes(id)) ?? [];
}

const MAX_ABSENCES = 5;

export function unavailable(source: MessageSource): ApprovalMessage {
  const { approval, row } = source;
  const absences = unavailableIn(approval, row);
  const lines = absences
    .slice(0, MAX_ABSENCES)
    .map(({ id: person, until: at }) =>
      at === NEVER
        ? phrase`${{ person }}: Not available.`
        : phrase`${{ person }}: Not available, back on ${{ at, slackFormat: '{date_short}' }}.`,
    );
  const waiting = namesFor(
    row.recipient,
    absences.map(({ id }) => id),
  );
  return { ...say(source, 'unavailable', { waiting, isDirect: isDirect(approval.definition) }), notes: lines };
}

const REMEDIES: Record<Doubt, string> = {
  missing: 'The field was deleted, or belongs to other spaces or work types. Choose the right one in the definition.',
  unreadable: 'Test another field in the definition.',
  'not-a-number': 'Test a number field in the definition.',
};

export function unchecked(source: MessageSource, { name }: Step): ApprovalMessage {
  const found = source.approval.unchecked?.filter(({ step }) => step === source.row.step) ?? [];
  const step = source.approval.steps.length === 1 ? 'The step' : `“${name}”`;
  const notes = found.map(
    (each) => phrase`${step} is asked, because ${uncheckedText(each)}. ${REMEDIES[each.because]}`,
  );
  return { ...say(source, 'unchecked'), notes };
}

const LOST_ACCESS: Record<Subject['kind'], string> = {
  'work-item':
    'Baton couldn’t open this work item, which put the approval on hold. Ask a Jira admin to let Baton browse this work item.',
  page: 'Baton couldn’t open this page, which put the approval on hold. Add Baton under Restrictions on the page.',
};

export const noAccess = (source: MessageSource): ApprovalMessage =>
  say(source, 'no-access', { problem: LOST_ACCESS[source.approval.subject.kind] });

export function deadlock(source: MessageSource, step: Step): ApprovalMessage {
  if (step.status !== 'open') return say(source, 'unstuck');
  if (step.deadlock !== undefined)
    return say(source, 'stuck', { problem: problemOf(source, step, step.deadlock.reason) });
  const person = isEscalationExhausted(step) ? step.clock?.escalations.at(-1)?.to : undefined;
  if (person === undefined) return say(source, 'unstuck');
  const because = exclusionReason(source.approval, step, person);
  return say(source, 'escalation-failed', { person, why: because && EXCLUDED[because] });
}

function causeOf({ because, isCustomer }: ExcludedPerson): string {
  if (isCustomer) return `were ${CUSTOMERS}`;
  return CAUSES[because] ?? 'couldn’t approve their own work';
}

function problemOf({ approval }: MessageSource, step: Step, reason: DeadlockReason): string | Phrase {
  const { excluded } = step;
  const name = stepLabel(step.name);
  const [subject, ofStep] = approval.steps.length === 1 ? ['The request', ''] : [`Step ${name}`, ` of step ${name}`];
  if (isNamingProblem(reason)) return `${subject} had ${deadlockCauseText(reason)}. An admin can ${REMEDY[reason]}.`;
  switch (reason) {
    case 'nobody-to-ask':
      return `${subject} had ${step.asks.type === 'field' ? emptyFieldText(step.asks.field.name) : 'no approvers. An admin can add one.'}`;
    case 'nobody-active': {
      const causes = excluded.map(causeOf);
      return `The approvers${ofStep} ${[...new Set(causes)].join(' or ') || 'were deactivated'}. An admin can add another.`;
    }
    case 'too-many-people':
      return `${ofStep ? `With step ${name}, the` : 'The'} approval had more than ${MAX_PEOPLE} approvers. Choose fewer in the definition, then restart the approval.`;
    case 'quorum-out-of-reach':
      return `${subject} couldn’t get enough approvals. An admin can add or replace an approver, or someone can undo their decision.`;
    case 'tie':
      return phrase`${quoted(tiedOptionNames(step))} were tied. Someone can change their vote, or an admin can add a voter.`;
    case 'no-moderator':
      return 'The moderator was deactivated or couldn’t decide on their own work. An admin can close the vote.';
    case 'group-hidden':
    case 'role-hidden':
      return `Baton couldn’t see who the approvers were. A Jira admin can ${REMEDY[reason]}.`;
    case 'too-many-permissions':
      return `The space had more permissions than Baton can read. An admin can ${REMEDY[reason]}.`;
  }
}

const CAUSES: Partial<Record<ExcludedPerson['because'], string>> = {
  inactive: 'were deactivated',
  'earlier-deciders': 'decided another step',
};

/** These texts follow the word “because”. */
const EXCLUDED: Record<ExcludedPerson['because'], string> = {
  requester: 'they requested this approval',
  assignee: 'they were the assignee',
  reporter: 'they were the reporter',
  'last-editor': 'they edited the page last',
  'earlier-deciders': 'they decided another step',
  inactive: 'their account was deactivated',
};

export const resolved = (source: MessageSource): ApprovalMessage =>
  say(source, source.row.topic === 'outcome' && source.approval.status === 'cancelled' ? 'restored' : 'resolved');

export const standInNote = ({ requester }: Approval): Phrase =>
  phrase`You stand in for ${{ person: requester }}, who can’t open the work item.`;

export const withStandInNote = (approval: Approval, message: ApprovalMessage): ApprovalMessage =>
  approval.ownerStandsIn ? { ...message, notes: [...(message.notes ?? []), standInNote(approval)] } : message;

/** Offers the restart that the notice suggests, if its reader may restart. */
export const withRestart =
  (content: (source: MessageSource) => ApprovalMessage) =>
  (source: MessageSource): ApprovalMessage => {
    const { approval, row } = source;
    const id = row.recipient;
    const isOffered =
      id !== undefined && !isExternal(id) && needsNewApproval(approval) && may(approval, { id }, 'restart');
    const restart = { endsEarlier: keepsEarlier(approval), isEarly: row.topic === 'edit-waiting' };
    return { ...content(source), ...(isOffered && { offers: { restart } }) };
  };

import { isExternal, type PersonId } from '../../../base/shared/brand';
import type { VoidReason } from '../../../base/shared/text/closed-states';
import { oneLine } from '../../../clients/mail/text';
import { readsFromOutside } from '../../../messaging/core/stored-access';
import { joinPhrases, type Phrase, phrase } from '../../../messaging/templates/phrase';
import { splitAtPeople } from '../../../site/subjects/core/person-token';
import { hasChangedSinceDecision, isPassedByVote } from '../../core/approval';
import { isOnlyEditedBy } from '../../core/content/edit-log';
import type { Vote } from '../../core/definition';
import { excludesOnlyRequester } from '../../core/editors/asked-editors';
import { isExcludedForEdit } from '../../core/editors/editor-seats';
import type { Approval, ClosedApproval, ClosedStep, Step } from '../../core/model';
import { countsEveryone } from '../../core/steps/quorum';
import { actingRequester } from '../../core/steps/stand-in';
import { isEscalatedTo } from '../../core/steps/steps';
import { countVotes, tiedIn } from '../../core/steps/vote';
import { voidReasonOf } from '../../core/verdict/verdict';
import { CHANGED_SINCE, noConsentText } from '../../core/words';
import { formerHolderOf } from '../card';
import { missingNote } from '../words/conditions';
import { hadEditedText } from '../words/had-edited';
import { stillValidNotes } from '../words/renewal';
import { byRuleText } from '../words/rule';
import { sectionsSinceRequest } from '../words/sections';
import { BY_RULE, closingReason, isCancelledByRequestAgain, itemOf } from '../words/status';
import { uncountedVotesText } from '../words/vote-result';
import {
  type ApprovalMessage,
  byName,
  decisionLines,
  decisionPhrase,
  decisionsIn,
  listPhrase,
  type MessageSource,
  nameFor,
  namesFor,
  type StepDecision,
  say,
  stepPrefix,
} from './message';
import { objectionNotes } from './objection-notes';
import { unansweredAtDeadline } from './open-questions';
import { cardIn } from './review';

/**
 * Puts the result of an approval or a step into words. `reader` is the person who is addressed as "you".
 *
 * A closed step's `because` says what closed it: enough decisions ('quorum'), the person it was escalated to
 * ('escalation'), its deadline ('expiry'), or a person who closed a vote ('moderator', 'admin'). A deadline can approve
 * or reject a step, or leave it `expired`. If it was set to approve but couldn't, `noConsent` says why.
 */

type Reader = PersonId | undefined;

/** A site's template may say "Approved by {{deciders}}". */
export const RULE_AS_DECIDER: readonly Phrase[] = [['rule']];

/** The outcome, as notices and emails announce it. */
export function outcomeMessage(source: MessageSource, approval: ClosedApproval): ApprovalMessage {
  const voidReason = voidReasonOf(approval);
  if (voidReason !== undefined) return voidOutcome(source, approval, voidReason);

  const { row, comments } = source;
  const decisive = decisiveIn(approval);
  const decisions = decisionsIn(approval.steps);
  // A single decision is told in the text, with its comment. Several decisions, or a vote, get a list.
  const soleDecision = decisions.length === 1 && decisive[0]?.step.vote === undefined ? decisive[0] : undefined;
  const isVote = isPassedByVote(approval);
  const isRequester = row.recipient === approval.requester || row.recipient === actingRequester(approval);
  const message = say(source, isVote ? 'vote-closed' : approval.status, {
    result: approvalResult(approval, row.recipient),
    deciders: decidersFor(approval),
    comment: soleDecision && comments?.get(soleDecision.decision.sequence),
    isRequester,
  });
  // Other readers may be from other companies, and must not learn each other's addresses.
  const unreached = isRequester ? unreachedNotes(approval, source) : [];
  const unanswered = unansweredAtDeadline(source);
  const notes = [
    ...renewalNotes(source),
    ...unanswered.notes,
    ...unreached,
    ...editorConsentNotes(source),
    ...outcomeNotes(approval, row.recipient),
  ];
  // Below other notes, a bare "Reason" would seem to explain the last of them.
  const label = notes.length === 0 ? 'Reason' : cancellationReasonLabel(approval);
  return {
    ...message,
    changed: isRequester ? changesForRequester(source) : undefined,
    page: cardIn(source),
    notes,
    quotes: approval.cancellation ? [[`${label}: ${oneLine(approval.cancellation.reason)}`]] : unanswered.quotes,
    ...(soleDecision === undefined ? decisionList(source, approval) : { details: [] }),
  };
}

function cancellationReasonLabel(approval: ClosedApproval): string {
  if (isCancelledByRequestAgain(approval)) return 'Reason for the new request';
  return approval.cancelled === 'restarted' ? 'Reason for restarting' : 'Reason for cancelling';
}

/** Only the person who can request approval again hears of the approval before an unanswered renewal. */
const renewalNotes = ({ approval, row }: MessageSource): readonly Phrase[] =>
  row.kind === 'notice' && !row.hidden && !readsFromOutside(row) ? stillValidNotes(approval) : [];

const decidersFor = (approval: Approval): readonly PersonId[] | readonly Phrase[] =>
  approval.byRule ? RULE_AS_DECIDER : [...new Set(decisiveIn(approval).map(({ decider }) => decider))];

/** The requester learns if what was approved isn't what they requested, unless they made every change themselves. */
function changesForRequester({ approval, row, isEmail = false }: MessageSource): ApprovalMessage['changed'] {
  if (approval.status !== 'approved' || isOnlyEditedBy(approval, row.recipient)) return undefined;
  const sections = sectionsSinceRequest(approval);
  // A comment that stands in for an email keeps the heading only if it comes first.
  return sections.length === 0 ? undefined : { sections, isFirst: isEmail };
}

/** An approval that doesn't count says why, and lists its decisions and the winners of its votes. */
function voidOutcome(source: MessageSource, approval: ClosedApproval, reason: VoidReason): ApprovalMessage {
  const reader = source.row.recipient;
  const { validUntil: at } = approval;
  // A renewal by rule sends no message, so this may be the requester's latest one.
  const renewed = approval.byRule && approval.listing?.isRenewed ? ' A newer one replaced it.' : '';
  const validity =
    reason === 'lapsed' && at !== undefined ? [phrase`The approval was valid until ${{ at }}.${renewed}`] : [];
  const votes = decisiveSteps(approval).filter(({ winner }) => winner !== undefined);
  return {
    ...say(source, 'approved', {
      result: approval.byRule ? [] : approvalResult({ ...approval, steps: votes }, reader),
    }),
    page: cardIn(source),
    notes: [...validity, ...editorConsentNotes(source), ...outcomeNotes(approval, reader)],
    details: decisionList(source, approval).details,
  };
}

/** Names the approvers whose silence couldn't count, or who weren't asked in time, so that the requester can reach them. */
function unreachedNotes({ steps }: ClosedApproval, { row, unreached = [] }: MessageSource): readonly Phrase[] {
  const silent = steps.flatMap((step) => {
    const positions = step.status === 'expired' ? (step.unreached ?? []) : [];
    return positions.flatMap((position) => step.approvers[position]?.id ?? []);
  });
  const people = [...silent, ...unreached];
  if (people.length === 0) return [];
  const when = silent.length === 0 ? ' in time' : '';
  const why = silent.some(isExternal) ? ' An external approver counts as reached only after they open their link.' : '';
  return [phrase`Baton has no sign that the request reached ${byName(namesFor(row.recipient, people))}${when}.${why}`];
}

/** Caveats about the result, including what has happened since, because an outcome can be sent late. */
export function outcomeNotes(approval: ClosedApproval, reader?: PersonId): readonly Phrase[] {
  const missing = missingNote(approval);
  return [
    ...(missing === undefined ? [] : [[missing]]),
    ...validityNotes(approval),
    ...removalNotes(approval, reader),
    ...objectionNotes(approval, reader),
    ...editorNotes(approval, reader),
    ...changedSinceNotes(approval),
    ...overruledNotes(approval),
  ];
}

/** A message may no longer be updated when the validity ends, so it names that end from the start. */
export function validityNotes(approval: Approval): readonly Phrase[] {
  const at = approval.status === 'approved' && voidReasonOf(approval) === undefined ? approval.validUntil : undefined;
  return at === undefined ? [] : [phrase`Valid until ${{ at }}.`];
}

/** The outcome as an approver's request shows it. In Slack, even a single decision is listed, with its time. */
export function outcomeInRequest(source: MessageSource, approval: ClosedApproval): ApprovalMessage {
  const message = outcomeMessage(source, approval);
  return source.isEmail || voidReasonOf(approval) !== undefined
    ? message
    : { ...message, ...decisionList(source, approval) };
}

/** Lists all decisions by step. `briefValues` shorten the default text, so that it doesn't repeat the list. */
function decisionList(
  source: MessageSource,
  approval: ClosedApproval,
): Pick<ApprovalMessage, 'details' | 'briefValues'> {
  const details = decisionLines(source, decisionsIn(approval.steps), { isByStep: true });
  if (!details?.length) return { details };
  return {
    details,
    briefValues: { result: resultBeyondDecisions(approval, source.row.recipient), comment: undefined },
  };
}

/** What a list of the decisions doesn't say, such as a vote's winner or a missed deadline. Often empty. */
export function resultBeyondDecisions(approval: ClosedApproval, reader?: PersonId): Phrase {
  if (approval.status === 'cancelled') return cancellation(approval, reader);
  const lines = decisiveSteps(approval)
    .filter((step) => step.because !== 'quorum' || step.vote !== undefined)
    .map((step) => phrase`${stepPrefix(approval, step)}${briefStepResult(step, reader)}`);
  return joinPhrases(lines, '\n');
}

/** The step's result without the names that a list of its decisions has. */
export function briefStepResult(step: Step, reader?: PersonId): Phrase {
  const isByDecisions = 'closedAt' in step && (step.because === 'quorum' || step.because === 'escalation');
  if (!isByDecisions || step.vote !== undefined) return stepResult(step, reader);
  return [closingReason(step) ?? (step.status === 'approved' ? 'Approved.' : 'Rejected.')];
}

/**
 * Warns that the content changed after the decision, because messages show the current title, which may differ from the
 * one that was decided on.
 */
export const changedSinceNotes = (approval: Approval): readonly Phrase[] =>
  hasChangedSinceDecision(approval) ? [[CHANGED_SINCE]] : [];

/** Names the approvers whom a Jira admin removed, because the outcome was reached without them. */
export const removalNotes = ({ steps }: Approval, reader?: PersonId): readonly Phrase[] =>
  steps.flatMap(({ name, approvers }) =>
    approvers.flatMap(({ id, removal }) => {
      if (removal === undefined) return [];
      const from = steps.length > 1 ? `from “${name}”` : 'as an approver';
      return [phrase`${nameFor(reader, removal.by, 'You')} removed ${nameFor(reader, id)} ${from}.`];
    }),
  );

/** "Ben approved, and had edited the page." Channels, and people who can't open the page, aren't told who edited. */
export function editorConsentNotes({ approval, row }: MessageSource): readonly Phrase[] {
  if (row.kind === 'channel-request' || row.hidden || readsFromOutside(row)) return [];
  return decisionsIn(approval.steps).flatMap((entry) => {
    const hadEdited = hadEditedText(entry.decision, approval.subject);
    if (hadEdited === '') return [];
    const limit = entry.step.vote === undefined ? '' : ' That vote counts only for an option that rejects.';
    return [phrase`${stepPrefix(approval, entry.step)}${decisionPhrase(entry, row.recipient)}${hadEdited}.${limit}`];
  });
}

/** Only in format 2 and earlier, a step that counts everyone can have passed without the approvers who edited. */
function editorNotes(approval: Approval, reader: Reader): readonly Phrase[] {
  // Channels aren't told who edited.
  if (reader === undefined) return [];
  const editors = approval.steps
    .filter((step) => step.status === 'approved' && excludesOnlyRequester(step) && countsEveryone(step.quorum))
    .flatMap((step) =>
      step.approvers.filter(
        ({ id, left }) => left?.reason === 'no-longer-named' && isExcludedForEdit(approval, step, id),
      ),
    )
    .map(({ id }) => id);
  return editors.length === 0
    ? []
    : [phrase`Decided without ${namesFor(reader, editors)}, who edited the ${itemOf(approval.subject)}.`];
}

export const overruledNotes = (approval: Approval): readonly Phrase[] =>
  voidReasonOf(approval) === 'overruled'
    ? [[`This approval ended when another one for this ${itemOf(approval.subject)} was rejected.`]]
    : [];

export function approvalResult(approval: ClosedApproval, reader?: PersonId): Phrase {
  if (approval.status === 'cancelled') return cancellation(approval, reader);
  // A channel has no `reader`, and doesn't learn the condition.
  if (approval.byRule) return splitAtPeople(`${reader === undefined ? BY_RULE : byRuleText(approval)}.`);
  const lines = decisiveSteps(approval).map((step) => phrase`${stepPrefix(approval, step)}${stepResult(step, reader)}`);
  return joinPhrases(lines, '\n');
}

/** The steps that ended as the approval did, such as the rejected step of a rejected approval. */
const decisiveSteps = ({ status, steps }: ClosedApproval): readonly ClosedStep[] =>
  steps.filter((step): step is ClosedStep => step.status === status);

function cancellation(approval: ClosedApproval, reader: Reader): Phrase {
  const { cancelled, requester, subject } = approval;
  switch (cancelled) {
    case 'by-requester':
      return phrase`${nameFor(reader, requester, 'You')} cancelled the approval.`;
    case 'by-admin':
      return ['An admin cancelled the approval.'];
    case 'subject-deleted':
      return [`The ${itemOf(subject)} was deleted.`];
    case 'restarted':
      return [isCancelledByRequestAgain(approval) ? 'Approval was requested again.' : 'The approval was restarted.'];
    case 'overruled':
      return [`Baton cancelled the approval, because another one for this ${itemOf(subject)} was rejected.`];
    case 'edit-undone':
      return ['The edit was undone.'];
    case undefined:
      return ['The approval was cancelled.'];
  }
}

/** The decisions that determined the outcome. */
export const decisiveIn = (approval: Approval): readonly StepDecision[] =>
  approval.status === 'pending' ? [] : decisiveSteps(approval).flatMap(decisiveDecisions);

/** The decisions that determined the step's result. Empty if the deadline determined it. */
function decisiveDecisions(step: ClosedStep): readonly StepDecision[] {
  if (step.because === 'expiry') return [];
  const kind = step.status === 'approved' ? 'approve' : 'reject';
  return decisionsIn([step])
    .filter(({ decision }) => decision.kind === kind || decision.options?.some((option) => option === step.winner))
    .filter((entry) => step.because !== 'escalation' || isEscalatedTo(step, entry, entry.decision.at));
}

/** Empty for a step without a result. */
export function stepResult(step: Step, reader?: PersonId): Phrase {
  if (step.status === 'expired') {
    if (tiedOptionNames(step).length > 0) return ['The vote was tied at the deadline.'];
    const missed = missedDeadline(step, reader, { none: 'Nobody', only: 'Only' });
    return step.noConsent === undefined ? missed : phrase`${missed} ${noConsentText(step.noConsent)}`;
  }
  if (step.status !== 'approved' && step.status !== 'rejected') return [];
  if (step.vote !== undefined && step.winner !== undefined) {
    const uncounted = uncountedVotesText(step);
    return phrase`${winnerSentence(step, step.vote, reader)} Votes: ${tallyOf(step, step.vote)}.${uncounted ? ` ${uncounted}` : ''}`;
  }
  return resultWithoutWinner(step, reader);
}

function resultWithoutWinner(step: ClosedStep, reader: Reader): Phrase {
  const verdict = step.status === 'approved' ? 'Approved' : 'Rejected';
  if (step.because === 'expiry') {
    return phrase`${verdict} automatically: ${missedDeadline(step, reader, { none: 'nobody', only: 'only' })}`;
  }
  const tied = tiedOptionNames(step);
  if (step.status === 'rejected' && tied.length > 0)
    return phrase`${quoted(tied)} were tied, which counts as a rejection.`;
  const names = decisiveDecisions(step).map(({ id, decider }, _, all) => {
    const name =
      id === decider ? nameFor(reader, id) : phrase`${nameFor(reader, decider)} (for ${nameFor(reader, id)})`;
    const former = formerHolderOf(step, id);
    if (former === undefined) return name;
    const change = phrase`in place of ${nameFor(reader, former)}`;
    return all.length === 1 ? phrase`${name}, ${change}` : phrase`${name} (${change})`;
  });
  // Only in format 1 and earlier, there can be no names, because the deadline approved a step without `because`.
  if (names.length === 0) return [`${verdict}.`];
  return phrase`${verdict} by ${listPhrase(names)}${step.because === 'escalation' ? ' after escalation' : ''}.`;
}

/** "Nobody decided by Friday", or "Only Ben decided by Friday". The caller supplies the first word. */
function missedDeadline(step: ClosedStep, reader: Reader, { none, only }: { none: string; only: string }): Phrase {
  const deciders = decisionsIn([step]).map(({ decider }) => decider);
  const who = deciders.length === 0 ? none : phrase`${only} ${namesFor(reader, deciders)}`;
  return phrase`${who} decided by ${{ at: step.clock?.dueAt ?? step.closedAt }}.`;
}

function winnerSentence(step: ClosedStep, vote: Vote, reader: Reader): Phrase {
  const option = `“${vote.options[step.winner ?? 0]?.name}”`;
  const end = step.status === 'rejected' ? ', which counts as a rejection.' : '.';
  const escalatedTo = step.because === 'escalation' ? decisiveDecisions(step)[0]?.decider : undefined;
  if (escalatedTo !== undefined)
    return phrase`${nameFor(reader, escalatedTo, 'You')} chose ${option} after escalation${end}`;
  const tied = tiedOptionNames(step);
  if (tied.length === 0) return [`${option} won${step.because === 'expiry' ? ' at the deadline' : ''}${end}`];
  if (vote.tie === 'first') return phrase`${quoted(tied)} were tied. ${option} won because it’s listed first${end}`;
  const chooser =
    step.because === 'admin' || vote.moderator === undefined ? 'An admin' : nameFor(reader, vote.moderator, 'You');
  return phrase`${quoted(tied)} were tied. ${chooser} chose ${option}${end}`;
}

/** The names of the options that are tied for first place. */
export const tiedOptionNames = (step: Step): readonly string[] =>
  (tiedIn(step) ?? []).map((option) => step.vote?.options[option]?.name ?? '');

export const quoted = (names: readonly string[]): Phrase => listPhrase(names.map((name) => [`“${name}”`]));

/** Lists the options with the most votes first, and omits options with no votes. */
const tallyOf = ({ approvers }: Step, vote: Vote): string =>
  countVotes(vote, approvers)
    .map((count, option) => ({ count, name: vote.options[option]?.name }))
    .filter(({ count }) => count > 0)
    .sort((one, other) => other.count - one.count)
    .map(({ name, count }) => `${name} ${count}`)
    .join(', ');

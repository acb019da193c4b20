import type { Button, KnownBlock } from '@slack/types';
import type { People } from '../../people/core/model';
import type { PersonId } from '../../shared/brand';
import {
  context,
  header,
  mrkdwn,
  nameOfSubject,
  personIn,
  plain,
  section,
  spokenName,
  when,
} from '../../slack/ui/elements';
import { clip, escapeMrkdwn, LIMITS } from '../../slack/ui/limits';
import type { Message } from '../../slack/web-api/client';
import { hiddenSubject } from '../../subjects/core/model';
import type { Approval, Step } from '../core/model';
import { isUndecided } from '../core/steps';
import { awaitsModerator } from '../core/vote';
import { NOT_RENEWED, UNREADABLE } from '../core/words';
import { accessNeededText, decisionRemovedText } from '../notify/access-notices';
import { readerSeat } from '../notify/settled';
import { changeRequestIn, decisionInNotice, type Topic } from '../notify/topics';
import {
  deadlockText,
  ESCALATION_FAILED,
  followingText,
  isEscalationFailed,
  LOOP_STOPPED,
  outcomeText,
  partsIn,
  turnText,
  voteSentence,
} from '../notify/words';
import { openButton, remindButton } from './buttons';
import { headlineOfStep, OUTCOME_HEADLINE } from './headlines';

type About = {
  readonly approval: Approval;
  readonly step: number;
  /** The round of a notice. */
  readonly round?: number;
  readonly people: People;
  /** The comment with the reported decision. */
  readonly remark?: string | undefined;
};

/** Only links to the subject. Kept up to date, so that it never reminds of a closed step. */
export function renderReminder(about: About & { readonly recipient: PersonId }): Message {
  const { approval, step: index, people, recipient } = about;
  const step = approval.steps[index];
  const isAwaited = approval.outdatedAt === undefined && readerSeat(approval, recipient, index).ok;
  const due = isAwaited && step?.status === 'open' ? step.clock?.dueAt : undefined;
  const facts = [mrkdwn(`Asked by ${personIn(people, approval.requester)}`), plain(`Step: ${step?.name ?? ''}`, 150)];
  return message(approval, isAwaited ? 'Reminder' : standingOf(about, step), [
    section(
      isAwaited
        ? `Your ${step?.vote === undefined ? 'decision' : 'vote'} is still awaited. Decide where you were asked, or open it.`
        : 'You were reminded of this. Nothing is awaited of you here any more.',
    ),
    ...context(due === undefined ? facts : [...facts, mrkdwn(`Due ${when(due)}`)]),
  ]);
}

/** Why the recipient no longer has to decide. */
function standingOf(
  { approval, step: index, recipient }: About & { readonly recipient: PersonId },
  step: Step | undefined,
): string {
  if (approval.status !== 'pending' || step === undefined) return OUTCOME[approval.status];
  return approval.outdatedAt === undefined ? headlineOfStep({ approval, recipient, step: index }, step) : 'Outdated';
}

/** With a token, the reader is the requester, who can remind approvers. */
export function renderNotice({
  topic,
  token,
  ...about
}: About & { readonly topic: Topic; readonly token?: string | undefined }): Message {
  const { approval } = about;
  const remind = token !== undefined && isWaiting(about) ? [remindButton(approval.subject, token)] : [];
  const final = topic === 'outcome' ? finalNote(approval) : [];
  return message(approval, HEADLINE[topic](about), [section(textOf(topic, about)), ...final], remind);
}

/** Worded to stay true after that time, because messages do not change as time passes. */
function finalNote(approval: Approval): KnownBlock[] {
  if (approval.status === 'pending' || approval.finalAt <= approval.closedAt) return [];
  return context([mrkdwn(`Final ${when(approval.finalAt)}; ${followingText(approval)}.`)]);
}

const isWaiting = ({ approval, step: index }: About): boolean => {
  const step = approval.steps[index];
  return step?.status === 'open' && approval.outdatedAt === undefined && step.approvers.some(isUndecided);
};

function message(
  approval: Approval,
  headline: string,
  blocks: readonly KnownBlock[],
  buttons: readonly Button[] = [],
): Message {
  const { subject, definition } = approval;
  const isHidden = subject.title === hiddenSubject(subject).title;
  const text = `${headline}: ${definition.name} for ${nameOfSubject(subject)}`;
  return {
    text: escapeMrkdwn(clip(text, LIMITS.fallbackText), LIMITS.fallbackText),
    blocks: [
      header(`${headline}: ${definition.name}`),
      section(isHidden ? `About ${nameOfSubject(subject)}` : nameOfSubject(subject)),
      ...blocks,
      { type: 'actions', elements: [...buttons, openButton(subject)] },
    ],
  };
}

export const OUTCOME: Record<Approval['status'], string> = { pending: 'Pending again', ...OUTCOME_HEADLINE };

const HEADLINE: Record<Topic, (about: About) => string> = {
  outcome: ({ approval: { status } }) => OUTCOME[status],
  'changes-requested': () => 'Changes requested',
  'vote-turn': (about) => (isTurn(about) ? 'Your turn to close the vote' : 'Nothing to close any more'),
  deadlock: ({ approval, step }) =>
    isEscalationFailed(approval.steps[step]) ? ESCALATION_FAILED : 'Approval is stuck',
  'no-access': () => 'Access needed',
  'approver-no-access': () => 'Access needed',
  'decision-removed': () => 'Decision not counted',
  'content-changed': () => 'Content changed',
  outdated: () => 'Approval is outdated',
  'asked-again': () => 'Content changed',
  renewing: () => 'Approval ends soon',
  lapsed: () => 'Approval has ended',
  'loop-stopped': () => 'Not started again',
};

function textOf(topic: Topic, about: About): string {
  const { approval, step: index, round = 0, people } = about;
  const step = approval.steps[index];
  switch (topic) {
    case 'outcome':
      return rejectedText(about) ?? outcomeText(approval);
    case 'changes-requested':
      return `${changesText(about)} Make them, then choose “Submit again” in the approval.`;
    case 'vote-turn':
      return step !== undefined && isTurn(about) ? `${turnText(step)} Open it to close the vote.` : voteOverText(step);
    case 'deadlock':
      return deadlockText(step);
    case 'no-access':
      return UNREADABLE[approval.subject.kind];
    case 'approver-no-access':
      return accessNeededText(approval, { step: index, round }, (id) => spokenName(people, id));
    case 'decision-removed':
      return decisionRemovedText(approval, (id) => spokenName(people, id));
    case 'content-changed':
      return `It was changed while the approval runs: ${changedParts(approval)}. Decisions so far still stand.`;
    case 'outdated':
      return `It was changed after it was sent for approval: ${changedParts(approval)}. Start it again, so that the new content is decided on.`;
    case 'asked-again':
      return 'It was changed. Approvers who had decided are asked again; the others decide on it as it is now.';
    case 'renewing':
      return `The approval holds only for a time. ${renewalText(approval)}`;
    case 'lapsed':
      return 'The time for which the approval held is over.';
    case 'loop-stopped':
      return LOOP_STOPPED;
  }
}

/** The requester also wants to know why. */
function rejectedText({ approval, people, remark }: About): string | undefined {
  const decided = decisionInNotice(approval, { topic: 'outcome', step: 0 });
  const name = decided === undefined ? undefined : spokenName(people, decided.decision.by ?? decided.id);
  if (name === undefined) return undefined;
  return remark === undefined ? `${name} rejected it, without a comment.` : `${name} rejected it: “${remark}”`;
}

function changesText({ approval, step: index, people, remark }: About): string {
  const step = approval.steps[index];
  const asked = changeRequestIn(step);
  const name = asked === undefined ? undefined : spokenName(people, asked.decision.by ?? asked.id);
  const words = remark === undefined ? '.' : `: “${remark}”`;
  return `${name ?? 'An approver'} asks for changes in step ${step?.name ?? ''}${words}`;
}

function renewalText(approval: Approval): string {
  const fault = approval.status === 'pending' ? undefined : approval.notRenewed;
  return fault === undefined
    ? 'A new one was started, so that there is no gap.'
    : `No new one could be started: ${NOT_RENEWED[fault]}`;
}

function isTurn({ approval, step: index }: About): boolean {
  const step = approval.steps[index];
  return step !== undefined && awaitsModerator(approval, step);
}

const voteOverText = (step: Step | undefined): string =>
  (step && voteSentence(step)) ?? 'The vote does not wait for you any more.';

const changedParts = ({ changed, askedAgain }: Approval) =>
  partsIn((changed ?? askedAgain)?.changes ?? []) || 'its content';

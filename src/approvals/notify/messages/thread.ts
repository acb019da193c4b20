import type { Instant } from '../../../base/shared/brand';
import { CLOSED_STATES, type VoidReason } from '../../../base/shared/text/closed-states';
import { joinPhrases, type Phrase, phrase } from '../../../messaging/templates/phrase';
import { isPassedByVote } from '../../core/approval';
import type { Approval, ClosedApproval, Step } from '../../core/model';
import { closingDecisionOf } from '../../core/steps/decisions';
import { isEscalatedTo } from '../../core/steps/steps';
import { voidReasonOf } from '../../core/verdict/verdict';
import { countText, hasOnlyApprover, outcomeLabelOf, whenFinal } from '../words/status';
import {
  type ApprovalMessage,
  asOf,
  decisionPhrase,
  decisionsIn,
  type MessageSource,
  nameFor,
  type StepDecision,
  say,
} from './message';
import { approvalResult, outcomeNotes, resultBeyondDecisions } from './outcome';

/**
 * The replies below a request in a channel. A reply's `topic` says what happened and when, as in `decided-<time>`, and
 * the decisions are looked up by that time. A reply without a topic announces the outcome.
 */

const MAX_IN_REPLY = 5;
/** Only in format 1 and earlier of notifications: a reply with the topic `progress-<number>` covers five minutes. */
const FORMER_WINDOW_MS = 300_000;

/** Decisions that are recorded in one write have the same time, so they share a reply however often they are relayed. */
export const decidedTopic = (at: Instant): string => `decided-${at}`;
export const undoneTopic = (at: Instant): string => `undone-${at}`;
export const reopenedTopic = (at: Instant): string => `reopened-${at}`;

/** The period that a reply reports on: the instant in its topic, or the five minutes of a `progress` topic. */
function periodOf({ startedAt }: Approval, topic = ''): { from: Instant; to: Instant; isUndo: boolean } {
  const [type, number] = topic.split('-');
  if (type !== 'progress') return { from: Number(number), to: Number(number), isUndo: type !== 'decided' };
  const from = startedAt + Number(number) * FORMER_WINDOW_MS;
  return { from, to: from + FORMER_WINDOW_MS - 1, isUndo: false };
}

/** Undefined unless the row is a reply that reports an undo. */
export function undoTimeOf(approval: Approval, { kind, topic }: MessageSource['row']): Instant | undefined {
  if (kind !== 'channel-outcome' || topic === undefined) return undefined;
  const { from, isUndo } = periodOf(approval, topic);
  return isUndo ? from : undefined;
}

/** The decisions that a reply reports and that still count. */
function reportedIn(approval: Approval, step: Step, topic: string | undefined): readonly StepDecision[] {
  const { from, to, isUndo } = periodOf(approval, topic);
  return isUndo ? [] : decisionsIn([step]).filter(({ decision }) => from <= decision.at && decision.at <= to);
}

/** Whether the reply's decisions were all undone before it could be posted. */
export const hasNothingToReport = (approval: Approval, step: Step, topic: string): boolean =>
  !periodOf(approval, topic).isUndo && reportedIn(approval, step, topic).length === 0;

/** Whether this is the reply to the decision that ended the approval. Such a reply also gives the outcome. */
export function isClosingReply(approval: Approval, { kind, step, topic }: MessageSource['row']): boolean {
  const decision = kind === 'channel-outcome' ? closingDecisionOf(approval) : undefined;
  return decision !== undefined && decision.step === step && topic === decidedTopic(decision.at);
}

/**
 * A reply in the channel's thread: an outcome, or a decision with the count at that time. A reply never says what the
 * approval is waiting for, because it isn't updated when that changes.
 */
export function threadReply(source: MessageSource, step: Step): ApprovalMessage {
  const { approval, row } = source;
  if (approval.status === 'pending') return decisionReply(source, step);
  if (row.topic === undefined) return outcomeReply(source, approval);
  const followedBy = isClosingReply(approval, row) ? outcomeAfterDecision(source, approval) : undefined;
  return { ...decisionReply(source, step), followedBy };
}

function outcomeReply(source: MessageSource, approval: ClosedApproval): ApprovalMessage {
  const voidReason = voidReasonOf(approval);
  if (voidReason !== undefined) return voidReply(source, approval, voidReason);
  return {
    ...say(source, 'channel-outcome', { result: approvalResult(approval) }),
    notes: [...expiryNotes(approval), ...outcomeNotes(approval)],
    facts: [],
  };
}

/** A reply that was held up mustn't announce an approval that has stopped counting. */
function voidReply(source: MessageSource, approval: ClosedApproval, reason: VoidReason): ApprovalMessage {
  const isInNotes = reason === 'overruled' || (reason === 'outdated' && approval.missingSteps !== undefined);
  return {
    ...say(source, 'channel-outcome'),
    notes: [...outcomeNotes(approval), ...(isInNotes ? [] : [[CLOSED_STATES[reason].voidText]])],
    facts: [],
  };
}

/** A reply has no heading, and the result of an expired step says only who decided in time. */
const expiryNotes = ({ status }: ClosedApproval): readonly Phrase[] =>
  status === 'expired' ? [['The approval expired.']] : [];

/** "Approved, final at 10:11." The replies above it name those who decided. */
function outcomeAfterDecision(source: MessageSource, approval: ClosedApproval): ApprovalMessage {
  const reply = outcomeReply(source, approval);
  if (voidReasonOf(approval) !== undefined) return reply;
  const votes = approval.steps.filter(({ vote }) => vote !== undefined);
  return {
    ...reply,
    briefValues: { result: resultBeyondDecisions({ ...approval, steps: votes }) },
    notes: [finalNote(approval), ...(reply.notes ?? [])],
  };
}

function finalNote(approval: ClosedApproval): Phrase {
  const isFinalAtOnce = approval.finalAt <= approval.closedAt;
  if (isPassedByVote(approval)) return isFinalAtOnce ? ['The result is final.'] : phrase`Final ${whenFinal(approval)}.`;
  const label = outcomeLabelOf(approval);
  return isFinalAtOnce ? [`${label}, and final.`] : phrase`${label}, final ${whenFinal(approval)}.`;
}

function decisionReply(source: MessageSource, step: Step): ApprovalMessage {
  const { approval, row, undone = [] } = source;
  const decisions = reportedIn(approval, step, row.topic);
  const sentences =
    decisions.length > MAX_IN_REPLY
      ? [[`${decisions.length} people decided.`]]
      : decisions.map((entry) => phrase`${decisionPhrase(entry)}.`);
  const undoings = undone.map((person) => phrase`${nameFor(undefined, person)}’s decision no longer counts.`);
  // A person to whom the step was escalated decides alone, and isn't part of the count.
  const isEscalated = 'closedAt' in step && decisions.some((entry) => isEscalatedTo(step, entry, entry.decision.at));
  const progress = isEscalated ? 'Decided after escalation' : countText(asOf(step, periodOf(approval, row.topic).to));
  return {
    ...say(source, 'channel-progress', { decisions: joinPhrases([...sentences, ...undoings], ' '), progress }),
    briefValues: hasOnlyApprover(step) && !isEscalated ? { progress: undefined } : undefined,
    notes: row.topic?.startsWith('reopened-') ? [['It was undone, which reopened the approval.']] : [],
    facts: [],
  };
}

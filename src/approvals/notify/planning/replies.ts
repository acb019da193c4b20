import { range } from '../../../base/shared/range';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { ApprovalEventAt } from '../../core/content/outdated';
import type { Step } from '../../core/model';
import { closingDecisionOf, currentDecisionsOf } from '../../core/steps/decisions';
import { roundOf } from '../../core/steps/steps';
import { voidReasonOf } from '../../core/verdict/verdict';
import type { Approval } from '../../schema/approval-schema';
import { channelOutcomeKey, channelReplyKey } from '../keys';
import { decidedTopic, reopenedTopic, undoneTopic } from '../messages/thread';
import { isOpened, openedSteps } from './event-rules';

/** Plans the replies in the threads of channel posts: one for each decision or undo, and the outcome. */

export function planReplies(approval: Approval, events: readonly ApprovalEventAt[]): readonly PlannedNotification[] {
  const toDecisions = decisionReplies(approval, events);
  const toOutcome = events.some(({ event }) => event.type === 'approval.settled') ? finalReplies(approval) : [];
  const isPlanned = ({ step, topic }: PlannedNotification) =>
    toDecisions.some((reply) => reply.step === step && reply.topic === topic);
  return [...toDecisions, ...toOutcome.filter((reply) => !isPlanned(reply))];
}

const decisionReplies = (approval: Approval, events: readonly ApprovalEventAt[]): readonly PlannedNotification[] =>
  events.flatMap(({ sequence, at, event }, position) => {
    if (event.type === 'decision.made') {
      const standing = currentDecisionsOf(approval).find((decision) => decision.sequence === sequence);
      return standing === undefined ? [] : repliesInStep(approval, event.step, decidedTopic(standing.at));
    }
    if (event.type !== 'decision.withdrawn' || at === undefined) return [];
    const hasReopened = events[position - 1]?.event.type === 'approval.reopened';
    return repliesInStep(approval, event.step, hasReopened ? reopenedTopic(at) : undoneTopic(at));
  });

/**
 * Each round has its own channel post, and only delivery knows which were sent. So this plans a reply for every round,
 * and delivery posts it once, under the last post.
 */
function repliesInStep({ steps }: Approval, index: number, topic: string): readonly PlannedNotification[] {
  const step = steps[index];
  if (step === undefined || !isOpened(step)) return [];
  return allSentRounds(step).map((round) => channelReplyKey(topic, { step: index, round }));
}

/**
 * Plans the outcome for each round of each step. Delivery posts it below the last request in each channel, except where
 * the plan has a reply to the closing decision, which gives the outcome itself.
 */
function finalReplies(approval: Approval): readonly PlannedNotification[] {
  if (approval.status === 'pending') return [];
  // If an approval doesn't count after all, such as after an edit, every channel needs a separate reply that says so.
  const closing = voidReasonOf(approval) === undefined ? closingDecisionOf(approval) : undefined;
  const outcomes = openedSteps(approval).flatMap((index): readonly PlannedNotification[] => {
    const step = approval.steps[index];
    if (step === undefined || step.approvers.length === 0) return [];
    return allSentRounds(step).map((round) => channelOutcomeKey({ step: index, round }));
  });
  return [...(closing ? repliesInStep(approval, closing.step, decidedTopic(closing.at)) : []), ...outcomes];
}

/** The replies with the final outcome. There are none once the approval is archived or deleted (`shelved`). */
export const outcomeReplies = (approval: Approval): readonly PlannedNotification[] =>
  approval.status !== 'pending' && approval.settled && approval.shelved === undefined ? finalReplies(approval) : [];

const allSentRounds = (step: Step): readonly number[] => sentRounds(step, roundOf(step), Number.POSITIVE_INFINITY);

/** The latest round that was sent, and up to `olderRounds` rounds before it. */
export function sentRounds(step: Step, newest: number, olderRounds: number): readonly number[] {
  // A step that is waiting to open hasn't sent its newest round yet.
  const last = isOpened(step) ? newest : newest - 1;
  const first = Math.max(0, Math.min(last, newest - olderRounds));
  return range(first, last);
}

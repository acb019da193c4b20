import type { Instant } from '../../../base/shared/brand';
import { range } from '../../../base/shared/range';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { Step } from '../../core/model';
import { closingDecisionOf, currentDecisionsOf } from '../../core/steps/decisions';
import { roundOf } from '../../core/steps/steps';
import type { Approval } from '../../schema/approval-schema';
import type { ApprovalEvent } from '../../schema/record-schema';
import { channelOutcomeKey, channelReplyKey } from '../keys';
import { decidedTopic, isPrevented, reopenedTopic, undoneTopic } from '../messages/thread';
import { isOpened, openedSteps } from './event-rules';

/** Plans the replies in the threads of channel posts: one for each decision or undo, and the outcome. */

type TimedEvent = { readonly sequence: number; readonly at?: Instant; readonly event: ApprovalEvent };

export function planReplies(approval: Approval, events: readonly TimedEvent[]): readonly PlannedNotification[] {
  const toDecisions = decisionReplies(approval, events);
  const final = events.some(({ event }) => event.type === 'approval.settled') ? finalReplies(approval) : [];
  const isPlanned = ({ step, topic }: PlannedNotification) =>
    toDecisions.some((each) => each.step === step && each.topic === topic);
  return [...toDecisions, ...final.filter((each) => !isPlanned(each))];
}

const decisionReplies = (approval: Approval, events: readonly TimedEvent[]): readonly PlannedNotification[] =>
  events.flatMap(({ sequence, at, event }, position) => {
    if (event.type === 'decision.made') {
      const made = currentDecisionsOf(approval).find((each) => each.sequence === sequence);
      return made === undefined ? [] : repliesInStep(approval, event.step, decidedTopic(made.at));
    }
    if (event.type !== 'decision.withdrawn' || at === undefined) return [];
    const hasReopened = events[position - 1]?.event.type === 'approval.reopened';
    return repliesInStep(approval, event.step, hasReopened ? reopenedTopic(at) : undoneTopic(at));
  });

/** Plans a reply in each round. Delivery posts it only under the last request, and only if no round has it yet. */
function repliesInStep({ steps }: Approval, index: number, topic: string): readonly PlannedNotification[] {
  const step = steps[index];
  if (step === undefined || !isOpened(step)) return [];
  return allSentRounds(step).map((round) => channelReplyKey(topic, { step: index, round }));
}

/**
 * Plans the outcome for each round of each step. Delivery posts it below the last request in each channel, except in
 * the channel where the reply to the closing decision has announced it. An outcome that was prevented is posted there too.
 */
function finalReplies(approval: Approval): readonly PlannedNotification[] {
  if (approval.status === 'pending') return [];
  const closing = isPrevented(approval) ? undefined : closingDecisionOf(approval);
  const outcomes = openedSteps(approval).flatMap((index): readonly PlannedNotification[] => {
    const step = approval.steps[index];
    if (step === undefined || step.approvers.length === 0) return [];
    return allSentRounds(step).map((round) => channelOutcomeKey({ step: index, round }));
  });
  return [...(closing ? repliesInStep(approval, closing.step, decidedTopic(closing.at)) : []), ...outcomes];
}

/** The messages of an archived or deleted approval no longer say how it ended. */
export const outcomeReplies = (approval: Approval): readonly PlannedNotification[] =>
  approval.status !== 'pending' && approval.settled && approval.shelved === undefined ? finalReplies(approval) : [];

const allSentRounds = (step: Step): readonly number[] => sentRounds(step, roundOf(step), Number.POSITIVE_INFINITY);

/** The latest round that was sent, and up to `olderRounds` rounds before it. */
export function sentRounds(step: Step, newest: number, olderRounds: number): readonly number[] {
  const last = isOpened(step) ? newest : newest - 1;
  return range(Math.max(0, Math.min(last, newest - olderRounds)), last);
}

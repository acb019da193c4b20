import type { Notification } from '../../delivery/core/model';
import type { Approval, Approver, Decision, DecisionKind, Step } from '../core/model';

/** The codes are stored with the notification. */
const TOPICS = [
  'outcome',
  'changes-requested',
  /** All approvers have voted, and the moderator must close the vote. */
  'vote-turn',
  'deadlock',
  /** Baton cannot open the subject. */
  'no-access',
  'approver-no-access',
  /** The reader decided without access to the subject. */
  'decision-removed',
  'content-changed',
  'outdated',
  'asked-again',
  'renewing',
  'lapsed',
  'loop-stopped',
] as const;
export type Topic = (typeof TOPICS)[number];

/** Undefined for notifications that are not notices of an approval. */
export const topicOf = ({ topic }: { readonly topic?: string | undefined }): Topic | undefined =>
  TOPICS.find((each) => each === topic);

export type DecidedApprover = Approver & { readonly decision: Decision };

/** The approver who requested changes last. */
export const changeRequestIn = (step: Step | undefined): DecidedApprover | undefined => lastIn(step, 'request-changes');

/** The decision that a notice reports, with the reason for its reader. */
export function decisionInNotice(
  approval: Approval,
  { topic, step }: Pick<Notification, 'topic' | 'step'>,
): DecidedApprover | undefined {
  if (topic === 'changes-requested') return changeRequestIn(approval.steps[step]);
  if (topic !== 'outcome' || approval.status !== 'rejected') return undefined;
  return lastIn(
    approval.steps.find(({ status }) => status === 'rejected'),
    'reject',
  );
}

function lastIn(step: Step | undefined, kind: DecisionKind): DecidedApprover | undefined {
  const made = (step?.approvers ?? []).flatMap((each) =>
    each.decision?.kind === kind ? [{ ...each, decision: each.decision }] : [],
  );
  return made.sort((one, other) => other.decision.sequence - one.decision.sequence)[0];
}

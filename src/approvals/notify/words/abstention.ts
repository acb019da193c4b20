import type { Phrase } from '../../../messaging/core/phrase';
import type { Decision } from '../../core/model';
import { countsEveryone, hasPercentage, quorumResultOf } from '../../core/steps/quorum';
import type { Seat } from '../../core/steps/seat';
import { currentApprovers } from '../../core/steps/steps';

/** Where the approvals needed depend on the number of people, an abstention can pass the step. An email is never updated. */
export function abstentionNotes({ step, approver }: Seat, isEmail = false): readonly Phrase[] {
  const isInQuorum = !approver.isEditor && !approver.onTop && approver.added !== 'escalation';
  const hasOthers = currentApprovers(step).length > 1;
  if (!step.allow.abstain || step.vote || !countsEveryone(step.quorum) || !isInQuorum || !hasOthers) return [];
  const approvers = step.approvers.map((seat) => (seat.id === approver.id ? { ...seat, decision: ABSTENTION } : seat));
  if (!isEmail && quorumResultOf({ ...step, approvers }) === 'approved')
    return [['If you abstain, the approvals so far are enough.']];
  // That everyone else must then approve is what people expect. That a share is of fewer people isn't.
  return hasPercentage(step.quorum) ? [['Abstaining can lower the number of approvals needed.']] : [];
}

/** It is only counted, never stored. */
const ABSTENTION: Decision = { kind: 'abstain', at: 0, via: 'api', sequence: 0, commented: false, basis: '' };

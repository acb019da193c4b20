import type { PersonId } from '../../../base/shared/brand';
import type { Approval } from '../../schema/approval-schema';
import type { Decision, Step } from '../model';

/** A decision with its step, and with the person who made it, who may be a delegate. */
export type CurrentDecision = Decision & { readonly by: PersonId; readonly step: number };

/** The decisions that were neither undone nor cleared by a new round, oldest first. */
export const currentDecisionsOf = (
  { steps }: Approval,
  isWanted: (step: Step, decision: Decision) => boolean = () => true,
): readonly CurrentDecision[] =>
  steps
    .flatMap((step, index) =>
      step.approvers.flatMap(({ id, decision }) =>
        decision && isWanted(step, decision) ? [{ ...decision, by: decision.by ?? id, step: index }] : [],
      ),
    )
    .sort((one, other) => one.sequence - other.sequence);

/** The decision that ended the approval. Undefined if something else did, such as a deadline or a moderator. */
export function closingDecisionOf(approval: Approval): CurrentDecision | undefined {
  if (approval.status !== 'approved' && approval.status !== 'rejected') return undefined;
  const last = currentDecisionsOf(approval).at(-1);
  if (last?.at !== approval.closedAt) return undefined;
  const step = approval.steps[last.step];
  const because = step && 'closedAt' in step ? step.because : undefined;
  return because === 'quorum' || because === 'escalation' ? last : undefined;
}

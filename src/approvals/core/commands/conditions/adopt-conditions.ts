import { isSameName } from '../../../../base/shared/names';
import { err, ok, type Result } from '../../../../base/shared/result';
import type { ApprovalCommand, ApprovalRefusal } from '../../command';
import type { Approval, Step } from '../../model';
import { indexesOf } from '../../steps/steps';
import type { ApprovalTransition } from '../../transition';

const lacksCondition = (step: Step): boolean =>
  step.status === 'left-out' &&
  step.when === undefined &&
  step.row === undefined &&
  step.isConditionUnknown === undefined;

/** Only in format 1 and earlier: left-out steps lack their conditions, and must take the definition's. */
export const lacksConditions = ({ status, steps }: Approval): boolean =>
  status === 'pending' && steps.some(lacksCondition);

/** Earlier versions of a definition aren't stored, so a step is recognized by its position and name. */
export function adoptConditions(
  approval: Approval,
  { steps: defined }: Extract<ApprovalCommand, { type: 'adopt-conditions' }>,
): Result<ApprovalTransition, ApprovalRefusal> {
  if (!lacksConditions(approval)) return err('unchanged');
  const steps = approval.steps.map((step, index): Step => {
    if (step.status !== 'left-out') return step;
    const { name = '', when } = defined[index] ?? {};
    return when !== undefined && isSameName(name, step.name)
      ? { ...step, when }
      : { ...step, isConditionUnknown: true };
  });
  const unknown = indexesOf(steps, ({ status, when }) => status === 'left-out' && when === undefined);
  return ok({
    next: { ...approval, steps },
    events: unknown.length === 0 ? [] : [{ type: 'conditions.unknown', steps: unknown }],
  });
}

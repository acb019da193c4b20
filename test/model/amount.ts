/** A step for large amounts is also asked while the amount is empty, and leaves if it turns out to be small. */

import { amountSizeOf } from './company';
import { type Approval, hasObjection, type Memory } from './memory';
import { type StepSetup, thresholdOf } from './setups';
import type { Step } from './step';

/** Whether the request is open, and whether someone has just undone a decision in the step. */
type Moment = { readonly isOpen: boolean; readonly isUndone: boolean };

/** Notes why a step is part of an open request. */
export function noteAmount(defined: StepSetup, { content }: Memory, step: Step, { isOpen, isUndone }: Moment): void {
  if (thresholdOf(defined) === undefined || !isOpen) return;
  const size = amountSizeOf(content, thresholdOf(defined));
  if (step.status === 'left-out') step.askedFor = undefined;
  else if (size === 'large') step.askedFor = 'large-amount';
  else if (size === 'small' && isUndone) step.askedFor = 'new-decision';
  else step.askedFor ??= 'empty-amount';
  step.wasEverObjectedTo ||= hasObjection(step);
}

/** A step that is for no department any more has left because of its table. */
export const hasLeft = (former: Step | undefined, { status, values }: Step): boolean =>
  former !== undefined && former.status !== 'left-out' && status === 'left-out' && values?.length !== 0;

/** Judges a step that has just left its approval. `former` is how it stood before. */
export function faultOfLeaving(
  defined: StepSetup,
  { content }: Memory,
  former: Step,
  isUndone: boolean,
): string | undefined {
  if (amountSizeOf(content, thresholdOf(defined)) !== 'small')
    return 'Complete: a step left although the amount is not small';
  if (isUndone) return 'Heard: a step left before the person who undid could decide again';
  if (hasObjection(former)) return 'Heard: a step left despite an objection';
  return former.askedFor === 'empty-amount' ? undefined : 'Complete: a step left that had another reason to be asked';
}

/** An objection that was taken back may keep the step, or not. */
export function faultOfStaying(
  defined: StepSetup,
  { content }: Memory,
  { outcome, steps }: Approval,
  step: Step,
): string | undefined {
  const isAwaited = outcome === undefined && (step.status === 'open' || step.status === 'waiting');
  const isNeedless =
    step.askedFor === 'empty-amount' &&
    amountSizeOf(content, thresholdOf(defined)) === 'small' &&
    !step.wasEverObjectedTo;
  const isOnlyStep = steps.every((other) => other === step || other.status === 'left-out');
  return isAwaited && isNeedless && !isOnlyStep ? 'Honest: a step stays although the amount is small' : undefined;
}

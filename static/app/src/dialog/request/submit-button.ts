import type { DryRunView } from '../../../../../src/app/contract';
import { stuckSteps } from '../../approval/approvals';
import { requestTexts as texts } from '../../texts/request';

type RequestState = {
  /** True if an approval with the same definition is already pending. */
  isRunning: boolean;
  /** True if the chosen people are already asked in an open direct request. */
  isRepeat: boolean;
  /** True while the dry run of a definition is loading. */
  isPending: boolean;
  /** Undefined if the dry run could not be loaded. */
  run: DryRunView | undefined;
};
type SubmitButton = { confirm: string; appearance?: 'warning'; isReady: boolean };

/** The button waits for the dry run, so that the user sees any problems first. */
export function submitButtonProps({ isRunning, isRepeat, isPending, run }: RequestState): SubmitButton {
  if (isRunning) return { confirm: texts.show, isReady: true };
  const isReady = !isPending && (run === undefined || run.problems.length === 0);
  const isStuck = run !== undefined && stuckSteps(run).length > 0;
  if (!isStuck && !isRepeat) return { confirm: texts.send, isReady };
  return { confirm: texts.sendAnyway, appearance: 'warning', isReady };
}

import type { DryRunView } from '../../../../src/app/contract';
import { stuckSteps } from '../approval/approvals';
import { dialogTexts as texts } from '../texts/dialog';

type Given = {
  /** The same approval is already pending. */
  isRunning: boolean;
  /** The dry run is still missing, or nothing is chosen. */
  isPending: boolean;
  /** Undefined if it could not be loaded. */
  run: DryRunView | undefined;
};
type Offer = { confirm: string; appearance?: 'warning'; isReady: boolean };

/** What the button of the start dialog does. It waits for the dry run, so that it never hides a problem. */
export function startOffer({ isRunning, isPending, run }: Given): Offer {
  if (isRunning) return { confirm: texts.start.show, isReady: true };
  const isReady = !isPending && (run === undefined || run.problems.length === 0);
  if (run === undefined || stuckSteps(run).length === 0) return { confirm: texts.start.start, isReady };
  return { confirm: texts.start.startAnyway, appearance: 'warning', isReady };
}

import type { AccountId, Instant } from '../../base/shared/brand';
import type { AdminRole, Approval } from '../core/model';
import { fixOffer } from '../core/offers/fixes';
import { lacksRequester } from '../core/turns/requester-turns';
import { editCauseText, editRemedyText, type Fixer, stuckStepAdvice } from '../core/words';
import { askToRequestAgain, availableVouchers, fixOfStuckStep, whichAdminToAsk } from '../notify/words/advice';
import type { StepView } from './contract';

type Viewer = { readonly viewer?: AccountId; readonly role?: AdminRole; readonly at: Instant };

/** The warning of a stuck step: its cause, and either the viewer's own button or the person to ask. */
export function toStuckView(
  approval: Approval,
  index: number,
  { viewer, role, at }: Viewer,
): Pick<StepView, 'deadlock' | 'fix' | 'advice'> {
  const step = approval.steps[index];
  if (approval.unreadable !== undefined) return {};
  if (lacksRequester(approval)) return { advice: viewer && whichAdminToAsk(approval, viewer) };
  if (step?.status !== 'open' || step.deadlock === undefined) return {};
  const editCause = editCauseText(approval, step);
  const { reason } = step.deadlock;
  const textFor = (fixer: Fixer): string =>
    editCause === undefined
      ? stuckStepAdvice(approval, step, reason, fixer)
      : `This step has ${editCause}. ${editRemedyText(approval, step, viewer, fixer)}`;
  const deadlock = textFor('admin');
  if (viewer === undefined) return { deadlock };

  const vouchers = availableVouchers(approval, step);
  // A voucher has Request again.
  if (vouchers.some((id) => id === viewer)) return { deadlock };
  if (vouchers.length > 0) return { deadlock, advice: askToRequestAgain(vouchers) };

  const fix = fixOfStuckStep(approval, step, reason);
  if (fix !== undefined && fixOffer(approval, { id: viewer, role }, { fix, step: index, at }))
    return { deadlock: textFor('reader'), fix };
  return { deadlock, advice: whichAdminToAsk(approval, viewer) };
}

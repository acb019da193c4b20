import type { Instant } from '../../../base/shared/brand';
import { may, type Power } from '../authority';
import { cancel } from '../commands/cancel';
import { closeVote } from '../commands/close-vote';
import { addApprover, checkReassignment } from '../commands/manage-approvers';
import type { Approval, CommandCaller } from '../model';
import { reassignableIn } from '../steps/vacancies';
import { type ActionOffer, ANY_TEXT, ANYONE, type InStep, knownTimeOf, restartOffer } from './offers';

/** A fix is a button that gets an approval moving again. Only Baton's pages have them, and messages name them. */
export type Fix = 'add-approver' | 'reassign' | 'close-vote' | 'restart' | 'cancel';

/** A fix takes a role, and a seat isn't enough: a person whom an approver adds comes on top of the quorum. */
export function fixOffer(
  approval: Approval,
  by: CommandCaller,
  { fix, step, at = knownTimeOf(approval, step) }: InStep & { readonly fix: Fix },
): ActionOffer<'fix'> | undefined {
  const power: Power = fix === 'add-approver' ? 'add' : fix;
  const isOffered = may(approval, by, power, step) && isAccepted(approval, fix, { by, step }, at);
  return isOffered ? ({} as ActionOffer<'fix'>) : undefined;
}

function isAccepted(approval: Approval, fix: Fix, target: { by: CommandCaller; step: number }, at: Instant): boolean {
  const { by } = target;
  if (fix === 'restart') return restartOffer(approval, by) !== undefined;
  const step = approval.steps[target.step];
  if (approval.status !== 'pending' || step === undefined) return false;

  const choice = { ...target, active: true, reason: ANY_TEXT };
  switch (fix) {
    case 'add-approver':
      return addApprover(approval, { type: fix, who: ANYONE, ...choice }, at).ok;
    case 'reassign':
      return reassignableIn(step).some(
        (from) => checkReassignment(approval, { type: fix, from, to: ANYONE, ...choice }, at).ok,
      );
    case 'close-vote':
      // Only a tie needs an option.
      return [undefined, ...(step.vote?.options.keys() ?? [])].some(
        (option) => closeVote(approval, { type: fix, option, ...target }, at).ok,
      );
    case 'cancel':
      return cancel(approval, { type: fix, by }, at).ok;
  }
}

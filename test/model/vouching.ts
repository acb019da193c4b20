/** An approver who edits: when their seat goes, and who can vouch for them so that they are asked. */

import { isMember, type Person } from './company';
import {
  contactOf,
  editorsOfNextRequest,
  failedRequestIn,
  hasOpenRequest,
  hasTooFewBesides,
  lastApprovedIn,
} from './edits';
import { type Approval, awaitedIn, canPass, type Defined, definedIn, hasObjected, type Memory } from './memory';
import type { Setup } from './setups';
import type { Step } from './step';

/** The requester from before an edit vouches for it, or a contact person who didn't edit. No one vouches for an asker. */
function vouchableBy(memory: Memory, approval: Approval, by: Person): Person[] {
  const isApproved = approval.outcome === 'approved';
  const editors = ((isApproved ? editorsOfNextRequest(memory) : approval.editors) ?? []).filter(isMember);
  const isContact = by === contactOf(approval) && !editors.includes(by);
  if (isApproved) return isContact || by === approval.requester ? editors.filter((who) => who !== by) : [];
  return editors.filter(
    (who) => who !== by && !approval.askers?.includes(who) && (isContact || approval.requesterBefore?.[who] === by),
  );
}

/** The editors who are asked once this person has asked again: none, if the steps can do without them. */
export function vouchedBy(setup: Setup, memory: Memory, approval: Approval, by: Person): Person[] {
  const editors = vouchableBy(memory, approval, by);
  const keepsSeat = approval.steps.some(
    (step, index) => countsEveryone(definedIn(setup, approval, index)) && editors.some((who) => hasObjected(step, who)),
  );
  const isNeeded = (keepsSeat && !approval.outcome) || hasTooFewBesides(setup, [by, ...editors]);
  return isNeeded || isTurnToVouch(setup, memory, approval, by) ? editors : [];
}

const countsEveryone = ({ quorum }: Defined): boolean =>
  typeof quorum === 'object' ? 'percent' in quorum : quorum !== 'any';

/** Whether too few approvers are left, and this person can vouch for one. */
export function isTurnToVouch(setup: Setup, memory: Memory, approval: Approval, by: Person): boolean {
  const editors = vouchableBy(memory, approval, by);
  if (editors.length === 0) return false;
  if (approval.outcome !== undefined) {
    const awaiting = memory.newEditors ? lastApprovedIn(memory) : memory.editors && failedRequestIn(memory);
    return approval === awaiting && !hasOpenRequest(memory) && hasTooFewBesides(setup, editors);
  }
  return approval.steps.some((step, index) => {
    const defined = definedIn(setup, approval, index);
    const canFail = defined.fail !== undefined && awaitedIn(defined, memory, step).length >= defined.fail;
    const isStuck = step.status === 'open' && !canFail && !canPass(defined, memory, step);
    return isStuck && !defined.excludes?.includes('last-editor') && editors.some((who) => defined.asks.includes(who));
  });
}

/** In a new round that counts everyone, an editor's seat goes with them, unless they have objected. */
export function dropEditorSeats(defined: Defined, { editors = [] }: Approval, step: Step): void {
  const { excludes, excluded } = defined;
  if (!countsEveryone(defined) || excludes?.includes('last-editor')) return;
  step.seats = step.seats.filter(
    ({ who, kind }) => kind !== 'own' || !editors.includes(who) || !excluded.includes(who) || hasObjected(step, who),
  );
}

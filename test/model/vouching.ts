/** An approver who edits: who can vouch for them, so that their consent counts. */

import type { Person } from './company';
import {
  contactOf,
  editorsOfNextRequest,
  failedRequestIn,
  hasOpenRequest,
  hasTooFewBesides,
  lastApprovedIn,
} from './edits';
import { type Approval, awaitedIn, canPass, definedIn, editorsIn, type Memory } from './memory';
import type { Setup } from './setups';

/** The requester from before an edit vouches for it, or a contact person who didn't edit. No one vouches for an asker. */
function vouchableBy(memory: Memory, approval: Approval, by: Person): Person[] {
  const isApproved = approval.outcome === 'approved';
  // An approval that a later one has retired doesn't show the latest edits.
  if (isApproved && approval !== lastApprovedIn(memory)) return [];
  const editors = editorsIn(isApproved ? { editors: editorsOfNextRequest(memory) } : approval);
  const hasWritten = editors.includes(by) || (!isApproved && approval.firstEditors?.includes(by));
  const isContact = by === contactOf(approval) && !hasWritten;
  if (isApproved) return isContact || by === approval.requester ? editors.filter((who) => who !== by) : [];
  return editors.filter(
    (who) => who !== by && !approval.askers?.includes(who) && (isContact || approval.requesterBefore?.[who] === by),
  );
}

/** The editors whose consent counts once this person has asked again: none, if the steps can do without them. */
export function vouchedBy(setup: Setup, memory: Memory, approval: Approval, by: Person): Person[] {
  const editors = vouchableBy(memory, approval, by);
  const isNeeded = hasTooFewBesides(setup, [by, ...editors]);
  return isNeeded || isTurnToVouch(setup, memory, approval, by) ? editors : [];
}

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
    const others = awaitedIn(defined, memory, step).filter(({ who }) => !defined.askedEditors.includes(who));
    const canFail = defined.fail !== undefined && others.length >= defined.fail;
    const isStuck = step.status === 'open' && !canFail && !canPass(defined, memory, step);
    return isStuck && !defined.excludes?.includes('last-editor') && editors.some((who) => defined.asks.includes(who));
  });
}

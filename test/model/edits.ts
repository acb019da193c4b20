/** The life of an edited page: who has edited it since it was approved, and when it goes back to its approvers. */

import { type Editor, isMember, PAGE_OWNER, type Person } from './company';
import { holderOf } from './line';
import { type Approval, at, hasObjection, isGone, isWatched, lineIn, type Memory } from './memory';
import type { Setup } from './setups';

/** A renewal is due this long after a person's last edit, and at most this long after the first. */
const QUIET_MINUTES = 30;
const LONGEST_MINUTES = 240;

/** No edit is approved, or leaves the company, without anyone having asked. */
const renewsAfterEdit = ({ renewsAfterEdit: isOn, isPage, onChange, steps }: Setup): boolean =>
  Boolean(isOn && isPage && onChange === 'ask-again') &&
  !steps.some(({ deadline, asks }) => deadline?.does === 'approve' || asks === 'field' || asks.includes('eve'));

export const lastApprovedIn = ({ approvals }: Memory): Approval | undefined =>
  approvals.findLast(({ outcome }) => outcome === 'approved');

export const hasOpenRequest = ({ approvals }: Memory): boolean => approvals.some(({ outcome }) => !outcome);

export const activeMembersAmong = (memory: Memory, editors: readonly Editor[] = []): Person[] =>
  editors.filter(isMember).filter((who) => !isGone(memory, who));

/** Each editor once, by their last edit. */
const joined = (earlier: readonly Editor[], later: readonly Editor[]): Editor[] =>
  [...earlier, ...later].filter((who, index, all) => all.lastIndexOf(who) === index);

/** Notes new versions whose content is in `memory` already. */
export function noteVersions(setup: Setup, memory: Memory, authors: readonly Editor[]): void {
  const approved = lastApprovedIn(memory);
  if (approved === undefined || !isWatched(setup)) return;
  memory.editors = joined(memory.editors ?? [], authors);
  for (const open of memory.approvals.filter(({ outcome, follows }) => !outcome && follows !== undefined))
    open.editors = joined(open.editors ?? [], authors);
  if (hasOpenRequest(memory) || !renewsAfterEdit(setup) || authors.every((who) => who === 'app')) return;
  const { latestAt = memory.now + LONGEST_MINUTES } = memory.renewal ?? {};
  memory.renewal = { latestAt, dueAt: Math.min(latestAt, memory.now + QUIET_MINUTES) };
}

/** A request ends the wait for a renewal, and a page that is approved as it stands has no edits left. */
export function forgetSettledEdits(setup: Setup, memory: Memory): void {
  if (memory.editors === undefined) return;
  const isApproved = !hasOpenRequest(memory) && holderOf(lineIn(setup, memory, {})) !== undefined;
  if (isApproved) memory.editors = undefined;
  if (isApproved || hasOpenRequest(memory)) memory.renewal = undefined;
}

/** In whose name the page goes back. If there is no one, nothing starts. */
export function renewerIn(memory: Memory): Person | undefined {
  const newest = at(memory.approvals, memory.approvals.length - 1);
  const isRestored = newest.outcome === 'rejected' && lastApprovedIn(memory)?.content === memory.content;
  return isRestored ? newest.requester : activeMembersAmong(memory, memory.editors).at(-1);
}

export const isRenewalDue = (memory: Memory, now: number): boolean =>
  memory.renewal !== undefined && memory.renewal.dueAt <= now && renewerIn(memory) !== undefined;

/** Whether Baton has to cancel its own request, because the page has its approved content again. */
export const isEditUndone = (memory: Memory, request: Approval): boolean =>
  request.cause === 'edit' &&
  request.follows !== undefined &&
  lastApprovedIn(memory)?.content === memory.content &&
  memory.approvals
    .slice(memory.approvals.findLastIndex(({ outcome }) => outcome === 'approved') + 1)
    .every(({ outcome, steps }) => outcome !== 'expired' && !steps.some(hasObjection));

/** The requester who asked by hand, or else the page's owner. */
export const contactOf = ({ cause, requester }: Approval): Person => (cause ? PAGE_OWNER : requester);

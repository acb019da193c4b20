/** Followed up: a page that was approved is still approved, is on its way back, or is with someone whose turn it is. */

import type { Editor, Person } from './company';
import {
  activeMembersAmong,
  contactOf,
  costsChosenApprover,
  hasOnlyUnvouched,
  hasOpenRequest,
  hasTooFewBesides,
  isEditUndone,
  lastApprovedIn,
  renewerIn,
} from './edits';
import { at, type Memory } from './memory';
import type { Setup } from './setups';
import type { ShownPage } from './story';
import { isTurnToVouch } from './vouching';

export function faultOfTurns(setup: Setup, memory: Memory, page: ShownPage): string | undefined {
  const isWaiting = page.renewsAt !== undefined || page.turns.some(({ to }) => to !== 'carry-on');
  const isOpen = hasOpenRequest(memory);
  if (memory.editors === undefined)
    return isWaiting && lastApprovedIn(memory) === memory.approvals.at(-1) && lastApprovedIn(memory)?.minutesValid !== 0
      ? 'Followed up: a turn outlasts its edit'
      : undefined;
  if (isOpen)
    return isWaiting ? 'Followed up: a turn asks for a request that is open' : faultWhileOpen(setup, memory, page);
  return memory.renewal ? faultBeforeRenewal(setup, memory, page) : faultWithPeople(setup, memory, page);
}

const hasTurn =
  ({ turns }: ShownPage, to: ShownPage['turns'][number]['to']) =>
  (who: Person) =>
    turns.some((turn) => turn.who === who && turn.to === to);

function faultWhileOpen(setup: Setup, memory: Memory, { turns }: ShownPage): string | undefined {
  if (memory.approvals.some((each) => !each.outcome && isEditUndone(memory, each)))
    return 'Honest: approvers are asked about an edit that was undone';
  const returned = memory.approvals.find(
    ({ outcome, steps }) => !outcome && steps.some(({ status }) => status === 'returned'),
  );
  const lacksTurn = (who: Person) => !turns.some((turn) => turn.who === who && turn.isToResubmit);
  if (
    returned &&
    activeMembersAmong(memory, returned.editors).some(
      (who) => lacksTurn(who) && !hasOnlyUnvouched(setup, returned, who),
    )
  )
    return 'Followed up: an editor has no part in a request for changes';
  return turns.length === 0 ? 'Followed up: an open request is no one’s turn' : undefined;
}

function faultBeforeRenewal(setup: Setup, memory: Memory, page: ShownPage): string | undefined {
  // Baton may learn only when the renewal is due that no member has edited.
  if (renewerIn(memory) === undefined)
    return page.renewsAt === undefined ? faultWithPeople(setup, memory, page) : undefined;
  if (page.renewsAt === undefined) return 'Followed up: an edit does not go back to the approvers';
  if (page.renewsAt !== memory.renewal?.dueAt) return 'Followed up: a renewal is due at the wrong time';
  return activeMembersAmong(memory, memory.newEditors).every(hasTurn(page, 'wait'))
    ? undefined
    : 'Followed up: an editor is not told';
}

function faultWithPeople(setup: Setup, memory: Memory, page: ShownPage): string | undefined {
  if (page.renewsAt !== undefined) return 'Entitled: a renewal is due without an edit that allows it';
  const turn = page.turns.find(({ to }) => to === 'request');
  if (turn === undefined) return 'Followed up: an edited page is no one’s turn';
  const approval = at(memory.approvals, turn.n);
  const people = [...activeMembersAmong(memory, memory.newEditors ?? approval.editors), contactOf(approval)];
  const needsVouching = hasTooFewBesides(setup, memory.editors ?? []);
  // If only a voucher can ask again, the editors of a failed request take their turn by improving or undoing the edit.
  const mayRevise = (who: Editor) =>
    needsVouching && approval.outcome !== 'approved' && approval.editors?.includes(who);
  if (page.turns.some(({ who, to, mayRestart }) => to === 'request' && !mayRestart && !mayRevise(who)))
    return 'Honest: a person may not take their turn';
  const mayAsk = (who: Person) => !needsVouching || isTurnToVouch(setup, memory, approval, who);
  return people.filter((who) => !costsChosenApprover(setup, memory, who) && mayAsk(who)).every(hasTurn(page, 'request'))
    ? undefined
    : 'Followed up: an editor or the contact person has no turn';
}

/** The life of an edited page: who has edited it since it was approved, and when it goes back to its approvers. */

import { EDITS, type Editor, isMember, PAGE_OWNER, type Person } from './company';
import {
  type Approval,
  at,
  editorsIn,
  hasObjection,
  isFinal,
  isGone,
  isWatched,
  type Memory,
  seriesIn,
} from './memory';
import { holderOf } from './series';
import type { Setup } from './setups';

/** A renewal is due this long after a member's last edit, and at most this long after the first. */
const QUIET_MINUTES = 30;
const LONGEST_MINUTES = 240;

/** No edit is approved, or leaves the company, without anyone having asked. */
const renewsAfterEdit = ({ renewsAfterEdit: isOn, isPage, onChange, steps }: Setup): boolean =>
  Boolean(isOn && isPage && onChange === 'ask-again') &&
  !steps.some(({ deadline, asks }) => deadline?.does === 'approve' || asks === 'field' || asks.includes('eve'));

export const lastApprovedIn = ({ approvals }: Memory): Approval | undefined =>
  approvals.findLast(({ outcome }) => outcome === 'approved');

/** The last request about the present edits, if it has ended without an approval. */
export function failedRequestIn({ approvals }: Memory): Approval | undefined {
  const newest = approvals.findLast(({ isWithdrawn }) => !isWithdrawn);
  return newest?.outcome !== undefined && newest.outcome !== 'approved' ? newest : undefined;
}

export const hasOpenRequest = ({ approvals }: Memory): boolean => approvals.some(({ outcome }) => !outcome);

export const activeMembersAmong = (memory: Memory, editors: readonly Editor[] = []): Person[] =>
  editors.filter(isMember).filter((who) => !isGone(memory, who));

/** Each editor once, by their last edit. */
const joined = (earlier: readonly Editor[], later: readonly Editor[]): Editor[] =>
  [...earlier, ...later].filter((who, index, all) => all.lastIndexOf(who) === index);

/** Before the first approval, a request is about the requested version and every later one. Earlier writers are free. */
export function noteFirstEditors(memory: Memory, writers: readonly Editor[], isUpload: boolean): void {
  const added = (earlier: readonly Editor[] = []) => [...new Set([...earlier, ...writers])].sort();
  const isPastFirstApproval = memory.approvals.some((each) => each.outcome === 'approved' && isFinal(each));
  if (isPastFirstApproval) return;
  memory.firstEditors = added(memory.approvals.length > 0 || isUpload ? memory.firstEditors : []);
  for (const request of memory.approvals)
    if (request.firstEditors && !isFinal(request)) request.firstEditors = added(request.firstEditors);
}

/** Until the first approval, no restart or new request clears the people who have changed what was requested. */
export function noteEditorsSinceRequest(memory: Memory, writers: readonly Editor[]): void {
  const isPastFirstApproval = memory.approvals.some((each) => each.outcome === 'approved' && isFinal(each));
  if (memory.approvals.length === 0 || isPastFirstApproval) return;
  memory.editorsSinceRequest = joined(memory.editorsSinceRequest ?? [], writers);
  for (const request of memory.approvals.filter((each) => !isFinal(each))) {
    request.editorsSinceRequest = joined(request.editorsSinceRequest ?? [], writers);
    noteUnvouched(request, writers);
  }
}

/** A work item's edit between two requests makes no editor if it is undone before the second. */
export function noteLastingEdits(memory: Memory): void {
  const { content, editsSinceFailure = [] } = memory;
  const changed = content ^ (failedRequestIn(memory)?.endedOn ?? content);
  const editors = editsSinceFailure.flatMap(({ by, kind }) => (changed & EDITS[kind] ? [by] : []));
  if (editors.length > 0) memory.editorsSinceRequest = joined(memory.editorsSinceRequest ?? [], editors);
  memory.editsSinceFailure = undefined;
}

function noteUnvouched(request: Approval, authors: readonly Editor[]): void {
  request.requesterBefore = { ...requesterBefore(authors, request.requester), ...request.requesterBefore };
  request.vouched = request.vouched?.filter((who) => !authors.includes(who));
}

export const editorsSinceRequestIn = (memory: Memory): readonly Editor[] | undefined =>
  lastApprovedIn(memory) ? undefined : memory.editorsSinceRequest;

export const firstEditorsOfNextRequest = (memory: Memory): readonly Editor[] | undefined =>
  lastApprovedIn(memory) ? undefined : memory.firstEditors;

type Asked = Pick<Approval, 'requester' | 'editors' | 'firstEditors' | 'editorsSinceRequest'>;

/**
 * Only a requester who asks again herself vouches for an editor. If someone else does, all editors count as
 * requesters. So does a writer of the first version who asks.
 */
export function unvouchedIn({ steps }: Setup, request: Asked, by: Person): Person[] {
  const { requester, firstEditors = [] } = request;
  if (by === requester || !steps.some(({ excludes = ['requester'] }) => excludes.includes('requester'))) return [];
  const others = editorsIn(request).filter((who) => who !== requester);
  return [...others, ...firstEditors].includes(by) ? [by, ...others] : others;
}

/** Whether a step has only approvers for whom no one would vouch. */
export const hasOnlyUnvouched = (setup: Setup, request: Asked, by: Person): boolean =>
  setup.steps.some(
    ({ asks, instead = [], excludes = ['requester'] }) =>
      typeof asks === 'object' &&
      excludes.includes('requester') &&
      [...asks, ...instead].every((who) => unvouchedIn(setup, request, by).includes(who)),
  );

/** Whether a step that excludes only the requester could not pass without these people. */
export const hasTooFewBesides = ({ steps }: Setup, people: readonly Editor[]): boolean =>
  steps.some(({ asks, instead = [], quorum, excludes = ['requester'] }) => {
    if (typeof asks !== 'object' || !excludes.includes('requester') || excludes.includes('last-editor')) return false;
    const needed = typeof quorum === 'object' && 'pass' in quorum ? quorum.pass : 1;
    return [...asks, ...instead].filter((who) => !people.includes(who)).length < needed;
  });

export const requesterBefore = (editors: readonly Editor[], requester?: Person): Approval['requesterBefore'] =>
  Object.fromEntries(editors.map((who) => [who, requester]));

/** The request that a restart would start in the same requester's name. */
export const restartOf = (memory: Memory, { requester }: Approval): Asked => ({
  requester,
  editors: editorsOfNextRequest(memory),
  firstEditors: firstEditorsOfNextRequest(memory),
  editorsSinceRequest: editorsSinceRequestIn(memory),
});

/** Notes new versions whose content is in `memory` already. */
export function noteVersions(setup: Setup, memory: Memory, authors: readonly Editor[]): void {
  const approved = lastApprovedIn(memory);
  if (approved === undefined || !isWatched(setup)) return;
  for (const request of memory.approvals)
    if (mayAskAboutEdit(memory, request)) addEditors(setup, memory, request, authors);
  const failed = memory.editors && failedRequestIn(memory);
  // Nothing is left of the earlier edits in a text that is restored.
  const isRestored = approved.content === memory.content;
  memory.editors = isRestored ? [] : joined(memory.editors ?? [], authors);
  if (hasOpenRequest(memory)) return;
  if (failed?.endedOn === memory.content) returnToFailed(memory, failed);
  else joinTurnOfEdit(setup, memory, { authors, isRestored });
}

function addEditors(setup: Setup, memory: Memory, request: Approval, authors: readonly Editor[]): void {
  if (request.outcome === undefined) {
    request.editors = joined(request.editors ?? [], authors);
    noteUnvouched(request, authors);
    // It takes the place of the renewal that the edit would have started.
    request.isTakenOver ||= request.isValidityRenewal && renewsAfterEdit(setup);
    return;
  }
  const isUndone = request.outcome === 'approved' && request.endedOn === memory.content;
  request.lateEditors = isUndone ? undefined : joined(request.lateEditors ?? [], authors);
}

/** A request whose outcome is undone is also about the edits since that outcome. */
export function noteReopening(memory: Memory, request: Approval): void {
  if (request.lateEditors) request.editors = joined(request.editors ?? [], request.lateEditors);
  request.lateEditors = undefined;
  memory.editors = request.editors;
  endTurnOfEdit(memory);
}

/** Whether the request follows an approved one, and is open or can reopen. */
const mayAskAboutEdit = ({ approvals }: Memory, request: Approval): boolean =>
  !isFinal(request) && approvals.slice(0, approvals.indexOf(request)).some(({ outcome }) => outcome === 'approved');

/** The editors of a request that starts now. Restored text is no one's edit. */
export const editorsOfNextRequest = (memory: Memory): readonly Editor[] | undefined =>
  memory.editors && lastApprovedIn(memory)?.content === memory.content ? [] : memory.editors;

/** Baton doesn't repeat a request that has failed. If that one wasn't about an edit, no edit is left to follow up. */
function returnToFailed(memory: Memory, failed: Approval): void {
  endTurnOfEdit(memory);
  if (failed.editors === undefined) memory.editors = undefined;
}

type Edit = { readonly authors: readonly Editor[]; readonly isRestored: boolean };

function joinTurnOfEdit(setup: Setup, memory: Memory, { authors, isRestored }: Edit): void {
  if (isRestored) memory.editors = authors.slice(-1);
  memory.newEditors = isRestored ? memory.editors : joined(memory.newEditors ?? [], authors);
  if (!isRestored && hasTooFewBesides(setup, memory.editors ?? [])) memory.renewal = undefined;
  else if (renewsAfterEdit(setup) && authors.some(isMember)) planRenewal(memory);
}

function endTurnOfEdit(memory: Memory): void {
  memory.newEditors = undefined;
  memory.renewal = undefined;
}

function planRenewal(memory: Memory): void {
  const { latestAt = memory.now + LONGEST_MINUTES } = memory.renewal ?? {};
  memory.renewal = { latestAt, dueAt: Math.min(latestAt, memory.now + QUIET_MINUTES) };
}

/** A request ends the wait for a renewal, and a page that is approved as it stands has no edits left. */
export function forgetSettledEdits(setup: Setup, memory: Memory): void {
  if (memory.editors === undefined) return;
  const series = seriesIn(setup, memory, {}).map((each) => ({ ...each, isFinal: true }));
  const isApproved = !hasOpenRequest(memory) && holderOf(series) !== undefined;
  if (isApproved) memory.editors = undefined;
  if (isApproved || hasOpenRequest(memory)) endTurnOfEdit(memory);
}

/** In whose name the page goes back. If there is no one, nothing starts. */
export function renewerIn(memory: Memory): Person | undefined {
  const failed = failedRequestIn(memory);
  const isRestored = lastApprovedIn(memory)?.content === memory.content;
  return failed && isRestored ? failed.requester : activeMembersAmong(memory, memory.editors).at(-1);
}

export const isRenewalDue = (memory: Memory, now: number): boolean =>
  memory.renewal !== undefined && memory.renewal.dueAt <= now && renewerIn(memory) !== undefined;

/** Whether Baton has to cancel its own request, because the page has its approved content again. */
export function isEditUndone(memory: Memory, request: Approval): boolean {
  const approved = lastApprovedIn(memory);
  if (!request.isEditRenewal || approved?.content !== memory.content || approved.isRenewalTime) return false;
  const since = memory.approvals.slice(memory.approvals.indexOf(approved) + 1);
  return since.every(({ outcome, steps }) => outcome !== 'expired' && !steps.some(hasObjection));
}

/** The requester who asked by hand, or else the page's owner. */
export const contactOf = ({ isTakenOver, requester }: Approval): Person => (isTakenOver ? PAGE_OWNER : requester);

/** Whether a direct request would lose one of its approvers if this person asked, because it excludes all editors. */
export const costsChosenApprover = ({ isDirect, steps }: Setup, { editors = [] }: Memory, by: Person): boolean =>
  isDirect === true && [by, ...editors.filter(isMember)].some((who) => at(steps, 0).asks.includes(who));

/** An editor who requests approval in another way takes over as with Request again. */
export const asksForOwnEdit = (memory: Memory, requester: Person): boolean =>
  editorsOfNextRequest(memory)?.includes(requester) === true && requester !== lastApprovedIn(memory)?.requester;

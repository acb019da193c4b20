import type { AccountId, Instant } from '../../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import { canRenewEdits } from '../../../base/shared/steps/edit-renewal';
import type { Definition } from '../definition';
import type { Approval, ClosedApproval, EditRenewalFault, PageEdits, StartObstacle } from '../model';
import { RENEWAL_OBSTACLES } from '../turns/renewal-obstacles';
import { awaitsRequest, isShelvedOrSuspended, MAX_EDITORS } from './edit-state';
import { hasTooFewWithout } from './editor-seats';

/** When an edited page goes back to its approvers by itself, and in whose name. */

/** How long a renewal waits for further edits. Two thirds of those on real pages come within this time. */
const QUIET_PERIOD_MS = 30 * MINUTE_MS;
const LONGEST_WAIT_MS = 4 * HOUR_MS;

/**
 * Whether edits start a new approval automatically. That must be true of both the approval and today's definition. No
 * person asks for that approval, so `canRenewEdits` rules out steps that approve at their deadline or show the page to
 * people without access.
 */
export const renewsEdits = ({ terms: { changes }, steps }: Pick<Definition, 'terms' | 'steps'>): boolean =>
  changes.renew === true && changes.onChange === 'ask-again' && canRenewEdits(steps);

/**
 * Plans or postpones the renewal after an edit, or notes in `notRenewed` why there is none. It starts in an editor's
 * name, so it takes an edit by a member of Confluence (`isByPerson`), and not by an app or a guest.
 */
export function withRenewalTime(
  approval: ClosedApproval,
  edits: PageEdits,
  {
    isByPerson,
    at,
    renewalSteps,
  }: { readonly isByPerson: boolean; readonly at: Instant; readonly renewalSteps?: Definition['steps'] },
): PageEdits {
  const { notRenewed, renewAt } = edits;
  // `awaitsRequest` means that an edit has ended the approval, and no one has requested another one since.
  if (!renewsEdits(approval) || !awaitsRequest({ ...approval, edited: edits })) return edits;
  if (notRenewed !== undefined && RENEWAL_OBSTACLES[notRenewed.because].retry !== 'at-next-edit') return edits;
  const because = faultOfEditors(approval, edits, renewalSteps);
  if (because !== undefined) return { ...edits, renewAt: undefined, notRenewed: { because, at: notRenewed?.at ?? at } };
  // An edit by an app or a guest neither postpones nor cancels a renewal that a member's edit has planned.
  if (!isByPerson) return renewAt || notRenewed ? edits : { ...edits, notRenewed: { because: 'no-member', at } };

  // The longest wait counts from the edit that planned the renewal. Before `finalAt`, an undo can reopen the approval.
  const since = renewAt === undefined ? at : edits.since;
  const quietAt = Math.min(at + QUIET_PERIOD_MS, since + LONGEST_WAIT_MS);
  return { ...edits, since, notRenewed: undefined, renewAt: Math.max(quietAt, approval.finalAt) };
}

/** A renewal must know all editors, or a step that excludes them could ask one to approve their own edit. */
export function faultOfEditors(
  approval: Approval,
  { by, isIncomplete }: PageEdits,
  steps?: Definition['steps'],
): EditRenewalFault | undefined {
  if (isIncomplete) return 'editors-unknown';
  if (by.length > MAX_EDITORS) return 'too-many-editors';
  // Restored text is no one's edit, so its renewal excludes no editor.
  const editors = approval.changed === undefined ? [] : by.map(({ id }) => id);
  return hasTooFewWithout(approval, editors, steps) ? 'no-approver-left' : undefined;
}

/**
 * Records why the next request would be refused, and gives up a renewal that would be. One with an unfit approver still
 * starts, because its step reports that it is stuck. `direct-off` is about direct requests, which have no renewal.
 */
export function withStartObstacle(approval: Approval, because: StartObstacle | undefined, at: Instant): Approval {
  const noted = because === approval.startObstacle ? approval : { ...approval, startObstacle: because };
  const stopsRenewal = because !== undefined && because !== 'unfit-approver' && because !== 'direct-off';
  if (!stopsRenewal || noted.edited?.renewAt === undefined) return noted;
  return { ...noted, edited: { ...noted.edited, renewAt: undefined, notRenewed: { because, at } } };
}

/** When the renewal after an edit is due. It may have to wait for the site's share of Atlassian's quota. */
export const editRenewalAt = ({ edited, routineAfter = 0 }: Approval): Instant | undefined =>
  edited?.renewAt === undefined ? undefined : Math.max(edited.renewAt, routineAfter);

/** Whether the planned renewal is still needed. */
export const awaitsEditRenewal = (approval: Approval): boolean =>
  approval.status === 'approved' &&
  approval.edited?.renewAt !== undefined &&
  !isShelvedOrSuspended(approval) &&
  awaitsRequest(approval);

/**
 * The people in whose name the renewal can start, the latest editor first. If the approved text was only restored after
 * a failed request, that request's requester comes before them, because the text isn't the editor's work.
 */
export function renewalRequestersOf({ edited, changed, listing }: Approval): readonly AccountId[] {
  const members = (edited?.by ?? []).flatMap(({ id, isMember }) => (isMember ? [id] : [])).toReversed();
  const isRestored = changed === undefined;
  return isRestored && listing?.failed ? [listing.failed.requester, ...members] : members;
}

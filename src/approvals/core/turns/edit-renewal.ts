import type { AccountId, Instant } from '../../../base/shared/brand';
import { HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import { canRenewEdits } from '../../../base/shared/steps/edit-renewal';
import type { Definition } from '../definition';
import type { Approval, ClosedApproval, PageEdits } from '../model';
import { awaitsRequest, isShelvedOrDormant } from './edit-state';

/** When an edited page goes back to its approvers by itself, and in whose name. */

/** Two thirds of the follow-up edits on real pages come within this time. */
const STILL_MS = 30 * MINUTE_MS;
const LONGEST_WAIT_MS = 4 * HOUR_MS;

/** Takes a definition or an approval. A renewal needs both to agree. */
export const renewsEdits = ({ terms: { changes }, steps }: Pick<Definition, 'terms' | 'steps'>): boolean =>
  changes.renew === true && changes.onChange === 'ask-again' && canRenewEdits(steps);

/** Plans the renewal after another edit, or notes why there is none. */
export function withRenewalTime(
  approval: ClosedApproval,
  edits: PageEdits,
  { isByPerson, at }: { readonly isByPerson: boolean; readonly at: Instant },
): PageEdits {
  const { notRenewed, renewAt, isIncomplete } = edits;
  if (!renewsEdits(approval) || !awaitsRequest({ ...approval, edited: edits })) return edits;
  // The turn has passed to people, and another try would only tell them again.
  if (notRenewed !== undefined && notRenewed.because !== 'no-member') return edits;
  if (isIncomplete)
    return { ...edits, renewAt: undefined, notRenewed: { because: 'editors-unknown', at: notRenewed?.at ?? at } };
  if (!isByPerson) return renewAt || notRenewed ? edits : { ...edits, notRenewed: { because: 'no-member', at } };

  const since = renewAt === undefined ? at : edits.since;
  const stillAt = Math.min(at + STILL_MS, since + LONGEST_WAIT_MS);
  return { ...edits, since, notRenewed: undefined, renewAt: Math.max(stillAt, approval.finalAt) };
}

/** When the renewal after an edit is due. It may have to wait for the site's share of Atlassian's quota. */
export const editRenewalAt = ({ edited, routineAfter = 0 }: Approval): Instant | undefined =>
  edited?.renewAt === undefined ? undefined : Math.max(edited.renewAt, routineAfter);

/** Whether the planned renewal is still needed. */
export const awaitsEditRenewal = (approval: Approval): boolean =>
  approval.status === 'approved' &&
  approval.edited?.renewAt !== undefined &&
  !isShelvedOrDormant(approval) &&
  awaitsRequest(approval);

/** The people in whose name the renewal can start, in order of preference. Restored text is not its editor's work. */
export function renewalRequestersOf({ edited, changed, listing }: Approval): readonly AccountId[] {
  const members = (edited?.by ?? []).flatMap(({ id, isMember }) => (isMember ? [id] : [])).toReversed();
  return changed === undefined && listing?.failed ? [listing.failed.requester, ...members] : members;
}

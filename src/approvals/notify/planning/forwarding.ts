import { type AccountId, accountsAmong, type PersonId } from '../../../base/shared/brand';
import { SKIP_CACHE } from '../../../base/shared/durations';
import { unlessRefused } from '../../../base/shared/errors';
import { DEACTIVATED } from '../../../messaging/core/digest/digest';
import { type Notification, ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import type { Snapshot } from '../../../messaging/core/notifier';
import { ONLY_PORTAL } from '../../../messaging/core/obsolete';
import type { Profiles } from '../../../site/people/profiles';
import type { Approval } from '../../core/model';
import { actingRequester, isPortalRequest, standInsFor } from '../../core/steps/stand-in';
import { forwardedKey } from '../keys';
import { noticeTypeOf, taskOfNotice } from '../notices';
import { accessNoticeFor } from './access-notices';

type Deps = { profiles: Pick<Profiles, 'fetchActiveStatus'>; contacts: () => Promise<readonly AccountId[]> };

/**
 * Delivery calls these for a reader who isn't known to have access. They drop notices to deactivated people, and all
 * messages to a requester who has only the portal. A dropped notice about a fault goes to a stand-in. Turns pass on
 * in `core/turns/passing-on.ts`.
 */
export function forwardingOf(deps: Deps, approval: Approval): Pick<Snapshot, 'findReasonToDrop' | 'planForwarding'> {
  return {
    async findReasonToDrop({ kind, recipient }) {
      if (isPortalRequest(approval) && recipient === approval.requester) return ONLY_PORTAL;
      if (kind !== 'notice' || recipient === undefined) return undefined;
      return (await findDeactivated(deps, [recipient])).length > 0 ? DEACTIVATED : undefined;
    },

    async planForwarding(dropped) {
      if (dropped.kind === 'notice') return forwardNotice(deps, approval, dropped);
      // A request can't be forwarded, so report that its approver has no access.
      const accessNotice = accessNoticeFor(approval, dropped);
      return accessNotice === undefined ? [] : [accessNotice];
    },
  };
}

/**
 * Plans the stand-ins' notices of the faults that still hold up a step, if the requester has been deactivated since they
 * were told. If a stand-in has left too, the next ones get it.
 */
export async function planFaultHandover(
  deps: Deps,
  approval: Approval,
  stored: readonly (PlannedNotification & Pick<Notification, 'isResolved'>)[],
): Promise<readonly PlannedNotification[]> {
  const recipient = actingRequester(approval);
  const faults = stored
    .filter(({ isResolved }) => !isResolved)
    .map((row) => ({ ...row, topic: ownTopicOf(row), recipient }))
    .filter((row) => noticeTypeOf(row)?.holdsUpStep && !noticeTypeOf(row)?.isObsolete(approval, row));
  if (faults.length === 0 || (await findDeactivated(deps, [recipient])).length === 0) return [];
  const standIns = (await findStandIns(deps, approval, recipient)).filter((standIn) => standIn !== recipient);
  return faults.flatMap((fault) => standIns.map((standIn) => forwardedKey(fault, standIn)));
}

async function forwardNotice(
  deps: Deps,
  approval: Approval,
  dropped: PlannedNotification,
): Promise<readonly PlannedNotification[]> {
  if (taskOfNotice(dropped) !== undefined) return [];
  const { recipient } = dropped;
  const type = noticeTypeOf(dropped);
  // If the owner has begun to stand in since the notice was planned, `asks` would no longer name the requester.
  const asPlanned = recipient === approval.requester ? { ...approval, ownerStandsIn: undefined } : approval;
  // `asks` lists the people who have to act on a notice. One that only informs its reader isn't forwarded.
  const askedPeople = type?.asks?.(asPlanned, dropped) ?? [];
  if (recipient === undefined || !askedPeople.includes(recipient)) return [];

  const standIns = await findStandIns(deps, approval, recipient);
  // Skip stand-ins who already get the notice themselves.
  return standIns.filter((standIn) => !askedPeople.includes(standIn)).map((standIn) => forwardedKey(dropped, standIn));
}

/** The definition's owner or, if they are gone too, Baton's contacts on the site. */
async function findStandIns(deps: Deps, approval: Approval, reader: PersonId): Promise<readonly PersonId[]> {
  const { owner } = approval.definition;
  const gone = reader === owner ? [reader] : [reader, ...(await findDeactivated(deps, [owner]))];
  const contacts = gone.includes(owner) ? await deps.contacts() : [];
  return standInsFor(approval, reader, { gone, contacts });
}

/** If Jira refuses the lookup, no one counts as deactivated. */
async function findDeactivated({ profiles }: Deps, people: readonly PersonId[]): Promise<readonly PersonId[]> {
  const accounts = accountsAmong(people);
  const active = await unlessRefused(profiles.fetchActiveStatus(accounts, SKIP_CACHE));
  return active === undefined ? [] : accounts.filter((id) => active.get(id) !== true);
}

const asksStandIn = (approval: Approval, notice: PlannedNotification): boolean =>
  approval.ownerStandsIn === true &&
  noticeTypeOf(notice)?.asks?.(approval, notice).includes(approval.definition.owner) === true;

/**
 * Readdresses the notices that ask the requester to act to the definition's owner, who stands in while the requester of
 * a portal request can't open the work item.
 */
export function withStandIn(
  approval: Approval,
  notices: readonly PlannedNotification[],
): readonly PlannedNotification[] {
  const {
    requester,
    definition: { owner },
  } = approval;
  return notices.flatMap((notice) => {
    if (notice.recipient !== requester || requester === owner || !asksStandIn(approval, notice)) return [notice];
    const ownerGetsItAnyway = notices.some(({ topic, recipient }) => topic === notice.topic && recipient === owner);
    return ownerGetsItAnyway ? [] : [{ ...notice, recipient: owner }];
  });
}

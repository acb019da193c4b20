import { type AccountId, isExternal, type PersonId } from '../../../base/shared/brand';
import { PermanentError } from '../../../base/shared/errors';
import { DEACTIVATED } from '../../../messaging/core/digest/digest';
import type { PlannedNotification } from '../../../messaging/core/model';
import type { Snapshot } from '../../../messaging/core/notifier';
import { ONLY_PORTAL } from '../../../messaging/core/obsolete';
import type { Profiles } from '../../../site/people/profiles';
import type { Approval } from '../../core/model';
import { isPortalRequest, standInsFor } from '../../core/steps/stand-in';
import { forwardedKey } from '../keys';
import { noticeTypeOf } from '../notices';
import { accessNoticeFor } from './access-notices';

type Deps = { profiles: Pick<Profiles, 'fetchActiveStatus'>; contacts: () => Promise<readonly AccountId[]> };

/** Drops notices to deactivated people and to requesters who have only the portal, and forwards the notices that require action. */
export function forwardingOf(
  { profiles, contacts }: Deps,
  approval: Approval,
): Pick<Snapshot, 'findReasonToDrop' | 'planForwarding'> {
  /** If Jira refuses the lookup, no one counts as gone. */
  async function findDeactivated(people: readonly PersonId[]): Promise<readonly PersonId[]> {
    const accounts = people.flatMap((id) => (isExternal(id) ? [] : [id]));
    try {
      const active = await profiles.fetchActiveStatus(accounts, 0);
      return accounts.filter((id) => active.get(id) !== true);
    } catch (error) {
      if (error instanceof PermanentError) return [];
      throw error;
    }
  }

  return {
    async findReasonToDrop({ kind, recipient }) {
      if (isPortalRequest(approval) && recipient === approval.requester) return ONLY_PORTAL;
      if (kind !== 'notice' || recipient === undefined) return undefined;
      return (await findDeactivated([recipient])).length > 0 ? DEACTIVATED : undefined;
    },

    async planForwarding(dropped): Promise<readonly PlannedNotification[]> {
      const { recipient } = dropped;
      if (dropped.kind !== 'notice') return [accessNoticeFor(approval, dropped)].filter((each) => each !== undefined);
      // The owner may have begun to stand in since the notice was planned.
      const asPlanned = recipient === approval.requester ? { ...approval, ownerStandsIn: undefined } : approval;
      const asked = noticeTypeOf(dropped)?.asks?.(asPlanned, dropped) ?? [];
      if (recipient === undefined || !asked.includes(recipient)) return [];
      const { owner } = approval.definition;
      const gone = [recipient, ...(recipient === owner ? [] : await findDeactivated([owner]))];
      const standIns = standInsFor(approval, recipient, {
        gone,
        contacts: gone.includes(owner) ? await contacts() : [],
      });
      const cause = noticeTypeOf(dropped)?.causeOf?.(approval, dropped);
      // Skip stand-ins who already get the notice themselves.
      return standIns.filter((each) => !asked.includes(each)).map((each) => forwardedKey(dropped, each, cause));
    },
  };
}

const asksStandIn = (approval: Approval, notice: PlannedNotification): boolean =>
  approval.ownerStandsIn === true &&
  noticeTypeOf(notice)?.asks?.(approval, notice).includes(approval.definition.owner) === true;

/** While the owner stands in, they get the notices that ask the requester to act. */
export function withStandIn(
  approval: Approval,
  notices: readonly PlannedNotification[],
): readonly PlannedNotification[] {
  const {
    requester,
    definition: { owner },
  } = approval;
  return notices.flatMap((each) => {
    if (each.recipient !== requester || requester === owner || !asksStandIn(approval, each)) return [each];
    const hasOwn = notices.some(({ topic, recipient }) => topic === each.topic && recipient === owner);
    return hasOwn ? [] : [{ ...each, recipient: owner }];
  });
}

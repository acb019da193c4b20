import { createReferences, type ReferenceDeps, type References } from '../../../features/site-file/references';
import type { Delivery } from '../../../messaging/core/delivery';
import type { DeliveryTargets } from '../../../messaging/workspaces/delivery-targets';
import { withoutPrivateChannels } from '../../definition/space/check-rights';
import type { SpaceAdmin } from '../../definition/space/rules';

export type SpaceReferenceDeps = { deliveryTargets: Pick<DeliveryTargets, 'listConfirmed'> };

/**
 * Finds a file's references for a space's admin, who must learn no more from an import than from the editor's pickers.
 * Where they may choose nothing, the reference stays as it is, and the space's rules refuse it.
 */
export function createSpaceAdminReferences(
  deps: ReferenceDeps & SpaceReferenceDeps,
  names: Readonly<Record<string, string>>,
  { space, permissions }: SpaceAdmin,
): References {
  if (space.product === 'jira') {
    const references = withConfirmedChannels(deps, createReferences(deps, { names }));
    const maySeeGroups = permissions?.includes('USER_PICKER') !== false;
    return maySeeGroups ? references : { ...references, groups: async (groups) => groups };
  }

  // This admin may have no access to Jira. Confluence has the same groups, and shows all of them to a space's admins.
  const findGroups = (name: string) => deps.jira.findGroups(name, 'asApp');
  const references = createReferences({ ...deps, jira: { ...deps.jira, findGroups } }, { names });
  return {
    ...withConfirmedChannels(deps, references),
    role: async (role) => role,
    async resolvePeopleAndFields(value) {
      await references.checkPeople(value);
      return value;
    },
  };
}

/** Looks only among the public channels that a Jira admin has confirmed, and never asks Slack. */
function withConfirmedChannels({ deliveryTargets }: SpaceReferenceDeps, references: References): References {
  async function findConfirmed({
    workspace,
    channel,
  }: Omit<Delivery, 'mode'>): Promise<Omit<Delivery, 'mode'> | undefined> {
    const workspaces = withoutPrivateChannels(await deliveryTargets.listConfirmed());
    const chosen = workspaces.find(({ team }) => team === workspace) ?? workspaces.find(({ isDefault }) => isDefault);
    const found = chosen?.channels.find(({ name, isDefault }) => (channel ? name === channel.name : isDefault));
    return found && { workspace: chosen?.team, channel: channel && { id: found.id, name: found.name } };
  }

  return {
    ...references,
    async delivery(delivery) {
      if (delivery.mode === 'direct') return references.delivery(delivery);
      const found = await findConfirmed(delivery);
      if (found !== undefined) return { mode: delivery.mode, ...found };
      references.notes.push(`${notConfirmed(delivery.channel)}, so people are asked directly.`);
      return { mode: 'direct' };
    },
    async channel(channel, workspace) {
      const found = await findConfirmed({ workspace, channel });
      if (found === undefined) references.notes.push(`${notConfirmed(channel)}, so it is left out.`);
      return found?.channel;
    },
  };
}

const notConfirmed = (channel: Delivery['channel']): string =>
  `${channel ? `#${channel.name}` : 'The default channel'} isn’t a public channel that a Jira admin has confirmed`;

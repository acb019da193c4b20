import {
  type AccountId,
  accountsAmong,
  emailOf,
  isExternal,
  type PersonId,
  type SlackTeamId,
} from '../../base/shared/brand';
import { unlessRefusedOrTransient } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import type { Delivery, DeliveryMode } from '../../messaging/core/delivery';
import type { ChannelReaders } from '../../messaging/delivery/default-channel/channel-readers';
import type { ExternalLookup } from '../../messaging/delivery/sending/external-readers';
import type { DeliveryTarget, DeliveryTargets } from '../../messaging/workspaces/delivery-targets';
import type { SlackLookup } from '../../site/people/core/model';
import type { Directory } from '../../site/people/directory';
import type { Subject } from '../../site/subjects/core/model';

/** How an approver is notified. `nobody` means that they can't be reached. */
type ContactMethod = 'slack-message' | 'slack-channel' | 'email' | 'nobody';

/**
 * `where` describes where requests are sent. `to` maps each person to a contact method; anyone missing from it can't be
 * reached.
 */
export type DeliveryPreview = { readonly where: string; readonly to: ReadonlyMap<PersonId, ContactMethod> };
/** If `delivery` is undefined, the site's setting applies. `externalApprovers` may be guests in Slack. */
export type PreviewDelivery = (
  people: readonly PersonId[],
  delivery: Delivery | undefined,
  externalApprovers?: readonly PersonId[],
  subject?: Subject,
) => Promise<DeliveryPreview>;

type Deps = {
  siteMode: () => Promise<DeliveryMode>;
  isEmailSite: () => Promise<boolean>;
  findEmailReaders: (accounts: readonly AccountId[]) => Promise<readonly AccountId[]>;
  targetOf: DeliveryTargets['describe'];
  isKnownAsClosed: ChannelReaders['isKnownAsClosed'];
  find: Directory['find'];
  findExternal: ExternalLookup;
  /** Whether a mail service is configured. Otherwise, only Slack reaches people without an account. */
  reachesExternals: () => Promise<boolean>;
};

/** Previews delivery for a dry run. It looks people up but sends nothing. */
export function createDeliveryPreview({
  siteMode,
  isEmailSite,
  findEmailReaders,
  targetOf,
  isKnownAsClosed,
  find,
  findExternal,
  reachesExternals,
}: Deps): PreviewDelivery {
  /** Leaves out the default channel if it gets nothing of the subject's space. */
  async function resolveTarget(settings: Delivery, subject: Subject | undefined): Promise<DeliveryTarget> {
    const { workspace, channel } = await targetOf(settings);
    if (settings.channel !== undefined || !workspace || !channel || !subject) return { workspace, channel };
    const isClosed = await isKnownAsClosed({ team: workspace.team, channel }, subject);
    return { workspace, channel: isClosed ? undefined : channel };
  }

  return async function previewDelivery(people, delivery, externalApprovers = [], subject = undefined) {
    const usesEmail = await isEmailSite();
    const settings: Delivery = usesEmail ? { mode: 'direct' } : (delivery ?? { mode: await siteMode() });
    const accounts = accountsAmong(people);
    const target = await resolveTarget(settings, subject);
    const preferredTeam = settings.mode === 'direct' ? settings.workspace : target.workspace?.team;
    const [directoryEntries, hasMailService, emailReaders] = await Promise.all([
      find(accounts, preferredTeam),
      reachesExternals(),
      findEmailReaders(accounts),
    ]);
    const externalMethods = await inParallel(people.filter(isExternal), async (id) => {
      const method = hasMailService
        ? 'email'
        : await findMethodWithoutMail(findExternal, emailOf(id), !externalApprovers.includes(id));
      return [id, method] as const;
    });
    const channelTeam =
      settings.mode === 'channel' && target.channel !== undefined ? target.workspace?.team : undefined;
    const contactMethodOf = (id: AccountId): ContactMethod =>
      emailReaders.includes(id) ? 'email' : slackContactMethod(directoryEntries.get(id)?.slack, channelTeam);
    return {
      where: usesEmail ? 'email' : whereText(settings, target),
      to: new Map<PersonId, ContactMethod>([
        ...accounts.map((id) => [id, contactMethodOf(id)] as const),
        ...externalMethods,
      ]),
    };
  };
}

async function findMethodWithoutMail(
  findExternal: ExternalLookup,
  email: string,
  isMemberNeeded: boolean,
): Promise<ContactMethod> {
  // If the lookup fails, a request that started now wouldn't find the person either.
  const found = await unlessRefusedOrTransient(findExternal(email, isMemberNeeded));
  return found === undefined ? 'nobody' : 'slack-message';
}

function slackContactMethod(slack: SlackLookup | undefined, channelTeam: SlackTeamId | undefined): ContactMethod {
  if (slack?.type !== 'user') return 'email';
  return slack.team === channelTeam ? 'slack-channel' : 'slack-message';
}

/** Falls back to direct messages if the channel can't be used. */
function whereText({ mode, workspace: chosenWorkspace }: Delivery, { workspace, channel }: DeliveryTarget): string {
  if (workspace === undefined) return 'email, since Slack is not connected';
  if (mode === 'direct' || channel === undefined) {
    return chosenWorkspace === undefined ? 'direct message' : `direct message in ${workspace.name}`;
  }
  const channelText = `#${channel.name} in ${workspace.name}`;
  return mode === 'both' ? `direct message and ${channelText}` : channelText;
}

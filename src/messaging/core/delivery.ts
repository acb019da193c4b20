import type { SlackTeamId } from '../../base/shared/brand';
import { err, ok, type Result } from '../../base/shared/result';
import { isEmailSite, type MechanismPolicy } from './mechanism';
import type { ChannelMessage, Notification, Reason } from './model';

export const DELIVERY_MODES = ['direct', 'channel', 'both'] as const;
export type DeliveryMode = (typeof DELIVERY_MODES)[number];

/** Where people are asked in Slack: each in a direct message, all together in a channel, or both. */
export type Delivery = {
  readonly mode: DeliveryMode;
  /** Defaults to the site's default workspace. */
  readonly workspace?: SlackTeamId;
  /** A channel of that workspace. Defaults to the workspace's default channel. */
  readonly channel?: { readonly id: string; readonly name: string };
};

/** The site's delivery settings, which apply unless a step overrides them. */
export type Site = {
  readonly mode: DeliveryMode;
  readonly mechanism?: MechanismPolicy;
  /** The names of the workspaces that have to be authorized again. */
  readonly disconnected?: readonly string[];
  /** All workspaces that no admin has removed, usable or not. */
  readonly listed?: readonly SlackTeamId[];
  /** The usable workspaces, with the default one first. */
  readonly workspaces: readonly {
    readonly team: SlackTeamId;
    readonly channel?: ChannelMessage['channel'] | undefined;
    /** Whether an administrator has yet to confirm that the members of a channel may read titles. */
    readonly isUnconfirmed?: (channel: string) => boolean;
    /** In shadow mode, people are asked directly, and History shows what Baton would have posted. */
    readonly isInShadow?: (channel: string) => boolean;
  }[];
};

/**
 * Where to ask the people of a step. If the channel is unusable, `place` holds the reason and each person is asked
 * directly.
 */
export type MessageDestination =
  | { readonly mode: 'direct'; readonly workspace?: SlackTeamId }
  | {
      readonly mode: 'channel' | 'both';
      readonly place: Result<ChannelMessage, Reason>;
      /** The channel, if it is in shadow mode. */
      readonly shadow?: ChannelMessage;
    };

export const IN_SHADOW: Reason = 'channel-in-shadow';

/** Uses the site's default unless `delivery` is set. */
export function deliveryFor(
  delivery: Delivery | undefined,
  { mode: siteMode, mechanism, workspaces }: Site,
): MessageDestination {
  const { mode, workspace, channel }: Delivery = delivery ?? { mode: siteMode };
  if (mode === 'direct' || isEmailSite(mechanism)) return { mode: 'direct', workspace };
  const [defaultWorkspace] = workspaces;
  if (defaultWorkspace === undefined) return { mode, place: err('not-connected') };

  const chosenWorkspace =
    workspace === undefined ? defaultWorkspace : workspaces.find(({ team }) => team === workspace);
  if (chosenWorkspace === undefined) return { mode, place: err('workspace-not-connected') };
  const chosenChannel = channel ?? chosenWorkspace.channel;
  if (chosenChannel === undefined) return { mode, place: err('no-channel') };
  const place = { team: chosenWorkspace.team, channel: chosenChannel };
  if (chosenWorkspace.isInShadow?.(chosenChannel.id)) return { mode, place: err(IN_SHADOW), shadow: place };
  if (chosenWorkspace.isUnconfirmed?.(chosenChannel.id)) return { mode, place: err('channel-not-confirmed') };
  return { mode, place: ok(place) };
}

/** The preferred workspace for messages to the step's people. */
export function preferredWorkspace(destination: MessageDestination): SlackTeamId | undefined {
  if (destination.mode === 'direct') return destination.workspace;
  return destination.place.ok ? destination.place.value.team : undefined;
}

/** The settings that control what Slack messages show and offer. */
export type SlackBehavior = {
  /** If off, buttons link to the subject, where people sign in. */
  readonly actWithoutLogin: boolean;
  /** If off, messages only link to the approval. */
  readonly actionButtons: boolean;
  /** If on, Slack gets no description, page text, field value, or file name of an approval. */
  readonly titlesOnly?: boolean;
  /** If on, channels see the comments on decisions. */
  readonly commentsInChannels?: boolean;
};

export const canDecideInSlack = ({ actionButtons, actWithoutLogin }: SlackBehavior): boolean =>
  actionButtons && actWithoutLogin;

const NOT_MESSAGES: readonly Notification['kind'][] = [
  'state-property',
  'outcome-comment',
  'effect',
  'webhook',
  'list',
];

/** A post for a channel in shadow mode doesn't count, because it is recorded but never sent. */
export const isMessage = ({ kind, progress }: Pick<Notification, 'kind' | 'progress'>): boolean =>
  !NOT_MESSAGES.includes(kind) && !('reason' in progress && progress.reason === IN_SHADOW);

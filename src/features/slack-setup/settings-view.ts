import { APP_NAME, DEFAULT_NAMES } from '../../base/app-names';
import type { Instant } from '../../base/shared/brand';
import { isPostingBan } from '../../clients/slack/core/codes';
import { remedyFor } from '../../clients/slack/remedies';
import { lacksChannel } from '../../messaging/workspaces/changes';
import { channelsInUse } from '../../messaging/workspaces/channels-in-use';
import { hasChannel, isInShadow, mayReadTitles } from '../../messaging/workspaces/confirmed-channels';
import type { Connection, SlackSecrets } from '../../messaging/workspaces/connections';
import { hasApp, isOfFormerApp } from '../../messaging/workspaces/credentials';
import type { InboundRefusal } from '../../messaging/workspaces/inbound-check';
import { type Channel, defaultConnectionOf, isUsable, MAX_CONNECTIONS } from '../../messaging/workspaces/model';
import {
  appManifest,
  createAppUrl,
  missingScopes,
  SCOPES,
  type SlackAddresses,
  toJsonText,
  toYamlText,
} from './app-manifest';
import type { ChannelUseView, ConnectionView, SlackAttemptView, SlackView, SlackWarning } from './contract';
import type { OAuthProgress } from './oauth-attempts';

const REMIND_AFTER_MS = 90 * 24 * 3_600_000;

const isOld = (since: Instant, at: Instant): boolean => at - since >= REMIND_AFTER_MS;

/** The view contains no secrets, and nothing that a secret could be derived from. */
export function toSlackView(
  secrets: SlackSecrets,
  { addresses, at, refused }: { addresses: SlackAddresses; at: Instant; refused: InboundRefusal | undefined },
): SlackView {
  const { client, signingSecrets, connections, settings, appNames = DEFAULT_NAMES } = secrets;
  const manifest = appManifest(addresses, appNames);
  return {
    app: { ...appNames, exists: hasApp(secrets), unfinished: secrets.unfinishedApp?.step },
    appId: client?.appId,
    manifest: { yaml: toYamlText(manifest), json: toJsonText(manifest), createUrl: createAppUrl(manifest) },
    scopes: SCOPES,
    client: client && { id: client.id, changedAt: client.changedAt },
    signingSecrets: signingSecrets
      .filter(({ validUntil }) => validUntil === undefined || at < validUntil)
      .map(({ since, validUntil }) => ({ since, validUntil })),
    connections: connections.map((connection) => toConnectionView(connection, secrets)),
    most: MAX_CONNECTIONS,
    settings,
    warnings: warningsOf(secrets, at, refused),
  };
}

function toConnectionView(connection: Connection, secrets: SlackSecrets): ConnectionView {
  const { team, teamName, name, isDefault, installedAt, installedBy, state, isUnchecked, defaultChannel } = connection;
  return {
    teamId: team,
    teamName,
    name,
    isDefault,
    installedAt,
    installedBy,
    state: state.status,
    isUnchecked: state.status === 'healthy' ? isUnchecked : undefined,
    needsAuthorization: accessWarnings(connection, secrets).length > 0 || undefined,
    defaultChannel,
  };
}

/** `usedBy` is the name of the setting that uses the channel. */
export type NamedChannel = Channel & { readonly usedBy: string };

/** Lists every channel of a workspace that is its default, used by a setting, confirmed, or in shadow mode. */
export function toChannelViews(connection: Connection, uses: readonly NamedChannel[]): readonly ChannelUseView[] {
  const { team, name: workspace, defaultChannel, titleChannels = [], shadowChannels = [] } = connection;
  const { sharedChannels: unconfirmedShared = [], confirmedChannels: confirmedShared = [] } = connection;
  const channels = channelsInUse(connection, [...uses, ...titleChannels, ...shadowChannels]);
  return channels.map(({ id, name }) => {
    const settingNames = uses.filter((use) => hasChannel(connection, [use], id)).map(({ usedBy }) => usedBy);
    return {
      id,
      name,
      teamId: team,
      workspace,
      usedBy: [...new Set(settingNames)],
      isDefault: defaultChannel !== undefined && hasChannel(connection, [defaultChannel], id),
      isConfirmed: mayReadTitles(connection, id),
      isShadow: isInShadow(connection, id) || undefined,
      isShared: hasChannel(connection, [...unconfirmedShared, ...confirmedShared], id) || undefined,
    };
  });
}

export function toAttemptView(progress: OAuthProgress): SlackAttemptView {
  switch (progress.type) {
    case 'begun':
    case 'called-back':
      return { state: 'waiting' };
    case 'refused':
      return { state: 'refused', title: progress.title, text: progress.text };
    case 'ready':
      return { state: 'ready', teamName: progress.teamName, again: progress.again, unverified: progress.unverified };
    case 'connected':
      return { state: 'connected', teamName: progress.teamName };
  }
}

/** Lists the problems that an admin should fix, based on the stored connections. */
export function warningsOf(secrets: SlackSecrets, at: Instant, refused?: InboundRefusal): readonly SlackWarning[] {
  const { client, signingSecrets, connections } = secrets;
  const newest = signingSecrets.at(-1);
  return [
    ...(secrets.unfinishedApp?.step === 'events' ? [NO_EVENTS] : []),
    ...missingChannel(secrets),
    ...refusedRequest(secrets, refused),
    ...connections.flatMap((connection) => accessWarnings(connection, secrets)),
    ...connections.flatMap(lostChannels),
    ...connections.flatMap(sharedChannels),
    ...(client !== undefined && isOld(client.changedAt, at) ? [OLD_CLIENT_SECRET] : []),
    ...(newest !== undefined && isOld(newest.since, at) ? [OLD_SIGNING_SECRET] : []),
  ];
}

/** The problems that a new authorization fixes. While there is one, the workspace has a button for that. */
function accessWarnings(connection: Connection, secrets: SlackSecrets): readonly SlackWarning[] {
  const reconnect =
    secrets.client === undefined
      ? 'Select “Authorize again” for this workspace, and paste its bot token.'
      : 'Select “Authorize again” for this workspace.';
  return [
    ...lostAccess(connection, reconnect),
    ...formerApp(connection, secrets, reconnect),
    ...ungrantedScopes(connection, reconnect),
  ].map((warning) => ({ ...warning, needsAuthorization: true }));
}

function missingChannel(secrets: SlackSecrets): readonly SlackWarning[] {
  const about = defaultConnectionOf(secrets.connections)?.name;
  if (about === undefined || !lacksChannel(secrets)) return [];
  const text = 'This workspace has no default channel, so people get direct messages instead.';
  return [{ about, text, remedy: 'Choose its default channel below.' }];
}

/** Warns about a refused request, unless it was refused before the current signing secret was saved. */
function refusedRequest(
  { signingSecrets, connections }: SlackSecrets,
  refused?: InboundRefusal,
): readonly SlackWarning[] {
  const since = signingSecrets.at(-1)?.since ?? 0;
  if (refused === undefined || refused.at < since || connections.length === 0) return [];
  return [{ about: 'Clicks in Slack', ...describeInboundRefusal(refused), since: refused.at, isAboutClicks: true }];
}

/** The text doesn't claim that Slack sent the request, because anyone can send a request that gets refused. */
export function describeInboundRefusal({
  reason,
}: Pick<InboundRefusal, 'reason'>): Pick<SlackWarning, 'text' | 'remedy'> {
  if (reason === 'timestamp-stale') {
    const text = 'A request in Slack’s name was refused: it was more than five minutes old.';
    return { text, remedy: 'Send a test message and select its button. If that works, you’re done.' };
  }
  const text = 'A request in Slack’s name was refused: it was signed with another signing secret.';
  const remedy =
    'Copy the signing secret from Basic Information of the Slack app again, and replace it under Credentials. Then send a test message and select its button. If that works, you’re done.';
  return { text, remedy };
}

function lostAccess({ name: about, state }: Connection, reconnect: string): readonly SlackWarning[] {
  switch (state.status) {
    case 'healthy':
      return [];
    case 'revoked':
      return [{ about, text: 'Baton’s access was revoked. People get email instead.', remedy: reconnect }];
    case 'uninstalled':
      return [{ about, text: 'The Slack app was removed. People get email instead.', remedy: reconnect }];
    case 'broken': {
      const text = `Slack refuses Baton (${state.code}). People get email instead.`;
      return [{ about, text, remedy: remedyFor(state.code) ?? reconnect }];
    }
  }
}

/** Channels that need the same remedy share a warning. */
function lostChannels(connection: Connection): readonly SlackWarning[] {
  const { name: about, lostChannels: lost = [] } = connection;
  if (!isUsable(connection)) return [];
  return [...Map.groupBy(lost, lostChannelRemedy)].map(([remedy, channels]) => {
    const names = channels.map(({ name }) => `#${name}`);
    const text = `Baton can’t post in ${names.join(', ')}. People there get direct messages instead. “Tell others when approved” skips the channel.`;
    return { about, text, remedy };
  });
}

function lostChannelRemedy({ code = '' }: { code?: string | undefined }): string {
  const remedy =
    remedyFor(code) ??
    `Restore the channel if it is archived, invite ${APP_NAME} there with /invite, or choose another channel.`;
  // A test message checks the channels, but doesn't post in them.
  return isPostingBan(code)
    ? `${remedy} This warning ends with Baton’s next post there, or within a day once nothing uses the channel.`
    : `${remedy} Then send a test message.`;
}

function sharedChannels(connection: Connection): readonly SlackWarning[] {
  const { name: about, sharedChannels: shared = [] } = connection;
  if (!isUsable(connection)) return [];
  const remedy = 'Choose another channel, or confirm this one under Site settings, in Switches.';
  return shared.map(({ name }) => ({
    about,
    text: `People from other companies are in #${name} now, so Baton sends direct messages instead.`,
    remedy,
  }));
}

function formerApp(connection: Connection, secrets: SlackSecrets, remedy: string): readonly SlackWarning[] {
  if (!isUsable(connection) || !isOfFormerApp(connection, secrets)) return [];
  const text = 'It is connected by the former Slack app. Its buttons stop working a day after the change of the app.';
  return [{ about: connection.name, text, remedy }];
}

/** Only in format 1 and earlier, a connection has no scopes. None are then reported missing. */
function ungrantedScopes(connection: Connection, reconnect: string): readonly SlackWarning[] {
  const { name: about, scopes } = connection;
  const missing = isUsable(connection) && scopes.length > 0 ? missingScopes(scopes) : [];
  if (missing.length === 0) return [];
  const text = `These scopes were not granted: ${missing.join(', ')}.`;
  return [{ about, text, remedy: remedyFor('missing_scope') ?? reconnect }];
}

const NO_EVENTS: SlackWarning = {
  about: 'Slack app',
  text: 'It has no events yet, so its Home tab stays empty.',
  remedy: 'Select “Update app” under Get started.',
};

const OLD_CLIENT_SECRET: SlackWarning = {
  about: 'Client secret',
  text: 'It is older than 90 days.',
  remedy: 'Regenerate it under Basic Information of the Slack app, and enter the new one in the Slack settings.',
};

const OLD_SIGNING_SECRET: SlackWarning = {
  about: 'Signing secret',
  text: 'It is older than 90 days.',
  remedy: 'Regenerate it under Basic Information of the Slack app, and replace it in the Slack settings at once.',
};

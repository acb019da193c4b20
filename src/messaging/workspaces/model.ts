import * as z from 'zod/mini';
import { anyNumber, anyText, optionalNumber, optionalText, optionalTrue } from '../../base/runtime/schema-parts';
import { toAccountId, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import type { SlackBehavior } from '../core/delivery';
import { MECHANISMS } from '../core/mechanism';
import { DEFAULT_SETTINGS, settingsWithDefaults } from './settings';

const team = z.pipe(anyText, z.transform(toSlackTeamId));
const user = z.pipe(anyText, z.transform(toSlackUserId));
const state = z.discriminatedUnion('status', [
  z.object({ status: z.literal('healthy') }),
  z.object({ status: z.enum(['revoked', 'uninstalled']), since: anyNumber }),
  z.object({ status: z.literal('broken'), code: anyText, since: anyNumber }),
]);

/** The installation of the Slack app in a workspace. */
const installed = z.object({
  team,
  /** The name in Slack. */
  teamName: anyText,
  enterprise: optionalText,
  botUser: user,
  botId: optionalText,
  botToken: anyText,
  scopes: z.array(anyText),
  installedAt: anyNumber,
  installedBy: z.optional(z.pipe(anyText, z.transform(toAccountId))),
  authorizedBy: z.optional(user),
  /** The client ID of the site's Slack app at installation, or undefined if none was entered. */
  clientId: optionalText,
});

const channel = z.object({ id: anyText, name: anyText });
const channels = z.optional(z.array(channel));

/** A Slack workspace that this site is connected to. */
const connection = z.object({
  ...installed.shape,
  /** The name that administrators chose. */
  name: anyText,
  isDefault: z.boolean(),
  defaultChannel: z.optional(channel),
  /** Channels in use that failed their last check or refused their last post, with the code of the cause if it is known. */
  lostChannels: z.optional(z.array(z.object({ ...channel.shape, code: optionalText }))),
  /**
   * Channels whose members may read titles, as confirmed by administrators. Undefined until the first channel check.
   */
  titleChannels: channels,
  /** Channels for which Baton only records what it would post. They aren't among `titleChannels`. */
  shadowChannels: channels,
  /**
   * Channels shared with other companies that administrators have confirmed. Undefined until the first channel check.
   */
  confirmedChannels: channels,
  /** Channels in use that are shared with other companies and have not been confirmed. */
  sharedChannels: channels,
  /** Maps the former ID of a channel to its current one, for channels whose ID Slack has changed. */
  movedChannels: z.optional(z.record(anyText, anyText)),
  state,
  /** Set if Slack didn't answer the check of a new token. */
  isUnchecked: optionalTrue,
  /** When the contacts were last alerted that this connection doesn't work. */
  lastToldAt: optionalNumber,
});

/**
 * Whether people are notified in Slack, by email, or both: the site's `usual` way, and the ways that they may choose.
 * `switchedAt` is set when connecting the first workspace makes Slack the default, until an admin confirms or undoes
 * the switch.
 */
const policy = {
  usual: z.enum(MECHANISMS),
  allowed: z.array(z.enum(MECHANISMS)),
  switchedAt: optionalNumber,
};

const mechanism = z.object({
  ...policy,
  /** Set by "Use email only". Undoing that choice or connecting a workspace brings back the `former` mechanism. */
  untilSlack: z.optional(z.object({ former: z.optional(z.object(policy)) })),
});

/** The most recent changes. The next change writes them to the audit log again, in case the first write failed. */
const trail = z.lazy(() =>
  z.object({
    sequence: anyNumber,
    last: z.array(
      z.object({
        record: anyText,
        sequence: anyNumber,
        at: anyNumber,
        actor: anyText,
        list: z.literal('settings'),
        correlation: anyText,
        event: z.looseObject({ type: anyText }),
      }),
    ),
  }),
);

export const DEFAULT_BEHAVIOR: SlackBehavior = DEFAULT_SETTINGS;

/** Everything needed to verify Slack's requests and to call Slack, stored together so that one read gets it. */
const secrets = {
  /** The credentials of the site's own Slack app. `appId` is known if Baton created it. */
  client: z.optional(z.object({ id: anyText, secret: anyText, changedAt: anyNumber, appId: optionalText })),
  /** Not among `settings`, which can be copied to another site: two sites in one workspace can't share a command. */
  appNames: z.optional(z.object({ name: anyText, command: anyText })),
  /** The step of the app's creation that has begun, and that Slack hasn't confirmed. */
  unfinishedApp: z.optional(z.object({ step: z.enum(['creation', 'events']), since: anyNumber })),
  /** The newest is last. While a secret is being replaced, the old one stays valid until `validUntil`. */
  signingSecrets: z.array(z.object({ secret: anyText, since: anyNumber, validUntil: optionalNumber })),
  connections: z.array(connection),
  /** Installations that the administrator has not confirmed yet. */
  parked: z._default(z.array(z.object({ attempt: anyText, until: anyNumber, installed })), []),
  /** Stored here, so that a click needs only one read. */
  settings: z._default(z.object(settingsWithDefaults()), DEFAULT_SETTINGS),
  /** The people that administrators chose to receive alerts about a lost connection. */
  contacts: z.optional(z.array(z.pipe(anyText, z.transform(toAccountId)))),
  mechanism: z.optional(mechanism),
  trail: z.optional(trail),
};
const version2 = z.object({ v: z.literal(2), ...secrets });

export type Channel = Readonly<z.output<typeof channel>>;
export type InstallationDetails = DeepReadonly<z.output<typeof installed>>;
export type Connection = DeepReadonly<z.output<typeof connection>>;
export type ConnectionState = Connection['state'];
export type SlackSecrets = DeepReadonly<Omit<z.output<typeof version2>, 'v'>>;

export const NO_SECRETS: SlackSecrets = { signingSecrets: [], connections: [], parked: [], settings: DEFAULT_SETTINGS };

/** Version 1 had one workspace with a pasted token. The next authorization adds what is missing. */
const version1 = z.lazy(() =>
  z.pipe(
    z.object({
      v: z.literal(1),
      signingSecrets: z.array(anyText),
      connections: z.array(
        z.object({ team, teamName: anyText, botUser: user, botToken: anyText, connectedAt: anyNumber }),
      ),
    }),
    z.transform(({ v, signingSecrets, connections }): SlackSecrets & { readonly v: number } => ({
      ...NO_SECRETS,
      v,
      signingSecrets: signingSecrets.map((secret) => ({ secret, since: connections[0]?.connectedAt ?? 0 })),
      connections: connections.map(({ connectedAt, ...workspace }, index) => ({
        ...workspace,
        name: workspace.teamName,
        scopes: [],
        installedAt: connectedAt,
        isDefault: index === 0,
        state: { status: 'healthy' },
      })),
    })),
  ),
);
const stored = z.union([version2, version1]);

/** Parses the stored secret in any of its past or current formats. */
export function parseSecrets(value: unknown): SlackSecrets {
  if (value === undefined) return NO_SECRETS;
  const { v: _, ...read } = readOrThrow(stored, value, 'stored Slack connection');
  return read;
}

export const toStoredSecrets = (value: SlackSecrets): object => ({ v: 2, ...value });

export const MAX_CONNECTIONS = 10;

export const isUsable = ({ state: { status } }: Pick<Connection, 'state'>): boolean => status === 'healthy';

/** The workspace to use when none is named. */
export const defaultConnectionOf = (connections: readonly Connection[]): Connection | undefined =>
  connections.find((each) => each.isDefault && isUsable(each)) ?? connections.find(isUsable);

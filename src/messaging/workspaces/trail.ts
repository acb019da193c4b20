import { DEFAULT_NAMES } from '../../base/app-names';
import { DEFAULT_POLICY } from '../core/mechanism';
import type { Channel, Connection, SlackSecrets } from './model';
import { SETTING_KEYS, type SlackSettings } from './settings';

/** Turns a change to the stored Slack settings into events for the audit log. */

/**
 * The kinds of change, other than to message settings. `access` means that a workspace was authorized again. Three are
 * about a workspace's lists of channels, whose names differ:
 * - `shared-channel` (`confirmedChannels`): an admin has accepted that it has members from other companies.
 * - `confirmed-channel` (`titleChannels`): its members may read the titles of work items and pages.
 * - `shadow-channel` (`shadowChannels`): Baton only records what it would post there.
 */
export type ConnectionChange =
  | 'mechanism'
  | 'allowed-mechanisms'
  | 'workspace'
  | 'access'
  | 'name'
  | 'default-channel'
  | 'shared-channel'
  | 'confirmed-channel'
  | 'shadow-channel'
  | 'contacts'
  | 'default-workspace'
  | 'app-name'
  | 'command'
  | 'client-id'
  | 'client-secret'
  | 'signing-secret'
  | 'former-signing-secret';

/** A change made by an administrator. For secrets, it records only that they changed, never their values. */
type SlackChange = {
  readonly type: 'slack-settings.changed';
  readonly what: keyof SlackSettings | ConnectionChange;
  /** The name of the workspace. */
  readonly about?: string;
  readonly before?: string | boolean;
  readonly after?: string | boolean;
};

type ChangeDetails = Omit<SlackChange, 'type'>;

/** Derives the changes by comparing the stored values, so that no kind of change can be missed. */
export function changesBetween(before: SlackSecrets, after: SlackSecrets): readonly SlackChange[] {
  const teams = new Set([...before.connections, ...after.connections].map(({ team }) => team));
  const changed: readonly ChangeDetails[] = [
    ...settingChanges(before, after),
    ...mechanismChanges(before, after),
    ...[...teams].flatMap((team) => workspaceChanges(connectionIn(before, team), connectionIn(after, team))),
    ...defaultWorkspaceChanges(before, after),
    ...appNameChanges(before, after),
    ...credentialChanges(before, after),
    ...contactChanges(before, after),
  ];
  return changed.map((details) => ({ type: 'slack-settings.changed', ...details }));
}

const connectionIn = ({ connections }: SlackSecrets, team: Connection['team']): Connection | undefined =>
  connections.find((connection) => connection.team === team);

const settingChanges = ({ settings: before }: SlackSecrets, { settings: after }: SlackSecrets) =>
  SETTING_KEYS.flatMap((what) => difference({ what }, before[what], after[what]));

const mechanismChanges = (
  { mechanism: before = DEFAULT_POLICY }: SlackSecrets,
  { mechanism: after = DEFAULT_POLICY }: SlackSecrets,
): readonly ChangeDetails[] => [
  ...difference({ what: 'mechanism' }, before.usual, after.usual),
  ...difference({ what: 'allowed-mechanisms' }, before.allowed.join(), after.allowed.join()),
];

const appNameChanges = (
  { appNames: before = DEFAULT_NAMES }: SlackSecrets,
  { appNames: after = DEFAULT_NAMES }: SlackSecrets,
): readonly ChangeDetails[] => [
  ...difference({ what: 'app-name' }, before.name, after.name),
  ...difference({ what: 'command' }, before.command, after.command),
];

/** One change for each person, with their account as `before` if they were removed, or as `after` if they were added. */
const contactChanges = (
  { contacts: before = [] }: SlackSecrets,
  { contacts: after = [] }: SlackSecrets,
): readonly ChangeDetails[] =>
  [...new Set([...before, ...after])].flatMap((account) =>
    difference(
      { what: 'contacts' },
      before.find((contact) => contact === account),
      after.find((contact) => contact === account),
    ),
  );

function workspaceChanges(before: Connection | undefined, after: Connection | undefined): readonly ChangeDetails[] {
  if (before === undefined || after === undefined) {
    return difference({ what: 'workspace' }, before?.name, after?.name);
  }
  const about = after.name;
  return [
    ...(before.installedAt === after.installedAt ? [] : [{ what: 'access', about } as const]),
    ...difference({ what: 'name' }, before.name, after.name),
    ...difference({ what: 'default-channel', about }, defaultChannelName(before), defaultChannelName(after)),
    ...addedChannels(before.confirmedChannels, after.confirmedChannels).map(
      (name): ChangeDetails => ({ what: 'shared-channel', about, after: name }),
    ),
    ...addedChannels(before.titleChannels, after.titleChannels).map(
      (name): ChangeDetails => ({ what: 'confirmed-channel', about, after: name }),
    ),
    ...removedChannels(before.titleChannels, after.titleChannels).map(
      (name): ChangeDetails => ({ what: 'confirmed-channel', about, before: name }),
    ),
    ...addedChannels(before.shadowChannels ?? [], after.shadowChannels).map(
      (name): ChangeDetails => ({ what: 'shadow-channel', about, after: name }),
    ),
    ...removedChannels(before.shadowChannels, after.shadowChannels).map(
      (name): ChangeDetails => ({ what: 'shadow-channel', about, before: name }),
    ),
  ];
}

/** Reports nothing without an earlier list, because then the first channel check has filled it, and not an admin. */
function addedChannels(before: readonly Channel[] | undefined, after: readonly Channel[] = []): readonly string[] {
  if (before === undefined) return [];
  return after.filter(({ id }) => !before.some((channel) => channel.id === id)).map(({ name }) => `#${name}`);
}

const removedChannels = (
  before: readonly Channel[] | undefined,
  after: readonly Channel[] | undefined,
): readonly string[] => addedChannels(after, before);

/** The first workspace becomes the default automatically, which is not reported. */
function defaultWorkspaceChanges(before: SlackSecrets, after: SlackSecrets): readonly ChangeDetails[] {
  const former = before.connections.find(({ isDefault }) => isDefault);
  const current = after.connections.find(({ isDefault }) => isDefault);
  if (former === undefined || former.team === current?.team) return [];
  return difference({ what: 'default-workspace' }, former.name, current?.name);
}

function credentialChanges(before: SlackSecrets, after: SlackSecrets): readonly ChangeDetails[] {
  const former = before.signingSecrets.at(-1)?.secret;
  const current = after.signingSecrets.at(-1)?.secret;
  const isFormerSecretDropped = former === current && after.signingSecrets.length < before.signingSecrets.length;
  return [
    ...difference({ what: 'client-id' }, before.client?.id, after.client?.id),
    ...(before.client?.secret === after.client?.secret ? [] : [{ what: 'client-secret' } as const]),
    ...(former === current ? [] : [{ what: 'signing-secret' } as const]),
    ...(isFormerSecretDropped ? [{ what: 'former-signing-secret' } as const] : []),
  ];
}

const difference = (
  about: ChangeDetails,
  before: ChangeDetails['before'],
  after: ChangeDetails['after'],
): readonly ChangeDetails[] => (before === after ? [] : [{ ...about, before, after }]);

const defaultChannelName = ({ defaultChannel }: Connection) => defaultChannel && `#${defaultChannel.name}`;

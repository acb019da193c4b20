import { DEFAULT_NAMES } from '../../base/app-names';
import { DEFAULT_POLICY } from '../core/mechanism';
import type { Channel, Connection, SlackSecrets } from './model';
import { SETTING_KEYS, type SlackSettings } from './settings';

/** The kinds of change to the secret, other than changes to message settings. */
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
    ...settingsOf(before, after),
    ...mechanismOf(before, after),
    ...[...teams].flatMap((team) => {
      const [one, other] = [before, after].map(({ connections }) => connections.find((each) => each.team === team));
      return workspaceOf(one, other);
    }),
    ...defaultOf(before, after),
    ...namesOf(before, after),
    ...credentialsOf(before, after),
    ...(String(before.contacts ?? []) === String(after.contacts ?? []) ? [] : [{ what: 'contacts' } as const]),
  ];
  return changed.map((each) => ({ type: 'slack-settings.changed', ...each }));
}

const settingsOf = ({ settings: before }: SlackSecrets, { settings: after }: SlackSecrets) =>
  SETTING_KEYS.flatMap((what) => difference({ what }, before[what], after[what]));

const mechanismOf = (
  { mechanism: before = DEFAULT_POLICY }: SlackSecrets,
  { mechanism: after = DEFAULT_POLICY }: SlackSecrets,
): readonly ChangeDetails[] => [
  ...difference({ what: 'mechanism' }, before.usual, after.usual),
  ...difference({ what: 'allowed-mechanisms' }, before.allowed.join(), after.allowed.join()),
];

const namesOf = (
  { appNames: before = DEFAULT_NAMES }: SlackSecrets,
  { appNames: after = DEFAULT_NAMES }: SlackSecrets,
): readonly ChangeDetails[] => [
  ...difference({ what: 'app-name' }, before.name, after.name),
  ...difference({ what: 'command' }, before.command, after.command),
];

function workspaceOf(before: Connection | undefined, after: Connection | undefined): readonly ChangeDetails[] {
  if (before === undefined || after === undefined) {
    return difference({ what: 'workspace' }, before?.name, after?.name);
  }
  const about = after.name;
  return [
    ...(before.installedAt === after.installedAt ? [] : [{ what: 'access', about } as const]),
    ...difference({ what: 'name' }, before.name, after.name),
    ...difference({ what: 'default-channel', about }, channelOf(before), channelOf(after)),
    ...added(before.confirmedChannels, after.confirmedChannels).map(
      (name): ChangeDetails => ({ what: 'shared-channel', about, after: name }),
    ),
    ...added(before.titleChannels, after.titleChannels).map(
      (name): ChangeDetails => ({ what: 'confirmed-channel', about, after: name }),
    ),
    ...added(after.titleChannels, before.titleChannels).map(
      (name): ChangeDetails => ({ what: 'confirmed-channel', about, before: name }),
    ),
    ...added(before.shadowChannels ?? [], after.shadowChannels).map(
      (name): ChangeDetails => ({ what: 'shadow-channel', about, after: name }),
    ),
    ...added(after.shadowChannels, before.shadowChannels).map(
      (name): ChangeDetails => ({ what: 'shadow-channel', about, before: name }),
    ),
  ];
}

/** The first channel check confirms the channels in use automatically, which is not reported. */
const added = (before: readonly Channel[] | undefined, after: readonly Channel[] = []): readonly string[] =>
  before === undefined
    ? []
    : after.filter(({ id }) => !before.some((each) => each.id === id)).map(({ name }) => `#${name}`);

/** The first workspace becomes the default automatically, which is not reported. */
function defaultOf(before: SlackSecrets, after: SlackSecrets): readonly ChangeDetails[] {
  const [former, present] = [before, after].map(({ connections }) => connections.find(({ isDefault }) => isDefault));
  if (former === undefined || former.team === present?.team) return [];
  return difference({ what: 'default-workspace' }, former.name, present?.name);
}

function credentialsOf(before: SlackSecrets, after: SlackSecrets): readonly ChangeDetails[] {
  const [former, present] = [before, after].map(({ signingSecrets }) => signingSecrets.at(-1)?.secret);
  const isShorter = former === present && after.signingSecrets.length < before.signingSecrets.length;
  return [
    ...difference({ what: 'client-id' }, before.client?.id, after.client?.id),
    ...(before.client?.secret === after.client?.secret ? [] : [{ what: 'client-secret' } as const]),
    ...(former === present ? [] : [{ what: 'signing-secret' } as const]),
    ...(isShorter ? [{ what: 'former-signing-secret' } as const] : []),
  ];
}

const difference = (
  about: ChangeDetails,
  before: ChangeDetails['before'],
  after: ChangeDetails['after'],
): readonly ChangeDetails[] => (before === after ? [] : [{ ...about, before, after }]);

const channelOf = ({ defaultChannel }: Connection) => defaultChannel && `#${defaultChannel.name}`;

import type { AppNames } from '../../base/app-names';
import type { SlackSettings } from '../../messaging/workspaces/settings';

export type { SlackSettings };

/** `isShared` is true if the channel has members from other companies. */
export type SlackChannelView = {
  id: string;
  name: string;
  kind: 'public' | 'private';
  isShared?: true;
  /** The channel is not confirmed, and the history shows what would have been posted there. */
  isShadow?: true;
};

/** `isConfirmed` is true if the channel's members may read titles. Otherwise people get direct messages instead. */
export type ChannelUseView = Omit<SlackChannelView, 'kind'> & {
  teamId: string;
  workspace: string;
  isConfirmed: boolean;
  /** The names of the definitions and pools that post there. */
  usedBy: readonly string[];
  isDefault: boolean;
};

/** The people who are alerted to a lost connection. `isChosen` is false if Baton picks them automatically. */
export type ContactsView = { accounts: readonly string[]; isChosen: boolean };

export type ConnectionView = {
  teamId: string;
  /** The workspace's name in Slack, as opposed to `name`, which admins chose. */
  teamName: string;
  name: string;
  isDefault: boolean;
  installedAt: number;
  /** The account that connected the workspace. Missing for old connections. */
  installedBy?: string;
  state: 'healthy' | 'revoked' | 'uninstalled' | 'broken';
  /** Slack didn't answer when Baton checked the token. Baton uses it anyway. */
  isUnchecked?: boolean;
  /** Set if a warning asks the admin to authorize this workspace again. */
  needsAuthorization?: true;
  defaultChannel?: { id: string; name: string };
};

export type SlackWarning = {
  about: string;
  text: string;
  remedy: string;
  since?: number;
  isAboutClicks?: true;
  /** Set if authorizing the workspace again repairs it. */
  needsAuthorization?: true;
};

export type SlackView = {
  /** `unfinished` is the step of the app's creation that Slack hasn't confirmed. */
  app: AppNames & { exists: boolean; unfinished?: 'creation' | 'events' };
  /** The Slack app's ID, if Baton created the app. */
  appId?: string;
  /** The manifest for the site's own Slack app, and a link to Slack's app creation page with the manifest prefilled. */
  manifest: { yaml: string; json: string; createUrl: string };
  scopes: readonly { scope: string; why: string }[];
  /** Never includes the client secret. */
  client?: { id: string; changedAt: number };
  /** Newest last. A replaced secret is valid until `validUntil`. */
  signingSecrets: readonly { since: number; validUntil?: number }[];
  connections: readonly ConnectionView[];
  /** The maximum number of workspaces. */
  most: number;
  settings: SlackSettings;
  warnings: readonly SlackWarning[];
};

/** The progress of an authorization on Slack's consent page. */
export type SlackAttemptView =
  | { state: 'waiting' }
  /** `again` is true if an already connected workspace is being reauthorized. */
  | {
      state: 'ready';
      teamName: string;
      again: boolean;
      /**
       * The Slack user who approved the installation. Set if that user may be someone other than the caller, in which
       * case the page asks for confirmation before connecting the workspace.
       */
      unverified?: { name?: string };
    }
  | { state: 'refused'; title: string; text: string }
  | { state: 'connected'; teamName: string };

export type SlackCheckLine = {
  check: 'token' | 'scopes' | 'channel' | 'mapping' | 'round-trip' | 'way-back';
  state: 'ok' | 'problem' | 'skipped' | 'waiting';
  text: string;
  remedy?: string;
};

/** `check` identifies the test message that is waiting for a button click. */
export type SlackCheckView = { lines: readonly SlackCheckLine[]; check?: string };

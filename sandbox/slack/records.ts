import type { Json } from './model';

/** The app's request URLs. If a URL is missing, Slack doesn't send requests of that kind. */
export type SlackUrls = {
  interactivity: string;
  events?: string;
  commands?: string;
  /** Provides the options of external selects. */
  options?: string;
  /** The consent page's redirect URL. Its subpaths are also allowed. */
  redirect?: string;
};

/** The settings at api.slack.com/apps. */
export type AppSettings = {
  clientId: string;
  clientSecret: string;
  signingSecret: string;
  urls: SlackUrls;
  commands: readonly string[];
  /** The bot events that the app subscribes to. */
  subscriptions: readonly string[];
  homeTab: boolean;
  /** Can be installed in several workspaces. */
  distributed: boolean;
  /** After the first three retries, retry hourly for a day. */
  delayedEvents: boolean;
  /** The fraction of each rate limit that applies. Slack may limit calls earlier than documented. */
  rateShare: number;
};

/** The code that the consent page passes to the redirect URL. */
export type Code = {
  team: string;
  user: string;
  userScopes: readonly string[];
  /** The redirect URL from the consent page's request. */
  redirectUri?: string;
  isOrganization: boolean;
  issuedAt: number;
  used: boolean;
};

export type WaitingEvent = {
  id: string;
  body: Json;
  /** The number of failed attempts. */
  attempts: number;
  reason?: string;
  firstAt: number;
  dueAt: number;
  /** Delivered after all other events. */
  last?: boolean;
};

/** `view`: the modal in which the trigger was issued. */
export type Trigger = { team: string; user: string; issuedAt: number; used: boolean; view?: string };
export type ResponseUrl = {
  team: string;
  channel: string;
  user: string;
  /** The clicked message. Commands and forms have none. */
  ts?: string;
  issuedAt: number;
  uses: number;
};

/** An installation for a whole organization, started in `team`. */
export type OrganizationInstall = { token: string; team: string; scopes: readonly string[] };

/** A user group in the format of the web API. */
export type UserGroup = {
  id: string;
  team_id: string;
  name: string;
  handle: string;
  description: string;
  /** When the group was disabled, in seconds. Zero or missing while it is enabled. */
  date_delete?: number;
  users: readonly string[];
};

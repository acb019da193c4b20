import type { Workspace } from '../world/world';
import type { Click } from './clicks';
import type { Command } from './commands';
import type { Decision } from './consent';
import type { Submission, ViewClosing } from './forms';
import type { HomeVisit } from './home';
import type { UninstallOrder } from './installs';
import type { ReceivedFromApp } from './listeners';
import type { InteractionOutcome, Json, SignedRequest, SlackMessage, SlackScreen, SlackView } from './model';
import type { AppSettings } from './records';
import type { Member } from './store';
import type { Search, ViewClick } from './view-actions';
import type { Deactivation, ManagerChange } from './workspace-actions';

type ShownWorkspace = Pick<Workspace, 'teamId' | 'name' | 'members'> & {
  installed: boolean;
  /** Installed, with a token that works. */
  authorized: boolean;
  disabled: boolean;
  channels: { id: string; name: string; isArchived: boolean }[];
};

export type SlackTwin = {
  /**
   * Serves `https://slack.com/api/<method>`, `…/oauth/v2/authorize`, `https://hooks.slack.com/…` (response_url), and
   * `https://api.slack.com/apps`.
   */
  fetch(request: Request): Promise<Response>;
  seed(workspaces: readonly Workspace[]): void;
  reset(): void;

  /** The Slack app's secrets, URLs, and event subscriptions. */
  app(): AppSettings;
  configure(changes: Partial<AppSettings>): AppSettings;
  /** Submits a decision on the consent page at `url`. Returns the URL that the browser is redirected to. */
  authorize(url: string, decision: Decision): string;
  /** Revokes the bot token, or a token of `user`. */
  revoke(team: string, user?: string): void;
  uninstall(team: string, order?: UninstallOrder): void;

  /** Clicks or chooses something as a person, and sends the signed request to the app. */
  click(input: Click | ViewClick): Promise<InteractionOutcome>;
  /** Types into an external select. */
  search(input: Search): Promise<InteractionOutcome>;
  /** Submits a form. `values`: by action ID or block ID. */
  submit(input: Submission): Promise<InteractionOutcome>;
  /** Closes a modal. */
  close(input: ViewClosing): Promise<InteractionOutcome>;
  /** Enters a slash command. */
  command(input: Command): Promise<InteractionOutcome>;
  /** Opens the app's home. Returns the current home tab. */
  home(input: HomeVisit): SlackView | undefined;
  /** Writes a message as a person. */
  say(input: { team: string; channel: string; user: string; text: string }): SlackMessage;
  /** Returns the person's view of Slack. */
  open(input: { team: string; user: string }): SlackScreen;
  /** Invites the bot to a channel. */
  invite(input: { team: string; channel: string; user: string }): void;
  /** Adds a person to a channel or removes them. Can also remove the bot. */
  join(input: { team: string; channel: string; user: string }): void;
  leave(input: { team: string; channel: string; user: string }): void;
  archive(input: { team: string; channel: string; archived: boolean }): void;
  disable(input: { team: string; disabled: boolean }): void;
  deactivate(input: Deactivation): void;
  setManager(input: ManagerChange): void;
  changeMember(team: string, user: string, change: Partial<Member>): void;

  /** All messages of a workspace with their edits, including deleted ones. */
  messages(team: string): SlackMessage[];
  workspaces(): ShownWorkspace[];
  /** The signed request of a click or command, for tests that modify, replay, or delay it. */
  requestOfClick(input: Click | ViewClick): SignedRequest;
  requestOfCommand(input: Command): SignedRequest;
  /** Signs any payload as an interaction. */
  sign(payload: Json): SignedRequest;

  /** Verifies the events URL with a challenge. Returns whether the app answered correctly. */
  verifyEventsUrl(): Promise<boolean>;
  /** Claims a due event delivery, if any, and returns a function that runs it. */
  takeEvent(): (() => Promise<void>) | undefined;
  /** An event counts until its delivery has ended. */
  nextEventAt(): number | undefined;
  /** Delivers all due events and returns how many there were. Also waits for deliveries that others have begun. */
  deliverEvents(): Promise<number>;
  /** Calls `listener` with all that the app sends to Slack from now on. */
  listen(listener: (received: ReceivedFromApp) => void): void;
  /** Number of calls by method. `response_url`: uses of response URLs. `ratelimited`: calls over the limit. */
  counts(): Record<string, number>;
};

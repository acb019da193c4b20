import { createHash } from 'node:crypto';
import type { SandboxClock } from '../clock';
import type { Documents } from '../documents';
import type { Workspace } from '../world/world';
import type { Channel, SlackMessage, SlackView } from './model';
import type { AppSettings, Code, OrganizationInstall, ResponseUrl, Trigger, UserGroup, WaitingEvent } from './records';

export type Member = Workspace['members'][number];
/** A member of this workspace, or of another one that shares a channel. */
export type SlackPerson = Member & { home: Workspace };

export type SlackStore = ReturnType<typeof createStore>;

export function createStore(documents: Documents, clock: SandboxClock) {
  const workspaces = documents.collection<Workspace>('slack-workspace');
  const revoked = documents.collection<{ at: number }>('slack-revoked-token');
  const channels = documents.collection<Channel>('slack-channel');
  const directMessages = documents.collection<{ id: string }>('slack-direct-message');
  const rates = documents.collection<{ since: number; calls: number }>('slack-rate');
  const counts = documents.collection<number>('slack-count');
  const views = documents.collection<SlackView>('slack-view');
  const triggers = documents.collection<Trigger>('slack-trigger');
  const responseUrls = documents.collection<ResponseUrl>('slack-response-url');
  const organizations = documents.collection<OrganizationInstall>('slack-organisation');
  const codes = documents.collection<Code>('slack-code');
  const events = documents.collection<WaitingEvent>('slack-event');
  const formerSecrets = documents.collection<{ until: number }>('slack-former-secret');
  const settings = documents.collection<Partial<AppSettings>>('slack-app');
  const userGroups = documents.collection<UserGroup>('slack-user-group');
  const messagesOf = (team: string) => documents.collection<SlackMessage>(`slack-message:${team}`);

  const nextId = (prefix: string) =>
    `${prefix}0${documents.next(`slack-${prefix}`).toString(36).toUpperCase().padStart(8, '0')}`;

  /** Returns a secret that looks random but is the same in every run. Real Slack secrets can't be guessed. */
  const nextSecret = () =>
    createHash('sha256')
      .update(`secret ${documents.next('slack-secret')}`)
      .digest('hex')
      .slice(0, 32);

  const nextHash = () => `${Math.floor(clock.now() / 1000)}.${documents.next('slack-hash')}`;

  function seed(workspace: Workspace): void {
    workspaces.put(workspace.teamId, workspace);
    for (const { id, name, members, private: hidden, archived = false } of workspace.channels) {
      const newest = channels.get(`${workspace.teamId}/${id}`)?.newest ?? 0;
      const isPrivate = hidden ?? id.startsWith('G');
      putChannel({
        id,
        team: workspace.teamId,
        kind: 'channel',
        name,
        isPrivate,
        isArchived: archived,
        members,
        newest,
      });
    }
  }

  const putChannel = (channel: Channel) => channels.put(`${channel.team}/${channel.id}`, channel);

  function reset(): void {
    for (const { teamId } of workspaces.all()) messagesOf(teamId).clear();
    const all = [
      ...[workspaces, organizations, revoked, channels, directMessages, rates, counts],
      ...[views, triggers, responseUrls, codes, events, settings, formerSecrets, userGroups],
    ];
    for (const collection of all) collection.clear();
  }

  /** Unique and increasing within a channel, even while the clock stands still. */
  function nextTs(channel: Channel): string {
    const current = channels.get(`${channel.team}/${channel.id}`) ?? channel;
    const newest = Math.max(clock.now() * 1000, current.newest + 1);
    putChannel({ ...current, newest });
    return `${Math.floor(newest / 1e6)}.${String(newest % 1e6).padStart(6, '0')}`;
  }

  function directMessage(workspace: Workspace, user: string): { channel: Channel; created: boolean } {
    const team = workspace.teamId;
    const known = channels.get(`${team}/${directMessages.get(`${team}/${user}`)?.id}`);
    if (known !== undefined) return { channel: known, created: false };

    const id = nextId('D');
    const members = [user, workspace.app.botUserId];
    const channel: Channel = { id, team, kind: 'dm', name: '', isPrivate: true, isArchived: false, members, newest: 0 };
    putChannel(channel);
    directMessages.put(`${team}/${user}`, { id });
    return { channel, created: true };
  }

  function person(workspace: Workspace, userId: string): SlackPerson | undefined {
    const member = workspace.members.find((each) => each.userId === userId);
    if (member !== undefined) return { ...member, home: workspace };

    const shared = channels.all().some(({ team, members }) => team === workspace.teamId && members.includes(userId));
    return shared ? findAnywhere(userId) : undefined;
  }

  function findAnywhere(userId: string): SlackPerson | undefined {
    for (const home of workspaces.all()) {
      const member = home.members.find((each) => each.userId === userId);
      if (member !== undefined) return { ...member, home };
    }
    return undefined;
  }

  return {
    workspaces,
    revoked,
    views,
    triggers,
    responseUrls,
    organizations,
    codes,
    events,
    settings,
    formerSecrets,
    userGroups,
    putChannel,
    rates,
    counts,
    nextId,
    nextSecret,
    nextHash,
    seed,
    reset,
    nextTs,
    directMessage,
    person,
    channels: (team: string) => channels.all().filter((channel) => channel.team === team),
    channel: (team: string, id: string) => channels.get(`${team}/${id}`),
    message: (team: string, channel: string, ts: string) => messagesOf(team).get(`${channel}/${ts}`),
    putMessage: (message: SlackMessage) => messagesOf(message.team).put(`${message.channel}/${message.ts}`, message),
    messages: (team: string) => messagesOf(team).all(),
    messagesIn: (team: string, channel: string) => messagesOf(team).where('channel', channel),
    allChannels: () => channels.all(),
    byToken: (token: string) => workspaces.all().find(({ app }) => app.installed !== false && app.token === token),
  };
}

/** Looks up the acting person, and throws if they couldn't act in Slack. */
export function actorOf(store: SlackStore, team: string, user: string): { workspace: Workspace; person: SlackPerson } {
  const workspace = store.workspaces.get(team);
  if (workspace === undefined) throw new Error(`no workspace ${team}`);
  const person = store.person(workspace, user);
  if (person === undefined || person.deactivated === true) throw new Error(`${user} is not an active user`);
  if (person.bot === true) throw new Error(`${user} is a bot`);
  return { workspace, person };
}

export function ownerOf(store: SlackStore, viewId: string, user: string) {
  const view: SlackView | undefined = store.views.get(viewId);
  if (view === undefined || view.user !== user) throw new Error(`${user} has no open view ${viewId}`);
  return { view, ...actorOf(store, view.team, user) };
}

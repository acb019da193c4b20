import type { Workspace } from '../world/world';
import type { App } from './app-settings';
import { commandsIn } from './commands';
import type { Channel, SlackMessage, SlackScreen } from './model';
import type { SlackStore } from './store';
import { homeOf } from './views';

export function canSee(user: string, channel: Channel, message: SlackMessage): boolean {
  const isAddressed = message.ephemeralTo === undefined || message.ephemeralTo === user;
  return channel.members.includes(user) && message.deletedAt === undefined && isAddressed;
}

/** Returns a person's view of Slack. Channels shared by other workspaces come last. */
export function openScreen(store: SlackStore, app: App, { team, user }: { team: string; user: string }): SlackScreen {
  const workspace = store.workspaces.get(team);
  if (workspace === undefined) throw new Error(`no workspace ${team}`);
  const person = store.person(workspace, user);
  if (person === undefined) throw new Error(`workspace ${team} has no user ${user}`);

  const messagesIn = (channel: Channel) =>
    store
      .messagesIn(channel.team, channel.id)
      .filter((message) => canSee(user, channel, message))
      .sort((one, other) => Number(one.ts) - Number(other.ts));
  const isShared = (channel: Channel) => channel.team !== team && person.home.teamId === team;
  const channels = store.allChannels().filter(({ members }) => members.includes(user));
  const visible = [...channels.filter((each) => each.team === team), ...channels.filter(isShared)];
  const home = homeOf(store, team, user);
  return {
    team: { id: team, name: workspace.name },
    user: { id: user, name: person.name },
    // Few callers need the names, and a large workspace has many.
    get names() {
      return namesIn(store, workspace, visible);
    },
    conversations: visible.map((channel) => {
      const { id, name, kind, isPrivate, isArchived } = channel;
      return { id, team: channel.team, name, kind, isPrivate, isArchived, messages: messagesIn(channel) };
    }),
    views: store.views.all().filter((view) => view.type === 'modal' && view.team === team && view.user === user),
    home,
    commands: commandsIn(app, store, team),
    hasApp: workspace.app.installed !== false,
  };
}

/** Names of the workspace's own people, and of people from other workspaces who share a channel. */
function namesIn(store: SlackStore, { teamId, app }: Workspace, visible: readonly Channel[]): Record<string, string> {
  const sharedWith = new Set(visible.flatMap(({ members }) => members));
  const people = store.workspaces
    .all()
    .flatMap((each) => each.members.filter(({ userId }) => each.teamId === teamId || sharedWith.has(userId)));
  return Object.fromEntries([...people.map(({ userId, name }) => [userId, name]), [app.botUserId, 'Baton']]);
}

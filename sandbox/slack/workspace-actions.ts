import type { Events } from './events';
import { toApiUser } from './people';
import { actorOf, type Member, type SlackStore } from './store';

type Deps = { store: SlackStore; events: Events };

export type ManagerChange = { team: string; user: string; manager: string | null; editable?: boolean };
export type Deactivation = { team: string; user: string; deactivated: boolean };

/** Changes that people make to their workspace. */
export function createWorkspaceActions({ store, events }: Deps) {
  function workspaceOf(team: string) {
    const workspace = store.workspaces.get(team);
    if (workspace === undefined) throw new Error(`no workspace ${team}`);
    return workspace;
  }

  function changeMember(team: string, user: string, change: Partial<Member>): void {
    const workspace = workspaceOf(team);
    if (!workspace.members.some(({ userId }) => userId === user))
      throw new Error(`workspace ${team} has no user ${user}`);
    const members = workspace.members.map((member) => (member.userId === user ? { ...member, ...change } : member));
    store.workspaces.put(team, { ...workspace, members });
  }

  function channelOf(team: string, id: string) {
    const channel = store.channel(team, id);
    if (channel === undefined || channel.kind !== 'channel') throw new Error(`no channel ${id} in ${team}`);
    return channel;
  }

  return {
    /** Invites the bot to the channel. */
    invite({ team, channel: id, user }: { team: string; channel: string; user: string }): void {
      const { workspace } = actorOf(store, team, user);
      const channel = channelOf(team, id);
      const bot = workspace.app.botUserId;
      if (!channel.members.includes(user)) throw new Error(`${user} is not in a channel ${id}`);
      if (channel.isArchived) throw new Error(`${id} is archived`);
      if (workspace.app.installed === false) throw new Error(`the app is not installed in ${team}`);
      if (!channel.members.includes(bot)) store.putChannel({ ...channel, members: [...channel.members, bot] });
    },
    /** Adds a person to a channel. A person from another workspace makes it a shared channel. */
    join({ team, channel: id, user }: { team: string; channel: string; user: string }): void {
      const channel = channelOf(team, id);
      if (channel.members.includes(user)) return;
      store.putChannel({ ...channel, members: [...channel.members, user] });
      const home = store.workspaces.all().find(({ members }) => members.some(({ userId }) => userId === user));
      const isConnected = home?.members.some(({ userId }) => channel.members.includes(userId)) ?? true;
      if (home === undefined || home.teamId === team || isConnected) return;
      events.emit(workspaceOf(team), { type: 'channel_shared', connected_team_id: home.teamId, channel: id });
    },
    /** Removes a person or the bot from a channel. */
    leave({ team, channel: id, user }: { team: string; channel: string; user: string }): void {
      const channel = channelOf(team, id);
      store.putChannel({ ...channel, members: channel.members.filter((each) => each !== user) });
    },
    archive({ team, channel, archived }: { team: string; channel: string; archived: boolean }): void {
      store.putChannel({ ...channelOf(team, channel), isArchived: archived });
    },
    /** Disables or reenables the workspace. */
    disable({ team, disabled }: { team: string; disabled: boolean }): void {
      store.workspaces.put(team, { ...workspaceOf(team), disabled });
    },
    /** Fills in a person's profile field “Manager”. `editable` applies to all members. */
    setManager({ team, user, manager, editable }: ManagerChange): void {
      changeMember(team, user, { manager: manager ?? undefined });
      store.workspaces.put(team, { ...workspaceOf(team), isManagerEditable: editable });
    },

    changeMember,

    /** Deactivates or reactivates an account. */
    deactivate({ team, user, deactivated }: Deactivation): void {
      const workspace = workspaceOf(team);
      const found = workspace.members.find(({ userId }) => userId === user);
      if (found === undefined) throw new Error(`workspace ${team} has no user ${user}`);
      const changed = { ...found, deactivated };
      const members = workspace.members.map((member) => (member.userId === user ? changed : member));
      store.workspaces.put(team, { ...workspace, members });

      const { scopes } = workspace.app;
      if (!scopes.includes('users:read')) return;
      const person = toApiUser({ ...changed, home: workspace }, scopes.includes('users:read.email'));
      events.emit(workspace, { type: 'user_change', user: person });
    },
  };
}

import type { SlackUserId } from '../../base/shared/brand';
import type { SlackClient } from '../../clients/slack/client';
import type { ChannelMessage } from '../core/model';
import { type Connection, type Connections, createClientLoader } from './connections';

/** Enough pages for 1,000 members. */
const MAX_PAGES = 5;

/**
 * Returns a channel's members, reading pages until all `users` are found. A user who isn't found is treated as a
 * non-member.
 */
export function createMembership(deps: {
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'listChannelMembers'>;
}) {
  const loadClient = createClientLoader(deps);

  return async function fetchChannelMembers(
    { team, channel }: ChannelMessage,
    users: readonly SlackUserId[],
  ): Promise<ReadonlySet<SlackUserId>> {
    const client = await loadClient(team);
    const seen = new Set<SlackUserId>();
    let cursor: string | undefined;
    for (let page = 1; page <= MAX_PAGES; page += 1) {
      const { items, cursor: next } = await client.listChannelMembers(channel.id, cursor);
      for (const each of items) seen.add(each);
      if (next === undefined || users.every((each) => seen.has(each))) break;
      cursor = next;
    }
    return seen;
  };
}

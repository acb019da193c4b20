import * as z from 'zod/mini';
import { APP_NAME } from '../../base/app-names';
import { createCache } from '../../base/ledger/cache';
import type { Clock, Store } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { PermanentError } from '../../base/shared/errors';
import { nameKey } from '../../base/shared/names';
import type { SlackClient } from '../../clients/slack/client';
import { remedyFor } from '../../clients/slack/remedies';
import type { SlackChannel } from '../../clients/slack/shapes';
import type { Connection } from './model';

const channel = z.object({
  id: z.string(),
  name: z.string(),
  kind: z.enum(['public', 'private']),
  /** Set if the channel has members from other companies. */
  isShared: z.optional(z.literal(true)),
});
type FoundChannel = Readonly<z.output<typeof channel>>;

/** `joins` is true if Baton is not a member yet but can join. */
export type ChannelVerdict =
  | { readonly ok: true; readonly channel: FoundChannel; readonly joins: boolean }
  | { readonly ok: false; readonly problem: string; readonly remedy: string };

type Client = Pick<SlackClient, 'fetchChannel' | 'joinChannel'>;

/** Checks whether Baton can post in a channel. */
export async function checkChannel(client: Client, id: string): Promise<ChannelVerdict> {
  const found = await client.fetchChannel(id);
  if (found === undefined) return unusable('The channel does not exist, or it is private.', 'channel_not_found');
  if (found.archived) return unusable('The channel is archived.', 'is_archived');
  const [details] = toFoundChannel(found);
  if (details === undefined) return unusable('This is not a channel.', 'not_in_channel');
  if (!found.member && details.kind === 'private')
    return unusable('Baton is not in this private channel.', 'no_permission');
  return { ok: true, channel: details, joins: !found.member };
}

/** Checks the channel, and joins it if it is public. */
export async function checkAndJoinChannel(client: Client, id: string): Promise<ChannelVerdict> {
  const checked = await checkChannel(client, id);
  if (!checked.ok || !checked.joins) return checked;
  try {
    await client.joinChannel(id);
    return { ...checked, joins: false };
  } catch (error) {
    if (error instanceof PermanentError) return unusable(`Slack does not let Baton in (${error.code}).`, error.code);
    throw error;
  }
}

const unusable = (problem: string, code: string): ChannelVerdict => ({
  ok: false,
  problem,
  remedy: remedyFor(code) ?? `Invite ${APP_NAME} with /invite in the channel, or choose another channel.`,
});

function toFoundChannel({ id, name, kind, shared }: SlackChannel): readonly FoundChannel[] {
  if (name === undefined || kind === 'direct') return [];
  return [{ id, name, kind, isShared: shared ? true : undefined }];
}

/**
 * Whether the channel is shared with other companies and an administrator has yet to confirm its use. Before the
 * workspace's first channel check, `confirmedChannels` is undefined and nothing needs confirming.
 */
export const isUnconfirmed = (
  { confirmedChannels }: Pick<Connection, 'confirmedChannels'>,
  { id, isShared }: Pick<FoundChannel, 'id' | 'isShared'>,
): boolean => isShared === true && confirmedChannels !== undefined && !confirmedChannels.some((each) => each.id === id);

export const sharedText = (name: string): string =>
  `People from other companies are in #${name}. They can read the titles of work items and pages there.`;

const MAX_FOUND = 20;
/** Slack allows about twenty pages a minute. */
const MAX_PAGES = 10;
const CACHED_MS = 5 * 60_000;
const cachedPage = z.object({ channels: z.array(channel), isLast: z.boolean() });

type Page = { readonly channels: readonly FoundChannel[]; readonly isLast: boolean };
type Workspace = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  client: Pick<SlackClient, 'fetchChannel' | 'listChannels'>;
  team: SlackTeamId;
};

/**
 * Finds the channels of one workspace by name; names that begin with `text` come first. Other channels are found by id
 * or link. `complete` is false when there are more channels than could be read or shown.
 */
export async function searchChannels(
  workspace: Workspace,
  text: string,
): Promise<{ readonly channels: readonly FoundChannel[]; readonly complete: boolean }> {
  const id = CHANNEL_ID.exec(text.trim())?.[1];
  const byId = id === undefined ? undefined : await workspace.client.fetchChannel(id);
  if (byId !== undefined) return { channels: toFoundChannel(byId), complete: true };
  const pages = (await loadCachedPages(workspace)) ?? (await fetchAndCachePages(workspace));
  const wanted = nameKey(text).replace(/^#/, '');
  const channels = pages.flatMap((page) => page.channels);
  const prefixMatches = channels.filter(({ name }) => name.startsWith(wanted));
  const otherMatches = channels.filter(({ name }) => !name.startsWith(wanted) && name.includes(wanted));
  const found = [...prefixMatches.sort(byName), ...otherMatches.sort(byName)];
  const complete = pages.at(-1)?.isLast === true && found.length <= MAX_FOUND;
  return { channels: found.slice(0, MAX_FOUND), complete };
}

/** Matches a channel ID, alone or in a link. A channel name never matches, because names are lowercase. */
const CHANNEL_ID = /^(?:https:\/\/\S+\/)?([CG][A-Z0-9]{7,29})(?:[/?#]\S*)?$/;
const byName = (a: FoundChannel, b: FoundChannel) => (a.name < b.name ? -1 : 1);
const keysOf = (team: SlackTeamId) => Array.from({ length: MAX_PAGES }, (_, page) => `slack-channels:${team}:${page}`);

/** Pages from Slack are cached for a few minutes, so that each keystroke doesn't load them again. */
const cacheOf = (workspace: Workspace) => createCache<Page>(workspace, cachedPage, CACHED_MS);

async function loadCachedPages(workspace: Workspace): Promise<readonly Page[] | undefined> {
  const pages: Page[] = [];
  for (const page of await cacheOf(workspace).get(keysOf(workspace.team))) {
    if (page === undefined) return undefined;
    pages.push(page);
    if (page.isLast) break;
  }
  return pages;
}

async function fetchAndCachePages(workspace: Workspace): Promise<readonly Page[]> {
  const { client, team } = workspace;
  const pages: Page[] = [];
  let cursor: string | undefined;
  do {
    const { items, cursor: next } = await client.listChannels(cursor);
    pages.push({ channels: items.flatMap(toFoundChannel), isLast: next === undefined });
    cursor = next;
  } while (cursor !== undefined && pages.length < MAX_PAGES);
  await cacheOf(workspace).put(pages.map((page, index) => [keysOf(team)[index] ?? '', page]));
  return pages;
}

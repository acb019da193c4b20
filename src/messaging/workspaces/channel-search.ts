import * as z from 'zod/mini';
import type { Clock, Store } from '../../base/ports';
import { createCache } from '../../base/runtime/cache';
import type { SlackTeamId } from '../../base/shared/brand';
import { unlessTransient } from '../../base/shared/errors';
import { textKey } from '../../base/shared/names';
import type { SlackClient } from '../../clients/slack/client';
import { type FoundChannel, foundChannelSchema, toFoundChannel } from './channels';

const MAX_FOUND = 20;
/** Slack allows about twenty pages a minute. */
const MAX_PAGES = 10;
const CACHED_MS = 5 * 60_000;
/** Less time than an invitation takes, and enough to stay within Slack's twenty calls a minute. */
const OWN_CACHED_MS = 3_000;
const cachedPage = z.object({ channels: z.array(foundChannelSchema), isLast: z.boolean() });

type Page = { readonly channels: readonly FoundChannel[]; readonly isLast: boolean };
type Workspace = {
  store: Pick<Store, 'getMany' | 'setMany'>;
  clock: Clock;
  client: Pick<SlackClient, 'fetchChannel' | 'listChannels' | 'listOwnChannels'>;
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
  const cachedPages = await loadCachedPages(workspace);
  const pages = cachedPages ?? (await fetchAndCachePages(workspace));
  const wanted = textKey(text).replace(/^#/, '');
  const listed = pages.flatMap((page) => page.channels);
  // Baton may have been invited to the channel since the list was cached.
  const mayBeNew = cachedPages !== undefined && !listed.some(({ name }) => textKey(name) === wanted);
  const own = mayBeNew ? await fetchOwnChannels(workspace) : [];
  const channels = [...new Map([...listed, ...own].map((channel) => [channel.id, channel])).values()];
  const matches = channels.filter(({ name }) => textKey(name).includes(wanted));
  const prefixMatches = matches.filter(({ name }) => textKey(name).startsWith(wanted));
  const otherMatches = matches.filter(({ name }) => !textKey(name).startsWith(wanted));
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

/** Returns none while Slack is busy, because the cached list answers most searches. */
async function fetchOwnChannels(workspace: Workspace): Promise<readonly FoundChannel[]> {
  async function fetchPage(): Promise<Page> {
    const { items, cursor } = await workspace.client.listOwnChannels();
    return { channels: items.flatMap(toFoundChannel), isLast: cursor === undefined };
  }
  const key = `slack-channels:${workspace.team}:own`;
  const page = await unlessTransient(cacheOf(workspace).getOrLoad(key, fetchPage, OWN_CACHED_MS));
  return page?.channels ?? [];
}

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

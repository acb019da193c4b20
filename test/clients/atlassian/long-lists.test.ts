import { describe, expect, it } from 'vitest';
import { withLongLists } from '../../support/long-lists';

type Read = (clients: ReturnType<typeof withLongLists>) => Promise<unknown>;

describe.each<[string, string, number, Read]>([
  ['the people in a restriction', 'restriction', 500, ({ confluence }) => confluence.fetchViewRestrictions('1')],
  ['the ancestors of a page', 'ancestors', 50, ({ confluence }) => confluence.fetchViewRestrictions('1')],
  ['the labels of a page', 'labels', 5_000, ({ confluence }) => confluence.fetchPageAsApp('1')],
  ['resolutions', 'search', 1_000, ({ jira }) => jira.fetchFieldValues('resolution', 'en-US')],
])('%s', (_what, list, limit, read) => {
  it('are read up to the limit', async () => {
    await expect(read(withLongLists({ [list]: limit }))).resolves.toBeDefined();
  });

  it('are never returned in part', async () => {
    await expect(read(withLongLists({ [list]: limit + 1 }))).rejects.toMatchObject({ code: 'list-too-long' });
  });
});

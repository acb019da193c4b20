import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { exportAll } from '../../../bench/stock';
import type { ListedSpace } from '../../../src/app/contract';
import { allApprovals, countsOf, hideFromOthers, openFilledSite, subjectAt } from '../../support/filled-site';
import { POLICIES } from '../../support/filled-space';
import { accepted, PEOPLE, type Story } from '../../support/story';

const SIZE = 600;
let story: Story;
beforeAll(async () => {
  story = await openFilledSite({ approvals: SIZE, subjects: SIZE, shape: (_, { pending }) => pending });
}, 60_000);
afterAll(() => story.sandbox.close());

it('reads only the first rows of a long export', async () => {
  const { rows, points } = await exportAll(story, 'cleo');

  expect(rows).toHaveLength(SIZE + 1);
  expect(points).toBeLessThan(115);
});

describe.each(['own', 'inConfluence'] as const)('a call from %s', (from) => {
  it('exports restricted subjects only for a person who can open them', async () => {
    const hidden = [200, 201, 333, 598].map(subjectAt);
    for (const subject of hidden) hideFromOthers(story, subject);

    const [all, some] = [await exportAll(story, 'ada', from), await exportAll(story, 'cleo', from)];

    const shown = new Set(some.rows.map(({ subject }) => subject.id));
    expect(all.rows.map(({ subject }) => subject.id).filter((id) => !shown.has(id))).toEqual(
      hidden.map(({ id }) => id),
    );
  });

  it('neither exports nor offers a hidden space', async () => {
    story.sandbox.jira.hideProject('WARE', [PEOPLE.dev.accountId]);
    onTestFinished(() => story.sandbox.jira.hideProject('WARE', []));

    const { rows } = await exportAll(story, 'dev', from);

    expect(new Set(rows.map(({ space }) => space))).toEqual(new Set(['confluence:POL', 'jira:SHOP']));
    expect(accepted(await story[from]('all/spaces', 'dev', { search: 'ware' }))).toEqual([]);
  });

  it.each([
    ['', ['confluence:ENG', 'confluence:POL', 'jira:SHOP', 'jira:WARE']],
    ['wareh', ['jira:WARE']],
    [' Poli ', ['confluence:POL']],
    ['"*', []],
  ])('finds the spaces for "%s"', async (search, refs) => {
    const found = accepted(await story[from]<readonly ListedSpace[]>('all/spaces', 'ada', { search }));

    expect(found.map(({ ref }) => ref).sort()).toEqual(refs);
  });
});

it('counts the pages of an archived space', async () => {
  story.sandbox.confluence.archiveSpace(POLICIES);

  expect(countsOf(await allApprovals(story, { space: 'confluence:POL' })).open).toBe('100+');
});

it.each([
  ['notifications/search', { cursor: 'made-up' }],
  ['notifications/search', { cursor: 'made-up', result: 'failed' }],
  ['notifications/search', { cursor: 'made-up', subject: 'SHOP-1' }],
  ['settings/history', { cursor: 'made-up' }],
  ['audit/exports', { cursor: 'made-up' }],
  ['approvals/stuck', { cursor: 'made-up' }],
  ['replacement/find', { person: PEOPLE.ben.accountId, cursors: { approval: 'x' } }],
] as const)('says that the list is out of date if %s gets %o', async (name, input) => {
  expect(await story.admin(name, input)).toEqual({ ok: false, error: 'This list is out of date. Reload the page.' });
});

it('batches the calls of the settings, and leaves out those that fail or belong elsewhere', async () => {
  const calls = [
    { name: 'retention/get' },
    { name: 'approvals/stuck', input: { cursor: 'made-up' } },
    { name: 'all/definitions' },
    { name: 'constructor' },
  ];

  expect(accepted(await story.admin('health/batch', { calls }))).toEqual([
    await story.admin('retention/get'),
    null,
    null,
    null,
  ]);
});

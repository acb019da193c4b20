import { afterEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { ENGINEERING } from '../../../sandbox/world/pages';
import { DAY_MS } from '../../../src/base/shared/durations';
import { entriesOf } from '../../support/audit-export';
import { watchHours } from '../../support/bulk-change';
import { revokeMailKey, whileRefused } from '../../support/failed-messages';
import { type Handbook, OWNER_STEP, openHandbook, pageIdAt } from '../../support/handbook';
import { inConfluenceSpace } from '../../support/space-admins';
import { accepted, PEOPLE, type Place, step } from '../../support/story';

const [ADA, BEN, CLEO, DEV] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId, PEOPLE.dev.accountId];
const page = (index: number): Place => ({ kind: 'page', id: pageIdAt(index) });
const label = (name: string) => ({ op: 'is', fact: 'label', values: [name] });
const LABELED = { startWhen: { op: 'all', of: [label('policy'), { op: 'not', of: label('draft') }] } };
const FINISHED = expect.stringContaining('Finished starting approvals in Policies');
const STOPPED = expect.stringContaining('Stopped starting approvals in Policies');

let book: Handbook;
afterEach(() => book.sandbox.close());

const previewed = async (): Promise<string[]> => (await book.preview()).pages.map(({ id }) => id).sort();
const audited = async (): Promise<string[]> =>
  (await entriesOf(book, { from: book.sandbox.clock.now() - 7 * DAY_MS, to: book.sandbox.clock.now() + 1 }))
    .map((each) => JSON.stringify(each))
    .filter((each) => each.includes('existing pages'));

it('starts a portion at that hour on each weekday, sends one list for each, and tells the admin only at the end', async () => {
  // A Friday. Berlin's clocks go back on the Sunday.
  book = await openHandbook(16, { startAt: Date.UTC(2026, 9, 23, 9, 20) });
  expect(await book.progress()).toBeNull();
  await book.begin(12, { timeZone: 'Europe/Berlin', ids: [...book.ids, pageIdAt(0)] });
  await book.settle(2);

  const counts = { definitionId: book.definitionId, total: 16, skipped: 0 };
  expect(await book.progress()).toEqual({
    ...counts,
    state: 'running',
    started: 12,
    nextAt: Date.UTC(2026, 9, 26, 10),
  });
  expect(book.headlines('ben')).toEqual([expect.stringContaining('12 approvals need your decision')]);
  expect(await book.approval('cleo', page(0))).toMatchObject({ automatic: true, requester: CLEO });
  accepted(await book.decide('ben', 'approve', { place: page(0) }));
  for (let day = 0; day < 3; day += 1) await book.nextDay();
  expect(book.startedPages()).toHaveLength(12);
  expect(book.messages('cleo')).toEqual([]);

  await book.hours(1);
  await book.settle(2);
  await book.nextDay();
  expect(await book.progress()).toEqual({ ...counts, state: 'done', started: 16 });
  expect(book.startedPages()).toEqual(book.ids);
  expect(book.headlines('ben').slice(1)).toEqual([expect.stringContaining('4 approvals need your decision')]);
  expect(book.headlines('cleo')).toEqual([FINISHED]);
  expect(await audited()).toEqual([
    expect.stringContaining('Started: “Handbook” on 16 pages, 12 each weekday'),
    expect.stringContaining('Finished: Baton started “Handbook” on 16 of 16 pages'),
  ]);
});

it('asks for the renewals of a portion in one list', async () => {
  book = await openHandbook(4, {}, { terms: { validity: { days: 2, renewDaysBefore: 1 } } });
  await book.begin(4);
  await book.settle(2);
  for (const index of book.ids.keys()) await book.decide('ben', 'approve', { place: page(index) });
  await book.nextDay();
  await book.settle(10);
  expect(book.headlines('ben')).toEqual(['Nothing left to decide', '4 approvals need your decision']);
});

it('tells the admin of a rejection', async () => {
  book = await openHandbook(2);
  await book.begin(1);
  accepted(await book.decide('ben', 'reject', { place: page(0), comment: 'Out of date.' }));

  expect(book.headlines('cleo')).toEqual([expect.stringContaining('Rejected')]);
});

it('previews 250 pages a call, with their owners', async () => {
  book = await openHandbook(251);
  await book.editPage(pageIdAt(0), ADA, { owner: DEV });
  const { pages, cursor } = await book.preview();

  expect(pages).toHaveLength(250);
  expect(await book.preview({ cursor })).toEqual({ pages: [expect.anything()], forecasts: [expect.anything()] });
  expect([...pages, ...(await book.preview({ cursor })).pages]).toContainEqual({
    id: pageIdAt(0),
    title: 'Policy 1',
    url: `/wiki/spaces/POL/pages/${pageIdAt(0)}`,
    owner: DEV,
  });
  expect(await book.ask('preview', { definitionId: book.definitionId, cursor: 'x' })).toMatchObject({ ok: false });
});

describe('the preview’s forecast', () => {
  const ownedBy = (owner: string) => () => book.editPage(pageIdAt(0), ADA, { owner });
  const withoutRequester = { ...OWNER_STEP, exclude: ['requester'] };

  it.each([
    { when: 'the requester owns the page', steps: [withoutRequester], act: ownedBy(CLEO), says: 'You’re the owner' },
    {
      when: 'the owner is deactivated',
      steps: [OWNER_STEP],
      act: () => ownedBy(DEV)().then(() => book.sandbox.jira.setActive(DEV, false)),
      says: 'The owner is deactivated',
    },
    {
      when: 'the approver made the last edit',
      steps: [step(['ada'], { exclude: ['last-editor'] })],
      act: () => book.editPage(pageIdAt(0), ADA, { text: 'Changed.' }),
      says: 'made the last edit',
    },
    {
      when: 'a later step has nobody to ask',
      steps: [step(['dev'], { name: 'First' }), withoutRequester],
      act: ownedBy(CLEO),
      says: 'You’re the owner',
    },
    {
      when: 'no step applies',
      steps: [{ ...OWNER_STEP, when: label('policy') }],
      act: () => book.unlabelPage(pageIdAt(0), ADA, 'policy'),
      says: 'None of the definition’s steps',
    },
  ])('names the problem, and whom a start asks on the other pages, if $when', async ({ steps, act, says }) => {
    book = await openHandbook(2, {}, { steps });
    await act();
    const { forecasts } = await book.preview();
    const [ready, ...others] = forecasts.filter(({ problem }) => problem === undefined);

    expect(forecasts.filter(({ problem }) => problem)).toMatchObject([
      { ids: [pageIdAt(0)], problem: expect.stringContaining(says) },
    ]);
    expect([ready?.ids, others]).toEqual([[pageIdAt(1)], []]);
    await book.begin(2, { ids: ready?.ids });
    const [first] = (await book.approval('cleo', page(1))).steps;
    expect(first?.approvers.map(({ id }) => id)).toEqual(ready?.approvers);
  });
});

it('leaves out pages that don’t qualify, in the preview and on their turn', async () => {
  book = await openHandbook(13, {}, { ...LABELED, terms: { undoMinutes: 5, changes: { onChange: 'mark' } } });
  const { confluence } = book.sandbox;
  for (const index of [0, 1, 2, 3, 4, 5]) await book.start('Handbook', { place: page(index) });
  await book.cancel('ada', page(0));
  for (const index of [1, 2]) await book.decide('ben', 'approve', { place: page(index) });
  await book.decide('ben', 'reject', { place: page(3), comment: 'No.' });
  await book.settle(11);
  await book.editPage(pageIdAt(1), ADA, { text: 'Changed.' });
  await book.decide('ben', 'approve', { place: page(4) });
  confluence.restrict(pageIdAt(6), { users: [BEN, APP_ACCOUNT.accountId] }, BEN);
  confluence.move(pageIdAt(7), ENGINEERING, ADA);
  confluence.trash(pageIdAt(8), ADA);
  confluence.archive(pageIdAt(9), true, ADA);
  await book.unlabelPage(pageIdAt(10), ADA, 'policy');
  await book.labelPage(pageIdAt(11), ADA, 'draft');
  await book.start('Release approval', { place: page(12) });
  const [before, qualifying] = [book.startedPages(), [0, 1, 12].map(pageIdAt)];

  expect(await previewed()).toEqual(qualifying);
  await book.begin(50, { ids: [...book.ids, '999'] });
  expect(await book.progress()).toMatchObject({ state: 'done', started: 3, skipped: 11 });
  expect(book.startedPages()).toEqual([...before, ...qualifying].sort());
  expect((await book.progress())?.unstarted).toEqual([
    { reason: 'Deleted, moved, or restricted', count: 4, ids: [...[6, 7, 8].map(pageIdAt), '999'] },
    { reason: 'Archived', count: 1, ids: [pageIdAt(9)] },
    { reason: 'The start condition isn’t met', count: 2, ids: [10, 11].map(pageIdAt) },
    { reason: 'Already open, approved, or rejected', count: 4, ids: [2, 3, 4, 5].map(pageIdAt) },
  ]);
  expect(JSON.stringify(book.messages('cleo'))).toContain('2 pages: The start condition isn’t met.');
});

it.each(['cleo', 'ada'] as const)(
  'skips a page that the admin can’t open, with a space’s definition by %s',
  async (owner) => {
    book = await openHandbook(2);
    const definition = { name: 'Own', steps: [OWNER_STEP] };
    const { id } = accepted(await inConfluenceSpace(book)<{ id: string }>('save', { definition }, owner));
    book.sandbox.confluence.restrict(pageIdAt(0), { users: [ADA, BEN, APP_ACCOUNT.accountId] }, BEN);
    await book.begin(2, { definitionId: id });

    expect(book.startedPages()).toEqual([pageIdAt(1)]);
    expect((await book.progress())?.unstarted).toMatchObject([{ reason: 'Deleted, moved, or restricted' }]);
  },
);

it('refuses bad input, a second run, and everyone but the space’s admins', async () => {
  book = await openHandbook(2);
  const valid = { definitionId: book.definitionId, ids: book.ids, perDay: 1 };
  const unusable = [
    'def-direct',
    'existing-40001',
    await book.define('Chosen', [step([], { asks: { type: 'chosen' } })]),
    await book.define('Elsewhere', [step(['ben'])], { scope: { type: 'chosen', spaces: ['SHOP'] } }),
  ];
  await book.begin(1);
  const bad = {
    perDay: [0, 51, 1.5, '5'],
    ids: [[], ['a/b'], Array.from({ length: 2_001 }, (_, n) => pageIdAt(n))],
    timeZone: ['Mars/Olympus'],
    definitionId: unusable,
  };

  for (const [field, values] of Object.entries(bad)) {
    for (const value of values)
      expect(await book.ask('start', { ...valid, [field]: value })).toMatchObject({
        field: expect.stringContaining(field),
      });
  }
  for (const definitionId of unusable)
    expect(await book.ask('preview', { definitionId })).toMatchObject({ field: 'definitionId' });
  expect(await book.ask('start', valid, 'ada')).toMatchObject({ error: expect.stringContaining('already') });
  for (const name of ['preview', 'start', 'progress', 'stop']) {
    expect(await book.ask(name, valid, 'ben')).toMatchObject({ field: 'admin' });
    expect(await book.onItem(`existing/${name}`, 'ada', valid)).toMatchObject({ ok: false });
  }
  expect(await book.progress()).toMatchObject({ state: 'running', started: 1 });
});

describe('the end of a run', () => {
  it.each([
    ['done', 2],
    ['stopped', 1],
  ])(
    'answers a repeated start with the run that is %s, and starts another only for a new click',
    async (state, perDay) => {
      book = await openHandbook(2);
      const start = { definitionId: book.definitionId, ids: book.ids, perDay, requestId: 'first-click' };
      await book.begin(perDay, start);
      accepted(await book.ask('stop'));
      await book.sandbox.drain();

      expect(accepted(await book.ask('start', start))).toMatchObject({ state, started: perDay });
      await book.nextDay();
      expect(book.startedPages()).toHaveLength(perDay);
      expect(await audited()).toHaveLength(2);
      expect(accepted(await book.ask('start', { ...start, requestId: 'second-click' }))).toMatchObject({
        state: 'running',
      });
    },
  );

  it('cancels nothing at Stop, and leaves the rest to a new run', async () => {
    book = await openHandbook(3);
    expect(accepted(await book.ask('stop'))).toBeNull();
    await book.begin(1);
    for (const by of ['ada', 'cleo'] as const)
      expect(accepted(await book.ask('stop', {}, by))).toMatchObject({ state: 'stopped', started: 1, total: 3 });
    await book.nextDay();

    expect(await previewed()).toEqual(book.ids.slice(1));
    expect(await audited()).toEqual([expect.anything(), expect.anything()]);
    await book.begin(3);
    expect(book.startedPages()).toEqual(book.ids);
    expect(book.headlines('cleo')).toEqual([STOPPED, FINISHED]);
  });

  async function saveHandbook(changes: object): Promise<void> {
    const definition = { name: 'Handbook', steps: [OWNER_STEP], ...changes };
    accepted(await book.admin('definitions/save', { id: book.definitionId, definition }));
  }

  const causes = [
    {
      cause: 'The definition was archived',
      told: [STOPPED],
      act: async () => accepted(await book.admin('definitions/archive', { id: book.definitionId, archived: true })),
    },
    {
      cause: 'The definition is no longer available in this space',
      told: [STOPPED],
      act: () => saveHandbook({ scope: { type: 'chosen', spaces: ['SHOP'] } }),
    },
    {
      cause: 'The definition now needs a requester',
      told: [STOPPED],
      act: () => saveHandbook({ steps: [step([], { asks: { type: 'chosen' } })] }),
    },
    { cause: 'The space was archived', told: [STOPPED], act: async () => book.sandbox.confluence.archiveSpace('POL') },
    {
      cause: 'The admin who started the approvals was deactivated',
      told: [],
      act: async () => book.sandbox.jira.setActive(CLEO, false),
    },
  ];

  it.each(causes)('comes before the next portion, and says $cause', async ({ cause, act, told }) => {
    book = await openHandbook(2);
    await book.begin(1);
    await act();
    await book.nextDay();

    expect(book.startedPages()).toHaveLength(1);
    expect(book.headlines('cleo')).toEqual(told);
    expect(JSON.stringify(book.messages(told.length > 0 ? 'cleo' : 'ada'))).toContain(cause);
    expect((await audited()).at(-1)).toMatch(new RegExp(`Stopped.*${cause}`));
  });

  it.each(causes)('shows at once, with the remaining pages, that $cause', async ({ cause, act }) => {
    book = await openHandbook(2);
    await book.begin(1);
    await act();

    expect(await book.progress('ada')).toMatchObject({
      state: 'stopped',
      cause: expect.stringContaining(cause),
      unstarted: [{ reason: 'Still waiting at the stop', ids: [pageIdAt(1)] }],
    });
  });

  it('is told later if neither Slack nor email takes the message', async () => {
    book = await openHandbook(1);
    book.sandbox.faults.add(['slack:*', 'egress:*', 'mail:*'].map((at) => ({ at, kind: 'rate-limited', times: 100 })));
    await book.begin(1, { ids: ['999'] });
    book.sandbox.faults.clear();
    await book.hours(3);

    expect(book.headlines('cleo')).toEqual([FINISHED]);
  });

  it('is told to the definition’s owner if the admin is deactivated', async () => {
    book = await openHandbook(2);
    await book.begin(1);
    book.sandbox.jira.setActive(CLEO, false);
    await book.nextDay();

    expect(book.headlines('ada')).toEqual([STOPPED]);
  });

  it('shows as failed in History, and can be resent until the next run starts', async () => {
    book = await openHandbook(1);
    await revokeMailKey(book);
    for (const _run of [1, 2]) await whileRefused(book, () => book.begin(1, { ids: ['999'] }));
    const failed = await book.history('dead');
    const row = { label: 'Finished starting approvals', subject: 'Handbook', recipient: CLEO };
    expect(failed).toMatchObject([row, row]);

    const keys = failed.map(({ key }) => key);
    expect(accepted(await book.admin('notifications/replay', { keys }))).toEqual({ queued: 1 });
    await book.hours(2);

    expect(book.headlines('cleo')).toEqual([FINISHED]);
  });

  it('leaves no trace of an admin whose account is erased', async () => {
    book = await openHandbook(9);
    await book.begin(1);
    book.sandbox.closeAccount(CLEO);
    for (let day = 0; day < 5; day += 1) await book.nextDay().then(() => book.settle(10));

    expect(JSON.stringify(['definition', 'approval', 'audit', 'notification'].map(book.stored))).not.toContain(CLEO);
    expect(await book.progress('ada')).toMatchObject({ state: 'stopped' });
  });
});

it('stores a run beside the definitions, but keeps it out of their list and the site file', async () => {
  book = await openHandbook(2);
  const read = async () => [accepted(await book.admin('definitions/list')), accepted(await book.admin('site/export'))];
  const before = await read();
  await book.begin(1);

  const startedAt = book.sandbox.clock.now();
  expect(book.stored('definition').find(({ key }) => key === 'existing-40001')?.value).toMatchObject({
    state: 'existing',
    data: {
      v: 3,
      definitionId: book.definitionId,
      by: CLEO,
      startedAt,
      perDay: 1,
      timeZone: 'UTC',
      left: [pageIdAt(1)],
      started: 1,
      skipped: 0,
      nextAt: expect.any(Number),
      isStopped: false,
    },
  });
  expect(await read()).toEqual(before);
});

it('starts one space’s portion in an hour', async () => {
  book = await openHandbook(4);
  const ids = book.ids.slice(2);
  for (const id of ids) book.sandbox.confluence.move(id, ENGINEERING, ADA);
  accepted(await book.ask('start', { definitionId: book.definitionId, ids, perDay: 1 }, 'cleo', 'SHOP'));
  await book.begin(1);

  await book.nextDay();
  expect(book.startedPages()).toHaveLength(3);
  await book.hours(1);
  expect(book.startedPages()).toEqual(book.ids);
});

it('spreads a portion that exceeds the site’s share over several hours', async () => {
  book = await openHandbook(30, { env: { BATON_SITE_POINTS: '600' } });
  const hours = watchHours(book.sandbox);
  await book.begin(30);
  await book.settle(140);

  expect(book.startedPages()).toEqual(book.ids);
  expect(Math.max(...hours())).toBeLessThanOrEqual(600);
});

it('starts the first portion within an hour if its task can’t be queued', async () => {
  book = await openHandbook(1);
  await book.settle(1);
  book.sandbox.faults.add([{ at: 'queue:push', kind: 'server-error' }]);
  await book.begin(1);
  expect(book.startedPages()).toEqual([]);

  await book.hours(1);
  expect(book.startedPages()).toEqual(book.ids);
});

it.each([
  ['skips a page that keeps failing', 'confluence:GET /wiki/api/v2/pages/*', 1],
  ['skips no page in an outage', 'confluence:*', 0],
])('%s', async (_, at, skipped) => {
  book = await openHandbook(2);
  accepted(await book.ask('start', { definitionId: book.definitionId, ids: book.ids, perDay: 1 }));
  book.sandbox.faults.add([{ at, kind: 'server-error', status: 500, times: 1_000 }]);
  await book.hours(3);
  book.sandbox.faults.clear();
  await book.hours(1);
  await book.nextDay();
  expect(await book.progress()).toMatchObject({ state: 'done', started: 2 - skipped, skipped });
});

describe('the run’s admin', () => {
  const reassign = (index: number, from: string, to: string) =>
    book.act('cleo', { type: 'reassign', step: 0, from, to, reason: 'Has left' }, page(index));

  it('reassigns a stuck approval of the run to a colleague, and no other request of their own', async () => {
    book = await openHandbook(2);
    book.sandbox.jira.setActive(BEN, false);
    await book.start('Handbook', { by: 'cleo', place: page(1) });
    await book.begin(1);

    expect((await book.approval('cleo', page(0))).may).toMatchObject({ reassign: [{ from: BEN }], addTo: [] });
    expect(await reassign(1, BEN, DEV)).toMatchObject({ ok: false });
    expect(await reassign(0, BEN, CLEO)).toMatchObject({ ok: false });
    accepted(await reassign(0, BEN, DEV));
    expect(await reassign(0, DEV, ADA)).toMatchObject({ ok: false });
    expect(accepted(await book.decide('dev', 'approve', { place: page(0) })).state).toBe('approved');
  });

  it('adds a colleague on a page that they own and may not approve', async () => {
    book = await openHandbook(1, {}, { steps: [{ ...OWNER_STEP, exclude: ['requester'] }] });
    await book.editPage(pageIdAt(0), ADA, { owner: CLEO });
    await book.begin(1);

    accepted(await book.act('cleo', { type: 'add-approver', step: 0, who: DEV, reason: 'My own page' }, page(0)));
    expect(accepted(await book.decide('dev', 'approve', { place: page(0) })).state).toBe('approved');
  });
});

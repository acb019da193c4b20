import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { measured } from '../../../bench/usage';
import { withAuthor } from '../../../sandbox/world/author';
import { defaultWorld } from '../../../sandbox/world/world';
import type { OtherPages, SpaceRows } from '../../../src/app/contract';
import { createPage, fillSpace, forgetLists, POLICIES, spaceRows, WATCHED } from '../../support/filled-space';
import { accepted, openStory, PEOPLE, type PersonName, type Place, type Story, step } from '../../support/story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];

const statesOf = ({ rows }: SpaceRows) => rows.map(({ page, state }) => `${page.title}: ${state}`);
const countsOf = ({ summary }: SpaceRows) =>
  Object.fromEntries(
    Object.entries(summary?.counts ?? {}).map(([name, { value, isCut }]) => [name, `${value}${isCut ? '+' : ''}`]),
  );
const otherPages = async (story: Story, input: object = {}, by: PersonName = 'ada', key?: string) =>
  accepted(await story.inSpace<OtherPages>('space-approvals', 'space/other-pages', by, input, key));
const titlesOf = ({ pages }: OtherPages) => pages.map(({ title }) => title);

async function open(): Promise<Story> {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  await story.define('Review', [step(['ben'])], WATCHED);
  return story;
}

async function approve(story: Story, place: Place, definition = 'Review'): Promise<Place> {
  await story.start(definition, { place });
  await story.decide('ben', 'approve', { place });
  await story.settle(0.1);
  return place;
}

describe('a space with pages in every state', () => {
  let story: Story;
  let yearly: string;
  beforeAll(async () => {
    story = await openStory({ world: withAuthor(defaultWorld) });
    await story.define('Review', [step(['ben'])], WATCHED);
    yearly = await story.define('Short', [step(['ben'])], { terms: { validity: { days: 20, renewDaysBefore: 0 } } });
    await story.define('Long', [step(['ben'])], { terms: { validity: { days: 60, renewDaysBefore: 0 } } });
    await approve(story, createPage(story, 'Gifts'));
    await approve(story, createPage(story, 'Conduct'), 'Long');
    await approve(story, createPage(story, 'Sécurité'), 'Short');
    for (const title of ['Returns', 'Retention']) {
      const place = await approve(story, createPage(story, title));
      await story.editPage(place.id, CLEO, { text: 'Changed.' });
      if (title === 'Retention') await story.start('Review', { place });
    }
    const [rejected, cancelled] = [createPage(story, 'Travel'), createPage(story, 'Draft')];
    for (const place of [rejected, cancelled]) await story.start('Review', { place });
    await story.decide('ben', 'reject', { place: rejected, comment: 'No.' });
    await story.cancel('ada', cancelled);
    await story.settle(1);
  }, 120_000);
  afterAll(() => story.sandbox.close());

  it('has a row for each page and definition: problems first, then by end date', async () => {
    const list = await spaceRows(story);

    expect(statesOf(list)).toEqual([
      'Returns: outdated',
      'Travel: rejected',
      'Retention: waiting',
      'Sécurité: approved',
      'Conduct: approved',
      'Gifts: approved',
    ]);
    expect(countsOf(list)).toEqual({ pages: '6', approved: '3', open: '1', outdated: '1', lapsed: '0' });
    expect(list).toMatchObject({ summary: { space: { name: 'Policies' } }, isCut: false });
    expect(list.backfill).toBeUndefined();
  });

  it('shows the edit and the previously approved version', async () => {
    const [outdated, , waiting] = (await spaceRows(story)).rows;

    expect(outdated).toMatchObject({ edit: { by: CLEO }, approved: { version: 1, by: [BEN] } });
    expect(outdated?.validUntil).toBeUndefined();
    expect(waiting).toMatchObject({ open: { version: 2, waitingFor: [BEN] }, approved: { version: 1, by: [BEN] } });
    expect(waiting?.approved?.url).toContain('pageVersion=1');
  });

  it.each([
    [{ show: 'outdated' }, ['Returns']],
    [{ show: 'open' }, ['Retention']],
    [{ search: ' SECURITE ' }, ['Sécurité']],
    [{ search: 'ret', show: 'open' }, ['Retention']],
    [{ search: '.*' }, []],
    [{ validUntil: '30-days' }, ['Sécurité']],
    [{ validUntil: '90-days' }, ['Sécurité', 'Conduct']],
    [{ validUntil: 'never' }, ['Gifts']],
    [{ validUntil: 'never', show: 'open' }, []],
  ])('filters the rows by %j, but not the counts', async (filter, titles) => {
    const list = await spaceRows(story, filter);

    expect(list.rows.map(({ page }) => page.title)).toEqual(titles);
    expect(countsOf(list)).toMatchObject({ pages: '6', approved: '3' });
  });

  it('filters by definition', async () => {
    expect(statesOf(await spaceRows(story, { definitionId: yearly }))).toEqual(['Sécurité: approved']);
  });

  it('lists the pages without an approval, including one whose approval was canceled', async () => {
    const others = titlesOf(await otherPages(story));

    expect(others).toEqual(expect.arrayContaining(['Draft', 'Return policy']));
    expect(others).not.toContain('Travel');
    expect(titlesOf(await otherPages(story, { search: 'dra"' }))).toEqual(['Draft']);
  });

  it('works for a person without Jira', async () => {
    const author = story.sandbox.world.people.find(({ hasJira }) => hasJira === false);
    const context = { extension: { space: { id: POLICIES, key: 'POL' } } };
    const call = { module: 'space-approvals', functionKey: 'space/approvals', payload: { withSummary: true }, context };

    const answer = await story.sandbox.invoke({ ...call, accountId: String(author?.accountId) });

    expect(answer).toMatchObject({ ok: true, value: { summary: { counts: { pages: { value: 6 } } } } });
  });

  it('refuses a call from outside a space, a made-up cursor, and a space that the viewer can’t open', async () => {
    const call = (by: PersonName, input: object) => story.inSpace('space-approvals', 'space/approvals', by, input);
    story.sandbox.confluence.restrictSpace(POLICIES, { users: [ADA], groups: [] });

    expect(await story.inConfluence('space/approvals', 'ada')).toMatchObject({
      error: expect.stringContaining('sidebar'),
    });
    expect(await call('ada', { cursor: 'x'.repeat(60) })).toMatchObject({ error: expect.stringContaining('Reload') });
    expect(await call('cleo', {})).toMatchObject({ error: expect.stringContaining('can’t open this space') });
  });
});

it('restores an approval’s row if its successor is canceled, but not if a rejection is deleted', async () => {
  const story = await open();
  const place = await approve(story, createPage(story, 'Gifts'));
  const shown = async () => {
    await story.settle(0.1);
    return statesOf(await spaceRows(story));
  };

  await story.start('Review', { place });
  expect(await shown()).toEqual(['Gifts: waiting']);
  await story.cancel('ada', place);
  expect(await shown()).toEqual(['Gifts: approved']);

  await story.start('Review', { place });
  await story.decide('ben', 'reject', { place, comment: 'No.' });
  await story.settle(30);
  expect(await shown()).toEqual(['Gifts: rejected']);
  accepted(await story.act('ada', { type: 'delete' }, place));
  expect(await shown()).toEqual([]);
});

it('neither shows nor counts a page that is restricted, below a restricted page, archived, or in the trash', async () => {
  const story = await open();
  const { confluence } = story.sandbox;
  const parent = createPage(story, 'Parent');
  const pages = ['Restricted', 'Archived', 'Trashed', 'Open'].map((title) => createPage(story, title));
  const child = createPage(story, 'Child', parent.id);
  for (const place of [...pages, child]) await approve(story, place);
  const [restricted = '', archived = '', trashed = ''] = pages.map(({ id }) => id);
  for (const id of [restricted, parent.id]) confluence.restrict(id, { users: [ADA], groups: [] }, ADA);
  confluence.archive(archived, true, ADA);
  confluence.trash(trashed, ADA);

  const [all, filtered] = [await spaceRows(story, {}, 'cleo'), await spaceRows(story, { show: 'open' }, 'cleo')];

  expect(statesOf(all)).toEqual(['Open: approved']);
  expect([countsOf(all), countsOf(filtered)]).toMatchObject([
    { pages: '1', approved: '1' },
    { pages: '1', approved: '1' },
  ]);
  expect(await spaceRows(story, { search: 'Child' }, 'cleo')).toMatchObject({ rows: [], isCut: false });
  expect(titlesOf(await otherPages(story, {}, 'cleo'))).not.toContain('Parent');
  expect(countsOf(await spaceRows(story))).toMatchObject({ pages: '3' });
});

it('counts each row of a page with several definitions, but the page once', async () => {
  const story = await open();
  await story.define('Legal', [step(['ben'])]);
  await approve(story, await approve(story, createPage(story, 'Twice')), 'Legal');
  await approve(story, createPage(story, 'Once'));

  const counts = [await spaceRows(story), await spaceRows(story, { show: 'open' })].map(countsOf);

  for (const each of counts) expect(each).toMatchObject({ pages: '2', approved: '3' });
});

it('tracks pages that move to another space, even if they send no event', async () => {
  const story = await open();
  const other = story.sandbox.world.spaces.find(({ id }) => id !== POLICIES);
  const parent = createPage(story, 'Parent');
  await story.start('Review', { place: parent });
  await story.decide('ben', 'reject', { place: parent, comment: 'No.' });
  await approve(story, createPage(story, 'Child', parent.id));
  const inOther = async () => {
    await story.settle(0.1);
    return statesOf(await spaceRows(story, {}, 'ada', other?.key));
  };

  story.sandbox.confluence.move(parent.id, String(other?.id), ADA);
  expect(await inOther()).toEqual(['Parent: rejected']);

  const left = await spaceRows(story);
  expect([left.rows, countsOf(left).pages]).toEqual([[], '0']);
  expect(await inOther()).toEqual(['Parent: rejected', 'Child: approved']);
});

it('never shows Approved for a page edited after approval, even if the policy ignores the edit', async () => {
  const story = await open();
  await story.define('Lenient', [step(['ben'])], { terms: { changes: { onChange: 'mark', ignoreMinorEdits: true } } });
  await story.define('Unwatched', [step(['ben'])], { terms: { changes: { onChange: 'ignore' } } });
  const minor = await approve(story, createPage(story, 'Minor'), 'Lenient');
  const unwatched = await approve(story, createPage(story, 'Unwatched'), 'Unwatched');
  const lost = await approve(story, createPage(story, 'Lost'));
  for (const { id } of [minor, unwatched]) await story.editPage(id, CLEO, { text: 'Changed.', minor: true });
  // The event is still queued when the list is read.
  story.sandbox.confluence.edit(lost.id, 'Changed.', CLEO);

  const list = await spaceRows(story);

  expect(statesOf(list)).toEqual(['Lost: outdated', 'Minor: changed', 'Unwatched: changed']);
  expect(countsOf(list)).toMatchObject({ outdated: '1', approved: '2' });
  await story.settle(0.1);
  const again = await measured(story.sandbox, () => spaceRows(story));
  expect(again.usage.writes).toBe(0);
  expect(again.usage.points).toBe(6);
});

it('says Approved after an edit that left the approved text as it was', async () => {
  const story = await open();
  const place = await approve(story, createPage(story, 'Restored'));
  await story.editPage(place.id, CLEO, { text: 'Agreed.' });
  await approve(story, place);
  for (const text of ['Changed.', 'Agreed.']) await story.editPage(place.id, CLEO, { text });
  await story.settle(0.1);

  expect((await spaceRows(story)).rows).toMatchObject([{ state: 'approved', approved: { version: 2 } }]);
  story.sandbox.confluence.edit(place.id, 'Changed again.', CLEO);
  expect(statesOf(await spaceRows(story))).toEqual(['Restored: outdated']);
});

it('shows only the direct requests for a page’s latest text', async () => {
  const story = await open();
  accepted(await story.admin('direct/save', { isOn: true, details: [], watched: [] }));
  const place = createPage(story, 'Gifts');
  async function ask(by: PersonName): Promise<void> {
    const input = { definitionId: 'def-direct', chosen: [{ step: 0, people: [PEOPLE[by].accountId] }] };
    accepted(await story.at(place, 'approvals/start', 'ada', { ...input, requestId: `request-${by}` }));
    await story.sandbox.drain();
    accepted(await story.decide(by, 'approve', { place }));
    await story.settle(10);
  }
  async function shownAfter(text: string) {
    await story.editPage(place.id, ADA, { text });
    await story.settle(0.1);
    return statesOf(await spaceRows(story));
  }
  await story.editPage(place.id, ADA, { text: 'Agreed.' });
  await ask('ben');
  await ask('cleo');

  expect(await shownAfter('Changed.')).toEqual(['Gifts: outdated']);
  expect(await shownAfter('Agreed.')).toEqual(['Gifts: approved', 'Gifts: approved']);
  await shownAfter('Changed again.');
  await ask('dev');
  const list = await spaceRows(story);
  expect([statesOf(list), countsOf(list)]).toMatchObject([['Gifts: approved'], { approved: '1', outdated: '0' }]);
});

describe('a large space', () => {
  let story: Story;
  let places: readonly Place[];
  beforeAll(async () => {
    story = await openStory();
    places = await fillSpace(story, 560);
    await story.settle(1);
  }, 120_000);
  afterAll(() => story.sandbox.close());

  it('makes as many store calls as a small one, for at most 40 REST points', async () => {
    const small = await open();
    await fillSpace(small, 100);
    await small.settle(1);
    const costOf = async (each: Story) => {
      await spaceRows(each);
      return (await measured(each.sandbox, () => spaceRows(each))).usage;
    };

    const [few, many] = [await costOf(small), await costOf(story)];

    expect(many.reads).toBe(few.reads);
    expect(many.points).toBeLessThanOrEqual(40);
    expect(countsOf(await spaceRows(story))).toMatchObject({ pages: '100+', approved: '100+', open: '0' });
  }, 60_000);

  it('lists each row once across its pages, with a cursor that names no approval', async () => {
    const ids: string[] = [];
    let cursor: string | undefined;
    do {
      const list = await spaceRows(story, { cursor, isExport: true, withSummary: false });
      ids.push(...list.rows.map(({ page }) => page.id));
      cursor = list.cursor;
      expect(Buffer.from(cursor ?? '', 'base64url').toString()).not.toContain('apr-');
    } while (cursor !== undefined);

    expect(ids.toSorted()).toEqual(places.map(({ id }) => id).toSorted());
  });

  it('offers to search further instead of saying that nothing matches', async () => {
    const first = await spaceRows(story, { search: 'no such page' });
    const rest = await spaceRows(story, { search: 'no such page', cursor: first.cursor });

    expect(first).toMatchObject({ rows: [], isCut: true, cursor: expect.any(String) });
    expect([rest.isCut, rest.cursor]).toEqual([false, undefined]);
  });

  it('says that it is incomplete after an upgrade, until all older approvals are listed', async () => {
    await forgetLists(story);

    const during = await spaceRows(story);
    await story.settle(5);
    const after = await spaceRows(story);

    expect(during.backfill?.percent).toBeGreaterThan(5);
    expect(during.backfill?.percent).toBeLessThan(35);
    expect([after.backfill, countsOf(after).approved]).toEqual([undefined, '100+']);
    expect(story.stored('approval').filter(({ value }) => value.stage !== 'approved')).toEqual([]);
  }, 60_000);
});

import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { measured } from '../../../bench/usage';
import type { ApprovalList, BulkResult, DefinitionOption, ListedSpace, StepTimesView } from '../../../src/app/contract';
import { allApprovals, countsOf, hideFromOthers, openFilledSite, subjectAt } from '../../support/filled-site';
import { createPage, forgetLists, WATCHED } from '../../support/filled-space';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  step,
} from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;

const namesOf = ({ rows }: ApprovalList) =>
  rows.map(({ subject, state }) => `${subject.key || subject.title}: ${state}`);
const inConfluence = async (story: Story, input: object = {}, by: PersonName = 'ada') =>
  accepted(await story.inConfluence<ApprovalList>('all/approvals', by, { withCounts: true, ...input }));

async function open(): Promise<Story> {
  const story = await openStory();
  onTestFinished(() => story.sandbox.close());
  await story.define('Review', [step(['ben'])], WATCHED);
  return story;
}

describe('a site with approvals in every state', () => {
  let story: Story;
  let urgent: string;
  beforeAll(async () => {
    story = await openStory();
    await story.define('Review', [step(['ben'])], WATCHED);
    urgent = await story.define('Urgent', [step(['cleo'], { deadline: { dueInMinutes: 5, onExpiry: 'wait' } })]);
    const starts = [
      ['Urgent', SHOP_1, 'ada'],
      ['Review', SHOP_2, 'dev'],
      ['Review', RETURN_POLICY, 'ada'],
      ['Review', createPage(story, 'Travel'), 'ada'],
      ['Review', createPage(story, 'Gifts'), 'ada'],
    ] as const;
    for (const [name, place, by] of starts) {
      await story.start(name, { place, by });
      story.sandbox.clock.advance(1_000);
    }
    await story.decide('ben', 'reject', { place: starts[3][1], comment: 'No.' });
    story.sandbox.clock.advance(1_000);
    await story.decide('ben', 'approve', { place: starts[4][1] });
    await story.editItem('SHOP-2', ada.accountId, { summary: 'Buy three printers' });
    await story.settle(20);
    hideFromOthers(story, RETURN_POLICY);
    hideFromOthers(story, SHOP_2);
    await story.settle(0.1);
  }, 120_000);
  afterAll(() => story.sandbox.close());

  it.each([allApprovals, inConfluence])(
    'lists both products, oldest first, and counts each state (%#)',
    async (list) => {
      const found = await list(story);

      expect(namesOf(found)).toEqual(['SHOP-1: overdue', 'SHOP-2: pending-outdated', 'Return policy: waiting']);
      expect(countsOf(found)).toEqual({ open: '3', overdue: '1', stuck: '0', outdated: '1', closed: '2' });
      expect(found.rows[0]).toMatchObject({ space: 'jira:SHOP', open: { waitingFor: [cleo.accountId] } });
      expect(found).toMatchObject({ isCut: false, unchecked: [], names: { [cleo.accountId]: 'Cleo Dale' } });
    },
  );

  it.each([allApprovals, inConfluence])('leaves restricted subjects out of rows and counts (%#)', async (list) => {
    const [first, closed] = [await list(story, {}, 'ben'), await list(story, { state: 'closed' }, 'ben')];

    expect(namesOf(first)).toEqual(['SHOP-1: overdue']);
    expect(countsOf(first)).toEqual({ open: '1', overdue: '1', stuck: '0', outdated: '0', closed: '2' });
    expect(countsOf(closed)).toEqual(countsOf(first));
    expect(namesOf(await list(story, { search: 'SHOP-2' }, 'ben'))).toEqual([]);
  });

  it.each([allApprovals, inConfluence])(
    'leaves out work items that the permission scheme hides from the viewer (%#)',
    async (list) => {
      story.sandbox.jira.limitToOwnWork('SHOP', [ada.accountId, cleo.accountId]);
      onTestFinished(() => story.sandbox.jira.limitToOwnWork('SHOP', []));
      const from = list === allApprovals ? story.own : story.inConfluence;

      expect(countsOf(await list(story, { state: 'closed' }, 'cleo'))).toMatchObject({ open: '0', overdue: '0' });
      expect(namesOf(await list(story, {}, 'cleo'))).toEqual([]);
      expect(accepted(await from<StepTimesView>('all/times', 'cleo', { space: 'jira:SHOP' })).definitions).toEqual([]);
      expect(countsOf(await list(story, { state: 'closed' }))).toMatchObject({ overdue: '1' });
    },
  );

  it.each([
    [{ state: 'closed' }, ['Gifts: approved', 'Travel: rejected']],
    [{ state: 'closed', order: 'oldest', approver: ben.accountId }, ['Travel: rejected', 'Gifts: approved']],
    [{ state: 'outdated' }, ['SHOP-2: pending-outdated']],
    [{ approver: cleo.accountId }, ['SHOP-1: overdue']],
    [{ requester: dev.accountId }, ['SHOP-2: pending-outdated']],
    [{ search: ' three PRINTERS' }, ['SHOP-2: pending-outdated']],
    [{ search: 'shop-1' }, ['SHOP-1: overdue']],
    [{ age: 'over-1' }, []],
    [{ state: 'overdue', age: 'under-1' }, ['SHOP-1: overdue']],
  ])('filters the rows by %j, but not the counts', async (filter, names) => {
    const list = await allApprovals(story, filter);

    expect(namesOf(list)).toEqual(names);
    expect(countsOf(list)).toMatchObject({ open: '3', closed: '2' });
  });

  it('filters by definition, step and space, and applies the space filter to the counts', async () => {
    const pages = await allApprovals(story, { space: 'confluence:POL' });

    expect(namesOf(await allApprovals(story, { definitionId: urgent, step: 0 }))).toEqual(['SHOP-1: overdue']);
    expect(namesOf(pages)).toEqual(['Return policy: waiting']);
    expect(countsOf(pages)).toMatchObject({ open: '1', overdue: '0', closed: '2' });
    expect(pages.space).toEqual({ ref: 'confluence:POL', product: 'confluence', key: 'POL', name: 'Policies' });
  });

  it('treats a hidden space as nonexistent, and does not offer it', async () => {
    story.sandbox.jira.hideProject('SHOP', [dev.accountId]);
    onTestFinished(() => story.sandbox.jira.hideProject('SHOP', []));

    for (const from of [story.own, story.inConfluence]) {
      const [hidden, missing] = ['jira:SHOP', 'jira:NONE'].map((space) => from('all/approvals', 'dev', { space }));
      const spaces = accepted(await from<readonly ListedSpace[]>('all/spaces', 'dev'));
      const definitions = accepted(await from<readonly DefinitionOption[]>('all/definitions', 'dev'));

      expect(await hidden).toEqual(await missing);
      expect(spaces.map(({ ref }) => ref).toSorted()).toEqual(['confluence:ENG', 'confluence:POL', 'jira:WARE']);
      expect(definitions.map(({ name }) => name)).toEqual(expect.arrayContaining(['Direct request', 'Urgent']));
    }
  });

  it('shows pages to a person without Jira, and reports when Baton cannot query a product', async () => {
    const { jira, confluence } = story.sandbox;
    jira.setLicense(cleo.accountId, false);
    const withoutJira = await inConfluence(story, { state: 'closed' }, 'cleo');
    jira.letAppBrowseUsers(false);
    const unasked = await inConfluence(story);
    jira.letAppBrowseUsers(true);
    jira.setLicense(cleo.accountId, true);
    confluence.setConnection('disconnected');
    const disconnected = await allApprovals(story);
    confluence.setConnection('connected');

    expect(countsOf(withoutJira)).toMatchObject({ open: '0', closed: '2' });
    expect(withoutJira.unchecked).toEqual([]);
    expect([namesOf(unasked), unasked.unchecked]).toEqual([['Return policy: waiting'], ['jira']]);
    expect([disconnected.rows.length, disconnected.unchecked]).toEqual([2, ['confluence']]);
  });

  it.each([
    [{ space: 'FIN' }, 'such as jira:FIN'],
    [{ age: '7' }, 'such as over-7'],
    [{ cursor: 'made-up-by-the-caller-of-the-page' }, 'out of date'],
  ])('refuses %j', async (input, text) => {
    expect(await story.own('all/approvals', 'ada', input)).toMatchObject({ error: expect.stringContaining(text) });
  });
});

describe('a site with many approvals', () => {
  let story: Story;
  beforeAll(async () => {
    story = await openFilledSite({
      approvals: 1_200,
      subjects: 60,
      shape: (n, { pending, approved }) => (n < 70 ? pending : approved),
    });
    for (const n of [30, 31]) hideFromOthers(story, subjectAt(n));
    story.sandbox.clock.advance(60_000);
  }, 120_000);
  afterAll(() => story.sandbox.close());

  it('counts each approval of a subject that the viewer can open, up to 100', async () => {
    expect(countsOf(await allApprovals(story, {}, 'ben'))).toMatchObject({ open: '69', closed: '100+' });
  });

  it.each(['jira:WARE', 'confluence:POL'])('shows a page of %s for at most 40 REST points', async (space) => {
    const { usage } = await measured(story.sandbox, () => allApprovals(story, { space }, 'ben'));

    expect(usage.points).toBeLessThanOrEqual(40);
  });

  it('shows a page of a Jira space in Confluence for at most 40 REST points', async () => {
    const { usage } = await measured(story.sandbox, () => inConfluence(story, { space: 'jira:WARE' }, 'cleo'));

    expect(usage.points).toBeLessThanOrEqual(40);
  });

  it('marks all counts as incomplete if too many work items need individual checks', async () => {
    story.sandbox.jira.limitToOwnWork('WARE', [dev.accountId]);
    onTestFinished(() => story.sandbox.jira.limitToOwnWork('WARE', []));

    const list = await inConfluence(story, { space: 'jira:WARE', state: 'stuck' }, 'dev');

    expect(new Set(Object.values(countsOf(list)))).toEqual(new Set(['0+']));
  });

  it('pages through the rows with an opaque cursor, and exports in larger batches', async () => {
    const first = await allApprovals(story, { space: 'jira:WARE' });
    const second = await allApprovals(story, { space: 'jira:WARE', cursor: first.cursor });
    const exported = await allApprovals(story, { space: 'jira:WARE', isExport: true });

    expect([first.rows.length, second.rows.length, second.cursor]).toEqual([25, 10, undefined]);
    expect(exported.rows).toEqual([...first.rows, ...second.rows]);
    expect(Buffer.from(first.cursor ?? '', 'base64url').toString()).not.toContain('apr-');
  });

  it('offers to search further instead of saying that nothing matches', async () => {
    const filter = { state: 'closed', order: 'oldest', search: 'label printer' };
    const first = await allApprovals(story, filter);
    const further = await allApprovals(story, { ...filter, cursor: first.cursor });

    expect(first).toMatchObject({ rows: [], isCut: true });
    expect([namesOf(further), further.isCut]).toEqual([['SHOP-2: approved'], false]);
    expect(namesOf(await allApprovals(story, { ...filter, search: 'SHOP-2' }))).toEqual(['SHOP-2: approved']);
  });

  it('reserves the last quota points for decisions by refusing an export', async () => {
    story.sandbox.quota.leave(1_000);
    await allApprovals(story);

    expect(await story.own('all/approvals', 'ada', { isExport: true })).toMatchObject({ ok: false });
  });
});

it('notices an edit whose event was lost, and says when older approvals are missing', async () => {
  const story = await open();
  await story.start('Review', { place: RETURN_POLICY });
  await story.decide('ben', 'approve', { place: RETURN_POLICY });
  await story.settle(10);
  story.sandbox.faults.add([{ at: 'event:avi:confluence:updated:page', kind: 'lost' }]);
  await story.editPage(RETURN_POLICY.id, cleo.accountId, { text: 'Changed.' });

  expect(namesOf(await allApprovals(story, { state: 'closed' }))).toEqual(['Return policy: outdated']);

  await story.settle(1);
  await forgetLists(story);
  expect((await allApprovals(story)).backfill).toBeDefined();
});

it('lists closed approvals and their step times under the new space after a work item moves', async () => {
  const story = await open();
  await story.define('Unwatched', [step(['ben'])], { terms: { changes: { onChange: 'ignore' } } });
  for (const kind of ['reject', 'approve'] as const) {
    await story.start('Unwatched');
    await story.decide('ben', kind, 'Checked.');
    await story.settle(10);
  }
  await story.moveToProject('SHOP-1', ada.accountId, 'WARE');
  await story.settle(1);
  const space = 'jira:WARE';

  const { rows } = await allApprovals(story, { state: 'closed', space });
  const times = accepted(await story.inConfluence<StepTimesView>('all/times', 'ada', { space }));

  expect(rows.map(({ closed }) => closed?.outcome)).toEqual(['approved', 'rejected']);
  expect(times.definitions).toMatchObject([{ steps: [{ decided: 2 }] }]);
});

it('finds approvals after a move and a title change that Baton missed', async () => {
  const story = await open();
  await story.start('Review');
  await story.decide('ben', 'reject', 'No.');
  await story.start('Review', { place: RETURN_POLICY });
  await story.settle(10);
  story.sandbox.faults.add([
    { at: 'event:avi:jira:updated:issue', kind: 'lost' },
    { at: 'event:avi:confluence:updated:page', kind: 'lost' },
  ]);
  await story.moveToProject('SHOP-1', ada.accountId, 'WARE');
  await story.editPage(RETURN_POLICY.id, cleo.accountId, { title: 'Refunds' });
  const moved = { state: 'closed', space: 'jira:WARE' };

  expect((await allApprovals(story, { search: 'refunds' })).rows).toMatchObject([{ subject: { title: 'Refunds' } }]);
  expect((await allApprovals(story, moved)).rows).toEqual([]);
  expect((await allApprovals(story, { ...moved, isThorough: true })).rows).toMatchObject([{ space: 'jira:WARE' }]);
  expect((await allApprovals(story, { space: 'jira:WARE', isThorough: true })).rows).toEqual([]);
  await story.settle(0.1);
  expect((await allApprovals(story, moved)).rows).toHaveLength(1);
});

describe('bulk actions', () => {
  const outcomesOf = (results: readonly BulkResult[]) => results.map(({ outcome, because }) => because ?? outcome);

  async function act(story: Story, call: string, by: PersonName, input: object, requestId = 'request-one') {
    const results = accepted(await story.own<readonly BulkResult[]>(call, by, { ...input, requestId }));
    await story.sandbox.drain();
    return results;
  }

  it('sends one reminder where the viewer has permission, and says why it skipped the rest', async () => {
    const story = await open();
    const hidden = createPage(story, 'Merger');
    const approvalIds = [
      (await story.start('Review', { by: 'dev' })).id,
      (await story.start('Review', { by: 'cleo', place: SHOP_2 })).id,
      (await story.start('Review', { by: 'dev', place: hidden })).id,
      'apr-none',
    ];
    hideFromOthers(story, hidden);
    const before = story.messages('ben').length;

    const results = await act(story, 'all/remind', 'dev', { approvalIds });
    const repeated = await act(story, 'all/remind', 'dev', { approvalIds });

    expect(outcomesOf(results)).toEqual(['done', 'not-allowed', 'not-found', 'not-found']);
    expect({ ...results[2], approvalId: 'apr-none' }).toEqual(results[3]);
    expect(repeated).toEqual(results);
    await story.settle(1);
    expect(story.messages('ben')).toHaveLength(before + 1);

    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/issue/*', kind: 'server-error', times: 1 }]);
    const asAdmin = { approvalIds: approvalIds.slice(1, 2) };
    expect(await act(story, 'all/remind', 'ada', asAdmin)).toMatchObject([{ outcome: 'failed' }]);
    expect(await act(story, 'all/remind', 'ada', { approvalIds: approvalIds.slice(0, 2) })).toMatchObject([
      { because: 'reminded-recently', remindedAt: expect.any(Number) },
      { outcome: 'done' },
    ]);
  });

  it('counts no reminder to an approver who was deactivated an hour ago, and shows the row as stuck', async () => {
    const story = await open();
    await story.define('Either', [step(['ben', 'cleo'], { quorum: { type: 'any' } })]);
    const approvalIds = [(await story.start('Review')).id, (await story.start('Either', { place: SHOP_2 })).id];
    story.sandbox.jira.setActive(ben.accountId, false);
    await story.hours(1);

    expect(await act(story, 'all/remind', 'ada', { approvalIds })).toMatchObject([
      { outcome: 'skipped', text: expect.stringContaining('stuck'), row: { stuck: { deactivated: [ben.accountId] } } },
      { outcome: 'done', row: { open: { waitingFor: [cleo.accountId] } } },
    ]);
    await story.settle(1);
    expect(namesOf(await allApprovals(story, { state: 'stuck' }))).toEqual(['SHOP-1: stuck']);
  });

  it('reports a reassignment that succeeded in one step, and why it failed in another', async () => {
    const story = await open();
    await story.define('Both', [step(['ben']), step(['ben', 'cleo'], { name: 'Legal', together: true })]);
    const { id } = await story.start('Both');
    const input = { approvals: [{ approvalId: id, from: ben.accountId }], to: cleo.accountId, reason: 'On leave.' };

    const results = await act(story, 'all/reassign', 'ada', input);

    expect(results).toMatchObject([{ outcome: 'done', because: 'other-person', text: expect.any(String) }]);
    expect(await act(story, 'all/reassign', 'ada', input)).toEqual(results);
  });

  it('reassigns a deactivated person’s seats to an eligible person', async () => {
    const story = await open();
    await story.define('Both', [step(['ben', 'cleo'])]);
    const hidden = { kind: 'work-item', id: story.sandbox.jira.clone('SHOP-2', ada.accountId) } as const;
    const started = [
      await story.start('Review'),
      await story.start('Both', { place: SHOP_2 }),
      await story.start('Review', { place: hidden }),
    ];
    hideFromOthers(story, hidden);
    story.sandbox.jira.setActive(ben.accountId, false);
    await story.hours(50);
    const approvals = started.map(({ id }) => ({ approvalId: id, from: ben.accountId }));
    const input = { approvals, to: cleo.accountId, reason: 'Ben has left.' };

    const stuck = await allApprovals(story, { state: 'stuck', approver: ben.accountId, search: 'SHOP-1' });
    expect(stuck).toMatchObject({ mayReplace: true, rows: [{ stuck: { deactivated: [ben.accountId] } }] });
    expect(stuck.rows[0]?.reassign).toEqual([{ from: ben.accountId, needsAdmin: true }]);
    expect((await allApprovals(story, {}, 'dev')).mayReplace).toBe(false);
    expect(await story.own('all/rights', 'dev', { spaces: ['jira:SHOP'] })).toEqual({ ok: true, value: [] });
    expect(await story.own('all/rights', 'ada', { spaces: ['jira:SHOP'] })).toEqual({ ok: true, value: ['jira:SHOP'] });
    expect(outcomesOf(await act(story, 'all/reassign', 'dev', input))).toEqual([
      'not-allowed',
      'not-allowed',
      'not-found',
    ]);

    const results = await act(story, 'all/reassign', 'ada', input);

    expect(outcomesOf(results)).toEqual(['done', 'other-person', 'other-person']);
    expect(results[0]?.row).toMatchObject({ state: 'waiting', open: { waitingFor: [cleo.accountId] } });
    expect(results[2]?.text).toBe('This person can’t open the work item. Choose someone else.');
    expect(outcomesOf(await act(story, 'all/reassign', 'ada', input))).toEqual(outcomesOf(results));
    expect(outcomesOf(await act(story, 'all/reassign', 'ada', input, 'request-two'))[0]).toBe('not-waiting');
    expect(
      await story.own('all/reassign', 'ada', { ...input, to: ben.accountId, requestId: 'request-3' }),
    ).toMatchObject({
      field: 'to',
    });
  }, 120_000);
});

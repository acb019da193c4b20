import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { ApprovalList } from '../../../src/app/contract';
import { allApprovals, openFilledSite } from '../../support/filled-site';
import { idOf } from '../../support/filled-space';
import { readPeriod } from '../../support/period-export';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, SHOP_2, type Story, step } from '../../support/story';

const [ADA, BEN] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];

it('has each of 6,000 approvals once, while new ones start', async () => {
  const shape = (n: number, { pending, approved }) => (n % 50 === 0 ? pending : approved);
  const story = await openFilledSite({ approvals: 6_000, subjects: 60, shape });
  onTestFinished(() => story.sandbox.close());
  const started: string[] = [];

  const { ids } = await readPeriod(story, { from: 0 }, async (call) => {
    if (call % 4 === 1 && call < 12) started.push((await story.start('Copied', { place: RETURN_POLICY })).id);
  });

  const found = new Set(ids);
  const expected = [...Array.from({ length: 6_000 }, (_, n) => idOf(`${n}`)), ...started];
  expect(expected.filter((id) => !found.has(id))).toEqual([]);
  // The site has two more, which the others are copies of.
  expect(ids).toHaveLength(expected.length + 2);
});

it('doesn’t pass off a space that the viewer can’t see as the end of the list', async () => {
  const story = await openFilledSite({ approvals: 30, subjects: 3, shape: (_, { pending }) => pending });
  onTestFinished(() => story.sandbox.close());
  const { cursor } = await allApprovals(story, { state: 'all' });

  const answer = await story.own('all/approvals', 'ada', { state: 'all', space: 'jira:GONE', cursor });

  expect(answer).toMatchObject({ ok: false, error: 'This list is out of date. Reload the page.' });
});

describe('a deleted work item, a hidden page, and an open approval', () => {
  let story: Story;
  const EVERYTHING = { state: 'all', withHidden: true, isExport: true, withCounts: false };
  const list = (input: object = {}, by?: 'ben') => allApprovals(story, { ...EVERYTHING, ...input }, by);
  const keysIn = ({ rows }: ApprovalList) => rows.map(({ subject }) => subject.key || subject.title);

  beforeAll(async () => {
    story = await openStory();
    await story.define('Order', [step(['ben'])], { terms: { undoMinutes: 0 } });
    for (const place of [SHOP_1, RETURN_POLICY, SHOP_2]) {
      await story.start('Order', { place, by: 'cleo' });
      await story.settle(10);
      if (place === SHOP_1) accepted(await story.decide('ben', 'approve', 'A secret comment'));
      await story.settle(10);
    }
    story.sandbox.jira.delete(SHOP_1.id, ADA);
    story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [BEN, APP_ACCOUNT.accountId] }, BEN);
    await story.settle(10);
  });
  afterAll(() => story.sandbox.close());

  it('gives a Jira admin only the ID, definition, outcome, and times of the hidden ones', async () => {
    const answer = await list();

    const bare = {
      approvalId: expect.any(String),
      definition: { id: expect.any(String), name: 'Order' },
      definitionVersion: 1,
      startedAt: expect.any(Number),
    };
    expect(answer.hidden).toEqual([
      { ...bare, outcome: { state: 'approved', by: 'people' }, closedAt: expect.any(Number) },
      bare,
    ]);
    expect(keysIn(answer)).toEqual(['SHOP-2']);
    expect(JSON.stringify(answer)).not.toMatch(/SHOP-1|Return policy|secret/);
  });

  it('selects closed approvals by their end and open ones by their start, with both ends included', async () => {
    const [closed, open] = (await list()).hidden;
    const idsIn = async (from: number, to: number) => (await list({ from, to })).hidden.map((row) => row.approvalId);

    expect(await idsIn(closed.startedAt, closed.closedAt - 1)).toEqual([]);
    expect(await idsIn(closed.closedAt, closed.closedAt)).toEqual([closed.approvalId]);
    expect(await idsIn(closed.closedAt + 1, open.startedAt)).toEqual([open.approvalId]);
  });

  it('has no hidden rows without the input, for other people, in Confluence, or for a former admin', async () => {
    const answers = [
      await list({ withHidden: undefined }),
      await list({}, 'ben'),
      accepted(await story.inConfluence<ApprovalList>('all/approvals', 'ada', EVERYTHING)),
    ];
    story.sandbox.jira.setAdmin(ADA, false);
    answers.push(await list());
    story.sandbox.jira.setAdmin(ADA, true);

    expect(answers.map(({ hidden }) => hidden)).toEqual([undefined, undefined, undefined, undefined]);
    expect(answers.map(keysIn)).toEqual([['SHOP-2'], ['Return policy', 'SHOP-2'], ['SHOP-2'], ['SHOP-2']]);
  });

  it.each([
    { space: 'confluence:POL' },
    { search: 'Return' },
    { approver: BEN },
    { requester: ADA },
    { step: 0 },
    { stepName: 'Review' },
    { isThorough: true },
  ])('refuses hidden rows together with %j', async (filter) => {
    const answer = await story.own('all/approvals', 'ada', { ...EVERYTHING, ...filter });

    expect(answer).toMatchObject({
      ok: false,
      error: expect.stringContaining('only by period, state, and definition'),
    });
  });

  it('refuses a period that ends before it begins', async () => {
    const answer = await story.own('all/approvals', 'ada', { from: 2, to: 1 });

    expect(answer).toMatchObject({ ok: false, error: 'The period ends before it begins.' });
  });
});

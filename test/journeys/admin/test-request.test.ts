import { randomUUID } from 'node:crypto';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { forgetMember } from '../../support/fill-store';
import { allApprovals } from '../../support/filled-site';
import { spaceRows } from '../../support/filled-space';
import { portalOf } from '../../support/portal';
import { openMacro } from '../../support/sign-offs';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const PAGE = RETURN_POLICY.id;
const PASSED = { state: 'decided', via: 'slack', isEmailChosen: false };
const COMMENT = 'This was a test of Baton. It approves nothing';

let story: Story;
beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

const subjectOf = (key: string) =>
  key === PAGE ? story.sandbox.confluence.page(key) : story.sandbox.jira.workItem(key);
const result = async () => accepted(await story.admin('trial/get'));
const suggestion = async () => accepted(await story.admin('trial/suggest'));

async function send(key = '') {
  const answer = await story.admin('trial/start', { key, requestId: randomUUID() });
  await story.sandbox.drain();
  return answer;
}

async function sendAndApprove(key?: string): Promise<void> {
  accepted(await send(key));
  await story.press('ada', 'approve');
  expect(story.sandbox.jira.workItem('SHOP-1')?.appFields).toEqual({ 'Baton approval': null });
}

async function progress() {
  const view = await result();
  return view.state === 'none' ? undefined : view.unfinished;
}

describe.each([
  ['jira:POST /rest/api/3/issue/{id}/comment', 'SHOP-1', 'Jira refused Baton’s comment', 'Add comments'],
  ['jira:PUT /rest/api/3/issue/{id}/properties*', 'SHOP-1', 'Jira refused Baton’s property', 'Edit work items'],
  ['confluence:POST /wiki/api/v2/footer-comments', PAGE, 'Confluence refused Baton’s comment', 'add comments'],
  ['confluence:POST /wiki/api/v2/pages/{id}/properties', PAGE, 'Confluence refused Baton’s property', 'edit the page'],
  ['confluence:PUT /wiki/api/v2/pages/{id}/properties*', PAGE, 'Confluence refused Baton’s property', 'edit the page'],
])('%s', (at, key, refusal, permission) => {
  it.each([
    [400, permission],
    [401, 'update of Baton'],
    [403, permission],
  ])('is named after a %i, and passes at the next try', async (status, advice) => {
    story.sandbox.faults.add([{ at, kind: 'server-error', status, times: 99 }]);
    await sendAndApprove(key);
    const failed = await progress();
    expect(failed?.problems).toEqual([expect.stringMatching(`^${refusal}.*${advice}`)]);

    story.sandbox.faults.clear();
    await sendAndApprove(failed?.reference);

    expect(await result()).toEqual(PASSED);
    expect(JSON.stringify(subjectOf(key)?.comments)).toContain(COMMENT);
    expect(subjectOf(key)?.properties).toEqual({ 'baton-test': { test: expect.any(String), isFinished: true } });
  });

  it('waits during an outage, and passes after it', async () => {
    story.sandbox.faults.add([{ at, kind: 'server-error', status: 503, times: 99 }]);
    await sendAndApprove(key);
    expect(await progress()).toMatchObject({ problems: [], hasClick: true });

    story.sandbox.faults.clear();
    await story.settle(2);
    expect(await result()).toEqual(PASSED);
  });
});

it('asks for another try once an outage has outlasted the comment’s wait', async () => {
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/{id}/comment', kind: 'server-error', times: 99 }]);
  await sendAndApprove('SHOP-1');
  await story.hours(73);
  expect((await progress())?.problems).toEqual([expect.stringContaining('once Jira is back')]);
});

it.each([403, 503])('can go back to a work item while Confluence answers every call with %i', async (status) => {
  accepted(await send(PAGE));
  story.sandbox.faults.add([{ at: 'confluence:*', kind: 'server-error', status, times: 999 }]);
  await story.press('ada', 'approve');
  expect(await progress()).toMatchObject(
    status === 503 ? { hasClick: true, problems: [] } : { problems: [expect.any(String)] },
  );
  expect(await send(PAGE)).toMatchObject({ error: expect.stringContaining('Confluence') });

  await sendAndApprove((await suggestion()).key);
  expect(await result()).toEqual(PASSED);
});

it('is not recorded as an approval in the timeline or the audit export', async () => {
  await sendAndApprove('SHOP-1');
  await story.settle();

  const timeline = JSON.stringify(accepted(await story.admin('audit/trace', { text: 'SHOP-1' })));
  expect(timeline).toContain('The test is over. It approves nothing');
  expect(timeline).not.toMatch(/(final|ended): approved|"after":"approved"/);
});

it('leads from a work item to a page', async () => {
  await sendAndApprove((await suggestion()).key);
  expect((await suggestion()).untested).toBe('page');
  await sendAndApprove((await suggestion()).pageUrl);
  expect((await suggestion()).untested).toBeUndefined();
});

it.each(['absent', 'disconnected'] as const)('suggests no page if Confluence is %s', async (connection) => {
  story.sandbox.confluence.setConnection(connection);
  await sendAndApprove('SHOP-1');
  expect(await suggestion()).toEqual({ key: 'SHOP-1', hasConfluence: false });
  expect(await send(PAGE)).toMatchObject({ error: expect.stringContaining('isn’t connected to Confluence') });
});

it('takes addresses as people paste them, and explains the others', async () => {
  const { origin } = new URL((await suggestion()).pageUrl ?? '');
  for (const path of [`wiki/spaces/POL/pages/edit-v2/${PAGE}?a=b#c`, 'wiki/x/UcM', 'browse/SHOP-1'])
    expect(accepted(await send(` ${origin}/${path} `)).state).toBe('waiting');
  for (const [typed, words] of [
    ['Return policy', 'Enter a key'],
    [`${origin}/wiki/home`, 'copy the address'],
    [`${origin}/wiki/spaces/POL/blog/1`, 'Blog posts'],
    [`${origin}/wiki/spaces/POL/pages/999`, 'no page at this address'],
    [`https://other.example/wiki/spaces/POL/pages/${PAGE}`, 'another site'],
  ] as const)
    expect(await send(typed)).toMatchObject({ field: 'key', error: expect.stringContaining(words) });
});

it('keeps a test of an earlier version done without its writes, and out of the panel', async () => {
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/issue/{id}/comment', kind: 'server-error', status: 403 }]);
  await sendAndApprove('SHOP-1');
  await forgetMember(story, 'lease', 'passedTrials');
  expect(await result()).toEqual(PASSED);
  expect((await story.panel('ben')).approvals).toEqual([]);
});

it('stays done after the notifications have been deleted', async () => {
  await sendAndApprove('SHOP-1');
  expect(await result()).toEqual(PASSED);
  accepted(await story.admin('retention/save', { days: 90 }));
  story.sandbox.clock.advance(100 * 86_400_000);
  await story.hours(3);
  expect(await story.history()).toEqual([]);
  expect(await result()).toEqual(PASSED);
});

async function surfacesFor(by: PersonName, key: string, place: Place) {
  const { sandbox } = story;
  const { accountId } = PEOPLE[by];
  const { 'baton-test': _, ...properties } = subjectOf(key)?.properties ?? {};
  return {
    properties,
    panel: await story.look(place, by),
    watchedPanel: accepted(await story.at<{ view: unknown }>(place, 'panel/watch', by)).view,
    lozenge: await sandbox.issueStatus('SHOP-1', accountId),
    byline: await sandbox.byline(PAGE, accountId),
    labels: sandbox.confluence.page(PAGE)?.labels,
    macro: (await openMacro(story, by)).lines,
    portal: await portalOf(sandbox, 'SHOP-1', accountId).status(),
    space: (await spaceRows(story, {}, by)).rows,
    all: (await allApprovals(story, {}, by)).counts,
    inbox: await story.inbox(by),
    requested: await story.own('approvals/requested', by),
    done: await story.own('approvals/done', by),
  };
}

describe.each([
  ['SHOP-1', SHOP_1],
  [PAGE, RETURN_POLICY],
])('on %s', (key, place) => {
  const surfaces = async () => [await surfacesFor('ada', key, place), await surfacesFor('ben', key, place)];

  it.each([undefined, 'approve', 'reject'] as const)('changes no surface if the real decision is %s', async (real) => {
    if (real !== undefined) {
      await story.define('Go', [step(['ben'])], { terms: { portal: true } });
      await story.start('Go', { place });
      accepted(await story.decide('ben', real, { place, comment: 'Checked' }));
    }
    await story.settle(1);
    const before = await surfaces();
    const commentCount = subjectOf(key)?.comments.length;

    for (const decision of ['approve', 'reject'] as const) {
      accepted(await send(key));
      const { id: approvalId } = accepted(await story.decide('ada', decision, { place, comment: 'Testing' }));
      const undo = await story.at(place, 'approvals/withdraw', 'ada', { approvalId, requestId: randomUUID() });
      await story.settle(1);
      expect(undo.ok).toBe(false);
      expect(await surfaces()).toEqual(before);
    }
    const comments = JSON.stringify(subjectOf(key)?.comments.slice(commentCount));
    expect(comments).toContain(COMMENT);
    expect(comments).not.toMatch(/approved|rejected/i);
  });

  it('passes with email only', async () => {
    accepted(await story.admin('mechanism/save', { usual: 'email', allowed: [] }));
    accepted(await send(key));
    await story.settle(1);
    accepted(await story.decide('ada', 'approve', { place }));
    expect(await result()).toEqual({ state: 'decided', via: expect.any(String), isEmailChosen: true });
    await story.settle(5);
    expect(JSON.stringify(subjectOf(key)?.comments)).not.toMatch(/approved/i);
  });

  it('says that Baton can’t open the subject, at the click and at the start', async () => {
    accepted(await send(key));
    story.sandbox[place.kind === 'page' ? 'confluence' : 'jira'].restrict(key, { users: [ADA] }, ADA);
    await story.press('ada', 'approve');
    expect((await progress())?.problems).toEqual([expect.stringContaining('Baton can’t open')]);
    expect(await send(key)).toMatchObject({ field: 'key', error: expect.stringContaining('Baton can’t open') });
    accepted(await send('SHOP-2'));
  });
});

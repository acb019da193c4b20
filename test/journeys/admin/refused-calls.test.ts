import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { openApi } from '../../support/api-client';
import { accepted, PEOPLE, RETURN_POLICY, step } from '../../support/story';
import { openWorkStory, type WorkStory } from '../../support/work-story';

const PORTAL = 'jira:PUT /rest/forge/*';
const CQL = 'confluence:GET /wiki/rest/api/search';
const JQL = 'jira:POST /rest/api/3/search/jql';

let story: WorkStory;
beforeEach(async () => {
  story = await openWorkStory();
});
afterEach(() => story.sandbox.close());

const refuse = (at: string, status: number, times = 9_999) =>
  story.sandbox.faults.add([{ at, kind: 'server-error', status, times }]);
const notes = () =>
  story.sandbox.kvs.dump(story.sandbox.world.site.installationId).filter(({ key }) => key.startsWith('refused:'));

/** What the row says, or nothing unless it has failed. */
async function complaint(): Promise<string> {
  const row = accepted(await story.admin('site-check/get')).checks.find(({ id }) => id === 'optional-calls');
  return row?.status === 'failed' ? `${row.effect} ${row.remedy}` : '';
}

const showInPortal = () => story.define('Hardware', [step(['ben'])], { terms: { portal: true } });
const startOnItem = () => story.start('Release approval');

async function approvePage(): Promise<void> {
  await story.define('Handbook', [step(['ben'])]);
  await story.start('Handbook', { place: RETURN_POLICY });
  await story.decide('ben', 'approve', { place: RETURN_POLICY });
}

describe.each([
  ['Approvals in the portal', PORTAL, 401, showInPortal],
  ['an edited page', CQL, 400, approvePage],
  ['an edited work item', JQL, 400, startOnItem],
  ['may not be routed', JQL, 403, () => story.report()],
  ['live updates', 'realtime:publish', 403, startOnItem],
  ['live updates', 'realtime:sign', 403, startOnItem],
])('the words "%s" for %s with %i', (words, at, status, use) => {
  it('appear once the refusal lasts, and go once the call is accepted', async () => {
    refuse(at, status);
    await use();
    expect(await complaint()).toBe('');

    await story.hours(3);
    expect(await complaint()).toContain(words);

    story.sandbox.faults.clear();
    await story.hours(2);
    expect(await complaint()).toBe('');
  });

  it('never appear after a single refusal', async () => {
    refuse(at, status, 1);
    await use();

    for (let hour = 0; hour < 2; hour += 1) {
      await story.hours(1);
      expect(await complaint()).toBe('');
    }
  });
});

it('names a daily call from its second refusal', async () => {
  await approvePage();
  refuse(CQL, 400);
  refuse('privacy:report', 403);

  await story.hours(23);
  expect(await complaint()).not.toContain('daily check');
  await story.hours(27);

  expect(await complaint()).toMatch(/daily check of approved pages.*closed accounts/);
});

it('names a query that the store refuses the sweep', async () => {
  refuse('kvs:entity/query', 400);
  await story.settle(130);

  expect(await complaint()).toMatch(/work that is due.*The hourly job/);
});

it('names the check of former admins, and clears as soon as Jira answers', async () => {
  await openApi(story);
  refuse('jira:POST /rest/api/3/permissions/check', 403);
  await story.admin('health/services');
  await story.hours(1);
  expect(await complaint()).toContain('former admins');

  story.sandbox.faults.clear();

  expect([await complaint(), notes()]).toEqual(['', []]);
});

it('names the definition whose search is refused', async () => {
  await story.define('Launch', [step(['ben'])], {
    startWhen: { op: 'at-least', fact: 'field:customfield_10103', value: 1_000 },
  });
  refuse(JQL, 400);
  await story.hours(3);

  expect(await complaint()).toContain('missed starts of “Launch”');
});

it('says nothing about a routed space that was deleted', async () => {
  await story.report();
  story.sandbox.jira.deleteProject('SHOP', PEOPLE.ada.accountId);
  await story.hours(3);

  expect(await complaint()).toBe('');
});

it('names several calls in one row, and gives their codes in the report', async () => {
  refuse(PORTAL, 401);
  refuse(CQL, 400);
  await showInPortal();
  await approvePage();
  await story.hours(3);

  expect((await complaint()).match(/portal|edited page|pending update/g)).toEqual([
    'portal',
    'edited page',
    'pending update',
  ]);
  expect(accepted(await story.admin('site-check/report')).text).toContain('Refused: portal (jira-401,');
});

it('does not add up refusals that have accepted calls between them', async () => {
  await showInPortal();

  for (let round = 0; round < 2; round += 1) {
    refuse(PORTAL, 401, 1);
    await story.hours(1);
    expect(await complaint()).toBe('');
    await story.hours(1);
  }
});

it('writes one note for a burst of refusals', async () => {
  refuse('realtime:publish', 403);
  await startOnItem();
  const first = notes();

  story.sandbox.clock.advance(10_000);
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Edited' });
  await approvePage();

  expect(first).toHaveLength(1);
  expect(notes()).toEqual(first);
});

it.each([429, 503])('notes nothing about accepted calls, or those that fail with %i', async (status) => {
  refuse('realtime:publish', status);
  await showInPortal();
  await approvePage();
  await story.hours(2);

  expect(notes()).toEqual([]);
});

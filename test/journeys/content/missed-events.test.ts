import { expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { DAY_MS } from '../../../src/base/shared/durations';
import { openStory, PEOPLE, type Story, step } from '../../support/story';

const { dev } = PEOPLE;
const is = (fact: string, ...values: string[]) => ({ op: 'is', fact, values });
const LEGAL = is('label', 'legal');
const AN_HOUR = 65;

async function startsWhen(startWhen: object): Promise<Story> {
  const story = await openStory();
  await story.settle(1);
  await story.defineByImport('Automatic', [step(['ben'])], { startWhen });
  await story.settle(1);
  return story;
}

async function editUnnoticed(story: Story, fields: Record<string, unknown>): Promise<void> {
  story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
  await story.editItem('SHOP-1', dev.accountId, fields);
}

const started = (story: Story) => story.stored('approval').length;

it.each([
  ['a label', LEGAL, { labels: ['legal'] }],
  ['the work type', is('type', 'Epic'), { issuetype: { name: 'Epic' } }],
  ['an amount', { op: 'at-least', fact: 'field:customfield_10103', value: 999.5 }, { customfield_10103: 1_000 }],
  ['an option', is('field:customfield_10104', 'Warehouse'), { customfield_10104: { value: 'Warehouse' } }],
  ['a component', is('field:components', 'Cart'), { components: [{ name: 'Cart' }] }],
  [
    'a list with a missing option',
    is('field:customfield_10104', 'Gone', 'Warehouse'),
    { customfield_10104: { value: 'Warehouse' } },
  ],
  ['a negation', { op: 'not', of: is('field:summary', 'Release checkout 2.4 on Thursday') }, { summary: 'Other' }],
])(
  'starts one approval within an hour if the event is lost for a condition on %s',
  async (_what, startWhen, fields) => {
    const story = await startsWhen(startWhen);
    await editUnnoticed(story, fields);
    expect(started(story)).toBe(0);

    await story.settle(AN_HOUR);
    expect(await story.approval()).toMatchObject({ state: 'pending', requester: dev.accountId });
    await story.decide('ben', 'reject', 'No');
    await story.editItem('SHOP-1', dev.accountId, { priority: { name: 'Low' } });
    await story.settle(AN_HOUR);

    expect(started(story)).toBe(1);
  },
);

it('starts an approval within an hour if the event for a new work item is lost', async () => {
  const story = await startsWhen(LEGAL);
  story.sandbox.faults.add([{ at: 'event:avi:jira:created:issue', kind: 'lost' }]);
  await story.createItem(dev.accountId, { summary: 'New terms', labels: ['legal'] });

  await story.settle(AN_HOUR);

  expect(started(story)).toBe(1);
});

it('finds a lost start although the first search comes a day late', async () => {
  const story = await startsWhen(LEGAL);
  await editUnnoticed(story, { labels: ['legal'] });
  story.sandbox.clock.advance(24 * 3_600_000);

  await story.settle(AN_HOUR);

  expect(started(story)).toBe(1);
});

it('finds a lost start after Jira has refused the search for ten days', async () => {
  const story = await startsWhen(LEGAL);
  await story.settle(AN_HOUR);
  await editUnnoticed(story, { labels: ['legal'] });
  story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/search/jql', kind: 'server-error', status: 400, times: 99 }]);
  await story.settle(AN_HOUR);
  story.sandbox.clock.advance(10 * DAY_MS);
  await story.settle(AN_HOUR);
  expect(started(story)).toBe(0);

  story.sandbox.faults.clear();
  await story.settle(AN_HOUR);

  expect(started(story)).toBe(1);
});

it('starts nothing on an edited work item that met the condition before the definition was saved', async () => {
  const story = await openStory();
  await story.editItem('SHOP-1', dev.accountId, { labels: ['legal'] });
  await story.settle(1);
  await story.define('Automatic', [step(['ben'])], { startWhen: LEGAL });

  await editUnnoticed(story, { summary: 'Edited later' });
  await story.settle(AN_HOUR);

  expect(started(story)).toBe(0);
});

it('starts nothing if an approval was pending when the event was lost, even if it has closed since', async () => {
  const story = await startsWhen(LEGAL);
  await story.start('Automatic');
  await editUnnoticed(story, { labels: ['legal'] });
  await story.settle(1);
  await story.decide('ben', 'approve');

  await story.settle(AN_HOUR);

  expect(started(story)).toBe(1);
});

it.each(['pending', 'approved'])('notices a change within an hour if the approval is %s', async (state) => {
  const story = await openStory();
  await story.define('Watching', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
  await story.start('Watching');
  if (state === 'approved') await story.decide('ben', 'approve');
  await story.settle(1);
  await editUnnoticed(story, { summary: 'Something else' });
  expect(JSON.stringify(story.audited())).not.toContain('content.changed');

  await story.settle(AN_HOUR);

  expect(JSON.stringify(story.audited())).toContain('content.changed');
});

it('costs two points an hour in Jira and one in Confluence, however many unrelated work items were edited', async () => {
  const story = await startsWhen(LEGAL);
  for (let n = 0; n < 10; n += 1) await story.createItem(dev.accountId, { summary: 'Unrelated' });

  expect((await measured(story.sandbox, () => story.settle(60))).usage.points).toBe(3);
});

it('costs no points on a site without approvals or automatic definitions', async () => {
  const story = await openStory();
  await story.settle(1);

  expect((await measured(story.sandbox, () => story.settle(60))).usage.points).toBe(0);
});

it('postpones the search while the quota is nearly used up, and catches up on the missed hour later', async () => {
  const story = await startsWhen(LEGAL);
  await story.settle(AN_HOUR);
  await editUnnoticed(story, { labels: ['legal'] });
  for (let minutes = 0; minutes < 180; minutes += 1) {
    story.sandbox.quota.leave(1_000);
    await story.panel();
    await story.settle(1);
  }
  expect(started(story)).toBe(0);

  await story.settle(2 * AN_HOUR);

  expect(started(story)).toBe(1);
});

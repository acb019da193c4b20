import { expect, it } from 'vitest';
import type { Answer, ApprovalView } from '../../../src/app/contract';
import { openStory, PEOPLE, type Story, step, TEAM } from '../../support/story';

const EDIT = { summary: 'Twice the price' };

async function started(onChange: string): Promise<Story> {
  const story = await openStory();
  await story.define('Sign-off', [step(['ben'], { comment: 'always' })], { terms: { changes: { onChange } } });
  await story.start('Sign-off');
  return story;
}

/** Loads Ben's inbox, and returns a function that approves the loaded row. */
async function loadRow(story: Story): Promise<() => Promise<Answer<ApprovalView>>> {
  const { approvalId, task } = (await story.inbox('ben'))[0] ?? {};
  const seen = task?.type === 'decide' ? task.content : undefined;
  const input = { approvalId, decision: 'approve', comment: 'Fine', seen, requestId: crypto.randomUUID() };
  return () => story.own('approvals/decide', 'ben', input);
}

it.each(['tell', 'ask-again'])('refuses a decision on a stale inbox row under the policy "%s"', async (policy) => {
  const story = await started(policy);
  const approve = await loadRow(story);
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, EDIT);

  expect(await approve()).toMatchObject({ ok: false, field: 'seen' });
  expect(await (await loadRow(story))()).toMatchObject({ value: { state: 'approved' } });
});

it.each([
  ['tell', { ok: false, field: 'seen' }],
  ['mark', { ok: false, error: expect.stringContaining('request approval again') }],
  ['ignore', { ok: true }],
])('applies the policy "%s" to an edit whose event hasn’t arrived yet', async (policy, answer) => {
  const story = await started(policy);
  const approve = await loadRow(story);
  story.sandbox.jira.edit('SHOP-1', { fields: EDIT }, PEOPLE.ada.accountId);

  expect(await approve()).toMatchObject(answer);
});

it('confirms a repeated decision even if the content was edited after the original one', async () => {
  const story = await started('tell');
  const approve = await loadRow(story);
  await approve();
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, EDIT);

  expect(await approve()).toMatchObject({ ok: true });
});

it('refuses a Slack form opened before an edit, and shows its comment so that it can be copied', async () => {
  const story = await started('ask-again');
  await story.press('ben', 'approve-form');
  await story.editItem('SHOP-1', PEOPLE.ada.accountId, EDIT);

  await story.submit('ben', { comment: 'A fair price' });

  expect(story.message('ben').text).toMatch(/Read the new version.*A fair price/s);
  expect((await story.approval()).state).toBe('pending');
  const { channel = '', ts = '' } = story.requests('ben')[0] ?? {};
  await story.sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE.ben.slack, actionId: 'approve-form' });
  await story.submit('ben', { comment: 'Still fair' });
  expect((await story.approval()).state).toBe('approved');
});

it('refuses both decisions when two detect the same edit concurrently', async () => {
  const story = await started('tell');
  const [one, other] = [await loadRow(story), await loadRow(story)];
  story.sandbox.jira.edit('SHOP-1', { fields: EDIT }, PEOPLE.ada.accountId);

  expect(await Promise.all([one(), other()])).toMatchObject([{ field: 'seen' }, { field: 'seen' }]);
});

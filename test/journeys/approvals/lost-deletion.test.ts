import { afterEach, beforeEach, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { DAY_MS } from '../../../src/base/shared/durations';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';

const ada = PEOPLE.ada.accountId;

let story: Story;
let definitionId: string;
beforeEach(async () => {
  story = await openStory();
  definitionId = await story.define('Launch', [step(['ben'])]);
});
afterEach(() => story.sandbox.close());

async function afterLostEvent(change: () => unknown, place = SHOP_1): Promise<string> {
  const { id } = await story.start('Launch', { place, by: 'dev' });
  story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
  change();
  story.sandbox.clock.advance(8 * DAY_MS);
  await story.hours(1);
  story.sandbox.faults.clear();
  return id;
}

async function confirm(approvalId: string) {
  const answer = await story.admin('approvals/confirm-deletion', { approvalId });
  await story.settle(10);
  return answer;
}

const stuck = async () => accepted(await story.admin('approvals/stuck', {})).rows;
const hideFromBaton = (users: string[]) => story.sandbox.jira.restrict(SHOP_1.id, { users }, ada);

it.each([
  ['work item', SHOP_1, () => story.sandbox.jira.delete('SHOP-1', ada)],
  ['page', RETURN_POLICY, () => story.sandbox.confluence.trash(RETURN_POLICY.id, ada)],
])('ends the approval of a %s once an admin confirms its deletion', async (_, place, remove) => {
  const id = await afterLostEvent(remove, place);
  expect(await stuck()).toMatchObject([{ approvalId: id, mayBeDeleted: true }]);

  accepted(await confirm(id));
  accepted(await confirm(id));

  expect(await stuck()).toEqual([]);
  expect(JSON.stringify(story.message('ben').blocks)).not.toContain('apr-approve');
  expect(story.audited().filter((entry) => JSON.stringify(entry).includes('approval.closed'))).toMatchObject([
    { actor: ada },
  ]);
  expect((await story.history()).map(({ kind }) => kind)).not.toContain('outcome-comment');
});

it('notices the deletion even if the definition ignores edits', async () => {
  const definition = { name: 'Launch', steps: [step(['ben'])], terms: { changes: { onChange: 'ignore' } } };
  accepted(await story.admin('definitions/save', { id: definitionId, definition }));

  await afterLostEvent(() => story.sandbox.jira.delete('SHOP-1', ada));

  expect(await stuck()).toMatchObject([{ mayBeDeleted: true }]);
});

it('refuses if the admin can open the work item', async () => {
  const id = await afterLostEvent(() => hideFromBaton([ada]));

  expect(await confirm(id)).toMatchObject({ ok: false });
  expect(await stuck()).toMatchObject([{ mayBeDeleted: false }]);
});

it('refuses if Baton can open the work item', async () => {
  const { id } = await story.start('Launch', { by: 'dev' });
  hideFromBaton([PEOPLE.dev.accountId, APP_ACCOUNT.accountId]);

  expect(await confirm(id)).toMatchObject({ ok: false });
  expect(await story.approval('dev')).toMatchObject({ state: 'pending' });
});

import { expect, it } from 'vitest';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, type Story, step } from '../../support/story';
import { watchInbox } from '../../support/watching';
import { openWorkStory } from '../../support/work-story';

const [ADA, BEN] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId];
const POLICIES = '40001';

function admitByRole({ sandbox: { confluence } }: Story): void {
  confluence.refusePermissionChecks(true);
  confluence.restrictSpace(POLICIES, { users: [ADA], roles: { viewer: [BEN] } });
}

it.each([
  ['Jira', SHOP_1, ({ sandbox }: Story) => sandbox.jira.letAppBrowseUsers(false), 'Browse users and groups'],
  ['Confluence', RETURN_POLICY, admitByRole, 'roles and teams'],
])(
  'directs an approver to %s if their access can’t be confirmed, and names the cause under Health',
  async (product, place, obscure, cause) => {
    const story = await openStory();
    await story.define('Review', [step(['ben'])]);
    await story.start('Review', { place });
    obscure(story);

    const { told } = await story.press('ben', 'approve');

    for (const text of [
      told,
      wordsOf(story.message('ben')),
      wordsOf(await story.openHome('ben')),
      await story.command('ben', ''),
    ]) {
      expect(text).toContain(`Baton can’t confirm your access. Decide in ${product}.`);
      expect(text).not.toContain('can’t open');
    }
    expect(story.messages('ada')).toEqual([]);
    expect(accepted(await story.admin('approvals/without-access')).rows[0]?.problem).toContain(cause);
    expect(await story.inbox('ben')).toMatchObject([{ task: { kinds: expect.arrayContaining(['approve']) } }]);
    expect(accepted(await story.decide('ben', 'approve', { place })).state).toBe('approved');
  },
);

it.each([false, true])(
  'lets licensed users decide until the space is restricted (permission checks refused: %s)',
  async (isRefused) => {
    const story = await openStory();
    const { confluence } = story.sandbox;
    confluence.refusePermissionChecks(isRefused);
    confluence.restrictSpace(POLICIES, { classes: ['ALL_LICENSED_USERS'] });
    await story.define('Review', [step(['ben', 'cleo'])]);
    await story.start('Review', { place: RETURN_POLICY });
    expect((await story.press('cleo', 'approve')).told).toContain('You approved');

    confluence.restrictSpace(POLICIES, { classes: ['ALL_PRODUCT_ADMINS'] });
    await story.hours(1);
    await story.press('ben', 'approve');

    expect((await story.approval('ada', RETURN_POLICY)).state).toBe('pending');
    expect(story.headlines('ben')).toEqual([`Approval requested: a page${isRefused ? '' : ' you can’t open'}`]);
  },
);

it.each([1, 6])('offers %i work item(s) without summaries if Baton may not browse users', async (count) => {
  const story = await openWorkStory({ members: ['ben'] });
  story.sandbox.jira.letAppBrowseUsers(false);

  await story.report(count);

  expect(story.read('ben').at(-1)).toMatch(/Decide in Jira\.\n\[check-access\] \[open\]/);
  expect(story.read('ben').join()).not.toMatch(/Cart is empty|can’t open/);
  expect((await watchInbox(story, 'ben')()).view?.offers).toHaveLength(count);
  expect(accepted(await story.admin('health/permissions')).missing).toEqual(['Browse users and groups']);

  story.sandbox.jira.letAppBrowseUsers(true);
  await story.answer('ben', 'check-access');
  expect(story.read('ben').at(-1)).toContain('Cart is empty');
});

it('doesn’t offer a waiting work item while it is hidden from Baton', async () => {
  const story = await openWorkStory({ members: ['ben'], pool: { capacity: 1 } });
  const { jira } = story.sandbox;
  await story.report();
  await story.answer('ben', 'accept');
  await story.report();
  jira.restrict('SHOP-4', { users: [ADA] }, ADA);

  await jira.close('SHOP-3', BEN);
  await story.settle(10);
  expect(story.read('ben')).toHaveLength(1);

  jira.restrict('SHOP-4', undefined, ADA);
  await story.settle(10);
  expect(story.read('ben').at(-1)).toContain('SHOP-4');
});

it('renders App Home without titles while Jira doesn’t respond, and names a way to decide that works then', async () => {
  const story = await openStory();
  await story.define('Review', [step(['ben'])]);
  await story.start('Review');
  await story.hours(2);
  story.sandbox.faults.add([{ at: 'jira:*', kind: 'server-error', times: 1000 }]);

  for (const text of [wordsOf(await story.openHome('ben')), await story.command('ben', '')])
    expect(text).toMatch(/Baton can’t confirm your access\. Use the buttons in the original message/);

  await story.press('ben', 'approve');
  story.sandbox.faults.clear();
  await story.settle(30);
  expect((await story.approval()).state).toBe('approved');
});

import { expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { type Options, openApproved, openPolicy, PAGE } from './policy';

async function openRestored(options: Options) {
  const policy = await openApproved(options);
  policy.sandbox.confluence.trash(PAGE.id, accountId('cleo'));
  await policy.wait(1);
  // Saving a page that is in the trash only restores it.
  await policy.edit('cleo', 150);
  await policy.wait(1);
  return policy;
}

it('takes Baton’s label off a page that is edited after it came back from the trash', async () => {
  const policy = await openRestored({ terms: { onApproved: [{ type: 'add-label', label: 'approved' }] } });
  const labels = () => JSON.stringify(policy.sandbox.confluence.page(PAGE.id)?.labels);
  expect(labels()).toContain('approved');

  await policy.edit('dev', 950);
  await policy.wait(2);

  expect([await policy.byline(), labels()]).toEqual(['Approval outdated', '[]']);
});

it('reopens the approval at an undo once the page is back', async () => {
  const policy = await openRestored({ terms: { undoMinutes: 10 } });

  expect(await policy.call('ben', 'approvals/withdraw')).toMatchObject({ state: 'pending' });
});

it('asks no one to repeat an expired request while its page is in the trash', async () => {
  const policy = await openPolicy({ step: { deadline: { dueInMinutes: 60 } } });
  await policy.start();
  await policy.days(1);
  policy.sandbox.confluence.trash(PAGE.id, accountId('cleo'));
  await policy.wait(1);
  expect(policy.last('rita')?.label).toBe('No action needed');

  await policy.edit('cleo', 150);

  expect((await policy.newest('rita')).turns).toMatchObject([{ task: 'replace-expired' }]);
});

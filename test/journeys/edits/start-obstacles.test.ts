import { expect, it } from 'vitest';
import { POLICIES } from '../../../sandbox/world/pages';
import { accountId } from '../../../sandbox/world/world';
import { GO_AHEAD, openTeam } from '../requests/team';
import { openApproved, openPolicy, PAGE, type Policy, PUBLISHED, RENEWING } from './policy';

const ONLY_HANDBOOK = { ...RENEWING, scope: { type: 'chosen', projects: [], spaces: ['POL'] } };
const NOT_OFFERED = 'isn’t offered in this space. Select Request approval';
const CHOSEN = { chosen: [{ step: 0, people: [accountId('ben')] }] };

async function moveTo({ sandbox, wait }: Policy, space: string): Promise<void> {
  sandbox.confluence.move(PAGE.id, space, accountId('ada'));
  await wait(1);
}

async function expectAdvice(policy: Policy, advice: string): Promise<void> {
  expect(policy.last('dev')?.words).toContain(advice);
  expect(policy.last('dev')?.buttons).not.toContain('request-again');
  const { may, notRenewed, renewsAt } = await policy.newest('dev');
  expect([may.restart, notRenewed, renewsAt]).toEqual([false, expect.stringContaining(advice), undefined]);
}

it('promises no renewal outside the definition’s spaces, and offers the button once the page is back', async () => {
  const policy = await openApproved(ONLY_HANDBOOK);
  await moveTo(policy, PUBLISHED);
  await policy.edit('dev', 950);
  await expectAdvice(policy, NOT_OFFERED);

  await moveTo(policy, POLICIES);
  await policy.press('dev', 'request-again');
  expect([await policy.states(), policy.labels('dev')]).toEqual([['pending', 'approved'], ['Sent for approval']]);
});

it('takes its promise back if the page moves after the edit', async () => {
  const policy = await openApproved(ONLY_HANDBOOK);
  await policy.edit('dev', 950);
  await moveTo(policy, PUBLISHED);

  await expectAdvice(policy, NOT_OFFERED);
  expect(policy.messages('dev')[0]?.words).toMatch(/^No action needed.*You’ll hear if there’s more to do/s);
});

it('offers no Request again after a rejection outside the definition’s spaces', async () => {
  const policy = await openApproved(ONLY_HANDBOOK);
  await policy.edit('dev', 950);
  await policy.press('dev', 'request-again');
  await moveTo(policy, PUBLISHED);
  await policy.decide('ben', 'reject');

  await expectAdvice(policy, NOT_OFFERED);
});

it.each([
  ['No step of the definition applies', { when: { op: 'is', fact: 'label', values: ['legal'] } }],
  ['Choose the approvers', { asks: { type: 'chosen' } }],
])('says “%s” after the definition has changed', async (advice, change) => {
  const policy = await openApproved(RENEWING);
  const definition = { ...policy.definition, steps: policy.definition.steps.map((step) => ({ ...step, ...change })) };
  await policy.asAdmin('definitions/save', { id: policy.definitionId, definition });
  await policy.edit('dev', 950);

  await expectAdvice(policy, advice);
});

it.each<[string, (policy: Policy) => unknown]>([
  ['Direct requests are turned off', ({ asAdmin }) => asAdmin('direct/save', { isOn: false })],
  ['can’t ask the same approvers', ({ sandbox }) => sandbox.jira.setActive(accountId('ben'), false)],
])('says “%s” after a direct request', async (advice, obstruct) => {
  const policy = await openPolicy();
  await policy.start('rita', { definitionId: 'def-direct', ...CHOSEN });
  await policy.decide('ben');
  await obstruct(policy);
  await policy.wait(15);
  await policy.edit('dev', 950);

  await expectAdvice(policy, advice);
});

it('offers no Request again after an expiry while the definition is archived', async () => {
  const policy = await openPolicy({ step: { deadline: { dueInMinutes: 60 } } });
  await policy.start();
  await policy.asAdmin('definitions/archive', { id: policy.definitionId, archived: true });
  await policy.days(2);

  expect(policy.last('rita')?.words).toContain('The definition was archived. Select Request approval');
  expect(policy.last('rita')?.buttons).not.toContain('request-again');

  await policy.asAdmin('definitions/archive', { id: policy.definitionId, archived: false });
  const { may, notRenewed } = await policy.newest('rita');
  expect([may.restart, notRenewed]).toEqual([true, undefined]);
});

it('takes an obstacle that has passed out of the notice, even if no one opens the panel', async () => {
  const policy = await openPolicy();
  await policy.start('rita', { definitionId: 'def-direct', ...CHOSEN });
  await policy.decide('ben');
  await policy.asAdmin('direct/save', { isOn: false });
  await policy.wait(15);
  await policy.edit('dev', 950);
  expect(policy.last('dev')?.words).toContain('turned off');

  await policy.asAdmin('direct/save', { isOn: true });
  await policy.days(2);

  expect(policy.messages('dev').map(({ buttons }) => buttons.includes('request-again'))).toEqual([true]);
});

it('offers no Request again on a work item to which no step applies any more', async () => {
  const team = await openTeam({ steps: [{ ...GO_AHEAD, when: { op: 'is', fact: 'label', values: ['big'] } }] });
  await team.editFields({ labels: ['big'] });
  await team.start();
  await team.decide('lea');
  await team.wait(11);
  await team.editFields({ labels: [], summary: 'Small fix' });

  expect(team.last('rita')).toMatch(/^Approval outdated.*No step of the definition applies/s);
  expect(team.last('rita')).not.toContain('[Request again]');
});

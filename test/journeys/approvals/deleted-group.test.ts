import { expect, it, onTestFinished } from 'vitest';
import { defaultWorld } from '../../../sandbox/world/world';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, step } from '../../support/story';

const LEGAL = { id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7b01', name: 'legal' };
const SECURITY = { id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7b02', name: 'security' };
const ALL = { type: 'all' };

/** One step asks Legal, which is Ben, and Security, which is Cleo. */
async function givenContract(quorum: object = ALL, more: object = {}) {
  const groups = [
    ...defaultWorld.groups,
    { ...LEGAL, members: [PEOPLE.ben.accountId] },
    { ...SECURITY, members: [PEOPLE.cleo.accountId] },
  ];
  const story = await openStory({ world: { ...defaultWorld, groups } });
  onTestFinished(() => story.sandbox.close());
  const steps = [step([], { asks: { type: 'group', groups: [LEGAL, SECURITY] }, quorum, ...more })];
  await story.define('Contract', steps, { terms: { changes: { onChange: 'ask-again' } } });
  return {
    ...story,
    jira: story.sandbox.jira,
    definition: { name: 'Contract', steps },
    async stateAfterBen() {
      await story.decide('ben', 'approve');
      return (await story.approval()).state;
    },
  };
}

it.each([ALL, { type: 'percent', percent: 60 }, { type: 'all-responded' }])(
  'is stuck under the quorum $type if one of its groups was deleted, and says why',
  async (quorum) => {
    const story = await givenContract(quorum);
    story.jira.deleteGroup(SECURITY.id);
    await story.start('Contract');
    await story.hours(25);

    expect(await story.stateAfterBen()).toBe('pending');
    expect(story.messages('ada').map(wordsOf).join()).toContain('had a deleted group among its approvers');
    expect(accepted(await story.own('approvals/requested', 'ada'))).toMatchObject({
      rows: [{ progress: { isStuck: true } }],
    });
    const test = accepted(await story.admin('definitions/dry-run', { definition: story.definition, subject: SHOP_1 }));
    expect(test.steps[0]?.problem).toContain('deleted group');
  },
);

it('asks the remaining group too once an admin has added an approver', async () => {
  const story = await givenContract();
  story.jira.deleteGroup(SECURITY.id);
  await story.start('Contract');

  accepted(await story.act('ada', { type: 'add-approver', step: 0, who: PEOPLE.cleo.accountId, reason: 'Security' }));

  expect(accepted(await story.decide('cleo', 'approve')).state).toBe('pending');
  expect(await story.stateAfterBen()).toBe('approved');
});

it('stays stuck for the remaining group after an escalation', async () => {
  const escalate = [{ afterMinutes: 60, to: PEOPLE.dev.accountId }];
  const story = await givenContract(ALL, { deadline: { dueInMinutes: 6_000, onExpiry: 'wait', escalate } });
  story.jira.deleteGroup(SECURITY.id);
  await story.start('Contract');
  await story.hours(26);

  expect(await story.stateAfterBen()).toBe('pending');
});

it.each(['nothing', 'an edit', 'a restart'])(
  'doesn’t pass without a group that is deleted while the step is open, followed by %s',
  async (next) => {
    const story = await givenContract();
    await story.start('Contract');
    story.jira.deleteGroup(SECURITY.id);
    await story.hours(25);
    if (next === 'an edit') await story.editItem('SHOP-1', PEOPLE.ada.accountId, { summary: 'Sign it' });
    if (next === 'a restart') accepted(await story.act('ada', { type: 'restart' }));
    await story.settle(10);

    expect((await story.decide('cleo', 'approve')).ok).toBe(false);
    expect(await story.stateAfterBen()).toBe('pending');
  },
);

it('is approved without the deleted group if one approval is enough', async () => {
  const story = await givenContract({ type: 'any' });
  story.jira.deleteGroup(SECURITY.id);
  await story.start('Contract');

  expect(await story.stateAfterBen()).toBe('approved');
});

it('is approved by everyone else if a group exists but is empty', async () => {
  const story = await givenContract();
  story.jira.setMembers(SECURITY.id, []);
  await story.start('Contract');

  expect(await story.stateAfterBen()).toBe('approved');
});

import { expect, it } from 'vitest';
import type { PanelView } from '../../../src/app/contract';
import { actionsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1_NAME, type Story, step } from '../../support/story';

const { ben, cleo, dev } = PEOPLE;
const RELEASE_MANAGERS = { id: '3a5e0a52-6f35-4b2e-9d0c-1c6f9f2d7a01', name: 'release-managers' };
const APPROVERS_ROLE = { id: '10101', name: 'Approvers' };
const APPROVERS_FIELD = { id: 'customfield_10101', name: 'Approvers' };

const fillIn = (story: Story, ...people: { accountId: string }[]) =>
  story.editItem('SHOP-1', dev.accountId, { [APPROVERS_FIELD.id]: people.map(({ accountId }) => ({ accountId })) });

it.each([
  ['members of a group', { type: 'group', groups: [RELEASE_MANAGERS] }],
  ['people and groups in a project role', { type: 'role', role: APPROVERS_ROLE }],
])('asks the %s, except those the step excludes', async (_who, asks) => {
  const story = await openStory();
  await story.define('Looked up', [step([], { asks, exclude: ['assignee'] })]);

  await story.start('Looked up');

  const [first] = (await story.approval()).steps;
  expect(first?.approvers.map(({ id }) => id).sort()).toEqual([ben.accountId, cleo.accountId].sort());
  expect(choicesOf(story.message('cleo'))).toEqual(['approve', 'reject']);
  expect(story.mailsTo('dev')).toEqual([]);
});

it.each([
  ['group', { type: 'group', groups: [RELEASE_MANAGERS] }, 'group/member', 403, 'Browse users and groups'],
  ['role', { type: 'role', role: APPROVERS_ROLE }, 'project/*', 404, 'Administer projects'],
])('names the missing permission for reading a %s, and asks its members once granted', async (...given) => {
  const [, asks, path, status, permission] = given;
  const story = await openStory();
  story.sandbox.faults.add([{ at: `jira:GET /rest/api/3/${path}`, kind: 'server-error', status, times: 100 }]);
  await story.define('Looked up', [step([], { asks })]);

  await story.start('Looked up');
  const [stuck] = (await story.approval()).steps;
  expect(stuck?.deadlock).toContain(`“${permission}”`);
  expect(wordsOf(story.message('ada'))).toContain(`“${permission}”`);
  story.sandbox.faults.clear();
  await story.settle(15);

  expect((await story.approval()).steps[0]?.deadlock).toBeUndefined();
  expect(choicesOf(story.message('cleo'))).toEqual(['approve', 'reject']);
});

it('asks the people in a field, and switches approvers when the field changes', async () => {
  const story = await openStory();
  await story.define('By field', [step([], { asks: { type: 'field', field: APPROVERS_FIELD } })]);
  await story.start('By field');
  expect((await story.approval()).steps[0]?.deadlock).toBeTruthy();
  expect(story.headlines('ada')).toEqual([`Approval stuck: ${SHOP_1_NAME}`]);

  await fillIn(story, ben);
  expect(choicesOf(story.message('ben'))).toEqual(['approve', 'reject']);
  await fillIn(story, cleo);

  expect(wordsOf(story.message('ben'))).toContain('no longer an approver');
  expect(choicesOf(story.message('ben'))).toEqual([]);
  expect(await story.decide('ben', 'approve')).toMatchObject({ ok: false });
  expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: true, value: { state: 'approved' } });
});

it('offers Remind for a stuck step only while an approver has yet to decide', async () => {
  const story = await openStory();
  const twoOfTwo = { quorum: { type: 'number', pass: 2 }, exclude: ['requester'] };
  await story.define('Too few', [step(['ben', 'cleo'], twoOfTwo)]);
  await story.start('Too few', { by: 'ben' });
  await story.settle(1);
  expect(story.headlines('ben')).toEqual([`Approval stuck: ${SHOP_1_NAME}`]);
  expect(actionsOf(story.message('ben'))).toContain('remind');

  await story.decide('cleo', 'approve');
  expect(actionsOf(story.message('ben'))).not.toContain('remind');
  await story.withdraw('cleo');
  expect(actionsOf(story.message('ben'))).toContain('remind');
});

it('never lets requesters approve their own request, and waits for an administrator to add an approver', async () => {
  const story = await openStory();
  await story.define('Own request', [step(['ben'], { exclude: ['requester'] })]);

  await story.start('Own request', { by: 'ben' });

  expect(await story.decide('ben', 'approve')).toMatchObject({ ok: false });
  expect([story.headlines('ben'), story.headlines('ada')]).toEqual([
    [`Approval stuck: ${SHOP_1_NAME}`],
    [`Approval stuck: ${SHOP_1_NAME}`],
  ]);
  expect(accepted(await story.admin('approvals/stuck')).rows).toMatchObject([{ definitionName: 'Own request' }]);
  const reason = 'Ben asks himself';
  await story.act('ada', { type: 'add-approver', step: 0, who: cleo.accountId, reason });
  expect(accepted(await story.admin('approvals/stuck')).rows).toEqual([]);
  expect(await story.decide('cleo', 'approve')).toMatchObject({ ok: true, value: { requester: ben.accountId } });
});

const ENDING_DECISIONS = ['approve', 'reject', 'request-changes'] as const;
const UNDOABLE = { terms: { undoMinutes: 60 } };
const allow = { requestChanges: true, abstain: false };

it.each(ENDING_DECISIONS)('takes Undo from an approver who leaves the field after they %s', async (kind) => {
  const story = await openStory();
  await fillIn(story, ben);
  await story.define('By field', [step([], { asks: { type: 'field', field: APPROVERS_FIELD }, allow })], UNDOABLE);
  await story.start('By field');
  accepted(await story.decide('ben', kind, { comment: 'See above' }));
  expect(actionsOf(story.message('ben'))).toContain('withdraw');

  await fillIn(story, cleo);

  expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
  expect((await story.approval('ben')).may.withdraw).toBeUndefined();

  await fillIn(story, ben);
  accepted(await story.withdraw('ben'));
});

it.each([...ENDING_DECISIONS.map((kind) => [kind, 'any'] as const), ['approve', 'all'] as const])(
  'shows no Undo in the panel after leaving the group, for %s under the quorum %s',
  async (kind, type) => {
    const story = await openStory();
    const asks = { type: 'group', groups: [RELEASE_MANAGERS] };
    const setMembers = (...people: { accountId: string }[]) =>
      story.sandbox.jira.setMembers(
        RELEASE_MANAGERS.id,
        people.map(({ accountId }) => accountId),
      );
    const undoInPanel = async () => {
      const { view } = accepted(await story.onItem<{ view: PanelView }>('panel/watch', 'ben'));
      return accepted(view.approvals).approvals[0]?.may.withdraw;
    };
    setMembers(...(type === 'all' ? [ben, cleo] : [ben]));
    await story.define('By group', [step([], { asks, allow, quorum: { type } })], UNDOABLE);
    await story.start('By group');
    accepted(await story.decide('ben', kind, { comment: 'See above' }));
    expect(await undoInPanel()).toBeDefined();

    setMembers(cleo);
    await story.settle(10);

    expect(await undoInPanel()).toBeUndefined();
    await story.settle();
    expect(actionsOf(story.message('ben'))).not.toContain('withdraw');
  },
);

import { afterEach, expect, it } from 'vitest';
import { defaultWorld, type World } from '../../../sandbox/world/world';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
const FINISH = '21';
const [SHOP, WARE] = ['10000', '10010'];

/** Ben administers only SHOP. The role Approvers is Dev in SHOP, and Cleo in WARE. */
const world: World = {
  ...defaultWorld,
  roles: [
    { id: 10002, name: 'Administrators', actors: [{ projectId: SHOP, accountId: ben.accountId }] },
    {
      id: 10101,
      name: 'Approvers',
      actors: [
        { projectId: SHOP, accountId: dev.accountId },
        { projectId: WARE, accountId: cleo.accountId },
      ],
    },
  ],
};
const BY_ROLE = step([], { name: 'Finance', asks: { type: 'role', role: { id: '10101', name: 'Approvers' } } });

let story: Story;
afterEach(() => story.sandbox.close());

const key = () => story.sandbox.jira.workItem('SHOP-1')?.key ?? '';
const moveTo = (project: string) => story.moveToProject(key(), ben.accountId, project);
const finish = () => story.move(key(), ben.accountId, FINISH);

/** Ada asks in WARE, whose workflow has the gate, and Ben moves the work item to SHOP. */
async function askAndMove(...steps: object[]): Promise<void> {
  story = await openStory({ world });
  const definitionId = await story.define('Large order', steps);
  const validator = { module: 'approval-gate', configuration: { definitionId } };
  story.sandbox.jira.setValidators({ project: 'WARE', transition: FINISH }, [validator]);
  await story.moveToProject('SHOP-1', ada.accountId, 'WARE');
  await story.start('Large order');
  await moveTo('SHOP');
}

const giveToDev = async () =>
  accepted(
    await story.act('ben', { type: 'reassign', step: 0, from: cleo.accountId, to: dev.accountId, reason: 'Faster.' }),
  );

it.each([
  ['the other space’s role', BY_ROLE, async () => {}],
  ['a person whom the other space’s admin chose', step(['cleo'], { name: 'Finance' }), giveToDev],
])('keeps the gate closed after an approval by %s', async (_who, finance, prepare) => {
  await askAndMove(finance);
  await prepare();
  accepted(await story.decide('dev', 'approve'));

  await moveTo('WARE');

  expect(await finish()).toContain('is outdated: step “Finance” was approved for another space');
  expect(story.property()).toMatchObject({ state: 'outdated', approved: [] });
  expect(wordsOf(story.message('ada'))).toContain('after a move to another space');
});

it('keeps the gate closed after the other space’s role voted for both Yes and No', async () => {
  const options = [{ name: 'Yes' }, { name: 'No', rejects: true }];
  await askAndMove({ ...BY_ROLE, vote: { options, choice: 'multiple', tie: 'first' } });
  accepted(await story.decide('dev', 'vote', { options: [0, 1] }));

  await moveTo('WARE');

  expect(await finish()).toContain('is outdated: step “Finance” was approved for another space');
});

it('keeps the gate closed even if the event for moving back is lost', async () => {
  await askAndMove(BY_ROLE);
  accepted(await story.decide('dev', 'approve'));
  story.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost', times: 9 }]);

  await moveTo('WARE');

  expect(await finish()).toContain('is outdated');
});

it('asks the definition’s own approver again if the approval is still open', async () => {
  await askAndMove(step(['cleo'], { name: 'Finance' }), step(['ben']));
  await giveToDev();
  accepted(await story.decide('dev', 'approve'));

  await moveTo('WARE');
  accepted(await story.decide('ben', 'approve'));
  expect(await finish()).toContain('is still pending');

  await story.press('cleo', 'approve');
  expect(await finish()).toBe('Done');
});

import { describe, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { MORE_FIELDS } from '../../../sandbox/world/fields';
import { openApi } from '../../support/api-client';
import { atLeast, is, not, openFieldStory, order } from '../../support/field-story';
import { DEPARTMENT } from '../../support/list-values';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, RELEASES, SHOP_1, SHOP_2, type Story, step, TEAM } from '../../support/story';

const FINISH = '21';
const amount = { id: AMOUNT };
const LARGE = atLeast(amount, 5_000);
const MANAGER = step(['ben'], { name: 'Manager' });
const FINANCE = step(['cleo'], { name: 'Finance', when: LARGE });

const statesOf = async (story: Story) => (await story.approval()).steps.map(({ state }) => state);
const finish = (story: Story) => story.move('SHOP-1', PEOPLE.ada.accountId, FINISH);

async function openOrder(definition: object) {
  const story = await openFieldStory();
  const { id: definitionId } = accepted(await story.admin('definitions/save', { definition }));
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [
    { module: 'approval-gate', configuration: { definitionId } },
  ]);
  return { ...story, definitionId };
}

describe('an empty amount', () => {
  const watched = { terms: { changes: { onChange: 'ask-again' } } };

  it('asks Finance, warns the requester first, and tells the approvers why', async () => {
    const story = await openOrder(order(LARGE));
    await story.set({ id: 'summary' }, 'A machine for 80,000');
    const preview = await story.at(SHOP_1, 'approvals/preview', 'ada', { definitionId: story.definitionId });
    await story.start('Order');

    expect(JSON.stringify(preview)).toContain('Asked anyway, because “Amount” is empty.');
    expect(await story.reachesFinance()).toBe(true);
    expect(await finish(story)).toContain('is still pending');
    expect(wordsOf(story.message('cleo'))).toContain('empty, so Finance is asked');
    expect(story.ownerNotices()).toEqual([]);

    await story.press('cleo', 'approve');
    expect(await finish(story)).toBe('Done');
  });

  it('ends in "approved" without Finance once a small amount is filled in, and the manager has seen it', async () => {
    const story = await openOrder(order(LARGE, watched));
    await story.start('Order');
    await story.press('ben', 'approve');

    await story.set(amount, 500);
    await story.settle(10);

    expect(await statesOf(story)).toEqual(['open', 'left-out']);
    expect(wordsOf(story.message('cleo'))).toContain('It has been filled in, and the step doesn’t apply.');
    expect([actionsOf(story.message('cleo')).includes('approve'), await story.inbox('cleo')]).toEqual([false, []]);
    await story.press('ben', 'approve');
    expect(await finish(story)).toBe('Done');
  });

  it('asks the next step if Finance comes first, and Finance again if the amount is raised', async () => {
    const story = await openOrder(order(LARGE, { ...watched, steps: [FINANCE, MANAGER] }));
    await story.start('Order');

    await story.set(amount, 500);
    expect(await statesOf(story)).toEqual(['left-out', 'open']);
    expect(actionsOf(story.message('ben'))).toContain('approve');

    await story.set(amount, 9_000);
    await story.settle(10);
    await story.press('cleo', 'approve');
    await story.press('ben', 'approve');
    expect(await finish(story)).toBe('Done');
  });

  describe.each(['approve', 'reject'] as const)('after Finance has undone its decision to %s', (kind) => {
    async function decideInFinance() {
      const story = await openOrder(order(LARGE, { terms: { undoMinutes: 30, changes: { onChange: 'ignore' } } }));
      await story.start('Order');
      await story.press('ben', 'approve');
      accepted(await story.decide('cleo', kind, { comment: 'Checked' }));
      return story;
    }

    it('lets Finance decide again if a small amount came before the undo', async () => {
      const story = await decideInFinance();
      await story.set(amount, 500);

      accepted(await story.withdraw('cleo'));
      await story.settle(10);

      expect(await statesOf(story)).toEqual(['approved', 'open']);
      accepted(await story.decide('cleo', 'approve'));
      await story.settle(31);
      expect(await finish(story)).toBe('Done');
    });

    it('goes on without Finance if a small amount follows the undo', async () => {
      const story = await decideInFinance();
      accepted(await story.withdraw('cleo'));

      await story.set(amount, 500);

      expect(await statesOf(story)).toEqual(['approved', 'left-out']);
    });
  });

  it('tells a channel nothing about the reason', async () => {
    const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    const story = await openOrder(order(LARGE, { steps: [FINANCE, MANAGER], terms: { delivery } }));
    const posts = () =>
      story.sandbox.slack
        .messages(TEAM)
        .filter(({ channel }) => channel === RELEASES)
        .map(wordsOf)
        .join();
    await story.start('Order');
    const before = posts();
    await story.set(amount, 500);

    expect(before).toContain('Finance');
    expect(before + posts()).not.toMatch(/empty|filled|Amount/);
  });

  it('starts a definition whose only step tests it, also if the label is older than the definition', async () => {
    const story = await openFieldStory();
    await story.labelItem('SHOP-1', PEOPLE.dev.accountId, { add: 'order' });
    await story.settle(5);
    await story.define('Order', [FINANCE], { startWhen: { op: 'is', fact: 'label', values: ['order'] } });

    await story.labelItem('SHOP-2', PEOPLE.dev.accountId, { add: 'order' });
    await story.set(amount, 9_000);

    expect(await story.inbox('cleo')).toHaveLength(2);
  });
});

it.each([MORE_FIELDS.due, MORE_FIELDS.start, MORE_FIELDS.launch])('asks a step about an empty $name', async (date) => {
  const story = await openOrder(order({ ...is(date, '2027-12'), op: 'contains' }));
  await story.start('Order');

  expect(await story.reachesFinance()).toBe(true);
});

describe('a group whose members have changed', () => {
  const GROUP = { id: '8d1b4c1e-27b4-4d53-8a5f-5a0be4c9e302', name: 'finance' };
  const definition = order(LARGE, { steps: [step([], { asks: { type: 'group', groups: [GROUP] } })] });

  async function changeGroup() {
    const story = await openOrder(definition);
    await story.start('Order', { place: SHOP_2 });
    story.sandbox.jira.setMembers(GROUP.id, [PEOPLE.cleo.accountId]);
    return story;
  }

  it('is asked with its new members five minutes later', async () => {
    const story = await changeGroup();
    await story.settle(6);
    await story.start('Order');

    expect((await story.approval()).steps[0]?.approvers).toMatchObject([{ id: PEOPLE.cleo.accountId }]);
  });

  it('shows its new members in a test at once', async () => {
    const story = await changeGroup();

    const { steps } = accepted(await story.admin('definitions/dry-run', { definition, subject: SHOP_1 }));

    expect(steps[0]?.people).toMatchObject([{ id: PEOPLE.cleo.accountId }]);
  });
});

it('counts an approval in the panel, searches, the web API, and the workflow rule after the option that left out a step was deleted', async () => {
  const story = await openOrder(order(not(is(DEPARTMENT, 'Engineering', 'Warehouse'))));
  await story.set(DEPARTMENT, { value: 'Engineering' });
  await story.start('Order');
  await story.press('ben', 'approve');

  story.sandbox.jira.deleteValue(DEPARTMENT.id, 'Engineering');

  expect(await story.approval()).toMatchObject({ state: 'approved', outdated: false });
  const api = await openApi(story);
  expect((await api.get(`/v1/approvals/${(await story.approval()).id}`)).approval.holds).toBe(true);
  await story.settle(6);
  expect(story.property()).toMatchObject({ state: 'approved', approved: ['Order'] });
  expect(await finish(story)).toBe('Done');
});

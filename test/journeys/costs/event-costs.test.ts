import { describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { account, openHelpDesk } from '../../support/help-desk';
import { openStory, PEOPLE, RETURN_POLICY, type Story, step } from '../../support/story';

const { ada, ben, dev } = PEOPLE;
const AMOUNT = 'customfield_10103';
const is = (fact: string, ...values: string[]) => ({ op: 'is', fact, values });
const WATCHING = { changes: { onChange: 'mark' } };

const pointsOf = async ({ sandbox }: Story, act: () => Promise<unknown>) => (await measured(sandbox, act)).usage.points;
const callsOf = async ({ sandbox }: Story, act: () => Promise<unknown>) =>
  (await measured(sandbox, act)).invocations.flatMap(({ restCalls }) => restCalls);
/** The first read of a day also looks up the site's address. */
const FIRST_READ = [
  { label: 'jira:GET /rest/api/3/issue/{id}', points: 2 },
  { label: 'jira:GET /rest/api/3/serverInfo', points: 1 },
];
const edit = (story: Story, fields: Record<string, unknown>, key = 'SHOP-1') =>
  pointsOf(story, () => story.editItem(key, dev.accountId, fields));

async function defineTen(story: Story): Promise<void> {
  const conditions = [
    ...['legal', 'budget', 'security', 'privacy', 'press', 'travel'].map((label) => is('label', label)),
    is('type', 'Epic'),
    is('priority', 'Highest'),
    { op: 'all', of: [is('type', 'Story'), is('status', 'Done')] },
    { op: 'at-least', fact: `field:${AMOUNT}`, value: 1_000 },
  ];
  for (const [n, startWhen] of conditions.entries())
    await story.define(`Automatic ${n}`, [step(['ben'])], { startWhen });
}

async function withTenDefinitions(): Promise<Story> {
  const story = await openStory();
  await defineTen(story);
  return story;
}

it('an edit costs no points unless it concerns the condition of a step', async () => {
  const story = await openStory();
  const steps = [is('label', 'large'), is('priority', 'Highest')].map((when) => step(['ben'], { when }));
  await story.define('Large', steps, { startWhen: is('type', 'Task') });

  for (const fields of [{ labels: ['frontend'] }, { priority: { name: 'Low' } }, { summary: 'Another summary' }])
    expect(await edit(story, fields)).toBe(0);
  expect(await edit(story, { labels: ['large'] })).toBeGreaterThan(0);
});

describe('with ten automatic definitions for all spaces', () => {
  it.each([
    ['the summary', { summary: 'Another summary' }],
    ['the components', { components: [{ name: 'Cart' }] }],
    ['the assignee', { assignee: { accountId: ben.accountId } }],
    ['a custom field', { customfield_10104: { value: 'Marketing' } }],
    ['a label that no condition names', { labels: ['frontend'] }],
    ['a priority that no condition names', { priority: { name: 'Low' } }],
    ['a work type that no condition names', { issuetype: { name: 'Bug' } }],
  ])('an edit of %s costs no points', async (_what, fields) => {
    expect(await edit(await withTenDefinitions(), fields)).toBe(0);
  });

  it.each([
    ['a label', { labels: ['legal'] }],
    ['the priority', { priority: { name: 'Highest' } }],
    ['the work type', { issuetype: { name: 'Epic' } }],
    ['a custom field', { [AMOUNT]: 5_000 }],
  ])('an edit of %s that meets a condition starts an approval', async (_what, fields) => {
    const story = await withTenDefinitions();

    await edit(story, fields);

    expect(story.stored('approval')).toHaveLength(1);
  });

  it('an edit that can’t be ruled out from its event costs one read of the work item', async () => {
    const story = await withTenDefinitions();
    await edit(story, { [AMOUNT]: 1 });

    expect(await edit(story, { [AMOUNT]: 2 })).toBe(2);
  });

  it('a page edit or an unrelated page label costs no points', async () => {
    const story = await withTenDefinitions();

    const points = await pointsOf(story, async () => {
      await story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'Returns take 30 days.' });
      await story.labelPage(RETURN_POLICY.id, ada.accountId, 'draft');
    });

    expect(points).toBe(0);
  });

  it('an assignment costs at most 18 points from creation to closed, including the hourly searches', async () => {
    const desk = await openHelpDesk({ agents: ['ana'] });
    const { story } = desk;
    await defineTen(story);
    await desk.rules([{ pool: await desk.pool() }]);
    async function live(): Promise<void> {
      const id = await desk.report();
      await desk.press('ana', 'accept');
      await desk.after(story.startItem(id, account('ana')));
      await desk.after(story.closeItem(id, account('ana')));
      expect(desk.audit(id).at(-1)).toMatchObject({ type: 'assignment.closed' });
      await story.settle(120);
    }
    await live();
    const idle = await pointsOf(story, () => story.settle(120));

    const points = (await pointsOf(story, live)) - idle;

    expect(points).toBeLessThanOrEqual(18);
  });
});

it('costs no points to create a work item whose event rules out every condition', async () => {
  const story = await openStory();
  await story.define('Bugs', [step(['ben'])], { startWhen: { op: 'all', of: [is('type', 'Bug'), is('label', 'a')] } });

  expect(await pointsOf(story, () => story.createItem(dev.accountId, { summary: 'A task', labels: ['a'] }))).toBe(0);
});

describe('a start condition on a label that the event does not carry', () => {
  const all = (...of: object[]) => ({ op: 'all', of });
  const any = (...of: object[]) => ({ op: 'any', of });
  const [RELEASE, DONE] = [is('label', 'release'), is('status', 'Done')];

  async function defining(...conditions: object[]): Promise<Story> {
    const story = await openStory();
    for (const [n, startWhen] of conditions.entries())
      await story.define(`Automatic ${n}`, [step(['ben'])], { startWhen });
    return story;
  }
  const close = (story: Story) => pointsOf(story, () => story.closeItem('SHOP-1', dev.accountId));

  it('costs one read at closing, and starts nothing if the work item has no labels', async () => {
    const story = await defining(all(RELEASE, DONE));

    expect(await callsOf(story, () => story.closeItem('SHOP-1', dev.accountId))).toEqual(FIRST_READ);
    expect(story.stored('approval')).toEqual([]);
  });

  it.each([[[]], [['other']]])('costs one read at creation with the labels %j', async (labels) => {
    const story = await defining(RELEASE, is('label', 'legal'));

    expect(await callsOf(story, () => story.createItem(dev.accountId, { summary: 'A', labels }))).toEqual(FIRST_READ);
  });

  it('starts an approval for a new work item that the search index does not have yet', async () => {
    const story = await openStory({ indexLagMs: 600_000 });
    await story.define('Release', [step(['ben'])], { startWhen: RELEASE });

    await story.createItem(dev.accountId, { summary: 'A', labels: ['release'] });

    expect(story.stored('approval')).toHaveLength(1);
  });

  it.each([
    ['has the label', ['release'], [all(RELEASE, DONE)]],
    ['has the label in another case', ['Release'], [all(RELEASE, DONE)]],
    ['needs any label', ['other'], [all({ op: 'exists', fact: 'label' }, DONE)]],
    ['meets an alternative to the label', [], [any(RELEASE, DONE)]],
    ['must lack the label', [], [all({ op: 'not', of: RELEASE }, DONE)]],
    ['meets another definition', [], [all(RELEASE, DONE), DONE]],
  ])('starts an approval at closing if the work item %s', async (_what, labels, conditions) => {
    const story = await defining(...conditions);
    await edit(story, { labels });

    await close(story);

    expect(story.stored('approval')).toHaveLength(1);
  });
});

describe('an edit of a work item with a pending approval', () => {
  async function pending(): Promise<Story> {
    const story = await withTenDefinitions();
    const steps = [
      step([], { asks: { type: 'field', field: { id: 'customfield_10100', name: 'Approver' } } }),
      step(['cleo'], { name: 'Warehouse', when: is('field:customfield_10104', 'Warehouse') }),
    ];
    await story.editItem('SHOP-1', dev.accountId, { customfield_10100: { accountId: ben.accountId } });
    await story.define('Watching', steps, { terms: { changes: { onChange: 'mark', parts: ['components'] } } });
    await story.start('Watching');
    return story;
  }

  it.each([
    { labels: ['frontend'] },
    { customfield_10102: { name: 'release-managers' } },
    { customfield_10101: [{ accountId: ben.accountId }] },
  ])('costs no points if the approval ignores the field: %j', async (fields) => {
    expect(await edit(await pending(), fields)).toBe(0);
  });

  it.each([
    ['watched field', { components: [{ name: 'Cart' }] }, 'content.changed'],
    ['field that a step’s condition reads', { customfield_10104: { value: 'Warehouse' } }, 'steps.joined'],
    ['field of approvers', { customfield_10100: { accountId: dev.accountId } }, dev.accountId],
  ])('is applied if it changes a %s', async (_what, fields, expected) => {
    const story = await pending();
    const before = story.audited().length;
    const known = new Set(story.audited().map((each) => JSON.stringify(each)));

    await edit(story, fields);

    const added = story.audited().filter((each) => !known.has(JSON.stringify(each)));
    expect(story.audited().length).toBeGreaterThan(before);
    expect(JSON.stringify(added)).toContain(expected);
  });

  it('triggers a read if it flags the work item', async () => {
    const story = await pending();

    expect(await pointsOf(story, () => story.flagItem('SHOP-1', dev.accountId))).toBeGreaterThan(0);
  });
});

it('costs no points to handle the edit event for a label that the approval added itself', async () => {
  const story = await withTenDefinitions();
  const terms = { ...WATCHING, undoMinutes: 0, onApproved: [{ type: 'add-label', label: 'approved' }] };
  await story.define('Labeling', [step(['ben'])], { terms });
  await story.start('Labeling');

  const { invocations } = await measured(story.sandbox, () => story.press('ben', 'approve'));

  // Jira reports the write of the state field as an edit too.
  const events = invocations.filter((each) => each.function === 'product-events');
  expect(events.map(({ restPoints }) => restPoints)).toEqual([0, 0]);
});

it('reads an edited page whose approval ignores changes only if the title has changed', async () => {
  const story = await openStory();
  await story.define('Ignoring', [step(['ben'])], { terms: { changes: { onChange: 'ignore' } } });
  await story.start('Ignoring', { place: RETURN_POLICY });

  expect(await pointsOf(story, () => story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'New' }))).toBe(0);
  await story.editPage(RETURN_POLICY.id, ada.accountId, { title: 'Refund policy' });

  expect(JSON.stringify(story.stored('approval'))).toContain('Refund policy');
});

describe('an edit of a routed work item', () => {
  async function routed(skills: readonly string[]) {
    const desk = await openHelpDesk({ agents: ['ana'] });
    const pool = await desk.pool();
    await desk.rules([
      { pool, when: is('label', 'simple') },
      { pool, skills },
    ]);
    return { desk, id: await desk.report() };
  }

  it.each([
    ['offered', []],
    ['waiting', ['welding']],
  ])('costs no points while it is %s, if no rule reads the field', async (_state, skills) => {
    const { desk, id } = await routed(skills);

    const editAmount = () => desk.after(desk.story.editItem(id, dev.accountId, { [AMOUNT]: 1 }));

    expect(await pointsOf(desk.story, editAmount)).toBe(0);
  });

  it('routes waiting work again if a rule reads the field', async () => {
    const { desk, id } = await routed(['welding']);

    await desk.after(desk.story.labelItem(id, dev.accountId, { add: 'simple' }));

    expect(desk.asked(id)).toBe('ana');
  });

  it('routes waiting work again within an hour if the event is lost', async () => {
    const { desk, id } = await routed(['welding']);
    desk.sandbox.faults.add([{ at: 'event:avi:jira:updated:issue', kind: 'lost' }]);
    await desk.after(desk.story.labelItem(id, dev.accountId, { add: 'simple' }));
    expect(desk.asked(id)).toBeUndefined();

    await desk.story.settle(65);

    expect(desk.audit(id)).toContainEqual(expect.objectContaining({ outcome: 'offered' }));
  });
});

import { afterEach, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import { toWorkItemState } from '../../../src/site/subjects/reading/work-item';
import { APP_ID } from '../../support/atlassian-twins';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, SHOP_1, type Story, step } from '../../support/story';

const ADA = PEOPLE.ada.accountId;
const FIELD = 'customfield_10900';
const WRITE = `jira:PUT /rest/api/3/app/field/${FIELD}/value`;
let story: Story;
afterEach(() => story.sandbox.close());

const shownOn = (id = SHOP_1.id) => story.sandbox.jira.workItem(id)?.appFields['Baton approval'];
const countWrites = (): number =>
  story.sandbox.invocations().flatMap(({ restCalls }) => restCalls.filter(({ label }) => label === WRITE)).length;

async function request(terms: object = {}, steps = [step(['ben'])]): Promise<void> {
  story = await openStory();
  await story.define('Order', steps, { terms: { undoMinutes: 0, changes: { onChange: 'mark' }, ...terms } });
  await story.start('Order');
}

async function approve(): Promise<void> {
  accepted(await story.decide('ben', 'approve'));
  await story.settle(2);
  expect(shownOn()).toBe('Approved');
}

it('follows an approval through a question, an undo, an edit, and a restart, with one write for each change', async () => {
  await request({ undoMinutes: 5 }, [step(['ben', 'cleo'])]);
  const values = [shownOn()];
  for (const act of [
    () => story.decide('cleo', 'approve'),
    () => story.act('ben', { type: 'ask', step: 0, comment: 'Why?' }),
    () => story.decide('ben', 'approve'),
    () => story.withdraw('ben'),
    () => story.decide('ben', 'approve'),
    () => story.settle(10),
    () => story.editItem(SHOP_1.id, ADA, { summary: 'Release on Friday' }),
    () => story.act('ada', { type: 'restart' }),
  ]) {
    await act();
    await story.settle(1);
    if (shownOn() !== values.at(-1)) values.push(shownOn());
  }

  expect(values).toEqual([
    'Waiting for approval',
    'Waiting for an answer',
    'Not final yet',
    'Waiting for an answer',
    'Not final yet',
    'Approved',
    'Approval outdated',
    'Waiting for approval',
  ]);
  expect(countWrites()).toBe(values.length);
  expect(await story.search('"Baton approval" = "Waiting for approval"', ADA)).toEqual([SHOP_1.id]);
  const rows = story.stored('notification').map(({ value }) => JSON.stringify(value));
  const writes = rows.filter((row) => row.includes('"state-property"'));
  // One for each of the two approvals, and one that corrects the comment of the first.
  expect(writes.map((row) => row.includes('"comments"')).sort()).toEqual([false, false, true]);
});

it('spends no REST point on the event of its own write', async () => {
  story = await openStory();
  const startWhen = { op: 'is', fact: 'label', values: ['release'] };
  await story.define('Automatic', [step(['ben'])], { startWhen, terms: { changes: { onChange: 'mark' } } });
  await story.define('Order', [step(['ben'])]);

  const { invocations } = await measured(story.sandbox, () => story.start('Order'));

  const events = invocations.filter((each) => each.function === 'product-events');
  expect(events.map(({ restPoints, queuePushes }) => [restPoints, queuePushes])).toEqual([[0, 0]]);
});

it.each(['with the property', 'alone'])('empties the field of a clone that got it %s', async (how) => {
  await request();
  await approve();
  const { jira } = story.sandbox;
  if (how === 'alone') {
    const url = `${story.sandbox.world.site.url}/rest/api/3/issue/SHOP-1/properties/baton-approval`;
    await jira.fetch(new Request(url, { method: 'DELETE' }), { type: 'user', accountId: ADA });
  }

  const clone = jira.clone('SHOP-1', ADA);
  expect(shownOn(clone)).toBe('Approved');
  await story.settle(1);

  expect([shownOn(clone), shownOn()]).toEqual([null, 'Approved']);
});

it('holds up nothing while Jira refuses the write, reports a wrong "Approved", and catches up', async () => {
  await request();
  await approve();
  story.sandbox.faults.add([{ at: WRITE, kind: 'server-error', status: 400, times: 3 }]);

  await story.editItem(SHOP_1.id, ADA, { summary: 'Release on Friday' });
  await story.settle(2);

  expect([shownOn(), story.property()]).toMatchObject(['Approved', { state: 'outdated' }]);
  expect(story.headlines('ada')).toContainEqual(expect.stringContaining('Approval outdated'));
  expect(story.messages('ada').map(wordsOf).join()).toContain('the field “Baton approval”');
  await story.settle(30);
  expect(shownOn()).toBe('Approval outdated');
});

it('follows a requester who is deactivated, and comes back', async () => {
  story = await openStory();
  await story.define('Order', [step(['ben'], { allow: { requestChanges: true } })]);
  await story.start('Order', { by: 'cleo' });
  accepted(await story.decide('ben', 'request-changes', 'Add the date'));
  const values = [];
  for (const isActive of [false, true]) {
    story.sandbox.jira.setActive(PEOPLE.cleo.accountId, isActive);
    await story.settle(3 * 24 * 60);
    values.push(shownOn());
  }

  expect(values).toEqual(['Approval stuck', 'Changes requested']);
});

it('is neither content nor a fact of its work item', async () => {
  await request();
  const { jira, world } = story.sandbox;
  const url = `${world.site.url}/rest/api/3/issue/SHOP-1?expand=names,schema`;
  const item = await (await jira.fetch(new Request(url), { type: 'user', accountId: ADA })).json();

  expect(item.fields[FIELD]).toBe('Waiting for approval');
  expect(JSON.stringify(toWorkItemState(item, url))).not.toContain('Waiting for approval');
});

it('can’t be watched, tested, or set by a definition, or written by a person', async () => {
  story = await openStory();
  const when = { op: 'is', fact: `field:${FIELD}`, values: ['Approved'] };
  const drafts = [
    { steps: [step(['ben']), step(['cleo'], { name: 'Second', when })] },
    { startWhen: when },
    { terms: { changes: { onChange: 'mark', parts: [FIELD] } } },
    { terms: { onApproved: [{ type: 'set-field', field: FIELD, value: 'Approved' }] } },
  ];
  for (const draft of drafts) {
    const definition = { name: 'Order', steps: [step(['ben'])], ...draft };
    expect(JSON.stringify(await story.admin('definitions/save', { definition }))).toContain(
      'can’t watch, test, or set it',
    );
  }
  expect(
    accepted(await story.admin('choices/fields', { withOthers: true })).find(({ id }) => id === FIELD)?.uses,
  ).toEqual([]);

  await expect(story.editItem(SHOP_1.id, ADA, { [FIELD]: 'Approved' })).rejects.toThrow('cannot be set');
  const body = JSON.stringify({ updates: [{ issueIds: [10_001], value: 'Approved' }] });
  const write = new Request(`${story.sandbox.world.site.url}/rest/api/3/app/field/${FIELD}/value`, {
    method: 'PUT',
    body,
  });
  expect((await story.sandbox.jira.fetch(write, { type: 'user', accountId: ADA })).status).toBe(403);
});

it('says how to add a field that Jira doesn’t list, and fills it once the admin’s check has found it', async () => {
  story = await openStory();
  await story.sandbox.reinstall();
  const check = async () => accepted(await story.admin('site-check/run')).checks.find(({ id }) => id === 'state-field');
  story.sandbox.jira.unlistField(FIELD, [APP_ID, ADA]);
  await story.define('Order', [step(['ben'])], { terms: { undoMinutes: 0 } });
  await story.start('Order');
  expect(await check()).toMatchObject({ status: 'failed', remedy: expect.stringContaining('screen') });

  story.sandbox.jira.unlistField(FIELD, [APP_ID]);
  expect(await check()).toMatchObject({ status: 'works' });
  await approve();
});

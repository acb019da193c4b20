import { expect, it, onTestFinished } from 'vitest';
import { measured } from '../../../bench/usage';
import { CUSTOMER, withCustomer } from '../../../sandbox/world/service-desk';
import { defaultWorld } from '../../../sandbox/world/world';
import { COMPONENTS, DEPARTMENT } from '../../support/list-values';
import { portalOf, publicComments } from '../../support/portal';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, SHOP_1, type Story, step, TEAM, users } from '../../support/story';

const SUPPLIER = 'signatory@supplier.example';
const [PAYMENTS, SEARCH] = [{ id: '10301' }, { id: '10302' }];
const [ENGINEERING, MARKETING, WAREHOUSE] = [{ id: '10201' }, { id: '10202' }, { id: '10203' }];

const tableOf = ({ id }: { id: string }, rows: Readonly<Record<string, object>>, more: object = {}) =>
  step([], {
    name: 'Budget',
    asks: {
      type: 'table',
      fact: `field:${id}`,
      rows: Object.entries(rows).map(([value, asks]) => ({ values: [value], asks })),
      otherwise: users('dev'),
    },
    ...more,
  });

async function open(): Promise<Story> {
  const story = await openStory({ world: withCustomer(defaultWorld) });
  onTestFinished(() => story.sandbox.close());
  return story;
}

const inChannel = ({ sandbox }: Story): string =>
  JSON.stringify(sandbox.slack.messages(TEAM).filter(({ channel }) => channel === RELEASES));

it('names its rows to colleagues, but not to a channel, a customer, an external approver, or Slack with Titles only', async () => {
  const story = await open();
  const { sandbox } = story;
  const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  const budget = tableOf(COMPONENTS, { Payments: users('ben'), Search: users('cleo') }, { delivery });
  const supplier = step([], { name: 'Supplier', asks: { type: 'external', emails: [SUPPLIER] } });
  const scope = { type: 'chosen', projects: ['SHOP'] };
  await story.define('Order', [budget, supplier], { scope, terms: { portal: true } });
  const { id, key } = sandbox.jira.raise('SHOP', { summary: 'A laptop' }, CUSTOMER.accountId);
  const place = { kind: 'work-item', id } as const;
  await story.editItem(id, PEOPLE.ada.accountId, { components: [PAYMENTS, SEARCH] });

  const definition = { name: 'Order', scope, steps: [budget] };
  expect(accepted(await story.admin('definitions/dry-run', { definition, subject: place })).steps).toMatchObject([
    { name: 'Budget (Payments)', row: 'Component is Payments.' },
    { name: 'Budget (Search)', row: 'Component is Search.' },
  ]);
  const started = await story.start('Order', { place });
  await story.settle(1);
  expect(started.steps.map(({ name }) => name)).toEqual(['Budget (Payments)', 'Budget (Search)', 'Supplier']);
  expect(wordsOf(story.message('ben'))).toContain('Budget (Payments)');
  expect(await story.inbox('cleo')).toMatchObject([{ stepName: 'Budget (Search)' }]);
  expect(inChannel(story)).toMatch(/Budget \(part 1\).*Budget \(part 2\)/);
  expect(inChannel(story)).not.toMatch(/Payments|Search/);

  accepted(await story.admin('slack/save-settings', { titlesOnly: true }));
  await story.press('ben', 'approve');
  accepted(await story.decide('cleo', 'approve', { place }));
  await story.settle(10);

  const mails = sandbox.mail.all().filter(({ to }) => to.address === SUPPLIER);
  const link = /https:\S+\/public\/\S+/.exec(mails[0]?.text ?? '')?.[0] ?? '';
  const page = await (await sandbox.webTrigger(link, { method: 'GET' })).text();
  const portal = [accepted(await portalOf(sandbox, key).status()), publicComments(sandbox, id)];
  const slack = [story.message('ben').blocks, await story.openHome('ben'), inChannel(story)];
  expect(page).toContain('Budget (part 2)');
  expect(JSON.stringify(portal)).toContain('Order');
  expect(wordsOf(story.message('ben'))).toContain('Budget (part 1)');
  expect(JSON.stringify([mails, page, portal, slack])).not.toMatch(/Payments|Search/);
});

it('asks for a changed value from today’s table, or from the first one once the definition is archived', async () => {
  const story = await open();
  const setDepartment = async (value: object) => {
    await story.editItem(SHOP_1.id, PEOPLE.ada.accountId, { [DEPARTMENT.id]: value });
    await story.settle(10);
  };
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  const stepsWith = (marketing: object) => [
    tableOf(DEPARTMENT, { Engineering: users('ben'), Marketing: marketing, Warehouse: users('ben') }, { delivery }),
  ];
  const id = await story.define('Order', stepsWith(users('dev')));
  await setDepartment(ENGINEERING);
  await story.start('Order');
  const definition = { name: 'Order', steps: stepsWith(users('cleo')) };
  accepted(await story.admin('definitions/save', { id, definition, version: 1 }));

  await setDepartment(MARKETING);
  expect(await story.decide('ben', 'approve')).toMatchObject({ ok: false });
  expect(await story.inbox('cleo')).toHaveLength(1);

  accepted(await story.admin('definitions/archive', { id, archived: true }));
  await setDepartment(WAREHOUSE);
  expect(await story.inbox('cleo')).toEqual([]);
  expect(accepted(await story.decide('ben', 'approve')).state).toBe('approved');

  story.sandbox.jira.renameValue(DEPARTMENT.id, WAREHOUSE.id, 'Logistics');
  await story.editItem(SHOP_1.id, PEOPLE.ada.accountId, { assignee: { accountId: PEOPLE.ben.accountId } });
  await story.settle(10);
  expect((await story.approval()).outdated).toBe(false);
  await setDepartment(MARKETING);
  expect((await story.approval()).missing).toContain('step “Budget (Warehouse)” was approved for another value');
  expect(wordsOf(story.message('ada'))).toContain(
    'must be approved again: the field that chooses the approvers no longer has the same value',
  );
});

it('promises no later request to the approver of a former row, or to her delegate', async () => {
  const story = await open();
  const setDepartment = async (value: object) => {
    await story.editItem(SHOP_1.id, PEOPLE.ada.accountId, { [DEPARTMENT.id]: value });
    await story.settle(10);
  };
  const budget = tableOf(DEPARTMENT, { Engineering: users('cleo'), Marketing: users('dev') });
  const terms = { changes: { onChange: 'ask-again' } };
  await story.define('Order', [step(['dev'], { name: 'Manager' }), budget], { terms });
  const from = story.sandbox.clock.now();
  await story.own('delegations/save', 'cleo', {
    from,
    until: from + 1e8,
    definitions: 'all',
    to: [PEOPLE.ben.accountId],
  });
  await setDepartment(ENGINEERING);
  await story.start('Order');
  accepted(await story.decide('dev', 'approve'));
  await story.settle(10);
  const texts = () => (['cleo', 'ben'] as const).map((who) => wordsOf(story.message(who)));

  await story.editItem(SHOP_1.id, PEOPLE.ada.accountId, { summary: 'Two laptops' });
  await story.settle(10);
  for (const text of texts()) expect(text).toContain('Baton will ask again');

  await setDepartment(MARKETING);
  for (const text of texts()) expect(text).toContain('no longer an approver');
});

it('makes the same calls with 200 rows as with two, and a click makes those of a step without a table', async () => {
  async function costsWith(rows: number) {
    const story = await open();
    const names = ['Engineering', ...Array.from({ length: rows - 1 }, (_, n) => `Team ${n}`)];
    for (const name of names.slice(1)) story.sandbox.jira.addValue(DEPARTMENT.id, name);
    const table = tableOf(DEPARTMENT, Object.fromEntries(names.map((name) => [name, users('ben')])));
    const plain = step(['ben'], { name: 'Budget' });
    await story.define('Order', [rows === 0 ? plain : table], { terms: { details: [DEPARTMENT.id] } });
    await story.editItem(SHOP_1.id, PEOPLE.ada.accountId, { [DEPARTMENT.id]: ENGINEERING });
    await story.settle(10);
    const callsOf = async (act: () => Promise<unknown>) => {
      const { reads, writes, points, slack } = (await measured(story.sandbox, act)).usage;
      return { reads, writes, points, slack };
    };
    const start = await callsOf(() => story.start('Order'));
    const size = JSON.stringify(story.stored('approval')).length;
    return { start, size, click: await callsOf(() => story.press('ben', 'approve')) };
  }

  const [withoutTable, small, large] = [await costsWith(0), await costsWith(2), await costsWith(200)];

  expect(large).toEqual(small);
  expect(large.click).toEqual(withoutTable.click);
});

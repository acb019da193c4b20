import { afterEach, beforeEach, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import type { DefinitionVersions, DefinitionView, HistoryView, SettingChangeView } from '../../../src/app/contract';
import { DAY_MS } from '../../../src/base/shared/durations';
import { entriesOf, ticketOf } from '../../support/audit-export';
import { allApprovals } from '../../support/filled-site';
import { DEPARTMENT } from '../../support/list-values';
import { inConfluenceSpace, inJiraSpace, worldWithSpaceAdmins } from '../../support/space-admins';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
  users,
} from '../../support/story';

const { ada, ben, dev } = PEOPLE;

let story: Story;
beforeEach(async () => {
  story = await openStory({ world: worldWithSpaceAdmins });
});
afterEach(() => story.sandbox.close());

const budget = (from: number, approver: PersonName = 'dev') =>
  step([approver], { name: 'Budget', when: { op: 'at-least', fact: `field:${AMOUNT}`, value: from } });

async function save(id: string, steps: readonly object[], more: object = {}): Promise<void> {
  story.sandbox.clock.advance(1_000);
  accepted(await story.admin('definitions/save', { id, definition: { name: 'Order', steps, ...more } }));
}

const versionsOf = async (id: string, cursor?: string) =>
  accepted(await story.admin('definitions/versions', { id, cursor }));

const rulesFor = async (by: PersonName, approvalId: string, place = SHOP_1) =>
  accepted(await story.at<HistoryView>(place, 'approvals/history', by, { approvalId })).rules;

it('shows an auditor who approved an order, for how much, and under which rules', async () => {
  const steps = [step(['ben'], { name: 'Manager' }), budget(5_000)];
  const id = await story.define('Order', steps, { terms: { undoMinutes: 0 } });
  await story.editItem('SHOP-1', ada.accountId, { [AMOUNT]: 6_000 });
  const approval = await story.start('Order');
  for (const approver of ['ben', 'dev'] as const) {
    await story.settle(1);
    accepted(await story.decide(approver, 'approve'));
  }
  await story.settle(1);
  await story.editItem('SHOP-1', ada.accountId, { [AMOUNT]: 9_000 });
  await save(id, [step(['ben'], { name: 'Legal' }), steps[0], budget(50_000)]);
  await story.settle(10);

  expect((await allApprovals(story, { state: 'all' })).rows).toMatchObject([
    {
      closed: {
        steps: [
          { name: 'Manager', by: [{ id: ben.accountId }] },
          { name: 'Budget', by: [{ id: dev.accountId }] },
        ],
      },
      evidence: { definitionVersion: 1, originalRequester: ada.accountId, shownValues: [['Amount: 6,000']] },
    },
  ]);
  expect(await rulesFor('ada', approval.id)).toEqual({ id, name: 'Order', version: 1, opensIn: 'settings' });
  expect(await rulesFor('ben', approval.id)).toEqual({ id, name: 'Order', version: 1 });
  const raised = 'Step “Budget”: Only if: Amount is at least 5,000 → Amount is at least 50,000';
  expect(JSON.stringify(await entriesOf(story, {}))).toContain(`Definition Order: ${raised}`);

  accepted(await story.admin('definitions/archive', { id, archived: true }));
  const first = accepted(await story.admin('definitions/get', { id, version: 1 }));
  expect(first).toMatchObject({ version: 1, latestVersion: 3, form: { steps: [{}, { when: { value: 5_000 } }] } });
  const { fileName, json } = accepted(await story.admin('definitions/export', { id, version: 1 }));
  expect([fileName, JSON.parse(json).steps.length]).toEqual(['order-version-1.baton.json', 2]);
});

it('says which version named a row’s approver, who decided for them, and what was rejected', async () => {
  const stepsAsking = (owner: PersonName) => {
    const rows = [{ values: ['Marketing'], asks: users(owner) }];
    return [
      step([], {
        name: 'Budget',
        asks: { type: 'table', fact: `field:${DEPARTMENT.id}`, rows, otherwise: users('dev') },
      }),
    ];
  };
  const id = await story.define('Order', stepsAsking('dev'));
  const { id: approvalId } = await story.start('Order');
  await save(id, stepsAsking('ben'));
  const absence = {
    to: [dev.accountId],
    definitions: 'all',
    from: story.sandbox.clock.now(),
    until: story.sandbox.clock.now() + DAY_MS,
  };
  accepted(await story.own('delegations/save', 'ben', absence));
  await story.editItem('SHOP-1', ada.accountId, { [DEPARTMENT.id]: { value: 'Marketing' } });
  await story.settle(10);
  accepted(await story.decide('dev', 'reject', 'No'));
  await story.settle(10);

  const by = [{ id: dev.accountId, delegateOf: ben.accountId }];
  expect((await allApprovals(story, { state: 'all' })).rows).toMatchObject([
    {
      closed: { steps: [{ name: 'Budget (Marketing)', version: 2, by }] },
      evidence: { definitionVersion: 1, shownValues: [['Department: Marketing']] },
    },
  ]);
  expect(JSON.stringify(await story.at(SHOP_1, 'approvals/history', 'ada', { approvalId }))).toContain(
    'started over with the table of version 2',
  );
});

it('keeps the version that Replace everywhere saves, and the person who first asked', async () => {
  const id = await story.define('Order', [step(['ada']), step(['ben'], { name: 'Second' })]);
  const approval = await story.start('Order', { place: RETURN_POLICY, by: 'ben' });
  await story.settle(1);
  const places = [
    { kind: 'definition', id },
    { kind: 'approval', id: approval.id },
  ];
  const replacement = { person: ben.accountId, to: dev.accountId, reason: 'Left', places, requestId: 'replace-1' };
  accepted(await story.admin('replacement/start', replacement));
  await story.settle(5);
  accepted(await story.decide('ada', 'reject', { place: RETURN_POLICY, comment: 'No' }));
  await story.settle(5);

  expect((await versionsOf(id)).rows).toMatchObject([
    { version: 2, changes: [{ what: 'Step “Second”: Approvers', after: [{ person: dev.accountId }] }] },
    { version: 1, isKept: true, saved: { by: ada.accountId } },
  ]);
  expect((await allApprovals(story, { state: 'all' })).rows).toMatchObject([
    {
      requester: dev.accountId,
      evidence: { originalRequester: ben.accountId, pageVersion: expect.any(Number), shownValues: [] },
    },
  ]);
});

it('exports for a person only the saves whose changes name them', async () => {
  const id = await story.define('Order', [step(['ben'])]);
  await save(id, [step(['dev'])]);
  await save(id, [step(['dev'])], { description: 'For orders' });
  await story.settle(1);

  expect((await entriesOf(story, { person: dev.accountId })).map(({ text }) => text)).toEqual([
    'Definition Order: version 1 → version 2; Definition Order: Step “Review”: Approvers: Ben Castle → Dev Ellis',
  ]);
});

it('lets the admins of a space read the versions of its own definitions only', async () => {
  const [shop, policies] = [inJiraSpace(story), inConfluenceSpace(story)];
  const definition = { name: 'Own', steps: [step(['dev'])] };
  const { id } = accepted(await shop<DefinitionView>('save', { definition }));
  const shared = await story.define('Shared', [step(['dev'])]);
  const approval = await story.start('Own');

  expect(accepted(await shop<DefinitionVersions>('versions', { id })).rows).toHaveLength(1);
  expect(await rulesFor('ben', approval.id)).toMatchObject({ opensIn: { product: 'jira', key: 'SHOP' } });
  expect(await rulesFor('dev', approval.id)).not.toHaveProperty('opensIn');
  for (const call of ['versions', 'get', 'export']) {
    const answers = [
      await shop(call, { id, version: 1 }),
      await shop(call, { id: shared, version: 1 }),
      await shop(call, { id, version: 1 }, 'dev'),
      await inJiraSpace(story, 'WARE')(call, { id, version: 1 }),
      await policies(call, { id, version: 1 }),
      await shop(call, { id: `${id}#1` }),
    ];
    expect(
      answers.map(({ ok }) => ok),
      call,
    ).toEqual([true, false, false, false, false, false]);
  }
});

it('reads many large versions in parts, and leaves none out', async () => {
  const commenting = (text: string) => ({ terms: { onApproved: [{ type: 'comment', text }] } });
  const valuesOf = (nth: number) => Array.from({ length: 20 }, (_, n) => `${nth} ${n} ${'a'.repeat(200)}`);
  const steps = Array.from({ length: 15 }, (_, n) =>
    step(['ben'], { name: `S${n}`, when: { op: 'contains', fact: 'label', values: valuesOf(n) } }),
  );
  const id = await story.define('Order', [step(['ben'])]);
  for (let version = 2; version <= 13; version += 1) await save(id, steps, commenting(`Text ${version}`));
  await story.settle(1);

  const pages: (readonly SettingChangeView[])[] = [];
  let cursor: string | undefined;
  do {
    const page = accepted(await story.admin('settings/history', { cursor }));
    pages.push(page.rows);
    ({ cursor } = page);
  } while (cursor !== undefined);
  const expected = Array.from({ length: 12 }, (_, n) => `Add the comment “Text ${n + 2}”`);
  const actions = pages.flat().filter(({ what }) => what.endsWith('Action when approved'));
  expect(actions.map(({ after }) => after).reverse()).toEqual(expected);
  expect(pages.length).toBeGreaterThan(2);

  expect(ticketOf(accepted(await story.admin('audit/export', { format: 'json' })))).not.toEqual({ ticket: '' });
  const exported = (await entriesOf(story, {})).flatMap(
    ({ text }) =>
      /→ (Add the comment “.*?”)|approved: (Add the comment “Text 2”)$/.exec(String(text))?.slice(1).join('') ?? [],
  );
  expect(exported).toEqual(expected);

  const newest = await versionsOf(id);
  const rows = [...newest.rows, ...(await versionsOf(id, newest.cursor)).rows];
  expect(rows.map(({ version }) => version)).toEqual([13, 12, 11, 10, 9, 8, 7, 6, 5, 4, 3, 2, 1]);
});

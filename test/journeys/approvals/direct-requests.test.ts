import { afterAll, beforeAll, expect, it } from 'vitest';
import { AMOUNT } from '../../../sandbox/world/definitions';
import type { ApprovalView, DryRunView, NamedChoice } from '../../../src/app/contract';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { openApi } from '../../support/api-client';
import { entriesOf } from '../../support/audit-export';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  type Place,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { addWebhook } from '../../support/webhooks';

const { ada, ben, cleo, dev } = PEOPLE;
const FINISH = '21';
const CHOSEN = { asks: { type: 'chosen' } };

let story: Story;
let requests = 0;

beforeAll(async () => {
  story = await openStory();
});
afterAll(() => story.sandbox.close());

const chosen = (...people: readonly PersonName[]) => [
  { step: 0, people: people.map((name) => PEOPLE[name].accountId) },
];

async function call(place: Place, name: string, by: PersonName, input: object) {
  requests += 1;
  story.sandbox.clock.advance(1_000);
  const answer = await story.at<ApprovalView>(place, name, by, { ...input, requestId: `direct-${requests}` });
  await story.sandbox.drain();
  return answer;
}
const ask = (place: Place, input: object, by: PersonName = 'ada') =>
  call(place, 'approvals/start', by, { definitionId: 'def-direct', ...input });
const restart = (place: Place, approvalId: string) =>
  call(place, 'approvals/act', 'ada', { approvalId, action: { type: 'restart' } });
const statesOn = async (place: Place) =>
  (await story.look(place)).approvals.map(({ state, closed }) => closed?.state ?? state);

it('runs several requests at once, outdates each on an edit, and restarts one with the same approvers and note', async () => {
  const input = { chosen: chosen('ben'), note: 'Section 2 is new', dueOn: '2026-10-14', timeZone: 'America/Denver' };
  const first = accepted(await ask(RETURN_POLICY, input));
  accepted(await ask(RETURN_POLICY, { chosen: chosen('cleo', 'dev'), mustApprove: 'anyone' }));
  await story.press('ben', 'approve');
  await story.press('cleo', 'approve');
  await story.settle(10);
  expect(await statesOn(RETURN_POLICY)).toEqual(['approved', 'approved']);

  await story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'Returns are free.' });
  accepted(await restart(RETURN_POLICY, first.id));

  expect(await statesOn(RETURN_POLICY)).toEqual(['pending', 'replaced', 'replaced']);
  expect(story.stored('approval').filter(({ value }) => value.data.approval.outdatedAt)).toHaveLength(2);
  expect(await story.approval('ben', RETURN_POLICY)).toMatchObject({
    isDirect: true,
    note: 'Section 2 is new',
    dueOn: '2026-10-14',
    steps: [{ approvers: [{ id: ben.accountId }], dueAt: Date.parse('2026-10-15T05:59Z') }],
  });
});

it('restarts a request only once, so that no open request is replaced', async () => {
  const first = accepted(await ask(RETURN_POLICY, { chosen: chosen('cleo') }));
  const second = accepted(await restart(RETURN_POLICY, first.id));

  expect(accepted(await restart(RETURN_POLICY, first.id)).id).toBe(second.id);
  accepted(await restart(RETURN_POLICY, second.id));
  expect(await restart(RETURN_POLICY, first.id)).toMatchObject({ error: expect.stringContaining('already replaced') });
  expect((await statesOn(RETURN_POLICY)).slice(0, 3)).toEqual(['pending', 'cancelled', 'cancelled']);
});

it('asks the page’s owner, and the new owner after a transfer', async () => {
  const terms = { changes: { onChange: 'ignore' } };
  await story.define('Owner’s review', [step([], { asks: { type: 'page-owner' } })], { terms });
  await story.editPage(RETURN_POLICY.id, ada.accountId, { owner: ben.accountId });
  await story.start('Owner’s review', { place: RETURN_POLICY });
  expect((await story.approval('ben', RETURN_POLICY)).may.decide).toBeDefined();

  await story.editPage(RETURN_POLICY.id, ada.accountId, { owner: cleo.accountId });

  expect((await story.approval('ben', RETURN_POLICY)).may.decide).toBeUndefined();
  expect(accepted(await story.decide('cleo', 'approve', { place: RETURN_POLICY })).state).toBe('approved');
});

it('reports errors on a request’s fields, and refuses a deactivated approver', async () => {
  expect(await ask(SHOP_2, { chosen: chosen('ben', 'ada'), dueOn: '2026-10-01' })).toMatchObject({
    field: 'chosen.0',
    faults: [{ field: 'chosen.0' }, { field: 'dueOn' }],
  });

  story.sandbox.jira.setActive(dev.accountId, false);
  story.sandbox.clock.advance(60_000);
  expect(await ask(SHOP_2, { chosen: chosen('dev') })).toMatchObject({
    error: expect.stringContaining('Dev Ellis is deactivated'),
  });
  story.sandbox.jira.setActive(dev.accountId, true);
  expect(await statesOn(SHOP_2)).toEqual([]);
});

it('doesn’t let a direct request open a gate, even if the rule names the built-in definition', async () => {
  const validator = { module: 'approval-gate', configuration: { definitionId: 'def-direct' } };
  story.sandbox.jira.setValidators({ project: 'SHOP', transition: FINISH }, [validator]);
  accepted(await ask(SHOP_1, { chosen: chosen('ben') }));
  await story.press('ben', 'approve');
  await story.settle(10);

  expect(await story.move('SHOP-1', ada.accountId, FINISH)).toContain('A direct request can’t open this transition.');
  expect(story.property()).toMatchObject({ state: 'accepted', approved: [] });
  const listed = [await story.admin('definitions/list'), await story.admin('definitions/names')];
  expect(JSON.stringify([...listed, (await story.look(SHOP_1)).definitions])).not.toContain('def-direct');
  expect(accepted(await story.own<NamedChoice[]>('delegations/definitions', 'ben'))[0]?.id).toBe('def-direct');
});

it('previews a step with requester-chosen approvers, and explains why another step is skipped', async () => {
  await story.editItem('SHOP-2', ada.accountId, { [AMOUNT]: 4_800 });
  const when = { op: 'at-least', fact: `field:${AMOUNT}`, value: 5_000 };
  const definitionId = await story.define('Equipment', [step([], CHOSEN), step(['cleo'], { when })]);
  const preview = async (input: object) =>
    accepted(await story.at<DryRunView>(SHOP_2, 'approvals/preview', 'ada', { definitionId, ...input }));

  const { steps, faults } = await preview({});

  expect(steps).toMatchObject([
    { isChosen: true, people: [] },
    { included: false, condition: ['Only if Amount is at least 5,000. Skipped for now: Amount is 4,800.'] },
  ]);
  expect([steps[0]?.problem, faults?.map(({ field }) => field)]).toEqual([undefined, ['chosen.0']]);
  expect((await preview({ chosen: chosen('ben') })).steps[0]?.people).toMatchObject([{ id: ben.accountId }]);
});

it('lets a script choose people and a rule add a note, but lets neither make a direct request', async () => {
  const api = await openApi(story);
  const start = (more: object) =>
    api.post('/v1/approvals', { definition: 'Equipment', subject: { kind: 'work-item', key: 'SHOP-2' }, ...more });
  const automate = (action: string, inputs: object) =>
    story.sandbox.automate({ action, inputs: { workItemKey: 'SHOP-1', ...inputs }, accountId: ada.accountId });

  expect((await start({})).error).toMatchObject({ code: 'approvers-missing', field: 'chosen.0' });
  expect((await start({ chosen: [{ step: 0, people: ['eve@partner.example'] }] })).outcome).toBe('400 person-unknown');
  expect((await start({ chosen: chosen('ben'), note: 'x'.repeat(2_001) })).error?.field).toBe('note');
  for (const definition of ['def-direct', 'Direct request'])
    expect((await start({ definition, chosen: chosen('ben') })).outcome).toBe('404 no-definition');
  const { approval } = await start({ chosen: [{ step: 0, people: [ben.slack] }], note: 'From the pipeline' });
  expect(approval.waitingFor).toEqual([ben.accountId]);
  expect((await story.approval('ben', SHOP_2)).note).toBe('From the pipeline');

  expect(await automate('read-approval', { definition: 'Direct request' })).toMatchObject({ outcome: 'failed' });
  expect(await automate('read-approval', { definition: 'def-direct' })).toMatchObject({
    output: { state: 'approved' },
  });
  expect(await automate('start-approval', { definition: 'Equipment' })).toMatchObject({
    errors: [expect.stringContaining('a rule can’t start it')],
  });
  await automate('start-approval', { definition: 'Release approval', note: 'From a rule' });
  expect((await story.approval()).note).toBe('From a rule');
});

it('finishes open requests after an admin turns direct requests off, and includes the settings in the site file', async () => {
  accepted(await story.admin('direct/save', { details: [AMOUNT], watched: [AMOUNT] }));
  const { id } = accepted(await ask(SHOP_2, { chosen: chosen('cleo') }));
  const items = accepted(parseSiteFile(accepted(await story.admin('site/export')).json));
  accepted(await story.admin('direct/save', { isOn: false }));

  expect((await story.look(SHOP_2)).allowsDirect).toBe(false);
  expect(await restart(SHOP_2, id)).toMatchObject({ error: expect.stringContaining('turned off') });
  accepted(await call(SHOP_2, 'approvals/decide', 'cleo', { approvalId: id, decision: 'approve' }));
  await story.editItem('SHOP-2', ada.accountId, { [AMOUNT]: 4_900 });
  expect(await story.approval('ada', SHOP_2)).toMatchObject({ id, state: 'approved', outdated: true });
  expect(JSON.stringify(await story.admin('settings/history'))).toContain('Direct requests: Watched fields');

  const item = items.find(({ kind }) => kind === 'direct-requests');
  expect(accepted(await story.admin('site/import', { item })).outcome).toBe('changed');
  expect(accepted(await story.admin('direct/get'))).toEqual({ isOn: true, details: [AMOUNT], watched: [AMOUNT] });
});

it('keeps a note out of channels, external emails and webhooks, and erases it with the account', async () => {
  await addWebhook(story);
  const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  const external = step([], { asks: { type: 'external', emails: ['eve@partner.example'] }, together: true });
  const definitionId = await story.define('Contract', [step([], CHOSEN), external], { terms: { delivery } });
  accepted(await ask(SHOP_2, { definitionId, chosen: chosen('ben'), note: 'Before my surgery please' }, 'cleo'));
  await story.settle(5);

  const { conversations } = story.sandbox.slack.open({ team: TEAM, user: ben.slack });
  const outside = [
    conversations.filter(({ id }) => id === RELEASES),
    story.sandbox.mail.all().filter(({ to }) => to.accountId === undefined),
    story.sandbox.receiver.all(),
  ];
  for (const sent of outside.map((each) => JSON.stringify(each))) {
    expect(sent).toContain('Contract');
    expect(sent).not.toContain('surgery');
  }
  expect(JSON.stringify(await entriesOf(story, {}))).toContain('Before my surgery please');

  story.sandbox.closeAccount(cleo.accountId);
  for (let day = 0; day < 8; day += 1) {
    story.sandbox.clock.advance(24 * 3_600_000 - 600_000);
    await story.settle(10);
  }
  const stored = JSON.stringify(story.sandbox.kvs.dump(story.sandbox.world.site.installationId));
  expect(['surgery', cleo.accountId].filter((text) => stored.includes(text))).toEqual([]);
});

import { afterAll, beforeAll, expect, it } from 'vitest';
import { AMOUNT } from '../../sandbox/world/definitions';
import { openApi } from '../support/api-client';
import { recordConsole } from '../support/app-log';
import { account } from '../support/help-desk';
import { DEPARTMENT } from '../support/list-values';
import { accepted, RETURN_POLICY } from '../support/story';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openZonesSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ana', 'ben', 'bert', 'cleo', 'eva', 'gus', 'ida', 'lea'] as const;
const MARKETING = { id: '10202' };

let site: UpgradedSite<string>;

const { messagesTo, select } = slackReaders<(typeof READERS)[number]>(() => site);
const idOf = (title: string) => site.placeOf(title).id;
const assigneeOf = (title: string) => site.sandbox.jira.workItem(idOf(title))?.assignee;
const approvalOf = (title: string) => site.approval('ada', site.placeOf(title));

/** The messages that arrive during the action and the minutes after it, except for the lead's daily summaries. */
async function newsAfter(minutes: number, action?: () => Promise<unknown>): Promise<readonly string[]> {
  const before = new Set(READERS.flatMap(messagesTo).map(({ channel, ts }) => channel + ts));
  await action?.();
  await site.settle(minutes);
  return READERS.flatMap((who) =>
    messagesTo(who)
      .filter(({ channel, ts, ephemeralTo }) => ephemeralTo === undefined && !before.has(channel + ts))
      .map((message) => `${who}: ${headlineOf(message)}`),
  ).filter((line) => !line.startsWith('lea: Team summary'));
}

/** Runs a sweep each hour until this time. */
async function skipTo(time: string): Promise<void> {
  const { clock } = site.sandbox;
  await site.hours(Math.floor((Date.parse(time) - clock.now()) / 3_600_000));
  clock.advance(Date.parse(time) - clock.now());
}

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openZonesSite();
});
afterAll(() => site.close());

it('reads every record, counts the queued click, and sends only its outcome', async () => {
  const log = recordConsole();

  expect(await newsAfter(3)).toEqual(['cleo: Approved: SHOP-6 Own order']);
  expect(site.labelsOf('Own order')).toEqual(['signed-off']);
  expect(faultsIn(log)).toEqual([]);
});

it('goes on paging until the person on call accepts', async () => {
  expect(await newsAfter(5)).toEqual([
    'ana: Urgent · Work offered: WARE-4 Urgent outage',
    'bert: Urgent · Work offered: WARE-4 Urgent outage',
  ]);

  await select('ana', 'accept', 'Urgent outage');

  expect(await newsAfter(12)).toEqual([]);
  expect(assigneeOf('Urgent outage')).toBe(account('ana'));
});

it('takes a yes to the offers that were passed on, and keeps the reason', async () => {
  const panel = await site.at(site.placeOf('Passed bug'), 'assignments/view', 'ada');
  expect(JSON.stringify(accepted(panel))).toContain('it needs other eyes');

  await select('bert', 'accept', 'Passed bug');
  await select('gus', 'accept', 'Sent bug');
  await site.settle(1);

  expect(['Passed bug', 'Sent bug'].map(assigneeOf)).toEqual(['bert', 'gus'].map(account));
});

it('keeps a choice of shadow mode, and assigns no one', async () => {
  const panel = await site.at(site.placeOf('Shadow bug'), 'assignments/view', 'ada');

  expect(accepted(panel)).toMatchObject({ explanation: { isShadow: true, chosen: account('bert') } });
  expect(assigneeOf('Shadow bug')).toBeUndefined();
});

it('lets the delegate decide, and then asks the CFO of the version that the approval started with', async () => {
  const news = await newsAfter(2, () => select('gus', 'approve', 'Delegated order'));

  expect(news).toEqual(['ada: Approval requested: SHOP-4 Delegated order']);
});

it('opens both versions of the definition', async () => {
  const { definitions } = await site.look(site.placeOf('Late order'));
  const id = definitions.find(({ name }) => name === 'Order by department')?.id;

  const { rows } = accepted(await site.admin('definitions/versions', { id }));
  const { json } = accepted(await site.admin('definitions/export', { id, version: 1 }));

  expect(rows.map(({ version }) => version)).toEqual([2, 1]);
  expect(JSON.parse(json).steps[0].asks.rows[0].asks.people).toEqual([account('ben')]);
});

it('follows the table when a value changes, and asks the delegate of the absent approver', async () => {
  const edit = () => site.editItem(idOf('Moved order'), account('cleo'), { [DEPARTMENT.id]: MARKETING });

  expect(await newsAfter(7, edit)).toEqual([
    'gus: Approval requested: SHOP-5 Moved order',
    'ida: Approval requested: SHOP-5 Moved order',
  ]);
});

it('sends the waiting reminder once, when the day begins in Los Angeles', async () => {
  expect(await newsAfter(4, () => skipTo('2026-10-13T08:55-07:00'))).toEqual([]);
  expect(await newsAfter(8)).toEqual(['eva: Approval still needed: SHOP-7 Late order']);

  await select('eva', 'approve', 'Late order');

  expect((await approvalOf('Late order')).state).toBe('approved');
});

it('starts the last of the existing pages on the next day, and repeats nothing', async () => {
  await site.settle(2);
  const log = recordConsole();

  expect(await newsAfter(8, () => skipTo('2026-10-14T09:00Z'))).toEqual([
    'ada: Finished starting approvals in Policies.',
    'ben: Approval requested: Information security policy',
  ]);
  expect(accepted(await site.inSpace('space-approvals', 'existing/progress', 'ada'))).toMatchObject({
    state: 'done',
    started: 1,
    unstarted: [{ ids: [RETURN_POLICY.id] }],
  });
  expect(faultsIn(log)).toEqual([]);
});

it('takes a decision on the renewal', async () => {
  await select('ben', 'approve', 'Return policy');

  expect((await site.look(RETURN_POLICY)).approvals.map(({ state }) => state)).toEqual(['approved', 'approved']);
});

it('ends the absence at midnight in Tokyo', async () => {
  const call = { module: 'my-approvals', functionKey: 'delegations/list', payload: {}, accountId: account('ida') };

  expect(await site.sandbox.invoke(call)).toMatchObject({
    value: [{ until: Date.parse('2026-10-15T00:00+09:00'), timeZone: 'Asia/Tokyo' }],
  });
});

it('keeps the approval by rule until the amount grows', async () => {
  const api = await openApi(site);
  const path = `/v1/approvals/${(await approvalOf('Small order')).id}`;
  expect((await api.get(path)).approval).toMatchObject({ byRule: true, holds: true });

  await site.editItem(idOf('Small order'), account('cleo'), { [AMOUNT]: 3_000 });

  expect((await api.get(path)).approval.holds).toBe(false);
});

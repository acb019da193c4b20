import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest';
import { FINANCE, OPENINGS } from '../../../sandbox/past/company';
import { START } from '../../../sandbox/sandbox';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { CATEGORY, DEPARTMENT } from '../../../sandbox/world/purchases';
import { companyWorld } from '../../../sandbox/world/service-desk';
import { accountId } from '../../../sandbox/world/world';
import type { DryRunView, UserApi } from '../../../src/app/contract';
import { initialDraft } from '../../../static/app/src/dialog/request/draft';
import { accepted, openStory, type Story } from '../../support/story';

const folder = mkdtempSync(join(tmpdir(), 'past-'));
const options = { past: true, world: companyWorld, port: 0, database: join(folder, 'baton.sqlite') };

/** The tests share one past, and the last ones change it. */
let story: Story;
beforeAll(async () => {
  story = await openStory(options);
  await story.sandbox.drain();
});
afterAll(async () => {
  await story.sandbox.close();
  rmSync(folder, { recursive: true });
});

type Value<Call extends keyof UserApi> = Extract<ReturnType<UserApi[Call]>, { ok: true }>['value'];

async function read<Call extends keyof UserApi>(name: Call, input: object = {}): Promise<Value<Call>> {
  // Jira's limits per second would never reset on a stopped clock.
  story.sandbox.clock.advance(2_000);
  return accepted(await story.own<Value<Call>>(name, 'ada', input));
}

const reset = (body: object) =>
  fetch(`${story.sandbox.url}/sandbox/reset`, { method: 'POST', body: JSON.stringify(body) });
const keys = () => story.sandbox.jira.workItems().map(({ key }) => key);

it('ends today, with no lost work and no messages for Ben or Cleo', () => {
  const { now, dropped } = story.sandbox.state();

  expect([now, dropped]).toEqual([START, []]);
  for (const who of ['ben', 'cleo'] as const) expect([...story.messages(who), ...story.mailsTo(who)]).toEqual([]);
});

it('has an approved travel policy', () => {
  const { properties } = story.sandbox.confluence.page('50003') ?? {};

  expect(properties?.['baton-approval']).toMatchObject({ approved: ['Policy review'] });
});

it.each([{ summary: 'Release checkout 2.4 on Thursday', definition: 'Release approval' }, ...Object.values(OPENINGS)])(
  'preselects $definition for $summary',
  async ({ summary, definition }) => {
    const { id } = story.sandbox.jira.workItems().find((item) => item.summary === summary);

    const draft = initialDraft(await story.look({ kind: 'work-item', id }));

    expect([draft.tab, draft.definition?.name]).toEqual(['definition', definition]);
  },
);

it('has two overdue approvals in Finance, both waiting for Dev', async () => {
  const { rows } = await read('all/approvals', { state: 'overdue', space: 'jira:FIN' });

  expect(rows.map(({ subject, open }) => [subject.title, open?.waitingFor])).toEqual([
    ['Trade fair booth', [accountId('dev')]],
    ['Forklift service', [accountId('dev')]],
  ]);
});

it('has one step that is clearly the slowest, with enough decisions for all its statistics', async () => {
  const steps = (await read('all/times')).definitions.flatMap((definition) => definition.steps);
  const [slowest, second] = steps.toSorted((one, other) => (other.medianMs ?? 0) - (one.medianMs ?? 0));

  expect(slowest?.name).toBe('Finance');
  expect(slowest?.decided).toBeGreaterThanOrEqual(10);
  expect(slowest?.medianMs).toBeGreaterThan(1.5 * (second?.medianMs ?? 0));
});

it('has approvals that are stuck with Lena, outdated, and rejected in both products', async () => {
  const rowsIn = async (state: string) => (await read('all/approvals', { state })).rows;
  const [stuck, outdated, closed] = [await rowsIn('stuck'), await rowsIn('outdated'), await rowsIn('closed')];

  expect(stuck.flatMap((row) => row.stuck?.deactivated)).toEqual(Array(3).fill(accountId('lena')));
  for (const rows of [stuck, outdated, closed.filter(({ state }) => state === 'rejected')])
    expect(new Set(rows.map(({ subject }) => subject.kind))).toEqual(new Set(['work-item', 'page']));
});

it('has Sam and Yuki on call, as the other chapters expect', async () => {
  const { sandbox } = story;
  const offeredTo = async (key: string, type: string) => {
    const fields = { project: { key }, issuetype: { name: type }, summary: 'Help', priority: { name: 'Highest' } };
    const { id } = await sandbox.jira.create(fields, accountId('ada'));
    await sandbox.travel(20_000);
    return sandbox.jira.workItem(id)?.properties['baton-assignment'];
  };

  expect(await offeredTo('SHOP', 'Bug')).toMatchObject({ offeredTo: accountId('sam') });
  expect(await offeredTo('HELP', 'Task')).toMatchObject({ offeredTo: accountId('yuki') });
});

it('has a purchase matrix, under which the CFO decides about a budget owner’s own software', async () => {
  const fields = {
    [AMOUNT]: 7_000,
    [DEPARTMENT.id]: { value: 'Sales' },
    [CATEGORY.id]: { id: '10223', value: 'Software' },
  };
  const order = { project: { key: FINANCE.key }, issuetype: { name: 'Task' }, summary: 'A CRM', ...fields };
  const { id } = await story.sandbox.jira.create(order, accountId('priya'));
  const place = { kind: 'work-item', id } as const;
  const definitionId = (await story.look(place)).definitions.find(({ name }) => name === 'Purchase by department')?.id;
  const { steps } = accepted(await story.at<DryRunView>(place, 'approvals/preview', 'ben', { definitionId }));

  expect(steps.flatMap(({ people }) => people.map((person) => person.id))).toEqual(
    ['tom', 'ada', 'yuki'].map(accountId),
  );
});

it('keeps an existing database as it is', async () => {
  const [before, now] = [keys(), story.sandbox.clock.now()];
  await story.sandbox.close();

  story = await openStory(options);

  expect([keys(), story.sandbox.clock.now(), story.sandbox.past()?.until]).toEqual([before, now, START]);
});

it('refuses to generate history for a custom world or an external Slack API', async () => {
  const elsewhere = await openStory({ prepare: false, env: { SLACK_API_URL: `${story.sandbox.url}/slack/api/` } });
  onTestFinished(elsewhere.sandbox.close);

  await expect(elsewhere.sandbox.reset({ past: true })).rejects.toThrow('Unset SLACK_API_URL');
  expect((await reset({ past: true, world: companyWorld })).status).toBe(400);
  expect(keys()).toContain('FIN-1');
});

it('starts over with no history after a plain reset', async () => {
  await reset({});

  expect([story.sandbox.world, story.sandbox.past()]).toEqual([companyWorld, undefined]);
  expect([keys(), story.stored('approval')]).toEqual([['SHOP-1', 'SHOP-2', 'HELP-1'], []]);
});

it('holds requests while a reset generates the history', async () => {
  const played = story.sandbox.reset({ past: true });

  const state = await (await fetch(`${story.sandbox.url}/sandbox/state`)).json();

  expect(state).toMatchObject({ now: START, invocations: [] });
  await played;
  expect(keys()).toContain('FIN-1');
});

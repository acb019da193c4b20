import { beforeAll, expect, it } from 'vitest';
import { createSandbox } from '../../sandbox/sandbox';
import type { DigestView } from '../../src/app/contract';
import { recordConsole } from '../support/app-log';
import { wordsOf } from '../support/slack-reading';
import {
  accepted,
  PEOPLE,
  type Place,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  storyOf,
  TEAM,
} from '../support/story';
import { pushQueued, readLines, restore, urlOf, withQueued } from './fixtures';

/**
 * `site.jsonl` contains everything that commit 26606d9 had stored and queued for a site with nine approvals. The
 * current code takes over at that moment.
 */
const DEPLOYED_AT = Date.UTC(2026, 9, 12, 9, 10, 3);
/** The token in the link that was emailed to the supplier. */
const MAILED_TOKEN =
  'apr-477aab6ce54672105f99.0.0.mwbtwjk0.V4QCH_LU5Rc5j7YDifirqC.0UidZyaevI_zuqwsQFpk0kXBqukEHk_AlEQj0EL7s7s';
const API_TOKEN = 'baton_made-up-token-of-this-site';
const lines = readLines('site.jsonl');

let story: Story;
let log: ReturnType<typeof recordConsole>;

beforeAll(async () => {
  const sandbox = await createSandbox({
    app: withQueued(lines),
    prepare: false,
    startAt: DEPLOYED_AT,
  });
  story = storyOf(sandbox);
  await story.createItem(PEOPLE.ada.accountId, { summary: 'Count the stock' });
  await story.editPage(RETURN_POLICY.id, PEOPLE.ben.accountId, {
    text: 'Customers can return anything within 60 days.',
  });
  await restore(sandbox, lines);

  log = recordConsole();
  await pushQueued(sandbox);
  await sandbox.drain();
}, 60_000);

async function approval(name: string, place: Place) {
  const found = (await story.look(place)).approvals.find(({ definitionName }) => definitionName === name);
  if (found === undefined) throw new Error(`there is no approval ${name}`);
  return found;
}

it('reads every queued task', () => {
  const queues = lines.flatMap((each) => ('queue' in each ? [each.queue] : []));
  expect(new Set(queues)).toEqual(new Set(['commands', 'relay', 'delivery']));
  expect(log.lines().filter(({ event }) => String(event).startsWith('task-'))).toEqual([]);
});

it('applies decisions made in Slack', async () => {
  const { ben, cleo } = PEOPLE;
  const decisionsIn = async (name: string, place: Place) =>
    (await approval(name, place)).steps[0]?.approvers.flatMap(({ id, decision }) =>
      decision === undefined ? [] : [[id, decision.kind, decision.via]],
    );

  expect(await decisionsIn('Release approval', SHOP_1)).toEqual([[ben.accountId, 'approve', 'slack']]);
  expect(await decisionsIn('Release date', SHOP_2)).toEqual([[cleo.accountId, 'abstain', 'slack']]);
  // A withdrawn approval.
  expect(await decisionsIn('Purchase', SHOP_2)).toEqual([]);
});

it('closes expired approvals, cancels approvals of deleted subjects, and handles edited pages', async () => {
  expect(await approval('Change window', SHOP_2)).toMatchObject({ state: 'rejected' });

  const states = story.stored('approval').map(({ value }) => Object(value.data).approval);
  expect(states.find(({ subject }) => subject.id === '20002')).toMatchObject({ cancelled: 'subject-deleted' });
  expect(states.find(({ definition }) => definition.name === 'Policy page')).toMatchObject({
    basis: { parts: { body: { excerpt: 'Customers can return anything within 60 days.' } } },
  });
});

it('opens the steps of an approval whose start had not been relayed', async () => {
  const { steps } = await approval('Supplier contract', SHOP_1);

  expect(steps.map(({ state }) => state)).toEqual(['open', 'open']);
  expect(story.sandbox.mail.all().map(({ to }) => to.address)).toContain('signatory@supplier.example');
});

it('sends the digest that is due and schedules the next', async () => {
  const { nextAt } = accepted(await story.own<DigestView>('digest/get', 'cleo'));

  expect(nextAt).toBe(Date.UTC(2026, 9, 13, 9));
});

it('sends a postponed request and accepts a decision from its buttons', async () => {
  const place: Place = { kind: 'work-item', id: '20001' };
  expect(await approval('Stock count', place)).toMatchObject({ state: 'pending' });

  const request = story.requests('ben').find((each) => wordsOf(each).includes('Count the stock'));
  if (request === undefined) throw new Error('Ben was not asked');
  const { channel, ts } = request;
  await story.sandbox.slack.click({ team: TEAM, channel, ts, user: PEOPLE.ben.slack, actionId: 'approve' });
  await story.sandbox.drain();

  expect(await approval('Stock count', place)).toMatchObject({ state: 'approved' });
});

it('keeps the settings', async () => {
  const { rows } = accepted(await story.admin('people/search', { text: 'Cleo' }));
  expect(rows[0]?.slack).toMatchObject({ accountId: PEOPLE.cleo.accountId, state: 'linked', trust: 'admin' });
  expect(accepted(await story.admin('people/settings'))).toEqual({ actTrust: 'email-match' });
  expect(accepted(await story.admin('mail/get'))).toMatchObject({ provider: 'resend', changedAt: expect.any(Number) });
  expect(accepted(await story.own('delegations/list', 'ben'))).toMatchObject([{ to: [PEOPLE.cleo.accountId] }]);
  expect(accepted(await story.admin('definitions/list'))).toHaveLength(7);
});

it('accepts existing external links and API tokens', async () => {
  const { sandbox } = story;
  const link = `${urlOf(sandbox, 'external-approval')}?t=${MAILED_TOKEN}`;
  const page = await sandbox.webTrigger(link, { method: 'GET' });
  expect([page.status, await page.text()]).toEqual([200, expect.stringContaining('Supplier contract')]);

  const request = { method: 'GET', headers: { authorization: `Bearer ${API_TOKEN}` } };
  const answer = await sandbox.webTrigger(`${urlOf(sandbox, 'approvals-api')}/v1/approvals?workItem=SHOP-1`, request);
  expect(await answer.json()).toMatchObject({ ok: true, approvals: [{}, {}] });
});

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { asRecord } from '../../src/base/shared/parse';
import { recordConsole } from '../support/app-log';
import { nameOf } from '../support/help-desk';
import { accepted, RETURN_POLICY, step } from '../support/story';
import { readLines, restore } from './fixtures';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openDailySite, type UpgradedSite } from './upgraded-site';

/** The stored jobs are due after 8 to 15 minutes. The next daily trigger is a day away, so it can't do their work. */
const MINUTES_FOR_JOBS = 17;

let site: UpgradedSite<string>;
let deployedAt: number;

const { messagesTo, select } = slackReaders<'ada' | 'ida' | 'lea'>(() => site);
const reportedValues = () =>
  messagesTo('ada').flatMap(({ text }) => text.match(/\w+(?=” in Department, which Jira doesn’t have)/g) ?? []);
const askedLeadAbout = () =>
  messagesTo('lea').flatMap((message) => /^Assignee needed.* SHOP-\d+ (.*)/.exec(headlineOf(message))?.[1] ?? []);
const dataOf = (entity: string, key: string) =>
  asRecord(site.stored(entity).find((each) => each.key === key)?.value.data);
const poolId = (name: string) => site.stored('pool').find(({ value }) => value.name === name)?.key;

async function settleAndListFaults(minutes: number) {
  const log = recordConsole();
  await site.settle(minutes);
  return faultsIn(log);
}

// The tests share one site, and follow each other in time.
beforeAll(async () => {
  site = await openDailySite();
  deployedAt = site.sandbox.clock.now();
});
afterAll(() => site.close());

it('tells the owner of the mistyped value that an approval has met, without waiting for the daily job', async () => {
  expect(reportedValues()).toEqual([]);

  expect(await settleAndListFaults(2)).toEqual([]);

  expect(reportedValues()).toEqual(['Enginering']);
});

it('offers the work that was emptied after it became urgent to the person on call', async () => {
  await select('ida', 'accept', 'Emptied and urgent');
  await site.settle(1);

  expect(nameOf(site.sandbox.jira.workItem(site.placeOf('Emptied and urgent').id)?.assignee)).toBe('ida');
});

describe('the queued daily jobs', () => {
  let oldApproval: string;
  const listedDefinitions = async () => (await site.look(RETURN_POLICY)).definitions.map(({ name }) => name);
  const oldNotifications = () => site.stored('notification').filter(({ key }) => key.startsWith(oldApproval));

  /** Two jobs repair only what earlier versions wrote: a webhook's row with its full URL, and an outdated list. */
  async function addRowsOfEarlierVersions(): Promise<void> {
    const webhooks = readLines('hub.jsonl').filter((line) => 'key' in line && line.key === 'webhooks');
    const emptyList = { version: 1, data: { v: 1, entries: [] }, turn: 'unset' };
    await restore(site.sandbox, [...webhooks, { entity: 'subject', key: 'definitions:manual', value: emptyList }]);
  }

  it('run without a fault', async () => {
    // No approval meets this value, so only the job can find it.
    const when = { op: 'is', fact: 'field:customfield_10104', values: ['Marketting'] };
    await site.defineByImport('Campaign', [step(['ben'], { when })]);
    await addRowsOfEarlierVersions();
    oldApproval = (await site.approval('ada', RETURN_POLICY)).id;
    expect(oldNotifications()).not.toEqual([]);
    expect(await listedDefinitions()).toEqual([]);

    expect(await settleAndListFaults(MINUTES_FOR_JOBS)).toEqual([]);
    expect(site.sandbox.state().dropped).toEqual([]);
  });

  it('report a new mistyped value, and don’t repeat the first', () => {
    expect(reportedValues()).toEqual(['Enginering', 'Marketting']);
  });

  it('warn once of the token that expires', () => {
    const warnings = site.sandbox.mail.all().filter(({ subject }) => subject.includes('“Reports” expires'));

    expect(warnings.map(({ to }) => to.address)).toEqual(['ada@lighthouse.example']);
  });

  it('notice the archived channel', async () => {
    const { warnings } = accepted(await site.admin('slack/get'));

    expect(JSON.stringify(warnings)).toContain('#releases');
  });

  it('delete the notifications that are older than the retention period', () => {
    expect(oldNotifications()).toEqual([]);
  });

  it('list the definitions again', async () => {
    expect(await listedDefinitions()).toContain('Sign-off');
  });

  it('follow a space’s new key', () => {
    const definition = site.stored('definition').find(({ value }) => value.name === 'Engineering page');

    expect(JSON.stringify(definition)).toContain('"spaces":["TECH"]');
  });

  it('remove the approved state from the copy of a page', () => {
    const copy = site.sandbox.confluence.page(site.placeOf('Copy of Return policy').id);

    expect(copy?.properties.baton_approval).toMatchObject({ state: 'none' });
  });

  it('add a group’s new member to its pool', async () => {
    const { members } = accepted(await site.admin('pools/get', { id: poolId('Billing') }));

    expect(members.map(({ id }) => nameOf(id))).toContain('eva');
  });

  it('move a webhook’s full URL out of its row', () => {
    expect(dataOf('lease', 'webhooks').all).toMatchObject([{ url: 'https://deploys.example' }]);
  });

  it('report the stored accounts to Atlassian', () => {
    expect(JSON.stringify(site.sandbox.personalDataReports())).toContain('712020:lea-');
  });

  it('check the site', () => {
    expect(dataOf('lease', 'site-check').checkedAt).toBeGreaterThan(deployedAt);
  });
});

it('asks the lead about waiting work an hour after it arrived, despite a new search or rule', async () => {
  // The three work items arrived 24 minutes before the deployment, and 20 more have passed.
  await site.settle(15);
  expect(askedLeadAbout()).toEqual(['Emptied in triage']);

  await site.settle(7);

  expect(askedLeadAbout().toSorted()).toEqual(['Emptied in triage', 'Just edited', 'Matched again', 'Routed again']);
});

it('asks the lead about the work that was emptied without a rule, within a day of its pool’s return', async () => {
  accepted(await site.admin('pools/switch', { id: poolId('Billing'), position: 'on' }));

  await site.hours(27);

  expect(askedLeadAbout()).toContain('Emptied without a rule');
});

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { z } from 'zod';
import { DAY_MS } from '../../src/base/shared/durations';
import { recordConsole } from '../support/app-log';
import { accepted, isOutdated, PEOPLE, TEAM } from '../support/story';
import { approvalsIn, watchInbox, watchPanel } from '../support/watching';
import { type BusyTitle, HANDBOOK, MARA, richBodyOf } from './busy-subjects';
import { readJsonLines, urlOf } from './fixtures';
import { openBusySite, type UpgradedSite } from './upgraded-site';

const ADA = PEOPLE.ada.accountId;
/** The versions that Ben's open pages hold, and the query of the link that was emailed to an outsider. */
const [held] = readJsonLines('busy-held.jsonl', z.object({ panel: z.string(), inbox: z.string(), link: z.string() }));

let site: UpgradedSite<BusyTitle>;
beforeEach(async () => {
  site = await openBusySite();
}, 120_000);
afterEach(() => site.close());

async function statesOf(...titles: readonly BusyTitle[]): Promise<string[]> {
  await site.sandbox.drain();
  const views = await Promise.all(titles.map((title) => site.look(site.placeOf(title))));
  return views.flatMap(({ approvals }) => approvals.map((each) => (isOutdated(each) ? 'outdated' : each.state)));
}

it('sends a waiting list on time', async () => {
  await site.settle(1);

  expect(site.headlines('ben').at(-1)).toBe('4 approvals need your decision');
});

it('drains the event backlog, and starts what waits once, in the next hour', async () => {
  const log = recordConsole();
  const titles = ['Waiting start', 'Waiting event'] as const;
  const isWaiting = async (title: BusyTitle) =>
    JSON.stringify(await watchPanel(site, 'ada', site.placeOf(title))()).includes('"isStartWaiting":true');
  expect(await Promise.all(titles.map(isWaiting))).toEqual([true, false]);

  // The search for missed events would find both later, even if their rows were lost.
  await site.settle(2);
  expect(await Promise.all(titles.map(isWaiting))).toEqual([true, true]);

  await site.settle(60);
  expect(await statesOf(...titles)).toEqual(['pending', 'pending']);
  expect(site.headlines('ben').filter((each) => each?.includes('Waiting'))).toHaveLength(2);
  expect(log.lines().filter(({ event }) => /^task-|unreadable|left-to-sweep|-failed$/.test(event))).toEqual([]);
});

it('continues a run on existing pages the next day', async () => {
  site.sandbox.clock.advance(DAY_MS);
  await site.settle(3);

  expect(await statesOf(...HANDBOOK)).toEqual(HANDBOOK.map(() => 'pending'));
  expect(site.headlines('cleo')).toEqual(['4 approvals need your decision', 'Approval requested: Policy 5']);
  const progress = accepted(await site.inSpace('space-approvals', 'existing/progress', 'ada'));
  expect(progress).toMatchObject({ state: 'done', started: 5 });
});

it('accepts a decision in the App Home that a sent list leads to', async () => {
  await site.pressAtHome('cleo', 'approve');

  expect((await statesOf(...HANDBOOK)).sort()).toEqual(['approved', 'pending', 'pending', 'pending']);
});

it('accepts the decisions of outsiders from their button and their link', async () => {
  const { sandbox } = site;
  const mara = { team: TEAM, user: MARA.userId };
  const { channel = '', ts = '' } = sandbox.slack.open(mara).conversations.flatMap(({ messages }) => messages)[0] ?? {};
  await sandbox.slack.click({ ...mara, channel, ts, actionId: 'approve' });
  await sandbox.webTrigger(`${urlOf(sandbox, 'external-approval')}${held?.link}`, {
    headers: { 'content-type': 'application/x-www-form-urlencoded' },
    body: 'decision=approve',
  });

  expect(await statesOf('Outsider in Slack', 'Outsider by email')).toEqual(['approved', 'approved']);
});

it('answers the polls of pages that were loaded before the upgrade', async () => {
  const [panel, inbox] = [watchPanel(site, 'ben', site.placeOf('Open item')), watchInbox(site, 'ben')];
  // The view has gained members, so the first poll gets it once more.
  expect(approvalsIn(await panel(held?.panel))).toMatchObject([{ state: 'pending' }]);

  await site.click('ben', 'Open item');
  await site.sandbox.drain();
  expect(approvalsIn(await panel(held?.panel))).toMatchObject([{ state: 'approved' }]);
  expect((await inbox(held?.inbox)).view).toBeDefined();
});

describe.each(['page', 'item'] as const)('a fingerprint in the scheme tree-1: %s', (kind) => {
  const [open, approved] = [`Open ${kind}`, `Approved ${kind}`] as const;

  /** Without `isChanged`, the edit only makes Baton compare the content again. */
  async function edit(title: BusyTitle, isChanged = false): Promise<void> {
    const { id } = site.placeOf(title);
    if (kind === 'page') await site.editPage(id, ADA, { text: `${richBodyOf(title)}${isChanged ? 'More' : ''}` });
    else await site.editItem(id, ADA, isChanged ? { customfield_10103: 90_000 } : { summary: `${title}, renamed` });
    await site.settle(2);
  }

  it('keeps the sent buttons valid', async () => {
    await site.click('ben', open);
    await site.click('ben', approved, 'withdraw');

    expect(await statesOf(open, approved)).toEqual(['approved', 'pending']);
  });

  it('stays current until the content changes', async () => {
    await site.hours(1);
    for (const title of [open, approved]) await edit(title);
    expect(await statesOf(open, approved)).toEqual(['pending', 'approved']);
    expect(site.headlines('ben').filter((each) => each?.includes(open))).toHaveLength(1);

    await edit(approved, true);
    expect(await statesOf(approved)).toEqual(['outdated']);
  });
});

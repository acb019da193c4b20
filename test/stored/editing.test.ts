import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { approvalCodec } from '../../src/approvals/store/store';
import { HOUR_MS, MINUTE_MS } from '../../src/base/shared/durations';
import { recordConsole } from '../support/app-log';
import { account } from '../support/help-desk';
import { actionsOf, wordsOf } from '../support/slack-reading';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openEditingSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo', 'ana', 'bert', 'eva', 'ida'] as const;
type Reader = (typeof READERS)[number];

/** Ana is the other approver of each page. */
const LOST_SEATS = [
  ['Lost seat', 'ben'],
  ['Never seated', 'ben'],
  ['Group page', 'bert'],
  ['Silent page', 'ben'],
] as const;

const DEADLINES = {
  'Due soon': Date.parse('2026-10-12T19:18:32Z'),
  'Due tomorrow': Date.parse('2026-10-13T16:12:32Z'),
  'Silent page': Date.parse('2026-10-14T14:52:26Z'),
};
/** A timer has run by then. */
const SWEEP_MS = 6 * MINUTE_MS;

let site: UpgradedSite<string>;

const { messagesTo, select } = slackReaders<Reader>(() => site);
const storedApprovals = () => site.stored('approval').map(({ value }) => approvalCodec.parse(value).state);
const itemOf = (title: string) => site.sandbox.jira.workItem(site.placeOf(title).id);
const fieldOf = (title: string) => itemOf(title)?.appFields['Baton approval'];
const waitUntil = (at: number) => site.sandbox.travel(at - site.sandbox.clock.now());

/** Reads the store, because opening the panel can cause a lookup. */
const newestOn = (title: string) =>
  storedApprovals()
    .toSorted((first, second) => first.startedAt - second.startedAt)
    .findLast(({ subject }) => subject.title === title);

const openRequestsTo = (who: Reader, title: string) =>
  messagesTo(who).filter((each) => headlineOf(each).endsWith(title) && actionsOf(each).includes('reject'));

describe('when no one acts after the upgrade', () => {
  const allMessages = () =>
    READERS.flatMap((who) =>
      messagesTo(who).map((each) => ({ id: `${each.channel}/${each.ts}`, line: `${who}: ${headlineOf(each)}` })),
    );
  const outcomes = () =>
    storedApprovals()
      .filter((approval) => approval.status !== 'pending')
      .map(({ id, status, closedAt, outdatedAt }) => ({ id, status, closedAt, outdatedAt }));
  const isRequestToEditor = (line: string) =>
    [...LOST_SEATS, ['Unvouched page', 'ben']].some(
      ([title, editor]) => line.startsWith(`${editor}: Approval requested`) && line.endsWith(title),
    );

  /** Leaves out the requests to editors, which come with their step's next lookup. */
  async function collectMessagesUntil(at: number): Promise<readonly string[]> {
    const known = allMessages().map(({ id }) => id);
    await waitUntil(at);
    const sent = allMessages().filter(({ id, line }) => !known.includes(id) && !isRequestToEditor(line));
    return sent.map(({ line }) => line).sort();
  }

  let outcomesBefore: ReturnType<typeof outcomes>;

  beforeAll(async () => {
    site = await openEditingSite();
    outcomesBefore = outcomes();
  });
  afterAll(() => site.close());

  it('takes the queued click, and approves by silence although the time for a last call had passed', async () => {
    const log = recordConsole();

    expect(await collectMessagesUntil(DEADLINES['Due soon'] + SWEEP_MS)).toEqual([
      'cleo: Approved: SHOP-7 Due soon',
      'cleo: Approved: SHOP-8 Queued order',
      'ida: You approved SHOP-8. The approval is complete.',
    ]);
    expect(['Due soon', 'Queued order'].map(fieldOf)).toEqual(['Approved', 'Approved']);
    expect(faultsIn(log)).toEqual([]);
  });

  it('sends only the lead’s daily summary until an hour before tomorrow’s deadline', async () => {
    const log = recordConsole();

    expect(await collectMessagesUntil(DEADLINES['Due tomorrow'] - HOUR_MS - 1)).toEqual([
      'ada: Team summary: Warehouse, Tue, Oct 13',
    ]);
    expect(site.sandbox.mail.all()).toEqual([]);
    expect(faultsIn(log)).toEqual([]);
  });

  it('then sends the last call, which says what silence means', async () => {
    const sent = await collectMessagesUntil(DEADLINES['Due tomorrow'] - HOUR_MS + SWEEP_MS);

    expect(sent).toEqual([expect.stringMatching(/^ida: .*Due tomorrow$/)]);
    expect(openRequestsTo('ida', 'Due tomorrow').map(wordsOf)).toEqual([expect.stringContaining('counts as approval')]);
  });

  it('approves by silence at that deadline', async () => {
    await waitUntil(DEADLINES['Due tomorrow'] - 1);
    expect(fieldOf('Due tomorrow')).toBe('Waiting for approval');

    await waitUntil(DEADLINES['Due tomorrow'] + SWEEP_MS);
    expect(fieldOf('Due tomorrow')).toBe('Approved');
  });

  it('has asked an editor before silence could approve without him', async () => {
    await waitUntil(DEADLINES['Silent page'] - HOUR_MS + SWEEP_MS);

    expect(openRequestsTo('ben', 'Silent page')).toHaveLength(1);
  });

  it('has put the work with the emptied assignee on its lead’s list, without a message', async () => {
    const request = { module: 'my-approvals', functionKey: 'assignments/offers', accountId: account('ada') };

    expect(await site.sandbox.invoke({ ...request, payload: {} })).toMatchObject({
      value: { leadTasks: [{ title: 'Given back', canLeaveUnassigned: true }] },
    });
    expect(allMessages().filter(({ line }) => line.includes('Assignee needed'))).toEqual([]);
  });

  it('has moved no deadline, changed no outcome, and left the emptied assignee empty', () => {
    for (const [title, dueAt] of Object.entries(DEADLINES))
      expect(newestOn(title)?.steps, title).toMatchObject([{ clock: { dueAt } }]);
    expect(outcomes()).toEqual(expect.arrayContaining(outcomesBefore));
    expect(itemOf('Given back')?.key).toBe('WARE-1');
    expect(itemOf('Given back')?.assignee).toBeUndefined();
  });
});

describe('when people act on what was sent before the upgrade', () => {
  beforeAll(async () => {
    site = await openEditingSite();
  });
  afterAll(() => site.close());

  it.each(LOST_SEATS)('asks the editor of "%s" before it is approved, and counts his no', async (title, editor) => {
    await select('ana', 'approve', title);
    await site.settle(6);
    expect(newestOn(title)?.status).toBe('pending');

    await select(editor, 'reject', title);
    expect(newestOn(title)?.status).toBe('rejected');
  });

  it('counts the consent of an editor for whom the requester had vouched', async () => {
    await select('ben', 'approve', 'Vouched page');

    expect(newestOn('Vouched page')?.status).toBe('approved');
  });

  it('lets the requester vouch for the only approver’s edit', async () => {
    await select('cleo', 'request-again', 'Unvouched page');
    await site.settle(6);
    await select('ben', 'approve', 'Unvouched page');

    expect(newestOn('Unvouched page')?.status).toBe('approved');
  });

  it('keeps the Jira field up to date', async () => {
    const orders = ['Open order', 'Approved order', 'Outdated order'];
    expect(orders.map(fieldOf)).toEqual(['Waiting for approval', 'Approved', 'Approval outdated']);

    await select('ida', 'approve', 'Open order');
    await site.editItem(site.placeOf('Approved order').id, account('cleo'), { summary: 'Larger order' });
    await site.act('cleo', { type: 'restart' }, site.placeOf('Outdated order'));
    await site.settle(1);

    expect(orders.map(fieldOf)).toEqual(['Approved', 'Approval outdated', 'Waiting for approval']);
  });
});

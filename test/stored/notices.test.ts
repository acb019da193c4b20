import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { recordConsole } from '../support/app-log';
import { account } from '../support/help-desk';
import { actionsOf } from '../support/slack-reading';
import { accepted } from '../support/story';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openNoticesSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo', 'ana', 'bert', 'eva', 'gus', 'hal', 'ida', 'lea'] as const;
type Reader = (typeof READERS)[number];

const [ADA, EVA] = [account('ada'), account('eva')];

let site: UpgradedSite<string>;

const { messagesTo, follow, press } = slackReaders<Reader>(() => site);
const approvalOf = (title: string) => site.approval('ada', site.placeOf(title));
const idOf = (title: string) => site.placeOf(title).id;

describe('when three hours pass after the upgrade', () => {
  const observe = async () => ({
    messages: READERS.flatMap((who) =>
      messagesTo(who).map((each) => ({ id: `${each.channel}/${each.ts}`, who, headline: headlineOf(each) })),
    ),
    approvals: site.stored('approval').length,
    check: accepted(await site.admin('reconciliation/get')).check,
  });
  let before: Awaited<ReturnType<typeof observe>>;
  let after: typeof before;
  let faults: readonly Record<string, unknown>[];
  let waitingStarts: number | undefined;

  beforeAll(async () => {
    site = await openNoticesSite();
    const log = recordConsole();
    before = await observe();
    await site.settle(2);
    waitingStarts = accepted(await site.admin('health/figures')).share?.starts;
    await site.hours(3);
    after = await observe();
    faults = faultsIn(log);
  }, 120_000);
  afterAll(() => site.close());

  it('reads every record and queued task', () => {
    expect(faults).toEqual([]);
  });

  it('sends only the requests that were waiting, and one notice of the approved page that is hidden', () => {
    const sent = after.messages.filter(({ id }) => !before.messages.some((each) => each.id === id));

    expect(sent.map(({ who, headline }) => `${who}: ${headline}`).sort()).toEqual([
      'ben: Approval requested: SHOP-20 Waiting start',
      'ben: Approval requested: SHOP-21 Waiting event',
      'cleo: Baton can’t check this page: Policy',
    ]);
    expect(site.sandbox.mail.all()).toEqual([]);
  });

  it('leaves every notice open whose cause remains', () => {
    expect(after.messages).toEqual(expect.arrayContaining(before.messages));
  });

  it('starts only the approvals that were waiting', () => {
    // The search for missed events would start both later, even if their rows were lost.
    expect(waitingStarts).toBe(2);
    expect(after.approvals).toBe(before.approvals + 2);
  });

  it('shows the daily check that was under way as neither running nor interrupted', () => {
    expect([before.check, after.check]).toEqual([undefined, undefined]);
  });

  it.each([
    ['Outdated page', { state: 'approved', outdated: true }],
    ['Revised page', { state: 'approved', outdated: false }],
    ['Changed page', { state: 'approved', outdated: false }],
    ['Page asked again', { state: 'pending' }],
    ['Rejected page', { state: 'rejected' }],
  ])('keeps the state of "%s"', async (title, expected) => {
    expect(await approvalOf(title)).toMatchObject(expected);
  });

  it('repeats no notice when events make Baton read the edited subjects again', async () => {
    const pages = ['Outdated page', 'Revised page', 'Changed page', 'Page asked again', 'Rejected page', 'Hidden page'];
    for (const title of pages) await site.labelPage(idOf(title), ADA, 'other');
    for (const title of ['Changed order', 'Orphaned order']) await site.labelItem(idOf(title), ADA, { add: 'other' });
    await site.hours(1);

    expect(await observe()).toEqual(after);
  });

  it('compares all open work with Jira in the next daily check', async () => {
    await site.sandbox.runSchedule('daily');
    await site.settle(30);

    expect((await observe()).check).toMatchObject({ state: 'done', checked: 102 });
  });
});

describe('when people act on what was sent before the upgrade', () => {
  beforeAll(async () => {
    site = await openNoticesSite();
  }, 120_000);
  afterAll(() => site.close());

  async function changesIn(title: string): Promise<readonly string[]> {
    const view = JSON.stringify(await site.approval('ben', site.placeOf(title)));
    const pieces = [...view.matchAll(/"text":\["([^"]*)"\],"mark":"(\w+)"/g)];
    return [...new Set(pieces.map(([, text, mark]) => `${mark} ${text}`))];
  }

  it.each(['Changed order', 'Page asked again'])('shows what changed in "%s" since it was requested', async (title) => {
    expect(await changesIn(title)).toEqual(['removed two', 'added five']);
  });

  it('shows what changed in a page since it was approved', async () => {
    await site.start('Review', { place: site.placeOf('Changed page') });

    expect(await changesIn('Changed page')).toEqual(['removed two', 'added five']);
  });

  it('resolves a forwarded notice with a new request, which shows what changed in the work item', async () => {
    const notice = follow('ada', 'Approval outdated: SHOP-8 Orphaned order');
    await site.start('Policy', { place: site.placeOf('Orphaned order') });

    expect(headlineOf(notice())).toMatch(/^Sent for approval/);
    expect(await changesIn('Orphaned order')).toEqual(['removed two', 'added five']);
  });

  it.each([
    ['Outdated page', 'Approval outdated: Outdated page'],
    ['Expired order', 'Expired: SHOP-6 Expired order'],
    ['Lapsed permit', 'No longer valid: SHOP-4 Lapsed permit'],
  ])('requests "%s" again from its notice, and removes the button', async (title, headline) => {
    const notice = follow('cleo', headline);
    await press('cleo', notice(), 'request-again');

    expect(await approvalOf(title)).toMatchObject({ state: 'pending' });
    expect(actionsOf(notice())).not.toContain('request-again');
  });

  it('answers a question from its notice', async () => {
    const notice = follow('cleo', 'Question from an external approver: SHOP-17 Supplier contract');
    await press('cleo', notice(), 'answer-question');
    await site.submit('cleo', { comment: 'In euros.' });

    expect(headlineOf(notice())).toMatch(/^You answered/);
    expect(JSON.stringify(site.sandbox.mail.all().at(-1))).toContain('In euros.');
  });

  it('retries a failed action from its notice', async () => {
    await press('ada', follow('ada', 'Action failed: SHOP-19 Looping order')(), 'retry-action');

    expect(site.sandbox.jira.workItem('SHOP-19')?.status).toBe('In review');
  });

  it('reminds the approvers from a notice', async () => {
    const count = messagesTo('ida').length;
    await press('cleo', follow('cleo', 'Approver not available: SHOP-16 Delegated order')(), 'remind');

    expect(messagesTo('ida').slice(count).map(headlineOf)).toEqual([expect.stringContaining('Delegated order')]);
  });

  it('accepts a swap of shifts from its notice', async () => {
    await press('eva', follow('eva', 'Swap requested: Incidents')(), 'accept-swap');

    expect(messagesTo('bert').map(headlineOf)).toContain('Swap accepted: Incidents');
  });

  const approve = (title: string) => site.decide('ben', 'approve', { place: site.placeOf(title) });
  const cancel = (title: string) => site.cancel('ada', site.placeOf(title));
  const closeVote = (title: string) => site.act('ada', { type: 'close-vote', step: 0 }, site.placeOf(title));
  const undoEdit = (title: string) => site.editPage(idOf(title), EVA, { text: 'Keep receipts for two years.' });
  const close = (title: string) => site.closeItem(idOf(title), ADA);
  const removeLabels = (title: string) => site.editItem(idOf(title), ADA, { labels: [] });
  async function liftRestriction(title: string) {
    site.sandbox.confluence.restrict(idOf(title), undefined, ADA);
    await site.labelPage(idOf(title), ADA, 'other');
  }

  it.each([
    ['cleo', 'Approval overdue: SHOP-3', 'Overdue order', approve],
    ['cleo', 'Request not delivered: SHOP-15', 'Undelivered order', approve],
    ['cleo', 'Access needed: SHOP-11', 'Open vote', closeVote],
    ['cleo', 'Request not delivered: SHOP-12', 'Unheard vote', closeVote],
    ['cleo', 'Access needed: SHOP-14', 'Restricted order', cancel],
    ['cleo', 'Approval stuck: SHOP-13', 'Stuck order', cancel],
    ['cleo', 'Approval outdated:', 'Locked page', undoEdit],
    ['ana', 'Work not started: WARE-95', 'Unstarted work', close],
    ['ana', 'SLA at risk: HELP-1', 'Slow printer', close],
    ['lea', 'Work still waiting: WARE-93', 'Untriaged work', removeLabels],
    ['lea', 'Approval not started: WARE-94', 'Unapproved work', removeLabels],
  ] as const)('resolves %s’s notice "%s %s" when its cause ends', async (who, start, title, endCause) => {
    const notice = follow(who, `${start} ${title}`);
    await endCause(title);
    site.sandbox.clock.advance(10_000);
    await site.sandbox.drain();

    expect(headlineOf(notice())).toMatch(/^(No action needed|No longer stuck)/);
  });

  it('resolves the notices about a hidden page once Baton can read it', async () => {
    const notices = [follow('cleo', 'Access needed: Review'), follow('ada', 'Access needed: Review')];
    await liftRestriction('Hidden draft');

    for (const notice of notices) expect(headlineOf(notice())).toMatch(/^No action needed/);
  });

  it('outdates a hidden page once Baton can read its edit', async () => {
    await liftRestriction('Hidden page');

    expect(await approvalOf('Hidden page')).toMatchObject({ outdated: true });
    expect(site.labelsOf('Hidden page')).toEqual(['other']);
  });

  it('updates the lists of requests and of notices when one of their approvals ends', async () => {
    const lists = [follow('bert', '4 approvals need your decision'), follow('ada', '4 approvals are stuck')];
    accepted(await cancel('Chapter 1'));
    await site.settle(2);

    expect(lists.map((list) => headlineOf(list()))).toEqual([
      '3 approvals need your decision',
      '3 approvals are stuck',
    ]);
  });
});

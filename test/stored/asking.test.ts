import { afterAll, beforeAll, describe, expect, it, onTestFinished } from 'vitest';
import { MORE_FIELDS } from '../../sandbox/world/fields';
import { approvalCodec } from '../../src/approvals/store/store';
import { recordConsole } from '../support/app-log';
import { account } from '../support/help-desk';
import { actionsOf, wordsOf } from '../support/slack-reading';
import { RELEASES } from '../support/story';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openAskingSite, type UpgradedSite } from './upgraded-site';

const READERS = ['ada', 'ben', 'cleo', 'ana', 'bert', 'eva', 'ida', 'lea'] as const;
type Reader = (typeof READERS)[number];

const [CLEO, EVA] = [account('cleo'), account('eva')];

let site: UpgradedSite<string>;

const { messagesTo, follow, select } = slackReaders<Reader>(() => site);
const approvalOf = (title: string) => site.approval('ada', site.placeOf(title));
const idOf = (title: string) => site.placeOf(title).id;
const storedApprovals = () => site.stored('approval').map(({ value }) => approvalCodec.parse(value).state);

describe('when three hours pass after the upgrade', () => {
  const observe = () => ({
    messages: new Map(
      READERS.flatMap((who) =>
        messagesTo(who).map((each) => [
          `${each.channel}/${each.ts}`,
          `${each.channel === RELEASES ? '#releases' : who}: ${headlineOf(each)}`,
        ]),
      ),
    ),
    mails: site.sandbox.mail.all().map(({ subject }) => subject),
    outcomes: storedApprovals().map(({ id, status, outdatedAt }) => ({ id, status, outdatedAt })),
    keptTasks: site.stored('lease').filter(({ key }) => key.startsWith('kept-task:')).length,
  });
  let before: ReturnType<typeof observe>;
  let after: typeof before;
  let faults: readonly Record<string, unknown>[];

  beforeAll(async () => {
    site = await openAskingSite();
    const log = recordConsole();
    before = observe();
    await site.settle(20);
    await site.hours(3);
    after = observe();
    faults = faultsIn(log);
  });
  afterAll(() => site.close());

  it('reads every record and queued task, and reports only the one that was lost', () => {
    expect(faults).toMatchObject([{ event: 'task-queued-again', task: 'definition-archived' }]);
  });

  it('runs the kept tasks, so that the archived definition asks for nothing', () => {
    expect([before.keptTasks, after.keptTasks]).toEqual([2, 0]);
    const aboutPage = messagesTo('cleo').filter((each) => headlineOf(each).endsWith('Retired page'));

    expect(aboutPage.map(actionsOf)).toEqual([
      ['open', 'view'],
      ['open', 'view'],
    ]);
  });

  it('sends only the answer and the news that were waiting', () => {
    const sent = [...after.messages].flatMap(([id, headline]) => (before.messages.has(id) ? [] : headline));

    expect(sent.sort()).toEqual([
      '#releases: Approved: Provisional policy',
      'ben: Question answered: SHOP-13 Queued answer',
      'cleo: Your answer about SHOP-13 is on its way.',
      'lea: Approved: Provisional policy',
    ]);
    expect(after.mails.slice(before.mails.length)).toEqual([expect.stringContaining('Provisional policy')]);
  });

  it('puts the steps that were already stuck on the owner’s list', async () => {
    const entries = await site.inbox('ada');

    expect(entries.map(({ subject, task }) => [subject.title, task.type === 'follow-up' && task.turn])).toEqual([
      ['Corrected page', 'unblock'],
    ]);
  });

  it('leaves the heading of every other message', () => {
    const others = [...before.messages].filter(([, headline]) => !/Queued answer|Retired page/.test(headline));

    expect([...after.messages]).toEqual(expect.arrayContaining(others));
  });

  it('starts nothing, and changes no outcome', () => {
    expect(after.outcomes).toEqual(before.outcomes);
  });

  it('changes nothing when events make Baton read the subjects again', async () => {
    for (const { subject } of storedApprovals()) {
      if (subject.kind === 'page') await site.labelPage(subject.id, CLEO, 'other');
      else await site.labelItem(subject.id, CLEO, { add: 'other' });
      await site.look(subject);
    }
    await site.settle(1);

    expect(observe()).toEqual(after);
  });

  it('doesn’t approve by silence while a question is open', async () => {
    await site.settle(180);

    expect(await approvalOf('Silent question')).toMatchObject({ state: 'expired' });
  });
});

describe('when people act on what was sent before the upgrade', () => {
  beforeAll(async () => {
    site = await openAskingSite();
    await site.settle(1);
  });
  afterAll(() => site.close());

  it('takes a question from a form that was open', async () => {
    await site.submit('ben', { comment: 'Is shipping included?' });

    expect(wordsOf(follow('cleo', 'Question: SHOP-14 Open form')())).toContain('Is shipping included?');
  });

  it.each([
    ['Open question', 'Which cost center?'],
    ['Questioned page', 'Does this cover contractors?'],
  ])('takes the answer about "%s" to the asker, who then approves', async (title, question) => {
    await select('cleo', 'answer-question', title);
    await site.submit('cleo', { comment: 'See the appendix.' });
    await site.settle(1);

    expect(wordsOf(site.message('ben'))).toContain(question);
    expect(wordsOf(site.message('ben'))).toContain('See the appendix.');
    await select('ben', 'approve', title);
    expect(await approvalOf(title)).toMatchObject({ state: 'approved', turns: [] });
  });

  it('leads from an earlier answer back to the request', async () => {
    await select('ben', 'read', 'Answered question');

    expect(wordsOf(site.modal('ben'))).toMatch(/Which cost center.*Marketing pays/s);
    expect(actionsOf(site.modal('ben'))).toContain('approve');
  });

  it('brings a question back when its asker undoes his decision', async () => {
    const notice = follow('cleo', 'No answer needed: SHOP-10 Needless question');
    await select('ben', 'withdraw', 'Needless question');
    await site.settle(1);

    expect(actionsOf(notice())).toContain('answer-question');
  });

  it('takes the answer to a question that a new round had already brought back', async () => {
    await select('cleo', 'answer-question', 'Question of an earlier round');
    await site.submit('cleo', { comment: 'As we discussed.' });
    await site.settle(1);

    expect(wordsOf(site.message('ben'))).toContain('As we discussed.');
  });

  it.each([
    ['Question of an earlier round', ['ben', 'ana']],
    ['Misspelled order', ['ben', 'ana']],
  ] as const)('approves "%s" once %j have', async (title, approvers) => {
    for (const who of approvers) await select(who, 'approve', title);

    expect(await approvalOf(title)).toMatchObject({ state: 'approved', turns: [] });
  });

  it.each([
    ['Announced policy', 'Hotels may cost 450 euros.', 'Approval outdated'],
    ['Outdated policy', 'Hotels may cost 150 euros.', 'Approved'],
  ])('keeps the news of "%s" true after an edit, for a person and a channel', async (title, text, heading) => {
    await site.editPage(idOf(title), EVA, { text });
    await site.settle(1);
    const news = messagesTo('lea').filter((each) => headlineOf(each).endsWith(title));

    expect(news.map(headlineOf)).toEqual([`${heading}: ${title}`, `${heading}: ${title}`]);
  });
});

describe('when values are renamed at the upgrade, so that only their stored IDs match', () => {
  const BILLING = { components: [{ id: '10301' }] };

  beforeAll(async () => {
    site = await openAskingSite();
    const { jira } = site.sandbox;
    jira.renameValue('customfield_10104', 'Marketing', 'Growth');
    jira.renameValue(MORE_FIELDS.office.id, 'Berlin', 'Potsdam');
    jira.renameValue('components', 'Payments', 'Billing');
    jira.renameValue(MORE_FIELDS.versions.id, '2.4', '3.0');
    await site.settle(1);
  });
  afterAll(() => site.close());

  it('adds the steps of the values that an open approval gets', async () => {
    await site.editItem(idOf('Open order'), CLEO, { ...BILLING, customfield_10104: { id: '10202' } });
    const { steps } = await approvalOf('Open order');

    expect(steps.filter(({ state }) => state === 'waiting').map(({ name }) => name)).toEqual(['Option', 'Component']);
  });

  it('keeps an approval that closed with those values', async () => {
    await site.editItem(idOf('Approved order'), CLEO, { priority: { name: 'Low' } });

    expect(await approvalOf('Approved order')).toMatchObject({ state: 'approved', outdated: false });
  });

  it('starts by one value, and sets another once it is approved', async () => {
    const id = await site.createItem(CLEO, { summary: 'New launch', labels: ['launch'], ...BILLING });
    await site.settle(1);
    await select('ben', 'approve', 'New launch');
    await site.settle(1);

    expect(await site.search('cf[10104] = Growth', CLEO)).toContain(id);
  });

  it('routes by a value to the member who has it as a skill', async () => {
    await site.createItem(CLEO, { project: { key: 'WARE' }, summary: 'New work', ...BILLING });
    await site.settle(1);

    expect(messagesTo('bert').map(headlineOf)).toContain('Work offered: WARE-2 New work');
  });
});

it('lets the earlier requester repair a renewal that its only approver’s edit left stuck', async () => {
  site = await openAskingSite();
  onTestFinished(() => site.close());
  await site.act('cleo', { type: 'restart' }, site.placeOf('Corrected page'));
  await site.settle(1);

  expect((await approvalOf('Corrected page')).turns).toMatchObject([{ task: 'decide', who: [account('ben')] }]);
});

import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { MORE_FIELDS } from '../../sandbox/world/fields';
import { ENGINEERING } from '../../sandbox/world/pages';
import type { TurnTask } from '../../src/approvals/core/turns/turn';
import { approvalCodec } from '../../src/approvals/store/store';
import { recordConsole } from '../support/app-log';
import { account, nameOf } from '../support/help-desk';
import { faultsIn, headlineOf, slackReaders } from './readers';
import { openWaitingSite } from './upgraded-site';
import { LISTED_VALUES } from './waiting-subjects';

const READERS = ['ada', 'ben', 'cleo', 'ana', 'bert', 'eva', 'hal', 'ida', 'lea', 'olga'] as const;
type Reader = (typeof READERS)[number];

const [ADA, CLEO, EVA] = [account('ada'), account('cleo'), account('eva')];

let site: Awaited<ReturnType<typeof openWaitingSite>>;

const { messagesTo, follow, press, select } = slackReaders<Reader>(() => site);
const approvalOf = (title: string) => site.approval('ada', site.placeOf(title));
const idOf = (title: string) => site.placeOf(title).id;
const storedApprovals = () => site.stored('approval').map(({ value }) => approvalCodec.parse(value).state);

const approve = (title: string, who: Reader = 'ben') => select(who, 'approve', title);

async function approveAfter(title: string, deed: Promise<unknown>): Promise<void> {
  await deed;
  // After three requests within a minute, the next would come in a list.
  await site.settle(1);
  await approve(title);
}

const requestAgain = (who: Reader) => (title: string) => approveAfter(title, select(who, 'request-again', title));

/** The link in the first email that an external approver got. */
function linkOf(address: string): string {
  const mail = site.sandbox.mail.all().find(({ to }) => to.address === address);
  return /https:\S+\/public\/\S+/.exec(mail?.text ?? '')?.[0] ?? '';
}

async function approveAtLink(address: string): Promise<void> {
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  const html = await (await site.sandbox.webTrigger(linkOf(address), { method: 'GET' })).text();
  const seen = /name="seen" value="([^"]*)"/.exec(html)?.[1] ?? '';
  const body = new URLSearchParams({ decision: 'approve', seen }).toString();
  await site.sandbox.webTrigger(linkOf(address), { method: 'POST', headers, body });
  await site.sandbox.drain();
}

async function liftRestriction(title: string): Promise<void> {
  site.sandbox.confluence.restrict(idOf(title), undefined, CLEO);
  await site.labelPage(idOf(title), ADA, 'other');
}

/** The commit that wrote this site had no turn to cancel, and that turn leads to no approval. */
type ReleasedTask = Exclude<TurnTask, 'cancel-needless'>;

/** For each kind of turn: the subject that waits for it, whose turn it is, and how they get it approved. */
const TURNS: Record<ReleasedTask, { title: string; who: Reader; finish(title: string): Promise<unknown> }> = {
  renew: { title: 'Waiting renewal', who: 'eva', finish: (title) => approveAfter(title, site.settle(30)) },
  decide: { title: 'Edited draft', who: 'ben', finish: approve },
  chase: {
    title: 'Overdue order',
    who: 'cleo',
    finish: (title) => approveAfter(title, select('cleo', 'remind', title)),
  },
  'cover-absence': { title: 'Order for Ida', who: 'cleo', finish: (title) => approve(title, 'ida') },
  'close-vote': {
    title: 'Open vote',
    who: 'ana',
    finish: (title) => site.act('ada', { type: 'close-vote', step: 0 }, site.placeOf(title)),
  },
  answer: {
    title: 'Supplier contract',
    who: 'cleo',
    async finish(title) {
      await select('cleo', 'answer-question', title);
      await site.submit('cleo', { comment: 'In euros.' });
      await approveAtLink('pat@partner.example');
    },
  },
  resubmit: {
    title: 'Returned order',
    who: 'cleo',
    finish: (title) => approveAfter(title, site.act('cleo', { type: 'resubmit', step: 0 }, site.placeOf(title))),
  },
  unblock: {
    title: 'Order of a leaver',
    who: 'cleo',
    finish: (title) =>
      approveAfter(title, site.editItem(idOf(title), CLEO, { customfield_10106: 'ben@lighthouse.example' })),
  },
  'lift-hold': { title: 'Hidden draft', who: 'cleo', finish: (title) => approveAfter(title, liftRestriction(title)) },
  'allow-check': {
    title: 'Hidden page',
    who: 'cleo',
    finish: (title) => liftRestriction(title).then(() => requestAgain('eva')(title)),
  },
  revise: {
    title: 'Rejected edit',
    who: 'eva',
    async finish(title) {
      await site.editPage(idOf(title), EVA, { text: 'Hotels may cost 200 euros.' });
      await approveAfter(title, site.settle(37));
    },
  },
  'replace-outdated': { title: 'Outdated page', who: 'eva', finish: requestAgain('eva') },
  'replace-expired': { title: 'Expired order', who: 'cleo', finish: requestAgain('cleo') },
  'replace-lapsed': { title: 'Lapsed permit', who: 'cleo', finish: requestAgain('cleo') },
  'replace-ending': {
    title: 'Ending license',
    who: 'cleo',
    finish: (title) => approveAfter(title, site.start('License', { by: 'cleo', place: site.placeOf(title) })),
  },
};

describe('when three hours pass after the upgrade', () => {
  const observe = () => ({
    messages: READERS.flatMap((who) =>
      messagesTo(who).map((each) => ({ id: `${each.channel}/${each.ts}`, who, headline: headlineOf(each) })),
    ),
    mails: site.sandbox.mail.all().length,
    approvals: storedApprovals().map(({ id, subject, status, outdatedAt }) => ({
      id,
      title: subject.title,
      status,
      outdatedAt,
    })),
  });
  let before: ReturnType<typeof observe>;
  let after: typeof before;
  let faults: readonly Record<string, unknown>[];

  beforeAll(async () => {
    site = await openWaitingSite();
    const log = recordConsole();
    before = observe();
    await site.settle(35);
    await site.hours(3);
    after = observe();
    faults = faultsIn(log);
  }, 120_000);
  afterAll(() => site.close());

  it('reads every record and queued task', () => {
    expect(faults).toEqual([]);
  });

  it('sends only what was waiting', () => {
    const sent = after.messages.filter(({ id }) => !before.messages.some((each) => each.id === id));

    expect(sent.map(({ who, headline }) => `${who}: ${headline}`).sort()).toEqual([
      'ben: Approval requested: Waiting renewal',
      'ben: You approved SHOP-25. The approval is complete.',
      'cleo: Approved: SHOP-25 Queued click',
      'hal: Approval requested: SHOP-26 Queued request',
    ]);
    expect(after.mails).toBe(before.mails);
  });

  it('leaves the heading of every other message', () => {
    const others = before.messages.filter(({ headline }) => !/Queued click|needs approval: Waiting/.test(headline));

    expect(after.messages).toEqual(expect.arrayContaining(others));
  });

  it('starts only the renewal that was waiting', () => {
    const started = after.approvals.filter(({ id }) => !before.approvals.some((each) => each.id === id));

    expect(started).toMatchObject([{ title: 'Waiting renewal', status: 'pending' }]);
  });

  it('applies the queued click, and changes no other outcome', () => {
    const expected = before.approvals.map((each) =>
      each.title === 'Queued click' ? { ...each, status: 'approved' } : each,
    );

    expect(after.approvals).toEqual(expect.arrayContaining(expected));
  });

  it('changes nothing when events make Baton read the subjects again', async () => {
    const pages = ['Handbook page', 'Outdated page', 'Rejected edit', 'Renewed page', 'Edited draft'];
    const orders = ['Open', 'Approved'].flatMap((state) =>
      ['order', 'plain order', 'misspelled order'].map((kind) => `${state} ${kind}`),
    );
    for (const title of pages) await site.labelPage(idOf(title), ADA, 'other');
    for (const title of [...orders, 'Started launch']) await site.labelItem(idOf(title), ADA, { add: 'other' });
    for (const title of [...pages, ...orders]) await approvalOf(title);
    await site.settle(1);

    expect(observe()).toEqual(after);
  });

  it('approves by silence where Slack or an email had the request, or the external approver opens the link', async () => {
    await site.sandbox.webTrigger(linkOf('kim@supplier.example'), { method: 'GET' });
    await site.settle(120);

    for (const title of ['Silent in Slack', 'Silent by email', 'Opened link'])
      expect(await approvalOf(title), title).toMatchObject({ state: 'approved' });
  });
});

describe('when values are renamed a day after the upgrade', () => {
  const notices = () =>
    READERS.flatMap((who) =>
      messagesTo(who).flatMap(({ text }) => (/Jira doesn’t have/.test(text) ? [`${who}: ${text.split('\n')[0]}`] : [])),
    );

  beforeAll(async () => {
    site = await openWaitingSite();
    await site.hours(26);
    const { jira } = site.sandbox;
    jira.renameValue('customfield_10104', 'Marketing', 'Growth');
    jira.renameValue(MORE_FIELDS.office.id, 'Berlin', 'Potsdam');
    jira.renameValue('components', 'Payments', 'Billing');
    jira.renameValue(MORE_FIELDS.versions.id, '2.4', '3.0');
    await site.hours(25);
  }, 300_000);
  afterAll(() => site.close());

  it('has sent one notice for the broken definition, and one for the broken rule', () => {
    expect(notices()).toEqual([
      expect.stringMatching(/^ada: The definition “Misspelled” names/),
      expect.stringMatching(/^lea: The routing rule “Misspelled” in WARE names/),
    ]);
  });

  it('adds the step of a renamed value to an open approval that had copied its condition', async () => {
    await site.editItem(idOf('Open plain order'), CLEO, { components: [{ id: '10301' }] });

    const { steps } = await approvalOf('Open plain order');

    expect(steps.filter(({ state }) => state === 'waiting')).toHaveLength(1);
  });

  it('outdates an approved approval only if it gets a renamed value', async () => {
    const titles = ['Approved order', 'Approved misspelled order', 'Approved plain order'];
    for (const title of titles) await site.editItem(idOf(title), CLEO, { priority: { name: 'Low' } });
    for (const title of titles) expect(await approvalOf(title), title).toMatchObject({ outdated: false });

    await site.editItem(idOf('Approved plain order'), CLEO, { components: [{ id: '10301' }] });

    expect(await approvalOf('Approved plain order')).toMatchObject({ outdated: true });
  });

  it('routes by a renamed value to the member who has it as a skill', async () => {
    const id = await site.createItem(CLEO, {
      project: { key: 'WARE' },
      summary: 'New work',
      components: [{ id: '10301' }],
    });
    await site.settle(1);

    expect(messagesTo('bert').map(headlineOf)).toContain(
      `Work offered: ${site.sandbox.jira.workItem(id)?.key} New work`,
    );
  });
});

describe('when people take their turns after the upgrade', () => {
  beforeAll(async () => {
    site = await openWaitingSite();
    await site.sandbox.drain();
  }, 120_000);
  afterAll(() => site.close());

  it.each(Object.entries(TURNS))('gets from the turn to %s to an approval', async (task, { title, who, finish }) => {
    const turn = expect.objectContaining({ task, who: expect.arrayContaining([account(who)]) });
    expect((await approvalOf(title)).turns).toContainEqual(turn);
    const log = recordConsole();

    await finish(title);

    expect(await approvalOf(title)).toMatchObject({ state: 'approved', outdated: false, turns: [] });
    // Slack takes one message a second for each person.
    expect(faultsIn(log).filter(({ code }) => code !== 'ratelimited')).toEqual([]);
  });
});

describe('when other work goes on after the upgrade', () => {
  beforeAll(async () => {
    site = await openWaitingSite();
    await site.sandbox.drain();
  }, 120_000);
  afterAll(() => site.close());

  /** Has everyone approve who is asked, and returns them. */
  async function approveAll(title: string): Promise<readonly Reader[]> {
    const { turns } = await approvalOf(title);
    const who = READERS.find((each) => turns.some((turn) => turn.who.some((id) => id === account(each))));
    if (who === undefined) return [];
    await approve(title, who);
    return [who, ...(await approveAll(title))];
  }

  async function report(fields: object): Promise<string> {
    const id = await site.createItem(CLEO, { project: { key: 'WARE' }, summary: 'New work', ...fields });
    await site.settle(1);
    return id;
  }

  it('compares the remaining pages in the next hour', async () => {
    const id = site.copiedPages.at(-1) ?? '';
    site.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 10 }]);
    site.sandbox.confluence.move(id, ENGINEERING, CLEO);
    site.sandbox.faults.clear();

    await site.settle(35);

    expect(storedApprovals().find(({ subject }) => subject.id === id)?.subject.container).toBe('ENG');
  });

  it.each([
    ['Open order', ['ben', 'ana', 'bert', 'lea', 'hal']],
    ['Open plain order', ['ben']],
    ['Order of a manager', ['lea']],
    ['Order of an outsider', ['olga']],
    ['Queued request', ['hal']],
  ])('approves "%s" once %j have', async (title, approvers) => {
    expect(await approveAll(title)).toEqual(approvers);
    expect(await approvalOf(title)).toMatchObject({ state: 'approved' });
  });

  it('asks the step of an approval that has copied a misspelled option', async () => {
    expect(await approveAll('Open misspelled order')).toEqual(['ben', 'ana']);

    expect(await approvalOf('Open misspelled order')).toMatchObject({ state: 'approved' });
  });

  it('takes a decision at a link that was never opened', async () => {
    await approveAtLink('max@supplier.example');

    expect(await approvalOf('Unopened link')).toMatchObject({ state: 'approved' });
  });

  it.each(['Edited draft', 'Renewed page'])('doesn’t ask the editor of "%s" when it looks again', async (title) => {
    await site.labelPage(idOf(title), ADA, 'other');
    await site.settle(20);

    expect((await approvalOf(title)).turns).toMatchObject([{ task: 'decide', who: [account('ben')] }]);
    await approve(title);
    expect(await approvalOf(title)).toMatchObject({ state: 'approved' });
  });

  it('doesn’t ask the mailbox of a leaver whose address was matched', async () => {
    const address = 'gus@lighthouse.example';
    const id = await site.createItem(CLEO, { summary: 'New order', customfield_10106: address });
    await site.start('Manager', { by: 'cleo', place: { kind: 'work-item', id } });

    expect((await site.approval('ada', { kind: 'work-item', id })).turns).toMatchObject([{ task: 'unblock' }]);
    expect(site.sandbox.mail.all().filter(({ to }) => to.address === address)).toEqual([]);
  });

  it('sets the field when an automatic approval is approved', async () => {
    await approve('Started launch');
    await site.settle(1);

    expect(await site.search('cf[10104] = Warehouse', ADA)).toEqual([idOf('Started launch')]);
  });

  it.each([
    ['option', 1],
    ['cascading option', 1],
    ['component', 1],
    ['version', 0],
  ] as const)('follows a start condition on the %s', async (kind, starts) => {
    // The condition asks for one of the other three, and rules out the version.
    const fields = { ...LISTED_VALUES[kind], ...(kind === 'version' && LISTED_VALUES.option) };
    const id = await site.createItem(CLEO, { summary: 'New launch', labels: ['launch'], ...fields });

    expect((await site.panel('ada', id)).approvals).toHaveLength(starts);
  });

  it.each(Object.entries(LISTED_VALUES))('routes by the %s to the member who has it as a skill', async (_, fields) => {
    const id = await report(fields);
    await press('bert', follow('bert', `Work offered: ${site.sandbox.jira.workItem(id)?.key} New work`)(), 'accept');
    await site.settle(1);

    expect(nameOf(site.sandbox.jira.workItem(id)?.assignee)).toBe('bert');
  });

  it('assigns work that was offered', async () => {
    await select('bert', 'accept', 'Offered work');
    await site.settle(1);

    expect(nameOf(site.sandbox.jira.workItem(idOf('Offered work'))?.assignee)).toBe('bert');
  });

  it('offers work that was held back once a rule matches it', async () => {
    await site.editItem(idOf('Held work'), CLEO, LISTED_VALUES.option);
    await site.settle(1);

    expect(messagesTo('bert').map(headlineOf)).toContain('Work offered: WARE-2 Held work');
  });

  it('asks the member who has taken the shift about urgent work', async () => {
    await report({ summary: 'Outage', priority: { name: 'Highest' } });
    const asked = READERS.filter((who) => messagesTo(who).some((each) => headlineOf(each).endsWith('Outage')));

    expect(asked).toEqual(['bert']);
  });
});

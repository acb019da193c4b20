import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { actionsOf, buttonsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY as place,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const SUPPLIER = 'signatory@supplier.example';

const mailsTo = (story: Story) => story.sandbox.mail.all().filter(({ to }) => to.address === SUPPLIER);
const linkIn = (mail?: { text?: string }): string => /https:\S+\/public\/\S+/.exec(mail?.text ?? '')?.[0] ?? '';
const linkTo = (story: Story): string => linkIn(mailsTo(story).at(-1));
const supplierStep = async (story: Story) => (await story.approval('ada', place)).steps[0];

async function openApproval(): Promise<Story> {
  const story = await openStory();
  await story.start('Supplier contract', { place });
  return story;
}

async function visit(story: Story, url: string, method: 'GET' | 'HEAD' = 'GET') {
  const response = await story.sandbox.webTrigger(url, { method });
  return { status: response.status, html: await response.text() };
}

/** Submits the form as a browser without JavaScript does: with its hidden fields and the button pressed. */
async function submit(story: Story, url: string, fields: Readonly<Record<string, string>>) {
  const { html } = await visit(story, url);
  const hidden = [...html.matchAll(/<input type="hidden" name="(\w+)" value="([^"]*)">/g)];
  const form = new URLSearchParams(hidden.map(([, name = '', value = '']): [string, string] => [name, value]));
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  const headers = { 'content-type': 'application/x-www-form-urlencoded' };
  const response = await story.sandbox.webTrigger(url, { method: 'POST', headers, body: form.toString() });
  await story.sandbox.drain();
  return { status: response.status, html: await response.text() };
}

it('shows the content at the emailed link, and records nothing until the form is submitted', async () => {
  const story = await openApproval();
  const before = [story.stored('approval'), story.stored('audit')];
  const [mail] = mailsTo(story);
  expect(mailsTo(story)).toHaveLength(1);
  expect(mail).toMatchObject({
    subject: expect.stringMatching(/^Lighthouse requests your approval: Return policy$/),
    from: expect.stringContaining('approvals@lighthouse.example'),
    via: 'mail-api',
  });

  const links = [...(mail?.html ?? '').matchAll(/href="([^"]+)"/g)].map(([, url = '']) => url.replaceAll('&amp;', '&'));
  expect(links).not.toEqual([]);
  for (const url of [...links, linkTo(story)]) {
    expect(await visit(story, url, 'HEAD')).toEqual({ status: 200, html: '' });
    const { html } = await visit(story, url);
    for (const words of ['Customers may return goods within thirty days.', '<dt>Version</dt><dd dir="auto">1</dd>']) {
      expect(html).toContain(words);
    }
  }
  await story.settle(10);

  expect([story.stored('approval'), story.stored('audit')]).toEqual(before);
});

it('warns that a rejection would end an earlier approval', async () => {
  const story = await openApproval();
  expect((await visit(story, linkTo(story))).html).not.toContain('also ends');
  await submit(story, linkTo(story), { decision: 'approve' });
  await story.settle(10);

  await story.start('Supplier contract', { place });

  expect((await visit(story, linkTo(story))).html).toContain(
    'A rejection also ends the approval from Mon, Oct 12, 2026',
  );
});

it('quotes no content in the email', async () => {
  const [mail] = mailsTo(await openApproval());

  expect(mail?.subject).toContain('Return policy');
  expect(JSON.stringify(mail)).not.toContain('Customers may return');
});

it('shows the decisions of earlier steps, without comments, other addresses or unwatched content', async () => {
  const story = await openStory();
  const outside = (name: string, email: string) => step([], { name, asks: { type: 'external', emails: [email] } });
  const steps = [
    step(['cleo'], { name: 'Legal' }),
    outside('Carrier', 'rival@other.example'),
    outside('Supplier', SUPPLIER),
  ];
  await story.define('Freight', steps, { terms: { changes: { onChange: 'tell', parts: ['summary'] } } });
  story.sandbox.jira.edit('SHOP-1', { fields: { labels: ['confidential'] } }, PEOPLE.ada.accountId);
  await story.start('Freight');
  await story.decide('cleo', 'approve', 'We could pay more.');
  const toRival = /https:\S+\/public\/\S+/.exec(story.sandbox.mail.all().at(-1)?.text ?? '')?.[0] ?? '';
  await submit(story, toRival, { decision: 'approve', comment: 'At a discount.' });

  const { html } = await visit(story, linkTo(story));

  expect(html.replace(/<\/?bdi>/g, '')).toMatch(
    /Legal: Cleo Dale approved.*Carrier: Another external approver approved/,
  );
  expect(mailsTo(story)[0]?.text).toMatch(/So far: Legal approved on .*; Carrier approved on /);
  expect(html + JSON.stringify(mailsTo(story))).not.toMatch(
    /None yet|pay more|discount|rival@|confidential|Moves all shops/,
  );
});

it('records a decision from the form and names the approver on the page', async () => {
  const story = await openApproval();

  const answer = await submit(story, linkTo(story), { decision: 'approve', comment: 'Agreed,\r\nas discussed.' });

  expect(answer).toMatchObject({ status: 200, html: expect.stringContaining('Decision saved') });
  expect((await supplierStep(story))?.approvers[0]).toMatchObject({
    id: `mailto:${SUPPLIER}`,
    decision: { kind: 'approve', via: 'email', comment: 'Agreed,\nas discussed.' },
  });
  await story.decide('cleo', 'approve', { place });
  const [comment] = story.sandbox.confluence.page(place.id)?.comments ?? [];
  expect(comment?.text).toContain(`${SUPPLIER} approved by email`);
});

it.each([
  ['with one letter changed', (url: string) => url.replace(/.$/, (last) => (last === 'A' ? 'B' : 'A')), 403],
  ['without its token', (url: string) => url.split('?')[0] ?? '', 404],
])('explains what to do about a link %s, and records nothing', async (_what, change, status) => {
  const story = await openApproval();
  const before = story.stored('approval');
  const url = change(linkTo(story));

  const [shown, sent] = [await visit(story, url), await submit(story, url, { decision: 'approve' })];

  expect([shown.status, sent.status]).toEqual([status, status]);
  expect(shown.html).toContain('Copy the whole link');
  expect(story.stored('approval')).toEqual(before);
});

it('delivers exactly one email despite a rate limit and temporary errors from the email service', async () => {
  const story = await openStory();
  story.sandbox.faults.add([
    { at: 'egress:api.resend.com', kind: 'rate-limited', retryAfterSeconds: 30 },
    { at: 'egress:api.resend.com', kind: 'server-error', times: 2 },
  ]);

  await story.start('Supplier contract', { place });
  await story.settle();

  expect(story.sandbox.faults.list()).toEqual([]);
  expect(mailsTo(story)).toHaveLength(1);
  expect(await story.history('dead')).toEqual([]);
});

describe('an external approver who is in the Slack workspace', () => {
  const MARA = 'mara@agency.example';
  const posts = ({ sandbox }: Story) => sandbox.slack.messages(TEAM).filter(({ botId }) => botId !== undefined);
  const mailed = ({ sandbox }: Story) => sandbox.mail.all().map(({ to }) => to.address);

  async function ask(email: string, prepare: (story: Story) => unknown = () => {}): Promise<Story> {
    const story = await openStory();
    await story.define('Artwork', [step([], { asks: { type: 'external', emails: [email] } })]);
    await prepare(story);
    await story.start('Artwork');
    await story.settle(10);
    return story;
  }

  it('gets one Slack message in addition to the email, and its link shows the outcome after they decide', async () => {
    const story = await ask(MARA);
    const hers = () =>
      story.sandbox.slack.open({ team: TEAM, user: 'U0MARA001' }).conversations.flatMap(({ messages }) => messages);
    const buttons = hers().flatMap(buttonsOf);
    expect(buttons).toHaveLength(1);
    expect(mailed(story)).toEqual([MARA]);

    await submit(story, buttons[0]?.url ?? '', { decision: 'approve' });

    expect(hers().map(wordsOf)).toEqual([expect.stringMatching(/^Approved: .+\n• You approved/)]);
    const after = hers().flatMap(buttonsOf);
    expect(after).toMatchObject([{ text: { text: 'Open the approval' } }]);
    expect((await visit(story, after[0]?.url ?? '')).html).toContain('The approval is complete.');
  });

  it('gets no link in Slack if deciding from Slack is turned off', async () => {
    const settings = { ...DEFAULT_SETTINGS, actWithoutLogin: false };
    const story = await ask(MARA, async ({ admin }) => accepted(await admin('slack/save-settings', settings)));

    expect(posts(story).map(wordsOf)).toEqual([expect.stringContaining('use the link in the email')]);
    expect(posts(story).flatMap(buttonsOf)).toEqual([]);
  });

  const failing = (method: string) => (story: Story) =>
    story.sandbox.faults.add([{ at: `slack:${method}`, kind: 'slack-error', error: 'restricted_action', times: 9 }]);

  it.each([
    ['the address is a bot’s', 'robot@lighthouse.example', undefined],
    ['addresses are not trusted', MARA, ({ admin }: Story) => admin('people/save-settings', { actTrust: 'admin' })],
    ['Slack refuses the lookup', MARA, failing('users.lookupByEmail')],
    ['Slack refuses the message', MARA, failing('chat.postMessage')],
  ])('gets one email and nothing else if %s', async (_case, email, prepare) => {
    const story = await ask(email, prepare);

    expect([mailed(story), posts(story)]).toEqual([[email], []]);
  });
});

it('refuses a decision on a changed work item even if the change event hasn’t arrived', async () => {
  const story = await openStory();
  await story.start('Supplier contract');
  const basis = /name="basis" value="([^"]+)"/.exec((await visit(story, linkTo(story))).html)?.[1] ?? '';
  story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Twice the price' } }, PEOPLE.ada.accountId);

  const body = new URLSearchParams({ decision: 'approve', basis }).toString();
  const response = await story.sandbox.webTrigger(linkTo(story), { body });

  expect(response.status).toBe(409);
  expect(await response.text()).not.toContain(basis.slice(0, 8));
});

it('audits the version that the page showed, even if the event for that version hasn’t arrived', async () => {
  const story = await openStory();
  await story.define('Offer', [step([], { asks: { type: 'external', emails: [SUPPLIER] } })]);
  await story.start('Offer');
  story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Twice the price' } }, PEOPLE.ada.accountId);
  const basis = /name="basis" value="([^"]+)"/.exec((await visit(story, linkTo(story))).html)?.[1];

  await story.sandbox.webTrigger(linkTo(story), { body: `decision=approve&basis=${basis}` });
  await story.sandbox.drain();

  expect(JSON.stringify(story.audited())).toContain(`"basis":"${basis}"`);
});

describe('the note of Submit again', () => {
  const AUDITOR = 'auditor@audit.example';
  const NOTE = 'The total is on line 3';

  it.each([
    [true, [SUPPLIER]],
    [undefined, []],
  ] as const)('with isShared: %s, reaches %j of the external approvers', async (isShared, readers) => {
    const story = await openStory();
    const asks = { type: 'external', emails: [SUPPLIER, AUDITOR] };
    await story.define('Offer', [step([], { asks, allow: { requestChanges: true } })]);
    await story.start('Offer', { place });
    const lastMailTo = (address: string) => story.sandbox.mail.all().findLast(({ to }) => to.address === address);
    for (const [address, comment] of [
      [AUDITOR, 'Done'],
      [SUPPLIER, NOTE],
    ] as const) {
      await submit(story, linkIn(lastMailTo(address)), { decision: 'request-changes', comment: 'Add the total' });
      accepted(await story.act('ada', { type: 'resubmit', step: 0, comment, isShared }, place));
      await story.settle(10);
    }

    const mails = [SUPPLIER, AUDITOR].map(lastMailTo);
    const pages = await Promise.all(mails.map(async (mail) => (await visit(story, linkIn(mail))).html));
    for (const texts of [mails.map((mail) => mail?.text), pages])
      expect([SUPPLIER, AUDITOR].filter((_, index) => texts[index]?.includes(NOTE))).toEqual(readers);
  });
});

describe('a question', () => {
  const ask = (story: Story, question: string) => submit(story, linkTo(story), { decision: 'ask', question });

  it('reaches the requester once, is answered from Slack, and is escaped in both directions', async () => {
    const story = await openApproval();
    const body = new URLSearchParams({ decision: 'ask', seen: '1', question: '<!channel> <b>Is VAT included?</b>' });
    const send = () => story.sandbox.webTrigger(linkTo(story), { body: body.toString() });
    await Promise.all([send(), send()]);
    await story.settle(10);

    expect(story.messages('ada')).toHaveLength(1);
    expect(story.message('ada').text).toContain('&lt;!channel&gt; &lt;b&gt;Is VAT included?');
    await story.press('ada', 'answer-question');
    await story.submit('ada', { comment: '<i>Yes</i>' });
    await story.settle(10);

    expect(story.headlines('ada')).toEqual([expect.stringContaining('You answered')]);
    expect(JSON.stringify(story.message('ada').blocks)).not.toContain('answer-question');
    expect(mailsTo(story)).toHaveLength(2);
    for (const html of [mailsTo(story)[1]?.html, (await visit(story, linkTo(story))).html]) {
      expect(html).toMatch(/&lt;b&gt;Is VAT included.*&lt;i&gt;Yes/s);
    }
  });

  async function replaceRequester(story: Story): Promise<void> {
    const places = [{ kind: 'approval', id: (await story.approval('ada', place)).id }];
    const replacement = { person: PEOPLE.ada.accountId, to: PEOPLE.ben.accountId, reason: 'Left', places };
    accepted(await story.admin('replacement/start', { ...replacement, requestId: 'replace-1' }));
    await story.settle(10);
  }
  const toAnswer = (story: Story, who: PersonName) =>
    story.messages(who).filter((each) => actionsOf(each).includes('answer-question'));

  it('passes to the person who replaces the requester', async () => {
    const story = await openApproval();
    await ask(story, 'Is VAT included?');
    await story.settle(10);

    await replaceRequester(story);

    expect([toAnswer(story, 'ada').length, toAnswer(story, 'ben').length]).toEqual([0, 1]);
    await story.press('ben', 'answer-question');
    await story.submit('ben', { comment: 'Yes' });
    await story.settle(10);
    expect(mailsTo(story).at(-1)?.text).toContain('Yes');
  });

  it('reaches a new requester when it is open again after requested changes', async () => {
    const story = await openStory();
    const asks = { type: 'external', emails: [SUPPLIER, 'auditor@other.example'] };
    await story.define('Offer', [step([], { asks, allow: { requestChanges: true } })]);
    await story.start('Offer', { place });
    await ask(story, 'Is VAT included?');
    const toAuditor = story.sandbox.mail.all().find(({ to }) => to.address.startsWith('auditor'));
    await submit(story, linkIn(toAuditor), { decision: 'request-changes', comment: 'Add the total' });
    await story.settle(10);
    await replaceRequester(story);
    expect(toAnswer(story, 'ben')).toEqual([]);

    accepted(await story.act('ben', { type: 'resubmit', step: 0 }, place));
    await story.settle(10);

    expect([toAnswer(story, 'ada').length, toAnswer(story, 'ben').length]).toEqual([0, 1]);
  });

  it('is refused if it is empty, too long, or over the limit of three', async () => {
    const story = await openApproval();
    const statuses: number[] = [];
    for (const text of [' ', 'x'.repeat(501), '&'.repeat(500), 'Two?', 'Three?', 'Four?'])
      statuses.push((await ask(story, text)).status);
    await story.settle(10);

    expect(statuses).toEqual([422, 422, 200, 200, 200, 422]);
    expect(story.messages('ada')).toHaveLength(3);
  });

  it('is answered once, and only by the requester', async () => {
    const story = await openApproval();
    await ask(story, 'When?');
    const [question = 0] = (await story.approval('ada', place)).may.answer ?? [];
    const results: boolean[] = [];
    for (const by of ['cleo', 'ada', 'ada'] as const)
      results.push((await story.act(by, { type: 'answer', question, comment: 'Monday' }, place)).ok);

    expect(results).toEqual([false, true, false]);
  });

  it('loses its button when the approver decides', async () => {
    const story = await openApproval();
    await ask(story, 'When?');
    await submit(story, linkTo(story), { decision: 'approve' });
    await story.settle(1);

    expect(story.headlines('ada')).toEqual([expect.stringContaining('No answer needed')]);
    expect(JSON.stringify(story.message('ada').blocks)).not.toContain('answer-question');
  });

  it('promises no answer in a later step, on the page or in the panel', async () => {
    const story = await openStory();
    const asks = { type: 'external', emails: [SUPPLIER] };
    await story.define('Offer', [step([], { asks, name: 'Price' }), step([], { asks, name: 'Terms' })]);
    await story.start('Offer', { place });
    await ask(story, 'Is VAT included?');
    expect((await story.approval('ada', place)).questions?.[0]?.isDropped).toBeUndefined();

    await submit(story, linkTo(story), { decision: 'approve' });
    await story.settle(10);

    expect((await visit(story, linkTo(story))).html).toContain('No longer waiting for an answer.');
    expect((await story.approval('ada', place)).questions).toMatchObject([{ isDropped: true }]);
  });

  it('is hidden from other external approvers', async () => {
    const story = await openStory();
    await story.define('Bids', [step([], { asks: { type: 'external', emails: [SUPPLIER, 'rival@other.example'] } })]);
    await story.start('Bids');
    const toRival = story.sandbox.mail.all().find(({ to }) => to.address.startsWith('rival'));
    await ask(story, 'Would you take 900?');

    const { html } = await visit(story, linkIn(toRival));

    expect(html).toContain('Questions left: 3');
    expect(html).not.toContain('Would you take');
  });
});

import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { AMOUNT } from '../../../sandbox/world/definitions';
import { buttonsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY as page,
  RELEASES,
  type Story,
  step,
  TEAM,
  users,
} from '../../support/story';

const { ada, cleo } = PEOPLE;
const HEADING = 'Changed since you were asked';
const IGNORES_EDITS = { changes: { onChange: 'ignore' } };
const SUPPLIER = 'eve@supplier.example';

const confirmIn = (message: { blocks: readonly unknown[] }) =>
  buttonsOf(message).find(({ action_id }) => action_id === 'approve')?.confirm;
const requestTo = (story: Story, to: PersonName) => story.requests(to).at(-1) ?? { blocks: [] };
const setLimit = (story: Story, limit: string) =>
  story.editPage(page.id, ada.accountId, { text: `Refunds up to ${limit} euros need no manager.` });
const setAmount = (story: Story, amount: number) => story.editItem('SHOP-1', ada.accountId, { [AMOUNT]: amount });

async function add(story: Story, who: string, place = page): Promise<void> {
  accepted(await story.act('ada', { type: 'add-approver', step: 0, who, reason: 'One more' }, place));
}

/** Ada's direct request about a limit of 50 euros. */
async function directRequest(...to: readonly PersonName[]) {
  const story = await openStory();
  await setLimit(story, '50');
  const chosen = [{ step: 0, people: to.map((name) => PEOPLE[name].accountId) }];
  const input = { definitionId: 'def-direct', chosen, note: 'The limit is 50 euros', requestId: 'refund-limit' };
  accepted(await story.at(page, 'approvals/start', 'ada', input));
  await story.sandbox.drain();
  return { story, version: story.sandbox.confluence.page(page.id)?.version ?? 0 };
}

async function order(terms: object, more: Readonly<Record<string, unknown>> = {}): Promise<Story> {
  const story = await openStory();
  await setAmount(story, 500);
  await story.define('Order', [step(['ben', 'cleo'], { quorum: { type: 'all' }, ...more })], {
    terms: { details: [AMOUNT], ...terms },
  });
  await story.start('Order');
  return story;
}

describe('a direct request whose page is edited', () => {
  const CHANGE = 'Refunds up to 50 → 50,000 euros need no manager.';

  it('shows the change in the message, Home, the details and a reminder, and asks for confirmation on Approve', async () => {
    const { story, version } = await directRequest('ben');
    expect(confirmIn(story.message('ben'))).toBeUndefined();

    await setLimit(story, '50,000');

    const link = `selectedPageVersions=${version}&selectedPageVersions=${version + 1}|Compare in Confluence>`;
    const [, heading, editor, compare, change, asks, note, facts] = wordsOf(story.message('ben')).split('\n');
    expect(editor).toMatch(/^Last edited by /);
    expect([heading, note]).toEqual([HEADING, `Note on version ${version}: The limit is 50 euros`]);
    expect([compare, change]).toEqual([expect.stringContaining(link), CHANGE]);
    expect(asks).toContain('needs your approval');
    expect(facts).toBe(`Policies · Version ${version + 1}`);
    const confirm = {
      title: { text: 'Approve the changed version?' },
      text: { text: 'This page changed after you were asked.' },
    };
    expect(confirmIn(story.message('ben'))).toMatchObject(confirm);

    const home = await story.openHome('ben');
    expect(wordsOf(home)).toContain(`${HEADING} (now version ${version + 1})\n${editor}\n${compare}\n${CHANGE}`);
    expect(confirmIn(home)).toMatchObject(confirm);

    await story.press('ben', 'view');
    expect(wordsOf(story.modal('ben'))).toMatch(/Changed since you were asked.*50,000 euros.*Note on version/s);

    await story.settle(70);
    expect(story.requests('ben')).toHaveLength(1);
    expect(wordsOf(requestTo(story, 'ben'))).toContain(`${HEADING}\n${editor}\n${compare}\n${CHANGE}`);
    accepted(await story.act('ada', { type: 'remind', step: 0 }, page));
    expect(wordsOf(story.message('ben'))).toContain(`${HEADING}\n${editor}\n${compare}\n${CHANGE}`);
    expect(confirmIn(story.message('ben'))).toMatchObject(confirm);
    expect((await story.press('ben', 'approve')).told).toContain('You approved');
  });

  it('compares five edits with the content each reader was first asked about, and ignores an undone edit', async () => {
    const { story, version } = await directRequest('ben');
    await setLimit(story, '60');
    await add(story, cleo.accountId);
    expect(wordsOf(story.message('cleo'))).not.toContain('Changed since');
    expect(wordsOf(story.message('cleo'))).toContain(`Note on version ${version}:`);
    expect(confirmIn(story.message('cleo'))).toBeUndefined();

    for (const limit of ['70', '80', '90', '50,000']) await setLimit(story, limit);
    expect(wordsOf(story.message('ben'))).toContain(CHANGE);
    expect(wordsOf(story.message('cleo'))).toContain('Refunds up to 60 → 50,000 euros');

    await setLimit(story, '50');
    expect(wordsOf(story.message('ben'))).not.toMatch(/changed/i);
    expect(confirmIn(story.message('ben'))).toBeUndefined();
    expect(wordsOf(story.message('cleo'))).toContain(HEADING);
  });
});

it('hides edited text from an approver who has lost access, in the message, Home and My work', async () => {
  const { story } = await directRequest('ben', 'cleo');
  await story.inbox('ben');
  const allowed = [ada.accountId, cleo.accountId, APP_ACCOUNT.accountId];
  story.sandbox.confluence.restrict(page.id, { users: allowed }, ada.accountId);

  await setLimit(story, '50,000');

  const shownTo = async (name: PersonName) =>
    [story.messages(name), await story.openHome(name), await story.inbox(name)].map((each) =>
      JSON.stringify(each).includes('50,000'),
    );
  expect(await shownTo('cleo')).toEqual([true, true, true]);
  expect(await shownTo('ben')).toEqual([false, false, false]);
});

describe('a changed detail', () => {
  it('is shown once to an approver and their delegate, regardless of the site’s wording', async () => {
    const story = await openStory();
    accepted(
      await story.admin('templates/save', { id: 'approval.request', text: { label: 'Order', body: 'Decide.' } }),
    );
    const from = story.sandbox.clock.now();
    const rule = { from, until: from + 86_400_000, definitions: 'all', to: [cleo.accountId] };
    accepted(await story.own('delegations/save', 'ben', rule));
    await setAmount(story, 500);
    await story.define('Order', [step(['ben'])], { terms: { details: [AMOUNT], changes: { onChange: 'ignore' } } });
    await story.start('Order');

    await setAmount(story, 50_000);

    for (const message of [requestTo(story, 'ben'), requestTo(story, 'cleo')]) {
      expect(wordsOf(message)).toContain(`${HEADING}\nAmount changed from 500 to 50,000.`);
      expect(wordsOf(message)).not.toContain('(was');
      expect(confirmIn(message)).toMatchObject({ text: { text: 'This work item changed after you were asked.' } });
    }
  });

  it('appears at the top of a reminder email', async () => {
    const story = await order({}, { asks: users('dev') });
    await setAmount(story, 50_000);
    await story.settle(70);

    accepted(await story.act('ada', { type: 'remind', step: 0 }));

    expect(story.mailsTo('dev').at(-1)?.text).toContain(`${HEADING}\nAmount changed from 500 to 50,000.\n\n`);
  });

  it('is mentioned without its values in a channel, and in the form opened from there', async () => {
    const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    const story = await order(IGNORES_EDITS, { delivery, comment: 'on-reject' });

    await setAmount(story, 50_000);

    expect(wordsOf(story.message('ben'))).toContain('Changed since the request');
    expect(JSON.stringify(story.message('ben'))).not.toMatch(/Amount|50,000/);
    expect(confirmIn(story.message('ben'))).toBeDefined();
    await story.press('ben', 'reject-form');
    expect(wordsOf(story.modal('ben'))).toContain(HEADING);
    expect(wordsOf(story.modal('ben'))).not.toMatch(/Amount|500|50,000/);
  });

  it.each([
    ['approve-form', 'Approve the changed version?', { comment: 'always' }],
    ['vote-form', 'Vote on the changed version?', { vote: { options: [{ name: 'Red' }, { name: 'Blue' }] } }],
  ])('needs confirmation in the form that %s opens', async (button, question, more) => {
    const story = await order(IGNORES_EDITS, more);
    await setAmount(story, 50_000);

    await story.press('ben', button);

    expect(wordsOf(story.modal('ben'))).toContain(`${HEADING}\nAmount changed from 500 to 50,000.`);
    expect(wordsOf(story.modal('ben'))).toContain(`*${question}* This work item changed after you were asked.`);
  });
});

it('tells an external approver about an edit to watched content, even before its event arrives, but shows no field', async () => {
  const story = await order({ changes: { onChange: 'ask-again' } });
  await add(story, SUPPLIER, { kind: 'work-item', id: '10001' });
  async function visit(): Promise<string> {
    const mail = story.sandbox.mail.all().findLast(({ to }) => to.address === SUPPLIER);
    const url = /https:\S+\/public\/\S+/.exec(mail?.text ?? '')?.[0] ?? '';
    return (await story.sandbox.webTrigger(url, { method: 'GET' })).text();
  }

  await setAmount(story, 50_000);
  expect(await visit()).toContain('Changed since you were asked');
  expect(await visit()).not.toMatch(/Amount|50,000/);

  story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Twice the price' } }, ada.accountId);
  expect(await visit()).toMatch(/Changed since you were asked.*Approve the changed version\?/s);

  await story.settle(11);
  const html = await visit();
  expect(html).toMatch(/Changed since you were asked.*to “Twice the price”.*Approve the changed version\?/s);
  expect(html).not.toContain('50,000');
});

it('keeps a request for changes that still waits as a click when a stale page submits again', async () => {
  const story = await openStory();
  await story.define('Go', [step(['ben'], { allow: { requestChanges: true } })]);
  const { id: approvalId } = await story.start('Go');
  await story.press('ben', 'request-changes-form');
  const user = PEOPLE.ben.slack;
  const viewId = story.sandbox.slack.open({ team: TEAM, user }).views.at(-1)?.id ?? '';
  await story.sandbox.slack.submit({ viewId, user, values: { comment: 'Add the total' } });

  const input = { approvalId, action: { type: 'resubmit', step: 0 }, requestId: 'submit-1' };
  expect(await story.onItem('approvals/act', 'ada', input)).toMatchObject({ ok: false });
  await story.settle(1);

  expect((await story.approval()).steps[0]).toMatchObject({ state: 'returned' });
  expect(wordsOf(story.message('ada'))).toContain('Add the total');
  await story.sandbox.close();
});

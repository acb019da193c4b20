import { expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { buttonsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RETURN_POLICY as place,
  SHOP_1,
  SHOP_1_NAME,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const BATON = APP_ACCOUNT.accountId;
const TITLE = 'Return policy';

it('lets people with access approve a restricted policy page, and shows it to no one else', async () => {
  const story = await openStory();
  const { confluence } = story.sandbox;
  await story.define('Policy review', [step(['ben', 'cleo'], { quorum: { type: 'all' } })]);

  confluence.restrict(place.id, { users: [ada.accountId, ben.accountId] }, ada.accountId);
  await expect(story.start('Policy review', { place })).rejects.toThrow('Add Baton under Restrictions');

  confluence.restrict(place.id, { users: [ada.accountId, ben.accountId, BATON] }, ada.accountId);
  await story.start('Policy review', { place });
  expect(wordsOf(story.message('ben'))).toContain(TITLE);
  expect(JSON.stringify(story.message('cleo'))).not.toContain(TITLE);
  expect(buttonsOf(story.message('cleo')).map(({ action_id }) => action_id)).toEqual(['check-access']);
  for (const shown of [story.message('cleo'), await story.openHome('cleo')])
    expect(wordsOf(shown)).toContain(`Ask <@${ada.slack}> for access`);

  const all = [ada, ben, cleo].map(({ accountId }) => accountId);
  confluence.restrict(place.id, { users: [...all, BATON] }, ada.accountId);
  await story.press('cleo', 'check-access');
  expect(wordsOf(story.message('cleo'))).toContain(TITLE);
  await story.press('cleo', 'approve');
  await story.press('ben', 'approve');

  expect((await story.approval('ada', place)).state).toBe('approved');
});

it('sends a requester who has to decide, and has lost access, to an admin', async () => {
  const story = await openStory();
  await story.define('Policy review', [step(['cleo']), step(['ben'], { name: 'Author', exclude: [] })]);
  await story.start('Policy review', { place, by: 'ben' });

  story.sandbox.confluence.restrict(place.id, { users: [ada.accountId, cleo.accountId, BATON] }, ada.accountId);
  await story.settle(15);
  await story.press('cleo', 'approve');

  const request = story.messages('ben').find((message) => actionsOf(message).includes('check-access'));
  for (const shown of [request, await story.openHome('ben')]) {
    expect.soft(shown && wordsOf(shown)).toContain('Ask an admin for access');
    expect.soft(shown && wordsOf(shown)).not.toContain(`Ask <@${ben.slack}>`);
  }
  expect(await story.inbox('ben')).toContainEqual(expect.objectContaining({ isOwnRequest: true }));
});

it('gives an approver his buttons once the requester has followed the advice', async () => {
  const story = await openStory();
  const { confluence } = story.sandbox;
  await story.define('Policy review', [step(['ben'])]);
  confluence.restrict(place.id, { users: [ada.accountId, BATON] }, ada.accountId);
  await story.start('Policy review', { place });
  for (const text of [wordsOf(story.message('ada')), JSON.stringify(await story.inbox('ada'))])
    expect(text).toContain('Give them access and send a reminder');

  confluence.restrict(place.id, { users: [ada.accountId, ben.accountId, BATON] }, ada.accountId);
  await story.press('ada', 'remind');
  await story.settle(10);

  expect(actionsOf(story.message('ben'))).toContain('approve');
  expect(story.headlines('ada')).toEqual([`No action needed: ${TITLE}`]);
});

it.each([
  ['an approver', {}, 'Approval requested'],
  ['a voter', { vote: { options: [{ name: 'Yes' }, { name: 'No' }] } }, 'Vote requested'],
])('stops asking %s without access while the approval is outdated', async (_, more, asking) => {
  const story = await openStory();
  const { confluence } = story.sandbox;
  const original = confluence.page(place.id)?.text;
  await story.define('Policy review', [step(['ben', 'cleo'], more)], { terms: { changes: { onChange: 'mark' } } });
  confluence.restrict(place.id, { users: [ada.accountId, ben.accountId, BATON] }, ada.accountId);
  await story.start('Policy review', { place });

  await story.editPage(place.id, ada.accountId, { text: 'No refunds.' });
  expect(story.headlines('cleo')).toEqual(['Approval outdated: a page you can’t open']);
  expect(JSON.stringify(story.message('cleo'))).not.toMatch(/Return policy|refunds|thirty/);
  expect(actionsOf(story.message('cleo'))).toEqual(['check-access']);

  await story.editPage(place.id, ada.accountId, { text: original });
  expect(story.headlines('cleo')).toEqual([`${asking}: a page you can’t open`]);
});

it('pauses an approval while Baton can’t see its page, and continues afterward', async () => {
  const story = await openStory();
  const { confluence } = story.sandbox;
  await story.define('Policy review', [step(['ben'])]);
  await story.start('Policy review', { place });
  confluence.restrict(place.id, { users: [ada.accountId, ben.accountId] }, ada.accountId);
  await story.hours(25);

  expect(story.headlines('ada')).toContain('Access needed: Policy review');
  expect((await story.press('ben', 'approve')).told).toBe('Baton can’t confirm your access. Decide in Confluence.');
  expect(await story.decide('ben', 'approve', { place })).toMatchObject({ ok: true });
  expect((await story.approval('ada', place)).state).toBe('pending');

  confluence.restrict(place.id, undefined, ada.accountId);
  expect((await story.approval('ada', place)).state).toBe('approved');
});

const actionsOf = (message: Parameters<typeof buttonsOf>[0] | undefined) =>
  message && buttonsOf(message).map(({ action_id }) => action_id);

async function pressInFirstMessage(story: Story, actionId: string): Promise<void> {
  const { channel = '', ts = '' } = story.messages('ben')[0] ?? {};
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ team: TEAM, channel, ts, user: ben.slack, actionId });
  await story.sandbox.drain();
}

it.each([
  ['page', 'confluence', place],
  ['work item', 'jira', SHOP_1],
] as const)(
  'doesn’t count a decision in Slack after the approver has lost access to the %s',
  async (item, product, at) => {
    const story = await openStory();
    await story.define('Review', [step(['ben'])]);
    await story.start('Review', { place: at });
    story.sandbox[product].restrict(at.id, { users: [ada.accountId, BATON] }, ada.accountId);

    await story.press('ben', 'approve');
    await story.settle(1);

    expect((await story.approval('ada', at)).state).toBe('pending');
    expect(story.headlines('ben')).toEqual([`Approval requested: a ${item} you can’t open`]);
    expect(story.whispers('ben').at(-1)).toContain('you no longer have access');
    expect(actionsOf(story.messages('ben')[0])).toEqual(['check-access']);
    expect(JSON.stringify(await story.openHome('ben'))).toContain(`${item} you can’t open`);
    expect(story.headlines('ada')).toEqual([expect.stringMatching(/^Access needed: /)]);

    story.sandbox[product].restrict(at.id, undefined, ada.accountId);
    await pressInFirstMessage(story, 'check-access');
    await pressInFirstMessage(story, 'approve');
    expect((await story.approval('ada', at)).state).toBe('approved');
  },
);

it('keeps the approval pending after a decision in Slack if the page is hidden from the approver and Baton', async () => {
  const story = await openStory();
  const { confluence } = story.sandbox;
  await story.define('Review', [step(['ben'])]);
  await story.start('Review', { place });
  confluence.restrict(place.id, { users: [ada.accountId] }, ada.accountId);

  await story.press('ben', 'approve');
  expect(story.headlines('ada')).toEqual(['Access needed: Review']);

  confluence.restrict(place.id, { users: [ada.accountId, BATON] }, ada.accountId);
  await story.settle();
  expect((await story.approval('ada', place)).state).toBe('pending');
  expect(story.whispers('ben').at(-1)).toContain('can’t confirm your access');
});

it('tells the requester once which approver cannot open the page', async () => {
  const story = await openStory();
  await story.define('Review', [step(['ben', 'cleo'])]);
  story.sandbox.confluence.restrict(place.id, { users: [ada.accountId, ben.accountId, BATON] }, ada.accountId);

  await story.start('Review', { place });
  await story.press('cleo', 'check-access');
  await story.press('ben', 'approve');

  expect(story.messages('ada').map(wordsOf)).toEqual([
    expect.stringContaining(`<@${PEOPLE.cleo.slack}> couldn’t open this page.`),
  ]);
  expect((await story.approval('ada', place)).steps[0]?.approvers[1]?.notice?.reason).toContain('no access');
});

it('refuses an undo after the work item was deleted', async () => {
  const story = await openStory();
  await story.define('Review', [step(['ben'])], { terms: { undoMinutes: 10 } });
  await story.start('Review');
  await story.press('ben', 'approve');
  story.sandbox.jira.delete('SHOP-1', ada.accountId);
  await story.settle(1);

  const { told } = await story.press('ben', 'withdraw');

  expect(told).toContain('this item was deleted');
  expect(story.headlines('ada')).toEqual([`Approved: ${SHOP_1_NAME}`]);
  expect(await story.inbox('ben')).toEqual([]);
});

it('updates the property later if the approval ended while Baton could not see the work item', async () => {
  const story = await openStory();
  await story.define('Review', [step(['ben'])]);
  await story.start('Review');
  story.sandbox.jira.hideProject('SHOP', [BATON]);
  await story.decide('ben', 'approve');
  await story.hours(3);
  expect(story.property()).toMatchObject({ state: 'pending' });

  story.sandbox.jira.hideProject('SHOP', []);
  await story.hours(3);

  expect(story.property()).toMatchObject({ state: 'approved' });
  expect((await story.history('dead')).map(({ kind }) => kind)).not.toContain('state-property');
});

it('hides later edits from an approver who has lost access', async () => {
  const story = await openStory();
  await story.define('Review', [step(['ben', 'cleo'])]);
  await story.start('Review');
  story.sandbox.jira.restrict('SHOP-1', { users: [ada.accountId, cleo.accountId, BATON] }, ada.accountId);

  await story.editItem('SHOP-1', ada.accountId, { summary: 'Secret merger' });
  await story.settle(1);

  expect(JSON.stringify(story.messages('cleo')[0])).toContain('Secret merger');
  expect(JSON.stringify([story.messages('ben'), await story.openHome('ben')])).not.toContain('Secret merger');
});

it('doesn’t open the next step based on a click that fails its access check', async () => {
  const story = await openStory();
  const { confluence, slack } = story.sandbox;
  const readers = [ada.accountId, cleo.accountId, BATON];
  await story.define('Twice', [step(['ben']), step(['cleo'], { name: 'Legal' })]);
  await story.start('Twice', { place });
  confluence.restrict(place.id, { users: readers }, ada.accountId);
  const { channel, ts } = story.message('ben');
  await slack.click({ team: TEAM, channel, ts, user: ben.slack, actionId: 'approve' });

  expect(await story.decide('cleo', 'approve', { place })).toMatchObject({
    error: expect.stringContaining('not your turn'),
  });
  expect(story.messages('cleo')).toEqual([]);
});

it.each([
  ['approvals/stuck', TITLE],
  ['approvals/history', 'Sixty days'],
] as const)('shows content in %s only to an admin who can open the page', async (call, content) => {
  const story = await openStory();
  await story.define('Stuck', [step(['ben']), step(['ada'], { name: 'Own', exclude: ['requester'] })]);
  const { id: approvalId } = await story.start('Stuck', { place });
  await story.decide('ben', 'approve', { place, comment: 'Sixty days is fine' });
  const shown = async (): Promise<string> => JSON.stringify(await story.admin(call, { approvalId }));
  expect(await shown()).toContain(content);

  story.sandbox.confluence.restrict(place.id, { users: [ben.accountId, BATON] }, ben.accountId);

  expect(await shown()).toContain('Own');
  expect(await shown()).not.toMatch(/Return.policy|Sixty/);
});

it('lists approvers without access under Health, until they get access or the approval ends', async () => {
  const story = await openStory();
  const allow = (...people: readonly string[]) =>
    story.sandbox.jira.restrict('SHOP-1', { users: [ada.accountId, BATON, ...people] }, ada.accountId);
  const listed = async () => accepted(await story.admin('approvals/without-access', {})).rows.map((row) => row.problem);
  await story.define('Review', [step(['ben', 'cleo'], { quorum: { type: 'any' } })]);
  allow();
  await story.start('Review');
  expect(await listed()).toEqual([expect.stringMatching(/^Ben \S+ and Cleo \S+ can’t open this work item/)]);

  allow(ben.accountId);
  expect(await listed()).toEqual([expect.stringMatching(/^Cleo \S+ can’t open/)]);

  await story.decide('ben', 'approve');
  expect(await listed()).toEqual([]);
});

import { afterEach, beforeEach, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { HOME_OPEN_MS } from '../../../src/messaging/delivery/open-homes';
import { openApi } from '../../support/api-client';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RETURN_POLICY,
  SHOP_1,
  type Story,
  step,
} from '../../support/story';

/** Cleo asks Ben, under a definition that Ada owns. Everyone overlooks their messages, and reads only their list. */

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Laptop', [step(['ben'])], { terms: { changes: { onChange: 'mark' } } });
});
afterEach(() => story.sandbox.close());

const tasksOf = async (who: PersonName) => (await story.inbox(who)).map(({ task }) => task);

it('lets the requester answer a question and restart after an edit, from App Home alone', async () => {
  await story.start('Laptop', { by: 'cleo' });
  accepted(await story.act('ben', { type: 'ask', step: 0, comment: 'Which model?' }));
  await story.settle(1);

  const home = await story.openHome('cleo');
  expect(wordsOf(home)).toContain('Your turn: an approver has a question.');
  expect(wordsOf(home).match(/SHOP-1/g)).toHaveLength(1);
  expect(actionsOf(home)).not.toContain('remind');
  expect(await tasksOf('ben')).toMatchObject([{ type: 'decide' }]);

  await story.pressAtHome('cleo', 'answer-question');
  expect(wordsOf(story.modal('cleo'))).toContain('Which model?');
  await story.submit('cleo', { comment: 'The small one.' });
  expect(wordsOf(story.message('ben'))).toContain('The small one.');
  expect(wordsOf(story.home('cleo'))).toContain('Nothing is waiting for you.');

  await story.editItem(SHOP_1.id, PEOPLE.dev.accountId, { summary: 'The large one' });
  await story.settle(1);
  expect([await tasksOf('cleo'), await tasksOf('ben')]).toMatchObject([[{ action: 'restart' }], []]);
  await story.openHome('cleo');
  await story.pressAtHome('cleo', 'request-again');
  expect(wordsOf(story.home('cleo'))).toContain('Nothing is waiting for you.');
  await story.settle(1);
  expect([await tasksOf('cleo'), await tasksOf('ben')]).toMatchObject([[], [{ type: 'decide' }]]);
});

it('lists a stuck step for the requester and the definition’s owner, until an admin repairs it', async () => {
  story.sandbox.jira.setActive(PEOPLE.ben.accountId, false);
  await story.start('Laptop', { by: 'cleo' });
  await story.settle(1);

  const cause = [{ person: PEOPLE.ben.accountId }, ' is deactivated'];
  const task = { cause, needsAdmin: true, text: expect.stringContaining('An admin can add an approver') };
  expect([await tasksOf('cleo'), await tasksOf('ada')]).toMatchObject([
    [{ ...task, advice: expect.arrayContaining([{ person: PEOPLE.ada.accountId }]) }],
    [{ ...task, text: expect.stringContaining('You can add an approver'), fix: 'add-approver' }],
  ]);
  expect((await tasksOf('cleo'))[0]?.fix).toBeUndefined();
  for (const shown of [story.message('cleo'), await story.openHome('cleo')])
    expect(wordsOf(shown)).toMatch(/Ask .*(ADA|Ada).*, who owns the definition/);
  expect(wordsOf(story.message('ada'))).toContain('select Add an approver under Approvals');
  expect(wordsOf(story.message('cleo'))).toMatch(/(BEN|Ben).* was deactivated/);
  const [{ approvalId }] = await story.inbox('ada');
  expect(accepted(await story.own('approvals/get', 'ada', { approvalId })).approval.may.addTo).toEqual([0]);

  accepted(
    await story.act('ada', { type: 'add-approver', step: 0, who: PEOPLE.dev.accountId, reason: 'Ben has left.' }),
  );
  await story.settle(2);
  expect([await tasksOf('cleo'), await tasksOf('ada')]).toEqual([[], []]);
  expect(story.stored('notification').filter(({ value }) => value.inbox === 'open')).toHaveLength(1);
});

it('offers the requester a restart if a needed approver’s rejection has left the step stuck', async () => {
  await story.define('Desk', [step(['ben', 'dev'], { quorum: { type: 'all', fail: 2 } })]);
  const { definitionId } = await story.start('Desk', { by: 'cleo' });
  accepted(await story.decide('ben', 'reject', { comment: 'Too large.' }));
  accepted(await story.decide('dev', 'approve'));
  await story.settle(1);

  expect(await tasksOf('cleo')).toMatchObject([{ fix: 'restart', text: expect.stringContaining('you can restart') }]);
  expect(wordsOf(await story.openHome('cleo'))).toContain('Select Restart under Approvals.');

  accepted(await story.admin('definitions/archive', { id: definitionId, archived: true }));
  await story.settle(10);

  expect(await tasksOf('cleo')).toMatchObject([{ fix: 'cancel', text: expect.stringContaining('can’t start') }]);
  expect(wordsOf(story.message('cleo'))).toContain('Select Cancel approval under Approvals.');
});

it('offers no restart after a needed approver’s rejection if a new request would be refused', async () => {
  const place = RETURN_POLICY;
  await story.define('Desk', [step(['ben', 'dev'], { quorum: { type: 'all', fail: 2 } })]);
  const { definitionId } = await story.start('Desk', { by: 'cleo', place });
  accepted(await story.decide('dev', 'approve', { place }));
  accepted(await story.admin('definitions/archive', { id: definitionId, archived: true }));
  await story.settle(10);
  accepted(await story.decide('ben', 'reject', { place, comment: 'Too large.' }));
  await story.settle(1);

  const text = expect.stringContaining('can’t start again, but you can cancel it.');
  expect(await tasksOf('cleo')).toMatchObject([{ fix: 'cancel', text }]);
  expect(wordsOf(story.message('cleo'))).not.toMatch(/restart/i);
  expect(await story.approval('cleo', place)).toMatchObject({ may: { restart: false }, steps: [{ deadlock: text }] });
});

it('says that an admin can end a step that a rejection has left stuck, as its requester may have left', async () => {
  await story.define('Desk', [step(['ben', 'dev'], { quorum: { type: 'all', fail: 2 } })]);
  const { definitionId } = await story.start('Desk', { by: 'cleo' });
  story.sandbox.jira.setActive(PEOPLE.cleo.accountId, false);
  accepted(await story.decide('ben', 'reject', { comment: 'Too large.' }));
  accepted(await story.decide('dev', 'approve'));
  await story.settle(1);
  const healthWith = (words: string) => ({ rows: [{ problem: expect.stringContaining(words) }] });
  expect(accepted(await story.admin('approvals/stuck'))).toMatchObject(healthWith('an admin can restart'));

  accepted(await story.admin('definitions/archive', { id: definitionId, archived: true }));
  await story.settle(10);
  expect(accepted(await story.admin('approvals/stuck'))).toMatchObject(healthWith('an admin can cancel it'));

  accepted(await story.act('ada', { type: 'cancel' }));
  await story.settle(1);
  expect(accepted(await story.admin('approvals/stuck'))).toMatchObject({ rows: [] });
});

it('offers to reassign the seat of a leaver whom the quorum names', async () => {
  const from = PEOPLE.ben.accountId;
  await story.define('Desk', [step(['ben'], { quorum: { type: 'named', people: [from] } })]);
  story.sandbox.jira.setActive(from, false);
  await story.start('Desk', { by: 'cleo' });
  await story.settle(1);
  expect(await tasksOf('ada')).toMatchObject([{ fix: 'reassign' }]);

  accepted(await story.act('ada', { type: 'reassign', step: 0, from, to: PEOPLE.dev.accountId, reason: 'Has left.' }));
  expect(await tasksOf('ada')).toEqual([]);
});

it('lists an approver without access, until the requester gives it and sends a reminder', async () => {
  const { ada, cleo } = PEOPLE;
  const restrict = (users?: string[]) =>
    story.sandbox.confluence.restrict(RETURN_POLICY.id, users && { users }, ada.accountId);
  restrict([APP_ACCOUNT.accountId, ada.accountId, cleo.accountId]);
  await story.start('Laptop', { by: 'cleo', place: RETURN_POLICY });
  await story.settle(1);
  expect(await tasksOf('cleo')).toMatchObject([
    { text: expect.stringContaining('an approver couldn’t open this page') },
  ]);

  restrict(undefined);
  accepted(await story.act('cleo', { type: 'remind', step: 0 }, RETURN_POLICY));
  await story.settle(2);
  expect(await tasksOf('cleo')).toEqual([]);
});

it('lets the requester vouch in App Home, only for the edit that it showed, and never by script', async () => {
  const place = RETURN_POLICY;
  const edit = (days: number) => story.editPage(place.id, PEOPLE.ben.accountId, { text: `Returns take ${days} days.` });
  const terms = { undoMinutes: 0, changes: { onChange: 'ask-again', renew: true } };
  await story.define('Handbook', [step(['ben'], { exclude: ['requester'] })], { terms });
  const { id } = await story.start('Handbook', { place });
  accepted(await story.decide('ben', 'approve', { place }));
  await edit(60);
  await story.settle(1);

  expect((await (await openApi(story)).post(`/v1/approvals/${id}/restart`)).error?.message).toContain(
    'An approver edited',
  );
  expect(wordsOf(await story.openHome('ada'))).toContain('60');
  story.sandbox.clock.advance(HOME_OPEN_MS);
  await edit(90);
  await story.pressAtHome('ada', 'request-again');
  expect(wordsOf(story.home('ada'))).toMatch(/edited again.*90/s);
  expect(await tasksOf('ben')).toEqual([]);

  await story.pressAtHome('ada', 'request-again');
  expect(accepted(await story.decide('ben', 'approve', { place })).state).toBe('approved');
});

it('offers to cancel an outdated request whose page was archived', async () => {
  await story.start('Laptop', { by: 'cleo', place: RETURN_POLICY });
  await story.editPage(RETURN_POLICY.id, PEOPLE.cleo.accountId, { title: 'Old policy' });
  await story.settle(10);
  story.sandbox.confluence.archive(RETURN_POLICY.id, true, PEOPLE.cleo.accountId);
  await story.settle(10);

  expect(await tasksOf('cleo')).toMatchObject([{ action: 'cancel', cause: ['The page was archived'] }]);
});

it('offers to cancel an outdated request that can’t start again', async () => {
  const { definitionId } = await story.start('Laptop', { by: 'cleo' });
  await story.editItem(SHOP_1.id, PEOPLE.cleo.accountId, { summary: 'Two laptops' });
  await story.settle(10);
  accepted(await story.admin('definitions/archive', { id: definitionId, archived: true }));
  await story.settle(10);

  expect(await tasksOf('cleo')).toMatchObject([{ action: 'cancel', text: expect.stringContaining('can’t start') }]);

  accepted(await story.admin('definitions/archive', { id: definitionId, archived: false }));
  await story.settle(10);

  expect(await tasksOf('cleo')).toMatchObject([{ action: 'restart' }]);
});

it('offers no restart of a stuck and outdated request once its definition is archived', async () => {
  story.sandbox.jira.setActive(PEOPLE.ben.accountId, false);
  const { definitionId } = await story.start('Laptop', { by: 'cleo' });
  await story.editItem(SHOP_1.id, PEOPLE.cleo.accountId, { summary: 'Two laptops' });
  await story.settle(10);
  accepted(await story.admin('definitions/archive', { id: definitionId, archived: true }));
  await story.settle(10);

  expect(await tasksOf('cleo')).toContainEqual(expect.objectContaining({ action: 'cancel' }));
});

it('stops calling an outcome outdated once it is undone and approved again', async () => {
  await story.define('Monitor', [step(['ben'])], { terms: { undoMinutes: 30, changes: { onChange: 'ask-again' } } });
  await story.start('Monitor', { by: 'cleo' });
  await story.press('ben', 'approve');
  await story.editItem(SHOP_1.id, PEOPLE.cleo.accountId, { summary: 'Two monitors' });
  await story.settle(2);
  await story.press('ben', 'withdraw');
  await story.settle(10);
  await story.press('ben', 'approve');
  await story.settle(1);

  expect(await story.approval('cleo')).toMatchObject({ state: 'approved', outdated: false });
  expect(story.headlines('cleo').join()).not.toContain('Approval outdated');
});

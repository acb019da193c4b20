import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { BUNDLE_PREFIX } from '../../../src/assignments/slack/bundles/bundles';
import { openCheckout } from '../../support/checkout';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type Story, step } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const ADA = PEOPLE.ada.accountId;
const [CLOSE, REOPEN] = ['41', '51'];
let story: Story;
afterEach(() => story.sandbox.close());

async function pass(days: number): Promise<void> {
  story.sandbox.clock.advance(days * 86_400_000);
  await story.settle(2);
}
const keysOf = (prefix: string): readonly string[] =>
  story.stored('notification').flatMap(({ key }) => (key.startsWith(prefix) ? [key] : []));

async function askBen(): Promise<void> {
  story = await openStory();
  await story.admin('retention/get');
  await story.define('Launch', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
  await story.start('Launch');
}

it('keeps notifications until 30 days after the approval has closed, and the audit log permanently', async () => {
  await askBen();
  await pass(40);
  expect((await story.press('ben', 'approve')).told).toContain('You approved');
  const [rows, entries] = [keysOf('apr-'), story.audited()];

  await pass(29);
  expect(keysOf('apr-')).toEqual(rows);
  await pass(2);
  expect(keysOf('apr-')).toEqual([]);
  expect(story.audited()).toEqual(entries);
});

it('still shows the details behind a message whose row is deleted, but only to a reader who has access', async () => {
  await askBen();
  await story.press('ben', 'approve');
  await pass(35);
  expect(keysOf('apr-')).toEqual([]);

  await story.press('ben', 'view');
  expect(wordsOf(story.modal('ben'))).toMatch(/Launch.*approved/is);

  story.sandbox.jira.restrict('SHOP-1', { users: [ADA, APP_ACCOUNT.accountId] }, ADA);
  await pass(1);
  await story.press('ben', 'view');
  expect(wordsOf(story.modal('ben'))).toMatch(/access/);
  expect(wordsOf(story.modal('ben'))).not.toMatch(/Launch|checkout/);
});

it('requests again from a notice whose row is deleted, once, and only with the person’s own access', async () => {
  story = await openStory();
  await story.admin('retention/get');
  const deadline = { dueInMinutes: 60, onExpiry: 'expire' };
  await story.define('Launch', [step(['ben'], { deadline })], { terms: { undoMinutes: 0 } });
  await story.start('Launch', { by: 'cleo' });
  await story.hours(3);
  await pass(35);
  expect(keysOf('apr-')).toEqual([]);

  story.sandbox.jira.restrict('SHOP-1', { users: [ADA, APP_ACCOUNT.accountId] }, ADA);
  expect((await story.press('cleo', 'request-again')).told).toMatch(
    /couldn’t confirm that you can open.*Ask for access/,
  );

  story.sandbox.jira.restrict('SHOP-1', undefined, ADA);
  await pass(1);
  expect((await story.press('cleo', 'request-again')).told).toBe('You requested approval of SHOP-1 again.');
  expect((await story.press('cleo', 'request-again')).told).toBe('Approval was already requested again.');
  expect((await story.panel()).approvals.map(({ state }) => state)).toEqual(['pending', 'expired']);
});

describe('Try again in a notice whose row is deleted', () => {
  const status = () => story.sandbox.jira.workItem('SHOP-1')?.status;
  beforeEach(async () => {
    story = await openStory();
    await story.admin('retention/get');
    const onApproved = [
      { type: 'comment', text: 'Go ahead.' },
      { type: 'transition', to: 'Done' },
    ];
    await story.define('Launch', [step(['ben'])], {
      terms: { undoMinutes: 0, onApproved, changes: { onChange: 'mark' } },
    });
    story.sandbox.faults.add([
      { at: 'jira:POST /rest/api/3/issue/{id}/transitions', kind: 'server-error', status: 400 },
    ]);
    await story.start('Launch', { by: 'cleo' });
    await story.press('ben', 'approve');
    await story.settle(10);
    await pass(35);
    expect(keysOf('apr-')).toEqual([]);
  });

  it('repeats only the action that failed, and only once', async () => {
    const before = status();

    expect((await story.press('ada', 'retry-action')).told).toContain('Baton is trying again');
    expect((await story.press('ada', 'retry-action')).told).toBe('This is already done.');

    expect(status()).not.toEqual(before);
    expect(JSON.stringify(story.comments()).match(/Go ahead/g)).toHaveLength(1);
  });

  it('changes nothing after an edit, also if Baton has missed it', async () => {
    const before = status();
    story.sandbox.faults.add([{ at: 'event:*', kind: 'lost', times: 9 }]);
    await story.editItem('SHOP-1', ADA, { summary: 'Something else' });

    await story.press('ada', 'retry-action');
    await story.settle(10);

    expect(status()).toEqual(before);
  });
});

it('names the end of a validity from the start, because no message is updated by then', async () => {
  story = await openStory();
  const terms = { undoMinutes: 0, validity: { days: 45 }, tell: { people: [PEOPLE.cleo.accountId] } };
  await story.define('Launch', [step(['ben'])], { terms });
  await story.start('Launch');
  await story.press('ben', 'approve');
  await story.settle(10);

  for (const reader of ['ada', 'ben', 'cleo'] as const) expect(wordsOf(story.message(reader))).toContain('Valid until');
});

it('doesn’t recreate a deleted notification when the approval becomes outdated later', async () => {
  await askBen();
  await story.decide('ben', 'approve');
  accepted(await story.admin('retention/save', { days: 7 }));
  await pass(8);

  await story.editItem('SHOP-1', ADA, { summary: 'Something else' });
  await story.settle(10);

  expect(
    story
      .stored('notification')
      .map(({ value }) => value.recipient)
      .sort(),
  ).toEqual([ADA, 'nobody', 'nobody']);
  expect(story.messages('ben')).toHaveLength(1);
  expect(story.comments()).toHaveLength(1);
});

it.each([6, 3_651, 7.5, 'many'])('refuses a retention of %s days', async (days) => {
  story = await openStory();
  expect(await story.admin('retention/save', { days })).toMatchObject({ ok: false, field: 'days' });
});

it.each([
  ['an assignment', 'asg-', ['SHOP-3'], 'accept'],
  ['a bundle', BUNDLE_PREFIX, ['SHOP-3', 'SHOP-4', 'SHOP-5', 'SHOP-6'], 'accept-all'],
])('deletes the notifications of %s only after all its work is closed', async (_kind, prefix, items, button) => {
  const work = await openWorkStory({ members: ['ben'] });
  story = work;
  await story.admin('retention/get');
  await work.report(items.length);
  await work.answer('ben', button);
  const rows = keysOf(prefix);
  expect(rows).not.toEqual([]);
  for (const key of items.slice(1)) await story.move(key, ADA, CLOSE);
  await pass(31);
  expect(keysOf(prefix)).toEqual(rows);

  await story.move('SHOP-3', ADA, CLOSE);
  await story.settle(1);
  await pass(31);
  expect(keysOf(prefix)).toEqual([]);

  await story.move('SHOP-3', ADA, REOPEN);
  await story.settle(10);
  expect(keysOf(prefix).filter((key) => rows.includes(key))).toEqual([]);
});

it('deletes messages about shifts and summaries 30 days after they were written', async () => {
  story = await openCheckout();
  await story.admin('retention/get');
  await story.settle(1);
  await story.createItem(ADA, { project: { key: 'SHOP' }, issuetype: { name: 'Bug' }, summary: 'Cart is empty' });
  await story.hours(25);
  const [shifts, summaries] = [keysOf('sch-'), keysOf('sum-')];
  expect(Math.min(shifts.length, summaries.length)).toBeGreaterThan(0);

  await pass(31);

  expect(keysOf('').filter((key) => [...shifts, ...summaries].includes(key))).toEqual([]);
});

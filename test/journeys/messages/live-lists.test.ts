import { afterEach, describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS } from '../../../src/base/shared/durations';
import { LIST_PREFIX } from '../../../src/messaging/core/model';
import { forgetMember } from '../../support/fill-store';
import { linkAnyway } from '../../support/links';
import { lineAbout, listTo, pressLine } from '../../support/lists';
import { type ManyRequests, openManyRequests, titlesOf } from '../../support/many-requests';
import { buttonsOf, choicesOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, step } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
const FOUR = titlesOf(4);
let site: ManyRequests;
afterEach(() => site.sandbox.close());

async function openList(...given: Partial<Parameters<typeof openManyRequests>>): Promise<void> {
  site = await openManyRequests(given[0] ?? FOUR, given[1]);
  await site.askInList();
}

const list = () => listTo(site, 'ben');
const first = () => lineAbout(site, 'ben', 'Order 1');
const needing = (count: number) => `${count} approvals need your decision`;
const listRows = () => site.stored('notification').filter(({ key }) => key.startsWith(LIST_PREFIX));
const refuse = (method: string, error: string, times = 1) =>
  site.sandbox.faults.add([{ at: `slack:chat.${method}`, kind: 'slack-error', error, times }]);
const emailed = () =>
  site.sandbox.mail
    .all()
    .flatMap(({ to, subject }) => (to.accountId === ben.accountId || to.address?.startsWith('ben') ? [subject] : []));
/** The titles that Ben can decide in messages of their own. */
const askedSingly = () =>
  site
    .messages('ben')
    .flatMap((each) => (choicesOf(each).length > 0 ? (/Order \d+/.exec(wordsOf(each)) ?? []) : []))
    .toSorted();

async function pass(days: number): Promise<void> {
  site.sandbox.clock.advance(days * DAY_MS);
  await site.settle(5);
}

async function approve(...titles: readonly string[]): Promise<void> {
  for (const title of titles) await site.approve(title);
  await site.settle(1);
}

describe('a line', () => {
  it('has Undo, which opens it again', async () => {
    site = await openManyRequests(FOUR);
    await site.define('Both', [step(['ben', 'cleo'])]);
    await site.askInList(() => 'Both');
    await approve('Order 1');
    expect(list().title).toBe(needing(3));

    await pressLine(site, 'ben', 'Order 1');
    await site.settle(1);

    expect([list().title, first().button?.action_id]).toEqual([needing(4), 'read']);
    expect(site.whispers('ben')).toHaveLength(1);
  });

  it('loses Undo once the outcome is final', async () => {
    site = await openManyRequests(FOUR);
    await site.define('Undoable', [step(['ben'])], { terms: { undoMinutes: 10 } });
    await site.askInList(() => 'Undoable');
    await approve('Order 1');
    expect(first().button?.action_id).toBe('withdraw');

    await site.settle(15);
    expect(first().button).toBeUndefined();
  });

  it('says that its content changed, and follows the approval to its end', async () => {
    await openList();
    await site.rename('Order 1', 'New Order 1');
    await site.settle(1);
    expect(first().text).toMatch(/New Order 1> · Changed since you were asked$/);

    await approve('Order 1');
    expect(first().text).toContain('*Approved*');
  });

  it('follows the approval after its reader was asked again', async () => {
    site = await openManyRequests(FOUR);
    await site.define('Again', [step(['ben', 'cleo'])], { terms: { changes: { onChange: 'ask-again' } } });
    await site.askInList(() => 'Again');
    await approve('Order 1');
    await site.rename('Order 1', 'New Order 1');
    await site.settle(1);
    expect(first().button?.action_id).toBe('read');

    await approve('Order 1');
    expect([list().title, first().button?.action_id]).toEqual([needing(3), 'withdraw']);
  });

  it('closes after a restart, whose request comes by itself', async () => {
    await openList();
    accepted(await site.act('ada', { type: 'restart' }, site.placeOf('Order 1')));
    await site.settle(1);

    expect(first().text).toContain('The approval was restarted.');
    expect([list().title, askedSingly()]).toEqual([needing(3), ['Order 1']]);
  });

  it('gets its outcome back when its approval leaves the archive', async () => {
    await openList();
    await approve('Order 1');
    for (const type of ['archive', 'unarchive'] as const) {
      accepted(await site.act('ada', { type }, site.placeOf('Order 1')));
      await site.settle(1);
    }

    expect(first().text).toContain('*Approved*');
  });

  it('names the delegate who decided', async () => {
    await openList();
    const from = site.sandbox.clock.now();
    const rule = { to: [cleo.accountId], from, until: from + DAY_MS, definitions: 'all' };
    accepted(await site.own('delegations/save', 'ben', rule));
    await site.settle(2);
    await site.approve('Order 1', 'cleo');
    await site.settle(2);

    expect(first().text).toMatch(new RegExp(`<@${cleo.slack}>.* for you`));
    expect([list().title, listTo(site, 'cleo').title]).toEqual([needing(3), needing(3)]);
  });

  it('closes for a delegate when the delegation ends, and opens again with the next', async () => {
    await openList();
    async function delegateForAnHour(): Promise<void> {
      const from = site.sandbox.clock.now();
      const rule = { to: [cleo.accountId], from, until: from + HOUR_MS, definitions: 'all' };
      accepted(await site.own('delegations/save', 'ben', rule));
      await site.settle(3);
    }
    await delegateForAnHour();
    await site.settle(70);
    expect(site.headlines('cleo')).toEqual(['Nothing left to decide']);

    await delegateForAnHour();
    expect(site.headlines('cleo')).toEqual([needing(4)]);
  });

  it('closes when the decision of an earlier step is undone, and opens when it is made again', async () => {
    site = await openManyRequests(FOUR);
    const steps = [step(['cleo'], { name: 'First' }), step(['ben'])];
    await site.define('Two', steps, { terms: { undoMinutes: 60 } });
    await site.askInList(() => 'Two');
    const [from, to] = [0, 6 * 60_000].map((ms) => new Date(site.sandbox.clock.now() + ms).toISOString().slice(11, 16));
    accepted(await site.own('quiet-hours/save', 'ben', { from, to, timeZone: 'UTC' }));
    for (const title of FOUR) await site.approve(title, 'cleo');
    await site.settle(10);

    accepted(await site.withdraw('cleo', site.placeOf('Order 1')));
    await site.settle(1);
    expect([list().title, first().button]).toEqual([needing(3), undefined]);

    await site.approve('Order 1', 'cleo');
    await site.settle(1);
    expect([list().title, first().button?.action_id]).toEqual([needing(4), 'read']);
  });

  it('follows the approval of a work item that has moved to another space', async () => {
    await openList();
    await site.moveToProject('SHOP-3', ada.accountId, '10010');
    await pressLine(site, 'ben', 'Order 1');
    expect(wordsOf(site.modal('ben'))).toContain('Order 1');

    await approve('Order 1');
    expect(first().text).toContain('WARE-1 · Order 1> · *Approved*');
  });

  it('closes when its reader has left and is replaced', async () => {
    await openList();
    const places = (await site.inbox('ben')).map(({ approvalId: id }) => ({ kind: 'approval', id }));
    site.sandbox.jira.setActive(ben.accountId, false);
    const input = { person: ben.accountId, to: cleo.accountId, reason: 'Left.', places, requestId: 'replace-ben' };
    accepted(await site.admin('replacement/start', input));
    await site.settle(3);

    expect([list().title, listTo(site, 'cleo').title]).toEqual(['Nothing left to decide', needing(4)]);
    expect(buttonsOf(list())).toEqual([]);
  });

  it('shows its title again after Check again', async () => {
    await openList();
    site.hide('Order 1');
    await site.rename('Order 1', 'New Order 1');
    await site.settle(1);
    site.sandbox.jira.restrict(site.placeOf('Order 1').id, undefined, ada.accountId);

    await pressLine(site, 'ben', 'you can’t open');
    await site.settle(1);

    expect(first().button?.action_id).toBe('read');
  });

  it.each([
    ['is approved', () => site.approve('Order 2')],
    ['is renamed', () => site.rename('Order 2', 'New Order 2')],
    ['is hidden', () => Promise.resolve(site.hide('Order 2')).then(() => site.rename('Order 2', 'New Order 2'))],
  ])('shows its title to a reader who has access again, when another line %s', async (_, changeOtherLine) => {
    await openList();
    site.hide('Order 1');
    await site.rename('Order 1', 'New Order 1');
    await site.settle(1);
    site.sandbox.jira.restrict(site.placeOf('Order 1').id, undefined, ada.accountId);

    await changeOtherLine();
    await site.settle(1);

    expect(first().button?.action_id).toBe('read');
  });

  it('keeps its title hidden if the reader loses access again before the list is redrawn', async () => {
    await openList();
    site.hide('Order 1');
    await site.rename('Order 1', 'New Order 1');
    await site.settle(1);
    site.sandbox.jira.restrict(site.placeOf('Order 1').id, undefined, ada.accountId);
    await site.rename('Order 1', 'Secret Order 1');

    site.hide('Order 1');
    await site.settle(1);

    expect(JSON.stringify(list())).not.toContain('Secret');
  });

  it('doesn’t get a new title that its reader may not see when another line changes', async () => {
    site = await openManyRequests(FOUR);
    await site.define('Lenient', [step(['ben'])], { terms: { changes: { onChange: 'ignore' } } });
    await site.askInList(() => 'Lenient');
    site.hide('Order 1');
    await site.rename('Order 1', 'Secret Order 1');
    await site.settle(1);

    await approve('Order 2');

    expect(JSON.stringify(list())).not.toContain('Secret');
  });

  it('closes in every list of reminders, however old', async () => {
    await openList();
    const approvalIds = (await site.inbox('ben')).map(({ approvalId }) => approvalId);
    for (let round = 1; round <= 12; round += 1) {
      await pass(1);
      accepted(await site.own('all/remind', 'ada', { approvalIds, requestId: `remind-${round}` }));
    }
    await site.settle(10);
    await approve(...FOUR);

    expect(site.headlines('ben')).toEqual(Array(13).fill('Nothing left to decide'));
  });
});

describe('a list', () => {
  it('has only "View approval" while Action buttons are off', async () => {
    await openList(FOUR, { settings: { actionButtons: false } });

    expect(buttonsOf(list()).map(({ text }) => Object(text).text)).toEqual(Array(4).fill('View approval'));
  });

  it.each([
    ['page', '4 pages to read'],
    ['work-item', needing(4)],
  ] as const)('has the text for Confluence only if it names pages: %s', async (kind, title) => {
    site = await openManyRequests(FOUR, { kind });
    const text = { label: '{{size}} pages to read', body: 'Please read them.' };
    accepted(await site.admin('templates/save', { id: 'digest.requests@confluence', text }));
    await site.askInList();
    expect(list().title).toBe(title);

    await approve('Order 1');
    expect(list().title).toBe(title.replace('4', '3'));
  });

  it('stays as it is if an earlier version sent it', async () => {
    await openList();
    await forgetMember(site, 'notification', 'listedIn');
    const before = site.messages('ben');

    await approve(...FOUR);

    expect(site.messages('ben')).toEqual(before);
    expect([await site.history('dead'), await site.inbox('ben')]).toEqual([[], []]);
  });

  it.each(['slack', 'both'])('moves from the wrong Slack user to the right one, who chose %s', async (mechanism) => {
    site = await openManyRequests(titlesOf(5));
    accepted(await site.own('own-mechanism/save', 'ben', { mechanism, timeZone: 'UTC' }));
    await linkAnyway(site, ben.accountId, cleo.slack);
    await site.askInList();
    await approve('Order 5');

    accepted(await site.admin('people/remove', { accountId: ben.accountId }));
    await site.settle(3);
    expect(site.headlines('ben')).toEqual([needing(4)]);
    await approve('Order 1');
    accepted(await site.act('ada', { type: 'archive' }, site.placeOf('Order 5')));
    await site.settle(1);

    expect(site.messages('cleo').map(wordsOf)).toEqual(['Sent by mistake\nPlease ignore this message.']);
    expect(site.headlines('ben')).toEqual([needing(3)]);
    await site.settle(30);
    expect(site.headlines('ben')).toHaveLength(1);
    expect(emailed().filter((subject) => subject.includes('need'))).toHaveLength(mechanism === 'both' ? 1 : 0);
  });
});

describe('a list that Slack has lost', () => {
  it.each(['message_not_found', 'edit_window_closed', 'invalid_blocks'])('comes again after %s', async (error) => {
    await openList();
    refuse('update', error);
    await approve('Order 1');
    await approve('Order 2');

    expect(site.headlines('ben')).toEqual([needing(4), needing(2)]);
    await pressLine(site, 'ben', 'Order 3');
    expect(wordsOf(site.modal('ben'))).toContain('Order 3');
  });

  it.each(['work-item', 'page'] as const)('sends its open requests singly if it is refused: %s', async (kind) => {
    site = await openManyRequests(FOUR, { kind });
    await site.define('Both', [step(['ben', 'dev'])]);
    await site.askInList(() => 'Both');
    refuse('update', 'invalid_blocks');
    refuse('postMessage', 'invalid_blocks');
    await approve('Order 1');
    expect(askedSingly()).toEqual(FOUR.slice(1));

    accepted(await site.withdraw('ben', site.placeOf('Order 1')));
    await site.settle(1);
    expect(askedSingly()).toEqual(FOUR);
  });

  it('is emailed once if the answer to its second post is lost', async () => {
    await openList(titlesOf(5));
    refuse('update', 'message_not_found');
    await site.approve('Order 1');
    site.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'timeout', effect: 'after' }]);
    await site.settle(30);

    expect(site.headlines('ben')).toEqual([needing(5), needing(4)]);
    expect(emailed()).toEqual([needing(4)]);
  });

  it('comes again if it was deleted and a line opens again', async () => {
    site = await openManyRequests(FOUR);
    await site.define('Both', [step(['ben', 'dev'])]);
    await site.askInList(() => 'Both');
    refuse('update', 'message_not_found');
    await approve(...FOUR);
    expect([site.messages('ben').length, emailed()]).toEqual([1, []]);

    accepted(await site.withdraw('ben', site.placeOf('Order 1')));
    await site.settle(1);
    expect(site.headlines('ben').at(-1)).toBe('1 approval needs your decision');
  });

  it('can be sent to Slack again from History, and then follows its approvals', async () => {
    site = await openManyRequests(FOUR);
    site.sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'timeout', effect: 'after' }]);
    await site.askInList();
    const { rows } = accepted(await site.admin('notifications/preview-slack', { withUnconfirmed: true }));
    const keys = rows.map(({ key }) => key);
    accepted(await site.admin('notifications/send-to-slack', { keys, withUnconfirmed: true }));
    await site.settle(2);
    await approve('Order 1');

    expect(site.headlines('ben')).toEqual([needing(4), needing(3)]);
  });

  it('isn’t repeated by Send again', async () => {
    await openList();
    refuse('update', 'token_revoked');
    await approve('Order 1');

    const keys = site.stored('notification').map(({ key }) => key);
    expect(accepted(await site.admin('notifications/replay', { keys })).queued).toBe(0);
  });
});

describe('the row of a list', () => {
  it('outlasts the rows that retention deletes, and goes with the last', async () => {
    await openList();
    await site.admin('retention/get');
    await approve('Order 1');
    await pass(40);
    await approve('Order 2');
    expect([list().title, list().lines.length]).toEqual([needing(2), 3]);

    await approve('Order 3', 'Order 4');
    await pass(31);
    await pass(1);
    expect(site.stored('notification')).toEqual([]);
  });

  it('is deleted also if its lines never close', async () => {
    site = await openManyRequests(FOUR);
    await site.admin('retention/get');
    await site.define('Yearly', [step(['ben'])], { terms: { validity: { days: 2, renewDaysBefore: 0 } } });
    await site.askInList(() => 'Yearly');
    await approve(...FOUR);
    await pass(3);
    // The notices wait for 9 AM.
    await site.hours(2);
    await site.settle(6);
    expect(listTo(site, 'ada').title).toBe('4 approvals are no longer valid');

    await pass(40);
    await pass(1);
    expect(listRows().filter(({ value }) => value.recipient === ada.accountId)).toEqual([]);
  });

  it('is erased with its reader', async () => {
    await openList();
    site.sandbox.closeAccount(ben.accountId);
    for (let day = 0; day < 5; day += 1) await pass(1);
    accepted(await site.cancel('ada', site.placeOf('Order 1')));
    await site.settle(1);

    const stored = JSON.stringify(site.sandbox.kvs.dump(site.sandbox.world.site.installationId));
    expect([ben.accountId, ben.slack].filter((each) => stored.includes(each))).toEqual([]);
    expect(listRows()).toEqual([]);
  });
});

import { afterEach, describe, expect, it } from 'vitest';
import type { Snapshot } from '../../../sandbox/documents';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { fillStore } from '../../support/fill-store';
import { openHandbook, pageIdAt } from '../../support/handbook';
import { lineAbout, listTo, pressLine } from '../../support/lists';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Place, type Story, step } from '../../support/story';

const { ada, ben, cleo, dev } = PEOPLE;
/** The approvals are valid across the night in which Europe's clocks go back. */
const APPROVED_AT = Date.UTC(2026, 9, 20, 9);
const RENEWAL_DAY = Date.UTC(2026, 9, 24);
const LAPSE_AT = APPROVED_AT + 7 * DAY_MS;
const page = (index: number): Place => ({ kind: 'page', id: pageIdAt(index) });
const listOf = (count: number) => `${count} approvals need your decision`;
const PER_DAY = 50;
const CHANGED = /\*Changed\*/;

const snapshots = new Map<string, Snapshot>();
let book: Story;
let pageCount: number;
let earlier: Map<PersonName, number>;
afterEach(() => book.sandbox.close());

/** Opens a copy of a site with approved pages. Each such site is set up only once. */
async function approved(pages: number, terms: object = {}, minutesApart = 10): Promise<void> {
  const key = JSON.stringify([pages, terms, minutesApart]);
  const from = snapshots.get(key) ?? (await approveAll(pages, terms, minutesApart));
  snapshots.set(key, from);
  book = await openStory({ from });
  pageCount = pages;
  markAsRead();
}

/** Cleo puts the pages under review, and Ben approves them one after the other. */
async function approveAll(pages: number, terms: object, minutesApart: number): Promise<Snapshot> {
  const validity = { days: 7, renewDaysBefore: 3 };
  const handbook = await openHandbook(
    pages,
    { startAt: APPROVED_AT - Math.ceil(pages / PER_DAY) * DAY_MS },
    { terms: { validity, ...terms } },
  );
  book = handbook;
  await handbook.begin(Math.min(pages, PER_DAY));
  await book.settle(10);
  if (pages > PER_DAY) await pass(APPROVED_AT - DAY_MS);
  for (const index of handbook.ids.keys()) {
    jumpTo(APPROVED_AT + index * minutesApart * MINUTE_MS);
    accepted(await book.decide('ben', 'approve', { place: page(index) }));
  }
  await book.settle(20);
  const snapshot = book.sandbox.snapshot();
  await book.sandbox.close();
  return snapshot;
}

function markAsRead(): void {
  earlier = new Map((['ada', 'ben', 'cleo', 'dev'] as const).map((each) => [each, book.messages(each).length]));
}

const jumpTo = (at: number) => book.sandbox.clock.advance(at - book.sandbox.clock.now());

/** Skips to just before this time, and lets a quarter of an hour pass. */
async function pass(at: number): Promise<void> {
  jumpTo(at - 6 * MINUTE_MS);
  await book.settle(21);
}

const news = (to: PersonName) =>
  book
    .headlines(to)
    .slice(earlier.get(to))
    .map((each) => each?.split(':')[0]);
const notes = (to: PersonName) => listTo(book, to).lines.map(({ text }) => text.split(' · ').slice(1).join(' · '));
const edit = (index: number) => book.editPage(pageIdAt(index), ada.accountId, { text: 'How we play.' });
const refuseSlack = () =>
  book.sandbox.faults.add([
    { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'channel_not_found', times: 99 },
  ]);
function deactivate(accountId: string): void {
  for (const product of [book.sandbox.jira, book.sandbox.confluence]) product.setActive(accountId, false);
}

/** The approval of the page that was approved last stays due, and never gets any further. */
async function stallLast(): Promise<void> {
  const [last] = book.stored('approval').toSorted((one, other) => validUntil(other) - validUntil(one));
  const data = { ...Object(last?.value.data), pausedUntil: LAPSE_AT + 7 * DAY_MS };
  await fillStore(book.sandbox, [{ entityName: 'approval', key: last?.key ?? '', value: { ...last?.value, data } }]);
}
const validUntil = ({ value }: { value: { data?: unknown } }): number => Object(value.data).approval.validUntil;
const renewals = () => book.stored('approval').length - pageCount;

async function archive(isArchived: boolean): Promise<void> {
  book.sandbox.confluence.archive(pageIdAt(0), isArchived, ada.accountId);
  await book.settle(3);
}

describe('the renewals of one day', () => {
  it('start together if an earlier version stored their exact times', async () => {
    await approved(4);
    const rows = book.stored('approval').map(({ key, value }, index) => ({
      entityName: 'approval',
      key,
      value: { ...value, dueAt: RENEWAL_DAY + (9 + index) * HOUR_MS },
    }));
    const progress = { version: 99, data: { v: 1, done: {}, nextAt: 0 } };
    await fillStore(book.sandbox, [...rows, { entityName: 'lease', key: 'approval-backfill', value: progress }]);
    await book.settle(120);

    await pass(RENEWAL_DAY);

    expect(news('ben')).toEqual([listOf(4)]);
  });

  it('make one list after an outage at midnight', async () => {
    await approved(6);
    book.sandbox.faults.add([{ at: 'confluence:*', kind: 'server-error', times: 9_999 }]);
    await pass(RENEWAL_DAY);
    book.sandbox.faults.clear();

    await book.settle(30);

    expect([news('ben'), news('cleo')]).toEqual([[listOf(6)], []]);
  });

  it.each(['commands', 'relay'])(
    'make one list if a lost task of the %s queue leaves some to the next sweep',
    async (queue) => {
      await approved(7);
      jumpTo(RENEWAL_DAY - 6 * MINUTE_MS);
      await book.settle(5);
      book.sandbox.faults.add([{ at: `queue:deliver:${queue}`, kind: 'lost' }]);

      await book.settle(25);

      expect(news('ben')).toEqual([listOf(7)]);
    },
  );

  it.each([20, 45, 70])('make one list if the quota has only %i points left', async (points) => {
    await approved(12);
    jumpTo(RENEWAL_DAY);
    book.sandbox.quota.leave(points);

    await book.settle(100);

    expect([news('ben'), news('cleo')]).toEqual([[listOf(12)], []]);
  });

  it('wait two hours at most for one that doesn’t start', async () => {
    await approved(5);
    await stallLast();
    await pass(RENEWAL_DAY);
    await book.settle(100);
    expect(news('ben')).toEqual([]);

    await book.settle(15);

    expect(news('ben')).toEqual([listOf(4)]);
  });

  it('don’t hold up another request while they wait for the rest', async () => {
    await approved(5);
    await book.define('Sign-off', [step(['ben'])]);
    await stallLast();
    await pass(RENEWAL_DAY);

    await book.start('Sign-off');
    await book.settle(1);

    expect(news('ben')).toEqual(['Approval requested']);
  });

  it('reach a delegate as one list', async () => {
    await approved(5);
    const rule = { from: RENEWAL_DAY - DAY_MS, until: LAPSE_AT, definitions: 'all', to: [ada.accountId] };
    accepted(await book.own('delegations/save', 'ben', rule));

    await pass(RENEWAL_DAY);

    expect([news('ada'), notes('ada')]).toEqual([[listOf(5)], Array(5).fill('')]);
    expect(wordsOf(listTo(book, 'ada'))).toMatch(/valid until .*10-27.* They all have the same text as approved/);
  });

  it('are one list of stuck approvals if their owner has left', async () => {
    await approved(5);
    deactivate(ben.accountId);

    await pass(RENEWAL_DAY);

    expect(news('cleo')).toEqual(['5 approvals are stuck']);
  });

  it('tell the admin of the run only of a rejection, also when the old approvals end', async () => {
    await approved(3);
    await pass(RENEWAL_DAY);
    for (const index of [0, 1]) accepted(await book.decide('ben', 'approve', { place: page(index) }));
    accepted(await book.decide('ben', 'reject', { place: page(2), comment: 'Out of date.' }));
    await book.settle(20);

    await pass(LAPSE_AT + HOUR_MS);

    expect(news('cleo')).toEqual(['Rejected']);
    expect(book.headlines('cleo').at(-1)).toContain('Policy 3');
  });
});

describe('the list of renewals', () => {
  const changedLines = () => notes('ben').flatMap((each, index) => (CHANGED.test(each) ? [index] : []));

  it.each([
    [12, 10],
    [100, 1],
  ])(
    'comes as the day begins, says when %i approvals end, and puts changed pages first',
    async (count, minutesApart) => {
      await approved(count, {}, minutesApart);
      for (const index of [3, count - 1]) await edit(index);
      await book.settle(1);
      markAsRead();
      await pass(RENEWAL_DAY - 16 * MINUTE_MS);
      expect(renewals()).toBe(0);

      await book.settle(15);

      expect([news('ben'), news('cleo')]).toEqual([[listOf(count)], []]);
      expect(changedLines()).toEqual([0, 1]);
      expect(lineAbout(book, 'ben', `Policy ${count}`).text).toMatch(CHANGED);
      const same = Math.min(count, 40) - 2;
      expect(notes('ben').filter((each) => each === '')).toHaveLength(same);
      const words = wordsOf(listTo(book, 'ben'));
      expect(words).toMatch(/Handbook\. The current approvals are valid until .*\{date_short}.*10-27/);
      expect(words).toContain(`2 changed, and ${same} have the same text as approved.`);
      expect(words.includes('About the 40 named below')).toBe(count > 40);
    },
  );

  it('lets its reader decide all twelve in one dialog, and undo the last', async () => {
    await approved(12, { undoMinutes: 10 });
    for (const index of [3, 8]) await edit(index);
    await pass(RENEWAL_DAY);

    await pressLine(book, 'ben', 'Policy 4');
    expect(wordsOf(book.modal('ben'))).toContain('Changed since version 1 was approved');
    for (const actionId of [...Array(11).fill(['approve', 'next-request']).flat(), 'approve', 'withdraw']) {
      book.sandbox.clock.advance(1_000);
      await book.sandbox.slack.click({ viewId: book.modal('ben').id, user: ben.slack, actionId });
      await book.sandbox.drain();
    }
    await book.settle(1);

    expect(news('ben')).toEqual(['Content changed', 'Content changed', '1 approval needs your decision']);
    expect(lineAbout(book, 'ben', 'Policy 12').button?.action_id).toBe('read');
    expect(lineAbout(book, 'ben', 'Policy 12').text).toContain(' · Same text · Valid until ');
    expect(wordsOf(listTo(book, 'ben'))).not.toContain('2 changed');
  });

  it.each(['tell', 'ask-again'])('follows a later edit if the definition says "%s"', async (onChange) => {
    await approved(4, { changes: { onChange } });
    await pass(RENEWAL_DAY);
    expect(changedLines()).toEqual([]);

    await edit(2);
    await book.settle(20);

    expect(lineAbout(book, 'ben', 'Policy 3').text).toMatch(CHANGED);
    expect(wordsOf(listTo(book, 'ben'))).toContain('1 changed, and 3 have the same text');
  });

  it('never says "Same text" if the definition ignores edits', async () => {
    await approved(4, { changes: { onChange: 'ignore' } });
    await edit(1);

    await pass(RENEWAL_DAY);

    expect([changedLines(), /same text/i.test(wordsOf(listTo(book, 'ben')))]).toEqual([[0], false]);
  });

  it('says when an approval has lapsed since', async () => {
    await approved(4);
    await pass(RENEWAL_DAY);

    await pass(LAPSE_AT);

    expect(notes('ben').map((each) => each.includes('No longer valid'))).toEqual([true, true, false, false]);
  });

  it('leaves out an archived page', async () => {
    await approved(5);
    await archive(true);

    await pass(RENEWAL_DAY);

    expect([news('ben'), news('cleo')]).toEqual([[listOf(4)], []]);
  });

  it('closes the line of a restarted renewal, whose new request says that the last approval has ended', async () => {
    await approved(4);
    await pass(RENEWAL_DAY);

    accepted(await book.act('ada', { type: 'restart' }, page(1)));
    await book.settle(5);

    expect(listTo(book, 'ben').title).toBe(listOf(3));
    expect(wordsOf(book.message('ben'))).toContain('The last approval is no longer valid');
  });

  it('says the same in an email', async () => {
    await approved(4);
    await edit(1);
    accepted(await book.own('own-mechanism/save', 'ben', { mechanism: 'email', timeZone: 'UTC' }));
    const before = book.sandbox.mail.all().length;

    await pass(RENEWAL_DAY);

    const [mail, ...others] = book.sandbox.mail.all().slice(before);
    expect([mail?.text?.match(/Oct 27/g)?.length, others]).toEqual([1, []]);
    expect(mail?.text).toContain('valid until Oct 27, 2026. 1 changed, and 3 have the same text as approved.');
    expect(mail?.text).toMatch(/Policy 2\s+Changed/);
  });
});

describe('the lapses of one day', () => {
  const NO_RENEWAL = { validity: { days: 7 } };
  const lapsedList = (count: number) => `${count} approvals are no longer valid`;
  const hasLapsed = async (index: number) => (await book.approval('cleo', page(index))).closed?.state === 'lapsed';
  /** Her own quiet hours replace working hours, so that notices reach her in the evening and at midnight. */
  const keepCleoAwake = async () =>
    accepted(await book.own('quiet-hours/save', 'cleo', { from: '03:00', to: '04:00', timeZone: 'UTC' }));

  it('happen at their exact times, and are one list after the last', async () => {
    await approved(8, NO_RENEWAL);
    jumpTo(LAPSE_AT - 5 * MINUTE_MS);
    await book.settle(70);
    expect([await hasLapsed(6), await hasLapsed(7), news('cleo')]).toEqual([true, false, []]);

    await book.settle(12);

    expect(news('cleo')).toEqual([lapsedList(8)]);
  });

  it('go singly if there are three', async () => {
    await approved(3, NO_RENEWAL);
    await pass(LAPSE_AT);
    expect(news('cleo')).toEqual([]);

    await book.settle(12);

    expect(news('cleo')).toEqual(Array(3).fill('No longer valid'));
  });

  it('are still one list if the last is renewed while they wait', async () => {
    await approved(6);
    await pass(RENEWAL_DAY);
    await pass(LAPSE_AT);
    accepted(await book.decide('ben', 'approve', { place: page(5) }));

    await book.settle(32);

    expect(news('cleo')).toEqual([lapsedList(5)]);
  });

  it('are told if the last is renewed after all the others have lapsed', async () => {
    await approved(5);
    await pass(RENEWAL_DAY);
    jumpTo(LAPSE_AT - 5 * MINUTE_MS);
    await book.settle(42);
    accepted(await book.decide('ben', 'approve', { place: page(4) }));

    await book.settle(20);

    expect(news('cleo')).toEqual([lapsedList(4)]);
  });

  it.each([
    [4, [lapsedList(3)]],
    [2, ['No action needed', 'No longer valid']],
  ])('are resolved by a renewal that is approved late, among %i', async (count, headlines) => {
    await approved(count, {}, 1);
    await pass(RENEWAL_DAY);
    await pass(LAPSE_AT);

    accepted(await book.decide('ben', 'approve', { place: page(0) }));
    await book.settle(20);

    expect(news('cleo').toSorted()).toEqual(headlines.toSorted());
  });

  it('don’t wait for those of the next day', async () => {
    await approved(5, NO_RENEWAL, 4 * 60);
    await keepCleoAwake();
    await pass(LAPSE_AT + 8 * HOUR_MS);
    expect(news('cleo')).toEqual([]);

    await pass(LAPSE_AT + 12 * HOUR_MS);

    expect(news('cleo')).toEqual([lapsedList(4)]);
  });

  it('are one list on the next morning if the last comes after working hours', async () => {
    await approved(4, NO_RENEWAL, 4 * 60);
    for (const hours of [0, 4, 8, 12]) await pass(LAPSE_AT + hours * HOUR_MS);
    expect(news('cleo')).toEqual([]);

    await pass(LAPSE_AT + DAY_MS);

    expect(news('cleo')).toEqual([lapsedList(4)]);
  });

  it('are told when the day is over, even if the last is late', async () => {
    await approved(5, NO_RENEWAL);
    await keepCleoAwake();
    await stallLast();
    await pass(LAPSE_AT + HOUR_MS);
    expect(news('cleo')).toEqual([]);

    await pass(LAPSE_AT + 15 * HOUR_MS - 9 * MINUTE_MS);

    expect(news('cleo')).toEqual([lapsedList(4)]);
  });

  it('reach the stand-in of a requester who has left as one list', async () => {
    await approved(5, NO_RENEWAL);
    deactivate(cleo.accountId);
    jumpTo(LAPSE_AT - 5 * MINUTE_MS);

    await book.settle(60);

    expect([news('ada'), wordsOf(listTo(book, 'ada')).match(/Meant for/g)]).toEqual([[lapsedList(5)], ['Meant for']]);
  });
});

it('reports the stuck approvals of one run in one list', async () => {
  const handbook = await openHandbook(12, {}, { steps: [step(['dev'])] });
  book = handbook;
  deactivate(dev.accountId);

  await handbook.begin(12);
  await book.settle(20);

  expect(book.headlines('cleo').filter((each) => /stuck/i.test(each ?? ''))).toEqual(['12 approvals are stuck']);
});

describe('an archived page', () => {
  it.each([
    ['before', RENEWAL_DAY + DAY_MS],
    ['after', LAPSE_AT + DAY_MS],
  ])('gets its renewal when it leaves the archive %s the lapse', async (_when, at) => {
    await approved(1);
    await archive(true);
    await pass(RENEWAL_DAY);
    await pass(at);
    expect([renewals(), news('ben'), news('cleo')]).toEqual([0, [], []]);

    await archive(false);
    await archive(true);
    await archive(false);

    expect([renewals(), news('ben'), news('cleo')]).toEqual([1, ['Approval requested'], []]);
  });

  async function unarchiveUnnoticed(at: number): Promise<void> {
    await approved(1);
    await archive(true);
    await pass(at);
    book.sandbox.faults.add([{ at: 'event:avi:confluence:unarchived:page', kind: 'lost' }]);
    await archive(false);
    expect(renewals()).toBe(0);
  }

  it('gets it within a day if that event is lost', async () => {
    await unarchiveUnnoticed(RENEWAL_DAY);
    await book.hours(25);
    expect(renewals()).toBe(1);
  });

  it('gets it at the next visit if that event is lost after the lapse', async () => {
    await unarchiveUnnoticed(LAPSE_AT + DAY_MS);
    await book.look(page(0), 'ben');
    await book.settle(3);
    expect(renewals()).toBe(1);
  });
});

describe('a page in the trash', () => {
  const failures = () =>
    book.stored('notification').filter(({ value }) => /"status":"dead"/.test(JSON.stringify(value)));

  async function trashUntil(at: number, terms?: object): Promise<void> {
    await approved(1, terms);
    book.sandbox.confluence.trash(pageIdAt(0), ada.accountId);
    await book.settle(3);
    await pass(RENEWAL_DAY);
    await pass(at);
    expect([renewals(), news('ada'), news('ben'), news('cleo'), failures()]).toEqual([0, [], [], [], []]);
  }

  /** Saving a page that is in the trash only restores it. */
  async function restore(): Promise<void> {
    await edit(0);
    await book.settle(20);
  }

  it.each([
    ['before', RENEWAL_DAY + DAY_MS, []],
    ['after', LAPSE_AT + DAY_MS, ['No longer valid']],
  ])('asks for nothing, and is renewed when it is restored %s the lapse', async (_when, at, toRequester) => {
    await trashUntil(at);

    await restore();

    expect([renewals(), news('ben'), news('cleo')]).toEqual([1, ['Approval requested'], toRequester]);
  });

  it('reports its lapse once it is restored, if it has no renewal', async () => {
    await trashUntil(LAPSE_AT + DAY_MS, { validity: { days: 7 } });

    await restore();

    expect([renewals(), news('cleo')]).toEqual([0, ['No longer valid']]);
    expect(JSON.stringify(book.sandbox.confluence.page(pageIdAt(0)))).not.toContain('"state":"approved"');
  });

  it('is renewed at the next visit if the event of its restoration is lost', async () => {
    await trashUntil(LAPSE_AT + DAY_MS);
    book.sandbox.faults.add([{ at: 'event:avi:confluence:restored:page', kind: 'lost' }]);
    await edit(0);
    expect(renewals()).toBe(0);

    await book.look(page(0), 'ben');
    await book.settle(3);

    expect(renewals()).toBe(1);
  });
});

it('reports no renewal or lapse of pages that Baton can’t open, and renews one that comes back', async () => {
  await approved(12, {}, 1);
  book.sandbox.faults.add([{ at: 'event:avi:confluence:trashed:page', kind: 'lost', times: 12 }]);
  for (let index = 0; index < 12; index += 1) book.sandbox.confluence.trash(pageIdAt(index), ada.accountId);
  await book.hours(72);
  expect([news('ben'), news('cleo')].flat()).toHaveLength(1);
  markAsRead();

  await pass(RENEWAL_DAY);
  await book.hours(3);
  expect([news('ada'), news('ben'), news('cleo')]).toEqual([[], [], []]);

  await pass(LAPSE_AT + HOUR_MS);
  await book.hours(3);
  // The pages may only be restricted, and would then still say that they are approved.
  expect([news('ben'), news('cleo')]).toEqual([[], Array(3).fill('May still be marked as approved')]);

  await edit(0);
  await book.settle(20);
  expect(renewals()).toBe(1);
});

describe('the request of a renewal', () => {
  it('says when the approval ends, and that the page is unchanged', async () => {
    await approved(1);
    await pass(RENEWAL_DAY);
    await book.press('ben', 'read');

    for (const each of [book.message('ben'), book.modal('ben')])
      expect(wordsOf(each)).toMatch(/(?=.*[Vv]alid until [^\n]*(10-|Oct )27)(?=.*Same text as approved)/s);
  });

  it('says that an edit has already ended the approval', async () => {
    await approved(1, { changes: { onChange: 'ask-again' } });
    await book.editPage(pageIdAt(0), ada.accountId, { text: 'How we play.' });
    await pass(RENEWAL_DAY);

    expect(wordsOf(book.message('ben'))).toMatch(/(?=.*The last approval is no longer valid)(?=.*Changed since)/s);
  });

  it('says that the page was edited even if the definition ignores edits', async () => {
    await approved(1, { changes: { onChange: 'ignore' } });
    await book.editPage(pageIdAt(0), ada.accountId, { text: 'How we play.' });
    await pass(RENEWAL_DAY);

    expect(wordsOf(book.message('ben'))).toContain('The page has been edited since the last review.');
  });

  it('says the same in an email', async () => {
    await approved(1);
    refuseSlack();
    await pass(RENEWAL_DAY);

    expect(book.sandbox.mail.all().at(-1)?.text).toMatch(
      /(?=.*is valid until [^\n]*Oct 27)(?=.*Same text as approved)/s,
    );
  });
});

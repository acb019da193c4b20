import { afterEach, describe, expect, it } from 'vitest';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { fillStore } from '../../support/fill-store';
import { type Handbook, openHandbook, pageIdAt } from '../../support/handbook';
import { wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type PersonName, type Place } from '../../support/story';

const { ada } = PEOPLE;
/** The approvals are valid across the night in which Europe's clocks go back. */
const APPROVED_AT = Date.UTC(2026, 9, 20, 9);
const RENEWAL_DAY = Date.UTC(2026, 9, 24);
const LAPSE_AT = APPROVED_AT + 7 * DAY_MS;
const page = (index: number): Place => ({ kind: 'page', id: pageIdAt(index) });
const listOf = (count: number) => `${count} approvals need your decision`;

let book: Handbook;
let earlier: Map<PersonName, number>;
afterEach(() => book.sandbox.close());

/** Cleo puts the pages under review, and Ben approves them ten minutes apart. */
async function approved(pages: number, terms: object = {}): Promise<void> {
  const validity = { days: 7, renewDaysBefore: 3 };
  book = await openHandbook(pages, { startAt: APPROVED_AT - HOUR_MS }, { terms: { validity, ...terms } });
  await book.begin(pages);
  await book.settle(10);
  for (const index of book.ids.keys()) {
    jumpTo(APPROVED_AT + index * 10 * MINUTE_MS);
    accepted(await book.decide('ben', 'approve', { place: page(index) }));
  }
  await book.settle(20);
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
const renewals = () => book.startedPages().length - book.ids.length;

async function archive(isArchived: boolean): Promise<void> {
  book.sandbox.confluence.archive(pageIdAt(0), isArchived, ada.accountId);
  await book.settle(3);
}

describe('the renewals of one day', () => {
  it.each([12, 50])('start together at its beginning, and %i make one list', async (count) => {
    await approved(count);
    await pass(RENEWAL_DAY - 16 * MINUTE_MS);
    expect(renewals()).toBe(0);

    await book.settle(15);

    expect([news('ben'), news('cleo')]).toEqual([[listOf(count)], []]);
  });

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

  it('tell the admin of the run only of a rejection, also when the old approvals end', async () => {
    await approved(3);
    await pass(RENEWAL_DAY);
    for (const index of [0, 1]) accepted(await book.decide('ben', 'approve', { place: page(index) }));
    accepted(await book.decide('ben', 'reject', { place: page(2), comment: 'Out of date.' }));
    await book.settle(20);

    await pass(LAPSE_AT + HOUR_MS);

    expect(news('cleo')).toEqual(['Rejected', 'No longer valid']);
    expect(book.headlines('cleo').at(-1)).toContain('Policy 3');
  });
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

describe('the request of a renewal', () => {
  it('says when the approval ends, and that the page is unchanged', async () => {
    await approved(1);
    await pass(RENEWAL_DAY);
    await book.press('ben', 'read');

    for (const each of [book.message('ben'), book.modal('ben')])
      expect(wordsOf(each)).toMatch(
        /(?=.*The current approval is valid until [^\n]*(10-|Oct )27)(?=.*Unchanged since)/s,
      );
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
    book.sandbox.faults.add([
      { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'channel_not_found', times: 9 },
    ]);
    await pass(RENEWAL_DAY);

    expect(book.sandbox.mail.all().at(-1)?.text).toMatch(/(?=.*is valid until [^\n]*Oct 27)(?=.*Unchanged since)/s);
  });
});

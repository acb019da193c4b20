import { expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { resultLineOf } from '../../../static/app/src/settings/history/labels';
import { type Company, instantOf, type Name, type Scene } from '../../support/company';
import { actionsOf, wordsOf } from '../../support/slack-reading';
import { accepted, storyOf, TEAM } from '../../support/story';
import {
  BANNER,
  deedsOnNewSite,
  LAPTOP,
  type Mode,
  openNewSite,
  PRICES,
  readHealth,
  type Subject,
  TRAVEL,
} from './new-site';
import { expectTranscripts, readAs } from './transcript';

const HOURS = [9, 17];

/** Ada takes every default, and Rita asks. Ben rejects one request and overlooks another. Dev and Lea decide late. */
it.each<[Mode, Name[]]>([
  ['email', ['ada', 'rita', 'ben', 'dev']],
  ['slack', ['ada', 'rita', 'ben', 'dev', 'lea']],
])('keeps what people read in the first two weeks of a site with %s', async (mode, readers) => {
  const company = await openNewSite();
  const { getStarted, sendTest, connectConfluence, saveManagerApproval, request, decide } = deedsOnNewSite(
    company,
    mode,
  );
  const weeks: Scene[] = [
    ['Oct 12 08:05', getStarted],
    ['Oct 12 08:07', sendTest],
    ['Oct 12 08:10', decide('ada', BANNER, 'approve')],
    ['Oct 12 08:15', connectConfluence],
    ['Oct 12 10:00', request(BANNER, 'ben')],
    ['Oct 12 10:05', decide('ben', BANNER, 'reject', 'The logo is the old one.')],
    ['Oct 12 10:15', request(PRICES, 'ben')],
    ['Oct 12 10:20', request(TRAVEL, 'cleo', 'dev')],
    ['Oct 12 10:25', decide('cleo', TRAVEL, 'approve')],
    ['Oct 19 09:05', () => expectCalmHealth(company, mode)],
    ['Oct 21 10:00', decide('dev', TRAVEL, 'approve')],
  ];
  const withManager: Scene[] = [
    ['Oct 12 08:20', saveManagerApproval],
    ['Oct 12 10:30', request(LAPTOP)],
    ['Oct 16 09:05', decide('lea', LAPTOP, 'approve')],
  ];

  await company.play(mode === 'slack' ? [...weeks, ...withManager] : weeks, 'Oct 26 18:00', HOURS);

  await expectTranscripts(company, `first-weeks/${mode}`, readers);
  await expect.soft(`${commentsIn(company).join('\n\n')}\n`).toMatchFileSnapshot(`first-weeks/${mode}/comments.txt`);
  expectNothingUntrue(company);
  await expectNoFalseAlarm(company, mode, readers);
  expectNothingForgotten(company, mode);
});

const commentsIn = ({ sandbox }: Company): readonly string[] =>
  (sandbox.confluence.page(TRAVEL.id)?.comments ?? []).map(({ text }) => text.replaceAll('\u202f', ' '));

/** The texts that a person got from `since` on. */
const receivedBy = (company: Company, who: Name, since = 'Oct 12 08:00'): readonly string[] =>
  readAs(company, who)
    .filter(({ at, notifies }) => notifies && at >= instantOf(since))
    .map(({ heading, body }) => `${heading}\n${body}`);

/** Only the request that Ben overlooked is still open, so nothing else may ask for a decision. */
function expectNothingUntrue(company: Company): void {
  const asks = /please decide|overdue|still needed|needs your/i;
  const askingMessages = company.sandbox.slack
    .messages(TEAM)
    .filter((message) => actionsOf(message).includes('approve') || asks.test(wordsOf(message)))
    .map((message) => wordsOf(message));
  expect.soft(askingMessages.filter((words) => !words.includes(PRICES.title))).toEqual([]);
  expect.soft(commentsIn(company).filter((text) => asks.test(text))).toEqual([]);
}

/** Everyone was reached. The only failure is that Slack, where it was chosen, doesn't know Dev. */
async function expectNoFalseAlarm(company: Company, mode: Mode, readers: readonly Name[]): Promise<void> {
  const received = readers.flatMap((who) => receivedBy(company, who));
  expect.soft(received.filter((text) => /not delivered|couldn’t|fail|(isn|wasn)’t connected/i.test(text))).toEqual([]);

  const { rows } = accepted(await storyOf(company.sandbox).admin('notifications/search', { result: 'failed' }));
  const failures = new Set(rows.map((row) => `${row.recipient}: ${resultLineOf(row)}`));
  expect.soft([...failures]).toEqual(mode === 'slack' ? [expect.stringContaining(`${accountId('dev')}: FAILED`)] : []);
}

async function expectCalmHealth(company: Company, mode: Mode): Promise<void> {
  const { verdict, items } = await readHealth(company);
  const rows = items.map(({ title, text, remedy }) => [title, text, remedy].filter(Boolean).join('\n    '));
  const page = [verdict.title, verdict.badges.map(({ label }) => label).join(', '), ...rows].join('\n');
  await expect.soft(`${page}\n`).toMatchFileSnapshot(`first-weeks/${mode}/health.txt`);
  expect.soft(verdict.tone).toBe('good');
  expect.soft(page).not.toMatch(/No Slack workspace|nothing reaches them|missed/);
}

/** Each slow approver is reminded, and Rita hears what became of each request. */
function expectNothingForgotten(company: Company, mode: Mode): void {
  const expectNews = (who: Name, { title }: Subject, since: string) =>
    expect.soft(receivedBy(company, who, since).join(), `news for ${who}`).toContain(title);
  const expectReminder = (who: Name, { title }: Subject) =>
    expect
      .soft(
        receivedBy(company, who, 'Oct 13 00:00')
          .filter((text) => /still needed|overdue|please decide/i.test(text))
          .join(),
        `reminders for ${who}`,
      )
      .toContain(title);

  expectNews('rita', BANNER, 'Oct 12 10:05');
  expectReminder('ben', PRICES);
  expectNews('rita', PRICES, 'Oct 13 00:00');
  expectReminder('dev', TRAVEL);
  expectNews('rita', TRAVEL, 'Oct 21 10:00');
  if (mode === 'email') return;
  expectReminder('lea', LAPTOP);
  expectNews('rita', LAPTOP, 'Oct 16 09:05');
}

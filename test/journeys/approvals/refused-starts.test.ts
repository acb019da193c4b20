import { readFileSync } from 'node:fs';
import { afterEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { SandboxOptions } from '../../../sandbox/model';
import { DAY_MS } from '../../../src/base/shared/durations';
import { MAX_PAGE_MB } from '../../../src/site/subjects/core/model';
import { defineLegal, importItems } from '../../support/bulk-change';
import { revokeMailKey, whileRefused } from '../../support/failed-messages';
import { pageIdAt, worldWithHandbook } from '../../support/handbook';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Story, step } from '../../support/story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const PAGE = pageIdAt(0);
const NAMED = expect.stringMatching(/^“Legal” didn’t start automatically on “Policy \d”.*Split it/);
const UNNAMED = expect.stringMatching(/^“Legal” didn’t start automatically on a page.*Split it/);
const TRACES = new RegExp(`Policy 1|pages/${PAGE}`);
const POST = 'slack:chat.postMessage';

let story: Story;
afterEach(() => story.sandbox.close());

/** Ada owns the definition, and every page is too large. */
async function open(pages = 1, options: SandboxOptions = {}): Promise<void> {
  const world = worldWithHandbook(pages);
  const text = 'a'.repeat(MAX_PAGE_MB * 1_000_000);
  story = await openStory({ world: { ...world, pages: world.pages.map((each) => ({ ...each, text })) }, ...options });
  story.sandbox.clock.advance(1_000);
  await defineLegal(story);
}

const label = (by: PersonName = 'cleo', id = PAGE) => story.labelPage(id, PEOPLE[by].accountId, 'legal');
const textsTo = (to: PersonName) => story.messages(to).map(({ text }) => text);
const showOnlyTo = (...users: string[]) =>
  story.sandbox.confluence.restrict(PAGE, { users: [...users, APP_ACCOUNT.accountId] }, BEN);

async function resendFailed(): Promise<void> {
  const keys = (await story.history('dead')).map(({ key }) => key);
  expect(accepted(await story.admin('notifications/replay', { keys }))).toEqual({ queued: 1 });
  await story.sandbox.drain();
}

/** Searches History by each product, and returns the product once for each notice that it finds. */
async function productsOfNotices(): Promise<string[]> {
  const products: string[] = [];
  for (const product of ['jira', 'confluence']) {
    const { rows } = accepted(await story.admin('notifications/search', { product }));
    products.push(...rows.filter((row) => row.label?.startsWith('Didn’t start')).map(() => product));
  }
  return products;
}

/** With a key that the email service refuses, no route is left. */
async function failToTellCleo(): Promise<void> {
  await revokeMailKey(story);
  await whileRefused(story, label);
}

describe('a page that is too large', () => {
  it.each([
    ['Slack works', []],
    ['Slack asks Baton to wait', [{ at: POST, kind: 'rate-limited', retryAfterSeconds: 90 }]],
    ['the notification can’t be stored at first', [{ at: 'kvs:entity/set', kind: 'server-error', skip: 1, times: 4 }]],
  ] as const)('is reported to the requester once if %s', async (_when, faults) => {
    await open();
    story.sandbox.faults.add(faults);
    await label();
    await story.hours(2);

    expect(textsTo('cleo')).toEqual([NAMED]);
    expect(accepted(await story.admin('notifications/search', { subject: PAGE })).rows).toMatchObject([
      { label: 'Didn’t start: page too large', subject: 'Policy 1', definitionName: 'Legal', status: 'sent' },
    ]);
    expect(await productsOfNotices()).toEqual(['confluence']);
  });

  it.each([
    ['cleo', 'Slack is down'],
    ['dev', 'they have no Slack account'],
  ] as const)('is reported to %s by email if %s', async (to, _why) => {
    await open();
    story.sandbox.faults.add([{ at: POST, kind: 'server-error', status: 503, times: 99 }]);
    await label(to);
    await story.settle(5);

    expect(story.sandbox.mail.all()).toMatchObject([
      { to: { address: expect.stringContaining(to) }, text: expect.stringMatching(TRACES) },
    ]);
  });

  it('is reported in a comment if the site has neither Slack nor an email service', async () => {
    await open(1, { prepare: false });
    await label('dev');

    expect(await story.history()).toMatchObject([{ recipient: PEOPLE.dev.accountId, isMention: true }]);
  });

  it('is named three times a day, and a bulk change adds one message', async () => {
    await open(6);
    for (let index = 0; index < 6; index += 1) await label('cleo', pageIdAt(index));

    expect(textsTo('cleo')).toEqual([NAMED, NAMED, NAMED, UNNAMED]);
  });

  it('tells the contacts if its message fails, which an admin can resend', async () => {
    await open();
    await failToTellCleo();
    await story.hours(2);
    expect(JSON.stringify([textsTo('ada'), story.mailsTo('ada')])).toContain('1 message didn’t arrive');

    await resendFailed();
    expect(textsTo('cleo')).toEqual([NAMED]);
  });

  it.each([
    ['has lost access', () => showOnlyTo(BEN), UNNAMED],
    ['is deactivated', () => story.sandbox.jira.setActive(CLEO, false), NAMED],
  ])('goes to the owner if the requester %s before it is resent', async (_what, change, expected) => {
    await open();
    await failToTellCleo();
    change();
    await resendFailed();

    expect([textsTo('cleo'), textsTo('ada')]).toEqual([[], [expected]]);
    expect(TRACES.test(JSON.stringify(story.messages('ada')))).toBe(expected === NAMED);
  });

  it('stays unnamed in History for an admin who can’t open it', async () => {
    await open();
    showOnlyTo(BEN, CLEO);
    await label();

    const rows = await story.history();
    const details = await story.admin('notifications/get', { key: rows[0]?.key });
    expect(details).toMatchObject({ value: { status: 'sent' } });
    expect(JSON.stringify([rows, details, await story.admin('notifications/view')])).not.toMatch(TRACES);
  });

  it('leaves no notification after the retention period', async () => {
    await open();
    await story.admin('retention/get');
    await label();
    story.sandbox.clock.advance(62 * DAY_MS);
    await story.hours(2);

    expect(story.stored('notification')).toEqual([]);
  });
});

describe('a site without a license', () => {
  const manifest = readFileSync('manifest.yml', 'utf8').replace(/(licensing:\s+enabled:) false/, '$1 true');
  const WITHOUT_LICENSE = { manifest, license: 'inactive' } as const;
  const UNLICENSED = expect.stringContaining('no active license');
  const importLegal = async (count: number) => {
    await importItems(story, count, { labels: ['legal'] });
    await story.settle(10);
  };

  it('tells the owner once a day, however many starts it refuses', async () => {
    await open(0, WITHOUT_LICENSE);
    await importLegal(12);
    expect(story.messages('ada').map(wordsOf)).toEqual([UNLICENSED]);

    story.sandbox.clock.advance(DAY_MS);
    await importLegal(1);
    expect(story.messages('ada').map(wordsOf)).toEqual([UNLICENSED, UNLICENSED]);
  });

  it.each([
    ['Confluence', { scope: { type: 'chosen', spaces: ['POL'] } }, undefined, ['confluence']],
    ['Jira', { scope: { type: 'chosen', projects: ['SHOP'] } }, undefined, ['jira']],
    ['one Confluence space', {}, { product: 'confluence', key: 'POL' }, ['confluence']],
    ['the whole site', {}, undefined, ['jira', 'confluence']],
  ])('lists the notice of a definition for %s under its products', async (_where, scope, space, expected) => {
    story = await openStory(WITHOUT_LICENSE);
    const startWhen = { op: 'is', fact: 'label', values: ['legal'] };
    const definition = { name: 'Legal', steps: [step(['ben'])], startWhen, ...scope };
    const { id } = accepted(await story.admin('definitions/save', { definition, space }));
    story.sandbox.clock.advance(1_000);
    await label('cleo', '50001');
    await story.labelItem('SHOP-1', BEN, { add: 'legal' });

    expect(await productsOfNotices()).toEqual(expected);
    accepted(await story.admin('definitions/archive', { id, archived: true }));
    expect(await productsOfNotices()).toEqual(expected);
  });

  it('tells the contacts if the owner is deactivated', async () => {
    await open(0, WITHOUT_LICENSE);
    story.sandbox.jira.setAdmin(BEN, true);
    accepted(await story.admin('slack/save-contacts', { accounts: [BEN] }));
    story.sandbox.jira.setActive(ADA, false);
    await story.labelItem('SHOP-1', BEN, { add: 'legal' });

    expect([textsTo('ada'), textsTo('ben')]).toEqual([[], [expect.stringContaining('owner is deactivated')]]);
  });
});

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { DAY_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { NEVER } from '../../../src/base/time/instant';
import { KINDS, STATUSES } from '../../../src/messaging/core/model';
import { parseRow } from '../../../src/messaging/delivery/row-schema';
import { toWrite } from '../../../src/messaging/delivery/store';
import { whileRefused } from '../../support/failed-messages';
import { fillStore } from '../../support/fill-store';
import { JIRA_MOSTLY_DOWN } from '../../support/jira-outage';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const { ben, cleo, dev } = PEOPLE;

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Buying', [
    step(['cleo'], { name: 'Finance' }),
    step(['dev'], { name: 'Legal', together: true }),
    step(['ben'], { name: 'CFO' }),
  ]);
});
afterEach(() => story.sandbox.close());

async function view(filter: object) {
  await story.settle(1);
  return accepted(await story.admin('notifications/view', filter));
}
const laterOnItem = async () => (await view({ subject: 'SHOP-1' })).later?.requests;

it('says who will be asked later, until their step opens', async () => {
  await story.start('Buying');
  expect(await laterOnItem()).toEqual([
    { people: [ben.accountId], wasAsked: false, when: 'Step 3, CFO, opens after Finance and Legal approve.' },
  ]);
  expect((await view({ person: cleo.accountId })).later?.requests).toEqual([]);

  await story.decide('dev', 'approve');
  expect(await laterOnItem()).toMatchObject([{ when: 'Step 3, CFO, opens after Finance approves.' }]);
  await story.decide('cleo', 'approve');
  expect(await laterOnItem()).toEqual([]);
});

it('notes who was already asked, leaves out excluded people, and ends with the approval', async () => {
  await story.define('Twice', [step(['ben']), step(['ben', 'ada'], { exclude: ['requester'] })]);
  await story.start('Twice');
  expect(await laterOnItem()).toMatchObject([{ people: [ben.accountId], wasAsked: true }]);

  await story.cancel('ada');
  expect(await laterOnItem()).toEqual([]);
});

it('lists a person’s later steps only where the admin has access, and says that there are more', async () => {
  for (const place of [RETURN_POLICY, SHOP_2, undefined]) {
    await story.start('Buying', { place });
    await story.settle(1);
  }
  story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [ben.accountId, APP_ACCOUNT.accountId] }, ben.accountId);

  expect((await view({ person: ben.accountId })).later).toMatchObject({
    requests: [{ subject: 'SHOP-2' }],
    isCut: true,
  });
  expect(await story.admin('notifications/view', { subject: RETURN_POLICY.id })).toMatchObject({ ok: false });
});

it('shows no stored title or text while Jira can’t confirm access', async () => {
  await story.start('Buying');
  story.sandbox.faults.add(JIRA_MOSTLY_DOWN);
  await story.settle(1);

  for (const person of [undefined, ben.accountId, dev.accountId]) {
    expect(JSON.stringify(await story.admin('notifications/view', { person, withoutTitles: true }))).not.toMatch(
      /SHOP-1|checkout/,
    );
  }
});

it('offers to resend only while a failed message is still needed', async () => {
  const filter = { person: cleo.accountId };
  await whileRefused(story, () => story.start('Buying'));
  expect(await view(filter)).toMatchObject({ canResend: true, unsent: { status: 'dead' } });

  await story.decide('cleo', 'approve');
  expect((await view(filter)).canResend).toBe(false);
});

it('doesn’t list a person who was asked in a channel under NOT SENT', async () => {
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  await story.define('Launch', [step(['ada', 'ben'], { exclude: ['requester'] })], { terms: { delivery } });
  await story.start('Launch');

  expect((await view({ result: 'suppressed' })).rows).toMatchObject([{ recipient: PEOPLE.ada.accountId }]);
  expect((await view({ status: 'suppressed', person: ben.accountId })).rows).toMatchObject([{ askedIn: 'releases' }]);
});

describe('the counts', () => {
  const FILTERS = {
    delivered: { result: 'delivered' },
    fallenBack: { status: 'fallen-back' },
    dead: { status: 'dead' },
  };
  let from: number;
  beforeEach(() => {
    from = story.sandbox.clock.now() - 7 * DAY_MS;
  });

  const ask = async (filter: object) =>
    accepted(await story.admin('notifications/view', { ...filter, withoutTitles: true }));

  async function countRows(filter: object, cursor?: string): Promise<number> {
    const page = await ask({ ...filter, from, cursor });
    return page.rows.length + (page.cursor === undefined ? 0 : await countRows(filter, page.cursor));
  }

  /** Returns the three counts, after comparing each with the rows that it lists. */
  async function checkedCounts(): Promise<readonly number[]> {
    const listed = await Promise.all(Object.values(FILTERS).map((filter) => countRows(filter)));
    const { counts } = await ask({ countsFrom: from, person: dev.accountId, type: 'digest' });
    expect(counts).toEqual(
      Object.fromEntries(Object.keys(FILTERS).map((id, n) => [id, { value: listed[n], isCut: false }])),
    );
    return listed;
  }

  async function storeCopies(changes: readonly object[]): Promise<void> {
    const [first] = story
      .stored('notification')
      .filter(({ value }) => value.recipient === cleo.accountId)
      .toSorted((one, other) => one.key.length - other.key.length);
    if (first === undefined) throw new Error('nothing was sent to copy');
    const row = parseRow(first.key, first.value);
    const writes = changes.map((change, n) => toWrite({ ...row, slack: undefined, key: `${row.key}${n}`, ...change }));
    await fillStore(
      story.sandbox,
      writes.map(({ entity, key, value }) => ({ entityName: entity, key, value })),
    );
  }

  it('equal the listed rows of every kind and status, up to the edge of the period', async () => {
    await story.start('Buying');
    const before = await checkedCounts();
    const rows = KINDS.flatMap((kind) =>
      STATUSES.map((status) => ({ kind, progress: { status, reason: 'no-email' } })),
    );
    const variants = [{ createdAt: from - 1 }, { createdAt: from }, { isCopy: true }, { isDismissed: true }];
    await storeCopies(variants.flatMap((variant) => rows.map((row) => ({ ...row, ...variant }))));

    const added = (await checkedCounts()).map((count, n) => count - (before[n] ?? 0));
    // Of each variant in the period: six kinds are messages, two are technical, and all failures are listed.
    expect(added).toEqual([6 * 2, KINDS.length - 2, KINDS.length].map((count) => count * 3));
  });

  it('follow a resend, an update, and the removal of old rows', async () => {
    await whileRefused(story, () => story.start('Buying'));
    await story.settle(1);
    const [delivered = 0, , failed = 0] = await checkedCounts();
    const { rows } = await ask({ status: 'dead', person: cleo.accountId });
    accepted(await story.admin('notifications/replay', { keys: rows.map(({ key }) => key) }));
    await story.settle(1);
    expect(await checkedCounts()).toEqual([delivered + 1, 0, failed - 1]);

    await story.decide('cleo', 'approve');
    await story.cancel('ada');
    await story.settle(1);
    await checkedCounts();

    for (const days of [1, 31, 1]) {
      story.sandbox.clock.advance(days * DAY_MS);
      await story.settle(10);
    }
    expect(await checkedCounts()).toEqual([0, 0, 0]);
  });

  /** Three rows share each instant, and every eighth has been updated. */
  const manyRows = (count: number, progress?: object): readonly object[] =>
    Array.from({ length: count }, (_, n) => ({
      createdAt: story.sandbox.clock.now() - 5 * MINUTE_MS - Math.floor(n / 3) * MINUTE_MS,
      progress: progress ?? { status: n % 8 === 0 ? 'updated' : 'sent' },
      retryAt: NEVER,
    }));

  async function recount(): Promise<void> {
    await story.sandbox.runSchedule('hourly');
    await story.settle(20);
  }

  it.each([128, 1_000])('are exact with %i messages, before and after the hourly count', async (count) => {
    await story.start('Buying');
    await story.settle(1);
    const [delivered = 0] = await checkedCounts();
    await storeCopies(manyRows(count - delivered));
    const counts = async () => (await ask({ countsFrom: from })).counts;

    expect(await counts()).toMatchObject({ delivered: { value: count, isCut: false } });
    await recount();
    expect(await counts()).toMatchObject({ delivered: { value: count, isCut: false } });
  });

  it('follow a waiting message that is delivered after the hourly count', async () => {
    await story.start('Buying');
    const waiting = { createdAt: from + DAY_MS, progress: { status: 'pending' }, retryAt: NEVER };
    await storeCopies([waiting, ...manyRows(300)]);
    await recount();
    const [delivered = 0] = await checkedCounts();

    await storeCopies([{ ...waiting, progress: { status: 'sent' } }]);
    await story.settle(1);

    expect((await checkedCounts())[0]).toBe(delivered + 1);
  });

  it('are lower bounds of at least 1,000 if there are more rows', async () => {
    await story.start('Buying');
    await storeCopies(manyRows(1_500, { status: 'fallen-back', reason: 'no-email' }));

    for (const next of [recount, async () => {}]) {
      const { counts } = await ask({ countsFrom: from });
      expect(counts).toMatchObject({ delivered: { isCut: false }, fallenBack: { isCut: true } });
      expect(counts?.fallenBack.value).toBeGreaterThanOrEqual(1_000);
      await next();
    }
  });
});

describe('a request in a channel and by direct message', () => {
  beforeEach(async () => {
    const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    await story.define('Launch', [step(['ben', 'dev'])], { terms: { delivery } });
    await story.start('Launch');
  });

  async function detailOf(filter: object) {
    const [row] = (await view(filter)).rows;
    return accepted(await story.admin('notifications/get', { key: row?.key }));
  }

  it('is found by the channel’s whole name, however that is typed, with the replies in its thread', async () => {
    await story.decide('ben', 'approve');
    const kindsIn = async (channel: string) => (await view({ channel })).rows.map(({ kind }) => kind).sort();

    for (const name of ['releases', '#releases', ' #Releases '])
      expect(await kindsIn(name)).toEqual(['channel-outcome', 'channel-request']);
    for (const name of ['release', '#general', '#']) expect(await kindsIn(name)).toEqual([]);
  });

  it('links to each message in Slack, and still shows its details once the token is revoked', async () => {
    const { channel, ts } = story.message('ben');

    expect((await detailOf({ channel: 'releases' })).slackUrl).toContain(`/archives/${RELEASES}/p`);
    expect((await detailOf({ person: ben.accountId })).slackUrl).toContain(
      `/archives/${channel}/p${ts.replace('.', '')}`,
    );
    expect((await detailOf({ person: dev.accountId })).slackUrl).toBeUndefined();

    story.sandbox.slack.revoke(TEAM);
    const { status, slackUrl } = await detailOf({ channel: 'releases' });
    expect([status, slackUrl]).toEqual(['sent', undefined]);
  });
});

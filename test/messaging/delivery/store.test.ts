import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { readersOf } from '../../../src/approvals/core/steps/steps';
import { takeClaim } from '../../../src/base/runtime/claim';
import { toAccountId, toApprovalId, toSlackTeamId } from '../../../src/base/shared/brand';
import { UnreadableError } from '../../../src/base/shared/errors';
import type { Notification } from '../../../src/messaging/core/model';
import { loadDueRows, recordOfToken } from '../../../src/messaging/delivery/due';
import { createNotificationStore, notificationKey } from '../../../src/messaging/delivery/store';
import {
  ADA,
  BEN,
  decision,
  EVE,
  fingerprint,
  notification,
  RITA,
  slackMessage,
  userStep,
} from '../../support/builders';
import { asker, resubmission } from '../../support/commands';
import { fakeClock, START } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';
import { played } from '../../support/running-approvals';

const APPROVAL = toApprovalId('apr-0123456789abcdef0123');
const toAda = { kind: 'request', step: 0, recipient: ADA, round: 0 } as const;

/** Includes characters that are not allowed in keys. */
const someAccount = fc
  .array(fc.constantFrom('712020', ':', 'a', '/', ' ', 'é', '\u0000', '😀'))
  .map((parts) => parts.join(''));

const inChannel = { team: toSlackTeamId('T1'), channel: { id: 'C1', name: 'releases' } };

function given() {
  const store = createMemoryStore({ clock: fakeClock() });
  return { store, notifications: createNotificationStore(store) };
}

describe('the key of a notification', () => {
  it('is the same for the same notification', () => {
    expect(notificationKey(APPROVAL, toAda)).toBe(notificationKey(APPROVAL, { ...toAda }));
  });

  it.each([
    ['another person', APPROVAL, { ...toAda, recipient: BEN }],
    ['another step', APPROVAL, { ...toAda, step: 1 }],
    ['another kind', APPROVAL, { ...toAda, kind: 'reminder' }],
    ['no recipient', APPROVAL, { kind: 'request', step: 0, round: 0 }],
    ['another round', APPROVAL, { ...toAda, round: 1 }],
    ['a topic', APPROVAL, { ...toAda, topic: 'outcome' }],
    ['another approval', toApprovalId('apr-2'), toAda],
  ] as const)('differs for %s', (_name, approval, planned) => {
    expect(notificationKey(approval, planned)).not.toBe(notificationKey(APPROVAL, toAda));
  });

  it('is short, has only legal characters and does not name the person', async () => {
    await fc.assert(
      fc.property(someAccount, fc.nat(), (account, step) => {
        const key = notificationKey(APPROVAL, { ...toAda, step, recipient: toAccountId(account) });

        return key.startsWith(APPROVAL) && /^:[0-9a-f]{24}$/.test(key.slice(APPROVAL.length));
      }),
    );
  });

  it('does not contain an Atlassian account id', () => {
    const account = '712020:1b2c3d4e-0000-4000-8000-5f6a7b8c9d0e';

    expect(notificationKey(APPROVAL, { ...toAda, recipient: toAccountId(account) })).not.toContain(account);
  });

  it('also serves as a token that identifies the approval', () => {
    expect(recordOfToken(notificationKey(APPROVAL, toAda))).toBe(APPROVAL);
  });

  const digest = 'a'.repeat(24);
  it.each([
    ['empty', ''],
    ['only an approval ID', 'apr-1'],
    ['only a hash', `:${digest}`],
    ['built with too short a hash', `apr-1:${digest.slice(1)}`],
    ['built with too long a hash', `apr-1:${digest}a`],
    ['built with an uppercase hash', `apr-1:${'A'.repeat(24)}`],
    ['prefixed with a path', `../apr-1:${digest}`],
    ['built from two approval IDs', `apr-1:apr-2:${digest}`],
    ['followed by a line break', `apr-1:${digest}\n`],
    ['built with too long a record ID', `${'a'.repeat(65)}:${digest}`],
  ])('is not accepted as a token if it is %s', (_name, token) => {
    expect(recordOfToken(token)).toBeUndefined();
  });
});

describe('a stored notification', () => {
  it.each<[string, Partial<Notification>]>([
    ['new', {}],
    ['claimed', { claim: takeClaim('post', START), attempts: 1 }],
    ['sent', { progress: { status: 'sent' }, slack: slackMessage(), shown: 2, retryAt: 0 }],
    ['waiting to be emailed', { progress: { status: 'pending', fallback: 'no-slack-user' } }],
    ['suppressed', { progress: { status: 'suppressed', reason: 'settled-before-sent' }, asks: false }],
    ['suppressed after a post', { progress: { status: 'suppressed', reason: 'a', fallback: 'answer-not-seen' } }],
    ['a notice', { kind: 'notice', topic: 'deadlock', round: 12, recipient: EVE, asks: false }],
    ['an effect in progress', { kind: 'effect', round: 2, claim: takeClaim('effect', START) }],
    [
      'delivered in a channel',
      { progress: { status: 'suppressed', reason: 'told-in-channel' }, slack: slackMessage() },
    ],
    ['delivered directly instead of in a channel', { directly: 'not_in_channel' }],
    ['failed', { progress: { status: 'dead', reason: 'no-email' } }],
  ])('is read back unchanged: %s', async (_name, more) => {
    const { notifications } = given();
    const row = notification(more);

    expect(await notifications.create(row)).toBe('created');

    expect(await notifications.load(row.key)).toEqual(row);
  });

  it.each<[string, Partial<Notification>]>([
    ['a request in a channel', { kind: 'channel-request', slack: inChannel }],
    [
      'a request in a channel, with its audience',
      { kind: 'channel-request', slack: inChannel, audience: { members: [ADA], others: [BEN] } },
    ],
    ['an outcome in a request’s thread', { kind: 'channel-outcome', slack: { ...inChannel, thread: '1.1' } }],
    [
      'a channel request that is falling back to direct messages',
      { kind: 'channel-request', claim: takeClaim('direct', START) },
    ],
  ])('is read back unchanged: %s', async (_name, more) => {
    const { notifications } = given();
    const { recipient: _, ...row } = notification(more);
    await notifications.create(row);

    expect(await notifications.load(row.key)).toEqual(row);
  });

  it('from a version without channels can be read', async () => {
    const { store, notifications } = given();
    const row = notification({ slack: slackMessage() });
    await notifications.create(row);
    const value = store.all('notification').get(row.key) as { data: object };
    const slack = { team: 'T1', user: 'U-ada', posted: { channel: 'D1', ts: '1.1' } };

    expect(notifications.parse(row.key, { ...value, data: { ...value.data, slack } })).toEqual(row);
  });

  it('without a recipient is read without one', async () => {
    const { notifications } = given();
    const { recipient: _, ...row } = notification({ kind: 'state-property' });
    await notifications.create(row);

    expect(await notifications.load(row.key)).toEqual(row);
  });

  it('is created once', async () => {
    const { notifications } = given();
    await notifications.create(notification());

    expect(await notifications.create(notification({ attempts: 9 }))).toBe('exists');
  });

  it('is replaced only if its version is unchanged', async () => {
    const { notifications } = given();
    const row = notification();
    await notifications.create(row);

    const moved = await notifications.replace({ ...row, attempts: 1 });
    const late = await notifications.replace({ ...row, attempts: 2 });

    expect(moved).toMatchObject({ version: 2, attempts: 1 });
    expect(late).toBeUndefined();
    expect(await notifications.load(row.key)).toEqual(moved);
  });

  it.each([
    ['a newer format', { v: 99 }, 'data.v'],
    ['an unknown kind', { kind: 'poem' }, 'data.kind'],
    ['no round', { round: undefined }, 'data.round'],
    ['an unknown status', { progress: { status: 'lost' } }, 'data.progress.status'],
  ])('with %s is refused with an error that names the field', async (_name, mangled, field) => {
    const { store, notifications } = given();
    const row = notification();
    await notifications.create(row);
    const value = store.all('notification').get(row.key) as { data: object };

    const read = () => notifications.parse(row.key, { ...value, data: { ...value.data, ...mangled } });

    expect(read).toThrow(UnreadableError);
    expect(read).toThrow(field);
  });
});

describe('the lists of notifications', () => {
  async function givenRows(...more: readonly Partial<Notification>[]) {
    const { notifications } = given();
    for (const [n, each] of more.entries()) await notifications.create(notification({ key: `row-${n}`, ...each }));
    return notifications;
  }

  it('are sorted newest first and filtered by status', async () => {
    const notifications = await givenRows(
      { createdAt: 1 },
      { createdAt: 3, progress: { status: 'sent' } },
      { createdAt: 2 },
    );
    const keys = async (asked: Parameters<typeof notifications.list>[0]) =>
      (await notifications.list(asked)).rows.map(({ key }) => key);

    expect(await keys({ limit: 10 })).toEqual(['row-1', 'row-2', 'row-0']);
    expect(await keys({ limit: 10, status: 'pending' })).toEqual(['row-2', 'row-0']);
  });

  it('contain a person’s open requests, newest first', async () => {
    const notifications = await givenRows(
      { createdAt: 1 },
      { createdAt: 2, asks: false },
      { createdAt: 3, recipient: BEN },
      { createdAt: 4, progress: { status: 'dead', reason: 'no-email' } },
      { createdAt: 5 },
    );

    expect((await notifications.loadOpenRequests(ADA)).map(({ key }) => key)).toEqual(['row-4', 'row-3', 'row-0']);
  });

  it('contain all open requests, however many there are', async () => {
    const notifications = await givenRows(...Array.from({ length: 250 }, (_, createdAt) => ({ createdAt })));

    expect(await notifications.loadOpenRequests(ADA)).toHaveLength(250);
  });

  it('contain each recipient’s request for the current round', async () => {
    const { notifications } = given();
    const { next } = played(
      [userStep([ADA, BEN])],
      decision(ADA, 'request-changes'),
      resubmission(asker(RITA), fingerprint()),
    );
    for (const round of [0, 1]) {
      const key = notificationKey(next.id, { ...toAda, round });
      await notifications.create(notification({ key, round }));
    }

    const requestOf = await notifications.loadRequests(
      next.id,
      next.steps.map((each) => ({ readers: readersOf(each) })),
    );

    expect(requestOf(0, ADA)).toMatchObject({ round: 1 });
    expect([requestOf(0, BEN), requestOf(1, ADA)]).toEqual([undefined, undefined]);
  });

  it('contain due attempts, expired claims and unreported failures', async () => {
    const keyOf = (n: number) => `apr-1:${String(n).repeat(24)}`;
    const { store, notifications } = given();
    const all: Partial<Notification>[] = [
      { key: keyOf(0), retryAt: START },
      { key: keyOf(1), retryAt: START + 1 },
      { key: keyOf(2), claim: { doing: 'post', until: START } },
      { key: keyOf(3), claim: { doing: 'post', until: START + 1 } },
      { key: keyOf(4), progress: { status: 'sent' }, shown: 2, retryAt: 0 },
      { key: keyOf(5), progress: { status: 'dead', reason: 'no-email' }, reported: { at: START, asks: true } },
      { key: keyOf(6), progress: { status: 'dead', reason: 'no-email' }, retryAt: 0 },
    ];
    for (const each of all) await notifications.create(notification(each));

    const due = await loadDueRows(store, START);

    expect(due.rows).toEqual([
      { key: keyOf(0), record: 'apr-1' },
      { key: keyOf(2), record: 'apr-1' },
      { key: keyOf(6), record: 'apr-1' },
    ]);
  });

  it('contain a due row even if its data is unreadable', async () => {
    const { store, notifications } = given();
    const key = `apr-1:${'a'.repeat(24)}`;
    await notifications.create(notification({ key, retryAt: START }));
    const value = store.all('notification').get(key) as { version: number; data: object };
    await store.commit([
      { entity: 'notification', key, value: { ...value, data: { v: 99 } }, ifVersion: value.version },
    ]);

    const due = await loadDueRows(store, START);

    expect(due.rows).toEqual([{ key, record: 'apr-1' }]);
  });
});

it('leaves digests out of a person’s done records, so that they don’t crowd out the others', async () => {
  const notifications = createNotificationStore(createMemoryStore({ clock: fakeClock() }));
  const done = { recipient: ADA, asks: false, progress: { status: 'sent' } } as const;
  await notifications.create(notification({ ...done, key: 'one', record: APPROVAL, createdAt: START }));
  await notifications.create(
    notification({ ...done, key: 'two', record: 'digest', kind: 'digest', createdAt: START + 1 }),
  );

  expect((await notifications.listDoneRecords(ADA, 1)).records).toEqual([APPROVAL]);
});

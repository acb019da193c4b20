import { describe, expect, it } from 'vitest';
import type { Notification } from '../../../src/messaging/core/model';
import { findReplayObstacle, type ReplayObstacle } from '../../../src/messaging/core/replay';
import { type NotificationSearch, type SearchResult, searchRows } from '../../../src/messaging/delivery/history/search';
import { MAX_TRANSCRIPT_BYTES, toTranscript } from '../../../src/messaging/delivery/history/transcript';
import { createNotificationStore } from '../../../src/messaging/delivery/store';
import { ADA, BEN, notification, slackMessage } from '../../support/builders';
import { fakeClock } from '../../support/fake-ports';
import { createMemoryStore } from '../../support/memory-store';

describe('searchRows', () => {
  /** Row n is created at time n. Only the oldest row belongs to Ben. */
  async function givenRows(count: number): Promise<(search: NotificationSearch) => Promise<SearchResult>> {
    const store = createMemoryStore({ clock: fakeClock() });
    const notifications = createNotificationStore(store);
    for (let n = 0; n < count; n += 1) {
      const record = n % 2 === 0 ? 'apr-1' : 'apr-10';
      await notifications.create(
        notification({ key: `${record}:${n}`, record, createdAt: n, recipient: n === 0 ? BEN : ADA }),
      );
    }
    return (search) => searchRows({ store, notifications }, search);
  }

  it('stops after ten pages, reports how far it got, and continues from there', async () => {
    const search = await givenRows(1_050);
    const narrow = ({ recipient }: Notification): boolean => recipient === BEN;

    const first = await search({ narrow });

    expect(first).toMatchObject({ rows: [], searchedTo: 50 });
    expect(await search({ narrow, cursor: first.cursor })).toMatchObject({
      rows: [{ createdAt: 0 }],
      cursor: undefined,
    });
  });

  it.each<NotificationSearch>([{ person: BEN }, { to: 0 }])(
    'finds the oldest row in a single search with the filter %j',
    async (filter) => {
      expect((await (await givenRows(1_050))(filter)).rows).toMatchObject([{ createdAt: 0 }]);
    },
  );

  it.each([true, false])('merges two statuses in order, without gaps (oldest first: %s)', async (isOldestFirst) => {
    const store = createMemoryStore({ clock: fakeClock() });
    const notifications = createNotificationStore(store);
    const times = Array.from({ length: 500 }, (_, n) => Math.floor(n / 7));
    for (const [n, createdAt] of times.entries()) {
      const progress = { status: n % 4 === 0 ? 'dead' : 'fallen-back', reason: 'no-email' } as const;
      await notifications.create(notification({ key: `apr-1:${n}`, createdAt, progress }));
    }

    const found: Notification[] = [];
    let cursor: string | undefined;
    do {
      const page = await searchRows(
        { store, notifications },
        { statuses: ['dead', 'fallen-back'], isOldestFirst, cursor },
      );
      found.push(...page.rows);
      cursor = page.cursor;
    } while (cursor !== undefined);

    expect(found.map(({ createdAt }) => createdAt)).toEqual(isOldestFirst ? times : times.toReversed());
    expect(new Set(found.map(({ key }) => key)).size).toBe(times.length);
  });

  it('returns each row exactly once when paging through several records', async () => {
    const search = await givenRows(1_050);
    const records = ['apr-1', 'apr-10'];

    const first = await search({ records });
    const second = await search({ records, cursor: first.cursor });

    expect([first.rows.length, second.rows.length, second.cursor]).toEqual([925, 125, undefined]);
    expect(new Set([...first.rows, ...second.rows].map(({ key }) => key)).size).toBe(1_050);
  });
});

describe('findReplayObstacle', () => {
  const progress = { status: 'dead', reason: 'jira-403', fallback: 'no-slack-user' } as const;
  const old = { ...progress, fallback: undefined };
  const open = { obsoleteReason: () => undefined };

  it.each<[string, Partial<Notification>, ReplayObstacle | undefined]>([
    ['a message that failed both in Slack and by email', {}, undefined],
    [
      'a message that was emailed instead of sent in Slack',
      { progress: { status: 'fallen-back', reason: 'no-slack-user' } },
      'not-failed',
    ],
    ['a failed update', { slack: slackMessage() }, 'arrived'],
    ['a failed replacement', { lost: [{ channel: 'D1', ts: '1.1' }] }, 'arrived'],
    ['a transition', { kind: 'effect' }, 'not-a-message'],
    [
      'an email with no response from the email service',
      { progress: { ...progress, reason: 'answer-not-seen' } },
      'may-have-arrived',
    ],
    [
      'an old row with a Slack user',
      { progress: old, slack: { ...slackMessage(), posted: undefined } },
      'may-have-arrived',
    ],
    ['an old row with one refused email', { progress: old, attempts: 1 }, undefined],
  ])('returns the obstacle, if any, for %s', (_what, row, obstacle) => {
    expect(findReplayObstacle(notification({ progress, ...row }), open)).toBe(obstacle);
  });

  it.each([undefined, { ...open, isStale: () => true }])(
    'refuses a deleted record or an outdated message',
    (snapshot) => {
      expect(findReplayObstacle(notification({ progress }), snapshot)).toBe('outdated');
    },
  );
});

describe('toTranscript', () => {
  it('replaces whole names, the longest first', () => {
    const people = [
      { accountId: ADA, name: 'Ann' },
      { accountId: BEN, name: 'Ann (IT)' },
    ];

    expect(toTranscript('Annual: Ann (IT), Ann', people).text).toEqual([
      'Annual: ',
      { person: BEN },
      ', ',
      { person: ADA },
    ]);
  });

  it('truncates a long text at a character boundary and marks it as cut', () => {
    const text = [`a${'😀'.repeat(MAX_TRANSCRIPT_BYTES / 4 - 1)}`];

    expect(toTranscript(`a${'😀'.repeat(1_000)}`, [])).toEqual({ text, isCut: true });
  });
});

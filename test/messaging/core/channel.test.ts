import { describe, expect, it } from 'vitest';
import { type AccountId, type PersonId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import { ok } from '../../../src/base/shared/result';
import {
  type ChannelRequestState,
  chooseChannelOrDirect,
  unknownMembers,
  withAudience,
} from '../../../src/messaging/core/channel/membership';
import { selectChannelReplies, threadRequestOf, withThread } from '../../../src/messaging/core/channel/replies';
import type { MessageDestination } from '../../../src/messaging/core/delivery';
import type { Notification } from '../../../src/messaging/core/model';
import { withSlackUser } from '../../../src/messaging/core/progress';
import {
  ADA,
  BEN,
  CLEO,
  decision,
  externalStep,
  notification,
  personInSlack,
  personOutsideSlack,
  userStep,
} from '../../support/builders';
import { START } from '../../support/fake-ports';
import { approvalAfter } from '../../support/running-approvals';
import { inDelivery } from '../delivery/messenger';

const T1 = toSlackTeamId('T1');
const place = { team: T1, channel: { id: 'C1', name: 'releases' } };
const destination: MessageDestination = { mode: 'channel', place: ok(place) };
const request = (more: Partial<Notification> = {}) =>
  notification({ kind: 'channel-request', slack: place, progress: { status: 'sent' }, ...more });
const asked = (more: Partial<Notification> = {}, isEnough = true): ChannelRequestState => ({
  row: request(more),
  isEnough,
});
const withAda = { audience: { members: [ADA], others: [] } };
const own = notification({ slack: { team: T1, user: toSlackUserId('U-ada') } });

describe('a direct request that accompanies a channel request', () => {
  const IN_CHANNEL = { inChannel: true } as const;
  const NOT_IN_CHANNEL = { directly: 'not-in-channel' };

  it.each<[string, ChannelRequestState | undefined, Partial<Notification>, ReturnType<typeof chooseChannelOrDirect>]>([
    ['is skipped for a channel member', asked(withAda), {}, IN_CHANNEL],
    [
      'is skipped while the channel message is pending',
      asked({ ...withAda, progress: { status: 'pending' } }),
      {},
      IN_CHANNEL,
    ],
    [
      'is sent to a person outside the channel',
      asked({ audience: { members: [BEN], others: [ADA] } }),
      {},
      NOT_IN_CHANNEL,
    ],
    [
      'is sent if the person’s membership is unknown',
      asked({ audience: { members: [BEN], others: [] } }),
      {},
      NOT_IN_CHANNEL,
    ],
    [
      'is sent to a member whom the post didn’t mention',
      asked({ ...withAda, sent: { text: [], mentioned: [BEN], at: START, attempts: 1 } }),
      {},
      { directly: 'not-mentioned' },
    ],
    ['is sent if no channel members are known', asked(), {}, NOT_IN_CHANNEL],
    [
      'is sent to a person who is asked later',
      asked(withAda),
      { createdAt: START + 10_001 },
      { directly: 'asked-later' },
    ],
    [
      'is skipped for a person who is asked at the same time as the others',
      asked(withAda),
      { createdAt: START + 10_000 },
      IN_CHANNEL,
    ],
    ['is sent if both channel and direct messages are configured', asked(withAda, false), {}, undefined],
    [
      'is sent if the channel message has failed',
      asked({ ...withAda, progress: { status: 'dead', reason: 'x' } }),
      {},
      undefined,
    ],
    [
      'is sent if the channel is in another workspace',
      asked({ ...withAda, slack: { ...place, team: toSlackTeamId('T2') } }),
      {},
      undefined,
    ],
    [
      'is sent if a direct message was already chosen for the person',
      asked(withAda),
      { directly: 'no-channel' },
      undefined,
    ],
    ['is sent if the channel request does not exist', undefined, {}, undefined],
    ['is sent if it is a reminder', asked(withAda), { kind: 'reminder' }, undefined],
  ])('%s', (_what, channel, more, expected) => {
    expect(chooseChannelOrDirect({ ...own, ...more }, channel)).toEqual(expected);
  });

  it('stays a direct message even if the person later turns out to be a channel member', () => {
    const directly = withSlackUser(notification(), personInSlack(ADA), asked());

    expect(directly).toMatchObject({ progress: { status: 'pending' }, directly: 'not-in-channel' });
    expect(withSlackUser(directly, personInSlack(ADA), asked(withAda))).toBe(directly);
  });
});

describe('the people whose membership Slack must confirm', () => {
  const open = approvalAfter([userStep([ADA, BEN])]);
  const planned = { kind: 'channel-request', step: 0, round: 0 } as const;
  const everyone = new Map([ADA, BEN].map((id) => [id, personInSlack(id)]));
  const unknownIn = (
    row: Notification | undefined,
    {
      untold = [ADA, BEN] as readonly PersonId[],
      people = everyone,
      approval = open,
      ways = destination as MessageDestination,
    } = {},
  ) =>
    unknownMembers(inDelivery({ approval, sequence: 1 }), planned, {
      row,
      destination: ways,
      personOf: (id) => people.get(id),
      isUnrouted: (id) => untold.includes(id),
    })?.people.map(({ account }) => account);

  it.each<[string, Notification | undefined, readonly AccountId[] | undefined]>([
    ['all recipients before the row exists', undefined, [ADA, BEN]],
    ['all recipients if no membership is known', request(), [ADA, BEN]],
    ['the recipients whose membership is not known yet', request(withAda), [BEN]],
    ['none if every membership is known', request({ audience: { members: [ADA], others: [BEN] } }), undefined],
    [
      'all recipients if a suppressed request may be revived',
      request({ progress: { status: 'suppressed', reason: 'x' } }),
      [ADA, BEN],
    ],
    [
      'none after a fallback from the channel',
      request({ progress: { status: 'fallen-back', reason: 'x' } }),
      undefined,
    ],
    [
      'none while a fallback from the channel is pending',
      request({ progress: { status: 'pending', fallback: 'x' } }),
      undefined,
    ],
  ])('are %s', (_what, row, expected) => {
    expect(unknownIn(row)).toEqual(expected);
  });

  it('are all recipients before the message is posted, so that it can mention them', () => {
    expect(unknownIn(undefined, { untold: [] })).toEqual([ADA, BEN]);
  });

  it('are only those without their own message once the channel message is posted', () => {
    const posted = request({ slack: { ...place, posted: { channel: 'C1', ts: '1.1' } } });

    expect(unknownIn(posted, { untold: [BEN] })).toEqual([BEN]);
    expect(unknownIn(posted, { untold: [] })).toBeUndefined();
  });

  it('are limited to pending approvers with a Slack user in the channel’s workspace', () => {
    const people = new Map([
      [ADA, personOutsideSlack(ADA)],
      [BEN, personInSlack(BEN)],
    ]);
    const other: MessageDestination = { mode: 'channel', place: ok({ ...place, team: toSlackTeamId('T2') }) };

    expect(unknownIn(undefined, { people })).toEqual([BEN]);
    expect(unknownIn(undefined, { ways: other })).toBeUndefined();
    expect(unknownIn(undefined, { ways: { mode: 'direct' } })).toBeUndefined();
    expect(unknownIn(undefined, { approval: approvalAfter([externalStep(['eve@partner.example'])]) })).toBeUndefined();
    expect(unknownIn(undefined, { approval: approvalAfter([userStep([ADA])], decision(ADA)) })).toBeUndefined();
  });
});

it('adds new people to the audience without changing those already known', () => {
  const row = request(withAda);
  const grown = withAudience(row, { members: [CLEO], others: [BEN, ADA] });

  expect(grown.audience).toEqual({ members: [ADA, CLEO], others: [BEN] });
  expect([withAudience(grown, grown.audience), withAudience(row, undefined)]).toEqual([grown, row]);
  expect(withAudience(grown, { members: [BEN], others: [] })).toBe(grown);
});

it('posts the outcome in the sent request’s thread if a later request is still unsent', () => {
  const place = { team: toSlackTeamId('T1'), channel: { id: 'C1', name: 'releases' } };
  const requests = [
    notification({ slack: { ...place, posted: { channel: 'C1', ts: '1.0' } }, progress: { status: 'sent' } }),
    notification({ slack: place }),
  ];
  const outcomes = [0, 1].map((step) => ({ kind: 'channel-outcome', step, round: 0 }) as const);

  const open = selectChannelReplies(outcomes, ({ kind, step }) =>
    kind === 'channel-request' ? requests[step] : undefined,
  );

  expect(open).toEqual([outcomes[0]]);
});

it.each([
  ['the sent request while a later step is being posted', 'post', { step: 1, round: 0 }, 0],
  ['the sent request while a later step falls back to direct messages', 'direct', { step: 1, round: 0 }, 0],
  ['the new round while that is being posted', 'post', { step: 0, round: 1 }, 1],
] as const)('puts the outcome under %s', (_where, doing, later, chosen) => {
  const sent = request({ slack: { ...place, posted: { channel: 'C1', ts: '1.0' } } });
  const begun = request({ progress: { status: 'pending' }, claim: { doing, until: START } });
  const outcomes = [{ step: 0, round: 0 }, later].map((each) => ({ kind: 'channel-outcome', ...each }) as const);

  const open = selectChannelReplies(outcomes, ({ kind, step, round }) =>
    kind === 'channel-request' ? [sent, begun][step + round] : undefined,
  );

  expect(open).toEqual([outcomes[chosen]]);
});

it.each(['pending', 'sent', 'suppressed'] as const)(
  'adds no second outcome to the thread that a %s one falls back to',
  (status) => {
    const requests = [
      request({ slack: { ...place, posted: { channel: 'C1', ts: '1.0' } } }),
      request({ progress: { status: 'suppressed', reason: 'settled-while-sending' } }),
    ];
    const outcomes = [0, 1].map((round) => ({ kind: 'channel-outcome', step: 0, round }) as const);
    const stored = [undefined, notification({ ...outcomes[1], progress: { status, reason: 'not-asked-in-channel' } })];

    const open = selectChannelReplies(
      outcomes,
      ({ kind, round }) => (kind === 'channel-request' ? requests : stored)[round],
    );

    expect(open).toEqual([outcomes[1]]);
  },
);

it('reports a decision in the latest request’s thread, unless it was already reported in an earlier round', () => {
  const replies = [0, 1].map((round) => ({ kind: 'channel-outcome', topic: 'decided-1', step: 0, round }) as const);
  const openIfSentIn = (sent?: number) =>
    selectChannelReplies(replies, ({ kind, round }) =>
      kind === 'channel-request' || round === sent ? request() : undefined,
    );

  expect([openIfSentIn(), openIfSentIn(0)]).toEqual([[replies[1]], [replies[0]]]);
});

it.each([
  ['pending', 1],
  ['suppressed', 0],
])('puts an outcome whose request is %s under the request of round %i', (status, expected) => {
  const requests = [{ progress: { status: 'sent' }, slack: { posted: { ts: '1.1' } } }, { progress: { status } }];
  const reply = { kind: 'channel-outcome', step: 0, round: 1 } as const;

  expect(threadRequestOf(reply, ({ round }) => requests[round])).toBe(requests[expected]);
});

it('revives a dropped outcome once a click has revealed its request', () => {
  const outcome = notification({ kind: 'channel-outcome', progress: { status: 'pending' } });
  const dropped = withThread(outcome, request({ progress: { status: 'fallen-back', reason: 'answer-not-seen' } }));
  expect(dropped.progress.status).toBe('suppressed');

  const revealed = request({ slack: { ...place, posted: { channel: 'C1', ts: '1.0' } } });

  expect(withThread(dropped, revealed)).toMatchObject({ progress: { status: 'pending' }, slack: { thread: '1.0' } });
});

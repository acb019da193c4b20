import { expect, it } from 'vitest';
import * as approvals from '../../src/approvals/notify/keys';
import * as assignments from '../../src/assignments/notify/keys';
import { toAccountId } from '../../src/base/shared/brand';
import * as health from '../../src/features/health/keys';
import * as webhooks from '../../src/features/webhooks/keys';
import * as messaging from '../../src/messaging/core/keys';
import type { PlannedNotification } from '../../src/messaging/core/model';
import { notificationKey } from '../../src/messaging/delivery/store';

/** Sites have stored these hashes. If one changes, its message is sent twice, so fix the code and never the hash. */
type Example = readonly [use: string, hash: string, planned: PlannedNotification];

const recipient = toAccountId('ada');
const AT = Date.UTC(2026, 0, 1);
const request = messaging.requestKey({ step: 2, recipient, round: 3 });
const BOB = toAccountId('bob');
const turn = { step: 2, who: recipient, since: AT };
const overdue = approvals.turnNoticeKey('overdue', turn);
const toBob = approvals.voteTurnKey({ step: 2, recipient: BOB, lastAnswer: 7 });
const toOwner = { role: approvals.ROLES.owner, recipient, day: 20_454 };

it.each<Example>([
  ['a request', 'c16758e0b734e867b5bcd669', messaging.requestKey({ step: 2, recipient, round: 3 })],
  ['an email copy', '15f987397054377dc854da57', messaging.emailCopyKey(request)],
  ['a Slack copy', '9c43cd319a47ef0f1b6f4faf', messaging.slackCopyKey(request)],
  ['a reminder', '7d4c09bb98dee89091f0e715', messaging.reminderKey({ step: 2, recipient, number: 4 })],
  ['a channel request', '28cd4951feeb1bc94611e005', messaging.channelRequestKey({ step: 2, round: 3 })],
  ['a closing email', '4981be39f686627c141390b4', messaging.closingEmailKey(recipient, 1)],
  ['a person who was not asked', '61115930f7bb4d5d41b5849e', messaging.notAskedKey(2, recipient)],
  ['a list', '817bd247cd759ab406fbe6b4', messaging.LIST_MESSAGE],
  ['a digest', 'c855693d19c3d8a6029ebdee', messaging.endedDigestKey(recipient, AT)],
])('keeps the key for %s in messaging', (_use, hash, planned) => {
  expect(notificationKey('record', planned)).toBe(`record:${hash}`);
});

it.each<Example>([
  ['unknown values', 'abe22b871b342c0f2ed21a7d', health.unknownValuesKey(7, recipient)],
  [
    'unknown values for a contact',
    '9980f938b4d425f8fb77b2fb',
    health.toContactKey(health.unknownValuesKey(7, BOB), recipient),
  ],
])('keeps the key for %s in Health', (_use, hash, planned) => {
  expect(notificationKey('record', planned)).toBe(`record:${hash}`);
});

it.each<Example>([['an event', '9debc9ac713341486c49e4b4', webhooks.webhookEventKey('hook-1', 7)]])(
  'keeps the key for %s in webhooks',
  (_use, hash, planned) => {
    expect(notificationKey('record', planned)).toBe(`record:${hash}`);
  },
);

it.each<Example>([
  ['a reply in a channel', 'b0eccd21b3dc11bced13c759', approvals.channelReplyKey('decided', { step: 2, round: 3 })],
  ['an outcome in a channel', 'b910311a03e8b9df38df35e5', approvals.channelOutcomeKey({ step: 2, round: 3 })],
  ['the properties', 'c5308d934947ccc474e90de7', approvals.PROPERTY_WRITE],
  ['the labels', 'e1f988d39abc15c947e3927b', approvals.LABELS_WRITE],
  ['the comments of a void approval', 'e3a3dd634020e7ac0345937a', approvals.COMMENTS_WRITE],
  ['the outcome comment', '6eacf9770236f94191a4a7e4', approvals.OUTCOME_COMMENT],
  ['the outcome for a customer', 'b69888e4e4ee514d7f6d6097', approvals.CUSTOMER_OUTCOME_COMMENT],
  [
    'a comment for a customer',
    'ca095fb34ee17562be200914',
    approvals.customerCommentKey('customer-question', { step: 2, sequence: 7 }),
  ],
  ['an action', '76ddb3afff51bb975ffbf371', approvals.actionKey(1)],
  [
    'an event',
    '6029869eab6627c6eb2944f6',
    approvals.eventNoticeKey('one-rejection', { step: 2, recipient, sequence: 7 }),
  ],
  ['an edit', '18230e524618bcf0e7f95849', approvals.editNoticeKey('asked-again', recipient, 7)],
  ['an ignored address', '60129baab0491f39fdaa0a59', approvals.addressIgnoredKey(recipient)],
  ['an unchecked condition', '220edf2e7a47b674685a7e66', approvals.uncheckedConditionKey(2, recipient)],
  ['a turn without a key', '04f44f4a1d7b5a9051ddb395', approvals.turnNoticeKey('overdue', turn)],
  ['a turn with a key', 'bd402f684f55fddd31e9f3f2', approvals.turnNoticeKey('question', { ...turn, key: 7 })],
  ['a turn that came back', '8946b7c79d659954a7b35a33', approvals.firstUnusedTurnKey(overdue, [overdue])],
  [
    'a vote that can be closed',
    '72bdb0af346c0e1fe9d8a6e0',
    approvals.voteClosableKey({ step: 2, recipient, round: 1 }),
  ],
  ['a moderator’s turn', 'ae1b7e6e1fe44895e8b8cdd5', approvals.voteTurnKey({ step: 2, recipient, lastAnswer: 7 })],
  [
    'a moderator’s reminder',
    'edc4288f90d87dea56711569',
    approvals.moderatorReminderKey({ step: 2, recipient, number: 4 }),
  ],
  [
    'a moderator without access',
    '5c7e61c769f5f9ffd47d3988',
    approvals.moderatorNoAccessKey({ step: 2, recipient, lastAnswer: 7 }, BOB),
  ],
  [
    'an approver without access',
    '04ad4c504cb3dffe85c29a16',
    approvals.approverNoAccessKey({ step: 2, recipient, index: 0 }),
  ],
  ['a step without access', '8ee4827767f48a72405508ab', approvals.stepNoAccessKey(2, recipient)],
  [
    'an undelivered request',
    'a5815e8068806b7928320f40',
    approvals.notDeliveredKey(approvals.approverNoAccessKey({ step: 2, recipient, index: 0 })),
  ],
  [
    'a failed message',
    'e8099f6285eb3754e97d813d',
    approvals.failedMessageKey('moderator-not-reached', toBob, recipient),
  ],
  ['a failed action', 'fbf1bb6f2ec3f1c2ae6af90c', approvals.actionFailedKey(approvals.actionKey(1), recipient)],
  [
    'a failed retry of an action',
    '326cec1f34fe72be79466850',
    approvals.actionFailedKey(approvals.actionKey(1), recipient, AT),
  ],
  ['a refused edit', '70d2eea97546566e8b232ac4', approvals.cannotEditKey(recipient)],
  ['wrong properties', '291e4989a8b0798742af0727', approvals.wrongMarkKey(approvals.PROPERTY_WRITE, recipient)],
  ['wrong labels', 'd650a2903bc6fa1f7aed0a95', approvals.wrongMarkKey(approvals.LABELS_WRITE, recipient)],
  ['a forwarded notice', '82fb1804d454acbf3a4ec991', approvals.forwardedKey(toBob, recipient)],
  [
    'a forwarded notice with a cause',
    '9d308b129fc875d3d979ba1a',
    approvals.passedTurnKey(toBob.topic, { step: toBob.step, who: recipient, since: 5 }),
  ],
  ['a notice to a successor', 'ae1b7e6e1fe44895e8b8cdd5', approvals.passedOnKey(toBob, recipient)],
  ['a refused start', '772a68585a95a792a0aa800c', approvals.refusedStartKey('not-licensed:d:1', toOwner)],
  [
    'a refused start for the next role',
    '598483dcd8fb484b5d84f7f3',
    approvals.nextRoleKey(approvals.refusedStartKey('not-licensed:d:1', toOwner), recipient),
  ],
  ['the news for a person', 'e600e24db0ffa61a10e31ab7', approvals.newsKey(BOB)],
  ['the news for a channel', 'fed1029be9968f00a27f2b9b', approvals.CHANNEL_NEWS],
  ['the end of a run', 'd22d2991cdd8e1dd7e7ad525', approvals.runEndKey('finished:d:', recipient, AT)],
])('keeps the key for %s in approvals', (_use, hash, planned) => {
  expect(notificationKey('record', planned)).toBe(`record:${hash}`);
});

it.each<Example>([
  ['an offer', '9c53ca6b224c329d4280c25d', assignments.askKey({ kind: 'offer', round: 7, to: recipient })],
  ['another ask', '6fe96a987b26529824f6743a', assignments.askKey({ kind: 'assigned', round: 7, to: recipient })],
  ['an offer in a channel', '611cd2ef0b857b73a0539ce6', assignments.channelOfferKey({ round: 7 })],
  ['a bundle', 'e38dd565a0f3dc1a91ce3c07', assignments.bundleMessageKey({ kind: 'offer', to: recipient })],
  ['the holder’s comment', 'f772a6d0b3364e6f4116e406', assignments.holderCommentKey(7)],
  ['the property', '0eefa2c62e58dc26706b7b78', assignments.propertyWriteKey(7)],
  ['an event', 'bfbfe7e6953c27c6ebfeec07', assignments.eventNoticeKey('forbidden', recipient, 7)],
  [
    'a person who was not reached',
    'abc97664b0afcc98d5fdb104',
    assignments.notReachedKey(recipient, { recipient: BOB, reason: 'no-slack-user' }),
  ],
  ['a schedule’s notice', '09781442196ad480de72166d', assignments.scheduleNoticeKey('shift-ahead', recipient, 5)],
  ['a swap', '79dc109eb299cfdb7e235bfb', assignments.swapNoticeKey('swap-request', recipient, 5)],
  ['a summary', 'bb0d9b04d1517341fe38bc8d', assignments.poolSummaryKey(recipient, AT)],
])('keeps the key for %s in assignments', (_use, hash, planned) => {
  expect(notificationKey('record', planned)).toBe(`record:${hash}`);
});

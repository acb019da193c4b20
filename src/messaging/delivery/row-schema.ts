import * as z from 'zod/mini';
import {
  anyNumber,
  anyText,
  optionalLazy,
  optionalNumber,
  optionalText,
  optionalTrue,
} from '../../base/runtime/schema-parts';
import { toAccountId, toPersonId, toSlackTeamId, toSlackUserId } from '../../base/shared/brand';
import { readOrThrow } from '../../base/shared/parse';
import { SUBJECT_KINDS } from '../../site/subjects/core/model';
import { ROUTES } from '../core/mechanism';
import { KINDS, LIST_KINDS, LIST_TOPICS, type Notification, OPERATIONS, type PlannedNotification } from '../core/model';

/**
 * The stored shape of a notification. The type `Notification` in `../core/model.ts` explains the members. Two have
 * other names there: `approvalId` is `record`, for any type of record, and `astray` is `misdelivered`.
 */

/**
 * The stored name of the kind `request`. It must not change: row keys, and thus the buttons of sent messages, are
 * derived from it.
 */
export const STORED_REQUEST_KIND = 'approval-request';

export const reportedFailure = optionalLazy(() =>
  z.object({
    round: anyNumber,
    recipient: z.optional(z.pipe(anyText, z.transform(toPersonId))),
    reason,
    fallback: z.optional(reason),
    explanation: optionalText,
    mark: optionalText,
  }),
);

export const notificationKindSchema = z.pipe(
  z.enum([...KINDS, STORED_REQUEST_KIND]),
  z.transform((kind) => (kind === STORED_REQUEST_KIND ? 'request' : kind)),
);
export const toStoredKind = (kind: PlannedNotification['kind']) => (kind === 'request' ? STORED_REQUEST_KIND : kind);
const reason = anyText;
const posted = z.object({ channel: anyText, ts: anyText });
const posting = { team: z.pipe(anyText, z.transform(toSlackTeamId)), posted: z.optional(posted) };
const directMessage = z.object({ ...posting, user: z.pipe(anyText, z.transform(toSlackUserId)) });
const channelMessage = z.object({
  ...posting,
  channel: z.object({ id: anyText, name: anyText }),
  thread: optionalText,
});
const list = optionalLazy(() => z.object({ size: anyNumber, posted: z.optional(posted) }));
const accounts = z.array(z.pipe(anyText, z.transform(toAccountId)));
const transcript = z.object({
  text: z.array(z.union([anyText, z.object({ person: anyText })])),
  isCut: optionalTrue,
  isMention: optionalTrue,
  listed: z.optional(z.array(anyText)),
  mentioned: z.optional(accounts),
});
// Built on first use, because a form opens without reading a notification.
const data = z.lazy(() =>
  z.object({
    v: z.literal([1, 2, 3, 4]),
    kind: notificationKindSchema,
    approvalId: anyText,
    subjectKey: anyText,
    step: anyNumber,
    recipient: z.optional(z.pipe(anyText, z.transform(toPersonId))),
    round: anyNumber,
    topic: optionalText,
    isKept: optionalTrue,
    isCopy: optionalTrue,
    isOneOfMany: optionalTrue,
    isDaily: optionalTrue,
    isHandover: optionalTrue,
    route: z.optional(z.enum(ROUTES)),
    mailRefused: z.optional(reason),
    directly: z.optional(reason),
    hidden: optionalTrue,
    isAccessUnknown: optionalTrue,
    isAccessLost: optionalTrue,
    outside: optionalTrue,
    cause: z.optional(z.object({ at: anyNumber, correlation: anyText })),
    updateCause: optionalText,
    retries: optionalNumber,
    rateLimits: optionalNumber,
    asks: z.boolean(),
    progress: z.discriminatedUnion('status', [
      z.object({ status: z.literal('pending'), fallback: z.optional(reason) }),
      z.object({ status: z.enum(['sent', 'updated']) }),
      z.object({ status: z.literal('fallen-back'), reason }),
      z.object({ status: z.enum(['suppressed', 'dead']), reason, fallback: z.optional(reason) }),
    ]),
    explanation: optionalText,
    slackExplanation: optionalText,
    failure: reportedFailure,
    reported: optionalLazy(() =>
      z.object({
        at: anyNumber,
        asks: z.boolean(),
        held: z.optional(accounts),
        mark: optionalText,
        concernsNoOne: optionalTrue,
      }),
    ),
    attempts: anyNumber,
    retryAt: anyNumber,
    waitsFor: z.optional(reason),
    deferredUntil: optionalNumber,
    waitingSince: optionalNumber,
    wasInterrupted: optionalTrue,
    mayLandUntil: z.optional(z.number()),
    listTries: optionalNumber,
    goesAlone: optionalTrue,
    list,
    listedIn: optionalText,
    lines: optionalLazy(() =>
      z.object({
        kind: z.enum(LIST_KINDS),
        topic: z.optional(z.enum(LIST_TOPICS)),
        appId: anyText,
        members: z.array(z.tuple([anyText, z.boolean()])),
      }),
    ),
    slack: z.optional(z.union([directMessage, channelMessage])),
    astray: optionalTrue,
    mayHaveCopy: optionalTrue,
    former: z.optional(z.array(directMessage)),
    lost: z.optional(z.array(posted)),
    stranded: optionalLazy(() => z.object({ slack: directMessage, list, listedIn: optionalText, shown: anyNumber })),
    asking: optionalNumber,
    replaced: z.optional(z.object({ ts: anyText, by: anyText })),
    isResolved: optionalTrue,
    audience: optionalLazy(() => z.object({ members: accounts, others: accounts })),
    webhook: optionalLazy(() =>
      z.object({
        name: anyText,
        type: anyText,
        subject: z.object({ kind: z.enum(SUBJECT_KINDS), id: anyText, container: anyText }),
        data: z.record(anyText, z.unknown()),
        isDeleted: optionalTrue,
      }),
    ),
    shown: anyNumber,
    wanted: anyNumber,
    digest: optionalText,
    redraw: z.optional(z.enum(['owed', 'begun', 'after-click'])),
    redrawAt: optionalNumber,
    claim: z.optional(z.object({ doing: z.enum(OPERATIONS), until: anyNumber })),
    sent: z.optional(z.object({ ...transcript.shape, at: anyNumber, attempts: anyNumber })),
    shadow: z.optional(transcript),
    updatedAt: optionalNumber,
    revealedAt: optionalNumber,
    unanswered: optionalTrue,
    isUnconfirmedByJira: optionalTrue,
    isOwedInSlack: optionalTrue,
    mentionState: z.optional(z.string()),
    isRewordOwed: optionalTrue,
    isDismissed: optionalTrue,
    replayed: z.optional(z.object({ at: anyNumber, by: anyText })),
  }),
);
const rowSchema = z.object({ version: anyNumber, createdAt: anyNumber, data });

export function parseRow(key: string, value: unknown): Notification {
  const { version, createdAt, data: stored } = readOrThrow(rowSchema, value, `stored notification ${key}`);
  const { v: _, approvalId: record, astray: misdelivered, isKept, ...rest } = stored;
  // Only in format 1 and earlier, `isKept` has to be derived from the topic.
  return { key, version, createdAt, ...rest, record, misdelivered, isKept: isKept ?? isKeptByTopic(stored.topic) };
}

const isKeptByTopic = (topic: string | undefined) => (topic === 'vote-turn' ? true : undefined);

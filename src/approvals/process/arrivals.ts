import { type Instant, isExternal, type PersonId, type SlackTeamId } from '../../base/shared/brand';
import { MINUTE_MS } from '../../base/shared/durations';
import { range } from '../../base/shared/range';
import {
  arrivalOf,
  firstSentAt,
  isLeftToChannel,
  mentionsRecipientOf,
  slackReaderOf,
} from '../../messaging/core/arrival';
import { channelRequestKey, emailCopyKey, reminderKey, requestKey, slackCopyKey } from '../../messaging/core/keys';
import type { Notification, PlannedNotification } from '../../messaging/core/model';
import { MAX_REMINDERS, requestRoundOf } from '../../messaging/core/replaced';
import { type NotificationStore, notificationKey } from '../../messaging/delivery/store';
import { isSamePair } from '../../site/people/core/identity';
import type { SlackPair } from '../../site/people/core/model';
import { linkOpenedAt } from '../core/deadlines/opened-links';
import type { Approval, ClosedStep, Step } from '../core/model';
import { isUndecided, readersOf, roundOf } from '../core/steps/steps';
import { isLastCall } from '../notify/planning/reminder-rounds';
import type { StoredApproval } from '../store/store';

export type ArrivalDeps = {
  notifications: Pick<NotificationStore, 'loadAll'>;
  people: {
    findDeactivated: (users: readonly SlackPair[]) => Promise<readonly SlackPair[] | undefined>;
    findDisconnected: (teams: readonly SlackTeamId[]) => Promise<readonly SlackTeamId[]>;
  };
};

export async function loadSentMessages(
  { notifications, people }: ArrivalDeps,
  approval: Approval,
  index: number,
): Promise<SentMessages> {
  const step = approval.steps[index];
  if (step?.status !== 'open') return { rows: [], deactivated: [], disconnected: [] };

  const possibleMessages = [
    ...range(0, roundOf(step)).map((round) => channelRequestKey({ step: index, round })),
    ...undecidedReadersOf(step).flatMap((reader) => messagesTo(reader, index, step.reminders)),
  ];
  const rows = await notifications.loadAll(possibleMessages.map((message) => notificationKey(approval.id, message)));
  // Slack accepts a post to a deactivated user, and the lookup before a post can be a day old.
  const slackUsers = rows.flatMap((row) => slackReaderOf(row) ?? []);
  const deactivated = slackUsers.length === 0 ? [] : await people.findDeactivated(slackUsers);
  // This comes second, because that lookup may be the first call to find a token revoked.
  const disconnected = await people.findDisconnected(rows.flatMap(({ slack }) => slack?.team ?? []));
  return { rows, deactivated: deactivated ?? [], disconnected, isSlackDown: deactivated === undefined };
}

/** A step's messages, those of their readers who are now deactivated in Slack, and the workspaces that are gone. */
export type SentMessages = {
  readonly rows: readonly Notification[];
  readonly deactivated: readonly SlackPair[];
  readonly disconnected: readonly SlackTeamId[];
  readonly isSlackDown?: boolean;
};

/**
 * When this round's request first reached each undecided approver or delegate of a step. Omits those who haven't
 * received it. A deadline that approves needs this, because silence counts only if a person had time to object.
 */
export function arrivalsIn(approval: Approval, index: number, sent: SentMessages): ReadonlyMap<PersonId, Instant> {
  const rows = readableRows(sent);
  // A request also reaches a person through a channel post that mentions them, in the same round or a later one.
  const channelPosts = rows.filter(({ kind }) => kind === 'channel-request');
  const mentionsOf = (row: Notification) =>
    row.kind === 'request'
      ? channelPosts.filter((post) => post.round >= row.round && mentionsRecipientOf(post, row))
      : [];
  const arrivals = undecidedReadersOf(approval.steps[index] ?? { approvers: [] }).flatMap(({ recipient, round }) => {
    const openedAt = linkOpenedAt(approval, index, recipient);
    const countsEmail = !isExternal(recipient) || openedAt !== undefined;
    const sendTimes = rows
      .filter((row) => row.recipient === recipient && requestRoundOf(row) === round)
      .filter((row) => countsEmail || slackReaderOf(row) !== undefined)
      .flatMap((row) => [row, ...mentionsOf(row)])
      .flatMap((row) => arrivalOf(row) ?? []);
    // An opened link also proves an email that its service never confirmed.
    const times = openedAt === undefined ? sendTimes : [...sendTimes, openedAt];
    return times.length === 0 ? [] : [[recipient, Math.min(...times)] as const];
  });
  return new Map(arrivals);
}

/** When the last call had gone out to all of these people. Infinity if one is still waiting, or failed on every route. */
export function lastCallSentAt(
  { state, outbox }: StoredApproval,
  index: number,
  { rows }: SentMessages,
  people: readonly PersonId[],
): Instant {
  const awaitsRelay = outbox.some(({ event }) => event.type === 'step.reminded' && event.step === index);
  const lastCalls = rows.filter((row) => isLastCall(state.steps[index], row));
  if (awaitsRelay && lastCalls.length === 0) return Number.POSITIVE_INFINITY;
  const sendTimes = lastCalls
    .filter(({ recipient, progress }) => progress.status !== 'suppressed' && people.some((id) => id === recipient))
    // An external approver's link works without the email service, so an email that it didn't confirm is enough.
    .filter(({ recipient, unanswered }) => !(unanswered && recipient !== undefined && isExternal(recipient)))
    .map((row) => arrivalOf(row) ?? Number.POSITIVE_INFINITY);
  return Math.max(0, ...sendTimes);
}

/** A healthy request can take this long, as in a large step. If a colleague decides sooner, nothing went wrong. */
const USUAL_DELIVERY_MS = 5 * MINUTE_MS;

/** The undecided approvers whose step ended before its request had reached them or a delegate. */
export async function loadUnreached(
  { notifications }: Pick<ArrivalDeps, 'notifications'>,
  approval: Approval,
): Promise<readonly PersonId[]> {
  const load: LoadRows = async (messages) =>
    messages.length === 0
      ? []
      : notifications.loadAll(messages.map((message) => notificationKey(approval.id, message)));
  const byStep = await Promise.all(
    approval.steps.map(async (step, index) => ('closedAt' in step ? loadUnreachedInStep(load, step, index) : [])),
  );
  return byStep.flat();
}

type LoadRows = (messages: readonly PlannedNotification[]) => Promise<readonly Notification[]>;

async function loadUnreachedInStep(load: LoadRows, step: ClosedStep, index: number): Promise<readonly PersonId[]> {
  const isByDeadline = step.because === 'expiry';
  // After an outage, a request can arrive between the deadline and the run that closes the step.
  const endedAt = isByDeadline ? (step.clock?.dueAt ?? step.closedAt) : step.closedAt;
  const readers = undecidedReadersOf(step);
  const requests = await load(readers.map((reader) => requestKey({ step: index, ...reader })));
  const unsent = requests.filter((row) => firstSentAt(row, []) > endedAt && (isByDeadline || isHeldUp(row, endedAt)));
  if (unsent.length === 0) return [];

  const others = await load([
    ...range(0, roundOf(step)).map((round) => channelRequestKey({ step: index, round })),
    ...readers
      .filter(({ recipient }) => unsent.some((row) => row.recipient === recipient))
      .flatMap((reader) => messagesTo(reader, index, step.reminders ?? 0)),
  ]);
  const sinceRoundOf = ({ round }: Notification) => others.filter((row) => (requestRoundOf(row) ?? row.round) >= round);
  const unreached = unsent.filter((row) => firstSentAt(row, sinceRoundOf(row)) > endedAt).map((row) => row.recipient);
  return step.approvers
    .filter(isUndecided)
    .filter((seat) => [seat, ...seat.delegates].every(({ id }) => unreached.includes(id)))
    .map(({ id }) => id);
}

/** Whether an unsent request should have gone out by this time. */
const isHeldUp = (request: Notification, at: Instant): boolean =>
  at - request.createdAt > USUAL_DELIVERY_MS && request.waitsFor !== 'quiet-hours' && !isLeftToChannel(request);

/**
 * Slack doesn't say since when a user is deactivated, and a token can be revoked unnoticed. So none of the time in that
 * workspace counts.
 */
const readableRows = ({ rows, deactivated, disconnected }: SentMessages): readonly Notification[] =>
  rows.filter((row) => {
    const isOnlyInSlack = row.kind === 'channel-request' || slackReaderOf(row) !== undefined;
    if (isOnlyInSlack && disconnected.some((team) => team === row.slack?.team)) return false;
    const reader = slackReaderOf(row);
    return reader === undefined || !deactivated.some((user) => isSamePair(user, reader));
  });

function undecidedReadersOf({ approvers }: Pick<Step, 'approvers'>): readonly Reader[] {
  const undecided = readersOf({ approvers: approvers.filter(isUndecided) });
  return [...readersOf({ approvers })].flatMap(([recipient, round]) =>
    undecided.has(recipient) ? [{ recipient, round }] : [],
  );
}

type Reader = { readonly recipient: PersonId; readonly round: number };

/** The request, the copy sent over the other route, and the latest reminders. */
function messagesTo({ recipient, round }: Reader, step: number, reminders: number): readonly PlannedNotification[] {
  const request = requestKey({ step, recipient, round });
  const numbers = range(Math.max(1, reminders - MAX_REMINDERS + 1), reminders);
  return [
    request,
    emailCopyKey(request),
    ...(isExternal(recipient) ? [slackCopyKey(request)] : []),
    ...numbers.map((number) => reminderKey({ step, recipient, number })),
  ];
}

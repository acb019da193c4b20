import { createHash } from 'node:crypto';
import type { Log, Wait } from '../../base/ports';
import type { RetryDecision } from '../../base/runtime/judge';
import type { Instant } from '../../base/shared/brand';
import { describeError, UnavailableError } from '../../base/shared/errors';
import { inParallelUpTo } from '../../base/shared/parallel';
import { err, type Result } from '../../base/shared/result';
import { UnansweredMailError } from '../../clients/mail/mail-api';
import type { SlackMessageRef } from '../../clients/slack/client';
import { emailCopyKey } from '../core/keys';
import { LIST_PREFIX, type ListRef, MAX_SINGLE_MESSAGES, type Notification, type Transcript } from '../core/model';
import { nextAction } from '../core/next-action';
import type { Snapshot } from '../core/notifier';
import { newNotification } from '../core/obsolete';
import { markClaimed, markDelivered, markFailed } from '../core/progress';
import { toStoredAccess } from '../core/stored-access';
import { type CollectorDeps, createCollector, type ListMember, ROWS_AT_ONCE } from '../delivery/lists/collect';
import { createListRows, listKeyOf } from '../delivery/lists/list-rows';
import { awaitsList, holdForList, releaseFromList } from '../delivery/lists/rows';
import type { ReaderHours } from '../delivery/reader-hours';
import { attempt } from '../delivery/sending/attempt';
import { createOutcomeStorage } from '../delivery/sending/store-outcome';
import { notificationKey, toWrite } from '../delivery/store';
import { byUrgency } from './list-message';

type Route = 'post' | 'email';
type SentList = { readonly transcript: Transcript; readonly posted?: SlackMessageRef };

/** How to reach the list's reader now. `post` and `email` throw errors that `judge` understands. */
export type ListReader = {
  readonly hours: ReaderHours;
  /** Returns the row with the reader's current route and Slack user. */
  address(row: Notification): Notification;
  /** `record` is the record ID for the row of the list itself. */
  post(members: readonly ListMember[], record: string): Promise<SentList>;
  /** The email service sends only one email for each `key`. */
  email(members: readonly ListMember[], key: string): Promise<SentList>;
};

type StoredMember = {
  /** The email copy, for a reader who gets both Slack and email. */
  readonly copies: readonly ListMember[];
  /** The row, if ordinary delivery has to look at it again. */
  readonly toSync?: Notification;
};

type Failure = Exclude<RetryDecision, { type: 'again' }> & { readonly error?: unknown };
/** `toEmail` has the rows that now need an email: copies, or the fallback of an unconfirmed post. */
type RouteResult = { readonly toEmail: readonly ListMember[]; readonly againAt?: Instant };

/** Sends a reader's waiting rows as one list. Each row is claimed and gets its outcome, as if it had gone alone. */
export function createListDelivery(deps: CollectorDeps & { log: Log; wait: Wait }, list: ListRef, reader: ListReader) {
  const { clock, log } = deps;
  const { collect, changeWaiting, sendSingly, queueDelivery, waitForService } = createCollector(deps);
  const storeOutcome = createOutcomeStorage(deps);
  const listRows = createListRows(deps);

  /** `oldest` is when the oldest waiting row was created. Returns when to continue, if rows are left. */
  async function deliver(oldest: Instant): Promise<Instant | undefined> {
    const { members: found, hasMore } = await collect(list, { oldest, reader: reader.hours });
    const members = found.toSorted((one, other) => byUrgency(one.entry, other.entry));
    const membersOn = (route: Route | undefined) => members.filter(({ row }) => routeOf(row) === route);

    const unlistable = membersOn(undefined);
    await sendSingly(unlistable.map(({ row }) => row));
    const posted = await sendBy('post', membersOn('post'));
    const emailed = await sendBy('email', [...membersOn('email'), ...posted.toEmail]);
    return posted.againAt ?? emailed.againAt ?? (hasMore ? clock.now() : undefined);
  }

  /** How the row would be sent if it were due now. Undefined if it needs neither a post nor an email. */
  function routeOf(row: Notification): Route | undefined {
    const next = nextAction({ ...reader.address(row), retryAt: 0 }, clock.now());
    return next.type === 'act' && (next.doing === 'post' || next.doing === 'email') ? next.doing : undefined;
  }

  async function sendBy(route: Route, members: readonly ListMember[]): Promise<RouteResult> {
    if (countLines(members) <= MAX_SINGLE_MESSAGES) {
      await sendSingly(members.map(({ row }) => row));
      return { toEmail: [] };
    }
    const record = `${LIST_PREFIX}${hashOf([clock.now(), ...members.map(({ row }) => row.key)])}`;
    const listedIn = route === 'post' ? listKeyOf(record) : undefined;
    const claimed = (await inParallelUpTo(ROWS_AT_ONCE, members, (member) => claim(member, route, listedIn))).flat();
    // If too few rows could be claimed, as when some became obsolete, giving up releases them to go singly.
    if (countLines(claimed) <= MAX_SINGLE_MESSAGES)
      return storeFailure(claimed, { type: 'give-up', reason: 'too-few' });

    const sent = await trySending(route, claimed, record);
    if (!sent.ok) return storeFailure(claimed, sent.error);
    const { posted } = sent.value;
    // If this fails, the rows must still be stored as sent. The first click then finds the list.
    if (listedIn && posted) await listRows.markPosted(listedIn, posted).catch(warnAbout(listedIn));
    const size = countLines(claimed);
    const stored = await inParallelUpTo(ROWS_AT_ONCE, claimed, (member) => storeSent(member, sent.value, size));
    await queueDelivery(stored.flatMap(({ toSync }) => toSync ?? []));
    return { toEmail: stored.flatMap(({ copies }) => copies) };
  }

  const warnAbout = (notification: string) => (error: unknown) =>
    log.warn('list-failed', { notification, ...describeError(error) });

  /** A row whose claim fails keeps waiting. Throwing would leave the other claims looking like an unconfirmed post. */
  async function claim(member: ListMember, route: Route, listedIn?: string): Promise<readonly ListMember[]> {
    const claimIfOnRoute = (latest: Notification): Notification | undefined => {
      if (routeOf(latest) !== route) return undefined;
      return markClaimed({ ...reader.address(latest), listedIn: listedIn ?? latest.listedIn }, route, clock.now());
    };
    const row = await changeWaiting(member.row, claimIfOnRoute).catch(warnAbout(member.row.key));
    return row ? [{ ...member, row }] : [];
  }

  async function trySending(
    route: Route,
    members: readonly ListMember[],
    record: string,
  ): Promise<Result<SentList, Failure>> {
    const rows = members.map(({ row }) => row);
    const key = `list-${hashOf(rows.map(({ key }) => key))}`;
    const createdAt = Math.min(...rows.map((row) => row.createdAt));
    // What causes one reader's list often causes many others.
    const message = { key, createdAt, claim: rows[0]?.claim, rateLimits: 'not-counted', isBulk: true } as const;
    let mayHaveArrived = false;

    for (let attempts = 1; ; attempts += 1) {
      const result = await attempt(clock, { ...message, attempts }, () =>
        route === 'post' ? reader.post(members, record) : reader.email(members, key),
      );
      if (result.ok) return result;
      const { error, verdict } = result.error;
      log.warn('list-failed', { account: list.reader, doing: route, attempts, verdict, ...describeError(error) });
      // An unconfirmed email is retried only here, under the same key. A later list can have other rows and thus
      // another key, so the email service wouldn't recognize it as a repeat.
      mayHaveArrived ||= error instanceof UnansweredMailError;
      if (verdict.type !== 'again') return err(mayHaveArrived ? { type: 'unknown' } : { ...verdict, error });
    }
  }

  async function storeSent(member: ListMember, sent: SentList, size: number): Promise<StoredMember> {
    const { row, snapshot } = member;
    const at = clock.now();
    // A reader who chose both gets an email copy of the post, unless the row was emailed or in another list before.
    const wasSentBefore = row.isOwedInSlack || row.sent !== undefined;
    const needsEmailCopy = sent.posted !== undefined && row.route === 'both' && !wasSentBefore;
    const copies = needsEmailCopy ? [waitingCopyOf(member, at)] : [];
    log.info('message-sent', { notification: row.key, doing: row.claim?.doing, cause: row.cause?.correlation });

    const stored = await storeOutcome({ row, snapshot, along: copies.map(toWrite) }, (latest) => ({
      ...markDelivered(latest, { shown: snapshot.sequence, asks: latest.asks }),
      ...toStoredAccess(member.readerAccess),
      // After an email, the row keeps its line in a workspace that is gone.
      list: { size, posted: sent.posted ?? latest.stranded?.list?.posted },
      // An emailed request keeps the email's time, because that is when its reader was reached.
      sent: latest.isOwedInSlack ? latest.sent : { ...sent.transcript, at, attempts: 1 },
    }));
    const needsSync = stored !== undefined && sent.posted !== undefined && mayBeOutOfDate(stored, snapshot);
    return { copies: copies.map((copy) => ({ ...member, row: copy })), toSync: needsSync ? stored : undefined };
  }

  async function storeFailure(members: readonly ListMember[], failure: Failure): Promise<RouteResult> {
    const stored = await inParallelUpTo(ROWS_AT_ONCE, members, async (member) => {
      const row = await storeOutcome(member, (latest) => afterFailure(latest, failure, clock.now()));
      return row === undefined ? [] : [{ ...member, row }];
    });
    const { error } = failure;
    if (error instanceof UnavailableError) {
      await waitForService(stored.flat().map((member) => ({ ...member, outage: error })));
      return { toEmail: [] };
    }
    const isStillWaiting = ({ row }: ListMember): boolean => awaitsList(row, clock.now());

    const released = stored.flat().filter((member) => !isStillWaiting(member));
    await queueDelivery(released.map(({ row }) => row));
    if (failure.type === 'later') return { toEmail: [], againAt: failure.dueAt };
    return { toEmail: stored.flat().filter(isStillWaiting) };
  }

  return deliver;
}

/** Whether the record changed during the post, or the row is a notice about a state that may have ended. */
const mayBeOutOfDate = (row: Notification, snapshot: Snapshot): boolean =>
  row.shown < row.wanted || snapshot.endCheckOf?.(row) !== undefined;

const hashOf = (parts: readonly (string | number)[]): string =>
  createHash('sha256').update(parts.join()).digest('hex').slice(0, 24);

/** A reader can be asked in two steps of one record, which the list names once. */
const countLines = (members: readonly ListMember[]): number => new Set(members.map(({ row }) => row.record)).size;

function waitingCopyOf({ row, snapshot }: ListMember, at: Instant): Notification {
  const copy = emailCopyKey(row);
  const key = notificationKey(row.record, copy);
  return holdForList(newNotification(copy, { key, snapshot: { ...snapshot, cause: row.cause }, at }), at);
}

/** A list that may have arrived is never repeated by the same route. The rows of a refused one go singly. */
function afterFailure(row: Notification, failure: Failure, at: Instant): Notification {
  const unclaimed = { ...row, claim: undefined, attempts: 0, listedIn: undefined };
  switch (failure.type) {
    case 'give-up':
      return releaseFromList(unclaimed, at);
    case 'later':
      // Both wait for the next list, but only a real failure uses up one of the row's tries.
      return failure.failed ? holdForList(unclaimed, at) : { ...unclaimed, waitsFor: 'list' };
    case 'unknown': {
      const failed = markFailed(row, failure, at);
      const fallsBackToEmail = row.claim?.doing === 'post' && failed.progress.status === 'pending';
      return fallsBackToEmail ? holdForList(failed, at) : failed;
    }
  }
}

import { createHash } from 'node:crypto';
import { isAskedToWait, type RetryDecision } from '../../base/ledger/judge';
import type { Log, Wait } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { err, type Result } from '../../base/shared/result';
import { UnansweredMailError } from '../../clients/mail/mail-api';
import type { SlackMessageRef } from '../../clients/slack/client';
import { emailCopyKey } from '../core/keys';
import { LIST_PREFIX, type ListRef, MAX_SINGLE_MESSAGES, type Notification, type Transcript } from '../core/model';
import { nextAction } from '../core/next-action';
import { newNotification } from '../core/obsolete';
import { markClaimed, markDelivered, markFailed } from '../core/progress';
import { toStoredAccess } from '../core/stored-access';
import { type CollectorDeps, createCollector, type ListMember, ROWS_AT_ONCE } from '../delivery/lists/collect';
import { createListRows, listKeyOf } from '../delivery/lists/list-rows';
import { awaitsList, holdForList, releaseFromList } from '../delivery/lists/rows';
import { attempt } from '../delivery/sending/attempt';
import { createOutcomeStorage } from '../delivery/sending/store-outcome';
import { notificationKey, toWrite } from '../delivery/store';
import { byUrgency } from './list-message';

type Route = 'post' | 'email';
type SentList = { readonly transcript: Transcript; readonly posted?: SlackMessageRef };

/** How to reach the list's reader now. `post` and `email` throw errors that `judge` understands. */
export type ListReader = {
  readonly quietUntil: Instant | undefined;
  address(row: Notification): Notification;
  /** `record` is the list's own. */
  post(members: readonly ListMember[], record: string): Promise<SentList>;
  /** The email service sends only one email for each `key`. */
  email(members: readonly ListMember[], key: string): Promise<SentList>;
};

/**
 * `copies` has the email copy for a reader who gets both. `toSync` is the row if it has changed during the post, or is
 * a notice whose end delivery has to watch for.
 */
type StoredMember = { readonly copies: readonly ListMember[]; readonly toSync?: Notification };

type Failure = Exclude<RetryDecision, { type: 'again' }>;
/** `toEmail` has the rows that now need an email: copies, or the fallback of an unconfirmed post. */
type RouteResult = { readonly toEmail: readonly ListMember[]; readonly againAt?: Instant };

/** Sends a reader's waiting rows as one list. Each row is claimed and gets its outcome, as if it had gone alone. */
export function createListDelivery(deps: CollectorDeps & { log: Log; wait: Wait }, list: ListRef, reader: ListReader) {
  const { clock, log } = deps;
  const { collect, changeWaiting, sendSingly, queueDelivery } = createCollector(deps);
  const storeOutcome = createOutcomeStorage(deps);
  const listRows = createListRows(deps);

  /** Returns when to continue, if rows are left. */
  async function deliver(oldest: Instant): Promise<Instant | undefined> {
    const { members: found, hasMore } = await collect(list, { oldest, quietUntil: reader.quietUntil });
    const members = found.toSorted((one, other) => byUrgency(one.entry, other.entry));
    const by = (route: Route | undefined) => members.filter(({ row }) => routeOf(row) === route);

    await sendSingly(by(undefined).map(({ row }) => row));
    const posted = await sendBy('post', by('post'));
    const emailed = await sendBy('email', [...by('email'), ...posted.toEmail]);
    return posted.againAt ?? emailed.againAt ?? (hasMore ? clock.now() : undefined);
  }

  function routeOf(row: Notification): Route | undefined {
    const next = nextAction({ ...reader.address(row), retryAt: 0 }, clock.now());
    return next.type === 'act' && (next.doing === 'post' || next.doing === 'email') ? next.doing : undefined;
  }

  async function sendBy(route: Route, members: readonly ListMember[]): Promise<RouteResult> {
    if (sizeOf(members) <= MAX_SINGLE_MESSAGES) {
      await sendSingly(members.map(({ row }) => row));
      return { toEmail: [] };
    }
    const record = `${LIST_PREFIX}${hashOf([clock.now(), ...members.map(({ row }) => row.key)])}`;
    const listedIn = route === 'post' ? listKeyOf(record) : undefined;
    const claimed = (await inParallel(ROWS_AT_ONCE, members, (each) => claim(each, route, listedIn))).flat();
    // Some rows became obsolete in the meantime.
    if (sizeOf(claimed) <= MAX_SINGLE_MESSAGES) return storeFailure(claimed, { type: 'give-up', reason: 'too-few' });

    const sent = await trySending(route, claimed, record);
    if (!sent.ok) return storeFailure(claimed, sent.error);
    const { posted } = sent.value;
    // If this fails, the rows must still be stored as sent. The first click then finds the list.
    if (listedIn && posted) await listRows.markPosted(listedIn, posted).catch(warnAbout(listedIn));
    const size = sizeOf(claimed);
    const stored = await inParallel(ROWS_AT_ONCE, claimed, (each) => storeSent(each, sent.value, size));
    await queueDelivery(stored.flatMap(({ toSync }) => toSync ?? []));
    return { toEmail: stored.flatMap(({ copies }) => copies) };
  }

  const warnAbout = (notification: string) => (error: unknown) =>
    log.warn('list-failed', { notification, ...describeError(error) });

  /** A row whose claim fails keeps waiting. Throwing would leave the other claims looking like an unconfirmed post. */
  async function claim(member: ListMember, route: Route, listedIn?: string): Promise<readonly ListMember[]> {
    const row = await changeWaiting(member.row, (present) =>
      routeOf(present) === route
        ? markClaimed({ ...reader.address(present), listedIn: listedIn ?? present.listedIn }, route, clock.now())
        : undefined,
    ).catch(warnAbout(member.row.key));
    return row ? [{ ...member, row }] : [];
  }

  async function trySending(
    route: Route,
    members: readonly ListMember[],
    record: string,
  ): Promise<Result<SentList, Failure>> {
    const rows = members.map(({ row }) => row);
    const key = `list-${hashOf(rows.map(({ key }) => key))}`;
    const message = { key, createdAt: clock.now(), claim: rows[0]?.claim, rateLimits: 'not-counted' } as const;
    let mayHaveArrived = false;

    for (let attempts = 1; ; attempts += 1) {
      const tried = await attempt(clock, { ...message, attempts }, () =>
        reader[route](members, route === 'post' ? record : key),
      );
      if (tried.ok) return tried;
      const { error, verdict } = tried.error;
      log.warn('list-failed', { account: list.reader, doing: route, attempts, verdict, ...describeError(error) });
      // A later list can have other rows, so the email service wouldn't recognize it as a repeat.
      mayHaveArrived ||= error instanceof UnansweredMailError;
      if (verdict.type !== 'again') return err(mayHaveArrived ? { type: 'unknown' } : verdict);
    }
  }

  async function storeSent(member: ListMember, sent: SentList, size: number): Promise<StoredMember> {
    const { row, snapshot } = member;
    const at = clock.now();
    // A row that was in another list before already has its copy.
    const copies =
      sent.posted && row.route === 'both' && !row.isOwedInSlack && !row.sent ? [waitingCopyOf(member, at)] : [];
    log.info('message-sent', { notification: row.key, doing: row.claim?.doing, cause: row.cause?.correlation });

    const stored = await storeOutcome({ row, snapshot, along: copies.map(toWrite) }, (present) => ({
      ...markDelivered(present, { shown: snapshot.sequence, asks: present.asks }),
      ...toStoredAccess('yes'),
      list: { size, posted: sent.posted },
      // An emailed request keeps the email's time, because that is when its reader was reached.
      sent: present.isOwedInSlack ? present.sent : { ...sent.transcript, at, attempts: 1 },
    }));
    const needsLook = stored && sent.posted && (stored.shown < stored.wanted || snapshot.endCheckOf?.(stored));
    return { copies: copies.map((copy) => ({ ...member, row: copy })), toSync: needsLook ? stored : undefined };
  }

  async function storeFailure(members: readonly ListMember[], failure: Failure): Promise<RouteResult> {
    const stored = await inParallel(ROWS_AT_ONCE, members, async (member) => {
      const row = await storeOutcome(member, (present) => afterFailure(present, failure, clock.now()));
      return row === undefined ? [] : [{ ...member, row }];
    });
    const waits = ({ row }: ListMember): boolean => awaitsList(row, clock.now());

    await queueDelivery(stored.flat().flatMap((each) => (waits(each) ? [] : [each.row])));
    return failure.type === 'later'
      ? { toEmail: [], againAt: failure.dueAt }
      : { toEmail: stored.flat().filter(waits) };
  }

  return deliver;
}

const hashOf = (parts: readonly (string | number)[]): string =>
  createHash('sha256').update(parts.join()).digest('hex').slice(0, 24);

/** A reader can be asked in two steps of one record, which the list names once. */
const sizeOf = (members: readonly ListMember[]): number => new Set(members.map(({ row }) => row.record)).size;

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
      return isAskedToWait(failure) ? { ...unclaimed, waitsFor: 'list' } : holdForList(unclaimed, at);
    case 'unknown': {
      const failed = markFailed(row, failure, at);
      return row.claim?.doing === 'post' && failed.progress.status === 'pending' ? holdForList(failed, at) : failed;
    }
  }
}

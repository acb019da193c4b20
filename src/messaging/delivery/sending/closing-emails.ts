import type { Store } from '../../../base/ports';
import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import type { MailApi } from '../../../clients/mail/mail-api';
import { closingEmailKey, emailCopyKey } from '../../core/keys';
import { NO_EMAIL_COPY, type Notification, type PlannedNotification } from '../../core/model';
import { NOT_SEEN, startsWithEmail } from '../../core/next-action';
import type { Snapshot } from '../../core/notifier';
import { readsFromOutside } from '../../core/stored-access';
import { type NotificationStore, notificationKey } from '../store';
import { needsCopy } from './email-copies';

type Deps = { store: Pick<Store, 'getMany'>; notifications: NotificationStore; mail: Pick<MailApi, 'isConfigured'> };

/** When each person's latest emailed request was created. */
type RequestTimes = ReadonlyMap<PersonId, Instant>;

/**
 * The closing emails still to be sent. Unlike Slack messages, emails can't be updated, so a person who was asked by
 * email gets one more when they no longer need to act. It covers all their requests so far.
 */
export async function planClosingEmails(
  deps: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
): Promise<readonly PlannedNotification[]> {
  const askedAt = new Map<PersonId, Instant>();
  for (const row of delivered) {
    if (row?.recipient === undefined || row.kind !== 'request' || !mayNeedClosingEmail(row, snapshot)) continue;
    if (needsMailService(row, row.recipient, snapshot) && !(await deps.mail.isConfigured())) continue;
    if (await checkWasOnlyInSlack(deps, row)) continue;
    askedAt.set(row.recipient, Math.max(row.createdAt, askedAt.get(row.recipient) ?? 0));
  }
  return [
    ...(await planMissingEmails(deps, snapshot.record, askedAt)),
    ...(await planForNotices(deps, snapshot, delivered)),
  ];
}

/** Whether delivering this request may lead to a closing email. */
export const mayNeedClosingEmail = (request: Notification, { isOverFor }: Snapshot): boolean =>
  request.recipient !== undefined && isEmailed(request) && isOverFor?.(request.recipient, request) === true;

/** Whether the reader of these requests is about to get a closing email, or has one that dates from `since` or later. */
export async function checkGetsClosingEmail(
  deps: Deps,
  snapshot: Snapshot,
  { reader, requests, since }: { reader: PersonId; requests: readonly Notification[]; since: Instant },
): Promise<boolean> {
  if (!requests.some(isEmailed)) return false;
  if ((await planClosingEmails(deps, snapshot, requests)).length > 0) return true;
  for (let emailNumber = 0; ; emailNumber += 1) {
    const closing = await deps.notifications.load(
      notificationKey(snapshot.record, closingEmailKey(reader, emailNumber)),
    );
    if (closing === undefined) return false;
    if (closing.createdAt >= since && closing.progress.status !== 'suppressed') return true;
  }
}

/**
 * Whether this person can be emailed only through an email service. Without one, it got no email to close: a request
 * about a page was a mention in a comment, which the outcome replaces, and Jira doesn't email outsiders.
 */
const needsMailService = (row: Notification, recipient: PersonId, { subject }: Snapshot): boolean =>
  isExternal(recipient) || subject?.kind === 'page' || row.outside === true;

/** Whether a reader from outside got the request in Slack, and its email copy is known not to have gone out. */
async function checkWasOnlyInSlack({ notifications }: Deps, request: Notification): Promise<boolean> {
  if (!readsFromOutside(request) || !needsCopy(request)) return false;
  const copy = await notifications.load(notificationKey(request.record, emailCopyKey(request)));
  if (copy === undefined || copy.unanswered) return false;
  const { progress } = copy;
  if (progress.status === 'dead') return progress.reason !== NOT_SEEN;
  return progress.status === 'suppressed' && progress.reason === NO_EMAIL_COPY;
}

/** A notice that asks for something stands alone, so each one gets its own closing email. */
async function planForNotices(
  { store, notifications }: Deps,
  snapshot: Snapshot,
  delivered: readonly (Notification | undefined)[],
): Promise<readonly PlannedNotification[]> {
  const planned = delivered.flatMap((row) => (row && isEmailed(row) ? (snapshot.closingEmailFor?.(row) ?? []) : []));
  if (planned.length === 0) return [];
  const existing = notifications.existing(
    snapshot.record,
    await store.getMany(notifications.refsTo(snapshot.record, planned)),
  );
  return planned.filter((email) => existing(email) === undefined);
}

/** Whether the reader gets this by email: after Slack failed, as the first route, or as a copy of the Slack message. */
function isEmailed(row: Notification): boolean {
  const { status } = row.progress;
  return status === 'fallen-back' || (status === 'sent' && startsWithEmail(row)) || needsCopy(row);
}

/**
 * A person's closing emails are numbered, so that concurrent invocations plan the same row. If number 0 exists, but was
 * called off or is older than the person's latest request, this tries number 1, and so on.
 */
async function planMissingEmails(
  deps: Deps,
  record: string,
  askedAt: RequestTimes,
  emailNumber = 0,
): Promise<readonly PlannedNotification[]> {
  if (askedAt.size === 0) return [];
  const { store, notifications } = deps;
  const closingTo = (recipient: PersonId) => closingEmailKey(recipient, emailNumber);
  const planned = [...askedAt.keys()].map(closingTo);
  const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, planned)));
  const needNextNumber = [...askedAt].filter(([person, at]) => {
    const closing = existing(closingTo(person));
    return closing !== undefined && (closing.createdAt < at || wasCalledOff(closing));
  });
  return [
    ...planned.filter((email) => existing(email) === undefined),
    ...(await planMissingEmails(deps, record, new Map(needNextNumber), emailNumber + 1)),
  ];
}

/** The person was needed again before the email went out. */
const wasCalledOff = ({ progress }: Notification): boolean =>
  progress.status === 'suppressed' && progress.reason === 'settled-before-sent';

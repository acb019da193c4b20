import type { Store } from '../../../base/ports';
import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import type { MailApi } from '../../../clients/mail/mail-api';
import { closingEmailKey } from '../../core/keys';
import type { Notification, PlannedNotification } from '../../core/model';
import { startsWithEmail } from '../../core/next-action';
import type { Snapshot } from '../../core/notifier';
import type { NotificationStore } from '../store';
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
    if (row?.recipient === undefined || row.kind !== 'request' || !isEmailed(row)) continue;
    if (!snapshot.isOverFor?.(row.recipient, row)) continue;
    // Without an email service, the request was a mention in a comment on the page, which the outcome replaces.
    // An outsider got no email then either.
    const needsService = snapshot.subject?.kind === 'page' || row.outside;
    if (needsService && !isExternal(row.recipient) && !(await deps.mail.isConfigured())) continue;
    askedAt.set(row.recipient, Math.max(row.createdAt, askedAt.get(row.recipient) ?? 0));
  }
  return [
    ...(await planMissingEmails(deps, snapshot.record, askedAt, 0)),
    ...(await planForNotices(deps, snapshot, delivered)),
  ];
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
  return planned.filter((each) => existing(each) === undefined);
}

function isEmailed(row: Notification): boolean {
  const { status } = row.progress;
  return status === 'fallen-back' || (status === 'sent' && startsWithEmail(row)) || needsCopy(row);
}

/** A person's closing emails are numbered, so that concurrent invocations plan the same row. */
async function planMissingEmails(
  deps: Deps,
  record: string,
  askedAt: RequestTimes,
  number: number,
): Promise<readonly PlannedNotification[]> {
  if (askedAt.size === 0) return [];
  const { store, notifications } = deps;
  const closingTo = (recipient: PersonId) => closingEmailKey(recipient, number);
  const planned = [...askedAt.keys()].map(closingTo);
  const existing = notifications.existing(record, await store.getMany(notifications.refsTo(record, planned)));
  const askedSince = [...askedAt].filter(([person, at]) => {
    const closing = existing(closingTo(person));
    return closing !== undefined && (closing.createdAt < at || wasCalledOff(closing));
  });
  return [
    ...planned.filter((each) => existing(each) === undefined),
    ...(await planMissingEmails(deps, record, new Map(askedSince), number + 1)),
  ];
}

/** The person was needed again before the email went out. */
const wasCalledOff = ({ progress }: Notification): boolean =>
  progress.status === 'suppressed' && progress.reason === 'settled-before-sent';

import { APP_NAME } from '../../base/app-names';
import type { AccountId, Instant } from '../../base/shared/brand';
import { DEACTIVATED, type Digest, type DigestOutcome } from '../core/digest/digest';
import { endedDigestKey } from '../core/keys';
import type { DeliveryProgress, Notification, Reason } from '../core/model';
import { DIGEST_RECORD } from '../core/model';
import { NOT_SEEN } from '../core/next-action';
import type { Preferences } from '../core/quiet';
import { hasWaitedInVain } from '../core/waiting';
import type { DescribedRow, NotificationDetails } from '../delivery/describe';
import { createReasonText } from '../delivery/failures/words';
import { plainText } from '../delivery/history/plain-text';
import { toTranscript } from '../delivery/history/transcript';
import { notificationKey } from '../delivery/store';
import { mailOpening } from '../templates/mail';
import { renderSlackMessage } from '../templates/slack';
import { renderOpening } from './catalog';
import type { DigestContent } from './content';
import { planText } from './words';

/** A digest's state around one write. `sent` is its content, if it was delivered. */
type Transition = { readonly before: Digest | undefined; readonly after: Digest; readonly sent?: DigestContent };

export const digestKey = (recipient: AccountId, at: Instant): string =>
  notificationKey(DIGEST_RECORD, endedDigestKey(recipient, at));

/**
 * The history row for a digest that has just ended, if any. The row is written once and is never delivered or retried.
 */
export function toDigestRow(
  recipient: AccountId,
  { before, after: { last }, sent }: Transition,
): Notification | undefined {
  const hasNewOutcome = last !== undefined && last.at > (before?.last?.at ?? 0);
  if (!hasNewOutcome) return undefined;
  const { at, status, mail } = last;
  const run = before?.status === 'planned' ? before.run : undefined;
  const attempts = run?.attempts ?? 1;
  return {
    ...endedDigestKey(recipient, at),
    key: digestKey(recipient, at),
    version: 1,
    record: DIGEST_RECORD,
    subjectKey: '',
    asks: false,
    createdAt: at,
    route: run?.route,
    mailRefused: status === 'sent' ? mail : undefined,
    progress: progressOf(last),
    attempts: 0,
    retryAt: 0,
    shown: 0,
    wanted: 0,
    sent: sent && { ...toTranscript(openingOf(sent, last), []), at, attempts, listed: [], isCut: true },
  };
}

/**
 * `reason` says why Slack failed, and `mail` why email did. An email without a `reason` was the reader's choice, so
 * History shows it as sent, and not as a fallback.
 */
function progressOf({ status, reason, mail = NOT_SEEN }: DigestOutcome): DeliveryProgress {
  switch (status) {
    case 'sent':
    case 'fallen-back':
      return reason === undefined ? { status: 'sent' } : { status: 'fallen-back', reason };
    case 'nothing-to-tell':
      return { status: 'suppressed', reason: status };
    case 'not-seen':
    case 'not-sent':
      if (reason !== undefined && hasWaitedInVain(reason)) return { status: 'dead', reason };
      return reason === DEACTIVATED
        ? { status: 'suppressed', reason }
        : { status: 'dead', reason: toRowReason(mail), fallback: reason };
  }
}

/** In a row, `no-mail-api` says that the reader has no account. */
const toRowReason = (mail: Reason): Reason => (mail === 'no-mail-api' ? 'needs-mail-api' : mail);

/**
 * The digest's opening text. The list is left out, because an admin may not be allowed to see its work items and pages.
 */
function openingOf(content: DigestContent, { status }: DigestOutcome): string {
  if (status === 'sent') return plainText(renderOpening(content, renderSlackMessage).blocks, String);
  return renderOpening(content, mailOpening);
}

export const describeDigestRows = (rows: readonly DescribedRow[]): ReadonlyMap<string, NotificationDetails> =>
  new Map(
    rows.flatMap(({ key, kind }) =>
      kind === 'digest' ? [[key, { subject: 'Daily digest', label: 'Open approvals and work' }]] : [],
    ),
  );

const reasonText = createReasonText(() => undefined);

/** Explains to an admin why a day has no digest in the history. */
export function digestNote({ digest, timeZone }: Partial<Preferences> = {}): string {
  switch (digest?.status) {
    case undefined:
    case 'off':
      return `This person’s digest is off. They can turn it on in My settings, or in ${APP_NAME}’s Home tab in Slack.`;
    case 'suspended':
      return 'The digest is paused, because Baton couldn’t reach this person. It resumes when they save it again.';
    case 'planned': {
      const plan = `This person chose: ${planText(digest.plan)} (${timeZone}).`;
      if (digest.run?.waitsFor) return `${plan} A digest is waiting. ${reasonText(digest.run.waitsFor)}`;
      return digest.run === undefined
        ? plan
        : `${plan} A digest is waiting for another attempt, or for their quiet hours to end.`;
    }
  }
}

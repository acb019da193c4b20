import { handleOf, OUTSIDERS } from '../cast';
import { type Mechanism, mechanismOf } from '../mechanism-log';
import type { StoredEntry, StoredRow } from '../records';
import { brokenOf, LAG_MS } from '../routing/evidence';
import { HIDDEN } from '../slack-message';
import { CLOSING } from './closing';
import { type Evidence, isMailed, postsOf } from './evidence';

/**
 * Checks that people are notified in Slack, by email or both, according to the personal and site settings in effect
 * while the notification was pending.
 */
export const mechanismPromises = (evidence: Evidence): string[] =>
  evidence.records.rows.flatMap((row) => {
    const handle = row.recipient && handleOf(row.recipient);
    if (handle === undefined || OUTSIDERS.includes(handle) || row.isCopy) return [];
    // A closing email follows the route of its request, whatever the person has chosen since.
    if (row.topic === CLOSING) return [];
    return routePromises(row, handle, evidence).map((text) => `mechanism: ${row.key} to ${handle} ${text}`);
  });

function routePromises(row: StoredRow, handle: string, evidence: Evidence): string[] {
  const { day, records, cases } = evidence;
  const choices = day.mechanisms.between(row.createdAt - LAG_MS, row.sent?.at ?? day.stage.now());
  const chose = (mechanism: Mechanism): boolean => choices.some((each) => mechanismOf(handle, each) === mechanism);
  const copy = records.rows.find((each) => each.isCopy && matterOf(each) === matterOf(row));
  const isSent = row.status === 'sent' || row.status === 'updated';
  const isPosted = postsOf(row) > 0;
  const mayUseSlack =
    row.mailRefused !== undefined && choices.some(({ allowed }) => allowed.some((each) => each !== 'email'));
  // The copy of a list is left to the rows of its lines.
  const isOwnPost = isSent && isPosted && row.kind !== 'list';
  const needsEmailCopy =
    isOwnPost && !wasOnlyShownHidden(row, evidence) && !row.unanswered && !mayUseSlack && !isSoonObsolete(row, cases);
  return brokenOf({
    'is an email, unasked': isSent && isMailed(row) && !chose('email') && !chose('both'),
    'is in Slack, unasked': isPosted && !chose('slack') && !chose('both') && !mayUseSlack,
    'has a copy, unasked': copy !== undefined && !chose('both'),
    'has no copy by email':
      needsEmailCopy && copy === undefined && !chose('slack') && !chose('email') && !isResolved(row, evidence),
    'was emailed twice': copy !== undefined && isMailed(copy) && isMailed(row) && row.lost.length === 0,
  });
}

/** Every text that the row's message has had in Slack. */
const textsOf = ({ slack }: StoredRow, { messages, work }: Evidence): readonly string[] =>
  [...messages, ...work.messages]
    .filter(({ channel, ts }) => channel === slack?.posted?.channel && ts === slack.posted.ts)
    .flatMap(({ versions }) => versions().map(({ text }) => text));

/** A message that hides its subject has no copy. If it names the subject only as deleted or archived, nothing is left to email. */
function wasOnlyShownHidden(row: StoredRow, evidence: Evidence): boolean {
  const beforeRemoval = textsOf(row, evidence).filter((text) => !/^(Deleted|Archived): /.test(text));
  return row.hidden || (beforeRemoval.length > 0 && beforeRemoval.every((text) => HIDDEN.test(text)));
}

/** If a fault has delayed a notice's email until its cause has ended, that email would be untrue. */
const isResolved = (row: StoredRow, evidence: Evidence): boolean =>
  textsOf(row, evidence).some((text) => /(No action needed|Page restored|Sent for approval):/.test(text));

/** The longest pause before a failed task runs again. */
const RETRY_MS = 5 * 60_000;

/**
 * No email about an approver who wasn't reached is sent once the step has closed or they have left it, which can happen
 * before the email's second attempt. Nor is one about a subject that Baton can open again by then.
 */
function isSoonObsolete({ approvalId, topic, step, sent }: StoredRow, cases: Evidence['cases']): boolean {
  if (sent === undefined) return false;
  const entries = cases.find(({ kept }) => kept.key === approvalId)?.entries ?? [];
  if (topic === 'cannot-check')
    return entries.some(
      ({ at, event }) => event.type === 'subject.readable' && at >= sent.at && at <= sent.at + RETRY_MS,
    );
  if (topic !== 'not-delivered' && topic !== 'approver-no-access') return false;
  return entries
    .filter(({ at, event }) => event.step === step && at <= sent.at + RETRY_MS)
    .some(({ at, event }) => event.type === 'step.closed' || (at >= sent.at && removesApprover(event)));
}

const removesApprover = ({ type, left }: StoredEntry['event']): boolean =>
  type === 'approver.reassigned' || (type === 'step.staffed' && Array.isArray(left) && left.length > 0);

const matterOf = ({ approvalId, kind, step, round, topic, recipient }: StoredRow): string =>
  [approvalId, kind, step, round, topic, recipient].join();

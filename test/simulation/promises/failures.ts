import { ADMIN, accountOf, emailOf, handleOf } from '../cast';
import type { Day } from '../day-log';
import type { StoredRow } from '../records';
import { delegatesOf, mayHaveStandIn } from '../routing/people';
import { messagesIn, workMessagesIn } from '../slack-message';
import { FORWARDED } from './absent';
import { type Evidence, isMailed, postsOf, requestersSince } from './evidence';
import { isUnsure } from './notices';

const WARNING = /Request not delivered|Assignee not reached|Access needed/;
const BUNDLE = /More has failed since|more didn’t go through/;
const SUMMARY = /daily summary of failures/;
/** Two hourly runs, because the first may come right after the failure. */
const SUMMARY_WITHIN_MS = 2 * 3_600_000;

/** The requests of people who have to act, and whom nothing has reached. */
const unaskedIn = ({ records }: Evidence): readonly StoredRow[] =>
  records.rows.filter(
    (row) =>
      row.kind === 'approval-request' &&
      row.status === 'dead' &&
      row.asks &&
      postsOf(row) === 0 &&
      row.topic !== 'slack-copy',
  );

/** No one who has to act is left unasked without the requester or the lead being told. */
export const unaskedPromises = (evidence: Evidence): string[] =>
  unaskedIn(evidence).flatMap((row) => {
    const responsible = responsibleFor(row, evidence).filter((each) => each !== row.recipient);
    const mayBeWarned = [...responsible, ...otherStandIns(row, evidence), ...standInsOfAbsentLeads(row, evidence)];
    return responsible.length === 0 || mayBeWarned.some((each) => isWarned(each, row, evidence))
      ? []
      : [`failures: ${handleOf(row.recipient ?? '')} wasn’t reached by ${row.key}, and no one was told`];
  });

/** Failures that no one else could be told about, including failed warnings, reach the contacts. */
export function summaryPromises({ records, day }: Evidence): string[] {
  const toReport = records.rows.filter(
    ({ status, reported, isCopy, topic }) =>
      status === 'dead' &&
      !isCopy &&
      topic !== 'slack-copy' &&
      reported &&
      reported.at < day.stage.now() - SUMMARY_WITHIN_MS,
  );
  return toReport.length === 0 || summariesIn(day) > 0
    ? []
    : [`failures: the contacts never heard of ${toReport[0]?.key}`];
}

export const summariesIn = (day: Day): number => received(day).filter(({ text }) => SUMMARY.test(text)).length;

/** A delegate who wasn't reached holds up nothing, because the approver is asked too. */
function responsibleFor({ approvalId, step, recipient }: StoredRow, { cases, day }: Evidence): readonly string[] {
  const each = cases.find(({ kept }) => kept.key === approvalId);
  if (each !== undefined) {
    const isApprover = each.kept.approval.steps[step]?.approvers.some(
      ({ id, decision }) => id === recipient && !decision,
    );
    // Someone who has taken over as the requester leaves no one else to warn.
    return isApprover && each.kept.approval.requester !== recipient ? requestersSince(each, 0) : [];
  }
  const leads = day.routing.pools.map(({ lead }) => accountOf(lead));
  return leads.includes(recipient ?? '') ? [] : leads;
}

/** An absent lead's delegates stand in for them. If none of those is sure to be there, the site's contact may. */
function standInsOfAbsentLeads({ approvalId, createdAt, reported }: StoredRow, { cases, day }: Evidence): string[] {
  if (cases.some(({ kept }) => kept.key === approvalId)) return [];
  const mayBeAbsent = (handle: string) => mayHaveStandIn(day, handle, createdAt, reported?.at ?? createdAt);
  return day.routing.pools
    .filter(({ lead }) => mayBeAbsent(lead))
    .map(({ lead }) => delegatesOf(day, lead))
    .flatMap((delegates) => [...delegates.map(accountOf), ...(delegates.every(mayBeAbsent) ? [ADMIN] : [])]);
}

/** The others who got the same question in place of an absent lead. */
const otherStandIns = (failed: StoredRow, { records }: Evidence): readonly string[] =>
  records.rows
    .filter(({ topic }) => topic === failed.topic && (topic === 'suggestion' || topic === 'escalation'))
    .filter(({ approvalId, round }) => approvalId === failed.approvalId && round === failed.round)
    .flatMap(({ recipient }) => (recipient === undefined || recipient === failed.recipient ? [] : [recipient]));

/**
 * A warning counts if it arrived, may have arrived, or has failed and goes to the contacts. One that was held for the
 * hourly bundle counts while it waits, and once a bundle has arrived.
 */
function isWarned(account: string, failed: StoredRow, evidence: Evidence): boolean {
  const { records, day } = evidence;
  if (failed.reported?.held?.includes(account)) return true;
  const handle = handleOf(account);
  const theirs = received(day).filter(({ to }) => [handle, emailOf(handle)].includes(to));
  if (failed.reported?.held !== undefined && theirs.some(({ text }) => BUNDLE.test(text))) return true;
  const hasArrived = theirs.some(({ text }) => WARNING.test(text));
  return records.rows
    .filter(({ approvalId, recipient }) => approvalId === failed.approvalId && recipient === account)
    .filter(({ topic = '' }) => WARNING_TOPICS.includes(topic.replace(FORWARDED, '')))
    .some(
      (row) =>
        isPassedOn(row, failed, evidence) ||
        row.status === 'dead' ||
        isUnsure(row) ||
        isMailed(row) ||
        (postsOf(row) > 0 && hasArrived),
    );
}

const WARNING_TOPICS = ['not-delivered', 'approver-no-access', 'not-reached'];

/** A warning to a deactivated requester counts if it has reached someone in their place. */
const isPassedOn = ({ progress, topic, approvalId }: StoredRow, failed: StoredRow, evidence: Evidence): boolean =>
  progress.reason === 'deactivated' &&
  evidence.records.rows.some(
    (row) =>
      row.approvalId === approvalId &&
      row.topic === `${FORWARDED}${topic}` &&
      isWarned(row.recipient ?? '', failed, evidence),
  );

function received({ stage: { sandbox } }: Day): readonly { to: string; text: string }[] {
  const posts = [...messagesIn(sandbox), ...workMessagesIn(sandbox)];
  return [
    ...posts.flatMap((seen) => seen.versions().map(({ text }) => ({ to: seen.handle, text }))),
    ...sandbox.mail.all().map(({ to, subject }) => ({ to: to.address ?? '', text: subject })),
  ];
}

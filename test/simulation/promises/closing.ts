import { handleOf, OUTSIDERS } from '../cast';
import type { StoredRow } from '../records';
import { type Case, isMailed, postsOf } from './evidence';

export const CLOSING = 'closing-email';

/**
 * A closing email goes only by email, and at most once after each request. An external approver who was asked has one
 * when the outcome is final.
 */
export function closingPromises({ rows, entries }: Case): string[] {
  const isFinal = entries.some(({ event }) => event.type === 'approval.settled');
  return [...new Set(rows.flatMap(({ recipient }) => recipient ?? []))].flatMap((person) => {
    const own = rows.filter(({ recipient }) => recipient === person);
    const requests = own.filter(({ kind }) => kind === 'approval-request');
    const closings = own.filter(({ topic }) => topic === CLOSING);
    const sent = closings.filter(isMailed).sort((one, other) => one.createdAt - other.createdAt);
    const isNew = (row: StoredRow, index: number) =>
      requests.some(({ createdAt }) => createdAt <= row.createdAt && createdAt >= (sent[index - 1]?.createdAt ?? 0));
    const who = handleOf(person);
    const needsClosingEmail = isFinal && OUTSIDERS.includes(who) && requests.some(isMailed);
    return [
      ...(sent.every(isNew) ? [] : [`${who} got a closing email without a new request`]),
      ...(closings.some((row) => postsOf(row) > 0) ? [`${who} got a closing email in Slack`] : []),
      ...(needsClosingEmail && closings.length === 0 ? [`${who} was asked by email and got no closing email`] : []),
    ];
  });
}

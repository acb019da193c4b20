import { clockTimeInUtc } from '../../base/shared/pause';
import type { SubjectKey } from '../../site/subjects/core/model';
import { archivedAmong } from '../notify/archived';
import { type Byline, toByline, toLozenge } from '../notify/subject/state-property';
import type { ApprovalServices } from '../services';

/**
 * The stored state is still accurate during a pause, unless a decision or a deadline is waiting for the pause to end.
 */
export async function lozengeFor({ clock, quota, definitions, storedOn }: ApprovalServices, subject: SubjectKey) {
  const all = await storedOn(subject);
  const isWaiting = all.some(({ state, pausedUntil }) => state.status === 'pending' && pausedUntil !== undefined);
  const until = isWaiting ? await quota.pausedUntil() : undefined;
  if (until !== undefined) return { label: `Paused until ${clockTimeInUtc(until)}`, type: 'moved' };
  const approvals = all.map(({ state }) => state);
  return toLozenge(approvals, clock.now(), await archivedAmong(definitions, approvals));
}

/** Runs at every view of a page, so it reads only the store. */
export async function bylineFor({ clock, definitions, storedOn }: ApprovalServices, id: string): Promise<Byline> {
  const approvals = (await storedOn({ kind: 'page', id })).map(({ state }) => state);
  return toByline(approvals, clock.now(), await archivedAmong(definitions, approvals));
}

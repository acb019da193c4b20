import type { Ports } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS } from '../../../base/shared/durations';
import { hasWork, laneDocument, type ReviewLane } from '../../store/lanes';
import { openListsOf } from '../../store/list-reader';
import type { CheckView } from './contract';

/** A check that stands still for this long counts as interrupted. */
const LONGEST_PAUSE_MS = 30 * 60_000;
/** A check can wait for the site's share for many hours, but Forge retries its tasks only for a day. */
const LATEST_RESUME_MS = DAY_MS;

type Check = Omit<CheckView, 'state'> & {
  /** When the last complete check began. Work items that are unchanged since then needn't be read. */
  since?: Instant;
  advancedAt: Instant;
  /** The check has ended, but gave up on some assignments. */
  isAbandoned?: boolean;
};

/**
 * Begins a check, which compares all open assignments with Jira, and reports how far it is. Its counts and the lists
 * that are still to do are stored in a "lane", which `router/reviews/long-reviews.ts` works through.
 */
export function createProgress(deps: Pick<Ports, 'store' | 'clock'>) {
  const { store, clock } = deps;
  const document = laneDocument('check');

  return {
    /** An unfinished check goes on instead, because one that always starts over might never reach its end. */
    async begin(startedAt: Instant, spaces: readonly string[]): Promise<void> {
      const { version, data } = await document.load(store);
      const hasAlreadyBegun = data.check !== undefined && data.check.startedAt >= startedAt;
      if (hasAlreadyBegun) return;
      const advancedAt = clock.now();
      // If either write conflicts, another invocation has just moved the check on.
      if (hasWork(data)) {
        await document.save(store, { version, data: { ...data, advancedAt } });
        return;
      }
      const previous = checkOf(data);
      const wasCompleted = previous !== undefined && previous.checked === previous.total;
      const since = wasCompleted ? previous.startedAt : previous?.since;
      const lists = spaces.flatMap((space) => openListsOf({ space }));
      const check = { startedAt, since, checked: 0, unreadable: 0 };
      await document.save(store, { version, data: { v: 1, lists, advancedAt, check } });
    },

    /** `heldUntil` is the end of the current or latest wait for the quota. */
    async loadView(heldUntil: Instant): Promise<CheckView | undefined> {
      const check = checkOf((await document.load(store)).data);
      if (check === undefined) return undefined;
      const { startedAt, total, checked, unreadable } = check;
      return { startedAt, total, checked, unreadable, ...stateOf(check, heldUntil, clock.now()) };
    },
  };
}

function checkOf(lane: ReviewLane): Check | undefined {
  if (lane.check === undefined) return undefined;
  const { hasGaps, ...counts } = lane.check;
  const check = { ...counts, advancedAt: lane.advancedAt };
  if (hasWork(lane)) return check;
  return hasGaps ? { ...check, isAbandoned: true } : { ...check, total: check.checked };
}

/** Time spent waiting for the quota doesn't count as a pause. */
function stateOf(check: Check, heldUntil: Instant, now: Instant): Pick<CheckView, 'state' | 'waitsUntil'> {
  const { advancedAt } = check;
  if (check.checked === check.total) return { state: 'done' };
  if (check.isAbandoned) return { state: 'interrupted' };
  const survivesWait = heldUntil - advancedAt < LATEST_RESUME_MS;
  const resumesAt = survivesWait ? Math.max(advancedAt, heldUntil) : advancedAt;
  if (now < resumesAt) return { state: 'running', waitsUntil: resumesAt };
  return { state: now - resumesAt < LONGEST_PAUSE_MS ? 'running' : 'interrupted' };
}

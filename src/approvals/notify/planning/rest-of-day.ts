import type { Ports } from '../../../base/ports';
import { queryPages } from '../../../base/runtime/paging';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import { withoutNewer } from '../../../base/shared/newer-rows';
import { type Notification, ownTopicOf } from '../../../messaging/core/model';
import { isDeleted, isRenewal, renewalTimeOf } from '../../core/approval';
import { nextRequesterCheckAt } from '../../core/deadlines/clock';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { endsQuietly } from '../../core/turns/closed-turns';
import { approvalCodec, type StoredApproval } from '../../store/store';
import { isForwarded } from '../keys';
import { isHandover } from './turn-notices';

/**
 * Many approvals can renew or lapse on the same day. Their messages wait for each other, so that a reader gets one list
 * instead of a trickle. This file looks for the approvals that are still to come, and says how long to wait.
 */

type Deps = Pick<Ports, 'store' | 'clock'>;

/** Enough for the sweep to find what is due, and for its message to join the list. */
const MARGIN_MS = 10 * MINUTE_MS;
/** Outlasts a pause for Atlassian's hourly quota. A renewal that takes longer must not hold up the others. */
const LONGEST_RENEWAL_WAIT_MS = 2 * HOUR_MS;
const MAX_SEARCHED = 1_000;

/**
 * Until when the row waits, or undefined if it can go now. The notice of a lapse waits for its reader's other lapses of
 * that day (UTC). The message of a renewal waits while other renewals are starting.
 */
export async function findRestOfDayWait(
  deps: Deps,
  approval: Approval,
  row: Notification,
): Promise<Instant | undefined> {
  if (row.isHandover) return findHandoverWait(deps, row);
  const isLapse = row.kind === 'notice' && ownTopicOf(row) === 'lapsed';
  const lapsedAt = isLapse && approval.status !== 'pending' ? approval.validUntil : undefined;
  const limit = lapsedAt === undefined ? row.createdAt + LONGEST_RENEWAL_WAIT_MS : endOfDay(lapsedAt);
  const now = deps.clock.now();
  if (now >= limit) return undefined;

  const lastExpectedAt = await findLast(deps, limit, (candidate) => {
    if (lapsedAt === undefined) return isBeingRenewed(candidate, now) ? now : undefined;
    if (!hasSameReader(candidate.state, approval, row)) return undefined;
    const lapsesAt = unreportedLapseOf(candidate);
    return lapsesAt !== undefined && lapsesAt < limit ? lapsesAt : undefined;
  });
  if (lastExpectedAt === undefined) return undefined;
  const waitUntil = Math.max(lastExpectedAt, now) + MARGIN_MS;
  return Math.min(waitUntil, limit);
}

/**
 * A turn that has passed on waits while the people of other turns are being checked, as in the first check of all
 * turns.
 */
async function findHandoverWait(deps: Deps, row: Notification): Promise<Instant | undefined> {
  const now = deps.clock.now();
  const limit = row.createdAt + LONGEST_RENEWAL_WAIT_MS;
  if (now >= limit) return undefined;
  const expectedAt = await findLast(deps, limit, ({ state, outbox }) => {
    // A check that waits for Atlassian's quota counts too.
    const checkAt = nextRequesterCheckAt({ ...state, routineAfter: undefined }) ?? Number.POSITIVE_INFINITY;
    return checkAt <= row.createdAt || outbox.some(isHandover) ? now : undefined;
  });
  return expectedAt && Math.min(expectedAt + MARGIN_MS, limit);
}

/** A lapse is reported to the requester. Who gets a forwarded notice depends on the definition's owner. */
function hasSameReader(candidate: Approval, approval: Approval, row: Notification): boolean {
  if (isForwarded(row)) return candidate.definition.owner === approval.definition.owner;
  return actingRequester(candidate) === row.recipient;
}

const endOfDay = (at: Instant): Instant => (Math.floor(at / DAY_MS) + 1) * DAY_MS;

/**
 * Stops at the first approval for which `timeOf` has a result, and returns that. Searches the approvals that are due
 * before `limit` ('by-due'), latest first, and then those with events in their outbox ('by-owed').
 */
async function findLast(
  { store }: Deps,
  limit: Instant,
  timeOf: (stored: StoredApproval) => Instant | undefined,
): Promise<Instant | undefined> {
  for (const index of ['by-due', 'by-owed']) {
    let searched = 0;
    for await (const rows of queryPages(store, {
      entity: 'approval',
      index,
      range: { from: 1, to: limit },
      descending: true,
    })) {
      const found = withoutNewer(rows, ({ value }) => timeOf(approvalCodec.parse(value))).find(
        (time) => time !== undefined,
      );
      if (found !== undefined) return found;
      searched += rows.length;
      if (searched >= MAX_SEARCHED) break;
    }
  }
  return undefined;
}

/**
 * Whether a renewal is due, or is about to send its requests. Its approvers aren't known before it has started, so
 * every renewal on the site counts. A renewal has two records: the old approval, whose `validity` is 'valid' until the
 * renewal begins, and then the new, pending one, whose steps are `resolving` while their approvers are looked up.
 */
function isBeingRenewed({ state, outbox }: StoredApproval, now: Instant): boolean {
  if (state.status === 'pending') {
    const isAsking = outbox.length > 0 || state.steps.some(({ status }) => status === 'resolving');
    return isAsking && isRenewal(state) && now - state.startedAt < LONGEST_RENEWAL_WAIT_MS;
  }
  const { validity, validUntil } = state;
  const isDue = validity === 'valid' && validUntil !== undefined && renewalTimeOf(state, validUntil) <= now;
  return (isDue && !isDeleted(state)) || outbox.some(({ event }) => event.type === 'approval.renewing');
}

/** When the approval lapses, if a notice about that is still to come. */
function unreportedLapseOf({ state, outbox }: StoredApproval): Instant | undefined {
  if (state.status !== 'approved' || endsQuietly(state) || isDeleted(state)) return undefined;
  const isReported = state.validity === 'lapsed' && !outbox.some(({ event }) => event.type === 'approval.lapsed');
  return isReported ? undefined : state.validUntil;
}

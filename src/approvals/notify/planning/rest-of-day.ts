import { queryPages } from '../../../base/ledger/paging';
import type { Ports } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../base/shared/durations';
import { type Notification, ownTopicOf } from '../../../messaging/core/model';
import { isDeleted, isRenewal, renewalTimeOf } from '../../core/approval';
import { isDeferred } from '../../core/commands/renewal';
import type { Approval } from '../../core/model';
import { actingRequester } from '../../core/steps/stand-in';
import { approvalCodec, type StoredApproval } from '../../store/store';
import { isForwarded } from '../notices';

type Deps = Pick<Ports, 'store' | 'clock'>;

/** Enough for the sweep to find what is due, and for its message to join the list. */
const MARGIN_MS = 10 * MINUTE_MS;
/** Outlasts a pause for Atlassian's hourly quota. A renewal that takes longer must not hold up the others. */
const LONGEST_RENEWAL_WAIT_MS = 2 * HOUR_MS;
const MAX_SEARCHED = 1_000;

/** Until when the message of a renewal or a lapse waits for the rest of its day's. Undefined if it can go now. */
export async function findRestOfDayWait(
  deps: Deps,
  approval: Approval,
  row: Notification,
): Promise<Instant | undefined> {
  const isLapse = row.kind === 'notice' && ownTopicOf(row) === 'lapsed';
  const lapsedAt = isLapse && approval.status !== 'pending' ? approval.validUntil : undefined;
  const limit = lapsedAt === undefined ? row.createdAt + LONGEST_RENEWAL_WAIT_MS : endOfDay(lapsedAt);
  const now = deps.clock.now();
  if (now >= limit) return undefined;

  const hasSameReader = (other: Approval): boolean =>
    isForwarded(row) ? other.definition.owner === approval.definition.owner : actingRequester(other) === row.recipient;
  const last = await findLast(deps, limit, (other) => {
    if (lapsedAt === undefined) return isBeingRenewed(other, now) ? now : undefined;
    const at = hasSameReader(other.state) ? unreportedLapseOf(other) : undefined;
    return at !== undefined && at < limit ? at : undefined;
  });
  return last === undefined ? undefined : Math.min(Math.max(last, now) + MARGIN_MS, limit);
}

const endOfDay = (at: Instant): Instant => (Math.floor(at / DAY_MS) + 1) * DAY_MS;

/** Searches the approvals that are due before `limit`, latest first, and then those with events to announce. */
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
      const found = rows.map(({ value }) => timeOf(approvalCodec.parse(value))).find((each) => each !== undefined);
      if (found !== undefined) return found;
      searched += rows.length;
      if (searched >= MAX_SEARCHED) break;
    }
  }
  return undefined;
}

/** Whom a renewal asks isn't known before it has started, so all of the site's count. */
function isBeingRenewed({ state, outbox }: StoredApproval, now: Instant): boolean {
  if (state.status === 'pending') {
    const isAsking = outbox.length > 0 || state.steps.some(({ status }) => status === 'resolving');
    return isAsking && isRenewal(state) && now - state.startedAt < LONGEST_RENEWAL_WAIT_MS;
  }
  const { validity, validUntil } = state;
  const isDue = validity === 'valid' && validUntil !== undefined && renewalTimeOf(state, validUntil) <= now;
  return (isDue && !isDeleted(state)) || outbox.some(({ event }) => event.type === 'approval.renewing');
}

function unreportedLapseOf({ state, outbox }: StoredApproval): Instant | undefined {
  if (state.status !== 'approved' || state.listing?.isRenewed || isDeferred(state.notRenewed) || isDeleted(state))
    return undefined;
  const isReported = state.validity === 'lapsed' && !outbox.some(({ event }) => event.type === 'approval.lapsed');
  return isReported ? undefined : state.validUntil;
}

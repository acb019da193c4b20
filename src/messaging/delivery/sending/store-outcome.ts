import type { Clock, EntityWrite, Log, Wait } from '../../../base/ports';
import { CLAIM_MS } from '../../../base/runtime/claim';
import { ConflictError, describeError } from '../../../base/shared/errors';
import type { Notification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import type { NotificationStore } from '../store';

type Transition = (latestRow: Notification) => Notification;
/** `done` means that the outcome is stored or that another invocation has claimed the row. */
type WriteResult =
  | { readonly type: 'done'; readonly row: Notification | undefined }
  | { readonly type: 'row-changed'; readonly row: Notification }
  | { readonly type: 'store-failed' };

type Deps = {
  readonly clock: Clock;
  readonly wait: Wait;
  readonly notifications: NotificationStore;
  readonly log: Log;
};
type ClaimedRow = {
  readonly row: Notification;
  readonly snapshot: Pick<Snapshot, 'logFields'>;
  /** Committed with the outcome. */
  readonly along?: readonly EntityWrite[];
};

const ATTEMPTS = 12;
const FIRST_WAIT_MS = 250;
const LONGEST_WAIT_MS = 5_000;
/** Measured from the time of the claim. An invocation has 55 seconds, and other rows may have used part of that. */
const TIME_LIMIT_MS = 30_000;

/**
 * Stores how an attempt ended on the row that was claimed (locked) for it. If the row changed meanwhile, the transition
 * is applied to the newer version. Store failures are retried, because a delivered post would count as unconfirmed once
 * its claim expired.
 */
export function createOutcomeStorage({ clock, wait, notifications, log }: Deps) {
  return async function storeOutcome(claimed: ClaimedRow, transition: Transition): Promise<Notification | undefined> {
    const { row } = claimed;
    const claimedAt = (row.claim?.until ?? 0) - CLAIM_MS;
    let latestRow = row;
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      const isLast = attempt >= ATTEMPTS || clock.now() >= claimedAt + TIME_LIMIT_MS;
      const result = await tryWrite(claimed, latestRow, transition, isLast);
      if (result.type === 'done') return result.row;
      if (result.type === 'store-failed') await wait(Math.min(FIRST_WAIT_MS * 2 ** (attempt - 1), LONGEST_WAIT_MS));
      else latestRow = result.row;
    }
    throw new ConflictError(`notification ${row.key} keeps changing`);
  };

  async function tryWrite(
    { row, snapshot, along }: ClaimedRow,
    latestRow: Notification,
    transition: Transition,
    isLast: boolean,
  ): Promise<WriteResult> {
    try {
      const stored = await notifications.replace(transition(latestRow), along);
      if (stored !== undefined) return { type: 'done', row: stored };

      const reloaded = await notifications.load(row.key);
      const isStillOurClaim = reloaded?.claim !== undefined && reloaded.claim.until === row.claim?.until;
      return isStillOurClaim ? { type: 'row-changed', row: reloaded } : { type: 'done', row: reloaded };
    } catch (error) {
      if (isLast) throw error;
      log.warn('outcome-not-stored', { notification: row.key, ...snapshot.logFields, ...describeError(error) });
      return { type: 'store-failed' };
    }
  }
}

import { CLAIM_MS } from '../../../base/ledger/claim';
import type { Clock, EntityWrite, Log, Wait } from '../../../base/ports';
import { ConflictError, describeError } from '../../../base/shared/errors';
import type { Notification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import type { NotificationStore } from '../store';

type Transition = (present: Notification) => Notification;
/** `over` means that the outcome is stored or that another invocation has claimed the row. */
type WriteResult =
  | { readonly type: 'over'; readonly row: Notification | undefined }
  | { readonly type: 'again'; readonly row: Notification }
  | { readonly type: 'refused' };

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
 * Stores the outcome of a claimed attempt. If the row changed meanwhile, the transition is applied to the newer version.
 * Retries store failures, so that a delivered post does not end as `unknown`.
 */
export function createOutcomeStorage({ clock, wait, notifications, log }: Deps) {
  return async function storeOutcome(claimed: ClaimedRow, transition: Transition): Promise<Notification | undefined> {
    const { row } = claimed;
    const isOutOfTime = () => clock.now() >= (row.claim?.until ?? 0) - CLAIM_MS + TIME_LIMIT_MS;
    let present = row;
    for (let attempt = 1; attempt <= ATTEMPTS; attempt += 1) {
      const tried = await attemptOnce(claimed, present, transition, attempt >= ATTEMPTS || isOutOfTime());
      if (tried.type === 'over') return tried.row;
      if (tried.type === 'refused') await wait(Math.min(FIRST_WAIT_MS * 2 ** (attempt - 1), LONGEST_WAIT_MS));
      else present = tried.row;
    }
    throw new ConflictError(`notification ${row.key} keeps changing`);
  };

  async function attemptOnce(
    { row, snapshot, along }: ClaimedRow,
    present: Notification,
    transition: Transition,
    isLast: boolean,
  ): Promise<WriteResult> {
    try {
      const stored = await notifications.replace(transition(present), along);
      if (stored !== undefined) return { type: 'over', row: stored };

      const reloaded = await notifications.load(row.key);
      const ours = reloaded?.claim !== undefined && reloaded.claim.until === row.claim?.until;
      return ours ? { type: 'again', row: reloaded } : { type: 'over', row: reloaded };
    } catch (error) {
      if (isLast) throw error;
      log.warn('outcome-not-stored', { notification: row.key, ...snapshot.logFields, ...describeError(error) });
      return { type: 'refused' };
    }
  }
}

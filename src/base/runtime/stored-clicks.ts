import type { Clock } from '../ports';
import type { Instant } from '../shared/brand';
import type { Result } from '../shared/result';
import type { Records, StoredRecord } from './record';
import type { Submission } from './submission';
import { noteOnReceipt } from './tracing';

/**
 * Slack allows too little time to check a click against Jira or Confluence, so the click is first stored in its record,
 * as a submission. There, deadline handling can't miss it. It is stored only once, and has no effect until its engine
 * checks it.
 */

/** `S`, `E`, and `C` are the record's state, event, and command. */
type Deps<S, E, C> = { readonly records: Records<S, E, C>; readonly clock: Clock };

/** An engine's response to a new click: the updated list of pending clicks, and the changes to store with it. */
type ClickAdmission<S, E, C> = {
  readonly submitted: readonly Submission<C>[];
  readonly changes: Parameters<Records<S, E, C>['save']>[1];
};

type NewClick<S, C, Admission, Refusal> = {
  readonly click: Submission<C>;
  readonly attempts?: number;
  /** Pure. Refuses a click only for reasons that fresh facts could not change. */
  admit(state: S, waiting: readonly Submission<C>[]): Result<Admission, Refusal>;
};

/** `state` is what the click was checked against. `full` means that the record has no room for another click. */
type StoreResult<S, Admission, Refusal> = { readonly state: S } & (
  | { readonly status: 'stored'; readonly admitted: Admission }
  | { readonly status: 'refused'; readonly refusal: Refusal }
  | { readonly status: 'repeated' | 'full' }
);

const MAX_SUBMITTED_BYTES = 64 * 1_024;

/** Stores a click once, however often it arrives. After a conflict, `admit` runs again on the latest record. */
export function storeClick<S, E, C, Admission extends ClickAdmission<S, E, C>, Refusal>(
  { records, clock }: Deps<S, E, C>,
  loaded: StoredRecord<S, E, C>,
  { click, admit, attempts }: NewClick<S, C, Admission, Refusal>,
): Promise<StoreResult<S, Admission, Refusal>> {
  /** Returns undefined if another write came first. */
  async function tryToStore(stored: StoredRecord<S, E, C>): Promise<StoreResult<S, Admission, Refusal> | undefined> {
    const { state, submitted: waiting = [], commands: appliedIds } = stored;
    const isRepeat = appliedIds.includes(click.id) || waiting.some(({ id }) => id === click.id);
    if (isRepeat) {
      // For the log line of Slack's request.
      noteOnReceipt({ outcome: 'duplicate' });
      return { state, status: 'repeated' };
    }

    const admission = admit(state, waiting);
    if (!admission.ok) return { state, status: 'refused', refusal: admission.error };

    const { submitted, changes } = admission.value;
    const submittedBytes = new TextEncoder().encode(JSON.stringify(submitted)).length;
    if (submittedBytes > MAX_SUBMITTED_BYTES) return { state, status: 'full' };

    const saved = await records.save({ ...stored, submitted }, changes, clock.now());
    if (saved === undefined) return undefined;
    return { state, status: 'stored', admitted: admission.value };
  }

  return records.retryUntilSaved(loaded, tryToStore, attempts);
}

export const hasSubmissions = ({ submitted = [] }: StoredRecord<unknown, unknown, unknown>): boolean =>
  submitted.length > 0;

/** Whether clicks are waiting, and any pause of their check has ended. */
export const isCheckDue = (stored: StoredRecord<unknown, unknown, unknown>, at: Instant): boolean =>
  hasSubmissions(stored) && (stored.pausedUntil ?? at) <= at;

export const withoutSubmissions = <S, E, C>(stored: StoredRecord<S, E, C>): StoredRecord<S, E, C> => ({
  ...stored,
  submitted: undefined,
  pausedUntil: undefined,
});

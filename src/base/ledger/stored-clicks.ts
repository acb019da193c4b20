import type { Clock } from '../ports';
import type { Instant } from '../shared/brand';
import type { Result } from '../shared/result';
import type { Records, StoredRecord } from './record';
import type { Submission } from './submission';
import { noteOnReceipt } from './tracing';

// A click is stored in its record, so deadline handling can't miss it. It has no effect until its engine checks it.

type Deps<S, E, C> = { readonly records: Records<S, E, C>; readonly clock: Clock };

/** An engine's response to a new click: the updated list of pending clicks, and the changes to store with it. */
type ClickAdmission<S, E, C> = {
  readonly submitted: readonly Submission<C>[];
  readonly changes: Parameters<Records<S, E, C>['save']>[1];
};

type NewClick<S, C, A, R> = {
  readonly click: Submission<C>;
  readonly attempts?: number;
  /** Pure. Refuses a click only for reasons that fresh facts could not change. */
  admit(state: S, waiting: readonly Submission<C>[]): Result<A, R>;
};

/** `state` is what the click was checked against. `full` means that the record has no room for another click. */
type StoreResult<S, A, R> = { readonly state: S } & (
  | { readonly status: 'stored'; readonly admitted: A }
  | { readonly status: 'refused'; readonly refusal: R }
  | { readonly status: 'repeated' | 'full' }
);

const MAX_SUBMITTED_BYTES = 64 * 1_024;

/** Stores a click once, however often it arrives. */
export const storeClick = <S, E, C, A extends ClickAdmission<S, E, C>, R>(
  { records, clock }: Deps<S, E, C>,
  loaded: StoredRecord<S, E, C>,
  { click, admit, attempts }: NewClick<S, C, A, R>,
): Promise<StoreResult<S, A, R>> =>
  records.retryUntilSaved(
    loaded,
    async (stored): Promise<StoreResult<S, A, R> | undefined> => {
      const { state, submitted: waiting = [], commands } = stored;
      if (commands.includes(click.id) || waiting.some(({ id }) => id === click.id)) {
        noteOnReceipt({ outcome: 'duplicate' });
        return { state, status: 'repeated' };
      }
      const admitted = admit(state, waiting);
      if (!admitted.ok) return { state, status: 'refused', refusal: admitted.error };
      const { submitted, changes } = admitted.value;
      if (new TextEncoder().encode(JSON.stringify(submitted)).length > MAX_SUBMITTED_BYTES)
        return { state, status: 'full' };
      const saved = await records.save({ ...stored, submitted }, changes, clock.now());
      return saved && { state, status: 'stored', admitted: admitted.value };
    },
    attempts,
  );

export const hasSubmissions = ({ submitted = [] }: StoredRecord<unknown, unknown, unknown>): boolean =>
  submitted.length > 0;

export const isCheckDue = (stored: StoredRecord<unknown, unknown, unknown>, at: Instant): boolean =>
  hasSubmissions(stored) && (stored.pausedUntil ?? at) <= at;

export const withoutSubmissions = <S, E, C>(stored: StoredRecord<S, E, C>): StoredRecord<S, E, C> => ({
  ...stored,
  submitted: undefined,
  pausedUntil: undefined,
});

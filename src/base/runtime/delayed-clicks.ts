import type { Clock, Log } from '../ports';
import type { Instant } from '../shared/brand';
import { describeError } from '../shared/errors';
import { retryAt } from './judge';
import type { Records, StoredRecord } from './record';
import type { Submission } from './submission';

/**
 * A stored click counts only once it has been checked against Jira or Confluence. If that check has to wait, the click
 * stays in its record and is marked as delayed, which its message then says. `S`, `E`, and `C` are the record's state,
 * event, and command.
 */

type Deps<S, E, C> = { readonly records: Records<S, E, C>; readonly clock: Clock };

/** `delayed` are the clicks that are postponed for the first time. */
type DelayResult<S, E, C> = { readonly stored: StoredRecord<S, E, C>; readonly delayed: readonly Submission<C>[] };

/** Short enough for declined work to reach the next person within five minutes of an outage's end. */
const LONGEST_PAUSE_MS = 4 * 60_000;

/**
 * Marks pending clicks as delayed, so that each message is redrawn only once. Clicks and deadlines are on hold until
 * `pausedUntil`. Returns undefined if there is nothing new to store, or if another write came first.
 */
export async function delayClicks<S, E, C>(
  { records, clock }: Deps<S, E, C>,
  before: StoredRecord<S, E, C>,
  pausedUntil: Instant | undefined,
): Promise<DelayResult<S, E, C> | undefined> {
  const delayed = (before.submitted ?? []).filter(({ isDelayed }) => !isDelayed);
  if (delayed.length === 0 && pausedUntil === before.pausedUntil) return undefined;
  const submitted = before.submitted?.map((click) => ({ ...click, isDelayed: true as const }));
  const stored = await records.save({ ...before, submitted, pausedUntil }, [], clock.now());
  return stored && { stored, delayed };
}

/** Delays the clicks after a failed check. The delay grows with the time they have already waited. */
export async function pauseCheck<S, E, C>(
  { log, ...deps }: Deps<S, E, C> & { readonly log: Log },
  before: StoredRecord<S, E, C>,
  error: unknown,
): Promise<(DelayResult<S, E, C> & { readonly until: Instant }) | undefined> {
  log.warn('clicks-postponed', { ...deps.records.logFieldsOf(before), ...describeError(error) });
  const at = deps.clock.now();
  const waitingSince = before.submitted?.[0]?.receivedAt ?? at;
  const until = retryAt(waitingSince, at, { error, longestMs: LONGEST_PAUSE_MS });
  const saved = await delayClicks(deps, before, until);
  return saved && { ...saved, until };
}

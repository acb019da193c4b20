import type { QueryState } from '@tanstack/react-query';
import { MINUTE_MS } from '../../../../src/base/shared/durations';
import { queries } from '../api';
import { idleMs } from './idle';
import { pollAfterMs, RECOVERY_MS } from './schedule';

type State<T> = Pick<QueryState<T>, 'data' | 'error' | 'dataUpdateCount'>;

type Schedule<T> = {
  waitMs(state: State<T>, idleMs: number): number | false;
  /** How old the data must be to be refreshed as soon as the viewer returns. */
  returnAfterMs(state: State<T>): number;
};

/** Query options that poll on a schedule. React Query itself skips the polls of a hidden page. */
export const polledOn = <T>(schedule: Schedule<T>) => ({
  meta: { schedule },
  refetchOnWindowFocus: false,
  refetchInterval: ({ state }: { state: State<T> }) =>
    state.error === null ? schedule.waitMs(state, idleMs()) : pollAfterMs(RECOVERY_MS, idleMs()),
});

/**
 * Query options that poll at the returned interval while the viewer is active, then slow down and stop. These polls may
 * cost REST points, so switching between windows doesn't make them more frequent.
 */
export function polled<T>(intervalOf: (state: State<T>) => number | false) {
  return polledOn<T>({
    waitMs(state, idle) {
      const intervalMs = intervalOf(state);
      return intervalMs !== false && pollAfterMs(intervalMs, idle);
    },
    returnAfterMs: (state) => intervalOf(state) || MINUTE_MS,
  });
}

export const polledEvery = (intervalMs: number) => polled<unknown>(() => intervalMs);

/** Refreshes the polled data for a viewer who has returned, which also restarts polls that have stopped. */
export function resumePolling(): void {
  void queries.refetchQueries(
    {
      type: 'active',
      predicate({ meta, state }) {
        if (state.error !== null) return Date.now() - state.errorUpdatedAt >= RECOVERY_MS;
        const schedule = meta?.schedule as Schedule<unknown> | undefined;
        return schedule !== undefined && Date.now() - state.dataUpdatedAt >= schedule.returnAfterMs(state);
      },
    },
    { cancelRefetch: false },
  );
}

/** Query options for data that costs REST points, but isn't polled. Switching windows reloads it only if it is old. */
export const RARELY_RELOADED = {
  refetchOnWindowFocus: ({ state }: { state: { dataUpdatedAt: number } }): boolean =>
    Date.now() - state.dataUpdatedAt >= 5 * MINUTE_MS,
};

import { useQuery } from '@tanstack/react-query';
import type { Answer, ServiceView } from '../../../../src/app/contract';
import { MINUTE_MS } from '../../../../src/base/shared/durations';
import { type CallName, outdate } from '../api';
import { polledEvery } from '../polling/polled';

/** Reloads the answers to these calls once a minute, together, so that they tell the same story. */
export function useRefreshWhile(isNeeded: boolean, calls: readonly CallName[]): void {
  useQuery({
    queryKey: ['page', 'refresh', calls],
    queryFn: () => outdate(calls),
    enabled: isNeeded,
    // With these two, the first reload waits for its minute too.
    initialData: null,
    staleTime: Number.POSITIVE_INFINITY,
    ...polledEvery(MINUTE_MS),
  });
}

/** Whether a service is failing, or a message waits. Refusals and unreached people don't count: they need an admin. */
export const isDisrupted = (services: Answer<readonly ServiceView[]> | undefined): boolean =>
  services?.ok === true &&
  services.value.some(({ state, waitsFor, unreached, refusals }) => {
    const hasJustFailed = state === 'unsure' && unreached === undefined && refusals === undefined;
    return state === 'down' || hasJustFailed || waitsFor !== undefined;
  });

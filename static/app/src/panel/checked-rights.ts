import { useQuery } from '@tanstack/react-query';
import type { Answer } from '../../../../src/app/contract';
import { MINUTE_MS } from '../../../../src/base/shared/durations';
import { queries } from '../api';

export type CheckedRights<T> = {
  /** The view with everything that the viewer's rights allow, once they have been checked. */
  value: T | undefined;
  /** Resolves to false if the rights couldn't be checked. */
  check: () => Promise<boolean>;
  /** Like `check`, but never uses an earlier answer. */
  reload: () => Promise<boolean>;
};

/**
 * Checking a viewer's rights costs REST points, so the panel waits until they open something that needs them,
 * unless `atOnce` is set. The result is discarded when `shown` changes.
 */
export function useCheckedRights<T>(
  read: { queryKey: readonly unknown[]; queryFn: () => Promise<Answer<T>> },
  shown: object,
  { atOnce = false } = {},
): CheckedRights<T> {
  const options = { ...read, queryKey: [...read.queryKey, shown], retry: false };
  const { data } = useQuery({ ...options, enabled: atOnce, staleTime: Number.POSITIVE_INFINITY });
  async function load(staleTime: number): Promise<boolean> {
    const [result] = await Promise.allSettled([queries.fetchQuery({ ...options, staleTime })]);
    return result.status === 'fulfilled' && result.value.ok;
  }
  return {
    value: data?.ok ? data.value : undefined,
    check: () => load(data?.ok ? 5 * MINUTE_MS : 0),
    reload: () => load(0),
  };
}

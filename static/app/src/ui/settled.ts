import { useState } from 'react';

/** The last value for which nothing was loading, or undefined before the first. It lets a page draw in one piece. */
export function useSettled<T>(latest: T | undefined, isLoading: boolean): T | undefined {
  const [settled, setSettled] = useState<T>();
  if (!isLoading && settled !== latest) setSettled(latest);
  return isLoading ? settled : latest;
}

type ReadState = { data: unknown; failureCount: number; errorUpdateCount: number };

/** Whether a read is on its first attempt. Other parts of a page shouldn't wait for its retries. */
export const isAwaited = ({ data, failureCount, errorUpdateCount }: ReadState): boolean =>
  data === undefined && failureCount === 0 && errorUpdateCount === 0;

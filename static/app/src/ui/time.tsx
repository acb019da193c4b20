import { useSyncExternalStore } from 'react';
import { formatInstant } from './dates';
import { dateFormat } from './locale';

const formatInFull = dateFormat({ dateStyle: 'full', timeStyle: 'medium' });

type Props = { at: number };

export const Instant = ({ at }: Props) => (
  <time dateTime={new Date(at).toISOString()} title={formatInFull(at)}>
    {formatInstant(at)}
  </time>
);

/** Returns the current time, updated every second, for countdowns. */
export const useNow = (): number =>
  useSyncExternalStore(subscribeToSeconds, () => Math.floor(Date.now() / 1_000) * 1_000);

/** Renders the component again at these times, for a text that depends on whether they have passed. */
export function useRenderAt(...times: readonly (number | undefined)[]): void {
  useSyncExternalStore(subscribeToSeconds, () => times.filter((at) => at !== undefined && at < Date.now()).length);
}

function subscribeToSeconds(listener: () => void): () => void {
  const timer = setInterval(listener, 1_000);
  return () => clearInterval(timer);
}

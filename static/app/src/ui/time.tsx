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

/** Renders the component again at this time, for a text that depends on whether the time has passed. */
export function useRenderAt(at: number | undefined): void {
  useSyncExternalStore(subscribeToSeconds, () => at !== undefined && at < Date.now());
}

function subscribeToSeconds(listener: () => void): () => void {
  const timer = setInterval(listener, 1_000);
  return () => clearInterval(timer);
}

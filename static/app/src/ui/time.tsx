import { useSyncExternalStore } from 'react';
import { dateFormat } from './locale';

const TIME = { day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' } as const;
const formatThisYear = dateFormat(TIME);
const formatOtherYear = dateFormat({ ...TIME, year: 'numeric' });
const formatInFull = dateFormat({ dateStyle: 'full', timeStyle: 'medium' });
export const formatDay = dateFormat({ weekday: 'short', day: 'numeric', month: 'short' });

type Props = { at: number };

export const formatInstant = (at: number): string =>
  (new Date(at).getFullYear() === new Date().getFullYear() ? formatThisYear : formatOtherYear)(at);

export function Instant({ at }: Props) {
  return <Time at={at} text={formatInstant(at)} />;
}

const Time = ({ at, text }: Props & { text: string }) => (
  <time dateTime={new Date(at).toISOString()} title={formatInFull(at)}>
    {text}
  </time>
);

/** The present time to the second, for countdowns. */
export const useNow = (): number =>
  useSyncExternalStore(subscribeToSeconds, () => Math.floor(Date.now() / 1_000) * 1_000);

function subscribeToSeconds(listener: () => void): () => void {
  const timer = setInterval(listener, 1_000);
  return () => clearInterval(timer);
}

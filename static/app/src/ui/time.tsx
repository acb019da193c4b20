import { useSyncExternalStore } from 'react';
import { dayEndingAt } from './duration';

const TIME = { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' } as const;
const THIS_YEAR = new Intl.DateTimeFormat(undefined, TIME);
const OTHER_YEAR = new Intl.DateTimeFormat(undefined, { ...TIME, year: 'numeric' });
const LONG = new Intl.DateTimeFormat(undefined, { dateStyle: 'full', timeStyle: 'medium' });
const DAY = new Intl.DateTimeFormat(undefined, { weekday: 'short', day: 'numeric', month: 'short' });

export const formatDay = (at: number): string => DAY.format(at);

type Props = { at: number };

export const formatInstant = (at: number): string => (new Date(at).getFullYear() === new Date().getFullYear() ? THIS_YEAR : OTHER_YEAR).format(at);

export function Instant({ at }: Props) {
  return <Time at={at} text={formatInstant(at)} />;
}

/** The end of a period, to be read after “until”: midnight would name the next day. */
export function End({ at }: Props) {
  const day = dayEndingAt(at);
  return day === undefined ? <Instant at={at} /> : <Time at={at} text={`the end of ${DAY.format(day)}`} />;
}

const Time = ({ at, text }: Props & { text: string }) => (
  <time dateTime={new Date(at).toISOString()} title={LONG.format(at)}>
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

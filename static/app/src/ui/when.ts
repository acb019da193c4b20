import { dateFormat, locale } from './locale';

const DAY_MS = 86_400_000;
const HALF_YEAR_DAYS = 182;

const formatTime = dateFormat({ timeStyle: 'short' });
const formatNear = dateFormat({ month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' });
const formatWithYear = dateFormat({ dateStyle: 'medium', timeStyle: 'short' });
const midnightBefore = (at: number): number => new Date(at).setHours(0, 0, 0, 0);

/** `today, 5:00 PM` from yesterday to tomorrow, and the date otherwise. */
export function formatWhen(at: number): string {
  const days = Math.round((midnightBefore(at) - midnightBefore(Date.now())) / DAY_MS);
  if (Math.abs(days) > 1) return (Math.abs(days) < HALF_YEAR_DAYS ? formatNear : formatWithYear)(at);
  return `${new Intl.RelativeTimeFormat(locale(), { numeric: 'auto' }).format(days, 'day')}, ${formatTime(at)}`;
}

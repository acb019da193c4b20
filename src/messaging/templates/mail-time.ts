import type { Instant } from '../../base/shared/brand';

/** "Tue, Dec 22, 5:00 PM CET". The year is left out if it is the same as at `sentAt`. */
export function mailTime(at: Instant, timeZone = 'UTC', sentAt?: Instant): string {
  const format = (options: Intl.DateTimeFormatOptions, instant = at) =>
    new Intl.DateTimeFormat('en-US', { ...options, timeZone }).format(instant);
  const isSameYear = sentAt !== undefined && format({ year: 'numeric' }) === format({ year: 'numeric' }, sentAt);
  const day = format({ weekday: 'short', month: 'short', day: 'numeric', year: isSameYear ? undefined : 'numeric' });
  return `${day}, ${format({ timeStyle: 'short' }).replace(/\s/g, ' ')} ${zoneName(at, timeZone)}`;
}

/** Each locale abbreviates only the zones of its own region, and gives the others as an offset from GMT. */
function zoneName(at: Instant, timeZone: string): string {
  const nameIn = (locale: string): string =>
    new Intl.DateTimeFormat(locale, { timeZone, timeZoneName: 'short' })
      .formatToParts(at)
      .find(({ type }) => type === 'timeZoneName')?.value ?? timeZone;
  const american = nameIn('en-US');
  return american.startsWith('GMT') ? nameIn('en-GB') : american;
}

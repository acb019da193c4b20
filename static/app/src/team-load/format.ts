import { DATE } from '../ui/dates';
import { dateFormat, formatNumber } from '../ui/locale';

const day = dateFormat({ ...DATE, timeZone: 'UTC' });

/** Leaves out the year, so that the label fits below a chart's column. */
export const formatChartDate = (date: string): string => day(Date.parse(date));

/** Never uses days, because a working day has no fixed length. */
export function formatSeconds(seconds: number, unitDisplay: 'short' | 'long' = 'short'): string {
  const inUnit = (number: number, unit: string): string =>
    formatNumber(number, { style: 'unit', unit, unitDisplay, maximumFractionDigits: 1 });
  if (seconds < 60) return inUnit(seconds, 'second');
  return seconds < 7_200 ? inUnit(seconds / 60, 'minute') : inUnit(seconds / 3_600, 'hour');
}

/** When a round's time is up. Times are the minutes since midnight on a Monday. */

import { DAY } from './company';
import type { Memory } from './memory';
import type { StepSetup } from './setups';
import type { Step } from './step';

const HOUR = 60;
const HOURS = { 'working-hours': [9 * HOUR, 8 * HOUR], 'working-days': [0, DAY] } as const;

function workedUntil(time: number, counts: keyof typeof HOURS): number {
  const [begin, length] = HOURS[counts];
  const days = Math.floor(time / DAY);
  const today = days % 7 < 5 ? Math.min(length, Math.max(0, (time % DAY) - begin)) : 0;
  return (5 * Math.floor(days / 7) + Math.min(5, days % 7)) * length + today;
}

/** The first minute of work from this time on. */
function workBegins(time: number): number {
  const isWork = workedUntil(time + 1, 'working-hours') > workedUntil(time, 'working-hours');
  return isWork ? time : workBegins(time - (time % HOUR) + HOUR);
}

export function isPastDeadline({ now }: Memory, { deadline }: StepSetup, { age, extendedTo = 0 }: Step): boolean {
  if (deadline === undefined || now < extendedTo) return false;
  const { after, counts } = deadline;
  return (counts ? workedUntil(now, counts) - workedUntil(workBegins(now - age), counts) : age) >= after;
}

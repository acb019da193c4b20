import { headingTexts as texts } from '../texts/heading';
import { formatInstant, formatTime, isToday } from '../ui/dates';

/** "Approved, final at 11:10 AM", while the last decision of a row's approval can be undone. */
export function finalAtLabel({ state, finalAt = 0 }: { state: string; finalAt?: number }): string | undefined {
  if (state !== 'provisional' || finalAt <= Date.now()) return undefined;
  return texts.provisional(isToday(finalAt) ? texts.at(formatTime(finalAt)) : texts.on(formatInstant(finalAt)));
}

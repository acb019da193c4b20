import {
  CLOSED_STATES,
  type ClosedState,
  closedLabelOf,
  PASSED_LABELS,
} from '../../../../src/base/shared/text/closed-states';
import { headingTexts as texts } from '../texts/heading';
import { formatInstant, formatTime, isToday } from '../ui/dates';
import type { Badge } from '../ui/tone';

/** Where a closed approval stands, in the same words for every list. */
export function closedBadge(closed: ClosedState): Badge {
  const { state, by, finalAt = 0 } = closed;
  const saysWhenFinal = state === 'provisional' && finalAt > Date.now();
  const label = saysWhenFinal ? texts.final(PASSED_LABELS[by], atOrOn(finalAt)) : closedLabelOf(closed);
  return { tone: CLOSED_STATES[state].tone, label };
}

export const atOrOn = (at: number): string => (isToday(at) ? texts.at(formatTime(at)) : texts.on(formatInstant(at)));

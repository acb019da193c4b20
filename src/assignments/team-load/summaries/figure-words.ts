import { countedOffers } from '../../../base/shared/counted-offers';
import { formatDuration, plural } from '../../../base/shared/format';
import type { RoutingFigures, Timing } from '../contract';

/** Puts a pool's figures into words for its lead's summary. Undefined means that there is nothing to report. */

const withinText = (seconds: number): string =>
  `within ${formatDuration(Math.max(1, seconds) * 1_000, { units: ['hour', 'minute'] })}`;

export function acceptedOffersText(figures: RoutingFigures): string | undefined {
  const { accepted, toAnswer } = figures;
  const offers = countedOffers(figures);
  if (offers === 0) return undefined;
  const counts = `${accepted} of ${plural(offers, '# offer', '# offers')}`;
  if (toAnswer === undefined) return counts;
  const median = withinText(toAnswer.medianSeconds);
  return accepted > 1 ? `${counts}, half of them ${median}` : `${counts}, ${median}`;
}

export function timingText(timing: Timing | undefined): string | undefined {
  if (timing === undefined) return undefined;
  const median = withinText(timing.medianSeconds);
  const p90 = withinText(timing.p90Seconds);
  if (timing.count === 1) return median;
  return median === p90 ? `9 in 10 ${p90}` : `half ${median}, 9 in 10 ${p90}`;
}

export function exceptionsText({ overrides, repairs }: RoutingFigures): string | undefined {
  const parts = [
    overrides > 0 && `${plural(overrides, '# assignee', '# assignees')} changed in Jira`,
    repairs > 0 && plural(repairs, '# repair', '# repairs'),
  ];
  return parts.filter(Boolean).join(', ') || undefined;
}

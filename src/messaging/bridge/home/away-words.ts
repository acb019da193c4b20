import { APP_COMMAND } from '../../../base/app-names';
import { type Instant, isExternal } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import { dateFormatterFor } from '../../../base/time/dates';
import { firstKnownZone, NEVER, timeOfDay } from '../../../base/time/instant';
import { formatDayIn } from '../../../site/people/absence-days';
import {
  type Absence,
  absenceAt,
  appliesToPool,
  endOfAbsence,
  plannedAbsence,
  runningDelegation,
} from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { People } from '../../../site/people/core/model';
import { dayStartingAt, personIn, slackDate, untilDayOf } from '../../blocks/elements';

type Period = Pick<DelegationRule, 'from' | 'until' | 'endsMidDay' | 'timeZone'>;

const CANCEL = `${APP_COMMAND} away cancel`;

/** Names the absence by its start, so that the advice still holds after the person has planned another. */
export const howToCancel = (from: Instant, timeZone: string): string =>
  `To cancel it, type \`${CANCEL} ${typedStart(from, timeZone)}\`.`;

/** `2026-10-20`, or `2026-10-20 14:00` for an absence that begins during a day. */
export function typedStart(from: Instant, timeZone: string): string {
  const zone = firstKnownZone(timeZone) ?? 'UTC';
  const [date, time] = [dateFormatterFor(zone)(from), timeOfDay(zone, from)];
  return time === '00:00' ? date : `${date} ${time}`;
}

export function cancelledText(period: Period): string {
  const { until, endsMidDay } = period;
  if (until === NEVER) return `Your absence from ${startText(period)} is cancelled.`;
  const end = endsMidDay ? `until ${slackDate(until)}` : untilLastDay(period);
  return `Your absence from ${startText(period)} ${end} is cancelled.`;
}

/** Says whether the person is away now, in mrkdwn. */
export function availabilityText(rules: readonly DelegationRule[], at: Instant, people: People): string {
  const absence = absenceAt(rules, at);
  if (absence === undefined) return 'You’re available.';
  // An absence applies everywhere, unless a lead has set it for their own pools.
  const rulesForAllPools = rules.filter((rule) => appliesToPool(rule, undefined));
  const isEverywhere = absenceAt(rulesForAllPools, at) !== undefined;
  const state = isEverywhere ? 'You’re away.' : 'A lead marked you as away in their pools.';
  const away = `${state}${returnText(periodOf(absence, rules))}`;
  const delegation = runningDelegation(rules, at);
  if (delegation === undefined) return away;
  const ends = delegation.until < absence.until ? ` ${untilLastDay(delegation)}` : '';
  return `${away} ${delegatesText(delegation, people)}${ends}.`;
}

/** Describes a planned absence, or a delegation limited to certain definitions, in mrkdwn. */
export function ruleText(rule: DelegationRule, at: Instant, people: People): string {
  const { from, to, definitions } = rule;
  if (definitions === 'all') {
    const delegates = to.length === 0 ? '' : ` ${delegatesText(rule, people)}.`;
    return `${plannedText(rule)}${delegates}`;
  }
  const kinds = plural(definitions.length, '# kind of approval', '# kinds of approval');
  return `${delegatesText(rule, people)} on ${kinds} ${from > at ? `from ${startText(rule)} ` : ''}${untilLastDay(rule)}.`;
}

export const plannedText = (period: Period): string => `You’ll be away from ${startText(period)}.${returnText(period)}`;

/** Describes the next absence that hasn't begun. Empty if there is none. */
export function nextAbsenceText(rules: readonly DelegationRule[], at: Instant): string {
  const planned = plannedAbsence(rules, at);
  return planned === undefined ? '' : ` ${plannedText(periodOf(planned, rules))} To cancel it, type \`${CANCEL}\`.`;
}

/** An absence can span several rules. The one that ends it says whether the person returns during a day. */
const periodOf = (absence: Absence, rules: readonly DelegationRule[]): Period => ({
  ...absence,
  ...endOfAbsence(absence, rules),
  endsMidDay: rules.find(({ until }) => until === absence.until)?.endsMidDay,
});

// Slack shows a date in the zone of the reader's device, so a day whose zone is known is written out.

const startText = ({ from, timeZone }: Period): string =>
  timeZone !== undefined && timeOfDay(timeZone, from) === '00:00' ? formatDayIn(from, timeZone) : slackDate(from);

export const untilLastDay = ({ until, timeZone }: Period): string =>
  timeZone === undefined ? untilDayOf(until) : `until the end of ${formatDayIn(until - 1, timeZone)}`;

function returnText({ until, endsMidDay, timeZone }: Period): string {
  if (until === NEVER) return '';
  if (endsMidDay) return ` Back: ${slackDate(until)}.`;
  return ` First day back: ${timeZone === undefined ? dayStartingAt(until) : formatDayIn(until, timeZone)}.`;
}

function delegatesText({ to: delegates }: DelegationRule, people: People): string {
  const names = delegates.map(
    (id) => personIn(people, id) + (isExternal(id) ? ' (only where an admin has named this address)' : ''),
  );
  return `${names.join(', ')} can decide for you`;
}

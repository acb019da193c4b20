import { APP_COMMAND } from '../../../base/app-names';
import { type Instant, isExternal } from '../../../base/shared/brand';
import { plural } from '../../../base/shared/format';
import { NEVER } from '../../../base/time/instant';
import {
  type Absence,
  absenceAt,
  appliesToPool,
  plannedAbsence,
  runningDelegation,
} from '../../../site/people/core/absence';
import type { DelegationRule } from '../../../site/people/core/delegation';
import type { People } from '../../../site/people/core/model';
import { dayStartingAt, personIn, slackDate, untilDayOf } from '../../blocks/elements';

type Period = Pick<DelegationRule, 'from' | 'until' | 'endsMidDay'>;

export const HOW_TO_CANCEL = `To cancel it, type \`${APP_COMMAND} away cancel\`.`;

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
  const ends = delegation.until < absence.until ? ` ${untilDayOf(delegation.until)}` : '';
  return `${away} ${delegatesText(delegation, people)}${ends}.`;
}

/** Describes a planned absence, or a delegation limited to certain definitions, in mrkdwn. */
export function ruleText(rule: DelegationRule, at: Instant, people: People): string {
  const { from, until, to, definitions } = rule;
  if (definitions === 'all') {
    const delegates = to.length === 0 ? '' : ` ${delegatesText(rule, people)}.`;
    return `${plannedText(rule)}${delegates}`;
  }
  const kinds = plural(definitions.length, '# kind of approval', '# kinds of approval');
  return `${delegatesText(rule, people)} on ${kinds} ${from > at ? `from ${slackDate(from)} ` : ''}${untilDayOf(until)}.`;
}

export const plannedText = (period: Period): string =>
  `You’ll be away from ${slackDate(period.from)}.${returnText(period)}`;

/** Describes the next absence that hasn't begun. Empty if there is none. */
export function nextAbsenceText(rules: readonly DelegationRule[], at: Instant): string {
  const planned = plannedAbsence(rules, at);
  return planned === undefined ? '' : ` ${plannedText(periodOf(planned, rules))} ${HOW_TO_CANCEL}`;
}

/** An absence can span several rules. The one that ends it says whether the person returns during a day. */
const periodOf = (absence: Absence, rules: readonly DelegationRule[]): Period => ({
  ...absence,
  endsMidDay: rules.find(({ until }) => until === absence.until)?.endsMidDay,
});

function returnText({ until, endsMidDay }: Period): string {
  if (until === NEVER) return '';
  return endsMidDay ? ` Back: ${slackDate(until)}.` : ` First day back: ${dayStartingAt(until)}.`;
}

function delegatesText({ to: delegates }: DelegationRule, people: People): string {
  const names = delegates.map(
    (id) => personIn(people, id) + (isExternal(id) ? ' (only where an admin has named this address)' : ''),
  );
  return `${names.join(', ')} can decide for you`;
}

import type { Instant } from '../../../base/shared/brand';
import { type DelegationRule, MAX_RULES, overlaps } from './delegation';

/** Lasts from `from` until just before `until`. */
export type Absence = { readonly from: Instant; readonly until: Instant };

/** Ended absences are kept this long, because routing needs to know who has recently returned. */
const ENDED_MS = 30 * 86_400_000;

/** A person who delegates only some definitions is still at work. */
const isAbsence = ({ definitions }: DelegationRule): boolean => definitions === 'all';

export const isActiveAbsence = (rule: DelegationRule, at: Instant): boolean =>
  isAbsence(rule) && rule.from <= at && at < rule.until;

/** Without a pool, only absences that apply everywhere count. */
export const appliesToPool = ({ pools }: DelegationRule, pool: string | undefined): boolean =>
  pools === undefined || pools.some((each) => each === pool);

export const isPlanned = (rule: DelegationRule, at: Instant): boolean => isAbsence(rule) && rule.from > at;

/**
 * Returns absences, oldest first. Rules that overlap or touch are merged, so every `until` is a time when the person
 * really returns.
 */
export function absencesIn(rules: readonly DelegationRule[]): readonly Absence[] {
  const absences: { from: Instant; until: Instant }[] = [];
  for (const { from, until } of rules.filter(isAbsence).sort((one, other) => one.from - other.from)) {
    const last = absences.at(-1);
    if (last !== undefined && from <= last.until) last.until = Math.max(last.until, until);
    else absences.push({ from, until });
  }
  return absences;
}

export const absenceAt = (rules: readonly DelegationRule[], at: Instant): Absence | undefined =>
  absencesIn(rules).find(({ from, until }) => from <= at && at < until);

/** 23 hours, so that the short day when the clocks go forward still counts. */
const WHOLE_DAY_MS = 23 * 3_600_000;

/** The current and planned absences of a day or more. */
export const longAbsencesIn = (absences: readonly Absence[] | undefined, at: Instant): readonly Absence[] =>
  absences?.filter(({ from, until }) => until > at && until - from >= WHOLE_DAY_MS) ?? [];

/** The next absence that hasn't begun. */
export const plannedAbsence = (rules: readonly DelegationRule[], at: Instant): Absence | undefined =>
  absencesIn(rules.filter((rule) => isPlanned(rule, at)))[0];

/** The rule that names the delegates of a person who is away. Such rules never overlap. */
export const runningDelegation = (rules: readonly DelegationRule[], at: Instant): DelegationRule | undefined =>
  rules.find((rule) => isActiveAbsence(rule, at) && rule.to.length > 0);

const cutOffAt = (rule: DelegationRule, end: Instant): DelegationRule => ({
  ...rule,
  until: Math.min(rule.until, end),
});

/** Drops rules that were canceled before they began. Keeps ended rules for 30 days, up to the latest `MAX_RULES`. */
export function rulesToKeep(rules: readonly DelegationRule[], at: Instant): readonly DelegationRule[] {
  const recent = rules.filter(({ from, until }) => from < until && until > at - ENDED_MS);
  const ended = recent.filter(({ until }) => until <= at).sort((one, other) => one.until - other.until);
  return [...ended.slice(-MAX_RULES), ...recent.filter(({ until }) => until > at)];
}

/** Adds `away`, a rule without delegates, in place of the absences that it corrects. */
export function withAbsence(
  rules: readonly DelegationRule[],
  away: DelegationRule,
  at: Instant,
): readonly DelegationRule[] {
  if (away.pools !== undefined) {
    const isReplaced = (rule: DelegationRule) => rule.pools?.some((pool) => appliesToPool(away, pool));
    return [...rules.map((rule) => (isReplaced(rule) ? cutOffAt(rule, at) : rule)), away];
  }
  if (away.from <= at) return withCurrentAbsence(rules, away);
  return [...rules.filter((rule) => !(isPlanned(rule, at) && rule.to.length === 0 && overlaps(rule, away))), away];
}

/**
 * An active delegation ends no later than the absence and is never extended, because only the person may choose how
 * long a delegate decides for them.
 */
function withCurrentAbsence(rules: readonly DelegationRule[], away: DelegationRule): readonly DelegationRule[] {
  const at = away.from;
  const others = rules.map((rule) =>
    isActiveAbsence(rule, at) ? cutOffAt(rule, rule.to.length === 0 ? at : away.until) : rule,
  );
  const isCovering = (rule: DelegationRule) => isActiveAbsence(rule, at) && rule.until === away.until;
  return others.some(isCovering)
    ? others.map((rule) => (isCovering(rule) ? { ...rule, endsMidDay: away.endsMidDay } : rule))
    : [...others, away];
}

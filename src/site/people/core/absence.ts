import type { Instant } from '../../../base/shared/brand';
import { type DelegationRule, MAX_RULES, overlaps } from './delegation';

/**
 * An absence is stored as a delegation rule that covers all approval definitions, with or without delegates in `to`.
 * One that the lead of a pool entered has `pools`, and applies only to the work that is routed in those pools.
 */

/** Lasts from `from` until just before `until`. */
export type Absence = { readonly from: Instant; readonly until: Instant };

/** Ended absences are kept this long, because routing needs to know who has recently returned. */
export const KEEP_ENDED_MS = 30 * 86_400_000;

/** A person who delegates only some definitions is still at work. */
const isAbsence = ({ definitions }: DelegationRule): boolean => definitions === 'all';

export const isActiveAbsence = (rule: DelegationRule, at: Instant): boolean =>
  isAbsence(rule) && rule.from <= at && at < rule.until;

/** Without a pool, only absences that apply everywhere count. */
export const appliesToPool = ({ pools }: DelegationRule, pool: string | undefined): boolean =>
  pools === undefined || pools.some((id) => id === pool);

export const isPlanned = (rule: DelegationRule, at: Instant): boolean => isAbsence(rule) && rule.from > at;

/**
 * Returns absences, oldest first. Rules that overlap or touch are merged, so every `until` is a time when the person
 * really returns.
 */
export function absencesIn(rules: readonly DelegationRule[]): readonly Absence[] {
  const absences: { from: Instant; until: Instant }[] = [];
  for (const { from, until } of rules.filter(isAbsence).sort((a, b) => a.from - b.from)) {
    const last = absences.at(-1);
    if (last !== undefined && from <= last.until) last.until = Math.max(last.until, until);
    else absences.push({ from, until });
  }
  return absences;
}

export const absenceAt = (rules: readonly DelegationRule[], at: Instant): Absence | undefined =>
  absencesIn(rules).find(({ from, until }) => from <= at && at < until);

/** When a person returns. Every reader sees the day that `until` has in `timeZone`. */
export type AbsenceEnd = { readonly until: Instant; readonly timeZone?: string };

/** An absence can span several rules. The one that ends it has the zone of the first day back. */
export const endOfAbsence = ({ until }: Pick<Absence, 'until'>, rules: readonly DelegationRule[]): AbsenceEnd => ({
  until,
  timeZone: rules.find((rule) => isAbsence(rule) && rule.until === until)?.timeZone,
});

/** 23 hours, so that the short day when the clocks go forward still counts. */
const WHOLE_DAY_MS = 23 * 3_600_000;

/** The current and planned absences of a day or more. */
export const longAbsencesIn = (absences: readonly Absence[] | undefined, at: Instant): readonly Absence[] =>
  absences?.filter(({ from, until }) => until > at && until - from >= WHOLE_DAY_MS) ?? [];

/** The next absence that hasn't begun. */
export const plannedAbsence = (rules: readonly DelegationRule[], at: Instant): Absence | undefined =>
  absencesIn(plannedRules(rules, at))[0];

/** The rule that names the delegates of a person who is away. Such rules never overlap. */
export const runningDelegation = (rules: readonly DelegationRule[], at: Instant): DelegationRule | undefined =>
  rules.find((rule) => isActiveAbsence(rule, at) && rule.to.length > 0);

/**
 * The running absence as one rule, for a form to edit. It can be stored as several, such as a delegation within a longer
 * absence. This one has the delegation's ID and delegates, and the latest end.
 */
export function currentAbsence(rules: readonly DelegationRule[], at: Instant): DelegationRule | undefined {
  const active = rules.filter((rule) => isActiveAbsence(rule, at));
  const main = runningDelegation(active, at) ?? active.find(({ pools }) => pools === undefined) ?? active[0];
  return main && withLatestEnd(main, active);
}

/** Stores the running absence as the one rule that `currentAbsence` describes, and ends its other rules. */
export function withCurrentAbsenceMerged(rules: readonly DelegationRule[], at: Instant): readonly DelegationRule[] {
  const current = currentAbsence(rules, at);
  return rules.map((rule) => {
    if (rule.id === current?.id) return current;
    return isActiveAbsence(rule, at) ? cutOffAt(rule, at) : rule;
  });
}

export function withLatestEnd(rule: DelegationRule, others: readonly DelegationRule[]): DelegationRule {
  const { until, endsMidDay, timeZone } = others.reduce(
    (last, other) => (other.until > last.until ? other : last),
    rule,
  );
  return { ...rule, until, endsMidDay, timeZone };
}

/** The planned rules that begin at `from`, or else all rules of the next absence. Earliest first. */
export function rulesToCancel(
  rules: readonly DelegationRule[],
  at: Instant,
  from?: Instant,
): readonly DelegationRule[] {
  const planned = plannedRules(rules, at);
  if (from !== undefined) return planned.filter((rule) => rule.from === from);
  const absenceEnd = plannedAbsence(rules, at)?.until ?? at;
  return planned.filter(({ until }) => until <= absenceEnd);
}

/** Earliest first. */
export const plannedRules = (rules: readonly DelegationRule[], at: Instant): readonly DelegationRule[] =>
  rules.filter((rule) => isPlanned(rule, at)).sort((one, other) => one.from - other.from);

const cutOffAt = (rule: DelegationRule, end: Instant): DelegationRule => ({
  ...rule,
  until: Math.min(rule.until, end),
});

/** Drops rules that were canceled before they began. Keeps ended rules for 30 days, up to the latest `MAX_RULES`. */
export function rulesToKeep(rules: readonly DelegationRule[], at: Instant): readonly DelegationRule[] {
  const recent = rules.filter(({ from, until }) => from < until && until > at - KEEP_ENDED_MS);
  const ended = recent.filter(({ until }) => until <= at).sort((a, b) => a.until - b.until);
  return [...ended.slice(-MAX_RULES), ...recent.filter(({ until }) => until > at)];
}

/** Adds `away`, a rule without delegates, in place of the absences that it corrects. */
export function withAbsence(
  rules: readonly DelegationRule[],
  away: DelegationRule,
  at: Instant,
): readonly DelegationRule[] {
  if (away.pools !== undefined) return withPoolAbsence(rules, away, at);
  if (away.from <= at) return withCurrentAbsence(rules, away);
  return withPlannedAbsence(rules, away, at);
}

/** A lead's entry ends the earlier entries of leads for any of the same pools. */
function withPoolAbsence(
  rules: readonly DelegationRule[],
  away: DelegationRule,
  at: Instant,
): readonly DelegationRule[] {
  const sharesPool = (rule: DelegationRule) => rule.pools?.some((pool) => appliesToPool(away, pool));
  return [...rules.map((rule) => (sharesPool(rule) ? cutOffAt(rule, at) : rule)), away];
}

/** A planned absence replaces the planned ones that it overlaps, unless they name a delegate. */
function withPlannedAbsence(
  rules: readonly DelegationRule[],
  away: DelegationRule,
  at: Instant,
): readonly DelegationRule[] {
  const isReplaced = (rule: DelegationRule) => isPlanned(rule, at) && rule.to.length === 0 && overlaps(rule, away);
  return [...rules.filter((rule) => !isReplaced(rule)), away];
}

/**
 * A current absence replaces an active one without delegates. One with delegates is shortened to the new end, but never
 * extended, because only the person may choose how long a delegate decides for them.
 */
function withCurrentAbsence(rules: readonly DelegationRule[], away: DelegationRule): readonly DelegationRule[] {
  const start = away.from;
  const shortened = rules.map((rule) => {
    if (!isActiveAbsence(rule, start)) return rule;
    return cutOffAt(rule, rule.to.length === 0 ? start : away.until);
  });

  const coversAbsence = (rule: DelegationRule) => isActiveAbsence(rule, start) && rule.until === away.until;
  if (!shortened.some(coversAbsence)) return [...shortened, away];
  // A delegation already marks the person as away for the whole time, so no second rule is needed.
  return shortened.map((rule) =>
    coversAbsence(rule) ? { ...rule, endsMidDay: away.endsMidDay, timeZone: away.timeZone } : rule,
  );
}

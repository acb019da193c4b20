import { isSameName, textKey } from '../../../base/shared/names';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import type { ListMapper, MapIds } from '../../../site/subjects/core/naming';
import { listValuesIn, mayHaveList, savedValuesOf } from '../../../site/subjects/core/values/list-values';
import type { Demand } from '../../schema/assignment-schema';
import type { RoutingRule } from '../../schema/table-schema';

/**
 * A rule can take required skills from a field, such as Components. Members have skills only by name, so the rule keeps
 * the ID of the value that each of those names stands for. After "Payments" is renamed to "Billing", a member with
 * either skill qualifies.
 */

/** `own` has a member's skills, normalized with `textKey`. */
export const hasSkill = (own: ReadonlySet<string>, skill: string, formerSkills: Demand['formerSkills'] = []): boolean =>
  own.has(textKey(skill)) || formerSkills.some(({ now, was }) => now === skill && own.has(textKey(was)));

/** The work item's values that members may still have under an earlier name. */
export function formerSkillsOf(
  { skillsFrom = '', skillIds = [] }: RoutingRule,
  facts: SubjectFacts,
): NonNullable<Demand['formerSkills']> {
  if (skillIds.length === 0) return [];
  return listValuesIn(facts, fieldOf(skillsFrom) ?? '').flatMap(({ id, name: now }) =>
    skillIds.flatMap((saved) => (saved.id === id && !isSameName(saved.name, now) ? [{ now, was: saved.name }] : [])),
  );
}

/** Visits the skills of the rules that take skills from a list. `skillsIn` returns those of a pool's members. */
export const mapSkillIds =
  (skillsIn: (pool: string) => readonly string[]): MapIds<readonly RoutingRule[]> =>
  (rules, _toIds, _toSpaces, toList) =>
    toList === undefined ? rules : rules.map((rule) => withSkillIds(rule, skillsIn, toList));

function withSkillIds(
  rule: RoutingRule,
  skillsIn: (pool: string) => readonly string[],
  toList: ListMapper,
): RoutingRule {
  const field = fieldOf(rule.skillsFrom ?? '');
  if (field === undefined || !mayHaveList(field)) return withoutSkillIds(rule);
  const pools = [rule.pool, rule.fallbackPool].filter((id) => id !== undefined);
  const names = [...new Set(pools.flatMap(skillsIn))];
  if (names.length === 0) return withoutSkillIds(rule);
  const { saved } = toList({ field, names, saved: savedValuesOf(names, rule.skillIds) });
  return saved.length === 0 ? withoutSkillIds(rule) : { ...rule, skillIds: saved };
}

export const withoutSkillIds = (rule: RoutingRule): RoutingRule =>
  rule.skillIds === undefined ? rule : { ...rule, skillIds: undefined };

import type { AccountId, DefinitionId } from '../../../base/shared/brand';
import { nameKey } from '../../../base/shared/names';
import { type ApprovalFact, approvalFactOf, definitionsIn } from '../../../site/subjects/core/approval-fact';
import { compile, createFactReader } from '../../../site/subjects/core/condition';
import { aliasFact } from '../../../site/subjects/core/fact-fields';
import type { SubjectFacts } from '../../../site/subjects/core/model';
import { type MapIds, mapConditionIds } from '../../../site/subjects/core/naming';
import type { Assignment, Demand } from '../../schema/assignment-schema';
import type { PoolRule, PriorityOrder, RoutingRule } from '../../schema/table-schema';
import { deferralOf } from '../assignment';
import type { Switches } from '../switches';
import { formerSkillsOf } from './skills';

/** The facts about a work item that rules can use. */
export type ItemFacts = {
  readonly facts: SubjectFacts;
  /** The approvals that the rules test. `facts` says which of them are approved. */
  readonly approvals?: readonly ApprovalFact[];
  readonly reporter?: AccountId;
  /** The id of the parent work item. */
  readonly parent?: string;
  readonly brief?: Demand['brief'];
};

/** The winning rule, with its index in the table. */
export type Match = { readonly index: number; readonly rule: PoolRule; readonly demand: Demand };

/** The first matching rule says "not yet". */
export type NotYet = {
  readonly index: number;
  readonly rule: RoutingRule;
  /** The approvals that the work item waits for. */
  readonly approvals: readonly ApprovalFact[];
  /** Whether the wait can't end until someone starts an approval. */
  readonly needsStart: boolean;
  /** The other facts that can end the wait if they change. */
  readonly facts: readonly string[];
  /** The rule that is likely to get the work item afterward. Omitted if no rule has a pool. */
  readonly next?: Match;
};

/** Rules that are ready for matching. */
export type Table = {
  readonly rules: readonly RoutingRule[];
  readonly match: (item: ItemFacts) => Match | undefined;
  readonly notYet: (item: ItemFacts) => NotYet | undefined;
};

/** The rules of a space in which routing is on. */
export type RulesInForce = {
  readonly version: number;
  readonly savedAt?: number;
  /** When routing was last turned on. */
  readonly since: number;
  /** The rules as they were saved. They say which pool a work item belongs to. */
  readonly published: Table;
  /** The same rules under the switches (off, shadow, or on) of the space and its pools. They say who is asked now. */
  readonly switched: Table;
  readonly pools: Switches['pools'];
  readonly testedFields: readonly string[];
  /** For each field in a condition, the version since which Baton has followed its edits. */
  readonly testedSince?: Readonly<Record<string, number>>;
  readonly testsApprovals: boolean;
};

export const mapRuleIds: MapIds<readonly RoutingRule[]> = (rules, ...mappers) =>
  rules.map((rule) => (rule.when ? { ...rule, when: mapConditionIds(rule.when, ...mappers) } : rule));

/** The approval definitions that the rules test, unless the rules are off. */
export const approvalsTestedBy = (rules: readonly RoutingRule[]): readonly DefinitionId[] => [
  ...new Set(rules.flatMap(({ mode, when }) => (mode === 'off' ? [] : definitionsIn(when)))),
];

const APPLIED_RULE = 'applied-rule';

/**
 * Adds the name of the work item's current rule to its facts. If a condition can't be evaluated, because Baton can't
 * read a field's value, that rule goes on matching, and only a wait for an approval can begin to.
 */
export function withAppliedRule(item: ItemFacts, assignment: Assignment): ItemFacts {
  const applied = deferralOf(assignment) ?? assignment.routing;
  return applied ? { ...item, facts: { ...item.facts, [APPLIED_RULE]: [applied.ruleName] } } : item;
}

/** Compiles a table once for many work items. The returned function lists the indexes of all matching rules. */
export function compileMatcher(rules: readonly RoutingRule[]): (facts: SubjectFacts) => readonly number[] {
  const tests = rules.flatMap(({ mode, name, when }, index) =>
    mode === 'off' ? [] : [{ index, name, holds: when && compile(when), awaited: approvalsAwaitedAt(rules, index) }],
  );
  return (facts) => {
    const read = createFactReader(facts);
    // A value that can't be checked must not let work skip its wait for an approval.
    const matchesInDoubt = ({ name, awaited }: (typeof tests)[number]) =>
      facts[APPLIED_RULE]?.includes(name) || awaited.some((id) => read(approvalFactOf(id)).length === 0);
    return tests
      .filter((test) => test.holds === undefined || (test.holds(read) ?? matchesInDoubt(test)))
      .map(({ index }) => index);
  };
}

/** The approvals that a "not yet" rule may wait for, which it or a rule above it tests. */
const approvalsAwaitedAt = (rules: readonly RoutingRule[], index: number): readonly DefinitionId[] =>
  rules[index]?.notYet ? approvalsTestedBy(rules.slice(0, index + 1)) : [];

export const hasPool = (rule: RoutingRule | undefined): rule is PoolRule => rule?.pool !== undefined;

/**
 * The first match wins. The result is undefined if no rule matches, or if the first one says "not yet". `priorities`
 * lists the most urgent first.
 */
export function compileTable(
  rules: readonly RoutingRule[],
  priorities: PriorityOrder,
): (item: ItemFacts) => Match | undefined {
  const matches = compileMatcher(rules);
  return (item) => {
    const [index = -1, ...later] = matches(item.facts);
    const rule = rules[index];
    if (!hasPool(rule)) return undefined;
    return { index, rule, demand: { ...demandOf(rule, item, priorities), alsoMatched: unlessEmpty(later) } };
  };
}

/** What the rule asks of a person for this work item, and whom it prefers. `brief` has the facts that offers show. */
export function demandOf(
  rule: RoutingRule,
  { facts, reporter, parent, brief }: ItemFacts,
  priorities: PriorityOrder,
): Demand {
  const { prefer, skills, skillsFrom = '', excludesReporter } = rule;
  const components = prefer.includes('component') ? (facts['field:components'] ?? []) : [];
  const fieldValues = Object.hasOwn(facts, skillsFrom) ? (facts[skillsFrom] ?? []) : [];
  // An alias only repeats another value, as a language's code does, so it isn't a skill of its own.
  const skillsFromField = fieldValues.filter((value) => !facts[aliasFact(skillsFrom)]?.includes(value));
  return {
    brief,
    urgency: urgencyOf(facts, priorities),
    skills: unlessEmpty([...new Set([...skills, ...skillsFromField.map((skill) => skill.slice(0, MAX_SKILL_CHARS))])]),
    formerSkills: unlessEmpty(formerSkillsOf(rule, facts)),
    excluded: excludesReporter ? reporter : undefined,
    parent: prefer.includes('parent') ? parent : undefined,
    topics: unlessEmpty([
      ...components.map((name) => `component:${nameKey(name)}`),
      ...(prefer.includes('reporter') && reporter !== undefined ? [`reporter:${reporter}`] : []),
    ]),
  };
}

/** 0 is the most urgent. Work without a priority comes last. */
function urgencyOf(facts: SubjectFacts, { priorities, priorityIds }: PriorityOrder): number {
  const [id] = facts['id:priority'] ?? [];
  // A priority that is newer than the stored list may be the highest.
  if (priorityIds !== undefined && id !== undefined) return Math.max(0, priorityIds.indexOf(id));
  const rank = priorities.indexOf(facts.priority?.[0] ?? '');
  return rank === -1 ? priorities.length : rank;
}

/** Limits the length of a skill, because skills can come from a field that contains long text. */
const MAX_SKILL_CHARS = 100;

const unlessEmpty = <T>(list: readonly T[]): readonly T[] | undefined => (list.length === 0 ? undefined : list);

import { nameKey } from '../../../shared/names';
import type { Condition } from '../../../subjects/core/condition';
import { type Formula, isSatisfiable, toFormula } from '../../../subjects/core/satisfiable';
import type { RoutingWarning } from '../../api/contract';
import type { Rule } from '../table-schema';

const ALWAYS: Condition = { op: 'all', of: [] };
const STEPS_PER_RULE = 10_000;

type Earlier = { readonly index: number; readonly fails: Formula };

/** Rules that no work item of the space can reach. Never reports one that can run. */
export function unreachableRules(rules: readonly Rule[], spaceKey: string): readonly RoutingWarning[] {
  const inSpace = [
    toFormula({ op: 'is', fact: 'project', values: [spaceKey] }),
    // Only pages have this fact.
    toFormula({ op: 'exists', fact: 'space' }, false),
  ];
  const active = rules.flatMap(({ mode, when = ALWAYS }, index) =>
    mode === 'off' ? [] : [{ index, holds: toFormula(when), fails: toFormula(when, false) }],
  );
  return active.flatMap(({ index, holds }, position) => {
    const found = whyUnreachable([...inSpace, holds], active.slice(0, position));
    return found === undefined ? [] : [{ field: `rules[${index}].when`, ...found }];
  });
}

function whyUnreachable(
  given: readonly Formula[],
  earlier: readonly Earlier[],
): Omit<RoutingWarning, 'field'> | undefined {
  const budget = { steps: STEPS_PER_RULE };
  const isCoveredBy = (others: readonly Earlier[]): boolean =>
    !isSatisfiable([...given, ...others.map(({ fails }) => fails)], budget);
  if (isCoveredBy([])) return { text: 'Never runs, because no work item here can meet its conditions. Change them.' };
  const hiddenBy = earlier.find((each) => isCoveredBy([each]))?.index;
  if (hiddenBy !== undefined) {
    return { text: `Never runs, because rule ${hiddenBy + 1} matches first. Reorder or change the rules.`, hiddenBy };
  }
  return isCoveredBy(earlier)
    ? { text: 'Never runs, because the rules above it match first. Reorder or change the rules.' }
    : undefined;
}

/** What Jira has: the names of priorities and statuses, and the ids of fields. */
export type Vocabulary = Readonly<Record<'priority' | 'status' | 'fields', readonly string[]>>;

/** Priorities, statuses and custom fields that were mistyped, renamed or deleted. */
export function unknownNames(rules: readonly Rule[], known: Vocabulary): readonly RoutingWarning[] {
  return rules.flatMap(({ mode, when = ALWAYS, skillsFrom = '' }, index) => {
    if (mode === 'off') return [];
    return Object.entries({ when: unknownIn(when, known), skillsFrom: unknownField(skillsFrom, known) }).flatMap(
      ([member, [first]]) =>
        first === undefined
          ? []
          : [{ field: `rules[${index}].${member}`, text: `This space has no ${first}. Choose another.` }],
    );
  });
}

function unknownIn(condition: Condition, known: Vocabulary): readonly string[] {
  if ('of' in condition) return [condition.of].flat().flatMap((each) => unknownIn(each, known));
  const { fact } = condition;
  if (condition.op !== 'is' || (fact !== 'priority' && fact !== 'status')) return unknownField(fact, known);
  const names = new Set(known[fact].map(nameKey));
  return condition.values.filter((value) => !names.has(nameKey(value))).map((value) => `${fact} “${value}”`);
}

function unknownField(fact: string, { fields }: Vocabulary): readonly string[] {
  const id = /^field:(customfield_\d+)$/.exec(fact)?.[1];
  return id === undefined || fields.includes(id) ? [] : [`field ${id}`];
}

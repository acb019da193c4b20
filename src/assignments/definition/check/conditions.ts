import { APPROVED, approvalFactOf, definitionsIn } from '../../../site/subjects/core/approval-fact';
import { type Condition, factsOf } from '../../../site/subjects/core/condition';
import { type Dictionary, mapConditionIds, namedValuesIn, unmatchedNames } from '../../../site/subjects/core/naming';
import { type Formula, isSatisfiable, toFormula } from '../../../site/subjects/core/satisfiable';
import type { RoutingRule, RoutingWarning } from '../../schema/table-schema';

/**
 * Warnings about the conditions of routing rules. The first matching rule wins, so a rule is reachable only if some
 * work item can meet its condition and fail all earlier ones. `isSatisfiable` decides that from the conditions alone.
 */

const ALWAYS: Condition = { op: 'all', of: [] };
/** Limits the solver's work. If the steps run out, the rule gets no warning. */
const STEPS_PER_RULE = 10_000;

type EarlierRule = { readonly index: number; readonly fails: Formula };

const negationOf = (condition: Condition): Formula => toFormula(condition, false);

/** Finds rules that no work item of the space can reach. It never reports a reachable rule. */
export function unreachableRules(rules: readonly RoutingRule[], spaceKey: string): readonly RoutingWarning[] {
  const inSpace = [
    toFormula({ op: 'is', fact: 'project', values: [spaceKey] }),
    // The `space` fact exists only for pages, never for work items.
    negationOf({ op: 'exists', fact: 'space' }),
  ];
  const active = rules.flatMap(({ mode, when = ALWAYS }, index) =>
    mode === 'off' ? [] : [{ index, holds: toFormula(when), fails: negationOf(when) }],
  );
  return active.flatMap(({ index, holds }, position) => {
    const found = whyUnreachable([...inSpace, holds], active.slice(0, position));
    return found === undefined ? [] : [{ field: `rules[${index}].when`, ...found }];
  });
}

function whyUnreachable(
  requirements: readonly Formula[],
  earlier: readonly EarlierRule[],
): Omit<RoutingWarning, 'field'> | undefined {
  const budget = { steps: STEPS_PER_RULE };
  const isCoveredBy = (others: readonly EarlierRule[]): boolean =>
    !isSatisfiable([...requirements, ...others.map(({ fails }) => fails)], budget);
  const isImpossible = isCoveredBy([]);
  if (isImpossible) return { text: 'Never runs, because no work item here can meet its conditions. Change them.' };
  const hiddenBy = earlier.find((rule) => isCoveredBy([rule]))?.index;
  if (hiddenBy !== undefined) {
    return { text: `Never runs, because rule ${hiddenBy + 1} matches first. Reorder or change the rules.`, hiddenBy };
  }
  return isCoveredBy(earlier)
    ? { text: 'Never runs, because the rules above it match first. Reorder or change the rules.' }
    : undefined;
}

/**
 * A "not yet" rule holds work back until another rule matches. This warns if no rule could ever route that work, or if
 * the rule holds approved work instead of unapproved work.
 */
export function endlessWaits(rules: readonly RoutingRule[]): readonly RoutingWarning[] {
  const hasPoolRule = rules.some(({ mode, notYet }) => mode !== 'off' && !notYet);
  return rules.flatMap(({ mode, notYet, when = ALWAYS }, index) => {
    if (mode === 'off' || !notYet) return [];
    if (!hasPoolRule) {
      const text = 'Work items would wait forever, because no rule that is turned on has a pool. Add one.';
      return [{ field: `rules[${index}].strategy`, text }];
    }
    const unapproved = definitionsIn(when).map((id) =>
      negationOf({ op: 'is', fact: approvalFactOf(id), values: [APPROVED] }),
    );
    if (unapproved.length === 0) return [];
    const canHoldUnapprovedWork = isSatisfiable([toFormula(when), ...unapproved], { steps: STEPS_PER_RULE });
    if (canHoldUnapprovedWork) return [];
    const text = 'Holds only work that is already approved. To wait for the approval, choose “isn’t approved”.';
    return [{ field: `rules[${index}].when`, text }];
  });
}

/** The values that exist in a space, and the IDs of the rules' fields that don't. */
type SpaceVocabulary = { readonly dictionary: Dictionary; readonly deletedFields: readonly string[] };

/** Values and custom fields that were mistyped, renamed or deleted. */
export function unknownNames(rules: readonly RoutingRule[], vocabulary: SpaceVocabulary): readonly RoutingWarning[] {
  return rules.flatMap(({ mode, when = ALWAYS, skillsFrom = '' }, index) => {
    if (mode === 'off') return [];
    return [
      ...warningAboutFirst(`rules[${index}].when`, unknownIn(when, vocabulary)),
      ...warningAboutFirst(`rules[${index}].skillsFrom`, unknownField(skillsFrom, vocabulary)),
    ];
  });
}

const warningAboutFirst = (field: string, [unknownName]: readonly string[]): readonly RoutingWarning[] =>
  unknownName === undefined ? [] : [{ field, text: `This space has no ${unknownName}. Choose another.` }];

const unknownIn = (condition: Condition, vocabulary: SpaceVocabulary): readonly string[] => [
  ...namedValuesIn(condition, mapConditionIds).flatMap((naming) =>
    unmatchedNames(vocabulary.dictionary, naming).map(
      (name) => `${naming.field === 'issuetype' ? 'type' : naming.field} “${name}”`,
    ),
  ),
  ...factsOf(condition).flatMap((fact) => unknownField(fact, vocabulary)),
];

function unknownField(fact: string, { deletedFields }: SpaceVocabulary): readonly string[] {
  const id = /^field:(customfield_\d+)$/.exec(fact)?.[1];
  return id !== undefined && deletedFields.includes(id) ? [`field ${id}`] : [];
}

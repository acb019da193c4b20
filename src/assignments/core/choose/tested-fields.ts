import { entryOf } from '../../../base/shared/parse';
import { checksum } from '../../../site/subjects/core/checksum';
import { factsOf } from '../../../site/subjects/core/condition';
import { mayAffect, mayChange } from '../../../site/subjects/core/edit';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import type { Edit, SubjectFacts } from '../../../site/subjects/core/model';
import { isTranslated } from '../../../site/subjects/core/naming';
import { mayHaveList } from '../../../site/subjects/core/values/list-values';
import type { RoutedSpace, RoutingRule } from '../../schema/table-schema';

/** A short checksum of each field's value. It shows which field has changed, without storing the work item's content. */
export type Checksums = Readonly<Record<string, string>>;

/** Offers show these fields, and the priority also orders waiting work. */
export const SHOWN_FIELDS: readonly string[] = ['priority', 'issuetype', 'reporter'];

/** Stands for all approvals that the rules test. */
export const APPROVALS = 'approval';

const BY_ID = 'id:';

const PREFERRED_BY = { parent: 'parent', component: 'components', reporter: 'reporter' } as const;

/** The fields that decide who in the pool can take the work item, and who is preferred. */
const demandFieldsOf = ({ skillsFrom = '', prefer }: RoutingRule): readonly string[] =>
  [fieldOf(skillsFrom), ...prefer.map((each) => PREFERRED_BY[each])].filter((field) => field !== undefined);

/** The fields that decide whether the rule matches. */
export const conditionFieldsOf = ({ when }: RoutingRule): readonly string[] =>
  (when ? factsOf(when) : []).flatMap((fact) => fieldOf(fact) ?? []);

/** Omits the assignee: setting one ends the routing, and Baton's own assignment must not route the work again. */
export function fieldsTestedBy(rules: readonly RoutingRule[]): readonly string[] {
  const fields = rules
    .filter(({ mode }) => mode !== 'off')
    .flatMap((rule) => [...conditionFieldsOf(rule), ...demandFieldsOf(rule)]);
  return [...new Set(fields)].filter((field) => field !== 'assignee');
}

/** The space's `testedSince` once these rules are published as `version`. */
export function testedSinceAfter(
  space: RoutedSpace | undefined,
  rules: readonly RoutingRule[],
  version: number,
): RoutedSpace['testedSince'] {
  const earlier = space?.testedSince ?? Object.fromEntries((space?.testedFields ?? []).map((id) => [id, version - 1]));
  const fields = rules.filter(({ mode }) => mode !== 'off').flatMap(conditionFieldsOf);
  return Object.fromEntries(fields.map((field) => [field, entryOf(earlier, field) ?? version]));
}

/** Whether the edit can make another rule match. */
export const mayChangeRule = (edit: Edit, rules: readonly RoutingRule[]): boolean =>
  rules.some(({ mode, when }) => mode !== 'off' && when !== undefined && mayAffect(edit, when));

export const mayChangeDemand = (edit: Edit, rules: readonly RoutingRule[]): boolean =>
  mayChange(edit, rules.flatMap(demandFieldsOf));

export function checksumsOf(facts: SubjectFacts, tested: readonly string[]): Checksums {
  // Jira translates some values, so their IDs are used where they exist.
  const valuesOf = (field: string) =>
    (isTranslated(field) ? facts[`id:field:${field}`] : undefined) ?? facts[`field:${field}`] ?? [];
  // The checksum of a list value's ID has a key of its own. Only in format 2 and earlier, a match lacks that key.
  const ofIds = tested.filter(mayHaveList).flatMap((field) => {
    const ids = facts[`id:field:${field}`];
    return ids === undefined ? [] : [[`${BY_ID}${field}`, checksum(ids)]];
  });
  return Object.fromEntries([
    ...[...SHOWN_FIELDS, ...tested].map((field) => [field, checksum(valuesOf(field))]),
    ...ofIds,
  ]);
}

export function approvalChecksumOf(facts: SubjectFacts): Checksums {
  const states = Object.entries(facts).filter(([fact]) => fact.startsWith(`${APPROVALS}:`));
  return { [APPROVALS]: checksum(states.map((state) => state.join())) };
}

/** Fields that are present on only one side count as unchanged, and so does a value that was only renamed. */
export const changedAmong = (before: Checksums | undefined, after: Checksums): readonly string[] =>
  Object.keys(after).filter((field) => {
    if (field.startsWith(BY_ID) || before?.[field] === undefined) return false;
    const byId = `${BY_ID}${field}`;
    const key = byId in before && byId in after ? byId : field;
    return before[key] !== after[key];
  });

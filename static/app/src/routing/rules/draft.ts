import type { NamedChoice } from '../../../../../src/app/contract';
import type { RuleInput, TableInput } from '../../../../../src/assignments/settings/contract';
import type { Condition } from '../../../../../src/site/subjects/core/condition';
import { approvalQuestion } from '../../form/condition';
import { describeCondition } from '../../form/describe-condition';
import { moveItem } from '../../form/lists';
import { isSame } from '../../form/part';
import { rulesTexts as texts } from '../../texts/rules';

/** The key identifies a rule when it is moved. A published rule's key is its index in the published table. */
export type RuleRow = { key: number; rule: RuleInput };
export type TableForm = { rows: readonly RuleRow[]; statusMap: TableInput['statusMap'] };

export const draftOf = ({ rules, statusMap }: TableInput): TableForm => ({
  rows: rules.map((rule, key) => ({ key, rule })),
  statusMap,
});

export const tableOf = ({ rows, statusMap }: TableForm): TableInput => ({
  rules: rows.map(({ rule }) => rule),
  statusMap,
});

export const catchAllFor = (pool: string | undefined): RuleInput => ({
  name: texts.catchAll,
  pool,
  strategy: 'least-loaded',
  mode: 'automatic',
  skills: [],
  prefer: [],
  excludesReporter: false,
  needsAcceptance: true,
  acceptMinutes: 30,
  takesBack: false,
  comments: false,
});

/** Gives automation time to set fields, because work that is assigned at once no longer follows the rules. */
export const PROPOSED_WAIT_SECONDS = 30;

/** Suggests a wait for a new rule that doesn't require acceptance. Keeps any wait that the admin has entered. */
export function withAcceptance(rule: RuleInput, needsAcceptance: boolean, isNew: boolean): RuleInput {
  const { waitSeconds, ...rest } = rule;
  const proposedNow = rule.needsAcceptance ? undefined : PROPOSED_WAIT_SECONDS;
  if (!isNew || waitSeconds !== proposedNow) return { ...rule, needsAcceptance };
  return needsAcceptance
    ? { ...rest, needsAcceptance }
    : { ...rest, needsAcceptance, waitSeconds: PROPOSED_WAIT_SECONDS };
}

/** Converts a rule to a “not yet” rule, which has no pool or pool options. */
export function asNotYet({ name, when, mode }: RuleInput): RuleInput {
  const { pool: _pool, ...defaults } = catchAllFor(undefined);
  return { ...defaults, name, when, mode: mode === 'off' ? mode : 'automatic', notYet: true };
}

/** Falls back to `pool` for a “not yet” rule, which has no pool of its own. */
export function withStrategy(rule: RuleInput, strategy: RuleInput['strategy'], pool: string | undefined): RuleInput {
  const { notYet: _notYet, keepsCapacity, ...rest } = rule;
  return {
    ...rest,
    strategy,
    pool: rule.pool ?? pool,
    keepsCapacity: strategy === 'on-call' ? keepsCapacity : undefined,
  };
}

/** A rule that holds work items of these types, or of all types, until the approval is approved. */
export function approveThenAssign(approval: NamedChoice, types: readonly string[]): RuleInput {
  const unapproved: Condition = { op: 'not', of: approvalQuestion(approval.id) };
  const ofTypes: readonly Condition[] = types.length === 0 ? [] : [{ op: 'is', fact: 'type', values: types }];
  return asNotYet(withCondition(catchAllFor(undefined), { op: 'all', of: [...ofTypes, unapproved] }, [approval]));
}

/** New rules get negative keys, so that they can't be mistaken for a deleted published rule. */
export const unusedKey = (rows: readonly RuleRow[]): number => Math.min(0, ...rows.map(({ key }) => key)) - 1;

/** Moves a rule, but keeps the catch-all rule last. */
export const withRuleMoved = (rows: readonly RuleRow[], from: number, to: number): readonly RuleRow[] =>
  Math.max(from, to) >= rows.length - 1 ? rows : moveItem(rows, from, to - from);

/** Counts one change for each added, edited or deleted rule, one for reordering, and one for a changed status map. */
export function countChanges(published: TableInput, draft: TableForm): number {
  if (isSame(published, tableOf(draft))) return 0;
  const { rows, statusMap } = draft;
  const kept = rows.map(({ key }) => key).filter((key) => key in published.rules);
  const addedOrEdited = rows.filter(({ key, rule }) => !isSame(rule, published.rules[key])).length;
  const deleted = published.rules.length - kept.length;
  const isReordered = kept.some((key, index) => key < (kept[index - 1] ?? key));
  return addedOrEdited + deleted + Number(isReordered) + Number(!isSame(statusMap, published.statusMap));
}

const MAX_NAME_CHARS = 80;

/** Adds no quotation marks, because texts quote the whole name, and saved names are compared with this one. */
export const nameAfter = (condition: Condition, fields: readonly NamedChoice[]): string =>
  describeCondition(condition, fields, { quote: (name) => name })
    .slice(0, MAX_NAME_CHARS)
    .trim();

/** False if the name only repeats the condition. */
export const hasOwnName = ({ name, when }: RuleInput, fields: readonly NamedChoice[]): boolean =>
  name !== (when === undefined ? texts.catchAll : nameAfter(when, fields));

/** Sets a rule's condition. Also names the rule after the condition, unless the admin has chosen a name. */
export function withCondition(rule: RuleInput, when: Condition, fields: readonly NamedChoice[]): RuleInput {
  const keepsName = rule.when !== undefined && hasOwnName(rule, fields);
  return { ...rule, when, name: keepsName ? rule.name : nameAfter(when, fields) };
}

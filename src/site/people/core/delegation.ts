import { type AccountId, type DefinitionId, type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import type { InputIssue } from '../../../base/shared/errors';
import { err, ok, type Result } from '../../../base/shared/result';
import { NEVER } from '../../../base/time/instant';

/**
 * Between `from` (inclusive) and `until` (exclusive), anyone in `to` may decide for the person, who can still decide
 * too. Delegation is not transitive: a delegate's own delegates cannot decide for the person. A rule for all
 * definitions also means that the person is away, and only such a rule may have no delegate.
 */
export type DelegationRule = {
  readonly id: string;
  readonly person: PersonId;
  readonly from: Instant;
  readonly until: Instant;
  readonly definitions: 'all' | readonly DefinitionId[];
  readonly to: readonly PersonId[];
  readonly createdAt: Instant;
  readonly createdBy: AccountId;
  /** Set if a lead entered the absence. It applies only in these pools, which they led at the time. */
  readonly pools?: readonly string[];
  /** Set if the person named a time of day for their return. */
  readonly endsMidDay?: true;
  /** The person's zone when the days were entered. Without it, each reader sees the days of their own zone. */
  readonly timeZone?: string;
  /** The account that marked the person as back. */
  readonly endedBy?: AccountId;
  /**
   * Identifies the approval in which the person was sent the one notice about this rule. The notice says that an admin
   * entered the rule, or that an email address in `to` can decide only where an admin has named that address.
   */
  readonly toldIn?: string;
};

/** `enteredBy` is the admin who named the delegate on the person's behalf. `timeZone` is that of their rule. */
export type Delegate = {
  readonly id: PersonId;
  readonly until: Instant;
  readonly enteredBy?: AccountId;
  readonly timeZone?: string;
};

export type DelegationTerms = Pick<DelegationRule, 'from' | 'until' | 'definitions' | 'to'>;
/** If `id` matches an existing rule, the draft replaces that rule. */
export type DelegationDraft = DelegationTerms & { readonly id?: string };

/**
 * What a form sends. With the `id` of a rule, terms that are left out stay as they are. A new rule has all terms, and
 * is stored only once for one `requestId`. Days, in the person's `timeZone`, take the place of `from` and `until`.
 */
export type DelegationEdit = Partial<DelegationTerms> & {
  readonly id?: string;
  readonly requestId?: string;
  readonly firstDay?: string;
  readonly lastDay?: string;
  readonly timeZone?: string;
};

/** The edit's terms, with the rule's in place of those that it leaves out. */
export function applyEdit(
  edit: DelegationEdit,
  rule: DelegationTerms | undefined,
): Result<DelegationTerms, readonly InputIssue[]> {
  const { from = rule?.from, until = rule?.until, definitions = rule?.definitions, to = rule?.to } = edit;
  if (from !== undefined && until !== undefined && definitions !== undefined && to !== undefined)
    return ok({ from, until, definitions, to });
  const missing = Object.entries({ from, until, definitions, to }).filter(([, value]) => value === undefined);
  return err(missing.map(([field]) => ({ field, problem: 'is required' })));
}

export const MAX_DELEGATES = 10;
export const MAX_RULES = 20;
const MAX_DEFINITIONS = 100;
const MAX_DURATION_MS = 366 * 86_400_000;

/** Returns the delegates of the active rules. A delegate who is named by two rules gets the later end time. */
export function activeDelegates(
  rules: readonly DelegationRule[],
  { definition, at }: { definition: DefinitionId; at: Instant },
): readonly Delegate[] {
  const delegates = new Map<PersonId, Delegate>();
  for (const { person, to, until, createdBy, timeZone } of rules.filter((rule) => isActive(rule, definition, at))) {
    const origin = createdBy === person ? {} : { enteredBy: createdBy };
    for (const id of to) {
      const known = delegates.get(id);
      const latest = known !== undefined && known.until > until ? known : { until, timeZone };
      delegates.set(id, { id, until: latest.until, ...origin, timeZone: latest.timeZone });
    }
  }
  return [...delegates.values()];
}

/** Returns the time at which the next of these rules takes effect. */
export function nextDelegation(
  rules: readonly DelegationRule[],
  { definition, at }: { definition: DefinitionId; at: Instant },
): Instant | undefined {
  const upcoming = rules.filter((rule) => rule.from > at && isFor(rule, definition));
  return upcoming.length === 0 ? undefined : Math.min(...upcoming.map(({ from }) => from));
}

const hasDelegate = ({ to }: DelegationTerms): boolean => to.length > 0;

const isActive = (rule: DelegationRule, definition: DefinitionId, at: Instant) =>
  rule.from <= at && at < rule.until && isFor(rule, definition);

const isFor = ({ definitions }: DelegationRule, definition: DefinitionId) =>
  definitions === 'all' || definitions.includes(definition);

/** Returns all problems at once. `existing` holds the person's own rules. */
export function checkDelegation(
  draft: DelegationDraft & { readonly person: PersonId },
  context: { readonly existing: readonly DelegationRule[]; readonly at: Instant },
): Result<true, readonly InputIssue[]> {
  // Ended rules, and absences that a lead entered for some pools, neither conflict nor count toward the limit.
  const others = context.existing.filter((rule) => rule.id !== draft.id && rule.until > context.at && !rule.pools);
  const faults = [
    ...checkPeople(draft),
    ...checkTimes(draft, context.at),
    ...checkDefinitions(draft.definitions),
    ...checkAgainstOtherRules(draft, others),
  ];
  return faults.length === 0 ? ok(true) : err(faults);
}

function checkPeople({ person, to, definitions }: DelegationTerms & { person: PersonId }): InputIssue[] {
  const faults: InputIssue[] = to.flatMap((id, index) =>
    id === person ? [{ field: `to[${index}]`, problem: 'must be another person' }] : [],
  );
  // Only an admin may share content with an external email address.
  if (to.some(isExternal)) faults.push({ field: 'to', problem: 'must name only people with an Atlassian account' });
  if (to.length === 0 && definitions !== 'all') {
    faults.push({ field: 'to', problem: 'must name at least one person' });
  }
  if (to.length > MAX_DELEGATES) faults.push({ field: 'to', problem: `must name at most ${MAX_DELEGATES} people` });
  if (new Set(to).size < to.length) faults.push({ field: 'to', problem: 'must name each person once' });
  return faults;
}

/** Only an absence without a delegate may be open-ended. */
export function checkTimes({ from, until, to }: DelegationTerms, at: Instant): InputIssue[] {
  const faults: InputIssue[] = [];
  // Negated, so that NaN is refused too.
  if (!(until > at)) faults.push({ field: 'until', problem: 'must not be in the past' });
  else if (!(until > from)) faults.push({ field: 'until', problem: 'must be after the start' });
  if (until === NEVER && to.length === 0) return faults;
  if (until - from > MAX_DURATION_MS) faults.push({ field: 'until', problem: 'must be within a year after the start' });
  return faults;
}

function checkDefinitions(definitions: DelegationDraft['definitions']): InputIssue[] {
  if (definitions === 'all') return [];
  const field = 'definitions';
  if (definitions.length === 0) return [{ field, problem: 'must name at least one definition' }];
  return definitions.length > MAX_DEFINITIONS
    ? [{ field, problem: `must name at most ${MAX_DEFINITIONS} definitions` }]
    : [];
}

function checkAgainstOtherRules(draft: DelegationDraft, others: readonly DelegationRule[]): InputIssue[] {
  const faults: InputIssue[] = [];
  if (others.length >= MAX_RULES) faults.push({ field: 'rules', problem: `must be at most ${MAX_RULES} for a person` });
  // An absence without a delegate may overlap with a delegation, whichever is created first.
  const other = others.find((rule) => hasDelegate(rule) === hasDelegate(draft) && overlaps(rule, draft));
  if (other !== undefined) {
    const { from, until, timeZone } = other;
    const field = from > draft.from ? 'until' : 'from';
    const isOpenEnded = until === NEVER || undefined;
    faults.push({
      field,
      problem: 'must not overlap with another absence',
      overlaps: { from, until, isOpenEnded, timeZone },
    });
  }
  return faults;
}

/** Whether both rules apply to the same definition at the same time. */
export const overlaps = (one: DelegationTerms, other: DelegationTerms): boolean =>
  one.from < other.until &&
  other.from < one.until &&
  (one.definitions === 'all' ||
    other.definitions === 'all' ||
    one.definitions.some((definition) => other.definitions.includes(definition)));

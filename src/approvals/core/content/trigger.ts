import type { AccountId, Instant } from '../../../base/shared/brand';
import { type Condition, factsOf, holds } from '../../../site/subjects/core/condition';
import { doubtsAbout, isNeeded, isNeededAsEntered } from '../../../site/subjects/core/doubts';
import type { PastState, ReportedChange, Subject, SubjectFacts } from '../../../site/subjects/core/model';
import { spaceIn } from '../../../site/subjects/core/spaces';
import type { Definition } from '../definition';
import { inScope } from '../scope';

/** The change that made a definition apply to a subject. */
export type Trigger = Omit<PastState, 'facts'>;

/**
 * A subject's present facts, and its changes, newest first. Each change has the facts from just before it, or none if
 * it created the subject.
 */
export type FactHistory = {
  readonly state: { readonly subject: Pick<Subject, 'kind'>; readonly facts: SubjectFacts };
  readonly past: readonly PastState[];
};

type StartTerms = Pick<Definition, 'scope' | 'startWhen'> & {
  readonly steps: readonly { readonly when?: Condition }[];
};

/** Holds if one of the steps applies. Undefined if one of them always does. */
export function anyStepCondition({ steps }: Pick<StartTerms, 'steps'>): Condition | undefined {
  const conditions = steps.flatMap(({ when }) => when ?? []);
  return conditions.length === steps.length && steps.length > 0 ? { op: 'any', of: conditions } : undefined;
}

const conditionsOf = (definition: StartTerms): readonly Condition[] =>
  [definition.startWhen, anyStepCondition(definition)].flatMap((each) => each ?? []);

/** The facts that decide whether the definition starts. */
export const factsReadAtStart = (definition: StartTerms): readonly string[] =>
  factsOf({ op: 'all', of: conditionsOf(definition) });

/** An automatic definition applies when its condition holds and one of its steps does. */
export function appliesTo(definition: StartTerms, kind: Subject['kind'], facts: SubjectFacts): boolean {
  const { scope, startWhen } = definition;
  if (startWhen === undefined || !inScope(scope, spaceIn(kind, facts)) || !holds(startWhen, facts)) return false;
  const anyStep = anyStepCondition(definition);
  // Unlike `holds`, `isNeeded` is also true if Baton can't check the condition: a doubt never skips a step.
  return anyStep === undefined || isNeeded(anyStep, facts);
}

/** Whether the definition might apply, but its start condition compares a number with text such as "50,000 EUR". */
export function lacksNumberToStart(definition: StartTerms, kind: Subject['kind'], facts: SubjectFacts): boolean {
  const doubts = definition.startWhen ? doubtsAbout(definition.startWhen, facts) : [];
  // An empty `all` is always true, which leaves the scope and the steps to check.
  const withoutCondition = { ...definition, startWhen: { op: 'all', of: [] } } as const;
  return doubts.some(({ because }) => because === 'not-a-number') && appliesTo(withoutCondition, kind, facts);
}

/** Returns the latest change that made the definition apply, if it still applies. */
export function triggerOf(definition: StartTerms, { state, past }: FactHistory): Trigger | undefined {
  const anyStep = anyStepCondition(definition);
  const hasItsValues = (facts: SubjectFacts): boolean => anyStep === undefined || isNeededAsEntered(anyStep, facts);
  // A large amount is a trigger even if it replaces an empty one, for which no approval may have started.
  const needsValues = hasItsValues(state.facts);
  const applies = (facts: SubjectFacts): boolean =>
    appliesTo(definition, state.subject.kind, facts) && (!needsValues || hasItsValues(facts));
  return applies(state.facts) ? past.find(({ facts }) => facts === undefined || !applies(facts)) : undefined;
}

/** The history as it was just before the given time. */
export function historyUntil({ state, past }: FactHistory, at: Instant): FactHistory {
  const facts = past.findLast((change) => change.at >= at)?.facts ?? state.facts;
  return { state: { ...state, facts }, past: past.filter((change) => change.at < at) };
}

/**
 * The definition with its present start condition, and then with each former one, newest first. Those are kept so that
 * editing a definition doesn't drop a start whose event is late. `startsSince` is when each took effect.
 */
export const withEachStart = (definition: Definition): readonly Definition[] => [
  definition,
  ...(definition.formerStarts ?? []).map(({ scope, startWhen, startsSince }) => ({
    ...definition,
    scope,
    startWhen,
    startsSince,
  })),
];

/** Since when changes can start the definition, under any of its start conditions. */
export const firstStartsSince = (definition: Definition): Instant | undefined =>
  withEachStart(definition).at(-1)?.startsSince;

/**
 * Whether the change added a label that the definition asks for, or removed one that it rules out. Confluence reports
 * labels one by one, so of two that were set together, neither looks like the one that made the condition true.
 */
export function isLabelFor(definition: StartTerms, { added, removed }: ReportedChange): boolean {
  function matchesChange(condition: Condition, isNegated: boolean): boolean {
    if (condition.op === 'not') return matchesChange(condition.of, !isNegated);
    if ('of' in condition) return condition.of.some((part) => matchesChange(part, isNegated));
    return condition.fact === 'label' && holds(condition, isNegated ? removed : added);
  }
  return conditionsOf(definition).some((part) => matchesChange(part, false));
}

/**
 * Whether only Baton has changed the subject since the given time. This detects approvals whose outcomes would trigger
 * each other in an endless loop.
 */
export const isChangedOnlyByBaton = (past: readonly PastState[], since: Instant, baton: AccountId): boolean =>
  past.every(({ at, by }) => at <= since || by === baton);

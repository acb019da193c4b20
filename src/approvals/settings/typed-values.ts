import type { Fault } from '../../base/shared/answer';
import type { NameComparison } from '../../site/subjects/conditions/typed-names';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import type { Condition } from '../../site/subjects/core/condition';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import type { Definition, DefinitionDraft } from '../core/definition';
import { valueScopeOf } from '../core/definition-ids';
import { valueComparisonsOf } from '../definition/used-fields';

/**
 * A mistyped value would skip its step for ever. So a definition can't be saved with a new name that Jira doesn't have,
 * and a step is asked while Baton can't confirm one.
 */

type Draft = Omit<DefinitionDraft, 'id'>;
export type TypedValueDeps = { vocabulary: Pick<Vocabulary, 'judgeNames' | 'fetchDraftDictionary'> };

/** `path` is where the form has the names. */
type Placed = { readonly path: string; readonly comparison: NameComparison };

export type ReviewedDraft = {
  /** The draft, with the names that its steps have yet to confirm. */
  readonly draft: Draft;
  readonly faults: readonly Fault[];
  /** The IDs of the Jira fields that the faults are about. */
  readonly faultyFields: readonly string[];
};

/** `draft` must have its IDs. `stored` is the version that it would replace. */
export async function reviewTypedValues(
  { vocabulary }: TypedValueDeps,
  draft: Draft,
  stored?: Definition,
): Promise<ReviewedDraft> {
  const placed = placedNamesIn(draft);
  const verdicts = await vocabulary.judgeNames(
    placed.map(({ comparison }) => comparison),
    {
      former: stored ? valueComparisonsOf(stored) : [],
      scope: valueScopeOf(draft),
      fetchDictionary: (field) => vocabulary.fetchDraftDictionary([field], stored?.owner),
    },
  );
  const judged = placed.map((each, index) => ({ ...each, ...verdicts[index] }));

  function withVerdicts(condition: Condition): Condition {
    if (condition.op === 'not') return { ...condition, of: withVerdicts(condition.of) };
    if ('of' in condition) return { ...condition, of: condition.of.map(withVerdicts) };
    if (condition.op !== 'is') return condition;
    const { unconfirmed = [] } = judged.find(({ comparison }) => comparison === condition) ?? {};
    return { ...condition, unconfirmed: unconfirmed.length === 0 ? undefined : unconfirmed };
  }

  const steps = draft.steps.map((step) => (step.when ? { ...step, when: withVerdicts(step.when) } : step));
  return {
    draft: { ...draft, steps },
    faults: judged.flatMap(({ path, problem }) => (problem === undefined ? [] : [{ field: path, problem }])),
    faultyFields: judged.flatMap(({ comparison, problem }) => (problem && fieldOf(comparison.fact)) || []),
  };
}

/** An action that sets a field counts as a comparison with its value. */
function placedNamesIn({ startWhen, steps, terms }: Draft): readonly Placed[] {
  const inActions = (['onApproved', 'onRejected'] as const).flatMap((outcome) =>
    terms[outcome].flatMap((action, index): readonly Placed[] => {
      if (action.type !== 'set-field' || action.value.trim() === '') return [];
      const { field, value, ids, valueIds } = action;
      const comparison = { op: 'is', fact: `field:${field}`, values: [value], ids, valueIds } as const;
      return [{ path: `terms.${outcome}[${index}].value`, comparison }];
    }),
  );
  const inSteps = steps.flatMap(({ when }, index) => placedIn(`steps[${index}].when`, when));
  return [...placedIn('startWhen', startWhen), ...inSteps, ...inActions];
}

function placedIn(path: string, condition: Condition | undefined): readonly Placed[] {
  if (condition === undefined) return [];
  if (condition.op === 'not') return placedIn(`${path}.of`, condition.of);
  if ('of' in condition) return condition.of.flatMap((part, index) => placedIn(`${path}.of[${index}]`, part));
  return condition.op === 'is' ? [{ path: `${path}.values`, comparison: condition }] : [];
}

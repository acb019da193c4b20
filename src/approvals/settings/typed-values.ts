import type { Fault } from '../../base/shared/answer';
import { isSameName } from '../../base/shared/names';
import type { NameComparison } from '../../site/subjects/conditions/typed-names';
import { quoted } from '../../site/subjects/conditions/value-warnings';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import { type Condition, spacesNamedBy } from '../../site/subjects/core/condition';
import { fieldOf } from '../../site/subjects/core/fact-fields';
import { idOfKey } from '../../site/subjects/core/spaces';
import type { Definition, DefinitionDraft } from '../core/definition';
import { valueScopeOf } from '../core/definition-ids';
import { conditionsIn, mapConditions } from '../core/table/definition-conditions';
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
  /** The draft, with the names that its steps, rows, and rule have yet to confirm. */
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

  const unconfirmedByPath = new Map(judged.map(({ path, unconfirmed }) => [path, unconfirmed]));

  function withVerdicts(path: string, condition: Condition): Condition {
    if (condition.op === 'not') return { ...condition, of: withVerdicts(`${path}.of`, condition.of) };
    if ('of' in condition)
      return { ...condition, of: condition.of.map((part, index) => withVerdicts(`${path}.of[${index}]`, part)) };
    if (condition.op !== 'is') return condition;
    const unconfirmed = unconfirmedByPath.get(`${path}.values`) ?? [];
    return { ...condition, unconfirmed: unconfirmed.length === 0 ? undefined : unconfirmed };
  }

  return {
    draft: mapConditions(draft, (condition, { kind, path }) =>
      kind === 'start' ? condition : withVerdicts(path, condition),
    ),
    faults: [
      ...judged.flatMap(({ path, problem }) => (problem === undefined ? [] : [{ field: path, problem }])),
      ...checkNewSpaces(draft, stored),
    ],
    faultyFields: judged.flatMap(({ comparison, problem }) => (problem && fieldOf(comparison.fact)) || []),
  };
}

/** A condition may name a space before it exists. In a row, the mistyped key would go unnoticed among many. */
function checkNewSpaces(draft: Draft, stored: Definition | undefined): readonly Fault[] {
  const savedKeys = (stored ? conditionsIn(stored) : []).flatMap(
    ({ condition }) => spacesNamedBy(condition)?.keys ?? [],
  );
  return conditionsIn(draft).flatMap(({ kind, path, condition }) => {
    const named = kind === 'row' ? spacesNamedBy(condition) : undefined;
    const unknown = named?.keys.filter(
      (key) => idOfKey(named, key) === null && !savedKeys.some((saved) => isSameName(saved, key)),
    );
    if (unknown === undefined || unknown.length === 0) return [];
    return [{ field: `${path}.values`, problem: `must be the key of a space, and Baton finds no ${quoted(unknown)}` }];
  });
}

/** An action that sets a field counts as a comparison with its value. */
function placedNamesIn(draft: Draft): readonly Placed[] {
  const { terms } = draft;
  const inActions = (['onApproved', 'onRejected'] as const).flatMap((outcome) =>
    terms[outcome].flatMap((action, index): readonly Placed[] => {
      if (action.type !== 'set-field' || action.value.trim() === '') return [];
      const { field, value, ids, valueIds } = action;
      const comparison = { op: 'is', fact: `field:${field}`, values: [value], ids, valueIds } as const;
      return [{ path: `terms.${outcome}[${index}].value`, comparison }];
    }),
  );
  return [...conditionsIn(draft).flatMap(({ path, condition }) => placedIn(path, condition)), ...inActions];
}

function placedIn(path: string, condition: Condition): readonly Placed[] {
  if (condition.op === 'not') return placedIn(`${path}.of`, condition.of);
  if ('of' in condition) return condition.of.flatMap((part, index) => placedIn(`${path}.of[${index}]`, part));
  return condition.op === 'is' ? [{ path: `${path}.values`, comparison: condition }] : [];
}

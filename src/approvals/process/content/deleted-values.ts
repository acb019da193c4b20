import { inSequence } from '../../../base/shared/parallel';
import type { Vocabulary } from '../../../site/subjects/conditions/vocabulary';
import { comparisonsIfHolds } from '../../../site/subjects/core/condition';
import { fieldFacts } from '../../../site/subjects/core/fact-fields';
import type { SubjectState } from '../../../site/subjects/core/model';
import { mayHaveList } from '../../../site/subjects/core/values/list-values';
import { stepsAwaitingValues } from '../../core/content/unchecked';
import { currentFields } from '../../core/fields/fields';
import type { SubjectReading } from '../../core/fresh';
import type { Approval, FieldValue } from '../../core/model';
import { isLateValueEnough } from '../../core/rule/late-value';

/** What it means for an approval that an admin has deleted an option, a component, or another list value. */

export type DeletedValueDeps = { vocabulary: Pick<Vocabulary, 'findGoneFacts' | 'areDeleted'> };

/** Finds the values that Jira doesn't have, in the steps that an open approval leaves out or may drop, and in its rule. */
export async function findGoneFacts(
  { vocabulary }: DeletedValueDeps,
  approval: Approval,
  state: SubjectState,
): Promise<SubjectReading['goneFacts']> {
  const droppable = stepsAwaitingValues(approval);
  const ofSteps = approval.steps.flatMap(({ status, when }, index) =>
    when && (status === 'left-out' || droppable.includes(index)) ? [when] : [],
  );
  const ofRule = isLateValueEnough(approval, state.facts)
    ? comparisonsIfHolds(approval.terms.approveWhen, state.facts)
    : [];
  const conditions = [...ofSteps, ...ofRule];
  if (approval.status !== 'pending' || conditions.length === 0) return undefined;
  const found = await vocabulary.findGoneFacts(state, conditions);
  return Object.keys(found).length === 0 ? undefined : found;
}

type RestoredValues = {
  readonly state: SubjectState;
  /** What to compare with the basis. A field that was edited earlier keeps its lost values, so that the edit stays. */
  readonly content: SubjectState['content'];
  /** The other fields that lost values. The basis takes them as they are now. */
  readonly uneditedFields: readonly string[];
};

/**
 * Jira takes a deleted value out of every work item, and that is no edit of what was approved. So an approved approval
 * goes on seeing the values that a field has lost only in that way.
 */
export async function restoreDeletedValues(
  { vocabulary }: DeletedValueDeps,
  approval: Approval,
  state: SubjectState,
): Promise<RestoredValues> {
  const values = approval.status === 'approved' ? shownAndWatchedValues(approval) : [];
  const found = await inSequence(values, async (value) => {
    const { part, ids = [] } = value;
    const presentIds = state.facts[`id:field:${part}`] ?? [];
    const lostIds = ids.filter((id) => !presentIds.includes(id));
    const hasOnlyLost = lostIds.length > 0 && presentIds.every((id) => ids.includes(id));
    return hasOnlyLost && mayHaveList(part) && (await vocabulary.areDeleted(part, lostIds)) ? [value] : [];
  });
  const restored = found.flat();
  if (restored.length === 0) return { state, content: state.content, uneditedFields: [] };

  const facts = Object.assign(
    {},
    state.facts,
    ...restored.map(({ part, text, ids }) => fieldFacts(part, text.split('\n'), ids)),
  );
  const edited = restored.filter(({ part }) => approval.changed?.changes.some((change) => change.part === part));
  return {
    state: { ...state, facts, content: withValues(state.content, restored) },
    content: withValues(state.content, edited),
    uneditedFields: restored.filter((value) => !edited.includes(value)).map(({ part }) => part),
  };
}

const withValues = (content: SubjectState['content'], values: readonly FieldValue[]): SubjectState['content'] => ({
  ...content,
  parts: { ...content.parts, ...Object.fromEntries(values.map(({ part, text }) => [part, text])) },
  valueIds: { ...content.valueIds, ...Object.fromEntries(values.map(({ part, ids = [] }) => [part, ids])) },
});

/** Only in format 2 and earlier: without the fingerprint's IDs, a deletion counts as an edit of a watched field. */
function shownAndWatchedValues(approval: Approval): readonly FieldValue[] {
  const shown = currentFields(approval);
  const watched = Object.entries((approval.changed?.content ?? approval.basis).parts)
    .filter(([part]) => !shown.some((value) => value.part === part))
    .map(([part, { excerpt, valueIds }]) => ({ part, text: excerpt, ids: valueIds }));
  return [...shown, ...watched];
}

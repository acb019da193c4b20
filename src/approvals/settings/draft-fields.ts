import type { Fault } from '../../base/shared/answer';
import { newChannelWarnings } from '../../base/shared/steps/new-channels';
import { kindOf } from '../../base/shared/steps/source-kinds';
import { toldChannelWarnings } from '../../base/shared/steps/told-channel';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import type { SubjectState } from '../../site/subjects/core/model';
import { problemText, withoutRepeatedProblems } from '../../site/subjects/fields/check-fields';
import type { FieldList } from '../../site/subjects/fields/field-list';
import { findFieldProblems, findNewFieldFaults } from '../../site/subjects/fields/field-problems';
import type { Definition, DefinitionDraft } from '../core/definition';
import { mapDefinitionIds, valueScopeOf } from '../core/definition-ids';
import type { OwningSpace } from '../core/owning-space';
import { conditionsIn } from '../core/table/definition-conditions';
import { renewalWarnings } from '../definition/check/renewal';
import { checkRepeatedIds } from '../definition/check/table';
import type { Definitions } from '../definition/definitions';
import { fieldUsageOf, valueComparisonsOf } from '../definition/used-fields';
import type { DraftCheck } from '../views/editor-contract';
import { approverWarnings, checkApproverFields, faultsThatStopImport } from './approver-fields';
import { type ReviewedDraft, reviewTypedValues, type TypedValueDeps } from './typed-values';

/** Checks the Jira fields and values that a draft names, and gives them their IDs. */

export type DraftFieldDeps = TypedValueDeps & {
  definitions: Pick<Definitions, 'addShownIds'>;
  jira: Pick<Jira, 'fetchFields'>;
  vocabulary: Pick<
    Vocabulary,
    'resolveDraft' | 'resolveDraftSpaces' | 'resolveDraftValues' | 'checkValues' | 'noteMatches'
  >;
  fieldList: FieldList;
};

type UnsavedDraft = Omit<DefinitionDraft, 'id'>;
/** The space that a draft belongs to (none for the site), and the definition that it would replace. */
type Target = { readonly space?: OwningSpace; readonly stored?: Definition };

/** An import only warns of a name that Jira doesn't have. One value in two rows is always a fault. */
export const valueFaultsOf = ({ draft, faults }: ReviewedDraft, isImport: boolean): readonly Fault[] => [
  ...(isImport ? [] : faults),
  ...checkRepeatedIds(draft),
];

export function createDraftFieldCheck(deps: DraftFieldDeps) {
  const { definitions, vocabulary } = deps;

  const checkFields = (draft: UnsavedDraft, { stored }: Target): Promise<readonly Fault[]> =>
    findNewFieldFaults(deps.fieldList, fieldUsageOf(draft), async () => stored && fieldUsageOf(stored));

  /**
   * Checks the Jira fields that the draft uses. An unfit field is a fault in the form, but only a warning in an import.
   */
  async function inspectFields(draft: UnsavedDraft, target: Target, isImport = false): Promise<DraftCheck> {
    const approverFaults = await checkApproverFields(deps.jira, draft);
    const faults = isImport
      ? faultsThatStopImport(approverFaults)
      : [...approverFaults, ...(await checkFields(draft, target))];
    const problems = await findFieldProblems(deps.fieldList, fieldUsageOf(draft));
    // Maps each text to the ID of what it is about, so that no text appears twice.
    const warnings = new Map([
      ...renewalWarnings(draft).map((text) => [text, 'renew'] as const),
      ...toldChannelWarnings(draft).map((text) => [text, 'tell'] as const),
      ...newChannelWarnings(draft, target.stored).map((text) => [text, 'channel'] as const),
      ...(isImport ? approverWarnings(draft, approverFaults) : []),
      ...withoutRepeatedProblems(problems)
        .filter(({ path }) => !faults.some(({ field }) => field === path))
        .map((problem) => [problemText(problem), problem.id] as const),
    ]);
    return { faults, warnings: warnings.size === 0 ? undefined : [...warnings].map(([text, id]) => ({ id, text })) };
  }

  /** Adds the IDs of what the draft names. A Confluence space's definition needs only those of spaces. */
  async function resolveAndReview(draft: UnsavedDraft, target: Target): Promise<ReviewedDraft> {
    if (target.space?.product === 'confluence')
      return { draft: await vocabulary.resolveDraftSpaces(draft, mapDefinitionIds), faults: [], faultyFields: [] };
    return reviewValues(await vocabulary.resolveDraft(draft, mapDefinitionIds, target.stored?.owner), target);
  }

  async function reviewValues(draft: UnsavedDraft, { stored }: Target): Promise<ReviewedDraft> {
    const resolved = await vocabulary.resolveDraftValues<UnsavedDraft>(
      draft,
      mapDefinitionIds,
      valueScopeOf(draft),
      stored,
    );
    return reviewTypedValues(deps, resolved, stored);
  }

  /** A value that matches in a test is spelled correctly, both in the draft and in the saved definition. */
  async function confirmMatches(draft: UnsavedDraft, { stored }: Target, { facts }: SubjectState): Promise<void> {
    await vocabulary.noteMatches(
      conditionsIn(draft).map(({ condition }) => condition),
      facts,
    );
    if (stored !== undefined) await definitions.addShownIds(stored.id, facts);
  }

  /** A new name that Jira doesn't have is a fault in the form. Other doubtful values get a warning. */
  async function inspectValues(draft: UnsavedDraft, target: Target, isImport: boolean): Promise<DraftCheck> {
    if (target.space?.product === 'confluence') return { faults: [] };
    // Rows are compared by their IDs, and only a table needs those of spaces and work types before it is saved.
    const hasTable = draft.steps.some(({ asks }) => kindOf(asks).found === 'rows');
    const reviewed = await (hasTable ? resolveAndReview(draft, target) : reviewValues(draft, target));
    const faultyFields = isImport ? [] : reviewed.faultyFields;
    const found = await vocabulary.checkValues(valueComparisonsOf(reviewed.draft), valueScopeOf(draft));
    const byText = new Map(found.flatMap((warning) => (warning ? [[warning.text, warning] as const] : [])));
    const others = [...byText.values()].filter(({ field }) => !faultyFields.some((id) => id === field));
    return {
      faults: valueFaultsOf(reviewed, isImport),
      warnings: others.map(({ field, text }) => ({ id: field, text, isAboutValue: true })),
    };
  }

  return { checkFields, inspectFields, inspectValues, resolveAndReview, confirmMatches };
}

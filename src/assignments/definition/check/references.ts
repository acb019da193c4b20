import { checkEach, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import type { ApprovalFacts, ListedDefinition } from '../../../features/approval-facts';
import { checkQuestions } from '../../../site/subjects/conditions/check-condition';
import { definitionOf } from '../../../site/subjects/core/approval-fact';
import { fieldOf } from '../../../site/subjects/core/fact-fields';
import { type FoundSpace, namesSpace } from '../../../site/subjects/core/spaces';
import { fieldsInCondition } from '../../../site/subjects/fields/check-fields';
import type { FieldUsage } from '../../../site/subjects/fields/field-problems';
import { approvalsTestedBy } from '../../core/choose/match';
import type { RoutingRule } from '../../schema/table-schema';

/** Checks what routing rules refer to outside themselves: approval definitions and Jira fields. */

type Deps = { approvalFacts: Pick<ApprovalFacts, 'find'> };

/** Whether this definition can start an approval on a work item in the space. */
export const canStartIn = ({ id, key }: FoundSpace, { isArchived, spaces }: ListedDefinition): boolean =>
  !isArchived && (spaces === undefined || namesSpace(spaces, { kind: 'work-item', container: key, containerId: id }));

/** Lists the Jira fields that the rules test or take skills from, each with its path in the editor's form. */
export const fieldUsageOf = (space: FoundSpace, rules: readonly RoutingRule[]): FieldUsage => ({
  spaces: [space],
  used: rules.flatMap(({ name, when, skillsFrom = '' }, index) => {
    const id = fieldOf(skillsFrom);
    const skills = id === undefined ? [] : [{ path: `rules[${index}].skillsFrom`, id, use: 'test' } as const];
    const tested = fieldsInCondition(`rules[${index}].when`, when, 'test');
    return [...tested.map((each) => ({ ...each, conditionOf: name })), ...skills];
  }),
});

/** Refuses conditions on approvals that can never be true. A rule that is off may still refer to an obsolete approval. */
export async function checkReferences(
  deps: Deps,
  space: FoundSpace,
  rules: readonly RoutingRule[],
): Promise<DefinitionFaults> {
  const tested = approvalsTestedBy(rules);
  const definitions = tested.length === 0 ? [] : await deps.approvalFacts.find(tested);
  const checkApprovals = (field: string, { mode, when }: RoutingRule): DefinitionFaults =>
    checkQuestions(`${field}.when`, mode === 'off' ? undefined : when, (path, { fact }) => {
      // Undefined if this part of the condition tests something other than an approval.
      const id = definitionOf(fact);
      const definition = definitions.find((listed) => listed.id === id);
      const problem = id && problemWith(space, definition);
      return faultIf(problem !== undefined, `${path}.fact`, problem ?? '');
    });
  return checkEach('rules', rules, checkApprovals);
}

function problemWith(space: FoundSpace, definition: ListedDefinition | undefined): string | undefined {
  if (definition === undefined) return 'must be an approval definition of this site. Choose one from the list';
  if (canStartIn(space, definition)) return undefined;
  const { name, isArchived, spaces } = definition;
  if (isArchived)
    return `must be an active approval definition, but “${name}” is archived. Restore it, or choose another`;
  return spaces?.keys.length === 0
    ? `must be an approval of work items, but “${name}” is only for pages. Choose another`
    : `must be an approval that applies in ${space.key}. Add the space to “${name}”, or choose another`;
}

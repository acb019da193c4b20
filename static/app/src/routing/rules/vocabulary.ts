import { useQuery } from '@tanstack/react-query';
import type { NamedChoice } from '../../../../../src/app/contract';
import type { RuleInput } from '../../../../../src/assignments/settings/contract';
import type { Condition } from '../../../../../src/site/subjects/core/condition';
import { query, readJira } from '../../api';
import { useFields } from '../../form/choice-fields';
import { factOfApproval, factOfField, isApprovalFact } from '../../form/condition';
import type { ConditionChoices } from '../../form/condition-field';
import { ruleFormTexts as texts } from '../../texts/rules';
import type { Option } from '../../ui/field';

const COMPONENTS = factOfField('components');

const RULE_FACTS: readonly Option[] = [
  { value: 'type', label: texts.type },
  { value: 'priority', label: texts.priority },
  { value: COMPONENTS, label: texts.components },
  { value: 'label', label: texts.label },
  { value: 'status', label: texts.status },
];

const CACHE_MS = 5 * 60_000;

const useApprovalNames = (jiraSpace?: string) =>
  useQuery({ ...query('definitions/names', { jiraSpace }), staleTime: CACHE_MS });

const testsApproval = (condition: Condition): boolean =>
  'of' in condition ? [condition.of].flat().some(testsApproval) : isApprovalFact(condition.fact);

/** Whether one of these rules tests an approval whose name is still loading. */
export const useAwaitsNames = (rules: readonly RuleInput[]): boolean =>
  !useApprovalNames().isFetched && rules.some(({ when }) => when !== undefined && testsApproval(when));

/** The approval definitions, each with its fact as the ID. `jiraSpace` leaves out those that other spaces own. */
export function useApprovals(jiraSpace?: string): readonly NamedChoice[] {
  const { data } = useApprovalNames(jiraSpace);
  return data?.ok ? data.value.map(({ id, name }) => ({ id: factOfApproval(id), name })) : [];
}

/** The names of the Jira fields and approvals that a rule can test. */
export const useFactNames = (): readonly NamedChoice[] => [...useFields().list, ...useApprovals()];

/** Loads the facts and values that a space's conditions can use. If Jira doesn't respond, values can still be typed. */
export function useVocabulary(space: string, statuses: readonly NamedChoice[]): ConditionChoices {
  const { data: values = {} } = useQuery({
    queryKey: ['vocabulary', space],
    queryFn: () => readValues(space),
    staleTime: CACHE_MS,
  });
  return {
    facts: RULE_FACTS,
    approvals: useApprovals(space),
    values: { ...values, status: statuses.map(({ name }) => name) },
  };
}

async function readValues(space: string): Promise<ConditionChoices['values']> {
  const project = await readJira(`/rest/api/3/project/${encodeURIComponent(space)}`);
  // Jira has deprecated this endpoint. The other suggestions must keep working once it is removed.
  const [list] = await Promise.allSettled([readJira('/rest/api/3/priority')]);
  const priorities = list.status === 'fulfilled' ? list.value : undefined;
  const { issueTypes, components } = Object(project);
  return { type: namesIn(issueTypes), priority: namesIn(priorities), [COMPONENTS]: namesIn(components) };
}

const namesIn = (list: unknown): readonly string[] | undefined =>
  Array.isArray(list)
    ? list.map((each): unknown => Object(each).name).filter((name) => typeof name === 'string')
    : undefined;

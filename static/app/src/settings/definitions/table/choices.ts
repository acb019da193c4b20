import { useQuery } from '@tanstack/react-query';
import type { NamedChoice } from '../../../../../../src/app/contract';
import { mayCarryTable } from '../../../../../../src/base/shared/steps/table-facts';
import { query } from '../../../api';
import { type Choices, useFields, useRoles } from '../../../form/choice-fields';
import { FACTS, factOfField, fieldsBesides } from '../../../form/condition';
import { type JiraValues, useJiraValues } from '../../../form/jira-values';
import { useIsForPages, useSource } from '../../../form/source';
import { offeredAmong } from '../offered';

/** What a table can be built from. */

const TABLE_FACTS = FACTS.filter(({ value }) => mayCarryTable(value));

/** The facts that can carry a table, each with the fact as its ID. */
export function useTableFacts(): Choices<NamedChoice> {
  const fields = useFields('table');
  const builtIn = offeredAmong(TABLE_FACTS, useSource()).map(({ value, label }) => ({ id: value, name: label }));
  const others = fieldsBesides(
    TABLE_FACTS.map(({ value }) => value),
    fields.list,
  );
  return { ...fields, list: [...others.map(({ id, name }) => ({ id: factOfField(id), name })), ...builtIn] };
}

export function useTableValues(fact: string): JiraValues {
  const { projects } = useSource();
  const listed = useJiraValues(fact, { isEnabled: fact !== '' });
  return fact === 'project' && projects?.length ? { list: projects, isLoading: false } : listed;
}

/** Roles have the same names in every project, so a definition for all spaces lists those of any. */
export function useRowRoles(): { list: readonly NamedChoice[]; isLoading: boolean } {
  const { space, projects } = useSource();
  const isForPages = useIsForPages();
  const own = space?.key ?? projects?.[0];
  const any = useQuery({ ...query('choices/projects', { query: '' }), enabled: own === undefined && !isForPages });
  const project = own ?? (any.data?.ok ? any.data.value[0]?.id : undefined);
  const { list, isLoading } = useRoles(isForPages ? '' : (project ?? ''));
  return { list, isLoading: isLoading || any.isLoading };
}

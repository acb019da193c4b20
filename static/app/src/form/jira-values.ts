import { useQuery } from '@tanstack/react-query';
import { fieldTypeOf } from '../../../../src/base/shared/fields';
import type { TranslatedField } from '../../../../src/site/subjects/core/naming';
import { readJira } from '../api';
import { fieldOfFact } from './condition';
import { useIsForPages, useSource } from './source';

/** Reads a field's values as the person at the screen, who therefore sees none of a space that is closed to them. */

const CACHE_MS = 5 * 60_000;

const LISTS: Record<TranslatedField, string> = {
  issuetype: '/rest/api/3/issuetype',
  status: '/rest/api/3/status',
  priority: '/rest/api/3/priority',
  resolution: '/rest/api/3/resolution/search',
};

const isTranslated = (field: string): field is TranslatedField => Object.hasOwn(LISTS, field);
const isCustom = (field: string): boolean => field.startsWith('customfield_');
const mayHaveList = (field: string): boolean => isCustom(field) || fieldTypeOf(field)?.list !== undefined;

/** `list` is undefined while it loads, and if Jira lists no values. */
export type JiraValues = { list?: readonly string[]; isLoading: boolean };

/** The values that Jira lists for a fact. */
export function useJiraValues(fact: string, { isEnabled }: { isEnabled: boolean }): JiraValues {
  const field = fieldOfFact(fact);
  const { projects = [] } = useSource();
  const isForPages = useIsForPages();
  const { data: names, isLoading } = useQuery({
    queryKey: ['jira-values', field, projects],
    queryFn: () => (isTranslated(field) ? readList(field) : readOptions(field, projects)),
    enabled: isEnabled && !isForPages && (isTranslated(field) || mayHaveList(field)),
    staleTime: CACHE_MS,
    retry: false,
  });
  return { list: names?.length ? [...new Set(names)] : undefined, isLoading };
}

async function readList(field: TranslatedField): Promise<readonly string[]> {
  const body = await readJira(LISTS[field]);
  return namesIn(Array.isArray(body) ? body : Object(body).values);
}

/** Only an edit screen lists options without a further scope. The latest work item may be of a type that lacks the field. */
async function readOptions(field: string, projects: readonly string[]): Promise<readonly string[]> {
  const place =
    projects.length === 0
      ? 'project is not EMPTY'
      : `project in (${projects.map((key) => JSON.stringify(key)).join(', ')})`;
  const onLatest = await readEditScreen(field, place);
  if (onLatest.length > 0 || !isCustom(field)) return onLatest;
  return readEditScreen(field, `${place} AND cf[${field.replace(/\D/g, '')}] is not EMPTY`);
}

async function readEditScreen(field: string, filter: string): Promise<readonly string[]> {
  const search = { jql: `${filter} ORDER BY updated DESC`, fields: ['updated'], maxResults: 1 };
  const id: unknown = Object(await readJira('/rest/api/3/search/jql', search)).issues?.[0]?.id;
  if (typeof id !== 'string') return [];
  const screen = await readJira(`/rest/api/3/issue/${encodeURIComponent(id)}/editmeta`);
  return namesIn(Object(screen).fields?.[field]?.allowedValues);
}

/** An option has a `value`, and in a cascading list also `children`. Everything else has a `name`. */
function namesIn(list: unknown): readonly string[] {
  if (!Array.isArray(list)) return [];
  return list.flatMap((each) => {
    const { value, name = value, children }: Record<string, unknown> = Object(each);
    return typeof name === 'string' ? [name, ...namesIn(children)] : [];
  });
}

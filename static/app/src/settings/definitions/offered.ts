import type { SourceKind } from '../../../../../src/base/shared/steps/source-kinds';
import { type EditorSource, productOf } from '../../form/source';
import type { Option } from '../../ui/field';
import type { ScopeForm } from './form';

/** The options, exclusions, actions, watched parts and facts that exist in only one product. */
const ONLY_IN: Readonly<Record<'jira' | 'confluence', readonly string[]>> = {
  jira: [
    ...['assignee', 'reporter', 'transition', 'set-field', 'portal', 'outsiders'],
    ...['summary', 'description', 'files', 'numbers', 'type', 'status', 'priority', 'project'],
  ],
  confluence: ['last-editor', 'title', 'body', 'ignoreMinorEdits', 'space'],
};

/** In a single space, these conditions always have the same result. */
const ABOUT_SPACES = ['project', 'space'];

export function onlyProductIn(scope: ScopeForm): EditorSource['onlyIn'] {
  if (scope.type === 'global') return undefined;
  if (scope.projects.length > 0) return scope.spaces.length > 0 ? undefined : 'jira';
  return scope.spaces.length > 0 ? 'confluence' : undefined;
}

export function isOffered(value: string, source: EditorSource): boolean {
  if (value === 'outsiders' && !source.allowsExternal) return false;
  if (source.space !== undefined && ABOUT_SPACES.includes(value)) return false;
  const product = productOf(source);
  return product === undefined || !ONLY_IN[product === 'jira' ? 'confluence' : 'jira'].includes(value);
}

export function isSourceOffered({ found, isExternal, onlyOn }: SourceKind, editor: EditorSource): boolean {
  if (isExternal && !editor.allowsExternal) return false;
  // A page has no fields, so only its space could pick a row.
  if (found === 'rows' && editor.space?.product === 'confluence') return false;
  const product = productOf(editor);
  return product === undefined || onlyOn !== (product === 'jira' ? 'page' : 'work-item');
}

/** Leaves out what doesn't apply in the definition's spaces. A `chosen` value stays, so that it can be changed. */
export const offeredAmong = <T extends string>(
  options: readonly Option<T>[],
  source: EditorSource,
  chosen: readonly string[] = [],
): readonly Option<T>[] => options.filter(({ value }) => chosen.includes(value) || isOffered(value, source));

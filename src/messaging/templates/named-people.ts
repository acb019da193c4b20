import type { Directory } from '../../site/people/directory';
import { peopleInWorkspace } from '../blocks/elements';
import type { RenderContext } from '../core/notifier';
import { customTextFor, type MessageContent, partsIn } from './content';
import { accountsNamed } from './phrase';
import { fieldEntries } from './subject-variables';

/** Looks up the people named in the content, unless delivery has already loaded them. */
export async function withNamedPeople(
  directory: Pick<Directory, 'find'>,
  content: MessageContent,
  context: RenderContext,
): Promise<RenderContext> {
  const { row, people } = context;
  // Default texts don't use field variables, so people in fields are looked up only for custom texts.
  const fields = customTextFor(content, context.wording) ? fieldEntries(content.fieldValues ?? {}) : [];
  const parts = [...partsIn(content), ...fields.flatMap(([, value]) => value ?? [])];
  const missing = accountsNamed(parts).filter((id) => !people.has(id));
  if (missing.length === 0) return context;
  const found = await directory.find(missing, row.slack?.team);
  context.onNamed?.(found);
  return {
    ...context,
    people: new Map([...people, ...(row.slack === undefined ? found : peopleInWorkspace(row.slack.team, found))]),
  };
}

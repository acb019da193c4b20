import { nameKey } from '../../../base/shared/names';
import { addReferenceNames, type NamingDeps } from '../../../features/site-file/references';
import type { Definition } from '../../core/definition';
import { exportDefinition } from '../../definition/definition-codec';

/** `templates` are the site's own texts, which only Jira admins export. */
export async function toFile(
  deps: NamingDeps,
  definition: Definition,
  templates?: object,
): Promise<{ fileName: string; json: string }> {
  const value = exportDefinition(definition);
  // Pages have no fields, and the admin of a Confluence space may have no access to Jira.
  const jira = definition.space?.product === 'confluence' ? { fetchFields: async () => [] } : deps.jira;
  const [named] = await addReferenceNames({ jira, profiles: deps.profiles }, [{ value }]);
  const json = `${JSON.stringify({ ...value, names: named?.names, templates }, null, 2)}\n`;
  return { fileName: fileNameOf(definition), json };
}

/** Keeps only letters and digits (in any alphabet), so that the name is valid on every file system. */
function fileNameOf({ name }: Definition): string {
  const plain = nameKey(name)
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '');
  return `${plain.slice(0, 60) || 'definition'}.baton.json`;
}

import { nameKey } from '../../base/shared/names';
import type { Definition } from '../core/definition';
import { exportDefinition } from '../definition/definition-codec';

/** `templates` are the site's own texts, which only Jira admins export. */
export const toFile = (definition: Definition, templates?: object): { fileName: string; json: string } => ({
  fileName: fileNameOf(definition),
  json: `${JSON.stringify({ ...exportDefinition(definition), templates }, null, 2)}\n`,
});

/** Keeps only letters and digits (in any alphabet), so that the name is valid on every file system. */
function fileNameOf({ name }: Definition): string {
  const plain = nameKey(name)
    .replace(/[^\p{L}\p{N}]+/gu, '-')
    .replace(/^-+|-+$/g, '');
  return `${plain.slice(0, 60) || 'definition'}.baton.json`;
}

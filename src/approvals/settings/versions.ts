import * as z from 'zod/mini';
import type { Store } from '../../base/ports';
import { createAudit } from '../../base/runtime/audit';
import { settingChanged } from '../../base/runtime/change-log';
import { type Answer, answered, refused } from '../../base/shared/answer';
import type { DefinitionId } from '../../base/shared/brand';
import type { NamingDeps } from '../../features/site-file/references';
import type { Definition } from '../core/definition';
import { type ChangeDeps, compareVersions } from '../definition/compare/changes';
import type { StoredDefinition } from '../definition/definition-codec';
import type { Definitions } from '../definition/definitions';
import { toDefinitionView } from '../views/definition-view';
import type { DefinitionVersions, DefinitionView, VersionRow } from '../views/editor-contract';
import { type Author, type Editing, GONE, idInput } from './editing';
import { toFile } from './files/export-file';

/** Reads a definition's versions, for a Jira admin or for the admins of the space that owns it. */

export type VersionDeps = ChangeDeps & NamingDeps & { store: Store; definitions: Pick<Definitions, 'loadVersion'> };

/** Without `version`, a call is about the latest one. */
export const versionInput = z.extend(idInput, { version: z.optional(z.int().check(z.gte(1))) });
/** The cursor is the number of the newest version on the page. */
export const versionsInput = z.extend(idInput, {
  cursor: z.optional(z.string().check(z.regex(/^[1-9]\d{0,8}$/, 'must be the number of a version'))),
});

/** A version can have 100 KB. */
const VERSIONS_PER_PAGE = 10;

export function createVersionReader(deps: VersionDeps, editing: Pick<Editing, 'find'>) {
  const audit = createAudit(deps);

  /** Newest first. */
  async function list(
    { id, cursor }: z.output<typeof versionsInput>,
    author: Author,
  ): Promise<Answer<DefinitionVersions>> {
    const latest = (await editing.find(id, author))?.definition;
    if (latest === undefined) return GONE;
    const newest = Math.min(Number(cursor ?? latest.version), latest.version);
    const versions = Array.from({ length: Math.min(newest, VERSIONS_PER_PAGE) }, (_, index) => newest - index);
    const [entries, compared] = await Promise.all([
      audit.read(id, versions),
      compareVersions(
        deps,
        versions.map((version) => ({ id, version })),
      ),
    ]);
    const rows = versions.map((version, index): VersionRow => {
      const entry = entries.get(version);
      const loggedChanges = settingChanged.safeParse(entry?.event).data?.lines;
      return {
        version,
        saved: entry && { at: entry.at, by: entry.actor === 'system' ? undefined : entry.actor },
        isKept: compared[index] !== undefined || version === latest.version,
        changes: compared[index]?.changes ?? loggedChanges,
      };
    });
    const next = newest - VERSIONS_PER_PAGE;
    return answered({
      name: latest.name,
      latestVersion: latest.version,
      rows,
      cursor: next > 0 ? String(next) : undefined,
    });
  }

  async function load(
    id: DefinitionId,
    version: number,
    author: Author,
  ): Promise<Answer<{ latest: StoredDefinition; definition: Definition }>> {
    const latest = await editing.find(id, author);
    if (latest === undefined) return GONE;
    if (version > latest.definition.version) return refused(`This definition has no version ${version}.`, 'version');
    const definition = await deps.definitions.loadVersion(id, version);
    if (definition !== undefined) return answered({ latest, definition });
    return refused(`Version ${version} is from before Baton kept versions, so it can’t be shown.`, 'version');
  }

  async function get(id: DefinitionId, version: number, author: Author): Promise<Answer<DefinitionView>> {
    const found = await load(id, version, author);
    if (!found.ok) return found;
    const { latest, definition } = found.value;
    return answered({ ...toDefinitionView({ ...latest, definition }), latestVersion: latest.definition.version });
  }

  /** The file has no templates, because those have versions of their own. */
  async function exportFile(
    id: DefinitionId,
    version: number,
    author: Author,
  ): Promise<Answer<{ fileName: string; json: string }>> {
    const found = await load(id, version, author);
    if (!found.ok) return found;
    const { fileName, json } = await toFile(deps, found.value.definition);
    return answered({ fileName: fileName.replace('.', `-version-${version}.`), json });
  }

  return { list, get, exportFile };
}

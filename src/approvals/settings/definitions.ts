import { type Answer, answered } from '../../base/shared/answer';
import { call } from '../../features/call';
import type { TemplateStore } from '../../messaging/templates/store';
import { GALLERY } from '../definition/gallery';
import { toDefinitionRow, toDefinitionView, toGalleryItem } from '../views/definition-view';
import type { DefinitionRow, DefinitionView, GalleryItem } from '../views/editor-contract';
import {
  archiveInput,
  checkInput,
  createEditing,
  dryRunInput,
  type EditingDeps,
  GONE,
  listInput,
  saveInput,
} from './editing';
import { toFile } from './files/export-file';
import { limits } from './read-draft';
import { createVersionReader, type VersionDeps, versionInput, versionsInput } from './versions';

export type DefinitionCallDeps = EditingDeps & VersionDeps & { templates: Pick<TemplateStore, 'load'> };

/** The calls for the definitions page in Jira's settings. They cover space definitions too. */
export function createDefinitionCalls(deps: DefinitionCallDeps) {
  const { definitions, templates } = deps;
  const editing = createEditing(deps);
  const versions = createVersionReader(deps, editing);

  return {
    'definitions/list': call({
      access: 'admin',
      input: listInput,
      async run({ archived = false }): Promise<Answer<readonly DefinitionRow[]>> {
        const state = archived ? 'archived' : 'active';
        const found = await definitions.list(state);
        return answered(found.map((definition) => toDefinitionRow({ definition, state })));
      },
    }),

    'definitions/get': call({
      access: 'admin',
      input: versionInput,
      async run({ id, version }, author): Promise<Answer<DefinitionView>> {
        if (version !== undefined) return await versions.get(id, version, author);
        const found = await editing.open(id, author);
        return found === undefined ? GONE : answered(toDefinitionView(found));
      },
    }),

    /**
     * `definition` is the form's values or an exported file. Each validation error includes its path. With `version`,
     * the save is refused if the definition has changed since that version. Without it, the stored definition is
     * replaced. The ID in an imported file is ignored, because the file may come from another site.
     */
    'definitions/save': call({ access: 'admin', input: saveInput, limits, run: editing.save }),

    'definitions/versions': call({ access: 'admin', input: versionsInput, run: versions.list }),

    'definitions/check': call({ access: 'admin', input: checkInput, run: editing.check }),

    'definitions/archive': call({ access: 'admin', input: archiveInput, run: editing.archive }),

    'definitions/export': call({
      access: 'admin',
      input: versionInput,
      async run({ id, version }, author): Promise<Answer<{ fileName: string; json: string }>> {
        if (version !== undefined) return await versions.exportFile(id, version, author);
        const found = await editing.open(id, author);
        if (found === undefined) return GONE;
        const { wording } = await templates.load();
        return answered(await toFile(deps, found.definition, Object.keys(wording).length === 0 ? undefined : wording));
      },
    }),

    /** Previews a definition before it is saved. `subject` is the key of a work item or the ID of a page. */
    'definitions/dry-run': call({ access: 'admin', input: dryRunInput, limits, run: editing.dryRun }),

    'definitions/gallery': call({
      access: 'admin',
      run: async (): Promise<Answer<readonly GalleryItem[]>> => answered(GALLERY.map(toGalleryItem)),
    }),
  };
}

import * as z from 'zod/mini';
import { type ChangeLogPorts, logChange } from '../../base/runtime/change-log';
import { type Answer, answered, refused, toRefusal } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { call } from '../call';
import type { ItemView } from './contract';
import { FILE_MARK, itemName, item as itemSchema, MAX_FILE_BYTES, MAX_ITEMS, type SiteItem } from './file-schema';
import { addReferenceNames, createReferences, findingsOf, type ReferenceDeps } from './references';
import { replacePeople } from './replace-people';
import { type ImportPlan, isSameValue, type Section } from './section';

/**
 * Exports and imports a site's setup as one file of items, such as definitions, pools, and webhooks. Each kind of item
 * has a `Section`, which reads and saves it. The page parses the file, and previews or imports one item per call.
 */

const shortText = z.string().check(z.maxLength(255));
const replacement = z.object({ from: shortText, to: shortText, name: shortText });

const itemInput = z.object({
  item: itemSchema,
  earlier: z._default(z.array(itemName).check(z.maxLength(MAX_ITEMS)), []),
  replacements: z._default(z.array(replacement).check(z.maxLength(MAX_ITEMS)), []),
});

const UNKNOWN_KIND = 'This version of Baton doesn’t know this kind of item. Update Baton on this site.';
const TOO_LARGE = refused(
  `A file can have ${MAX_ITEMS} items and 4 MB, and this site has more. Export definitions and templates on their own pages.`,
);

export function createSiteFileCalls(
  deps: ChangeLogPorts & ReferenceDeps,
  loadSections: () => Promise<readonly Section[]>,
) {
  /** Works out what importing the item would do. The result has `save` only if the item is new or changed. */
  async function planImport(
    caller: Administrator,
    { item: inFile, earlier, replacements }: z.output<typeof itemInput>,
  ): Promise<ItemView & Partial<Pick<ImportPlan, 'save'>>> {
    const section = (await loadSections()).find(({ kind }) => kind === inFile.kind);
    if (section === undefined) return blocked(UNKNOWN_KIND);
    const { item, notes: replacementNotes } = replacePeople(inFile, replacements, section);
    const references = createReferences(deps, item);
    references.notes.push(...replacementNotes);
    const plan = await section.plan(item, { caller, references, earlier }).catch(toRefusal);
    // While planning, the section has collected in `references` what this site lacks, such as a group or a field.
    const { missing, notes } = findingsOf(references);
    if (missing.length > 0) return { outcome: 'blocked', missing, notes };
    if (!plan.ok) return blocked(plan.error, notes);
    const { present, wanted, notes: effects = [], ...change } = plan.value;
    if (isSameValue(present, wanted)) return { outcome: 'same', missing, notes };
    const outcome = present === undefined ? 'new' : 'changed';
    return { outcome, missing, notes: [...new Set([...notes, ...effects])], ...change };
  }

  return {
    'site/export': call({
      access: 'admin',
      async run(_input, caller) {
        const items: SiteItem[] = [];
        for (const { kind, items: loadItems } of await loadSections()) {
          // Names are added at once, so that a later section knows how much time it really has.
          const loaded = (await loadItems(caller)).map((item) => ({ kind, ...item }));
          items.push(...(await addReferenceNames(deps, loaded)));
        }
        const json = `${JSON.stringify({ ...FILE_MARK, items }, null, 2)}\n`;
        if (items.length > MAX_ITEMS || Buffer.byteLength(json) > MAX_FILE_BYTES) return TOO_LARGE;
        await logChange(deps, caller.accountId, [{ what: 'Setup exported', after: `${items.length} items` }]);
        return answered({ fileName: 'site.baton.json', json });
      },
    }),

    /**
     * Previews an import without changing anything. `earlier` lists the items that would be imported before this one.
     */
    'site/preview': call({
      access: 'admin',
      input: itemInput,
      async run(input, caller): Promise<Answer<ItemView>> {
        const { save: _, ...view } = await planImport(caller, input);
        return answered(view);
      },
    }),

    /** Imports one item, replacing any with the same name. A blocked or unchanged item is skipped. */
    'site/import': call({
      access: 'admin',
      input: itemInput,
      async run({ item, replacements }, caller): Promise<Answer<ItemView>> {
        const { save, ...view } = await planImport(caller, { item, replacements, earlier: [] });
        if (save === undefined) return answered(view);
        const saved = await save().catch(toRefusal);
        if (!saved.ok) {
          // A double click's other half may have saved the item first.
          const { outcome } = await planImport(caller, { item, replacements, earlier: [] });
          return answered(outcome === 'same' ? view : blocked(saved.error));
        }
        await logChange(deps, caller.accountId, [
          { what: 'Imported from a file', after: `${item.name} (${item.kind})` },
        ]);
        return answered(view);
      },
    }),
  };
}

const blocked = (why: string, notes: readonly string[] = []): ItemView => ({
  outcome: 'blocked',
  missing: [],
  notes: [why, ...notes],
});

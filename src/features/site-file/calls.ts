import { isDeepStrictEqual } from 'node:util';
import * as z from 'zod/mini';
import { type ChangeLogPorts, logChange } from '../../base/ledger/change-log';
import { type Answer, answered, refused, refusedFor } from '../../base/shared/answer';
import type { Administrator } from '../../base/shared/brand';
import { InvalidInputError } from '../../base/shared/errors';
import { call } from '../call';
import type { ItemView } from './contract';
import { FILE_MARK, itemName, item as itemSchema, MAX_FILE_BYTES, MAX_ITEMS, type SiteItem } from './file-schema';
import { addReferenceNames, createReferences, findingsOf, type ReferenceDeps } from './references';
import type { ImportPlan, Section } from './section';

/**
 * Exports and imports a site's setup as one file of items, such as definitions, pools, and webhooks. Each kind of item
 * has a `Section`, which reads and saves it. The page parses the file, and previews or imports one item per call.
 */

const itemInput = z.object({
  item: itemSchema,
  earlier: z._default(z.array(itemName).check(z.maxLength(MAX_ITEMS)), []),
});

const UNKNOWN_KIND = refused('This version of Baton doesn’t know this kind of item. Update Baton on this site.');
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
    { item, earlier }: z.output<typeof itemInput>,
  ): Promise<ItemView & Partial<Pick<ImportPlan, 'save'>>> {
    const references = createReferences(deps, item);
    const section = (await loadSections()).find(({ kind }) => kind === item.kind);
    const plan = (await section?.plan(item, { caller, references, earlier }).catch(toRefusal)) ?? UNKNOWN_KIND;
    // While planning, the section has collected in `references` what this site lacks, such as a group or a field.
    const { missing, notes } = findingsOf(references);
    if (missing.length > 0) return { outcome: 'blocked', missing, notes };
    if (!plan.ok) return blocked(plan.error, notes);
    const { present: onSite, wanted: inFile, notes: effects = [], ...change } = plan.value;
    if (isSame(onSite, inFile)) return { outcome: 'same', missing, notes };
    const outcome = onSite === undefined ? 'new' : 'changed';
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
      async run({ item }, caller): Promise<Answer<ItemView>> {
        const { save, ...view } = await planImport(caller, { item, earlier: [] });
        if (save === undefined) return answered(view);
        const saved = await save().catch(toRefusal);
        if (!saved.ok) return answered(blocked(saved.error));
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

function toRefusal(error: unknown): Answer<never> {
  if (error instanceof InvalidInputError) return refusedFor(error.issues);
  throw error;
}

/** Compares as JSON, so that an undefined member equals a missing one. */
const isSame = (onSite: unknown, inFile: unknown): boolean =>
  isDeepStrictEqual(JSON.parse(JSON.stringify([onSite])), JSON.parse(JSON.stringify([inFile])));

import { fileURLToPath } from 'node:url';
import { normalizePath, type Plugin, type Rolldown } from 'vite';

/**
 * Left alone, the bundler makes a file for each combination of pages that share a module, and a page asks for a hundred
 * tiny files. Instead, a shared module joins the first of these chunks whose pages import it. The pages that must be
 * smallest come first, so they never load a later chunk. A chunk imports only earlier ones, so there is no cycle.
 * Pages with forms aren't listed: each would have to load the large Atlaskit components of all the others.
 */
const PAGES_BY_CHUNK = {
  base: ['main.tsx'],
  panel: ['panel/panel-page.tsx'],
  lists: [
    'dialog/dialog-page.ts',
    'dialog/history-dialog.tsx',
    'my-approvals/global-page.tsx',
    'inbox/inbox-page.tsx',
    'all-approvals/all-approvals.tsx',
    'space/space-approvals.tsx',
  ],
};

const importsByChunk = new Map<string, ReadonlySet<string>>();

export const SHARED_CHUNKS: Rolldown.CodeSplittingGroup[] = Object.entries(PAGES_BY_CHUNK).map(([chunk, pages]) => ({
  debugName: chunk,
  minShareCount: 2,
  name(id, graph) {
    const imported = importsByChunk.get(chunk) ?? findImports(pages, graph);
    importsByChunk.set(chunk, imported);
    return imported.has(id) ? chunk : null;
  },
}));

/** In watch mode, a save can change what the pages import. */
export const forgetImports = (): Plugin => ({ name: 'forget-imports', buildStart: () => importsByChunk.clear() });

/** All modules that these pages load at once, directly or through others. */
function findImports(pages: readonly string[], graph: Rolldown.ChunkingContext): ReadonlySet<string> {
  const roots = pages.map((page) => normalizePath(fileURLToPath(new URL(`src/${page}`, import.meta.url))));
  const found = new Set(roots);
  for (const id of found) {
    const module = graph.getModuleInfo(id);
    if (module === null) throw new Error(`${id} isn't part of the build`);
    for (const each of module.importedIds) found.add(each);
  }
  for (const root of roots) found.delete(root);
  return found;
}

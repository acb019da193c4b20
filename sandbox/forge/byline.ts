import { z } from 'zod';
import type { Functions } from './functions';
import type { Manifest } from './manifest';

const LIMIT_MS = 25_000;

const answer = z.object({ title: z.string().optional(), tooltip: z.string().optional() });

export type BylineText = z.infer<typeof answer>;

type Page = { id: string; kind?: string; spaceId: string; properties: Readonly<Record<string, unknown>> };

/** What Confluence shows in a page's byline. If the module names a content property, its function doesn't run. */
export function createByline({ manifest, functions }: { manifest: Manifest; functions: Functions }) {
  return async ({ id, kind, spaceId, properties }: Page, accountId: string, isRefresh = false): Promise<BylineText> => {
    const module = manifest.ui.find(({ type }) => type === 'confluence:contentBylineItem');
    if (module?.contentPropertyKey !== undefined) return answer.parse(properties[module.contentPropertyKey] ?? {});
    if (module?.dynamicProperties === undefined) return {};
    const { type, key } = module;
    const result = await functions.run({
      module: { type, key },
      function: module.dynamicProperties.function,
      body: { extension: { type, content: { id, type: kind === 'blogpost' ? kind : 'page' }, space: { id: spaceId } } },
      limitMs: LIMIT_MS,
      accountId,
      changesNothing: true,
      // Unlike Confluence, the sandbox's page asks again after every change, which would look like a crowd.
      hasOwnProcess: isRefresh,
    });
    return result.outcome === 'returned' ? answer.parse(result.value) : {};
  };
}

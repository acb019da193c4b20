import * as z from 'zod/mini';
import { type AccountId, toAccountId } from '../base/shared/brand';
import { asRecord } from '../base/shared/parse';

/** Parses the context that Forge passes to a function: who is calling, and which content they are looking at. */

/** The account ID of a reader who isn't signed in. */
export const ANONYMOUS = 'unidentified';

/** Forge lets these accounts reach only modules that list them under `unlicensedAccess`. The macro and the portal do. */
export const isUnlicensed = (accountType: unknown): boolean =>
  accountType === 'unlicensed' || accountType === 'anonymous' || accountType === 'customer';

/** The ID of a work item, page or space, which can arrive as a string or a number. */
export const productId = z.pipe(z.union([z.string(), z.number()]), z.transform(String));

/** Atlassian doesn't document `version`, so it is used only if it is there. */
export const content = z.object({
  id: productId,
  type: z.optional(z.string()),
  version: z.catch(z.optional(z.int().check(z.positive())), undefined),
});

export const space = z.catch(z.optional(z.object({ id: productId, key: z.string() })), undefined);

/** Where in Confluence a module is shown. `nowhere` means that it has no content around it, as on a global page. */
export function placeOfContent(shown: z.output<typeof content> | undefined) {
  if (shown === undefined) return { kind: 'nowhere' } as const;
  return shown.type === 'blogpost' ? ({ kind: 'blog-post' } as const) : ({ kind: 'page', id: shown.id } as const);
}

/** The signed-in person for whom Forge runs a function, if it names one. */
export function readerIn(runtime: unknown): AccountId | undefined {
  const { accountId } = asRecord(asRecord(runtime).principal);
  return typeof accountId === 'string' && accountId !== ANONYMOUS ? toAccountId(accountId) : undefined;
}

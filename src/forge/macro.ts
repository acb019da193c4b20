import * as z from 'zod/mini';
import type { App } from '../app';
import { answered } from '../base/shared/answer';
import { toAccountId } from '../base/shared/brand';
import { asRecord } from '../base/shared/parse';
import { ANONYMOUS, content, isUnlicensed, placeOfContent, productId, space } from './context';
import { openInvocation } from './invocation';

const lenient = <T>(schema: z.ZodMiniType<T>) => z.catch(z.optional(schema), undefined);
const extension = z.object({ content: lenient(content), space });

/** Atlassian documents `content` at the top level of an export's context, but PDF exports have it in `extension`. */
const macroContext = z.object({ ...extension.shape, extension: lenient(extension), contentId: lenient(productId) });

function placeIn(context: unknown) {
  const { extension, contentId, ...top } = macroContext.parse(asRecord(context));
  const shown =
    extension?.content ?? top.content ?? (contentId === undefined ? undefined : { id: contentId, version: undefined });
  return { place: placeOfContent(shown), space: extension?.space ?? top.space, version: shown?.version };
}

/** Whether the macro is shown to a guest or an anonymous reader. */
export function isMacroOfVisitor(context: unknown): boolean {
  const { accountId = ANONYMOUS, accountType, extension } = asRecord(context);
  return asRecord(extension).type === 'macro' && (accountId === ANONYMOUS || isUnlicensed(accountType));
}

/** Answers an anonymous or unlicensed visitor. The answer omits the version that the macro would poll with. */
export async function answerVisitor(app: App, context: unknown) {
  const view = await (await app.macro()).forVisitor(placeIn(context));
  return answered({ view: { ...view, names: {} } });
}

/**
 * Returns the macro for PDF, Word, and the page history.
 * https://developer.atlassian.com/platform/forge/change-the-confluence-frontend-with-the-ui-kit/#specify-the-export-view
 */
export async function exportMacro(payload: unknown, runtime?: { principal?: { accountId?: string } }) {
  const { exportType, context } = asRecord(payload);
  const { accountId = runtime?.principal?.accountId, accountType } = asRecord(context);
  const isSignedIn = typeof accountId === 'string' && accountId !== ANONYMOUS && !isUnlicensed(accountType);
  return (await openInvocation().app.macro()).forExport({
    ...placeIn(context),
    accountId: isSignedIn ? toAccountId(accountId) : undefined,
    isCurrent: exportType === 'pdf' || exportType === 'word',
  });
}

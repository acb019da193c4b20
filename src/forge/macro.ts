import * as z from 'zod/mini';
import type { App } from '../app';
import { deferredSignOffs } from '../approvals/module';
import { answered } from '../base/shared/answer';
import { toAccountId } from '../base/shared/brand';
import { asRecord } from '../base/shared/parse';
import type { Viewer } from '../site/subjects/viewer';
import { ANONYMOUS, content, isUnlicensed, placeOfContent, productId, space } from './context';
import { admitView } from './crowd';
import { openInvocation } from './invocation';

const lenient = <T>(schema: z.ZodMiniType<T>) => z.catch(z.optional(schema), undefined);
const extension = z.object({ content: lenient(content), space });

/** Atlassian documents `content` at the top level of an export's context, but PDF exports have it in `extension`. */
const macroContext = z.object({ ...extension.shape, extension: lenient(extension), contentId: lenient(productId) });

const macroInput = z.object({
  isSelected: lenient(z.boolean()),
  pageVersion: lenient(z.int()),
  deferredAt: lenient(z.number()),
});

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

/**
 * Runs a load or a poll of the macro, unless it has to give way to a crowd. That answer says nothing about the page. It
 * has no version, so the macro stops polling and listening.
 */
export async function loadUnlessCrowded(place: Viewer['place'], payload: unknown, load: () => Promise<unknown>) {
  if (place.kind !== 'page') return load();
  const { isSelected, pageVersion } = macroInput.parse(asRecord(payload));
  const isAdmitted = admitView('macro', place);
  if (!isAdmitted && !isSelected)
    return answered({ view: { signOffs: await deferredSignOffs(), pageVersion, deferredAt: Date.now(), names: {} } });
  const answer = await load();
  // A poll that finds a change reads the records twice, so it counts twice.
  if (asRecord(asRecord(answer).value).hasChanged) admitView('macro', place);
  return answer;
}

/** Answers an anonymous or unlicensed visitor. The answer omits the version that the macro would poll with. */
export async function answerVisitor(app: App, context: unknown, payload: unknown) {
  const shown = placeIn(context);
  const { deferredAt } = macroInput.parse(asRecord(payload));
  return loadUnlessCrowded(shown.place, payload, async () => {
    const view = await (await app.macro()).readForVisitor({ ...shown, deferredAt });
    return answered({ view: { ...view, names: {} } });
  });
}

/**
 * Returns the macro for PDF, Word, and the page history.
 * https://developer.atlassian.com/platform/forge/change-the-confluence-frontend-with-the-ui-kit/#specify-the-export-view
 */
export async function exportMacro(payload: unknown, runtime?: { principal?: { accountId?: string } }) {
  const { exportType, context } = asRecord(payload);
  const { accountId = runtime?.principal?.accountId, accountType } = asRecord(context);
  const isSignedIn = typeof accountId === 'string' && accountId !== ANONYMOUS && !isUnlicensed(accountType);
  return (await openInvocation().app.macro()).readForExport({
    ...placeIn(context),
    accountId: isSignedIn ? toAccountId(accountId) : undefined,
    isCurrent: exportType === 'pdf' || exportType === 'word',
  });
}

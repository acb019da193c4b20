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

/**
 * Serves the macro that shows a page's approvals inside the page. Unlike the panel, it is also shown to visitors
 * (guests and anonymous readers), appears in exports, and loads for every reader, so its loads per minute are limited.
 */

const ifValid = <T>(schema: z.ZodMiniType<T>) => z.catch(z.optional(schema), undefined);
const extension = z.object({ content: ifValid(content), space });

/** Atlassian documents `content` at the top level of an export's context, but PDF exports have it in `extension`. */
const macroContext = z.object({ ...extension.shape, extension: ifValid(extension), contentId: ifValid(productId) });

const macroInput = z.object({
  /** The reader has asked for this load, so it is never deferred. */
  isSelected: ifValid(z.boolean()),
  /** The version of the page that is on screen. */
  pageVersion: ifValid(z.int()),
  /** When this macro's load was first deferred. */
  deferredAt: ifValid(z.number()),
});

function placeIn(context: unknown) {
  const { extension, contentId, ...topLevel } = macroContext.parse(asRecord(context));
  const contentFromId = contentId === undefined ? undefined : { id: contentId, version: undefined };
  const shown = extension?.content ?? topLevel.content ?? contentFromId;
  return { place: placeOfContent(shown), space: extension?.space ?? topLevel.space, version: shown?.version };
}

/** Whether the macro is shown to a guest or an anonymous reader. */
export function isMacroOfVisitor(context: unknown): boolean {
  const { accountId = ANONYMOUS, accountType, extension } = asRecord(context);
  return asRecord(extension).type === 'macro' && (accountId === ANONYMOUS || isUnlicensed(accountType));
}

/**
 * Runs a load or a poll of the macro. If the page has had too many views this minute, the load is deferred instead: the
 * answer is a placeholder that reveals nothing about the page. It has no `version` to poll with, so the macro stops
 * polling and listening.
 */
export async function loadUnlessBusy(place: Viewer['place'], payload: unknown, load: () => Promise<unknown>) {
  if (place.kind !== 'page') return load();
  const { isSelected, pageVersion } = macroInput.parse(asRecord(payload));
  const isAdmitted = admitView('macro', place);
  if (!isAdmitted && !isSelected)
    return answered({ view: { signOffs: await deferredSignOffs(), pageVersion, deferredAt: Date.now(), names: {} } });
  const answer = await load();
  // A poll that finds a change reads the records twice, so it counts twice.
  const { hasChanged } = asRecord(asRecord(answer).value);
  if (hasChanged) admitView('macro', place);
  return answer;
}

/** Answers an anonymous or unlicensed visitor. The answer omits the version that the macro would poll with. */
export async function answerVisitor(app: App, context: unknown, payload: unknown) {
  const shown = placeIn(context);
  const { deferredAt } = macroInput.parse(asRecord(payload));
  return loadUnlessBusy(shown.place, payload, async () => {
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
    // PDF and Word show the current version of the page, while the page history can show any.
    isCurrent: exportType === 'pdf' || exportType === 'word',
  });
}

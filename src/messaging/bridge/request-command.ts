import { APP_COMMAND } from '../../base/app-names';
import type { Log } from '../../base/ports';
import { describeError } from '../../base/shared/errors';
import type { OpenedView, SlackClient } from '../../clients/slack/client';
import { findReference, type ReferenceProblem } from '../../site/subjects/core/reference';
import type { Connection } from '../workspaces/model';
import type { RequestForm } from './engine';
import type { SlackOrigin } from './requests/parse';
import { loadingView } from './views';
import { CLICK_AGAIN } from './words';

export type RequestCommandDeps = {
  log: Log;
  clientOf: (connection: Connection) => Pick<SlackClient, 'openView'>;
  requestForm: Pick<RequestForm, 'fill'>;
};

export const REQUEST_TITLE = 'Request approval';

const PROBLEMS: Record<ReferenceProblem, string> = {
  none: `Add a work item’s key, or the link to a work item or page: \`${APP_COMMAND} request SHOP-12\`.`,
  'unknown-link':
    'Baton can’t tell which work item or page this link opens. Open it, and copy the address from your browser.',
  'blog-post': 'Blog posts can’t be approved. Put the text on a page, and request approval for that page.',
};

/** Handles `/baton request`. Opens the modal before anything is read, and returns a reply only if it didn't open. */
export async function openRequestForm(
  { log, clientOf, requestForm }: RequestCommandDeps,
  {
    trigger = '',
    text,
    team,
    user,
    userTeam,
    enterprise,
  }: SlackOrigin & { readonly trigger?: string; readonly text: string },
  connection: Connection,
): Promise<readonly string[]> {
  const reference = findReference(text);
  if (!reference.ok) return [PROBLEMS[reference.error]];
  let view: OpenedView;
  try {
    view = await clientOf(connection).openView(trigger, loadingView(REQUEST_TITLE));
  } catch (error) {
    log.warn('modal-not-opened', describeError(error));
    return [CLICK_AGAIN];
  }
  await requestForm.fill({ team, user, userTeam, enterprise }, view, reference.value);
  return [];
}

import type { ModalView } from '@slack/types';
import type { ReplyTarget } from '../../base/runtime/submission';
import { describeError } from '../../base/shared/errors';
import type { SlackClient } from '../../clients/slack/client';
import type { Connections } from '../workspaces/connections';
import type { Connection } from '../workspaces/model';
import type { ActionRunner } from './clicks/action-runner';
import type { Targets } from './clicks/target';
import type { Action } from './engine';
import { AT_HOME, callbackAfter, type Forms, type LoadingForm, type ModalRequest } from './forms';
import type { FollowUp } from './requests/enqueue';
import type { DialogClick } from './requests/parse';
import { addressOf, REPLY_TIMEOUT_MS } from './requests/reply';
import { isGone, loadingView, textView } from './views';
import { SAVING } from './words';

type Deps = {
  loadLogger: Targets['loadLogger'];
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'updateView'>;
  actionRunner: Pick<ActionRunner, 'act'>;
  forms: Pick<Forms, 'fill' | 'fillLater' | 'titleOf'>;
  followUp: FollowUp;
};

type DialogRequest = Omit<ModalRequest, 'click'> & { readonly click: DialogClick };

/**
 * `isFinal` adds buttons such as Next and Undo. `isSlackWaiting` is set until Baton has responded to Slack's request.
 */
type AnswerOptions = Pick<LoadingForm, 'isFinal'> & { readonly isSlackWaiting?: boolean };

/** A dialog is a modal with buttons. A click takes them away, and a queued task shows what follows. */
export type Dialogs = {
  handleClick(action: Action, request: DialogRequest): Promise<void>;
  /** Shows the answer to a command or, without one, the dialog's current content. Never throws. */
  answer(to: ReplyTarget, said: string | undefined, how?: AnswerOptions): Promise<void>;
};

export function createDialogs({ loadLogger, connections, clientOf, actionRunner, forms, followUp }: Deps): Dialogs {
  async function showForm(name: string, request: DialogRequest): Promise<void> {
    const { team, user, userTeam, enterprise, token, block } = request.click;
    const sender = { team, user, userTeam, enterprise };
    const form = callbackAfter(request.click.form, name);
    const view = await replaceView(request, loadingView(forms.titleOf(form, token)));
    if (view !== undefined) await forms.fillLater({ sender, form, token, view, block }, request.connection);
  }

  /**
   * Runs the command even if the dialog has been closed. The person may close it at any time, so the answer also goes
   * to the message's conversation or App Home.
   */
  async function runCommand(request: DialogRequest): Promise<void> {
    const { click, deadline } = request;
    const { form, token, block, enterprise, action, clickId: commandId } = click;
    const view = await replaceView(request, textView(forms.titleOf(form, token), SAVING));
    const dialog = view && { view, form, token, block, enterprise };
    const to = { ...addressOf(click), atHome: form.endsWith(AT_HOME), dialog };
    const command = { sender: click, token, block, action, commandId, deadline, to };
    const { refused, text, channel } = await actionRunner.act(command);
    if (text === undefined) return;
    // A text means that the command was refused, has failed, or isn't stored yet. A success is confirmed separately.
    const id = `${commandId}:answer`;
    await followUp({ type: 'refusal', id, to: { ...to, channel }, text, isStale: refused?.isStale });
  }

  /**
   * Returns the view to fill next, or undefined if the dialog is closed or another click came first. After any other
   * failure, the view's hash is unknown, so it is left out.
   */
  async function replaceView(
    { click, connection }: DialogRequest,
    view: ModalView,
  ): Promise<LoadingForm['view'] | undefined> {
    try {
      const { id, hash } = await clientOf(connection).updateView(click.view, view, REPLY_TIMEOUT_MS);
      return { id, hash };
    } catch (error) {
      const log = await loadLogger(click.token);
      log.info('progress-not-shown', describeError(error));
      return isGone(error) ? undefined : { id: click.view.id };
    }
  }

  async function fillNowOrLater(form: LoadingForm, connection: Connection): Promise<void> {
    try {
      await forms.fill(form, connection);
    } catch (error) {
      const log = await loadLogger(form.token);
      log.warn('modal-not-filled', describeError(error));
      await forms.fillLater(form, connection);
    }
  }

  return {
    handleClick: (action, request) => (action.type === 'form' ? showForm(action.form, request) : runCommand(request)),
    async answer({ team, user, userTeam, dialog }, said, { isFinal, isSlackWaiting } = {}) {
      if (dialog === undefined) return;
      const { enterprise, ...form } = dialog;
      try {
        const connection = await connections.findByTeam(team);
        if (connection === undefined) return;
        // A task fills the dialog in two cases. While Slack waits, Baton's response to a form would overwrite the
        // answer. And loading the current content processes the record, which the caller may still be doing.
        const needsTask = isSlackWaiting || said === undefined;
        const fill = needsTask ? forms.fillLater : fillNowOrLater;
        await fill({ ...form, isFinal, sender: { team, user, userTeam, enterprise }, said }, connection);
      } catch (error) {
        const log = await loadLogger(form.token);
        log.warn('modal-not-filled', describeError(error));
      }
    },
  };
}

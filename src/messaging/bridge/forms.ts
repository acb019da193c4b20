import type { ModalView } from '@slack/types';
import type { Clock } from '../../base/ports';
import type { Instant } from '../../base/shared/brand';
import { describeError, PermanentError } from '../../base/shared/errors';
import type { OpenedView, SlackClient, SlackMessageRef } from '../../clients/slack/client';
import { isOwnForm, OWN_FORMS, REQUEST_FORM } from '../blocks/actions';
import type { Connection } from '../workspaces/model';
import type { ActionRunner } from './clicks/action-runner';
import type { NoteRefused } from './clicks/refused-objections';
import type { Targets } from './clicks/target';
import { dialogOf, type FormDeclaration, formOf, type RequestForm, type SlackEngine } from './engine';
import type { OwnForms } from './home/forms';
import type { PauseTexts } from './pause';
import type { Enqueue, FollowUp } from './requests/enqueue';
import type { FormSubmission, HomeClick, MessageClick, SlackOrigin } from './requests/parse';
import { addressOf } from './requests/reply';
import { answer, jsonAnswer, type SlackAnswer } from './requests/requests';
import { formWithError, isGone, loadingView, textView, withOnwardButtons } from './views';
import { CANNOT_SHOW, CANNOT_SHOW_SETTINGS, CLICK_AGAIN, NO_FORM, SAVING } from './words';

/** A click that opens a modal. */
export type ModalRequest = {
  readonly click: MessageClick | HomeClick;
  readonly connection: Connection;
  /** Before this time the modal is filled directly. After it, a queued task fills it. */
  readonly deadline: Instant;
};

/** An open modal that shows a loading message. */
export type LoadingForm = {
  readonly sender: SlackOrigin;
  /** The callback id. */
  readonly form: string;
  readonly token: string;
  readonly view: Pick<OpenedView, 'id'> & Partial<OpenedView>;
  /** The message that was clicked. */
  readonly message?: SlackMessageRef;
  readonly responseUrl?: string;
  readonly block?: string;
  /** An answer in mrkdwn, which is shown instead of the form. */
  readonly said?: string;
  /** Set if `said` is a result rather than progress. Buttons such as Next and Undo are then shown below it. */
  readonly isFinal?: boolean;
};

type Deps = {
  clock: Clock;
  loadLogger: Targets['loadLogger'];
  requestForm: Pick<RequestForm, 'respond'>;
  engines: readonly Pick<SlackEngine, 'prefix' | 'forms'>[];
  actionRunner: Pick<ActionRunner, 'act' | 'buildForm' | 'buildOnwardButtons'>;
  noteRefused: NoteRefused;
  ownForms: Pick<OwnForms, 'load' | 'submit'>;
  enqueue: Enqueue;
  followUp: FollowUp;
  pause: Pick<PauseTexts, 'refusal'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'openView' | 'updateView'>;
};

/** Marks the callback id of an engine's form that was opened in App Home, so that the answer is shown there. */
export const AT_HOME = '@home';

/** Passes the mark of App Home on to the view that follows in the same modal. */
export const callbackAfter = (before: string, form: string): string =>
  before.endsWith(AT_HOME) ? form + AT_HOME : form;

/**
 * Opens, fills, and submits modals. Slack allows three seconds to open one after a click, so a modal opens with a
 * loading message and is filled afterward.
 *
 * A form belongs to an engine, or is one of the bridge's "own" forms for personal settings. A dialog is an engine's
 * modal with buttons instead of inputs, in which a person can work through a list of requests.
 */
export function createForms(deps: Deps) {
  const { clock, loadLogger, engines, actionRunner, ownForms, enqueue, followUp, clientOf, pause } = deps;
  const engineForm = (callback: string, token: string): FormDeclaration | undefined =>
    formOf(engines, callback.replace(AT_HOME, ''), token);
  const titleOf = (callback: string, token: string): string =>
    isOwnForm(callback) ? OWN_FORMS[callback] : (engineForm(callback, token)?.title ?? 'Baton');

  /** Returns a message for the person if the modal didn't open. */
  async function openForm({ click, connection, deadline }: ModalRequest, name: string): Promise<string | undefined> {
    const { team, user, userTeam, enterprise, token, block } = click;
    const form = click.kind === 'button' || isOwnForm(name) ? name : `${name}${AT_HOME}`;
    // An ephemeral answer isn't the message that its token stands for.
    const { message, responseUrl } = click.kind === 'button' && !click.isEphemeral ? click : {};
    const wanted = { sender: { team, user, userTeam, enterprise }, form, token, message, responseUrl, block };
    const view = await open(click, connection, loadingView(titleOf(form, token)));
    if (view === undefined) {
      await noteNotShown(wanted);
      return CLICK_AGAIN;
    }

    const loading = { ...wanted, view };
    const needsTask = engineForm(form, token)?.isSlow === true || form.endsWith(AT_HOME) || clock.now() >= deadline;
    const wasFilled = !needsTask && (await tryToFillNow(loading, connection));
    if (!wasFilled) await fillLater(loading, connection);
    return undefined;
  }

  /** A person who never gets the form behind Reject… has still tried to object. */
  async function noteNotShown({ sender, form, token }: Omit<LoadingForm, 'view'>): Promise<void> {
    await deps.noteRefused({ sender, token, action: form.replace(AT_HOME, '') });
  }

  /** Queues a task that fills the modal. If that fails, replaces the loading message with the answer or an error. */
  async function fillLater(loading: LoadingForm, connection: Connection): Promise<void> {
    try {
      await enqueue({ type: 'fill', ...loading });
    } catch (error) {
      const log = await loadLogger(loading.token);
      log.warn('modal-not-filled', describeError(error));
      await noteNotShown(loading);
      await fill({ ...loading, said: loading.said ?? NO_FORM }, connection);
    }
  }

  /** Opens a form that is ready to show without loading any data. */
  const openFilled = async ({ click, connection }: ModalRequest, view: ModalView): Promise<string | undefined> =>
    (await open(click, connection, view)) === undefined ? CLICK_AGAIN : undefined;

  async function open(
    { trigger, clickId, token }: MessageClick | HomeClick,
    connection: Connection,
    view: ModalView,
  ): Promise<OpenedView | undefined> {
    if (trigger === undefined) return undefined;
    try {
      const { id, hash } = await clientOf(connection).openView(trigger, view);
      return { id, hash };
    } catch (error) {
      const log = await loadLogger(token);
      log.warn('modal-not-opened', { click: clickId, ...describeError(error) });
      return undefined;
    }
  }

  async function tryToFillNow(form: LoadingForm, connection: Connection): Promise<boolean> {
    try {
      const content = await buildContent(form, connection, { isSlackWaiting: true });
      await show(form, content, connection);
      return content !== undefined;
    } catch (error) {
      const log = await loadLogger(form.token);
      log.warn('modal-not-filled', { ...describeError(error) });
      return false;
    }
  }

  const fill = async (form: LoadingForm, connection: Connection): Promise<void> =>
    show(form, await buildContent(form, connection, { isSlackWaiting: false }), connection);

  async function show(form: LoadingForm, content: ModalView | undefined, connection: Connection): Promise<void> {
    if (content === undefined) return;
    const outcome = await update(form, content, connection).catch(async (error: unknown) => {
      await noteNotShown(form);
      throw error;
    });
    if (outcome !== 'refused') return;
    await noteNotShown(form);
    await update(form, await buildFallbackView(form), connection);
  }

  async function update(
    { view, token }: LoadingForm,
    content: ModalView,
    connection: Connection,
  ): Promise<'shown' | 'gone' | 'refused'> {
    try {
      await clientOf(connection).updateView(view, content);
      return 'shown';
    } catch (error) {
      if (!(error instanceof PermanentError)) throw error;
      const log = await loadLogger(token);
      // The person has closed the modal, or another delivery of the same click has filled it.
      if (isGone(error)) {
        log.info('modal-gone', describeError(error));
        return 'gone';
      }
      log.error('modal-not-filled', describeError(error));
      return 'refused';
    }
  }

  /** Takes the place of a view that Slack has refused, and would refuse again. */
  async function buildFallbackView({ sender, form, token, said }: LoadingForm): Promise<ModalView> {
    const view = textView(titleOf(form, token), said ?? (isOwnForm(form) ? CANNOT_SHOW_SETTINGS : CANNOT_SHOW));
    if (!engineForm(form, token)?.isDialog) return view;
    const { next } = await actionRunner.buildOnwardButtons(sender, token);
    return { ...withOnwardButtons(view, { next }), callback_id: form };
  }

  /** Returns undefined if the content can't be built while Slack waits. */
  async function buildContent(
    { sender, form, token, message, responseUrl, block, said, isFinal }: LoadingForm,
    connection: Connection,
    { isSlackWaiting }: { isSlackWaiting: boolean },
  ): Promise<ModalView | undefined> {
    const title = titleOf(form, token);
    if (said !== undefined) {
      const onward = isFinal ? await actionRunner.buildOnwardButtons(sender, token) : {};
      return { ...withOnwardButtons(textView(title, said), onward), callback_id: form };
    }
    try {
      if (isOwnForm(form)) return await ownForms.load(sender, form, connection);
      const action = form.replace(AT_HOME, '');
      const request = {
        ...engineForm(form, token),
        sender,
        action,
        title,
        isSlackWaiting,
        token,
        message,
        responseUrl,
        block,
      };
      const view = await actionRunner.buildForm(request);
      return view && withCallback(view, form, token);
    } catch (error) {
      const log = await loadLogger(token);
      log.error('modal-not-filled', { ...describeError(error) });
      await noteNotShown({ sender, form, token });
      return textView(title, (await pause.refusal()) ?? NO_FORM);
    }
  }

  async function handleSubmission(
    submission: FormSubmission,
    { connection, deadline }: Pick<ModalRequest, 'connection' | 'deadline'>,
  ): Promise<SlackAnswer> {
    const { form: callback, token } = submission;
    if (callback === REQUEST_FORM) return deps.requestForm.respond(submission, deadline);
    if (isOwnForm(callback)) return ownForms.submit(submission, callback, connection);
    const form = engineForm(callback, token);
    return form === undefined || form.isReadOnly ? answer(200) : runSubmission(submission, deadline);
  }

  /**
   * Runs the form's command and closes the form. If the command is refused at once, the form stays open with the
   * reason. If the request is a line of a list, the modal stays open as a dialog that will show the result.
   */
  async function runSubmission(submission: FormSubmission, deadline: Instant): Promise<SlackAnswer> {
    const { team, user, enterprise, entries, viewId, submissionId: commandId } = submission;
    const [token = '', seen] = submission.token.split(' ');
    const action = submission.form.replace(AT_HOME, '');
    const atHome = action !== submission.form;
    const to = { ...addressOf(submission), atHome };
    const dialogForm = atHome ? undefined : dialogOf(engines, token);
    const modal =
      dialogForm === undefined ? undefined : { view: { id: viewId }, form: dialogForm, token, block: seen, enterprise };
    const request = { sender: submission, token, action, entries, seen, commandId, deadline, to, modal };
    const { refused, text, dialog } = await actionRunner.act(request);

    const mayHomeBeStale = atHome && refused !== undefined && !refused.isTemporary;
    if (mayHomeBeStale) await followUp({ type: 'home', team, user });
    if (text !== undefined) return formWithError(submission, text, refused?.input);
    if (dialog === undefined) return answer(200);
    const progress = engineForm(action, token)?.progress ?? SAVING;
    return jsonAnswer({ response_action: 'update', view: textView(titleOf(dialog.form, token), progress) });
  }

  return { openForm, openFilled, fill, fillLater, noteNotShown, titleOf, handleSubmission };
}

/** Adds what the bridge needs to handle a form's submission, or a click in a dialog. */
function withCallback(view: ModalView, form: string, token: string): ModalView {
  if (view.submit === undefined) {
    // A view that can't be submitted keeps a callback ID that its engine has set.
    const callback = view.callback_id === undefined ? form : callbackAfter(form, view.callback_id);
    return { ...view, callback_id: callback };
  }
  // The engine's metadata identifies what the form shows. `runSubmission` splits it from the token again.
  const seen = view.private_metadata;
  const metadata = seen === undefined ? token : `${token} ${seen}`;
  return { ...view, callback_id: form, private_metadata: metadata };
}

export type Forms = ReturnType<typeof createForms>;

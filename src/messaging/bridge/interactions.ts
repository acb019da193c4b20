import type { Log } from '../../base/ports';
import type { ReplyTarget } from '../../base/runtime/submission';
import { noteOnReceipt } from '../../base/runtime/tracing';
import type { Instant } from '../../base/shared/brand';
import { describeError, NewerFormatError } from '../../base/shared/errors';
import { UPGRADE_NEEDED } from '../../base/shared/known-states';
import { CHECK_ACCESS, DELEGATE, FINISH_CHECK } from '../blocks/actions';
import type { Connection } from '../workspaces/model';
import type { ActionRunner } from './clicks/action-runner';
import type { NoteRefused, RefusedAttempt } from './clicks/refused-objections';
import type { Senders } from './clicks/senders';
import type { Targets } from './clicks/target';
import type { Dialogs } from './dialogs';
import { type Action, actionOf, type SlackEngine } from './engine';
import { AT_HOME, type Forms, type ModalRequest } from './forms';
import type { AppHome } from './home/home';
import type { PauseTexts } from './pause';
import {
  type DialogClick,
  type FormSubmission,
  type HomeClick,
  type MessageClick,
  parseInteraction,
} from './requests/parse';
import { addressOf, type SendAnswer } from './requests/reply';
import { answer, type RequestContext, type SlackAnswer, type SlackRoute } from './requests/requests';
import { formWithError } from './views';
import { CHECKING_ACCESS, FAILED, refusedText } from './words';

type Interaction = MessageClick | HomeClick | DialogClick | FormSubmission;

type Deps = {
  log: Log;
  loadLogger: Targets['loadLogger'];
  pause: Pick<PauseTexts, 'refusal'>;
  engines: readonly Pick<SlackEngine, 'prefix' | 'actions'>[];
  senders: Pick<Senders, 'check'>;
  actionRunner: Pick<ActionRunner, 'act'>;
  noteRefused: NoteRefused;
  forms: Pick<Forms, 'openForm' | 'handleSubmission'>;
  dialogs: Pick<Dialogs, 'handleClick'>;
  home: Pick<AppHome, 'openDelegation' | 'handleClick'>;
  sendAnswer: SendAnswer;
  find: Targets['find'];
  /** Handles a click on the button in a test message. */
  finishCheck: (click: MessageClick, connection: Connection, sentAt: Instant) => Promise<void>;
};

/**
 * For this long after Slack sent a click, Baton answers it directly. After that, it only stores the click and leaves
 * the rest to a task, because Slack waits only three seconds.
 */
const INLINE_MS = 1_500;

/** Message buttons that don't belong to an engine. */
const OWN_ACTIONS: readonly string[] = [DELEGATE, FINISH_CHECK, CHECK_ACCESS];

/** Handles clicks and form submissions. Interactions that Baton doesn't recognize are acknowledged and ignored. */
export function createInteractions({
  log,
  loadLogger,
  pause,
  engines,
  senders,
  actionRunner,
  noteRefused,
  forms,
  dialogs,
  home,
  sendAnswer,
  find,
  finishCheck,
}: Deps): SlackRoute {
  return async function handle(body, context) {
    const interaction = parseInteraction(body);
    switch (interaction.kind) {
      case 'button':
        return handleClick(interaction, context);
      case 'home-button':
        return handleHomeClick(interaction, context);
      case 'dialog-button':
        return handleDialogClick(interaction, context);
      case 'submission':
      case 'form-change':
        return handleSubmission(interaction, context);
      case 'unsupported':
        noteOnReceipt({ outcome: 'rejected' });
        log.info('slack-payload-ignored', { type: interaction.type });
        return answer(200);
    }
  };

  async function handleClick(click: MessageClick, context: RequestContext): Promise<SlackAnswer> {
    const { responseUrl, inThread, action: id } = click;
    const action = actionOf(engines, id, click.token);
    if (action === undefined && !OWN_ACTIONS.includes(id)) return answer(200);
    // An ephemeral reply is easily missed in a thread. Without a response URL, the answer is a direct message.
    const to = { ...addressOf(click), responseUrl: inThread ? undefined : responseUrl };
    const text = await withCheckedSender(click, context, async (connection, deadline) => {
      if (action !== undefined) return perform(action, { click, connection, deadline }, to);
      if (id === DELEGATE) return home.openDelegation({ click, connection, deadline });
      if (id === CHECK_ACCESS) return checkAccess(click.token);
      await finishCheck(click, connection, context.sentAt);
      return undefined;
    });
    if (text !== undefined) await sendAnswer(to, text);
    return answer(200);
  }

  /** Rechecks the reader's access, and reveals the subject in the message if they may now see it. */
  async function checkAccess(token: string): Promise<string> {
    const target = await find(token);
    if (target === undefined) return refusedText('message-unknown');
    await target.refresh({ forEveryone: true });
    return CHECKING_ACCESS;
  }

  async function handleHomeClick(click: HomeClick, context: RequestContext): Promise<SlackAnswer> {
    const { team, user, action: id } = click;
    const action = actionOf(engines, id, click.token);
    const to = { team, user, atHome: true };
    const text = await withCheckedSender(click, context, async (connection, deadline) => {
      if (action !== undefined) return perform(action, { click, connection, deadline }, to);
      const clickContext = { click, connection, deadline };
      return id === DELEGATE ? home.openDelegation(clickContext) : home.handleClick(clickContext);
    });
    if (text !== undefined) await sendAnswer(to, text);
    return answer(200);
  }

  async function handleDialogClick(click: DialogClick, context: RequestContext): Promise<SlackAnswer> {
    const action = actionOf(engines, click.action, click.token);
    if (action === undefined) return answer(200);
    const text = await withCheckedSender(click, context, (connection, deadline) =>
      dialogs.handleClick(action, { click, connection, deadline }),
    );
    if (text !== undefined) await sendAnswer(addressOf(click), text);
    return answer(200);
  }

  /** Performs the action and returns the reply to show to the person who clicked. */
  async function perform(action: Action, clickContext: ModalRequest, to: ReplyTarget): Promise<string | undefined> {
    const { click, deadline } = clickContext;
    if (action.type === 'form') return forms.openForm(clickContext, action.form);
    if (click.kind === 'button' && click.isEphemeral) return performInAnswer(click, deadline);
    const { token, block, clickId: commandId } = click;
    const message = click.kind === 'button' ? click.message : undefined;
    const request = { sender: click, token, block, action: click.action, commandId, deadline, message, to };
    return (await actionRunner.act({ ...request, outlivesRow: action.outlivesRow, button: clickContext })).text;
  }

  /**
   * Handles a button in an ephemeral answer, such as Undo. A result or a final refusal replaces that answer. After a
   * failure or a temporary refusal, the answer stays, so that the person can click again.
   */
  async function performInAnswer(click: MessageClick, deadline: Instant): Promise<undefined> {
    const { token, block, action, responseUrl, clickId: commandId } = click;
    const to = { ...addressOf(click), responseUrl, replacesAnswer: true };
    const { text, refused } = await actionRunner.act({ sender: click, token, block, action, commandId, deadline, to });
    if (text === undefined) return;
    const isFinalRefusal = refused !== undefined && !refused.isTemporary;
    await sendAnswer({ ...to, replacesAnswer: isFinalRefusal }, text);
  }

  async function handleSubmission(submission: FormSubmission, context: RequestContext): Promise<SlackAnswer> {
    const result = await withCheckedSender<SlackAnswer>(submission, context, (connection, deadline) =>
      forms.handleSubmission(submission, { connection, deadline }),
    );
    return typeof result === 'string' ? formWithError(submission, result) : (result ?? answer(200));
  }

  /**
   * Runs `work` if the sender is a member of a connected workspace, and returns its result. If the sender is refused or
   * `work` throws, returns the text to show instead.
   */
  async function withCheckedSender<T>(
    sender: Interaction,
    { connections, sentAt }: RequestContext,
    work: (connection: Connection, deadline: Instant) => Promise<T | string | undefined>,
  ): Promise<T | string | undefined> {
    noteOnReceipt({ id: 'clickId' in sender ? sender.clickId : sender.viewId });
    try {
      const connection = await senders.check(sender, connections);
      if (connection.ok) return await work(connection.value, sentAt + INLINE_MS);
      await noteRefused({ ...attemptOf(sender), code: connection.error });
      const log = await loadLogger(sender.token);
      noteOnReceipt({ outcome: 'rejected' });
      log.warn('click-refused', { reason: connection.error });
      return refusedText(connection.error);
    } catch (error) {
      await noteRefused(attemptOf(sender));
      const log = await loadLogger(sender.token);
      noteOnReceipt({ outcome: 'rejected' });
      log.error('interaction-failed', { ...describeError(error) });
      if (error instanceof NewerFormatError) return UPGRADE_NEEDED;
      return (await pause.refusal()) ?? FAILED;
    }
  }

  /** A button that opens a form stands for that form. */
  function attemptOf(sender: Interaction): RefusedAttempt {
    // A form's token has a suffix that identifies what the form showed.
    const [token = ''] = sender.token.split(' ');
    if ('entries' in sender)
      return { sender, token, action: sender.form.replace(AT_HOME, ''), entries: sender.entries };
    const action = actionOf(engines, sender.action, token);
    return { sender, token, action: action?.type === 'form' ? action.form : sender.action };
  }
}

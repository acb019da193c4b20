import { createHash } from 'node:crypto';
import * as z from 'zod/mini';
import type { Clock, Log, Store } from '../../../base/ports';
import { writeNext } from '../../../base/runtime/document';
import type { ReplyTarget, Submission } from '../../../base/runtime/submission';
import { clickedIn, clickedRowKey } from '../../../base/runtime/submission';
import { describeError, PermanentError, TransientError, UnknownOutcomeError } from '../../../base/shared/errors';
import type { SlackClient } from '../../../clients/slack/client';
import { type AnswerButton, renderAnswer } from '../../blocks/render';
import type { Sentence } from '../../core/inbox';
import { createOutages } from '../../delivery/failures/outages';
import { isSharedRefusal } from '../../delivery/failures/slack-refusals';
import type { Connections } from '../../workspaces/connections';
import type { Connection } from '../../workspaces/model';
import type { Dialogs } from '../dialogs';
import type { RefusedClick } from '../engine';
import type { Enqueue, FollowUp } from '../requests/enqueue';
import { addressOf, type ReplyOptions, reportRefusal, type SendAnswer, type SlackReply } from '../requests/reply';
import type { SlackTask } from '../requests/tasks';
import { SAVING_LATER } from '../words';
import type { ActionRunner } from './action-runner';
import type { ClickProgress } from './progress';

type Deps = {
  clock: Clock;
  log: Log;
  store: Store;
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'postEphemeral'>;
  actionRunner: Pick<ActionRunner, 'buildOnwardButtons'>;
  renderSentence: ActionRunner['renderSentence'];
  /** Answers through the click's response URL. */
  reply: SlackReply;
  /** Queues a direct message with a confirmation that can't be shown in place. */
  sendAnswer: SendAnswer;
  /** Sends a refusal as a direct message. */
  post: (to: ReplyTarget, text: string, refusal: RefusalTask) => Promise<void>;
  enqueue: Enqueue;
  /** Like `enqueue`, but never throws. If the task can't be queued, it runs at once. */
  followUp: FollowUp;
  progress: Pick<ClickProgress, 'redraw' | 'syncCopy'>;
  dialogs: Pick<Dialogs, 'answer'>;
};

type StoredClick = Pick<Submission<unknown>, 'id' | 'answerTo'>;
type RefusalTask = Extract<SlackTask, { type: 'refusal' }>;

type ConfirmOptions = {
  /** Set while Slack is waiting, which leaves time only for the answer itself. */
  readonly isSlackWaiting?: boolean;
  /** The ephemeral answer in mrkdwn, if a dialog shows the whole one. */
  readonly brief?: string;
};

type InPlaceOptions = Pick<ReplyOptions, 'mustArrive' | 'button'> & Pick<ConfirmOptions, 'isSlackWaiting'>;

/** How long one run has the sole right to send an answer, and so how long any other waits before it tries again. */
const CLAIM_SECONDS = 30;

const claimRow = z.object({ version: z.number(), data: z.object({ until: z.number(), isSent: z.boolean() }) });

/**
 * Answers the clicks that were acknowledged before they were checked, and has their messages redrawn. An answer appears
 * where the person clicked or, failing that, in a direct message. A confirmation may get lost. A refusal must arrive,
 * or the person would assume that their click had worked.
 */
export function createLateAnswers(deps: Deps) {
  const { clock, log, store, connections, clientOf, progress } = deps;
  const { renderSentence, reply, sendAnswer, post, enqueue, followUp } = deps;
  const rowsRedrawnByThisTask = new Set<string>();

  /** Announces that the current task ends with a redraw of this row, which then needs no task of its own. */
  async function expectRedraw(row: string): Promise<void> {
    rowsRedrawnByThisTask.add(row);
  }

  /** Has the clicked message redrawn: by delivery if `to` names its notification's row, or else by response URL. */
  async function redraw(to: ReplyTarget): Promise<void> {
    const clicked = clickedIn(to);
    if (clicked === undefined) await progress.syncCopy(to);
    else if (!rowsRedrawnByThisTask.has(clickedRowKey(clicked))) await progress.redraw(clicked);
  }

  /** Never throws. */
  async function confirm(
    { answerTo: to }: StoredClick,
    sentence: Sentence,
    { isSlackWaiting, brief }: ConfirmOptions = {},
  ): Promise<void> {
    if (to === undefined) return;
    await redraw(to);
    const text = await renderSentence(sentence, to);
    if (to.dialog === undefined) return sendConfirmation(to, text, isSlackWaiting);
    await Promise.all([
      deps.dialogs.answer(to, text, { isFinal: true, isSlackWaiting }),
      sendConfirmation(to, to.atHome ? text : (brief ?? text), isSlackWaiting),
    ]);
  }

  async function sendConfirmation(to: ReplyTarget, text: string, isSlackWaiting = false): Promise<void> {
    const button = isSlackWaiting ? undefined : await buildChannelUndo(to);
    const wasShown = await showInPlace(to, text, { isSlackWaiting, button });
    if (!wasShown) await sendAnswer(addressOf(to), text);
  }

  /** Everyone sees the same post in a channel, so a person's way to Undo goes into their ephemeral answer. */
  async function buildChannelUndo(to: ReplyTarget): Promise<AnswerButton | undefined> {
    const { team, user, userTeam, enterprise, token, atHome } = to;
    if (token === undefined || atHome) return undefined;
    const sender = { team, user, userTeam, enterprise };
    const { toUndo } = await deps.actionRunner.buildOnwardButtons(sender, token);
    return toUndo && { accessory: toUndo };
  }

  /** Shows the delay where the person clicked, and sends nothing. */
  async function showDelay({ answerTo: to }: StoredClick): Promise<void> {
    if (to === undefined) return;
    await redraw(to);
    if (to.dialog) await deps.dialogs.answer(to, SAVING_LATER);
    if (to.atHome === true) await followUp({ type: 'home', team: to.team, user: to.user, showsDelay: true });
  }

  /** Returns once the person has been told or a task to tell them is queued. Calling it again sends no duplicate. */
  async function refuse(
    { id, answerTo: to }: StoredClick,
    refused: Pick<RefusedClick, 'text' | 'written' | 'isStale'>,
  ): Promise<void> {
    if (to === undefined) return;
    const written = refused.written?.trim() ? refused.written : undefined;
    const text = await renderSentence(refused.text, to);
    const task: RefusalTask = { type: 'refusal', id, to, text, written, isStale: refused.isStale };
    try {
      await sendRefusal(task);
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      await enqueue(task, CLAIM_SECONDS);
    }
  }

  const sendRefusal = (task: RefusalTask): Promise<void> =>
    sendOnce(task.id, task, async () => {
      await redraw(task.to);
      // If the person acted on older content, the dialog shows the current content instead of the refusal.
      const dialogText = task.isStale ? undefined : task.text;
      if (task.to.dialog) await deps.dialogs.answer(task.to, dialogText, { isFinal: true });
      await showRefusal(task);
    });

  /**
   * Calls `send` once for this ID: a run claims the ID in the store, sends, and marks it as sent. If another run holds
   * the claim, `task` is queued again, because that run may crash before it sends.
   */
  async function sendOnce(id: string, task: SlackTask, send: () => Promise<void>): Promise<void> {
    const ref = { entity: 'request', key: `refusal:${createHash('sha256').update(id).digest('hex')}` } as const;
    const { version = 0, data } = claimRow.safeParse(await store.getEntity(ref.entity, ref.key)).data ?? {};
    if (data?.isSent) return;

    const claim = { v: 1, until: clock.now() + CLAIM_SECONDS * 1_000, isSent: false };
    const isFree = data === undefined || data.until <= clock.now();
    const hasWonClaim = isFree && (await writeNext(store, { ...ref, version }, { data: claim }));
    if (!hasWonClaim) return enqueue(task, CLAIM_SECONDS);

    await send();
    await writeNext(store, { ...ref, version: version + 1 }, { data: { ...claim, isSent: true } });
  }

  /** Answers in App Home and ephemeral ones disappear, so any text that the person typed is sent back in a message. */
  async function showRefusal(task: RefusalTask): Promise<void> {
    const { to, text, written } = task;
    if (written === undefined && (await showInPlace(to, text, { mustArrive: true }))) return;
    if (to.atHome === true) await followUp({ type: 'home', team: to.team, user: to.user });
    await post(to, text, task);
  }

  /** Returns false if the answer can no longer be shown where the person clicked. */
  async function showInPlace(
    to: ReplyTarget,
    text: string,
    { mustArrive, isSlackWaiting, button }: InPlaceOptions,
  ): Promise<boolean> {
    const { team, user, responseUrl, atHome, channel, token } = to;
    if (atHome === true) {
      await followUp({ type: 'home', team, user, said: text, token });
      return true;
    }
    const surface = channel === undefined ? 'reply' : 'ephemeral';
    // Health reports whether Slack accepts answers. Noting a success is skipped while Slack waits.
    const onAccepted = isSlackWaiting ? undefined : () => createOutages(deps, 'slack').noteAccepted({ team, surface });
    // The result of a click in an ephemeral answer replaces that answer. An immediate reply doesn't, because the reply
    // to a double tap could overwrite the result of the first tap.
    const replacesAnswer = to.replacesAnswer && !isSlackWaiting;
    const options = {
      mustArrive,
      button,
      replacesAnswer,
      onAccepted,
      onRefused: reportRefusal(followUp, team, surface),
    };
    return channel === undefined ? reply(responseUrl, text, options) : postEphemeral({ ...to, channel }, text, options);
  }

  async function postEphemeral(
    { team, user, channel }: ReplyTarget & { channel: string },
    text: string,
    { mustArrive, button, onAccepted, onRefused }: ReplyOptions,
  ): Promise<boolean> {
    try {
      const connection = await connections.findByTeam(team);
      if (connection === undefined) throw new PermanentError('not-connected');
      await clientOf(connection).postEphemeral(channel, user, renderAnswer([text], [text], button));
      await onAccepted?.();
      return true;
    } catch (error) {
      log.warn('reply-lost', describeError(error));
      if (isSharedRefusal(error)) await onRefused?.(error);
      const mayHaveArrived = error instanceof UnknownOutcomeError;
      return mayHaveArrived && !mustArrive;
    }
  }

  return { expectRedraw, confirm, showDelay, refuse, sendRefusal, sendOnce };
}

export type LateAnswers = Pick<ReturnType<typeof createLateAnswers>, 'confirm' | 'showDelay' | 'refuse'>;

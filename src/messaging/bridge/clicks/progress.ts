import type { Log, TaskQueue } from '../../../base/ports';
import {
  type ClickedCopy,
  type ClickedPlace,
  type ClickedRow,
  clickedIn,
  clickedRowKey,
  copyIn,
} from '../../../base/runtime/submission';
import { describeError } from '../../../base/shared/errors';
import type { SlackClient } from '../../../clients/slack/client';
import { progressBlock, withProgress } from '../../blocks/click-progress';
import { maySendBack } from '../../blocks/titles-only';
import type { SlackBehavior } from '../../core/delivery';
import type { WaitingClick } from '../../core/notifier';
import { recordOfToken } from '../../delivery/due';
import type { CopyContent, CopyReplacement } from '../../delivery/sending/clicked-copies';
import { type Connections, createClientLoader } from '../../workspaces/connections';
import type { Connection } from '../../workspaces/model';
import type { ClickConfirmation } from '../engine';
import { COPY_SYNC_DELAY_SECONDS, type Enqueue, queueCopySync } from '../requests/enqueue';
import type { HomeClick, MessageClick } from '../requests/parse';
import { REPLY_TIMEOUT_MS, type ReplaceOriginal } from '../requests/reply';
import type { SlackTask } from '../requests/tasks';
import { REPLACED } from '../words';

/**
 * Shows "Saving your decision…" where a person clicked, and makes sure that the result replaces it. The last write to a
 * Slack message wins, so the progress is shown before the click's check is queued.
 *
 * Delivery normally redraws the message from its notification (its "row"). A message that delivery can't update, such
 * as a duplicate left by a retried post, is a stray, and is replaced through the click's response URL instead.
 */

export type ClickProgressDeps = {
  log: Log;
  behavior: () => Promise<SlackBehavior>;
  queue: Pick<TaskQueue, 'push'>;
  enqueue: Enqueue;
  replaceOriginal: ReplaceOriginal;
  renderCopy: (copy: ClickedCopy) => Promise<CopyContent>;
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'publishHome' | 'update'>;
  /** Leaves the redraw of a row to the sweep. */
  requestRedraw: (row: string) => Promise<void>;
};

/** The button that was clicked, while Slack still waits for the acknowledgment. */
export type ClickedButton = { readonly click: MessageClick | HomeClick; readonly connection: Connection };

/** `isShared` is set for a message in a channel. */
export type ProgressScreen = ClickedButton & { readonly isShared: boolean };

export type ClickProgress = {
  /** Shows that a click is being saved, and only then queues its check, so that the result comes last. Never throws. */
  begin(accepted: ClickConfirmation, screen?: ProgressScreen): Promise<void>;
  /** Queues a delivery task that redraws the clicked message. Never throws. */
  redraw(clicked: ClickedRow, delaySeconds?: number): Promise<void>;
  /** Queues `clearIfStray` for the clicked message (the "copy"). Never throws. */
  syncCopy(to: ClickedPlace): Promise<void>;
  /**
   * The same for a button that opens a form. The submission can come at any time and has no response URL, so this
   * queues all attempts in advance.
   */
  syncCopyAfterForm(to: ClickedPlace): Promise<void>;
  /** Replaces a stray message with the present state. A response URL works without membership in the channel. */
  clearIfStray(task: StrayTask): Promise<void>;
};

type StrayTask = Extract<SlackTask, { type: 'stranded-progress' }>;

/** By then, an update that timed out has arrived if it ever does. */
const LATE_UPDATE_SECONDS = 30;

export function createClickProgress({
  log,
  behavior,
  queue,
  enqueue,
  replaceOriginal,
  renderCopy,
  connections,
  clientOf,
  requestRedraw,
}: ClickProgressDeps): ClickProgress {
  const loadClient = createClientLoader({ connections, clientOf });

  /** `stored` is the click, now waiting in its record. `queueCheck` queues the task that applies or refuses it. */
  async function begin({ stored, replaced, queueCheck }: ClickConfirmation, screen?: ProgressScreen): Promise<void> {
    const clicked = clickedIn(stored?.answerTo);
    const canShowProgress = stored !== undefined && screen !== undefined;
    const progress = canShowProgress ? await showProgress(stored, screen) : 'done';
    await orLeaveToSweep(queueCheck?.(clicked), clicked);
    // Progress that arrives late would overwrite the result, so the message is redrawn once more.
    if (progress === 'may-arrive-late' && clicked !== undefined) await redraw(clicked, LATE_UPDATE_SECONDS);

    // If this click took the place of an earlier one, tell the person that the earlier one didn't count.
    if (replaced?.answerTo === undefined) return;
    const { id, answerTo: to } = replaced;
    await orLeaveToSweep(enqueue({ type: 'refusal', id, to, text: REPLACED }), to.row);
  }

  async function showProgress(
    stored: WaitingClick,
    { click, connection, isShared }: ProgressScreen,
  ): Promise<'done' | 'may-arrive-late'> {
    if (!maySendBack(click.shown?.blocks ?? [], await behavior())) return 'done';
    if (click.kind === 'home-button') {
      // Slack refuses a late update of App Home, because the view's hash no longer matches.
      await showAtHome(stored, click, connection);
      return 'done';
    }
    const canBeRedrawn = stored.answerTo?.row !== undefined;
    if (click.shown === undefined || !canBeRedrawn) return 'done';
    const outcome = await replaceOriginal(click.responseUrl, withProgress(click.shown, [stored], { isShared }));
    return outcome === 'unknown' ? 'may-arrive-late' : 'done';
  }

  async function showAtHome(
    stored: WaitingClick,
    { user, block: clickedBlockId, shown }: HomeClick,
    connection: Connection,
  ): Promise<void> {
    if (shown === undefined) return;
    const blocks = shown.blocks.map((block) => (block.block_id === clickedBlockId ? progressBlock(stored) : block));
    try {
      await clientOf(connection).publishHome(user, { type: 'home', blocks }, shown.hash, REPLY_TIMEOUT_MS);
    } catch (error) {
      log.info('progress-not-shown', describeError(error));
    }
  }

  const redraw = (clicked: ClickedRow, delaySeconds?: number): Promise<void> =>
    orLeaveToSweep(
      queue.push('delivery', { record: recordOfToken(clickedRowKey(clicked)) ?? '', clicked }, delaySeconds),
      clicked,
    );

  async function syncCopy(to: ClickedPlace, attempt = 0): Promise<void> {
    const copy = copyIn(to);
    if (copy !== undefined) await orLeaveToSweep(queueCopySync(enqueue, copy, attempt));
  }

  async function syncCopyAfterForm(to: ClickedPlace): Promise<void> {
    await Promise.all(COPY_SYNC_DELAY_SECONDS.map((_, attempt) => syncCopy(to, attempt)));
  }

  async function clearIfStray({ type: _, looks: attempt = 0, ...copy }: StrayTask): Promise<void> {
    const content = await renderCopy(copy);
    if (content === undefined) return;
    const isDeliveryStillTrying = content === 'undecided';
    const isReplaced = !isDeliveryStillTrying && (await replaceCopy(copy, content));
    if (!isReplaced) await queueCopySync(enqueue, copy, attempt + 1);
  }

  /** Returns whether it worked. An outage can outlast the response URL, so a duplicate is then edited directly. */
  async function replaceCopy({ responseUrl }: ClickedCopy, { message, stray }: CopyReplacement): Promise<boolean> {
    if ((await replaceOriginal(responseUrl, message)) === 'sent') return true;
    if (stray === undefined) return false;
    try {
      await (await loadClient(stray.team)).update(stray.posted, message);
      return true;
    } catch (error) {
      log.info('stray-copy-not-updated', describeError(error));
      return false;
    }
  }

  /**
   * Waits for a push to the queue, and leaves the work to the sweep if that fails. The sweep finds a stored click by
   * itself, but redraws the clicked message only on request.
   */
  async function orLeaveToSweep(push: Promise<void> | undefined, clicked?: ClickedRow): Promise<void> {
    const row = clicked && clickedRowKey(clicked);
    const warn = (error: unknown): void => log.warn('relay-not-queued', { notification: row, ...describeError(error) });
    try {
      await push;
    } catch (error) {
      warn(error);
      if (row !== undefined) await requestRedraw(row).catch(warn);
    }
  }

  return { begin, redraw, syncCopy, syncCopyAfterForm, clearIfStray };
}

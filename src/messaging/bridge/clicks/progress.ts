import {
  type ClickedCopy,
  type ClickedPlace,
  type ClickedRow,
  clickedIn,
  clickedRowKey,
  copyIn,
} from '../../../base/ledger/submission';
import type { Log, TaskQueue } from '../../../base/ports';
import { describeError } from '../../../base/shared/errors';
import type { SlackClient } from '../../../clients/slack/client';
import { progressBlock, withProgress } from '../../blocks/click-progress';
import type { WaitingClick } from '../../core/notifier';
import { recordOfToken } from '../../delivery/due';
import type { CopyContent } from '../../delivery/sending/clicked-copies';
import type { Connection } from '../../workspaces/model';
import type { ClickConfirmation } from '../engine';
import { type Enqueue, LOOK_SECONDS, queueCopySync } from '../requests/enqueue';
import type { HomeClick, MessageClick } from '../requests/parse';
import { REPLY_TIMEOUT_MS, type ReplaceOriginal } from '../requests/reply';
import type { SlackTask } from '../requests/tasks';
import { REPLACED } from '../words';

export type ClickProgressDeps = {
  log: Log;
  queue: Pick<TaskQueue, 'push'>;
  enqueue: Enqueue;
  replaceOriginal: ReplaceOriginal;
  renderCopy: (copy: ClickedCopy) => Promise<CopyContent>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'publishHome'>;
  /** Leaves the redraw of a row to the sweep. */
  requestRedraw: (row: string) => Promise<void>;
};

/** The button that was clicked, while Slack still waits for the acknowledgment. */
export type ClickedButton = { readonly click: MessageClick | HomeClick; readonly connection: Connection };

type Screen = ClickedButton & { readonly isShared: boolean };

export type ClickProgress = {
  /** Shows that a click is being saved, and only then queues its check, so that the result comes last. Never throws. */
  begin(accepted: ClickConfirmation, screen?: Screen): Promise<void>;
  /** Has a clicked message redrawn. Never throws. */
  redraw(clicked: ClickedRow, delaySeconds?: number): Promise<void>;
  /** Has a clicked message turned into the present state, unless delivery updates it. Never throws. */
  syncCopy(to: ClickedPlace): Promise<void>;
  /** The same for a button that opens a form, which may be submitted at any time, and has no response URL. */
  syncCopyAfterForm(to: ClickedPlace): Promise<void>;
  /** Replaces a message that Baton can't update. A response URL works without membership in the channel. */
  clearIfStranded(task: StrandedTask): Promise<void>;
};

type StrandedTask = Extract<SlackTask, { type: 'stranded-progress' }>;

/** By then, an update that timed out has arrived if it ever does. */
const LATE_UPDATE_SECONDS = 30;

export function createClickProgress({
  log,
  queue,
  enqueue,
  replaceOriginal,
  renderCopy,
  clientOf,
  requestRedraw,
}: ClickProgressDeps): ClickProgress {
  async function begin({ stored, replaced, queueCheck }: ClickConfirmation, screen?: Screen): Promise<void> {
    const row = clickedIn(stored?.answerTo);
    const mayArriveLate = stored !== undefined && screen !== undefined && (await show(stored, screen));
    await orLeaveToSweep(queueCheck?.(row), row);
    if (mayArriveLate && row !== undefined) await redraw(row, LATE_UPDATE_SECONDS);
    if (replaced?.answerTo === undefined) return;
    const { id, answerTo: to } = replaced;
    await orLeaveToSweep(enqueue({ type: 'refusal', id, to, text: REPLACED }), to.row);
  }

  /** Returns whether the progress may still arrive, and overwrite the result. In App Home, the hash prevents that. */
  async function show(stored: WaitingClick, { click, connection, isShared }: Screen): Promise<boolean> {
    if (click.kind === 'home-button') {
      await showAtHome(stored, click, connection);
      return false;
    }
    if (click.shown === undefined || stored.answerTo?.row === undefined) return false;
    return (await replaceOriginal(click.responseUrl, withProgress(click.shown, [stored], { isShared }))) === 'unknown';
  }

  async function showAtHome(
    stored: WaitingClick,
    { user, block, shown }: HomeClick,
    connection: Connection,
  ): Promise<void> {
    if (shown === undefined) return;
    const blocks = shown.blocks.map((each) => (each.block_id === block ? progressBlock(stored) : each));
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

  async function syncCopy(to: ClickedPlace, looks = 0): Promise<void> {
    const copy = copyIn(to);
    if (copy !== undefined) await orLeaveToSweep(queueCopySync(enqueue, copy, looks), undefined);
  }

  async function syncCopyAfterForm(to: ClickedPlace): Promise<void> {
    await Promise.all(LOOK_SECONDS.map((_, looks) => syncCopy(to, looks)));
  }

  async function clearIfStranded({ type: _, looks = 0, ...copy }: StrandedTask): Promise<void> {
    const content = await renderCopy(copy);
    if (content === undefined) return;
    const isReplaced = content !== 'undecided' && (await replaceOriginal(copy.responseUrl, content)) === 'sent';
    if (!isReplaced) await queueCopySync(enqueue, copy, looks + 1);
  }

  /** The sweep finds a stored click by itself, but a message only if its row is due. */
  async function orLeaveToSweep(push: Promise<void> | undefined, clicked: ClickedRow | undefined): Promise<void> {
    const row = clicked && clickedRowKey(clicked);
    const warn = (error: unknown): void => log.warn('relay-not-queued', { notification: row, ...describeError(error) });
    try {
      await push;
    } catch (error) {
      warn(error);
      if (row !== undefined) await requestRedraw(row).catch(warn);
    }
  }

  return { begin, redraw, syncCopy, syncCopyAfterForm, clearIfStranded };
}

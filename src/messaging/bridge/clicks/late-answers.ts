import { createHash } from 'node:crypto';
import type { ModalView } from '@slack/types';
import * as z from 'zod/mini';
import { writeNext } from '../../../base/ledger/document';
import type { ReplyTarget, Submission } from '../../../base/ledger/submission';
import type { Clock, Log, Store } from '../../../base/ports';
import { describeError, PermanentError, TransientError } from '../../../base/shared/errors';
import type { SlackClient } from '../../../clients/slack/client';
import type { Sentence } from '../../core/inbox';
import type { Connections } from '../../workspaces/connections';
import type { Connection } from '../../workspaces/model';
import type { RefusedClick } from '../engine';
import type { PauseTexts } from '../pause';
import type { Enqueue, FollowUp } from '../requests/enqueue';
import { addressOf, type SendAnswer, type SlackReply } from '../requests/reply';
import type { SlackTask } from '../requests/tasks';
import { textView } from '../views';
import type { ActionRunner } from './action-runner';

type Deps = {
  clock: Clock;
  log: Log;
  store: Store;
  connections: Pick<Connections, 'byTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'updateView'>;
  inWords: ActionRunner['inWords'];
  reply: SlackReply;
  tell: SendAnswer;
  /** Sends a direct message. */
  post: (to: ReplyTarget, text: string, refusal: RefusalTask) => Promise<void>;
  enqueue: Enqueue;
  followUp: FollowUp;
  pause: Pick<PauseTexts, 'waitingClick'>;
};

type StoredClick = Pick<Submission<unknown>, 'id' | 'answerTo'>;
type RefusalTask = Extract<SlackTask, { type: 'refusal' }>;

const CLAIM_SECONDS = 30;

const claimRow = z.object({ version: z.number(), data: z.object({ until: z.number(), isSent: z.boolean() }) });

/** Sends the responses to clicks that were acknowledged before they were checked. */
export function createLateAnswers(deps: Deps) {
  const { clock, log, store, connections, clientOf, inWords, reply, tell, post, enqueue, followUp, pause } = deps;

  /**
   * Never throws. A person who has closed their form sees the result in the message, and gets a separate answer only if
   * `isNews` is set.
   */
  async function confirm({ answerTo: to }: StoredClick, sentence: Sentence, isNews = false): Promise<void> {
    if (to === undefined) return;
    const text = await inWords(sentence, to);
    if (await showInPlace(to, text)) return;
    if (isNews || to.form === undefined) await tell(addressOf(to), text);
  }

  /** Tells the person that checking their click is delayed. `outage` is the text for any cause other than a pause. */
  async function delayed(click: StoredClick, outage: string): Promise<void> {
    const text = (await pause.waitingClick()) ?? outage;
    await confirm(click, () => text, true);
  }

  /** Returns once the person has been told or a task to tell them is queued. Calling it again sends no duplicate. */
  async function refuse(
    { id, answerTo: to }: StoredClick,
    refused: Pick<RefusedClick, 'text' | 'written'>,
  ): Promise<void> {
    if (to === undefined) return;
    const written = refused.written?.trim() ? refused.written : undefined;
    const task: RefusalTask = { type: 'refusal', id, to, text: await inWords(refused.text, to), written };
    try {
      await sendRefusal(task);
    } catch (error) {
      if (!(error instanceof TransientError)) throw error;
      await enqueue(task, CLAIM_SECONDS);
    }
  }

  /** If another run holds the claim, checks again later, because that run may crash before it answers. */
  async function sendRefusal(task: RefusalTask): Promise<void> {
    const { id, to, text, written } = task;
    const ref = { entity: 'request', key: `refusal:${createHash('sha256').update(id).digest('hex')}` } as const;
    const { version = 0, data } = claimRow.safeParse(await store.getEntity(ref.entity, ref.key)).data ?? {};
    if (data?.isSent) return;

    const claim = { v: 1, until: clock.now() + CLAIM_SECONDS * 1_000, isSent: false };
    const isFree = data === undefined || data.until <= clock.now();
    if (!isFree || !(await writeNext(store, { ...ref, version }, { data: claim }))) return enqueue(task, CLAIM_SECONDS);

    const isShown = await showInPlace(to, text, task);
    // Forms, App Home and ephemeral answers disappear, so any text that the person typed is sent back in a message.
    if (!isShown || written !== undefined) await post(to, text, task);
    await writeNext(store, { ...ref, version: version + 1 }, { data: { ...claim, isSent: true } });
  }

  /** Returns false if the answer can no longer be shown where the person clicked. */
  async function showInPlace(
    { team, user, responseUrl, atHome, form }: ReplyTarget,
    text: string,
    refusal?: RefusalTask,
  ): Promise<boolean> {
    if (atHome === true) await followUp({ type: 'home', team, user, said: text });
    const isShown =
      form === undefined
        ? await reply(responseUrl, text, { mustArrive: refusal !== undefined })
        : await showInForm(team, form.id, textView(form.title, text, refusal?.written));
    return isShown || atHome === true;
  }

  async function showInForm(team: ReplyTarget['team'], id: string, view: ModalView): Promise<boolean> {
    try {
      const connection = await connections.byTeam(team);
      if (connection === undefined) throw new PermanentError('not-connected');
      await clientOf(connection).updateView({ id }, view);
      return true;
    } catch (error) {
      log.info('modal-gone', describeError(error));
      return false;
    }
  }

  return { confirm, delayed, refuse, sendRefusal };
}

export type LateAnswers = Pick<ReturnType<typeof createLateAnswers>, 'confirm' | 'delayed' | 'refuse'>;

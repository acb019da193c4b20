import type { Clock, Log, Store } from '../../base/ports';
import type { ReplyTarget } from '../../base/runtime/submission';
import type { AccountId } from '../../base/shared/brand';
import { describeError, PermanentError, TransientError, UnknownOutcomeError } from '../../base/shared/errors';
import type { SlackClient } from '../../clients/slack/client';
import { escapeMrkdwn } from '../blocks/limits';
import { renderAnswer } from '../blocks/render';
import { createOutages } from '../delivery/failures/outages';
import type { Connections } from '../workspaces/connections';
import type { ConnectionEvent } from '../workspaces/events';
import { type Connection, isUsable } from '../workspaces/model';
import type { createLateAnswers } from './clicks/late-answers';
import type { ClickProgress } from './clicks/progress';
import { byPrefix, type SlackEngine } from './engine';
import type { Forms, LoadingForm } from './forms';
import type { AppHome } from './home/home';
import type { SlackOrigin } from './requests/parse';
import type { SlackTask } from './requests/tasks';
import { sendTaskList } from './task-list';

type Deps = Parameters<typeof sendTaskList>[0] & {
  clock: Clock;
  log: Log;
  store: Store;
  engines: readonly SlackEngine[];
  connections: Pick<Connections, 'findByTeam'>;
  clientOf: (connection: Connection) => Pick<SlackClient, 'post'>;
  progress: Pick<ClickProgress, 'begin' | 'clearIfStray'>;
  answers: Pick<ReturnType<typeof createLateAnswers>, 'refuse' | 'sendRefusal' | 'sendOnce'>;
  forms: Pick<Forms, 'fill' | 'noteNotShown'>;
  home: Pick<AppHome, 'publish' | 'showDelay' | 'updateIfStale'>;
  delegationsChanged: (whose: AccountId) => Promise<void>;
  connectionChanged: (event: ConnectionEvent) => Promise<void>;
};

type CommandTask = Extract<SlackTask, { type: 'command' }>;

/** Runs the tasks that the bridge has queued. Slack isn't waiting for them, so this file is loaded on demand. */
export function createTaskRunner(deps: Deps) {
  const { log, engines, connections, clientOf, progress, answers, forms, home, connectionChanged } = deps;

  /** Runs a task. Tasks are safe to repeat, and the queue retries any task that throws. */
  async function runTask(task: SlackTask): Promise<void> {
    switch (task.type) {
      case 'command':
        return runCommand(task);
      case 'answer':
        return post(task, task.text);
      case 'answer-refused':
        return createOutages(deps, 'slack').noteRefusal(
          task,
          new PermanentError(task.code, { explanation: task.explanation }),
        );
      case 'refusal':
        return answers.sendRefusal(task);
      case 'stranded-progress':
        return progress.clearIfStray(task);
      case 'fill':
        return fillForm(toLoadingForm(task));
      case 'home':
        if (task.onlyIfStale) return home.updateIfStale(task.team, task.user);
        return task.showsDelay ? home.showDelay(task.team, task.user) : home.publish(task.team, task.user, task);
      case 'list':
        return answers.sendOnce(task.id, task, () => sendTaskList(deps, task));
      case 'delegations':
        return deps.delegationsChanged(task.whose);
      case 'connection':
        return connectionChanged(task.event);
    }
  }

  async function fillForm(form: LoadingForm): Promise<void> {
    const connection = await connections.findByTeam(form.sender.team);
    if (connection !== undefined) return forms.fill(form, connection);
    log.warn('slack-task-dropped', { reason: 'not-connected' });
    await forms.noteNotShown(form);
  }

  async function runCommand({ record, command, what, to, receivedAt }: CommandTask): Promise<void> {
    const engine = byPrefix(engines, record);
    if (engine === undefined) return log.error('slack-task-dropped', { reason: 'no-engine', record });
    const outcome = await engine.run(record, what, command, { receivedAt, answerTo: to });
    // `row` is left out to skip the redraw: the message of a queued click doesn't show "Saving your decision…".
    const click = { id: command.id, answerTo: { ...to, row: undefined } };
    if (!outcome.ok) return answers.refuse(click, outcome.error);
    await progress.begin(outcome.value);
    const { text } = outcome.value;
    // This is a confirmation, but it goes through `refuse`, which sends it only once even if the task runs twice.
    if (text !== undefined) await answers.refuse({ ...click, id: `${click.id}:answer` }, { text });
  }

  /** Sends an answer as a direct message. `refusal` marks one that must arrive, and holds any text the person typed. */
  async function post(
    { team, user, userTeam }: ReplyTarget,
    text: string,
    refusal?: { written?: string },
  ): Promise<void> {
    const written = refusal?.written;
    // Sent as a code block, so that Slack doesn't format the text and it can be copied.
    const writtenParagraphs =
      written === undefined ? [] : [`This is what you wrote:\n\`\`\`\n${escapeMrkdwn(written, 2_900)}\n\`\`\``];
    // A workspace's bot can't message a person who is only in a channel shared with that workspace.
    const userConnection = userTeam === undefined ? undefined : await connections.findByTeam(userTeam);
    const sendingTeam = userConnection !== undefined && isUsable(userConnection) ? userConnection.team : team;
    await inWorkspace(sendingTeam, async (connection) => {
      try {
        const sent = { team: connection.team, surface: 'direct', kind: 'answer' } as const;
        await createOutages(deps, 'slack').watchRefusals(sent, () =>
          clientOf(connection).post(user, renderAnswer([text, ...writtenParagraphs])),
        );
      } catch (error) {
        if (error instanceof TransientError) throw error;
        // A post that may have arrived is retried only if it is a refusal. A person who missed the refusal would assume
        // that their click had worked.
        if (refusal !== undefined && error instanceof UnknownOutcomeError)
          throw new TransientError('refusal-unconfirmed', { cause: error });
        log.warn('answer-lost', { ...describeError(error) });
      }
    });
  }

  async function inWorkspace(
    team: SlackOrigin['team'],
    work: (connection: Connection) => Promise<void>,
  ): Promise<void> {
    const connection = await connections.findByTeam(team);
    if (connection !== undefined) return work(connection);
    log.warn('slack-task-dropped', { reason: 'not-connected' });
  }

  return { runTask, post };
}

export type TaskRunner = ReturnType<typeof createTaskRunner>;

/** A queued task omits undefined members, but the type `SlackOrigin` requires them. */
const toLoadingForm = ({ sender, ...form }: Extract<SlackTask, { type: 'fill' }>) => ({
  ...form,
  sender: { ...sender, userTeam: sender.userTeam, enterprise: sender.enterprise },
});

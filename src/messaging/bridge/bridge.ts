import type { Clock, Log, Store } from '../../base/ports';
import type { AccountId, Instant, PersonId } from '../../base/shared/brand';
import { describeError } from '../../base/shared/errors';
import { lazily, onDemand } from '../../base/shared/lazily';
import type { Result } from '../../base/shared/result';
import type { SlackClient } from '../../clients/slack/client';
import type { People } from '../../site/people/core/model';
import { peopleInWorkspace } from '../blocks/elements';
import type { SlackBehavior } from '../core/delivery';
import type { InboxLoader } from '../core/inbox';
import type { Connections } from '../workspaces/connections';
import type { ConnectionEvent } from '../workspaces/events';
import type { Connection } from '../workspaces/model';
import { createActionRunner } from './clicks/action-runner';
import type { ClickProgressDeps } from './clicks/progress';
import type { NoteRefused } from './clicks/refused-objections';
import { createSenders, type LinkedAccount, type RequiredTrust } from './clicks/senders';
import type { Targets } from './clicks/target';
import type { LinkCode } from './commands';
import type { Dialogs } from './dialogs';
import type { RequestForm, SlackEngine } from './engine';
import { createForms } from './forms';
import type { AppHomeDeps } from './home/home';
import { createInteractions } from './interactions';
import type { PauseTexts } from './pause';
import { createFollowUp, type Enqueue } from './requests/enqueue';
import type { MessageClick, SlackOrigin } from './requests/parse';
import { createAnswerSender, type SlackReply } from './requests/reply';
import { createRequests } from './requests/requests';
import type { TaskRunner } from './task-runner';

export type BridgeDeps = Pick<AppHomeDeps, 'delegations' | 'ownSettings'> & {
  clock: Clock;
  correlation: string;
  log: Log;
  store: Store;
  engines: readonly SlackEngine[];
  loadInbox: InboxLoader;
  find: Targets['find'];
  loadLogger: Targets['loadLogger'];
  requestForm: RequestForm;
  behavior: () => Promise<SlackBehavior>;
  /** Returns the people that Baton already knows, without asking Jira or Slack. */
  known: (ids: readonly PersonId[]) => Promise<People>;
  /** Also asks Jira and Slack about unknown people. Use it only when Slack isn't waiting for the answer. */
  lookUp: (ids: readonly PersonId[]) => Promise<People>;
  /** Tells the engines to recheck who decides on this person's behalf. */
  delegationsChanged: (whose: AccountId) => Promise<void>;
  connections: Pick<Connections, 'all' | 'findByTeam'>;
  clientOf: (connection: Connection) => SlackClient;
  reply: SlackReply;
  replaceOriginal: ClickProgressDeps['replaceOriginal'];
  renderCopy: ClickProgressDeps['renderCopy'];
  requestRedraw: ClickProgressDeps['requestRedraw'];
  queue: ClickProgressDeps['queue'];
  enqueue: Enqueue;
  pause: PauseTexts;
  /** Returns the account of a Slack user, and how the two were matched. */
  resolveLink: (team: SlackOrigin['team'], user: SlackOrigin['user']) => Promise<LinkedAccount | undefined>;
  /** `among` lists the accounts to search if no link is stored. */
  resolveAccount: (
    team: SlackOrigin['team'],
    user: SlackOrigin['user'],
    among: readonly AccountId[],
  ) => Promise<Result<AccountId, 'not-linked' | 'still-looking'>>;
  /** Returns the trust level of the match between the account and the Slack user, and the levels that allow acting. */
  checkTrust: (
    account: PersonId,
    team: SlackOrigin['team'],
    user: SlackOrigin['user'],
  ) => Promise<{ readonly trust: RequiredTrust | undefined; readonly mayAct: readonly RequiredTrust[] }>;
  issueLinkCode: (team: SlackOrigin['team'], user: SlackOrigin['user']) => Promise<LinkCode>;
  /** Events about a connection can arrive twice, late, and in any order. */
  connectionChanged: (event: ConnectionEvent) => Promise<void>;
};

/**
 * The three web triggers for Slack, and the tasks that they queue. The handlers are loaded on demand, because a modal
 * must open within three seconds even on a cold start.
 */
export function createBridge(deps: BridgeDeps) {
  const { clock, log, engines, connections, clientOf, reply, enqueue, known } = deps;

  // `onDemand` builds a part at the first call of one of its functions, so it can use parts that are declared below it.
  const tasks: TaskRunner = onDemand(async () =>
    (await import('./task-runner')).createTaskRunner({
      ...deps,
      senders,
      loadKnownPeople,
      fetchPeople,
      progress,
      answers,
      forms,
      home,
    }),
  );
  const { runTask, post } = tasks;
  const senders = createSenders(deps);
  const followUp = createFollowUp({ log, enqueue, run: runTask });
  const sendAnswer = createAnswerSender({ log, reply, enqueue, followUp });
  const loadKnownPeople = async (team: SlackOrigin['team'], ids: readonly PersonId[]) =>
    peopleInWorkspace(team, await known(ids));
  const fetchPeople: typeof loadKnownPeople = async (team, ids) => peopleInWorkspace(team, await deps.lookUp(ids));

  // Clicks: showing their progress, running their commands, and answering them once they are checked.
  const progress = onDemand(async () => (await import('./clicks/progress')).createClickProgress(deps));
  const noteRefused: NoteRefused = async (attempt) =>
    (await import('./clicks/refused-objections')).createNoteRefused({ ...deps, senders })(attempt);
  const actionRunner = createActionRunner({
    ...deps,
    senders,
    noteRefused,
    loadKnownPeople,
    progress,
    confirm: (click, sentence): Promise<void> => answers.confirm(click, sentence, { isSlackWaiting: true }),
  });
  const answers = onDemand(async () => {
    const { createLateAnswers } = await import('./clicks/late-answers');
    const renderSentence: typeof actionRunner.renderSentence = (sentence, to) =>
      actionRunner.renderSentence(sentence, to, fetchPeople);
    return createLateAnswers({ ...deps, actionRunner, renderSentence, sendAnswer, post, followUp, progress, dialogs });
  });

  // Modals and App Home. "Own" forms are for personal settings, and a dialog is a modal with buttons.
  const ownForms = onDemand(async () => {
    const { createOwnForms } = await import('./home/forms');
    return createOwnForms({ ...deps, senders, actionRunner, loadKnownPeople, followUp });
  });
  const away = onDemand(async () => {
    const { createAwayCommands } = await import('./home/away');
    return createAwayCommands({ ...deps, senders, loadKnownPeople, followUp, ownForms });
  });
  const forms = createForms({ ...deps, actionRunner, noteRefused, ownForms, followUp });
  const dialogs: Dialogs = onDemand(async () =>
    (await import('./dialogs')).createDialogs({ ...deps, actionRunner, forms, followUp }),
  );
  const home = onDemand(async () => {
    const { createHome } = await import('./home/home');
    return createHome({
      ...deps,
      senders,
      actionRunner,
      loadKnownPeople,
      fetchPeople,
      followUp,
      forms,
      ownForms,
      away,
    });
  });

  // `/baton` and the Events API.
  const commands = lazily(async () => {
    const { createCommands } = await import('./commands');
    return createCommands({ ...deps, senders, away, followUp });
  });
  const events = lazily(async () => (await import('./events')).createEvents(deps));

  // The connection test, which proves that Slack's requests reach Baton.
  const inboundCheck = onDemand(async () => (await import('../workspaces/inbound-check')).createInboundCheck(deps));
  const verifiedHandler = createRequests({
    clock,
    log,
    connections,
    refused: inboundCheck.noteRefused,
    late: async (lateness) =>
      (await import('../../base/runtime/observations')).observe(deps, 'late-slack-answer', {
        ...lateness,
        correlation: deps.correlation,
      }),
  });

  /** The click itself completes the check; updating the message is only cosmetic. */
  async function finishCheck({ token, message }: MessageClick, connection: Connection, sentAt: Instant): Promise<void> {
    await inboundCheck.noteArrival(token, sentAt);
    const { CHECK_FINISHED } = await import('../workspaces/inbound-check');
    try {
      await clientOf(connection).update(message, CHECK_FINISHED);
    } catch (error) {
      log.warn('slack-check-message-left', describeError(error));
    }
  }

  return {
    interactions: verifiedHandler(
      'slack-interactions',
      createInteractions({
        log,
        engines,
        senders,
        actionRunner,
        noteRefused,
        forms,
        dialogs,
        home,
        sendAnswer,
        find: deps.find,
        loadLogger: deps.loadLogger,
        pause: deps.pause,
        finishCheck,
      }),
    ),
    commands: verifiedHandler('slack-commands', async (...request) => (await commands())(...request)),
    events: verifiedHandler('slack-events', async (...request) => (await events())(...request)),
    runTask,
    answers,
  };
}

export type Bridge = ReturnType<typeof createBridge>;

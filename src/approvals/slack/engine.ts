import type { CommandId } from '../../base/runtime/record';
import type { ClickedRow, Receipt } from '../../base/runtime/submission';
import { type AccountId, type ApprovalId, accountsAmong, isExternal } from '../../base/shared/brand';
import { err, ok } from '../../base/shared/result';
import type { ClickOutcome, SlackClicks, SlackRecord, UserAction } from '../../messaging/bridge/engine';
import type { Connections } from '../../messaging/workspaces/connections';
import type { SlackIdentity } from '../../site/people/trust';
import type { SubjectAccess } from '../../site/subjects/access/access';
import type { Approval } from '../core/model';
import { actorIdOf, textIn } from '../core/person-command';
import { readersOf } from '../core/steps/steps';
import { noticeOccurrence } from '../notify/keys';
import { READING_FORMS } from '../notify/slack/actions';
import { refused, undoneText } from '../notify/slack/answers';
import { bookmarkIn, editMarkIn } from '../notify/slack/seen';
import type { ApprovalUpkeep } from '../process/upkeep';
import type { SlackCommand } from '../schema/submission-schema';
import type { Approvals } from '../store/approvals';
import { approvalCodec, type StoredApproval } from '../store/store';
import { attemptIn, commandFor, queuedCommand, queuedText } from './commands';
import type { DialogServices } from './reading/load';
import { retryAskedBy } from './retry-click';

type Deps = DialogServices & {
  approvals: Pick<Approvals, 'load' | 'submit' | 'queueCheck'>;
  upkeep: Pick<ApprovalUpkeep, 'extendLimitsForPause'>;
  people: { trust: Pick<SlackIdentity, 'loadKnownAccount'> };
  access: Pick<SubjectAccess, 'fetchAccess'>;
  connections: Pick<Connections, 'all'>;
  /** Loads the comment texts, keyed by the sequence number of their decision or question. */
  loadComments: (id: ApprovalId) => Promise<ReadonlyMap<number, string>>;
  retryAction: (approval: Approval, queued: unknown) => Promise<ClickOutcome>;
  requestAgain: (stored: StoredApproval, queued: unknown, id: CommandId) => Promise<ClickOutcome>;
};

const RETRY = 'retry-action';
const REQUEST_AGAIN = 'request-again';

/**
 * Connects approvals to the Slack bridge. For each click, the bridge gets a command with two members: `run`, to run it
 * while Slack waits, and `what`, the same command as JSON. If the command `isSlow` or time runs out, the bridge queues
 * `what`, and later passes it to the `run` at the end of this function.
 */
export function createApprovalClicks(deps: Deps): SlackClicks {
  const { clock, approvals, loadComments, access } = deps;

  /**
   * Time limits are extended by the time that Baton was paused. So a late click is tried again after extending them.
   */
  const submitAllowingForPause: Approvals['submit'] = async (stored, ...click) => {
    const result = await approvals.submit(stored, ...click);
    const isLate = result.refusal === 'step-expired' || result.refusal === 'too-late-to-withdraw';
    const extended = isLate ? await deps.upkeep.extendLimitsForPause(stored) : stored;
    return extended === stored ? result : approvals.submit(extended, ...click);
  };

  async function submit(
    stored: StoredApproval,
    command: SlackCommand,
    { id, correlation, receivedAt, answerTo }: CommandId & Receipt,
    attempts?: number,
  ): Promise<ClickOutcome> {
    const by = actorIdOf(command);
    const click = { id, correlation, receivedAt, answerTo, by, command };
    const { approval, refusal, isRepeated, replaced, isDone } = await submitAllowingForPause(stored, click, attempts);
    if (refusal === undefined) {
      const queueCheck = (clicked?: ClickedRow) => approvals.queueCheck(approval.id, clicked);
      // An undo of a decision that was still waiting for its check takes effect at once.
      if (isDone && replaced?.command.type === 'decide')
        return ok({ queueCheck, text: undoneText(replaced.command.kind) });
      // Any other click gets its answer later, from the task that `queueCheck` queues.
      return ok({ queueCheck, stored: isRepeated ? undefined : click });
    }
    const answer = refused(refusal, { approval, step: command.step, by }, textIn(command));
    return refusal === 'already-saving' ? ok({ text: answer.text }) : err(answer);
  }

  /** Runs while Slack waits, which is the only time at which a refusal can keep a form open. */
  const submitNow: typeof submit = async (stored, command, click, attempts) => {
    if (command.type === 'reassign-in-slack') {
      const { findReassignRefusal } = await import('./reassign-trial');
      const refusal = await findReassignRefusal(deps.people.trust, stored, command, click);
      if (refusal !== undefined) return err(refusal);
    }
    return submit(stored, command, click, attempts);
  };

  function retryCommand(approval: Approval, action: UserAction): ReturnType<SlackRecord['commandFor']> {
    const retry = retryAskedBy(approval, action);
    if (!retry.ok) return retry;
    const what = { type: RETRY, by: action.by, ...retry.value };
    return ok({ what, isSlow: true, run: () => deps.retryAction(approval, what) });
  }

  function restartCommand(
    stored: StoredApproval,
    { by, message, deletedRow, block }: UserAction,
  ): ReturnType<SlackRecord['commandFor']> {
    const isFromNotice = message?.kind === 'notice' || deletedRow !== undefined;
    if (!isFromNotice || isExternal(by)) return err(refused('not-found'));
    const editMark = editMarkIn(stored.state, { block, message });
    // A message whose row is deleted keeps its button. It can start one approval for each state of the record.
    const notice = message === undefined ? stored.sequence : noticeOccurrence(message);
    const what = { type: REQUEST_AGAIN, by, notice, editMark };
    return ok({ what, isSlow: true, run: (id) => deps.requestAgain(stored, what, id) });
  }

  function toRecord(stored: StoredApproval): SlackRecord {
    const { state: approval } = stored;
    const readAt = clock.now();
    return {
      id: approval.id,
      isFinal: approval.status !== 'pending' && approval.settled,
      accountsAsked: ({ step }) => accountsIn(approval, step),
      commandFor(action) {
        if (action.action === RETRY) return retryCommand(approval, action);
        if (action.action === REQUEST_AGAIN) return restartCommand(stored, action);
        const command = commandFor(approval, action);
        if (!command.ok) return command;
        return ok({
          what: command.value,
          run: (id, attempts, receipt) => submitNow(stored, command.value, { ...id, ...receipt }, attempts),
        });
      },
      async noteRefused(action) {
        const attempt = attemptIn(action);
        if (attempt !== undefined) await approvals.noteRefused(stored, attempt, readAt);
      },
      async buildForm(action, findPeople) {
        const { settings: policy } = await deps.connections.all();
        const context = { at: clock.now(), findPeople, loadComments, access, policy };
        const opensDialog = Object.hasOwn(READING_FORMS, action.action);
        const isFromDialog = bookmarkIn(action) !== undefined;
        // A question doesn't depend on what its asker has read, so its form needs no fresh content.
        if (opensDialog || (isFromDialog && action.action !== 'ask-question'))
          return (await import('./reading/load')).loadDialog({ ...deps, ...context }, stored, action);
        return (await import('./forms')).buildForm(approval, action, context);
      },
      buildOnwardButtons: async (action) =>
        (await import('./reading/onward')).onwardButtons(approval, action, clock.now()),
    };
  }

  return {
    parse: (stored) => toRecord(approvalCodec.parse(stored)),
    async run(record, what, id, receipt) {
      const stored = await approvals.load(record);
      if (stored === undefined) return err(refused('not-found', undefined, queuedText(what)));
      if (Object(what).type === RETRY) return deps.retryAction(stored.state, what);
      if (Object(what).type === REQUEST_AGAIN) return deps.requestAgain(stored, what, id);
      const command = queuedCommand(stored.state, what);
      const outcome = await submit(stored, command, { ...id, ...receipt });
      if (!outcome.ok && command.type === 'decide') await approvals.noteRefused(stored, command, receipt.receivedAt);
      return outcome;
    },
  };
}

/** The accounts that are asked to decide in a channel message. */
const accountsIn = ({ steps }: Approval, index: number): readonly AccountId[] =>
  accountsAmong([...readersOf(steps[index] ?? { approvers: [] }).keys()]);

import type { Clock } from '../../base/ports';
import type { CommandId } from '../../base/runtime/record';
import type { Receipt } from '../../base/runtime/submission';
import { isKeyOf, readOrThrow } from '../../base/shared/parse';
import { err, ok } from '../../base/shared/result';
import type { ClickOutcome, RefusedClick, SlackClicks, SlackRecord, UserAction } from '../../messaging/bridge/engine';
import { refusedBy } from '../../messaging/bridge/words';
import type { SlackIdentity } from '../../site/people/trust';
import { logFieldsOf } from '../core/assignment';
import { refusalOf } from '../core/decide';
import { ASSIGNMENT_FORMS, INPUT } from '../notify/slack/actions';
import { toRefusedClick } from '../notify/slack/answers';
import type { Assignment } from '../schema/assignment-schema';
import type { Assignments } from '../store/assignments';
import { assignmentCodec, type StoredAssignment } from '../store/store';
import type { WorkForms } from './forms';
import { parseQueuedCommand, type QueuedCommand, queuedCommandSchema } from './queued-commands';
import { createClickSubmit, loadChosenAccount, samePersonRefusal } from './submit';

export type AssignmentClickDeps = {
  clock: Clock;
  assignments: Pick<Assignments, 'records' | 'queueCheck'>;
  people: { trust: Pick<SlackIdentity, 'resolveAccount' | 'loadKnownAccount'> };
  forms: WorkForms;
};

/** The buttons and forms of one work item's messages. */
export function createAssignmentClicks({ assignments, people, forms, clock }: AssignmentClickDeps): SlackClicks {
  const submit = createClickSubmit(assignments, clock);

  /** Stores the click for the router to check. A refusal hands back the reason that the person had `written`. */
  async function storeCommand(
    id: string,
    command: QueuedCommand,
    received: CommandId & Receipt,
    options?: { attempts: number; current: StoredAssignment },
  ): Promise<ClickOutcome> {
    const outcome = await submit(id, { ...received, by: command.by, command }, options);
    if (!outcome.ok) return err({ ...outcome.error, written: command.reason });
    return ok({ ...outcome.value, queueCheck: (clicked) => assignments.queueCheck([id], clicked) });
  }

  async function findChoiceRefusal(
    { state, submitted = [], commands: appliedIds }: StoredAssignment,
    command: QueuedCommand,
    { id }: CommandId,
  ): Promise<RefusedClick | undefined> {
    // Clicks that wait for their check may change the answer, and a repeated submission has had its own.
    if (submitted.length > 0 || appliedIds.includes(id)) return undefined;
    const chosen = await loadChosenAccount(people.trust, command);
    return chosen && samePersonRefusal(state, command, chosen);
  }

  async function buildForm(state: Assignment, action: UserAction): ReturnType<SlackRecord['buildForm']> {
    const { action: form } = action;
    if (!isKeyOf(ASSIGNMENT_FORMS, form)) return err(refusedBy('message-unknown'));
    const command = parseQueuedCommand(action);
    if (!command.ok) return command;
    const { type, by } = command.value;
    // Tries the command first, so that no one fills in a form in vain. The reader stands in for the person to choose.
    const code = refusalOf(state, type === 'assign' ? { ...command.value, type, to: by } : command.value);
    const refusal = code === undefined ? undefined : toRefusedClick(code, state, command.value);
    const needsReason = refusal?.input === INPUT.reason;
    if (refusal !== undefined && !needsReason) return err(refusal);
    return ok(await forms.buildAssignmentForm(form, state, by, needsReason));
  }

  function toRecord(current: StoredAssignment): SlackRecord {
    const { id, state } = current;
    return {
      id,
      logFields: logFieldsOf(state),
      accountsAsked: ({ round }) => state.asks.flatMap((ask) => (ask.round === round ? [ask.to] : [])),
      commandFor(action) {
        const command = parseQueuedCommand(action);
        if (!command.ok) return command;
        return ok({
          what: command.value,
          async run(commandId, attempts, receipt) {
            const refusal = await findChoiceRefusal(current, command.value, commandId);
            if (refusal !== undefined) return err(refusal);
            return storeCommand(id, command.value, { ...commandId, ...receipt }, { attempts, current });
          },
        });
      },
      buildForm: (action) => buildForm(state, action),
    };
  }

  return {
    parse: async (stored) => toRecord(assignmentCodec.parse(stored)),
    /** Runs a command that was queued as JSON, instead of being run during the click. */
    run: (id, what, commandId, receipt) =>
      storeCommand(id, readOrThrow(queuedCommandSchema, what, 'Slack command'), { ...commandId, ...receipt }),
  };
}

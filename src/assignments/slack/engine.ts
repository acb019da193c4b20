import type { CommandId } from '../../base/ledger/record';
import type { Receipt } from '../../base/ledger/submission';
import type { Clock } from '../../base/ports';
import { isKeyOf, readOrThrow } from '../../base/shared/parse';
import { err, ok } from '../../base/shared/result';
import type { ClickOutcome, SlackClicks, SlackRecord, UserAction } from '../../messaging/bridge/engine';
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
import { createClickSubmit } from './submit';

export type AssignmentClickDeps = {
  clock: Clock;
  assignments: Pick<Assignments, 'records' | 'queueCheck'>;
  people: { trust: Pick<SlackIdentity, 'resolveAccount'> };
  forms: WorkForms;
};

/** The buttons and forms of one work item's messages. */
export function createAssignmentClicks({ assignments, forms, clock }: AssignmentClickDeps): SlackClicks {
  const submit = createClickSubmit(assignments, clock);

  async function store(
    id: string,
    command: QueuedCommand,
    received: CommandId & Receipt,
    options?: { attempts: number; current: StoredAssignment },
  ): Promise<ClickOutcome> {
    const outcome = await submit(id, { ...received, by: command.by, command }, options);
    if (!outcome.ok) return err({ ...outcome.error, written: command.reason });
    return ok({ ...outcome.value, queueCheck: (clicked) => assignments.queueCheck([id], clicked) });
  }

  async function buildForm(state: Assignment, action: UserAction): ReturnType<SlackRecord['buildForm']> {
    const { action: form } = action;
    if (!isKeyOf(ASSIGNMENT_FORMS, form)) return err(refusedBy('message-unknown'));
    const what = parseQueuedCommand(action);
    if (!what.ok) return what;
    const { type, by } = what.value;
    // No person has been chosen yet, so the check uses the reader as a placeholder.
    const code = refusalOf(state, type === 'assign' ? { ...what.value, type, to: by } : what.value);
    const refusal = code && toRefusedClick(code, state, what.value);
    if (refusal !== undefined && refusal.input !== INPUT.reason) return err(refusal);
    return ok(await forms.buildAssignmentForm(form, state, by, refusal !== undefined));
  }

  function toRecord(current: StoredAssignment): SlackRecord {
    const { id, state } = current;
    return {
      id,
      logFields: logFieldsOf(state),
      accountsAsked: ({ round }) => state.asks.flatMap((ask) => (ask.round === round ? [ask.to] : [])),
      commandFor(action) {
        const what = parseQueuedCommand(action);
        if (!what.ok) return what;
        return ok({
          what: what.value,
          run: (commandId, attempts, receipt) =>
            store(id, what.value, { ...commandId, ...receipt }, { attempts, current }),
        });
      },
      buildForm: (action) => buildForm(state, action),
    };
  }

  return {
    parse: async (stored) => toRecord(assignmentCodec.parse(stored)),
    run: (id, what, commandId, receipt) =>
      store(id, readOrThrow(queuedCommandSchema, what, 'Slack command'), { ...commandId, ...receipt }),
  };
}

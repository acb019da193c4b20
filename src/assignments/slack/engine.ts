import type { CommandId } from '../../ledger/record';
import type { SlackIdentity } from '../../people/trust';
import { readOrThrow } from '../../shared/parse';
import { err, ok } from '../../shared/result';
import type { Outcome, SlackRecord } from '../../slack/engine';
import type { Assignments } from '../assignments';
import { refusalOf } from '../core/decide';
import { assignmentCodec, type StoredAssignment } from '../store';
import { done, doneText, queuedText, refused } from './answers';
import type { WorkForms } from './forms';
import { INPUT, type Order, order, orderOf, withAccount } from './orders';

export type Deps = {
  assignments: Pick<Assignments, 'handle' | 'handleAll' | 'load'>;
  accountOf: SlackIdentity['accountOf'];
  forms: WorkForms;
};

/** The part of a Slack engine that is loaded by its first click. */
export type Clicks = {
  parse(stored: unknown): Promise<SlackRecord>;
  run(record: string, what: unknown, id: CommandId): Promise<Outcome>;
};

/** The buttons and forms of one work item's messages. */
export function createAssignmentClicks({ assignments, accountOf, forms }: Deps): Clicks {
  async function carryOut(
    id: string,
    given: Order,
    commandId: CommandId,
    options?: { attempts: number; current: StoredAssignment },
  ): Promise<Outcome> {
    const command = await withAccount(given, accountOf);
    if (!command.ok) return command;
    const result = await assignments.handle(id, command.value, { ...commandId, via: 'slack' }, options);
    if (result.ok) return ok(done(doneText(command.value, result.value.state.item.key)));
    // The answer describes the present assignment, which may have changed since the click.
    return err(refused(result.error, (await assignments.load(id))?.state, given));
  }

  function toRecord(current: StoredAssignment): SlackRecord {
    const { id, state } = current;
    return {
      id,
      accountsAsked: ({ round }) => state.asks.flatMap((ask) => (ask.round === round ? [ask.to] : [])),
      commandFor(action) {
        const what = orderOf(action);
        if (!what.ok) return what;
        return ok({
          what: what.value,
          queuedText,
          isSlow: what.value.other !== undefined,
          run: (commandId, attempts) => carryOut(id, what.value, commandId, { attempts, current }),
        });
      },
      async formFor(action) {
        const what = orderOf(action);
        if (!what.ok) return what;
        const { type, by } = what.value;
        // The form has yet to ask for a person, so the reader stands in for them.
        const code = refusalOf(state, type === 'assign' ? { ...what.value, type, to: by } : what.value);
        const refusal = code && refused(code, state, what.value);
        if (refusal !== undefined && refusal.input !== INPUT.reason) return err(refusal);
        return ok(await forms.forAssignment(state, what.value, refusal !== undefined));
      },
    };
  }

  return {
    parse: async (stored) => toRecord(assignmentCodec.parse(stored)),
    run: (id, what, commandId) => carryOut(id, readOrThrow(order, what, 'Slack command'), commandId),
  };
}

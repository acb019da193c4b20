import type { Ports } from '../../../base/ports';
import { type CommandId, createRecords } from '../../../base/runtime/record';
import type { Receipt } from '../../../base/runtime/submission';
import { entryOf, readOrThrow } from '../../../base/shared/parse';
import { err, ok } from '../../../base/shared/result';
import type { ClickOutcome, CommandSource, SlackEngine, SlackRecord } from '../../../messaging/bridge/engine';
import { refusedBy } from '../../../messaging/bridge/words';
import { swapFor } from '../../core/on-call/swaps';
import { swapIdOf } from '../../notify/keys';
import type { SCHEDULE_BUTTONS } from '../../notify/slack/schedule-buttons';
import { createSubmit } from '../../notify/slack/submissions';
import { type SwapAnswer, swapAnswer } from '../../schema/schedule-schema';
import { type StoredSchedule, scheduleCodec } from '../../store/schedule-store';
import { type AbsenceClickDeps, createLeaveClicks, leaveCommand } from '../absence/clicks';
import { REFUSALS } from '../notify/refusals';

const ANSWERS: Record<Exclude<CommandSource<typeof SCHEDULE_BUTTONS>, 'hand-over-work'>, SwapAnswer['answer']> = {
  'accept-swap': 'accepted',
  'decline-swap': 'declined',
};

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'> & AbsenceClickDeps;
type ScheduleClicks = Pick<SlackEngine, 'run'> & { parse(stored: unknown): Promise<SlackRecord> };

/** Handles the buttons in swap requests and absence messages. */
export function createScheduleClicks(deps: Deps): ScheduleClicks {
  const { queue } = deps;
  const absenceClicks = createLeaveClicks(deps);
  const submit = createSubmit(
    { records: createRecords({ ...deps, codec: scheduleCodec }), clock: deps.clock },
    {
      // A person's later answer to the same swap replaces their earlier one.
      replaces: (later, earlier) => later.id === earlier.id,
      refusalOf(schedule, { command, receivedAt }) {
        const found = swapFor(schedule, command, receivedAt);
        return found.ok ? undefined : { code: found.error, text: () => REFUSALS[found.error], forEveryone: true };
      },
    },
  );

  /** Stores the answer in the schedule, whose relay checks it. `what` is the command as JSON, as it is queued. */
  async function storeSwapAnswer(
    id: string,
    what: unknown,
    received: CommandId & Receipt,
    options?: { attempts: number; current: StoredSchedule },
  ): Promise<ClickOutcome> {
    const command = readOrThrow(swapAnswer, what, 'Slack command');
    const outcome = await submit(id, { ...received, by: command.by, command }, options);
    return outcome.ok
      ? ok({ ...outcome.value, queueCheck: (clicked) => queue.push('relay', { id, clicked }) })
      : outcome;
  }

  async function parse(stored: unknown): Promise<SlackRecord> {
    const current = scheduleCodec.parse(stored);
    const { id } = current;
    return {
      id,
      // Only channel messages need this, and a schedule has none.
      accountsAsked: () => [],
      buildForm: (action) => absenceClicks.buildCoverForm(current.state, action),
      commandFor(userAction) {
        const { action, by, message } = userAction;
        if (message?.topic === 'going-away') return absenceClicks.commandFor(current.state, userAction);
        const answer = entryOf(ANSWERS, action);
        if (message === undefined || answer === undefined) return err(refusedBy('message-unknown'));
        const what = { type: 'answer-swap', id: swapIdOf(message), by, answer };
        return ok({
          what,
          run: (commandId, attempts, receipt) =>
            storeSwapAnswer(id, what, { ...commandId, ...receipt }, { attempts, current }),
        });
      },
    };
  }

  return {
    parse,
    /** Runs a command that was queued, instead of being run during the click. */
    run(id, what, commandId, receipt) {
      const { data: absenceCommand } = leaveCommand.safeParse(what);
      return absenceCommand
        ? absenceClicks.run(absenceCommand, commandId)
        : storeSwapAnswer(id, what, { ...commandId, ...receipt });
    },
  };
}

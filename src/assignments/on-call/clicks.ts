import type { Ports } from '../../base/ports';
import { delayClicks, pauseCheck } from '../../base/runtime/delayed-clicks';
import type { Cause, Records } from '../../base/runtime/record';
import { hasSubmissions, withoutSubmissions } from '../../base/runtime/stored-clicks';
import type { Submission } from '../../base/runtime/submission';
import { causedBy } from '../../base/runtime/tracing';
import { MAX_DELAY_SECONDS } from '../../base/shared/durations';
import type { LateAnswers } from '../../messaging/bridge/clicks/late-answers';
import type {
  ScheduleChange,
  ScheduleCommand,
  ScheduleContext,
  ScheduleRefusal,
  ScheduleResult,
} from '../core/on-call/command';
import type { Schedule, ScheduleEvent, SwapAnswer } from '../schema/schedule-schema';
import type { StoredSchedule } from '../store/schedule-store';

/**
 * A click on Accept or Decline in a swap request is first only stored in the schedule. These functions check the stored
 * clicks, or postpone that while Jira doesn't respond.
 */

type Deps = Pick<Ports, 'clock' | 'queue' | 'log'> & {
  records: Records<Schedule, ScheduleEvent, SwapAnswer>;
  answers: LateAnswers;
};
type Click = Submission<SwapAnswer>;

/** Decides a command, after looking up the person who issued it in Jira. */
export type ScheduleDecider = (
  schedule: Schedule,
  command: ScheduleCommand,
  now: Pick<ScheduleContext, 'at' | 'sequence'>,
) => Promise<ScheduleResult>;

/**
 * Applies or refuses the pending clicks, each as of the time it arrived. Returns undefined if another write came first.
 */
export async function processClicks(
  { records, clock, answers }: Deps,
  stored: StoredSchedule,
  decide: ScheduleDecider,
): Promise<StoredSchedule | undefined> {
  if (!hasSubmissions(stored)) return stored;
  let { state, sequence } = stored;
  const changes: (ScheduleChange & { cause: Cause })[] = [];
  const applied: Click[] = [];
  for (const click of stored.submitted ?? []) {
    const decision = await causedBy(click.correlation, () =>
      decide(state, click.command, { at: click.receivedAt, sequence: sequence + 1 }),
    );
    const change = decision.ok ? decision.value : refusalChange(state, click, decision.error);
    if (decision.ok) applied.push(click);
    changes.push({ ...change, cause: { correlation: click.correlation } });
    state = change.next;
    sequence += change.events.length;
  }
  const saved = await records.save(withoutSubmissions(stored), changes, clock.now());
  if (saved === undefined) return undefined;
  for (const click of applied) await answers.confirm(click, () => `You ${click.command.answer} the swap.`);
  return saved;
}

/** Schedules another relay for when Jira may have recovered. Rethrows the error if the postponement can't be stored. */
export async function postponeClicks(deps: Deps, stored: StoredSchedule, error: unknown): Promise<void> {
  const { clock, queue, answers } = deps;
  const paused = await pauseCheck(deps, stored, error);
  if (paused === undefined) throw error;
  for (const click of paused.delayed) await answers.showDelay(click);
  const seconds = Math.ceil((paused.until - clock.now()) / 1_000);
  await queue.push('relay', { id: stored.id }, Math.min(Math.max(seconds, 0), MAX_DELAY_SECONDS));
}

/** Reports the delay to people who clicked after the check was postponed. */
export async function reportNewDelays(deps: Deps, stored: StoredSchedule): Promise<void> {
  const result = await delayClicks(deps, stored, stored.pausedUntil);
  for (const click of result?.delayed ?? []) await deps.answers.showDelay(click);
}

/** Leaves the schedule as it is, and adds the event from which the relay tells the person. */
const refusalChange = (next: Schedule, submission: Click, because: ScheduleRefusal): ScheduleChange => ({
  next,
  events: [{ type: 'swap.refused', by: submission.command.by, because, submission }],
});

import type { Instant } from '../../../base/shared/brand';
import type { TimerFacts } from '../command';
import type { OpenStep, PendingApproval, StepClock } from '../model';
import { extensionMsOf, isTimerDue, lastCallLateSince, timerLateSince, withLateTime } from './late-timers';
import { isTooLateToDecide, silenceClockOf } from './overdue';
import { blockingObjectionIn, type DeadlineFindings, restsOnSilence } from './silence';

/** Says what an outage changes for a due timer, so that silence never overrules a person who couldn't object. */

type Ruling =
  /** The timer does its usual work. `clock` is set if it has late time to note. */
  | { readonly type: 'go-on'; readonly clock?: StepClock }
  /** The deadline stays due, and the next sweep tries again. */
  | { readonly type: 'wait' }
  | { readonly type: 'extend'; readonly clock: StepClock }
  | { readonly type: 'give-up' };

type TimedStep = { readonly step: OpenStep; readonly clock: StepClock };
type Facts = DeadlineFindings & TimerFacts;

const MAX_EXTENSIONS = 3;

export function outageRuling(approval: PendingApproval, step: OpenStep, facts: Facts, at: Instant): Ruling {
  const clock = silenceClockOf(step);
  if (clock === undefined || !isTimerDue(approval, step, at)) return { type: 'go-on' };
  const rule = at < clock.dueAt ? ruleOnReminder : ruleOnDeadline;
  return rule(approval, { step, clock }, facts, at);
}

function ruleOnReminder(approval: PendingApproval, { step, clock }: TimedStep, facts: Facts, at: Instant): Ruling {
  const noted = withLateTime(clock, timerLateSince(approval, step, at), at);
  if (!noted.owesTime) return { type: 'go-on' };
  const dueAt = extendedDueAtOf(step, facts, at);
  if (dueAt <= clock.dueAt) return { type: 'go-on', clock: { ...noted, owesTime: undefined } };
  // People keep the time until the deadline, which then finds that more is owed.
  if (!mayExtend(clock) || blockingObjectionIn(step) !== undefined) return { type: 'go-on', clock: noted };
  return { type: 'extend', clock: extendedTo(noted, dueAt) };
}

function ruleOnDeadline(approval: PendingApproval, { step, clock }: TimedStep, facts: Facts, at: Instant): Ruling {
  if (!restsOnSilence(approval, step, facts)) return { type: 'go-on' };
  if (isTooLateToDecide(step, at)) return { type: 'give-up' };
  const { isSlackDown, lastCallSentAt = 0 } = facts;
  if (isSlackDown) return { type: 'wait' };

  const lateSince = lastCallLateSince(clock, Math.min(at, lastCallSentAt)) ?? timerLateSince(approval, step, at);
  const noted = withLateTime(clock, lateSince, at);
  if (!noted.owesTime) return { type: lastCallSentAt > at ? 'wait' : 'go-on' };
  if (!mayExtend(clock)) return { type: 'give-up' };
  return { type: 'extend', clock: extendedTo(noted, extendedDueAtOf(step, facts, at)) };
}

const mayExtend = ({ extensions = 0 }: StepClock): boolean => extensions < MAX_EXTENSIONS;

const extendedDueAtOf = (step: OpenStep, { extendedDueAt }: Facts, at: Instant): Instant =>
  extendedDueAt ?? at + extensionMsOf(step);

/** The definition's reminders aren't repeated, and the last call has to be planned anew. */
function extendedTo({ owesTime, lastCall, extensions = 0, ...clock }: StepClock, dueAt: Instant): StepClock {
  return { ...clock, dueAt, remindAt: [], reminded: 0, extensions: extensions + 1 };
}

import type { Assignment } from '../../schema/assignment-schema';
import { progressOf } from '../assignment';
import { type AssignmentTransition, escalate, markRepeated, set } from '../transition';

/** Work that stops waiting or being blocked needs its holder again, so what was said in the meantime no longer holds. */

export function noteResumed(t: AssignmentTransition, before: Assignment): AssignmentTransition {
  const { holder, routing, attention } = t.next;
  const [former, progress] = [progressOf(before), progressOf(t.next)];
  const isResumed = (former === 'waiting' || former === 'blocked') && progress !== former && progress !== 'waiting';
  if (!isResumed || routing === undefined || holder === undefined) return t;
  return set(t, {
    holder: { ...holder, isResumed: true },
    attention: attention && { ...attention, handled: undefined, resumedAt: t.at },
  });
}

/** Repeats an open question to the lead, who may have left it because the work was waiting. */
export function repeatEscalationIfResumed(t: AssignmentTransition): AssignmentTransition {
  const { holder, escalation } = t.next;
  if (!holder?.isResumed) return t;
  const seen = set(t, { holder: { ...holder, isResumed: undefined } });
  if (escalation === undefined || t.events.some(({ type }) => type === 'assignment.escalated')) return seen;
  return escalate(markRepeated(seen, escalation.round), escalation);
}

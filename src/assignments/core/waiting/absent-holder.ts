import type { Instant } from '../../../base/shared/brand';
import type { Absence } from '../../../site/people/core/absence';
import type { Assignment, Holder } from '../../schema/assignment-schema';
import { isPaused } from '../assignment';
import type { Roster } from '../review';
import { type AssignmentTransition, emit, escalate, set } from '../transition';
import { dueTimesOf } from './due';

/** How long a person has to hand over their work after going away, before the lead is notified. */
const HAND_OVER_MS = 10 * 60_000;

/**
 * Escalates work to the lead if its holder is away for a day or more, and ends the escalation when they return.
 * `leaves` has each person's current or next such absence. It is ignored during a `search` for another holder.
 */
export function watchAbsentHolder(transition: AssignmentTransition, { leaves }: Roster): AssignmentTransition {
  const { holder, routing, search, escalation } = transition.next;
  if (holder === undefined || routing === undefined) return transition;
  const leave = search === undefined && !isPaused(transition.next) ? leaves?.get(holder.id) : undefined;
  if (leave === undefined || transition.at < leave.from) return checkAgainAt(endEscalation(transition), leave?.from);
  if (
    escalation !== undefined ||
    isDueOnlyAfter(transition.next, leave) ||
    wasChosenDuring(transition.next, holder, leave)
  )
    return checkAgainAt(transition, leave.until);

  // `absenceCheckAt` is what the last look passed to `checkAgainAt`. If Ann's absence was known ahead, that is its
  // start, so the lead is told at once. Otherwise she gets time to hand over, which another look doesn't restart.
  const escalateAt = Math.min(holder.absenceCheckAt ?? leave.until, transition.at + HAND_OVER_MS);
  if (transition.at < escalateAt) return checkAgainAt(transition, escalateAt);
  return checkAgainAt(escalate(transition, { because: 'holder-away' }), leave.until);
}

/**
 * Whether the lead chose the holder, or the holder took the work, during the absence and so knowingly. That holds until
 * the work item gets another pool or priority, or stops waiting, or the absence is extended.
 */
function wasChosenDuring({ attention }: Assignment, holder: Holder, { from, until }: Absence): boolean {
  const { how, since, belongsTo, absenceCheckAt = until } = holder;
  const changedAt = Math.max(attention?.reprioritizedAt ?? 0, attention?.resumedAt ?? 0);
  // `belongsTo` is set if another pool's rule matches now. `absenceCheckAt` is the absence's end as of the last look,
  // so a later `until` means that it was extended.
  const isUnchanged = belongsTo === undefined && changedAt <= since && until <= absenceCheckAt;
  return isUnchanged && since > from && (how === 'chosen' || how === 'taken-over');
}

function isDueOnlyAfter(assignment: Assignment, { until }: Absence): boolean {
  const dues = dueTimesOf(assignment);
  return dues.length > 0 && dues.every(({ at }) => at > until);
}

const endEscalation = (transition: AssignmentTransition): AssignmentTransition =>
  transition.next.escalation?.because === 'holder-away'
    ? emit(set(transition, { escalation: undefined }), { type: 'assignment.withdrawn', because: 'holder-back' })
    : transition;

function checkAgainAt(transition: AssignmentTransition, absenceCheckAt: Instant | undefined): AssignmentTransition {
  const { holder } = transition.next;
  return holder === undefined || holder.absenceCheckAt === absenceCheckAt
    ? transition
    : set(transition, { holder: { ...holder, absenceCheckAt } });
}

import type { Instant } from '../../../base/shared/brand';
import type { Absence } from '../../../site/people/core/absence';
import type { Assignment, Holder } from '../../schema/assignment-schema';
import { isPaused } from '../assignment';
import type { Roster } from '../review';
import { type AssignmentTransition, emit, escalate, set } from '../transition';
import { dueTimesOf } from './due';

/** How long a person has to hand over their work after going away, before the lead is notified. */
const HAND_OVER_MS = 10 * 60_000;

/** Escalates work to the lead if its holder is away for a day or more, and ends the escalation when they return. */
export function watchAbsentHolder(t: AssignmentTransition, { leaves }: Roster): AssignmentTransition {
  const { holder, routing, search, escalation } = t.next;
  if (holder === undefined || routing === undefined) return t;
  const leave = search === undefined && !isPaused(t.next) ? leaves?.get(holder.id) : undefined;
  if (leave === undefined || t.at < leave.from) return checkAgainAt(endEscalation(t), leave?.from);
  if (escalation !== undefined || isDueAfter(t.next, leave) || wasChosenDuring(t.next, holder, leave))
    return checkAgainAt(t, leave.until);

  const tellAt = Math.min(holder.absenceCheckAt ?? leave.until, t.at + HAND_OVER_MS);
  if (t.at < tellAt) return checkAgainAt(t, tellAt);
  return checkAgainAt(escalate(t, { because: 'holder-away' }), leave.until);
}

/**
 * The lead or the holder knew about the absence. This is also how a lead confirms that the holder can keep the work,
 * until the work item gets another pool or priority, or stops waiting, or the absence is extended.
 */
function wasChosenDuring({ attention }: Assignment, holder: Holder, { from, until }: Absence): boolean {
  const { how, since, belongsTo, absenceCheckAt = until } = holder;
  const changedAt = Math.max(attention?.reprioritizedAt ?? 0, attention?.resumedAt ?? 0);
  const isUnchanged = belongsTo === undefined && changedAt <= since && until <= absenceCheckAt;
  return isUnchanged && since > from && (how === 'chosen' || how === 'taken-over');
}

function isDueAfter(assignment: Assignment, { until }: Absence): boolean {
  const dues = dueTimesOf(assignment);
  return dues.length > 0 && dues.every(({ at }) => at > until);
}

const endEscalation = (t: AssignmentTransition): AssignmentTransition =>
  t.next.escalation?.because === 'holder-away'
    ? emit(set(t, { escalation: undefined }), { type: 'assignment.withdrawn', because: 'holder-back' })
    : t;

function checkAgainAt(t: AssignmentTransition, absenceCheckAt: Instant | undefined): AssignmentTransition {
  const { holder } = t.next;
  return holder === undefined || holder.absenceCheckAt === absenceCheckAt
    ? t
    : set(t, { holder: { ...holder, absenceCheckAt } });
}

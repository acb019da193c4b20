import type { PersonId } from '../../../base/shared/brand';
import { ownTopicOf, type PlannedNotification } from '../../../messaging/core/model';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { awayUntil } from '../../core/steps/stand-in';
import { awaitedIn } from '../../core/steps/vote';
import { absenceContactOf } from '../../core/turns/closed-turns';
import { absenceReportedAt, turnNoticeKey } from '../keys';

/** When an absence ends, its notice says who is back, for as long as the step waits for them. */

/** The people whose absence this notice reported, who are back, and for whom the step still waits. */
export function awaitedAfterReturn(approval: Approval, notice: PlannedNotification): readonly PersonId[] {
  const step = approval.steps[notice.step];
  if (ownTopicOf(notice) !== 'unavailable' || step?.status !== 'open' || approval.outdatedAt !== undefined) return [];
  const awaited = awaitedIn(approval, step);
  return step.approvers
    .filter(({ id, backFrom }) => backFrom === absenceReportedAt(notice) && awaited.includes(id))
    .map(({ id }) => id)
    .filter(
      (id) => awayUntil(approval, id, step) === undefined && absenceContactOf(approval, [id]) === notice.recipient,
    );
}

/** The notices about absences that have ended, in the steps that changed. Nothing else redraws an ended notice. */
export function returnUpdates(
  approval: Approval,
  changedSteps: readonly number[],
  events: readonly ApprovalEvent[],
): readonly PlannedNotification[] {
  const stepsWithNewAbsence = events.flatMap((event) => (event.type === 'step.unavailable' ? [event.step] : []));
  return [...new Set([...changedSteps, ...stepsWithNewAbsence])].flatMap((step) => {
    const notices = (approval.steps[step]?.approvers ?? []).flatMap(({ id, backFrom: since }) => {
      const who = since === undefined ? undefined : absenceContactOf(approval, [id]);
      return since === undefined || who === undefined ? [] : [turnNoticeKey('unavailable', { step, who, since })];
    });
    return [...new Map(notices.map((notice) => [`${notice.recipient} ${notice.round}`, notice])).values()];
  });
}

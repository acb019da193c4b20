import type { Instant } from '../../base/shared/brand';
import type { Notification, PlannedNotification } from '../../messaging/core/model';
import type { Approval } from '../core/model';
import type { ApprovalTurn, TurnTask } from '../core/turns/turn';
import { turnsOf } from '../core/turns/turns';
import { isModeratorReminder, turnKeyOf, turnStartOf } from './keys';
import type { NoticeType } from './notice-type';

/** A notice that is planned, and may be stored. */
type Notice = PlannedNotification & Partial<Pick<Notification, 'createdAt' | 'isResolved'>>;

/** Derives from `turnsOf` whom a notice asks, and when it ends. */
export function turnNoticeRules(
  task: TurnTask,
): Required<Pick<NoticeType, 'task' | 'asks' | 'isObsolete' | 'causeOf' | 'end'>> {
  const turnsIn = (approval: Approval, { step }: Notice) =>
    turnsOf(approval).filter((turn) => turn.task === task && turn.step === step);
  const turnOf = (approval: Approval, notice: Notice) =>
    turnsIn(approval, notice).find((turn) => isNoticeOfTurn(notice, turn));
  return {
    task,
    asks: (approval, notice) => turnsIn(approval, notice).flatMap(({ who, isShared }) => (isShared ? [] : [who])),
    isObsolete: (approval, notice) => turnOf(approval, notice) === undefined,
    causeOf(approval, notice) {
      const turn = turnOf(approval, notice);
      return turn?.key ?? turn?.since;
    },
    end: (approval) => (notice) => turnOf(approval, notice) === undefined,
  };
}

/** Whether a notice of the turn's topic is about this turn, rather than an earlier one or someone else's. */
export function isNoticeOfTurn(notice: Notice, { who, step, task, key, since }: ApprovalTurn): boolean {
  if (notice.recipient !== who || notice.step !== step) return false;
  if (key !== undefined) return turnKeyOf(notice) === key || (task === 'close-vote' && isModeratorReminder(notice));
  return !notice.isResolved && timeOf(notice) >= since;
}

/** If a notice's key lacks the start of its turn, the time of its creation stands in. */
const timeOf = (notice: Notice): Instant => turnStartOf(notice) ?? notice.createdAt ?? Number.POSITIVE_INFINITY;

import type { Instant } from '../../base/shared/brand';
import type { Notification, PlannedNotification } from '../../messaging/core/model';
import type { Approval } from '../core/model';
import type { ApprovalTurn, TurnTask } from '../core/turns/turn';
import { turnsOf } from '../core/turns/turns';
import { isModeratorReminder, turnKeyOf, turnStartOf } from './keys';
import type { NoticeType } from './notice-type';

/** A notice that is planned, and may be stored. */
type Notice = PlannedNotification & Partial<Pick<Notification, 'createdAt' | 'isResolved'>>;

/**
 * The rules of a notice that tells a person that it is their turn to do `task`. Once that turn is over, an unsent
 * notice is dropped (`isObsolete`), and a sent one changes to "Resolved" (`end`).
 */
export function turnNoticeRules(
  task: TurnTask,
): Required<Pick<NoticeType, 'task' | 'asks' | 'isObsolete' | 'causeOf' | 'end'>> {
  const turnsIn = (approval: Approval, { step }: Notice) =>
    turnsOf(approval).filter((turn) => turn.task === task && turn.step === step);
  const turnOf = (approval: Approval, notice: Notice) =>
    turnsIn(approval, notice).find((turn) => isNoticeOfTurn(notice, turn));
  return {
    task,
    // `asks` names those who would need a stand-in. A shared turn needs none, because another person has it too.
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
  // A turn without a key is recognized by time: a notice from before its start belongs to an earlier turn.
  if (key === undefined) return !notice.isResolved && timeOf(notice) >= since;
  // A moderator's reminder holds its own number instead of the key, and belongs to whichever turn is open.
  if (task === 'close-vote' && isModeratorReminder(notice)) return true;
  return turnKeyOf(notice) === key;
}

/** The start of the notice's turn, or else its creation. A notice that isn't stored yet is newer than any turn. */
const timeOf = (notice: Notice): Instant => turnStartOf(notice) ?? notice.createdAt ?? Number.POSITIVE_INFINITY;

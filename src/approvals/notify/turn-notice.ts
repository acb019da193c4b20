import type { Instant } from '../../base/shared/brand';
import type { Notification, PlannedNotification } from '../../messaging/core/model';
import type { Approval } from '../core/model';
import type { ApprovalTurn, TurnTask } from '../core/turns/turn';
import { instructionFor } from '../core/turns/turn-rules';
import { passableTurnsOf, turnsOf } from '../core/turns/turns';
import { isModeratorReminder, turnKeyOf, turnStartOf } from './keys';
import type { NoticeEnd, NoticeType } from './notice-type';
import { passedOnNote } from './words/passed-on';

/** A notice that is planned, and may be stored. */
type Notice = PlannedNotification & Partial<Pick<Notification, 'createdAt' | 'isResolved'>>;

/**
 * The rules of a notice that tells a person that it is their turn to do `task`. Once that turn is over, an unsent
 * notice is dropped (`isObsolete`), and a sent one changes to "No action needed" (`end`). Until then, its reader's list finds
 * the turn through it (`isAwaited`).
 */
export function turnNoticeRules(
  task: TurnTask,
): Required<Pick<NoticeType, 'task' | 'asks' | 'isObsolete' | 'isAwaited'>> & { readonly end: NoticeEnd } {
  const turnsIn = (approval: Approval, { step }: Notice) =>
    turnsOf(approval).filter((turn) => turn.task === task && turn.step === step && !turn.passed);
  const turnOf = (approval: Approval, notice: Notice) =>
    turnsIn(approval, notice).find((turn) => isNoticeOfTurn(notice, turn));
  return {
    task,
    // `asks` names those who would need a stand-in. A shared turn needs none, because another person has it too.
    asks: (approval, notice) => turnsIn(approval, notice).flatMap(({ who, isShared }) => (isShared ? [] : [who])),
    isObsolete: (approval, notice) => turnOf(approval, notice) === undefined,
    isAwaited: (approval, notice) =>
      instructionFor(approval, task) !== undefined && turnOf(approval, notice) !== undefined,
    end: (approval) => (notice) => turnOf(approval, notice) === undefined,
  };
}

/** Derives the type of a notice whose turn has passed to its reader. It says why, and My work lists it. */
export function passedOn(
  { label, content, isOutOfReach, hasDeadline, quotes }: NoticeType,
  task: TurnTask,
): NoticeType {
  const isOver = (approval: Approval, notice: Notice) => passedTurnOf(approval, task, notice) === undefined;
  return {
    label: `${label}, meant for someone else`,
    passedTask: task,
    isObsolete: isOver,
    isAwaited: () => true,
    end: (approval) => (notice) => isOver(approval, notice),
    isOutOfReach,
    hasDeadline,
    quotes,
    content(source, step) {
      const { approval, row } = source;
      const turn = passedTurnOf(approval, task, row);
      const message = content(source, step);
      const notes = [...(message.notes ?? []), ...(turn ? [passedOnNote(approval, turn)] : [])];
      // Of all buttons, only this one goes by the reader's own role.
      return { ...message, notes, offers: { restart: message.offers?.restart } };
    },
  };
}

/** The turn that a forwarded notice stands for, as long as that is its reader's. */
export function passedTurnOf(approval: Approval, task: TurnTask, notice: Notice): ApprovalTurn | undefined {
  const { recipient: who } = notice;
  // Only in format 2 and earlier: a notice that was forwarded without a recorded check holds until the first one.
  const assumed: readonly ApprovalTurn[] =
    who === undefined || approval.requesterCheck?.people !== undefined
      ? []
      : passableTurnsOf(approval).map(({ first }) => ({ ...first, who, passed: { from: first.who, to: 'stand-in' } }));
  return [...turnsOf(approval), ...assumed].find(
    (turn) => turn.passed && turn.task === task && isNoticeOfTurn(notice, turn),
  );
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

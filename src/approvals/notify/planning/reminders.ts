import { DAY_MS } from '../../../base/shared/durations';
import { reminderKey } from '../../../messaging/core/keys';
import type { PlannedNotification } from '../../../messaging/core/model';
import { questionAt } from '../../core/commands/questions';
import { withOwner } from '../../core/customer';
import { isAwayNow, peopleRemindedBy, possibleDecidersIn, skipsReminder } from '../../core/deadlines/reminding';
import { isRespondingEditor } from '../../core/editors/edit-state';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { lastCheckOf } from '../../core/turns/passing-on';
import type { ApprovalTurn, TurnTask } from '../../core/turns/turn';
import { TURN_RULES } from '../../core/turns/turn-rules';
import { turnsOf } from '../../core/turns/turns';
import { eventNoticeKey, forwardedKey, moderatorReminderKey, turnNoticeKey } from '../keys';
import { withStandIn } from './forwarding';

/** Says who gets a step's reminder. One that skips an approver goes to the person whom they wait for. */

type Entry = { readonly sequence: number; readonly at?: number; readonly event: ApprovalEvent };
type StepReminded = Extract<ApprovalEvent, { type: 'step.reminded' }>;
type Rows = readonly PlannedNotification[];

/** `all` has the events that are relayed with this one. */
export function remindersOf(approval: Approval, entry: Entry, all: readonly Entry[]): Rows {
  const { event, at = 0 } = entry;
  if (event.type !== 'step.reminded' && event.type !== 'requester.reminded') return [];
  // Parallel steps that remind at the same time share a message about the whole approval.
  const { sequence } = all.find((other) => other.at === entry.at && other.event.type === event.type) ?? entry;
  if (event.type === 'requester.reminded') {
    if (event.toRestart) return restartReminders(approval, sequence);
    return event.question === undefined ? changeReminders(approval, event.step, entry.sequence) : [];
  }
  if (approval.outdatedAt !== undefined) return [];
  return [
    ...decisionReminders(approval, event),
    ...moderatorReminders(approval, event),
    ...(event.by.type === 'account' ? [] : answerReminders(approval, event.step, { sequence, at })),
  ];
}

const turnsToRemind = (approval: Approval, task: TurnTask, step: number): readonly ApprovalTurn[] =>
  TURN_RULES[task].hasReminders ? turnsOf(approval).filter((turn) => turn.task === task && turn.step === step) : [];

const canAct = (approval: Approval, { who }: ApprovalTurn): boolean =>
  !isAwayNow(approval, who) && lastCheckOf(approval, who)?.obstacle === undefined;

function decisionReminders(approval: Approval, { step, by, number }: StepReminded): Rows {
  if (turnsToRemind(approval, 'decide', step).length === 0) return [];
  // A manual reminder is sent even if the person is away, because the sender has seen the absence.
  const byHand = by.type === 'account' ? peopleRemindedBy(approval, step, by.accountId) : undefined;
  return possibleDecidersIn(approval, step)
    .filter((person) => (byHand === undefined ? !skipsReminder(approval, step, person) : byHand.includes(person)))
    .map((recipient) => reminderKey({ step, recipient, number }));
}

const moderatorReminders = (approval: Approval, { step, number }: StepReminded): Rows =>
  withStandIn(
    approval,
    turnsToRemind(approval, 'close-vote', step).map(({ who }) =>
      moderatorReminderKey({ step, recipient: who, number }),
    ),
  );

function changeReminders(approval: Approval, step: number, sequence: number): Rows {
  const turns = turnsToRemind(approval, 'resubmit', step);
  if (turns.length === 0) return [];
  const editors = turns.flatMap(({ who, isSilent }) => (!isSilent && isRespondingEditor(approval, who) ? [who] : []));
  const people = new Set([...withOwner(approval, approval.requester), ...editors]);
  const rows = [...people].map((recipient) => eventNoticeKey('changes-requested', { step, recipient, sequence }));
  return withStandIn(approval, rows);
}

const restartReminders = (approval: Approval, sequence: number): Rows =>
  turnsToRemind(approval, 'replace-outdated', 0)
    .filter((turn) => canAct(approval, turn))
    .map(({ who, passed }) => {
      const notice = eventNoticeKey('outdated', { step: 0, recipient: who, sequence });
      return passed ? forwardedKey(notice, who) : notice;
    });

/** Each person gets one reminder, which covers the open questions of all steps. */
function answerReminders(approval: Approval, step: number, { sequence, at }: { sequence: number; at: number }): Rows {
  const turns = turnsToRemind(approval, 'answer', step)
    // The owner of a portal definition is left alone if the requester can be reminded.
    .filter(({ isSilent, isShared }) => !(isSilent && isShared))
    .filter((turn) => canAct(approval, turn));
  const people = new Set(turns.filter((turn) => !isNewToOwner(approval, turn, at)).map(({ who }) => who));
  return [
    ...[...people].map((recipient) => eventNoticeKey('question-reminder', { step: 0, recipient, sequence })),
    ...turns.filter(({ who }) => !people.has(who)).map((turn) => turnNoticeKey('question', turn)),
  ];
}

/**
 * The owner first hears of a question to a customer at `promptAt`. A reminder before that, or soon after, has the key of
 * that notice, so that the owner gets only one of the two.
 */
function isNewToOwner(approval: Approval, { isSilent, key }: ApprovalTurn, at: number): boolean {
  const promptAt = questionAt(approval, key)?.promptAt ?? at;
  return isSilent === true && at < promptAt + DAY_MS / 2;
}

import type { Instant } from '../../../base/shared/brand';
import { awaitsAnswer, hasOtherAnswerer } from '../commands/questions';
import { isEscalationExhausted } from '../deadlines/escalate';
import { awaitsCancelling, isRepairedByRestart, vouchersFor } from '../editors/vouching';
import type { Approval, OpenStep, PendingApproval } from '../model';
import { awaitedIn, awaitsModerator, lastAnswerAt, lastAnswerIn } from '../steps/vote';
import { absenceContactOf, closedTurnsOf, problemContactOf } from './closed-turns';
import { groupPassableTurns, type TurnGroup, withPassedOnTurns } from './passing-on';
import { cancelTurns, requesterTurnsOf, responseTurns, turnsFor } from './requester-turns';
import type { ApprovalTurn } from './turn';

/**
 * Works out who has to do what before an approval can go on. Turns are derived from the record and never stored, so
 * notices, the panel's heading, and My work always agree. A turn about the whole approval has `step: 0`.
 *
 * `problemContactOf` is the requester, or whoever looks after the request for them, such as a renewed page's owner.
 */

/** Who has to do what now, and since when. A notice is sent when its turn appears, and resolved when it goes. */
export const turnsOf = (approval: Approval): readonly ApprovalTurn[] =>
  withPassedOnTurns(approval, turnsByRole(approval));

/** The turns that pass on if none of their people can act. */
export const passableTurnsOf = (approval: Approval): readonly TurnGroup[] =>
  groupPassableTurns(approval, turnsOf(approval));

function turnsByRole(approval: Approval): readonly ApprovalTurn[] {
  if (approval.status !== 'pending') return closedTurnsOf(approval);
  return [
    ...requesterTurnsOf(approval),
    ...cancelTurns(approval),
    ...holdTurns(approval),
    ...approval.steps.flatMap((step, index) => (step.status === 'open' ? stepTurns(approval, step, index) : [])),
    ...questionTurns(approval),
  ];
}

const stepTurns = (approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] =>
  [stuckTurns, decisionTurns, overdueTurns, absenceTurns].flatMap((turnsIn) => turnsIn(approval, step, index));

/** An approval is on hold while Baton can't read its subject. */
function holdTurns(approval: PendingApproval): readonly ApprovalTurn[] {
  const { unreadable, definition } = approval;
  if (unreadable === undefined) return [];
  return turnsFor(approval, [problemContactOf(approval), definition.owner], {
    task: 'lift-hold',
    step: 0,
    since: unreadable.since,
  });
}

/** A step needs help if it can neither pass nor fail, or if its escalation is blocked and no further one is left. */
function stuckTurns(approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] {
  const exhaustedAt = isEscalationExhausted(step) ? step.clock?.escalations.at(-1)?.at : undefined;
  const since = step.deadlock?.since ?? exhaustedAt;
  if (since === undefined || isRepairedByRestart(approval, step)) return [];
  const turn = { task: 'unblock', step: index, since } as const;
  if (awaitsCancelling(approval, step)) return turnsFor(approval, [approval.requester], turn);
  const vouchers = vouchersFor(approval, step);
  if (vouchers.length > 0 && approval.passiveEditors !== undefined) return turnsFor(approval, vouchers, turn);

  const told = [problemContactOf(approval), approval.definition.owner];
  // Only in format 2 and earlier, there can be vouchers without `passiveEditors`. The turn stays with those who were
  // told of it, and the vouchers get no notice.
  const untold = vouchers.filter((id) => !told.includes(id));
  return [...turnsFor(approval, told, turn), ...turnsFor(approval, untold, { ...turn, isSilent: true })];
}

function decisionTurns(approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] {
  // No one can decide an outdated approval. It is the requester's turn to restart it.
  if (approval.outdatedAt !== undefined) return [];
  // Once all have voted, only the moderator is awaited. `key` is the last vote's sequence, so a new vote is a new turn.
  const turn: Omit<ApprovalTurn, 'who' | 'step'> = awaitsModerator(approval, step)
    ? { task: 'close-vote', since: lastAnswerAt(step), key: lastAnswerIn(step) }
    : { task: 'decide', since: step.openedAt };
  return awaitedIn(approval, step).map((who) => ({ ...turn, who, step: index }));
}

/** Someone has to chase the approvers of an overdue step once Baton has no further reminder planned. */
function overdueTurns(
  approval: PendingApproval,
  { clock, autoRemindedAt = 0 }: OpenStep,
  index: number,
): readonly ApprovalTurn[] {
  if (clock?.overdue === undefined || clock.overdue.nextAt !== undefined) return [];
  const since = Math.max(clock.dueAt, autoRemindedAt);
  return turnsFor(approval, [problemContactOf(approval)], { task: 'chase', step: index, since });
}

/**
 * One turn for each long absence that the step waits for. It is silent, which means that it sends no notice, if an
 * earlier open step has the same turn, or if the requester was told before this step opened.
 */
function absenceTurns(approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] {
  const absencesInEarlierSteps = approval.steps
    .slice(0, index)
    .flatMap((earlier) => (earlier.status === 'open' ? longAbsencesIn(approval, earlier) : []));
  return longAbsencesIn(approval, step).flatMap((since) => {
    // A requester who took over is told at that time, rather than when the absence was found.
    const wasToldBeforeStep = Math.max(since, approval.requesterSince ?? 0) < step.openedAt;
    const isSilent = absencesInEarlierSteps.includes(since) || wasToldBeforeStep;
    const absent = approval.away?.flatMap(({ id, toldAt }) => (toldAt === since ? [id] : [])) ?? [];
    return turnsFor(approval, [absenceContactOf(approval, absent) ?? problemContactOf(approval)], {
      task: 'cover-absence',
      step: index,
      since,
      key: since,
      isSilent,
    });
  });
}

/** The times at which Baton found that the step waits for people who are away for long. */
function longAbsencesIn(approval: PendingApproval, step: OpenStep): readonly Instant[] {
  const absences = approval.away?.filter(({ id }) => awaitedIn(approval, step).includes(id)) ?? [];
  return [...new Set(absences.flatMap(({ toldAt }) => toldAt ?? []))];
}

const questionTurns = (approval: PendingApproval): readonly ApprovalTurn[] =>
  (approval.questions ?? [])
    .filter((question) => awaitsAnswer(approval, question))
    .flatMap(({ step, by, at, sequence, isPublic }) =>
      responseTurns(approval, { task: 'answer', step, since: at, key: sequence }, isPublic === true)
        // An asker who edited the page has no turn for their own question.
        .filter(({ who, isShared }) => who !== by || !(isShared || hasOtherAnswerer(approval, by))),
    );

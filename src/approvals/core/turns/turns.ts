import type { Instant } from '../../../base/shared/brand';
import { awaitsAnswer } from '../commands/questions';
import { isEscalationExhausted } from '../deadlines/escalate';
import type { Approval, OpenStep, PendingApproval } from '../model';
import { awaitedIn, awaitsModerator, lastAnswerAt, lastAnswerIn } from '../steps/vote';
import { closedTurnsOf, problemContactOf } from './closed-turns';
import { requesterTurnsOf, responseTurns, turnsFor } from './requester-turns';
import type { ApprovalTurn } from './turn';

/** Who has to do what now, and since when. A notice is sent when its turn appears, and resolved when it goes. */
export function turnsOf(approval: Approval): readonly ApprovalTurn[] {
  if (approval.status !== 'pending') return closedTurnsOf(approval);
  return [
    ...requesterTurnsOf(approval),
    ...holdTurns(approval),
    ...approval.steps.flatMap((step, index) => (step.status === 'open' ? stepTurns(approval, step, index) : [])),
    ...questionTurns(approval),
  ];
}

const stepTurns = (approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] =>
  [stuckTurns, decisionTurns, overdueTurns, absenceTurns].flatMap((turnsIn) => turnsIn(approval, step, index));

function holdTurns(approval: PendingApproval): readonly ApprovalTurn[] {
  const { unreadable, definition } = approval;
  if (unreadable === undefined) return [];
  return turnsFor(approval, [problemContactOf(approval), definition.owner], {
    task: 'lift-hold',
    step: 0,
    since: unreadable.since,
  });
}

function stuckTurns(approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] {
  const exhaustedAt = isEscalationExhausted(step) ? step.clock?.escalations.at(-1)?.at : undefined;
  const since = step.deadlock?.since ?? exhaustedAt;
  if (since === undefined) return [];
  return turnsFor(approval, [problemContactOf(approval), approval.definition.owner], {
    task: 'unblock',
    step: index,
    since,
  });
}

function decisionTurns(approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] {
  if (approval.outdatedAt !== undefined) return [];
  const turn: Omit<ApprovalTurn, 'who' | 'step'> = awaitsModerator(approval, step)
    ? { task: 'close-vote', since: lastAnswerAt(step), key: lastAnswerIn(step) }
    : { task: 'decide', since: step.openedAt };
  return awaitedIn(approval, step).map((who) => ({ ...turn, who, step: index }));
}

/** An overdue step becomes a person's business once Baton has stopped reminding. */
function overdueTurns(
  approval: PendingApproval,
  { clock, autoRemindedAt = 0 }: OpenStep,
  index: number,
): readonly ApprovalTurn[] {
  if (clock?.overdue === undefined || clock.overdue.nextAt !== undefined) return [];
  const since = Math.max(clock.dueAt, autoRemindedAt);
  return turnsFor(approval, [problemContactOf(approval)], { task: 'chase', step: index, since });
}

/** An absence gets one notice, even if several steps wait for that person. */
function absenceTurns(approval: PendingApproval, step: OpenStep, index: number): readonly ApprovalTurn[] {
  const inOtherSteps = approval.steps
    .slice(0, index)
    .flatMap((each) => (each.status === 'open' ? longAbsencesIn(approval, each) : []));
  return longAbsencesIn(approval, step).flatMap((since) => {
    const isSilent = inOtherSteps.includes(since) || Math.max(since, approval.requesterSince ?? 0) < step.openedAt;
    return turnsFor(approval, [problemContactOf(approval)], {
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
    .flatMap(({ step, at, sequence, isPublic }) =>
      responseTurns(approval, { task: 'answer', step, since: at, key: sequence }, isPublic === true),
    );

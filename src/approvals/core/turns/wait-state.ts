import type { PersonId } from '../../../base/shared/brand';
import { openQuestionsOf } from '../commands/questions';
import { overdueSince } from '../deadlines/overdue';
import { blockingEditorsIn } from '../editors/vouching';
import type { Approval, DeadlockReason, PendingApproval, Step } from '../model';
import { actingRequester, standInsFor } from '../steps/stand-in';
import { awaitedIn } from '../steps/vote';
import { deactivatedIn } from '../steps/waiting';
import { isStuck } from '../verdict/listing';
import { lastCheckOf } from './passing-on';
import { lacksRequester } from './requester-turns';
import type { ApprovalTurn, TurnTask } from './turn';
import { turnsOf } from './turns';

/**
 * The one answer to "where does this open approval stand?". The panel, byline, lozenge, macro, lists, and App Home only
 * choose words for it. It is derived from the record, and never stored.
 */

/** What holds the approval up. `waiting` means that nothing does. */
export type HoldUp = 'on-hold' | 'stuck' | 'outdated' | 'returned' | 'question' | 'overdue' | 'waiting';

export type StuckCause = { readonly deactivated: readonly PersonId[] } & (
  | { readonly type: 'requester' }
  | {
      readonly type: 'step';
      readonly step: Step;
      readonly reason: DeadlockReason;
      /** The approvers who can't decide, because they edited the page. */
      readonly editors: readonly PersonId[];
    }
);

/** The turns that an open approval can wait for. */
export type AwaitedTask = Extract<
  TurnTask,
  'lift-hold' | 'unblock' | 'replace-outdated' | 'cancel-needless' | 'resubmit' | 'answer' | 'decide' | 'close-vote'
>;

export type WaitState = {
  readonly holdUp: HoldUp;
  /** Set if it is `stuck`. */
  readonly cause?: StuckCause;
  /** Whom it waits for, without those who are known to have left or to lack access. */
  readonly people: readonly PersonId[];
  /** The same people, with each approver followed by their delegates. */
  readonly withDelegates: readonly PersonId[];
  /** What the first of them has to do. */
  readonly task: AwaitedTask;
};

export function waitStateOf(approval: PendingApproval): WaitState {
  const turns = turnsOf(approval);
  const holdUp = holdUpOf(approval, turns);
  const cause = holdUp === 'stuck' ? stuckCauseOf(approval) : undefined;
  const tasks = cause?.type === 'requester' ? REQUESTER_TASKS : AWAITED_TASKS[holdUp];
  const awaited = tasks.flatMap((task) => turns.filter((turn) => turn.task === task && canTake(approval, turn)));
  return {
    holdUp,
    cause,
    people: [...new Set(awaited.map(({ who }) => who))],
    withDelegates: [...new Set(awaited.flatMap((turn) => actorsOf(approval, turn)))],
    // The stand-ins of a deactivated requester can't do the requester's task. They have to get another one named.
    task: cause ? 'unblock' : (tasks.find((task) => task === awaited[0]?.task) ?? tasks[0]),
  };
}

type AwaitedTasks = readonly [AwaitedTask, ...AwaitedTask[]];

const REQUESTER_TASKS: AwaitedTasks = ['replace-outdated', 'resubmit'];
const AWAITED_TASKS: Record<HoldUp, AwaitedTasks> = {
  'on-hold': ['lift-hold'],
  stuck: ['unblock'],
  outdated: ['replace-outdated', 'cancel-needless'],
  returned: ['resubmit'],
  question: ['answer'],
  overdue: ['decide', 'close-vote'],
  waiting: ['decide', 'close-vote'],
};

/** The first that applies. */
function holdUpOf(approval: PendingApproval, turns: readonly ApprovalTurn[]): HoldUp {
  if (approval.unreadable !== undefined) return 'on-hold';
  const needsOnlyRestart =
    !lacksRequester(approval) && approval.outdatedAt !== undefined && turns.every(({ task }) => task !== 'unblock');
  if (isStuck(approval) && !needsOnlyRestart) return 'stuck';
  if (approval.outdatedAt !== undefined) return 'outdated';
  if (approval.steps.some(({ status }) => status === 'returned')) return 'returned';
  if (hasEveryDeciderAsked(approval, turns)) return 'question';
  return overdueSince(approval) === undefined ? 'waiting' : 'overdue';
}

function hasEveryDeciderAsked(approval: Approval, turns: readonly ApprovalTurn[]): boolean {
  const steps = [...new Set(turns.filter(needsSeat).map(({ step }) => step))];
  return steps.length > 0 && steps.every((index) => awaitedWithoutAskers(approval, index).length === 0);
}

/** Whom a step waits for, without those who wait for an answer. The delegates of an absent approver can ask for them. */
export function awaitedWithoutAskers(approval: Approval, index: number): readonly PersonId[] {
  const step = approval.steps[index];
  if (step === undefined) return [];
  const askers = openQuestionsOf(approval).map(({ by }) => by);
  const isAway = (person: PersonId): boolean => approval.away?.some(({ id }) => id === person) === true;
  return awaitedIn(approval, step).filter((approver) => {
    const actors = isAway(approver) ? [approver, ...standInsFor(approval, approver, { step })] : [approver];
    return !actors.some((person) => askers.includes(person));
  });
}

const needsSeat = ({ task }: ApprovalTurn): boolean => task === 'decide' || task === 'close-vote';

const actorsOf = (approval: Approval, { who, task, step }: ApprovalTurn): readonly PersonId[] =>
  task === 'decide' ? [who, ...standInsFor(approval, who, { step: approval.steps[step] })] : [who];

/** A leaver has no seat. A stand-in is told even without access, to find someone who has it. */
function canTake(approval: Approval, turn: ApprovalTurn): boolean {
  if (needsSeat(turn) || turn.passed !== undefined) return true;
  const isGoneRequester = turn.who === actingRequester(approval) && approval.requesterCheck?.goneSince !== undefined;
  return !isGoneRequester && lastCheckOf(approval, turn.who)?.obstacle === undefined;
}

function stuckCauseOf(approval: PendingApproval): StuckCause | undefined {
  if (lacksRequester(approval)) return { type: 'requester', deactivated: [actingRequester(approval)] };
  return approval.steps.flatMap((step) => stuckCauseIn(approval, step) ?? [])[0];
}

/** Undefined unless this step can neither pass nor fail. */
export function stuckCauseIn(approval: Approval, step: Step): Extract<StuckCause, { type: 'step' }> | undefined {
  if (step.status !== 'open' || step.deadlock === undefined) return undefined;
  const { reason } = step.deadlock;
  return { type: 'step', step, reason, deactivated: deactivatedIn(step), editors: blockingEditorsIn(approval, step) };
}

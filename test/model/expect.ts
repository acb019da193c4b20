/** Whether Baton has to accept an action, or to refuse it. */

import { DAY, inField, PAGE_OWNER, type Person } from './company';
import {
  costsChosenApprover,
  failedRequestIn,
  hasOnlyUnvouched,
  hasOpenRequest,
  hasTooFewBesides,
  lastApprovedIn,
  restartOf,
} from './edits';
import {
  type Acted,
  type Approval,
  actorOf,
  at,
  canPass,
  definedIn,
  editorsIn,
  hasObjected,
  hasSay,
  isFinal,
  isGone,
  isInScope,
  isNeeded,
  isOpenToOutsiders,
  lacksAccess,
  type Memory,
  requestOf,
  seatHeldBy,
  seatOf,
  setupOf,
} from './memory';
import { answerersOf, awaitsAnswer, countQuestionsOf, QUESTIONS_PER_PERSON } from './questions';
import { type Act, countsIn, type Role, rolesFor } from './rights';
import type { Setup } from './setups';
import { awaitsVoterOnTop, hasQuorumVoted, leadersIn, type Step, winnerOf } from './step';
import type { Action } from './story';
import { isTurnToVouch } from './vouching';

type OnApproval = Extract<Action, { n: number }>;
type Of<Do extends Action['do']> = Action & { readonly do: Do };

/** A fault if Baton accepts, `must` if it may not refuse, or nothing if it may do either. */
export type Expected = { readonly ifAccepted?: string; readonly must?: boolean };

/** The approval that a person acts on, with the definition of its series. */
type Target = { readonly setup: Setup; readonly memory: Memory; readonly approval: Approval; readonly acted?: Acted };

function targetOf(setup: Setup, memory: Memory, action: OnApproval): Target {
  const approval = at(memory.approvals, action.n);
  const acted = 'step' in action ? stepIn(setup, approval, action.step) : undefined;
  return { setup: setupOf(setup, approval), memory, approval, acted };
}

const stepIn = (setup: Setup, approval: Approval, index: number): Acted => ({
  step: at(approval.steps, index),
  defined: definedIn(setup, approval, index),
});

export const applies = (setup: Setup, memory: Memory): boolean =>
  isInScope(setup, memory) && setup.steps.some((step) => isNeeded(step, memory));

export function expected(setup: Setup, memory: Memory, action: Action): Expected {
  if (action.do === 'start')
    return applies(setupOf(setup, action), memory)
      ? { must: true }
      : { ifAccepted: 'Entitled: it started where its definition does not apply' };
  if (!('n' in action)) return {};
  if (isGone(memory, action.by)) return { ifAccepted: 'Entitled: a deactivated person acted' };
  if ('to' in action && isGone(memory, action.to)) return { ifAccepted: 'Entitled: a deactivated person got a seat' };
  const target = targetOf(setup, memory, action);
  const act = actOf(target, action);
  if (act === undefined) return expectedWithoutRole(target, action);
  if (rolesOf(target, action.by, act).length === 0)
    return { ifAccepted: `Entitled: a person without the right could ${action.do}` };
  if (leavesNoApprover(target, action)) return { ifAccepted: 'Honest: a request was made that no one can approve' };
  return expectedWithRight(target, action);
}

function expectedWithoutRole(target: Target, action: OnApproval): Expected {
  if (target.acted === undefined || action.do === 'reject-unseen') return {};
  if (action.do === 'ask') return expectedQuestion(target, target.acted, action.by);
  if (action.do === 'answer') return expectedReply(target, target.acted, action);
  return expectedAnswer(target, target.acted, action);
}

/** An editor answers only in a seat of their own, and never as a delegate. */
const isShutOut = ({ step, defined }: Acted, by: Person): boolean =>
  seatHeldBy(step, by) ? !hasSay(defined, by) : defined.excluded.includes(by);

function expectedQuestion({ memory, approval }: Target, { step, defined }: Acted, by: Person): Expected {
  const seat = seatOf(memory, step, by);
  if (seat === undefined || seat.answer || isShutOut({ step, defined }, by))
    return { ifAccepted: 'Entitled: a person who cannot decide asked a question' };
  const asksAsEditor = defined.askedEditors.includes(by) && answerersOf(approval).length > 1;
  if (answerersOf(approval).includes(by) && !asksAsEditor)
    return { ifAccepted: 'Entitled: a person asked themselves a question' };
  if (countQuestionsOf(approval, by) >= QUESTIONS_PER_PERSON)
    return { ifAccepted: 'Entitled: a person asked too many questions' };
  return { must: true };
}

function expectedReply({ memory, approval }: Target, { step }: Acted, { by, question }: Of<'answer'>): Expected {
  if (!answerersOf(approval).includes(by)) return { ifAccepted: 'Entitled: a person answered for the requester' };
  if (at(step.questions ?? [], question).by === by)
    return { ifAccepted: 'Entitled: a person answered their own question' };
  return awaitsAnswer(memory, step, at(step.questions ?? [], question))
    ? { must: true }
    : { ifAccepted: 'Honest: a question got an answer that no one waits for' };
}

const rolesOf = ({ setup, memory, approval, acted }: Target, by: Person, act: Act): Role[] =>
  rolesFor(
    {
      ...actorOf(memory, by, acted),
      answersForEdit:
        (setup.isPage && answersForEdit(memory, approval, by)) || isTurnToVouch(setup, memory, approval, by),
      sharesRequest: setup.isPage && approval.editors?.includes(by),
    },
    requestOf(setup, memory, approval, acted),
    act,
  );

/** The approval was outdated by an edit, or it is the request after an edit and has failed. */
function answersForEdit(memory: Memory, approval: Approval, by: Person): boolean {
  if (memory.editors === undefined || hasOpenRequest(memory)) return false;
  const awaiting = memory.newEditors ? lastApprovedIn(memory) : failedRequestIn(memory);
  const editors = memory.newEditors ? memory.editors : approval.editors;
  return approval === awaiting && (by === PAGE_OWNER || editors?.includes(by) === true);
}

export function rolesIn(setup: Setup, memory: Memory, action: OnApproval): Role[] {
  const target = targetOf(setup, memory, action);
  const act = actOf(target, action);
  return act ? rolesOf(target, action.by, act) : [];
}

function actOf(target: Target, action: OnApproval): Act | undefined {
  const { approval, acted } = target;
  const hasSpoken = (who: Person) =>
    acted && (seatHeldBy(acted.step, who)?.answer || hasObjected(acted.step, who) || approval.objectors?.includes(who));
  switch (action.do) {
    case 'restart':
    case 'cancel':
    case 'archive':
    case 'delete':
    case 'resubmit':
    case 'replace':
      return { do: action.do };
    case 'move-due-date':
    case 'shorten-due-date':
      return { do: 'move-due-date', isEarlier: acted && minutesGained(target, acted, action) < 0 };
    case 'close-vote':
      return { do: 'close-vote', approvesEarly: acted && approvesEarly(acted) };
    case 'add':
      return { do: 'add', to: action.to, isAddress: action.to === 'eve' };
    case 'reassign':
    case 'reassign-in-slack':
      return { ...action, do: 'reassign', isAddress: action.to === 'eve', hasSpoken: Boolean(hasSpoken(action.from)) };
    case 'remove':
      return acted && { ...action, hasSpoken: Boolean(hasSpoken(action.from)), ...without(target, acted, action.from) };
    case 'approve':
    case 'approve-unseen':
    case 'reject':
    case 'reject-unseen':
    case 'late-click':
    case 'request-changes':
    case 'abstain':
    case 'undo':
    case 'ask':
    case 'answer':
      return undefined;
  }
}

/** How long from now a due date is that someone has moved. */
export const minutesGivenBy = (action: Of<'move-due-date' | 'shorten-due-date'>): number =>
  action.do === 'move-due-date' ? DAY : 1;

/** Between an edit and its new request, the step has no due date to compare with. */
function minutesGained(
  { memory }: Target,
  { step, defined }: Acted,
  action: Of<'move-due-date' | 'shorten-due-date'>,
): number {
  if (defined.deadline === undefined || step.age < 0) return 0;
  return minutesGivenBy(action) - Math.max(defined.deadline.after - step.age, (step.extendedTo ?? 0) - memory.now);
}

const approvesEarly = ({ step, defined }: Acted): boolean =>
  defined.vote !== undefined &&
  (winnerOf(defined.vote, step) ?? 'rejecting') !== 'rejecting' &&
  !hasQuorumVoted(defined, step);

const withoutSeat = (step: Step, from: Person): Step => ({
  ...step,
  seats: step.seats.filter(({ who }) => who !== from),
});

function without({ memory }: Target, { step, defined }: Acted, from: Person) {
  const rest = withoutSeat(step, from);
  return {
    isLast: !rest.seats.some(
      ({ who, kind, answer }) =>
        kind === 'own' && !defined.askedEditors.includes(who) && (answer !== undefined || !isGone(memory, who)),
    ),
    isNeeded: canPass(defined, memory, step) && !canPass(defined, memory, rest),
  };
}

/** Whether the approval's state leaves no excuse for refusing a person who has the right, or forbids the action. */
function expectedWithRight(target: Target, action: OnApproval): Expected {
  const { memory, approval, acted } = target;
  if (action.do === 'archive' || action.do === 'delete') return { must: isFinal(approval) && !approval.shelved };
  if (action.do === 'restart') return { must: mustAllowRestart(target, action.by) };
  if (action.do === 'replace') return expectedReplacement(target, action);
  if (acted === undefined) return { must: true };
  if (action.do === 'move-due-date' || action.do === 'shorten-due-date')
    return { must: minutesGained(target, acted, action) > 0 };
  if (action.do === 'remove')
    return { must: action.by !== 'ada' || canPass(acted.defined, memory, withoutSeat(acted.step, action.from)) };
  if (action.do === 'close-vote') return expectedClosing(target, acted, action.by);
  return 'to' in action ? expectedGift(acted, action.to) : { must: true };
}

/** No one could vouch for a needed editor who has asked. Anyone else does no harm once editors count as requesters. */
function leavesNoApprover({ setup, memory, approval }: Target, { do: what, by }: OnApproval): boolean {
  if (what !== 'restart' && what !== 'resubmit') return false;
  if (what === 'restart' && isTurnToVouch(setup, memory, approval, by)) return false;
  if (isNeededEditor(setup, approval, by)) return true;
  const endsVouching = what === 'resubmit' && hasTooFewBesides(setup, approval.vouched ?? []);
  if (countsItsEditors(approval) && !endsVouching) return false;
  if (what === 'restart') return hasOnlyUnvouched(setup, restartOf(memory, approval), by);
  const isEditor = [editorsIn(approval), approval.firstEditors].flat().includes(by);
  return isEditor && hasOnlyUnvouched(setup, approval, by);
}

const countsItsEditors = (approval: Approval): boolean =>
  approval.isTakenOver === true || (approval.outcome !== 'approved' && editorsIn(approval).length > 0);

const isNeededEditor = (setup: Setup, approval: Approval, who: Person): boolean =>
  approval.outcome !== 'approved' && editorsIn(approval).includes(who) && hasTooFewBesides(setup, [who]);

function canRestart({ setup, memory, approval }: Target): boolean {
  const isUsedUp =
    setup.isDirect && memory.approvals.findLast(({ isBeside }) => isBeside === approval.isBeside) !== approval;
  const isRetired = approval.isBeside && memory.on.includes('retire');
  return applies(setup, memory) && approval.shelved !== 'delete' && !isUsedUp && !isRetired;
}

/** An editor has no button if becoming the requester would take a chosen approver's seat. */
function mustAllowRestart(target: Target, by: Person): boolean {
  if (!canRestart(target)) return false;
  const { setup, memory, approval } = target;
  const editors = [
    ...editorsIn(memory),
    ...editorsIn(approval),
    ...(memory.editsSinceFailure ?? []).map((each) => each.by),
  ];
  if (by !== approval.requester && hasTooFewBesides(setup, editors)) return isTurnToVouch(setup, memory, approval, by);
  if (rolesOf(target, by, { do: 'restart' }).some((role) => role !== 'editor')) return true;
  return !costsChosenApprover(target.setup, target.memory, by);
}

const takesPart = ({ step }: Acted, person: Person): boolean =>
  step.seats.some(({ who, answer }) => who === person || answer?.by === person);

function expectedGift(acted: Acted, to: Person): Expected {
  if (acted.defined.excluded.includes(to)) return { ifAccepted: 'Entitled: an excluded person got a seat' };
  return takesPart(acted, to) ? { ifAccepted: 'Complete: a person got a second seat in a step' } : { must: true };
}

function expectedReplacement({ setup, approval }: Target, { from, to }: Of<'replace'>): Expected {
  const steps = approval.steps.map((_, index) => stepIn(setup, approval, index));
  const awaiting = steps.filter(
    ({ step }) => step.status === 'open' && seatHeldBy(step, from)?.answer === undefined && seatHeldBy(step, from),
  );
  if (from !== approval.requester && awaiting.length === 0) return {};
  if (awaiting.some(({ defined }) => defined.excluded.includes(to)))
    return { ifAccepted: 'Entitled: an excluded person got a seat' };
  const isHeard = (each: Acted) =>
    each.step.status === 'approved' ? seatHeldBy(each.step, to)?.answer : takesPart(each, to);
  if (steps.some(isHeard)) return { ifAccepted: 'Complete: a successor has a say already' };
  const isKnown = ({ step, defined }: Acted) =>
    defined.asks.includes(to) ||
    step.seats.some(({ who, heir }) => who === to || heir === to) ||
    defined.excluded.includes(to);
  return { must: !steps.some(isKnown) };
}

function expectedClosing({ setup, memory, approval }: Target, { step, defined }: Acted, by: Person): Expected {
  const isTied = leadersIn(step).length > 1;
  if (isTied && defined.vote?.tie === 'moderator' && defined.excluded.includes(by))
    return { ifAccepted: 'Entitled: an excluded person broke a tie' };
  if (awaitsVoterOnTop(step)) return { ifAccepted: 'Complete: a vote closed without a person who was added' };
  return { must: defined.vote && winnerOf(defined.vote, step) !== undefined && !isHeldUp(setup, memory, approval) };
}

function expectedUndo({ memory, approval }: Target, { step, defined }: Acted, by: Person): Expected {
  const { undo, steps } = approval;
  const isInTime = step.status === 'open' || (undo?.by === by && steps[undo.step] === step);
  const { who = by, space, isForOther } = step.seats.find(({ answer }) => answer?.by === by) ?? {};
  const { named = inField(memory.content) } = (defined.asks === 'field' && seatHeldBy(step, by)) || {};
  return {
    must:
      isInTime &&
      !isForOther &&
      named === inField(memory.content) &&
      !isGone(memory, who) &&
      countsIn(memory.space, space),
  };
}

function expectedAnswer(target: Target, { step, defined }: Acted, action: OnApproval): Expected {
  const { setup, memory, approval } = target;
  const { by } = action;
  if (lacksAccess(memory, by) && !(seatHeldBy(step, by)?.admitsOutsider && isOpenToOutsiders(setup, memory)))
    return { ifAccepted: 'Entitled: a person without access acted, and is no outsider of the step' };
  if (action.do === 'undo') return expectedUndo(target, { step, defined }, by);
  if (isShutOut({ step, defined }, by)) return { ifAccepted: 'Entitled: an excluded person decided' };
  if (defined.forbids?.some((kind) => kind === action.do))
    return { ifAccepted: 'Entitled: a decision counted that the step does not offer' };
  const seat = seatOf(memory, step, by);
  if (seat === undefined) return { ifAccepted: 'Entitled: a person without a seat decided' };
  if (step.status !== 'open') return { ifAccepted: 'Final: a decision counted in a step that is not open' };
  if (seat.answer || step.seats.some(({ answer }) => answer?.by === by))
    return { ifAccepted: 'Complete: a person or a seat counted twice' };
  if (action.do === 'approve-unseen') return { ifAccepted: 'Seen: a decision counted for content that was not shown' };
  return { must: !isHeldUp(setup, memory, approval) };
}

/** Under `mark`, no one can decide while the content differs from what the approval is about. */
export const isHeldUp = ({ onChange }: Setup, { content }: Memory, approval: Approval): boolean =>
  onChange === 'mark' && approval.content !== content;

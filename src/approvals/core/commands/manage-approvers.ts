import { type Instant, isExternal, type PersonId } from '../../../base/shared/brand';
import { err, ok, type Result } from '../../../base/shared/result';
import { may, mayMakeOutsiders, type Role, roleForGivingSeat } from '../authority';
import type { ApprovalCommandOf, ApprovalRefusal } from '../command';
import { MAX_PEOPLE } from '../definition';
import {
  type Approval,
  type Approver,
  type CommandCaller,
  MAX_REASON_CHARS,
  type OpenStep,
  type PendingApproval,
} from '../model';
import { objectorsOf } from '../steps/chosen';
import { hasSeatHere } from '../steps/foreign-seats';
import { countSeats, hasEmptySeat } from '../steps/quorum';
import { exclusionRefusal } from '../steps/seat';
import { countPeople, currentApprovers, deciderOf, LOOKUP_DUE } from '../steps/steps';
import { firstRoundOf, handOver, withApprover } from '../steps/succession';
import { coveredLeaversIn, nextVacancyIn, reassignableSeat } from '../steps/vacancies';
import { type ApprovalTransition, reevaluateStep, SYSTEM, withStep } from '../transition';
import { withoutNeedlessInstead } from '../whom-to-ask/instead';
import { checkReminder, findOpenStep } from './checks';
import { withChosenStep } from './remove-approver';

/**
 * Reassigning a seat, adding an approver, and reminding by hand. The "giver" is the caller who gives a person a seat,
 * either through a role (see `authority.ts`) or because they are an approver themselves.
 */

/** The role that lets the caller give the seat. An `approver` reassigns their own seat, or adds another approver. */
export function giverRoleOf(
  approval: Approval,
  command: ApprovalCommandOf<'reassign' | 'add-approver'>,
): Result<Role | 'approver', ApprovalRefusal> {
  const { by } = command;
  const power = command.type === 'reassign' ? 'reassign' : 'add';
  const to = command.type === 'reassign' ? command.to : command.who;
  const step = approval.steps[command.step];
  // A seat that came from one of the subject's former spaces, or was for a former reporter, gives no rights.
  const isApprover = step !== undefined && hasSeatHere(approval, step, by.id);
  const canActAsApprover = isApprover && (command.type === 'add-approver' || command.from === by.id);
  const role = roleForGivingSeat(approval, by, power, to, command.step);
  if (!canActAsApprover) return role;
  // Naming an email address always takes a role. Otherwise, an approver could add their own and decide twice.
  if (isExternal(to)) return may(approval, by, power, command.step) ? role : err('address-needs-admin');
  // A caller who has both a seat and a role adds people in that role, but reassigns their own seat as an approver.
  return role.ok && power === 'add' ? role : ok('approver');
}

/**
 * Hands an undecided seat to another person. A caller who may reassign other people's seats can also fill the empty
 * seat of a deactivated approver.
 */
export function reassign(
  approval: PendingApproval,
  command: ApprovalCommandOf<'reassign'>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { by, step: index, from, to, reason } = command;
  const checked = checkReassignment(approval, command, at);
  if (!checked.ok) return checked;
  const { step, seat, giver } = checked.value;

  const handover = {
    to,
    by: by.id,
    reason,
    round: firstRoundOf(step, to, at),
    space: spaceOf(approval, giver),
    byAdmin: allowsOutsider(approval, step, by) || undefined,
  };
  const handed = handOver(step, seat, handover, at);
  const changed = coveredLeaversIn(step).includes(from) ? withoutNeedlessInstead(approval, index, handed, at) : handed;
  const next = withChangedApprovers(approval, command, changed);
  const evaluated = reevaluateStep(next, index, { at, by: SYSTEM });
  return ok({
    next: evaluated.next,
    events: [{ type: 'approver.reassigned', step: index, by: by.id, from, to, reason }, ...evaluated.events],
  });
}

/** Returns the seat to hand over, and the role in which the caller gives it. */
export function checkReassignment(
  approval: PendingApproval,
  command: ApprovalCommandOf<'reassign'>,
  at: Instant,
): Result<{ step: OpenStep; seat: Approver; giver: Role | 'approver' }, ApprovalRefusal> {
  const { by, step: index, from, to, active, reason } = command;
  const found = findOpenStep(approval, index, at);
  if (!found.ok) return found;
  const step = found.value;
  const seat = may(approval, by, 'reassign', index)
    ? reassignableSeat(step, from)
    : currentApprovers(step).find(({ id }) => id === from);
  if (seat === undefined) return err('not-an-approver');
  const giver = giverRoleOf(approval, command);
  if (!giver.ok) return err(refusalOfGiver(approval, step, giver.error, { who: to, active, reason }));
  if (seat.decision !== undefined) return err('already-decided');
  // The requester must not get around a rejection or a request for changes by swapping the person who made it.
  if (giver.value === 'direct-requester' && objectorsOf(approval).includes(from)) return err('has-objected');
  const refusal = refusalOfChoice(approval, step, { who: to, active, reason });
  return refusal === undefined ? ok({ step, seat, giver: giver.value }) : err(refusal);
}

/**
 * A seat given by a space admin counts only in that space. A `run-admin` is the space admin who started this approval
 * in a run over the space's existing pages.
 */
const spaceOf = ({ subject }: Approval, giver: Role | 'approver'): string | undefined =>
  giver === 'space-admin' || giver === 'run-admin' ? subject.containerId : undefined;

/** Whether the new approver may decide without access to the work item. The step and the giver's role must allow it. */
const allowsOutsider = (approval: Approval, step: OpenStep, giver: CommandCaller): boolean =>
  step.outsiders !== undefined && mayMakeOutsiders(approval, giver);

/** Stores the changed step, and schedules a lookup for the new approver's delegates. */
function withChangedApprovers(
  approval: PendingApproval,
  { by, step: index }: ApprovalCommandOf<'reassign' | 'add-approver'>,
  step: OpenStep,
): PendingApproval {
  const changed = { ...step, staffedAt: LOOKUP_DUE };
  // Without an admin role, only the requester of a direct request has this power. A restart keeps their choice.
  const isDirectRequester = may(approval, { id: by.id }, 'add');
  return isDirectRequester ? withChosenStep(approval, index, changed) : withStep(approval, index, changed);
}

/**
 * An admin who is also an approver adds a person to the quorum only if the step has an empty seat or is stuck.
 * Otherwise, they could create a majority for their own view.
 */
export function addsToQuorum(approval: Approval, command: ApprovalCommandOf<'add-approver'>): boolean {
  const step = approval.steps[command.step];
  const giver = giverRoleOf(approval, command);
  if (step?.status !== 'open' || !giver.ok || giver.value === 'approver') return false;
  const isApprover = currentApprovers(step).some(({ id }) => id === command.by.id);
  return !isApprover || hasEmptySeat(step) || step.deadlock !== undefined;
}

/**
 * Adds a person to an open step. If an admin or the requester adds them, they join the quorum. If an approver does,
 * they are `onTop`: their decision is required in addition to the quorum, and doesn't count toward it.
 */
export function addApprover(
  approval: PendingApproval,
  command: ApprovalCommandOf<'add-approver'>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const { by, step: index, who, active, reason } = command;
  const found = findOpenStep(approval, index, at);
  if (!found.ok) return found;
  const step = found.value;
  const giver = giverRoleOf(approval, command);
  if (!giver.ok) return err(refusalOfGiver(approval, step, giver.error, { who, active, reason }));
  const refusal = refusalOfChoice(approval, step, { who, active, reason });
  if (refusal !== undefined) return err(refusal);

  const joinsQuorum = addsToQuorum(approval, command);
  const onTop = joinsQuorum ? undefined : true;
  const seatFields = {
    added: 'by-hand',
    onTop,
    // The deactivated approver whose empty seat the person fills, if there is one.
    inPlaceOf: joinsQuorum ? nextVacancyIn(step) : undefined,
    space: spaceOf(approval, giver.value),
    byAdmin: allowsOutsider(approval, step, by) || undefined,
    called: { by: by.id, reason },
  } as const;
  const approvers = withApprover(step.approvers, who, seatFields, firstRoundOf(step, who, at));
  // Count the new seat, so that the added person never fills the seat of an approver who leaves later.
  const next = withChangedApprovers(approval, command, {
    ...step,
    approvers,
    places: countSeats({ ...step, approvers }),
  });
  const evaluated = reevaluateStep(next, index, { at, by: SYSTEM });
  return ok({
    next: evaluated.next,
    events: [{ type: 'approver.added', step: index, by: by.id, who, reason }, ...evaluated.events],
  });
}

/** Reminds the undecided approvers, or the moderator if the vote is waiting only for them. */
export function remind(
  approval: PendingApproval,
  { by, step: index }: ApprovalCommandOf<'remind'>,
  at: Instant,
): Result<ApprovalTransition, ApprovalRefusal> {
  const found = checkReminder(approval, { by, step: index }, at);
  if (!found.ok) return found;

  const step = found.value;
  const number = step.reminders + 1;
  return ok({
    next: withStep(approval, index, { ...step, reminders: number, remindedAt: at, remindedBy: { id: by.id, number } }),
    events: [{ type: 'step.reminded', step: index, number, by: { type: 'account', accountId: by.id } }],
  });
}

type Choice = { readonly who: PersonId; readonly active: boolean; readonly reason: string };

/**
 * Picks the refusal for a giver whose role isn't enough. If the step couldn't accept the chosen account anyway, that
 * reason wins, because asking a more privileged colleague wouldn't help. A caller who may give no seat at all
 * (`not-allowed`), or none to an email address, is told only that.
 */
const refusalOfGiver = (
  approval: PendingApproval,
  step: OpenStep,
  refusal: ApprovalRefusal,
  choice: Choice,
): ApprovalRefusal =>
  refusal === 'not-allowed' || isExternal(choice.who) ? refusal : (refusalOfChoice(approval, step, choice) ?? refusal);

function refusalOfChoice(
  approval: PendingApproval,
  step: OpenStep,
  { who, active, reason }: Choice,
): ApprovalRefusal | undefined {
  if (reason.trim() === '') return 'reason-required';
  if (reason.length > MAX_REASON_CHARS) return 'comment-too-long';
  // A delegate who has decided cannot become an approver as well.
  if (currentApprovers(step).some((seat) => seat.id === who || deciderOf(seat) === who)) return 'already-asked';
  const excluded = exclusionRefusal(approval, step, who);
  if (excluded !== undefined) return excluded;
  if (!active) return 'person-inactive';
  return countPeople(approval) >= MAX_PEOPLE ? 'too-many-people' : undefined;
}

import { type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { isDeleted } from '../core/approval';
import { isDecisionOffered } from '../core/commands/checks';
import { keepsWaiting, silenceClockOf } from '../core/deadlines/overdue';
import type { Approval, ApprovalOutcome, Decision, DecisionKind, Step } from '../core/model';
import {
  type ActionOffer,
  decisionOfferOrRefusal,
  linkQuestionOffer,
  type StepToDecide,
  type UndoOffer,
  undoOffer,
} from '../core/offers/offers';
import { isUnnamedAddress } from '../core/steps/eligibility';
import { hasLostSeat, hasOutsideSeat } from '../core/steps/outsiders';
import type { Seat } from '../core/steps/seat';
import { deciderOf, isEscalatedTo, readersOf } from '../core/steps/steps';
import { cardOf } from '../notify/card';
import type { DecisionLink } from '../notify/link';

/**
 * What the holder of a valid decision link can do right now: `open` if they can decide, `used` if they have.
 * `inPlaceOf` is the approver for whom they act as a delegate.
 */
export type LinkState =
  | {
      readonly type: 'open';
      readonly person: PersonId;
      readonly step: StepToDecide;
      readonly ask?: ActionOffer<'ask-via-link'>;
      readonly kinds: readonly DecisionKind[];
      /** Whether only one option of a vote can be chosen. */
      readonly oneOption: boolean;
      readonly seat: Seat;
      /** Whether the content differs from what the person was asked about. */
      readonly isChanged?: boolean;
      readonly inPlaceOf?: PersonId;
    }
  | {
      readonly type: 'used';
      readonly person: PersonId;
      readonly step: Step;
      readonly decision: Decision;
      readonly inPlaceOf?: PersonId;
      readonly undo?: UndoOffer;
    }
  | { readonly type: 'closed'; readonly outcome: ApprovalOutcome }
  | { readonly type: BlockedState };

export type OpenLinkState = Extract<LinkState, { type: 'open' }>;

/** Why the holder can't decide. `NOTICE` in `words.ts` has the explanation of each. */
type BlockedState =
  | 'not-found'
  | 'expired'
  | 'superseded'
  | 'no-longer-asked'
  | 'excluded'
  | 'decided-for'
  | 'outdated'
  | 'returned'
  | 'not-open'
  | 'step-over';

const KINDS: readonly DecisionKind[] = ['approve', 'reject', 'vote', 'request-changes', 'abstain'];

/** A link names its recipient only by a keyed hash, which `markOf` computes for a person. */
export function linkStateOf(
  approval: Approval,
  link: DecisionLink,
  { markOf, at }: { markOf: (person: PersonId) => string; at: Instant },
): LinkState {
  const step = approval.steps[link.step];
  if (step === undefined || isDeleted(approval)) return { type: 'not-found' };

  const person = holderOf(approval, link, markOf);
  if (person === undefined || hasLostSeat(approval, person)) return { type: 'no-longer-asked' };
  const wasApprover = step.approvers.some(({ id }) => id === person);
  if (!wasApprover && isUnnamedAddress(approval, person)) return { type: 'no-longer-asked' };

  const latestRound = readersOf(step).get(person) ?? 0;
  if (link.round < latestRound) return { type: 'superseded' };

  const decidedSeat = step.approvers.find((approver) => approver.left === undefined && deciderOf(approver) === person);
  if (decidedSeat?.decision !== undefined) {
    return {
      type: 'used',
      person,
      step,
      decision: decidedSeat.decision,
      undo: undoOffer(approval, person, { step: link.step, at }),
      inPlaceOf: decidedSeat.id === person ? undefined : decidedSeat.id,
    };
  }
  return undecidedState(approval, link, { person, at });
}

function undecidedState(
  approval: Approval,
  { step: stepIndex, expiresAt }: DecisionLink,
  { person, at }: { person: PersonId; at: Instant },
): LinkState {
  if (approval.status !== 'pending') return { type: 'closed', outcome: approval.status };
  const isPastExpiry = at >= Math.max(expiresAt, extendedDeadlineOf(approval, stepIndex));
  // If silence would approve, the link works for as long as the step takes decisions, which `seatOf` checks.
  const followsStep = keepsWaiting(approval, approval.steps[stepIndex]) || silenceClockOf(approval.steps[stepIndex]);
  if (isPastExpiry && !followsStep) return { type: 'expired' };

  const seat = decisionOfferOrRefusal(approval, person, { step: stepIndex, at });
  if (!seat.ok) return { type: seat.error === 'outdated' ? 'outdated' : (BLOCKED_BY[seat.error] ?? 'no-longer-asked') };

  const { step, approver } = seat.value;
  return {
    type: 'open',
    person,
    step,
    ask: linkQuestionOffer(approval, person, { step: stepIndex, at }),
    kinds: KINDS.filter((kind) => isDecisionOffered(step, kind)),
    oneOption: step.vote?.choice === 'single' || isEscalatedTo(step, approver),
    seat: seat.value,
    isChanged: cardOf(approval, { id: person, seat: seat.value, outside: true }).offers.isChanged,
    inPlaceOf: approver.id === person ? undefined : approver.id,
  };
}

/**
 * The step's deadline if a pause or an admin has extended it, or else 0. A link knows only the deadline from when it
 * was sent.
 */
function extendedDeadlineOf({ steps }: Approval, index: number): Instant {
  const step = steps[index];
  if (step?.status !== 'open' || step.clock === undefined) return 0;
  const isExtended = (step.clock.extendedFor ?? step.extendedTo) !== undefined;
  return isExtended ? step.clock.dueAt : 0;
}

const BLOCKED_BY: Partial<Record<string, BlockedState>> = {
  'step-expired': 'expired',
  'step-returned': 'returned',
  'step-not-open': 'not-open',
  'step-closed': 'step-over',
  'already-decided': 'decided-for',
  'person-excluded': 'excluded',
};

/** Finds the person whom a link was sent to, among the step's current and former approvers and delegates. */
export function holderOf(
  { steps }: Approval,
  link: DecisionLink,
  markOf: (person: PersonId) => string,
): PersonId | undefined {
  const readers = readersOf(steps[link.step] ?? { approvers: [] });
  return [...readers.keys()].find(
    (reader) => (isExternal(reader) || hasOutsideSeat({ steps }, reader, link.step)) && markOf(reader) === link.person,
  );
}

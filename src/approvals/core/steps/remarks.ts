import type { Instant, PersonId } from '../../../base/shared/brand';
import { internalQuestionsOf } from '../commands/questions';
import type { Approval, DecisionKind } from '../model';
import { currentDecisionsOf } from './decisions';
import { isConsent, isObjection } from './steps';

/** A comment, whose text is in the audit entry with this `sequence`. */
export type RemarkRef = {
  readonly by: PersonId;
  readonly at: Instant;
  readonly sequence: number;
  readonly step: number;
  /** A decision, or a note from "Submit again". Only in format 2 and earlier, a replaced decision can lack it. */
  readonly kind?: DecisionKind | 'reply';
  /** The page's version, for a decision that still stands. */
  readonly version?: number;
  /** Set unless this is a decision that still stands. */
  readonly isOfPastRound?: true;
  /** Set for a rejection, a request for changes, or a vote for a rejecting option, in a past round. */
  readonly isPastObjection?: true;
};

/**
 * The rejections of all steps and rounds, with or without a comment, oldest first. A person's newer decision in the
 * same step supersedes theirs. Unlike other comments, approvers are shown them even during the round.
 */
export const rejectionsIn = (approval: Approval): readonly RemarkRef[] => {
  const current = currentDecisionsOf(approval);
  const hasDecidedAgain = ({ by, step }: RemarkRef) => current.some((each) => each.by === by && each.step === step);
  return [...current, ...remarksOfPastRounds(approval).filter((each) => !hasDecidedAgain(each))]
    .filter(isRejection)
    .sort(oldestFirst);
};

/** Votes count only after their round, so that voters decide independently. */
const isRejection = ({ kind, isPastObjection }: RemarkRef): boolean =>
  kind === 'reject' || (kind === 'vote' && isPastObjection === true);

export type Objection = Pick<RemarkRef, 'by' | 'at' | 'sequence' | 'version' | 'isOfPastRound'> & {
  readonly kind: DecisionKind;
};

/** The objections of all steps and rounds whose makers haven't approved since, oldest first. */
export function objectionsIn(approval: Approval): readonly Objection[] {
  const current = currentDecisionsOf(approval, isObjection);
  const isRepeated = ({ by, step }: RemarkRef) => current.some((each) => each.by === by && each.step === step);
  const past = remarksOfPastRounds(approval).flatMap(({ kind = 'request-changes', ...remark }) =>
    kind !== 'reply' && (kind === 'reject' || remark.isPastObjection) && !isRepeated(remark)
      ? [{ ...remark, kind }]
      : [],
  );
  return [...current, ...past].filter((objection) => !hasApprovedSince(approval, objection)).sort(oldestFirst);
}

export const hasApprovedSince = (approval: Approval, { by, at }: Pick<Objection, 'by' | 'at'>): boolean =>
  currentDecisionsOf(approval, (step, decision) => isConsent(step, decision) && !isObjection(step, decision)).some(
    (consent) => consent.by === by && consent.at >= at,
  );

/**
 * The comments from before an open step's round, except rejections, oldest first. Later ones are left out, so that
 * approvers decide independently and the retry of an email has the same text.
 */
export function remarksBefore(approval: Approval, index: number): readonly RemarkRef[] {
  const asking = approval.steps[index];
  if (asking?.status !== 'open') return [];
  const ofClosedSteps = currentDecisionsOf(
    approval,
    (step, { commented }) => commented && 'closedAt' in step && step.closedAt <= asking.openedAt,
  );
  return [...ofClosedSteps, ...remarksOfPastRounds(approval)]
    .filter((remark) => !isRejection(remark) && remark.at <= asking.openedAt)
    .sort(oldestFirst);
}

const oldestFirst = (one: RemarkRef, other: RemarkRef): number => one.sequence - other.sequence;

/**
 * A new round clears the decisions, but a seat keeps an objection or a commented decision as `earlier`. `replies` are
 * the notes from "Submit again".
 */
export const remarksOfPastRounds = ({ steps, replies = [] }: Approval): readonly RemarkRef[] => [
  ...steps.flatMap(({ approvers }, step) =>
    approvers.flatMap(({ id, earlier, hasObjected }): RemarkRef[] =>
      earlier ? [{ ...earlier, by: earlier.by ?? id, step, isOfPastRound: true, isPastObjection: hasObjected }] : [],
    ),
  ),
  ...replies.map((each): RemarkRef => ({ ...each, kind: 'reply', isOfPastRound: true })),
];

/** What the reader wrote when they were last asked in this step. People from outside may read their own words too. */
export const ownEarlierRemark = (approval: Approval, index: number, reader: PersonId): RemarkRef | undefined =>
  remarksOfPastRounds(approval).find(({ kind, by, step }) => kind !== 'reply' && by === reader && step === index);

/** Comments are keyed by their sequence numbers. Those of an earlier approval are negated, so that they can't collide. */
export const keyOfEarlierComment = (sequence: number): number => -sequence;

/** Whether someone has rejected this request, or the latest failed one since the last approval (`listing.rejected`). */
export const hasRejections = (approval: Approval): boolean =>
  (approval.status === 'pending' && approval.listing?.rejected !== undefined) || rejectionsIn(approval).length > 0;

/**
 * The note from "Submit again" that a reader from outside gets, because its form said so: the customer's, or the answer
 * to their own request for changes.
 */
export function replyForOutside(approval: Approval, index: number, reader: PersonId): RemarkRef | undefined {
  const reply = approval.replies?.find(({ step }) => step === index);
  if (reply === undefined || reply.inPortal) return reply;
  const own = ownEarlierRemark(approval, index, reader);
  return own !== undefined && own.sequence === reply.answers ? reply : undefined;
}

/** Whether a request may quote comments or questions, which have to be loaded first. */
export const hasRemarks = (approval: Approval, index: number): boolean =>
  hasRejections(approval) || remarksBefore(approval, index).length > 0 || internalQuestionsOf(approval).length > 0;

import type { Instant, PersonId } from '../../../base/shared/brand';
import type { Approval, DecisionKind } from '../model';

/** A comment, whose text is in the audit entry with this `sequence`. */
export type RemarkRef = {
  readonly by: PersonId;
  readonly at: Instant;
  readonly sequence: number;
  readonly step: number;
  /** The decision that still stands, a decision that a new round has replaced, or a note from "Submit again". */
  readonly kind: DecisionKind | 'replaced' | 'reply';
};

/**
 * The comments from before an open step's round, oldest first. Later ones are left out, so that approvers decide
 * independently and the retry of an email has the same text.
 */
export function remarksBefore(approval: Approval, index: number): readonly RemarkRef[] {
  const asking = approval.steps[index];
  if (asking?.status !== 'open') return [];
  const standing = approval.steps.flatMap((each, step) =>
    'closedAt' in each && each.closedAt <= asking.openedAt
      ? each.approvers.flatMap(({ id, decision }) =>
          decision?.commented ? { ...decision, by: decision.by ?? id, step } : [],
        )
      : [],
  );
  return [...standing, ...remarksOfPastRounds(approval)]
    .filter(({ at }) => at <= asking.openedAt)
    .sort((one, other) => one.sequence - other.sequence);
}

export const remarksOfPastRounds = ({ steps, replies = [] }: Approval): readonly RemarkRef[] => [
  ...steps.flatMap(({ approvers }, step) =>
    approvers.flatMap(({ id, earlier }): RemarkRef[] =>
      earlier ? [{ ...earlier, by: earlier.by ?? id, step, kind: 'replaced' }] : [],
    ),
  ),
  ...replies.map((each): RemarkRef => ({ ...each, kind: 'reply' })),
];

/** The customer's note from "Submit again". Its form says that the approver reads it, so outside readers get it too. */
export const portalNoteFor = ({ replies = [] }: Approval, index: number): Omit<RemarkRef, 'kind'> | undefined =>
  replies.find(({ step, inPortal }) => inPortal && step === index);

export const hasRemarks = (approval: Approval, index: number): boolean =>
  approval.restart !== undefined || remarksBefore(approval, index).length > 0;

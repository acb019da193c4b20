import type { PlannedNotification } from '../../../messaging/core/model';
import { awaitsRestore, effectsOf, isSkippedByRenewal, isSubjectGone } from '../../core/approval';
import type { ApprovalEvent } from '../../core/event';
import type { Approval } from '../../core/model';
import { leavesApprovalInForce } from '../../core/verdict/action-end';
import { labelsOf } from '../../core/verdict/label-state';
import {
  actionIndex,
  actionKey,
  CUSTOMER_OUTCOME_COMMENT,
  LABELS_WRITE,
  OUTCOME_COMMENT,
  PROPERTY_WRITE,
} from '../keys';

/** Plans the write of the subject's property and, when the outcome becomes final, its comment and actions. */
export function subjectUpdates(approval: Approval, events: readonly ApprovalEvent[]): readonly PlannedNotification[] {
  if (awaitsRestore(approval) || needNoWrite(approval, events)) return [];

  const hasBecomeFinal = approval.status !== 'pending' && events.some(({ type }) => type === 'approval.settled');
  // Deleting a page cancels its approval without a comment, even if the page is restored before this relay.
  const isRestored = approval.status === 'cancelled' && approval.subjectRestored;
  // The property is written when the subject is back.
  const property = isSubjectGone(approval) ? [] : [PROPERTY_WRITE];
  if (!hasBecomeFinal || isRestored) return property;
  // A page's actions are tried even in the trash, so that an admin can repeat them once it is restored.
  if (isSubjectGone(approval) && approval.subject.kind === 'work-item') return [];

  // Changed content was not approved, so no actions follow. Nor do they if the subject stays approved after a rejection.
  const actions = approval.outdatedAt === undefined && !leavesApprovalInForce(approval) ? effectsOf(approval) : [];
  return [
    ...property,
    OUTCOME_COMMENT,
    ...actions.flatMap((action, index) => (isSkippedByRenewal(approval, action) ? [] : [actionKey(index)])),
  ];
}

/** A status can forbid edits and comments, so an action waits for those, and for the actions before it. */
export const writesBefore = (action: PlannedNotification): readonly PlannedNotification[] => [
  PROPERTY_WRITE,
  OUTCOME_COMMENT,
  CUSTOMER_OUTCOME_COMMENT,
  ...Array.from({ length: actionIndex(action) }, (_, index) => actionKey(index)),
];

/** The labels are first added by actions. After that, every event that changes the state updates them. */
export function labelUpdates(approval: Approval, events: readonly ApprovalEvent[]): readonly PlannedNotification[] {
  if (approval.status !== 'approved' || approval.subjectDeleted || labelsOf(approval).size === 0) return [];
  if (needNoWrite(approval, events)) return [];
  const isValid = approval.outdatedAt === undefined && approval.validity !== 'lapsed';
  const isJustApproved = isValid && events.at(-1)?.type === 'approval.settled';
  return isJustApproved ? [] : [LABELS_WRITE];
}

/** These events change no verdict. */
const VERDICT_NEUTRAL: readonly ApprovalEvent['type'][] = ['step.undo-ended', 'quotes.removed', 'approval.renewing'];

function needNoWrite({ status, subject }: Approval, events: readonly ApprovalEvent[]): boolean {
  return events.every(({ type }) => {
    // After the outcome, Baton doesn't try to write to a subject that it can't read.
    if (type === 'subject.unreadable') return status !== 'pending';
    // The approval that overrules this one writes the verdict.
    if (type === 'line.changed') return status !== 'pending';
    // The field "Baton approval" says what holds an open approval up.
    if (type === 'turns.changed') return status !== 'pending' || subject.kind !== 'work-item';
    return VERDICT_NEUTRAL.includes(type);
  });
}

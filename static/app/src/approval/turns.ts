import type {
  ApprovalView,
  DecisionView,
  InboxEntry,
  InboxTask,
  ShownChangeView,
  StepView,
} from '../../../../src/app/contract';

export type ShownDecisionKind = DecisionView['kind'];

/** The action that an approval needs from the viewer, as the page displayed it. The panel omits `subject`. */
export type ApproverTurn = Pick<InboxEntry, 'approvalId' | 'definitionName' | 'step' | 'stepName' | 'task'> &
  Partial<Pick<InboxEntry, 'subject' | 'fields' | 'isOnlyStep'>> &
  Pick<ApprovalView, 'subjectTitle' | 'isDirect' | 'editMark'>;

/** Returns the viewer's most urgent turn. With parallel steps, there can be several. */
export function findTurn(approval: ApprovalView): ApproverTurn | undefined {
  const { id: approvalId, definitionName, steps, may, fields } = approval;
  const { decide, resubmit, closeVote } = may;
  const at = (step: number, task: InboxTask): ApproverTurn => ({
    approvalId,
    definitionName,
    subjectTitle: approval.subjectTitle,
    isDirect: approval.isDirect,
    editMark: approval.editMark,
    isOnlyStep: steps.length === 1 || undefined,
    step,
    stepName: steps[step]?.name ?? '',
    fields,
    task,
  });
  if (decide) return at(decide.step, { ...decide, type: 'decide', vote: steps[decide.step]?.vote });
  if (resubmit) return at(resubmit.step, { type: 'resubmit', by: returnedBy(steps[resubmit.step]) });
  const isAwaited = closeVote && !closeVote.inPlace && hasAllVotes(steps[closeVote.step]);
  return isAwaited
    ? at(closeVote.step, { ...closeVote, type: 'close-vote', vote: steps[closeVote.step]?.vote })
    : undefined;
}

/** Whether Request again or Request now is a button. An admin finds it in the menu, once their rights are known. */
export const canRequestAgain = ({ awaitsRestart, renewsAt, may }: ApprovalView): boolean =>
  may.restart && (awaitsRestart === true || renewsAt !== undefined);

/** Whether the next step is the viewer's. A renewal starts without them. */
export const awaitsViewer = (approval: ApprovalView): boolean =>
  findTurn(approval) !== undefined || (canRequestAgain(approval) && approval.renewsAt === undefined);

/** Returns the person who requested changes: the approver, or the delegate who acted for them. */
function returnedBy(step: StepView | undefined): string | undefined {
  const approver = step?.approvers.find(({ decision }) => decision?.kind === 'request-changes');
  return approver?.decision?.by ?? approver?.id;
}

function hasAllVotes(step: StepView | undefined): boolean {
  const asked = step?.approvers.filter(({ left }) => left === undefined) ?? [];
  return asked.length > 0 && asked.every(({ decision }) => decision !== undefined);
}

export const changeIn = (task: InboxTask | undefined): ShownChangeView | undefined =>
  task?.type === 'decide' ? task.change : undefined;

export const isChangedSinceAsked = (task: InboxTask): boolean => changeIn(task)?.isSinceAsked === true;

/** Whether approving needs neither a comment nor a confirmation. */
export const canApproveAtOnce = (task: InboxTask): boolean =>
  task.type === 'decide' &&
  task.kinds.includes('approve') &&
  !task.explain.includes('approve') &&
  !isChangedSinceAsked(task);

/** The viewer's last decision, as an approver or as a delegate. */
export const decisionBy = ({ steps }: ApprovalView, viewer: string | undefined): DecisionView | undefined =>
  steps.flatMap(({ approvers }) => approvers).findLast(({ id, decision }) => decision && (decision.by ?? id) === viewer)
    ?.decision;

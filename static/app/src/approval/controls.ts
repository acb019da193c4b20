import { useRef } from 'react';
import type { ApprovalView, InboxTask } from '../../../../src/app/contract';
import type { ConfirmableAction, DialogInput } from '../dialog/dialogs';
import { openDialog } from '../dialog/open-dialog';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import type { MenuItem } from '../ui/menu';
import { type AppliedChange, type ApprovalMutation, useApprovalMutation } from './change';
import { isEdited, NO_EDITS_SEEN, type SeenContent } from './seen';
import { answerNotesOf, fieldsOf, taskNotes } from './turn-text';
import { type ApproverTurn, canApproveAtOnce, findTurn, type ShownDecisionKind } from './turns';

export type Control = MenuItem & { name: keyof typeof texts.buttons };

type Controls = {
  /** The mutation used by the controls that act without a dialog. */
  mutation: ApprovalMutation;
  /** The controls for the viewer's turn, with the most common decisions first. */
  forTurn: (turn: ApproverTurn, seen: SeenContent) => readonly Control[];
  /** All other actions that the viewer may take. `may` replaces the approval's own list once admin rights are known. */
  forApproval: (approval: ApprovalView, may?: ApprovalView['may']) => readonly Control[];
};

/** The order of the buttons, which is the same in Slack. */
const DECISIONS: readonly ShownDecisionKind[] = ['approve', 'vote', 'request-changes', 'reject', 'abstain'];

const control = (name: Control['name'], choose: () => void): Control => ({ name, label: texts.buttons[name], choose });

type NamedApproval = Pick<ApprovalView, 'id' | 'definitionName' | 'subjectTitle' | 'isDirect' | 'keepsEarlier'>;

const namesOf = ({ definitionName, subjectTitle, isDirect }: NamedApproval): DialogInput<'history'>['names'] => ({
  definitionName,
  subjectTitle,
  isDirect,
});

/**
 * Builds an approval's actions for the panel and the inbox. `onChange` receives undefined if a dialog closes without a
 * change.
 */
export function useControls(people: PeopleNames, onChange: (change: AppliedChange | undefined) => void): Controls {
  const mutation = useApprovalMutation(onChange);
  // Keeps a typed comment when its dialog is closed, but only for the same decision.
  const drafts = useRef(new Map<string, string>());
  const finish = (change: AppliedChange | undefined): void => {
    mutation.reset();
    onChange(change);
  };

  function forDecision(
    turn: ApproverTurn,
    task: Extract<InboxTask, { type: 'decide' }>,
    seen: SeenContent,
  ): readonly Control[] {
    const { approvalId, step } = turn;
    const approve = (): void =>
      mutation.mutate(
        { call: 'approvals/decide', approvalId, step, decision: 'approve', seen: seen.of(turn) },
        { onSuccess: (answer) => isEdited(answer) && seen.renew(turn) },
      );
    const voteNotes = task.vote === undefined ? [] : answerNotesOf(task, people.nameOf);
    const notes = [...fieldsOf(turn, people.nameOf), ...taskNotes(task, people.nameOf), ...voteNotes];
    const ask = (kind: ShownDecisionKind) => (): void => {
      const key = `${approvalId} ${step} ${kind}`;
      const draft = drafts.current.get(key) ?? '';
      openDialog('decide', { ...turn, task, kind, seen: seen.of(turn), notes, draft }, (result) => {
        drafts.current.set(key, result?.draft ?? '');
        if (result?.isEdited) seen.renew(turn);
        finish(result?.change);
      });
    };
    const isQuick = canApproveAtOnce(task);
    return [
      ...DECISIONS.filter((kind) => task.kinds.includes(kind)).map((kind) =>
        control(kind, kind === 'approve' && isQuick ? approve : ask(kind)),
      ),
      ...(isQuick ? [control('comment', ask('approve'))] : []),
    ];
  }

  const resubmit = ({ approvalId, subjectTitle, step, editMark }: DialogInput<'resubmit'>): Control =>
    control('resubmit', () => openDialog('resubmit', { approvalId, subjectTitle, step, editMark }, finish));

  function forTurn(turn: ApproverTurn, seen: SeenContent): readonly Control[] {
    const { task } = turn;
    switch (task.type) {
      case 'decide':
        return forDecision(turn, task, seen);
      case 'resubmit':
        return [resubmit({ ...turn, subjectTitle: turn.subject?.title ?? turn.subjectTitle })];
      case 'follow-up':
        return forFollowUp(turn, task);
      case 'close-vote':
        return [
          control('close-vote', () =>
            openDialog('close-vote', { ...turn, tied: task.tied, vote: task.vote, content: task.content }, finish),
          ),
        ];
    }
  }

  function forFollowUp(
    { approvalId: id, definitionName, subject, isDirect }: ApproverTurn,
    { action, keepsEarlier }: Extract<InboxTask, { type: 'follow-up' }>,
  ): readonly Control[] {
    const approval = { id, definitionName, subjectTitle: subject?.title, isDirect, keepsEarlier };
    if (action === 'cancel') return [withConfirmation(approval, { type: action })];
    if (action !== 'restart') return [];
    return [
      { ...withConfirmation(approval, { type: action, editMark: NO_EDITS_SEEN }, true), label: texts.requestAgain },
    ];
  }

  function forApproval(viewed: ApprovalView, may = viewed.may): readonly Control[] {
    const approval = { ...viewed, may };
    const history = control('history', () =>
      openDialog('history', { approvalId: approval.id, names: namesOf(approval) }),
    );
    // The viewer's own turn has its button from `forTurn`.
    const awaited = findTurn(viewed)?.task.type;
    return [...toMoveOn(approval), ...toChangeStep(approval), history, ...toEnd(approval)].filter(
      ({ name }) => name !== awaited,
    );
  }

  function toMoveOn(approval: ApprovalView): readonly Control[] {
    const { id: approvalId, subjectTitle, steps, may } = approval;
    const nameOf = (step: number): string => steps[step]?.name ?? '';
    const controls: Control[] = [];
    if (may.ask) {
      const question = { ...may.ask, approvalId, subjectTitle };
      controls.push(control('ask', () => openDialog('ask', question, finish)));
    }
    if (may.resubmit)
      controls.push(resubmit({ approvalId, subjectTitle, step: may.resubmit.step, editMark: approval.editMark }));
    if (may.closeVote) {
      const isOnlyStep = steps.length === 1 || undefined;
      const { step } = may.closeVote;
      const closing = { ...may.closeVote, approvalId, stepName: nameOf(step), isOnlyStep, vote: steps[step]?.vote };
      controls.push(control('close-vote', () => openDialog('close-vote', closing, finish)));
    }
    const reminders = may.remind.map((step) => ({
      ...withConfirmation(approval, { type: 'remind', step }),
      label: may.remind.length > 1 ? texts.remindIn(nameOf(step)) : texts.buttons.remind,
    }));
    return [...controls, ...reminders];
  }

  function toChangeStep(approval: ApprovalView): readonly Control[] {
    const { may, isDirect } = approval;
    const withPerson = (type: 'reassign' | 'add-approver'): Control =>
      control(type, () => openDialog('approver', { type, approval }, finish));
    const controls: Control[] = [];
    if (may.reassign.length > 0) controls.push(withPerson('reassign'));
    if (may.addTo.length > 0) controls.push(withPerson('add-approver'));
    if (may.remove)
      controls.push(control('remove-approver', () => openDialog('remove-approver', { approval }, finish)));
    if (may.moveDueDate) {
      const move = control('move-due-date', () => openDialog('move-due-date', { approval }, finish));
      controls.push(isDirect ? move : { ...move, label: texts.extendDueDate });
    }
    return controls;
  }

  function toEnd(approval: ApprovalView): readonly Control[] {
    const { may } = approval;
    const controls: Control[] = [];
    if (may.archive) controls.push(withoutDialog(approval, { type: 'archive' }));
    if (may.unarchive) controls.push(withoutDialog(approval, { type: 'unarchive' }));
    if (may.restart) controls.push(restart(approval));
    if (may.cancel) controls.push(withConfirmation(approval, { type: 'cancel' }));
    if (may.delete) controls.push(withConfirmation(approval, { type: 'delete' }));
    return controls;
  }

  function restart(approval: ApprovalView): Control {
    const action = { type: 'restart', editMark: approval.editMark } as const;
    if (approval.renewsAt !== undefined) return { ...withoutDialog(approval, action), label: texts.requestNow };
    const isRequestAgain = approval.state !== 'pending' || approval.awaitsRestart;
    const label = isRequestAgain ? texts.requestAgain : texts.buttons.restart;
    return { ...withConfirmation(approval, action, isRequestAgain), label };
  }

  function withConfirmation(approval: NamedApproval, action: ConfirmableAction, isRequestAgain?: boolean): Control {
    const { id: approvalId, keepsEarlier } = approval;
    const input = { approvalId, names: namesOf(approval), action, keepsEarlier, isRequestAgain };
    return control(action.type, () => openDialog('confirm', input, finish));
  }

  const withoutDialog = (
    { id: approvalId }: ApprovalView,
    action: { type: 'archive' | 'unarchive' | 'restart' },
  ): Control => control(action.type, () => mutation.mutate({ call: 'approvals/act', approvalId, action }));

  return { mutation, forTurn, forApproval };
}

import { useRef } from 'react';
import type { ApprovalView, InboxTask } from '../../../../src/app/contract';
import type { ConfirmableAction, DialogInput } from '../dialog/dialogs';
import { openDialog } from '../dialog/open-dialog';
import type { PeopleNames } from '../people/people';
import { approvalTexts as texts } from '../texts/approval';
import type { MenuItem } from '../ui/menu';
import { type AppliedChange, type ApprovalMutation, useApprovalMutation } from './change';
import { isEdited, type SeenContent } from './seen';
import { type ApproverTurn, canApproveAtOnce, fieldsOf, findTurn, type ShownDecisionKind, taskNotes } from './turns';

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

/**
 * Builds an approval's actions for the panel and the inbox. `onChange` receives undefined if a dialog closes without a
 * change.
 */
export function useControls(people: PeopleNames, onChange: (change: AppliedChange | undefined) => void): Controls {
  const mutation = useApprovalMutation(onChange);
  // Keeps the typed comment when its dialog is closed.
  const draft = useRef('');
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
    const notes = [...fieldsOf(turn, people.nameOf), ...taskNotes(task, people.nameOf)];
    const ask = (kind: ShownDecisionKind) => (): void =>
      openDialog('decide', { ...turn, task, kind, seen: seen.of(turn), notes, draft: draft.current }, (result) => {
        draft.current = result?.draft ?? '';
        if (result?.isEdited) seen.renew(turn);
        finish(result?.change);
      });
    const isQuick = canApproveAtOnce(task);
    return [
      ...DECISIONS.filter((kind) => task.kinds.includes(kind)).map((kind) =>
        control(kind, kind === 'approve' && isQuick ? approve : ask(kind)),
      ),
      ...(isQuick ? [control('comment', ask('approve'))] : []),
    ];
  }

  const resubmit = ({ approvalId, subjectTitle, step }: DialogInput<'resubmit'>): Control =>
    control('resubmit', () => openDialog('resubmit', { approvalId, subjectTitle, step }, finish));

  function forTurn(turn: ApproverTurn, seen: SeenContent): readonly Control[] {
    const { task } = turn;
    switch (task.type) {
      case 'decide':
        return forDecision(turn, task, seen);
      case 'resubmit':
        return [resubmit({ ...turn, subjectTitle: turn.subject?.title ?? turn.subjectTitle })];
      case 'follow-up':
        return [];
      case 'close-vote':
        return [
          control('close-vote', () =>
            openDialog('close-vote', { ...turn, tied: task.tied, content: task.content }, finish),
          ),
        ];
    }
  }

  function forApproval(approval: ApprovalView, may = approval.may): readonly Control[] {
    const { id: approvalId, definitionName, subjectTitle, isDirect, steps, keepsEarlier } = approval;
    const names = { definitionName, subjectTitle, isDirect };
    const { closeVote } = may;
    const isOnlyStep = steps.length === 1 || undefined;
    const nameOf = (step: number): string => steps[step]?.name ?? '';
    const confirmed = (action: ConfirmableAction, isRequestAgain?: boolean): Control =>
      control(action.type, () =>
        openDialog('confirm', { approvalId, names, action, keepsEarlier, isRequestAgain }, finish),
      );
    const direct = (type: 'archive' | 'unarchive' | 'restart'): Control =>
      control(type, () => mutation.mutate({ call: 'approvals/act', approvalId, action: { type } }));
    const withPerson = (type: 'reassign' | 'add-approver'): Control =>
      control(type, () => openDialog('approver', { type, approval: { ...approval, may } }, finish));
    const withApproval = (name: 'remove-approver' | 'move-due-date'): Control =>
      control(name, () => openDialog(name, { approval: { ...approval, may } }, finish));
    const reminder = (step: number): Control => ({
      ...confirmed({ type: 'remind', step }),
      label: may.remind.length > 1 ? texts.remindIn(nameOf(step)) : texts.buttons.remind,
    });
    function restart(): Control {
      if (approval.renewsAt !== undefined) return { ...direct('restart'), label: texts.requestNow };
      const isRequestAgain = approval.state !== 'pending' || approval.awaitsRestart;
      const label = isRequestAgain ? texts.requestAgain : texts.buttons.restart;
      return { ...confirmed({ type: 'restart' }, isRequestAgain), label };
    }
    const awaited = findTurn(approval)?.task.type;
    return [
      may.resubmit && resubmit({ approvalId, subjectTitle, step: may.resubmit.step }),
      closeVote &&
        control('close-vote', () =>
          openDialog('close-vote', { ...closeVote, approvalId, stepName: nameOf(closeVote.step), isOnlyStep }, finish),
        ),
      ...may.remind.map(reminder),
      may.reassign.length > 0 && withPerson('reassign'),
      may.addTo.length > 0 && withPerson('add-approver'),
      may.remove && withApproval('remove-approver'),
      may.moveDueDate && {
        ...withApproval('move-due-date'),
        ...(!approval.isDirect && { label: texts.extendDueDate }),
      },
      control('history', () => openDialog('history', { approvalId, names })),
      ...(['archive', 'unarchive'] as const).filter((type) => may[type]).map(direct),
      may.restart && restart(),
      ...(['cancel', 'delete'] as const).filter((type) => may[type]).map((type) => confirmed({ type })),
    ].flatMap((each) => (each && each.name !== awaited ? [each] : []));
  }

  return { mutation, forTurn, forApproval };
}

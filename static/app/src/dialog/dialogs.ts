import type {
  ApprovalAction,
  ApprovalView,
  AssignmentView,
  InboxTask,
  StepView,
  SubjectView,
  TiedOption,
} from '../../../../src/app/contract';
import type { AppliedChange } from '../approval/change';
import type { ApproverTurn, ShownDecisionKind } from '../approval/turns';
import type { ActionForm } from '../assignment/view';
import type { ApprovalNames } from '../texts/approval-names';
import type { Fact } from '../ui/facts';

/*
 * Declare each dialog of the panel here, because Forge loads it in a frame of its own.
 */

export type ConfirmableAction = Extract<ApprovalAction, { type: 'remind' | 'restart' | 'cancel' | 'delete' }>;

type ApprovalRef = { approvalId: string; names: ApprovalNames };

/**
 * The input and result of each dialog. Both must be serializable as JSON. A dialog acts on the data that the viewer saw
 * when opening it.
 */
type Dialogs = {
  /**
   * Request approval. Without a `view`, the dialog loads the page with `pageId`, or else the context's subject.
   * `definitionId` is preselected. The result has no `change` if the viewer chose to see a running approval instead.
   */
  start: (input: { view: SubjectView } | { pageId?: string; definitionId?: string }) => {
    approvalId: string;
    change?: AppliedChange;
  };
  decide: (
    input: Omit<ApproverTurn, 'task'> & {
      task: Extract<InboxTask, { type: 'decide' }>;
      kind: ShownDecisionKind;
      seen?: string;
      notes: readonly string[];
      draft: string;
    },
  ) => { change?: AppliedChange; draft?: string; isEdited?: boolean };
  'close-vote': (
    input: Pick<ApproverTurn, 'approvalId' | 'step' | 'stepName' | 'isOnlyStep'> & {
      tied: readonly TiedOption[];
      vote: StepView['vote'];
      content?: string;
    },
  ) => AppliedChange;
  ask: (input: Pick<ApproverTurn, 'approvalId' | 'subjectTitle' | 'step'> & { isPublic?: boolean }) => AppliedChange;
  resubmit: (input: Pick<ApproverTurn, 'approvalId' | 'subjectTitle' | 'step' | 'editMark'>) => AppliedChange;
  /** With `isRequestAgain`, a restart reads Request again, because the approval has ended or can't go on. */
  confirm: (
    input: ApprovalRef & { action: ConfirmableAction; keepsEarlier?: boolean; isRequestAgain?: boolean },
  ) => AppliedChange;
  approver: (input: { type: 'reassign' | 'add-approver'; approval: ApprovalView }) => AppliedChange;
  'remove-approver': (input: { approval: ApprovalView }) => AppliedChange;
  'move-due-date': (input: { approval: ApprovalView }) => AppliedChange;
  byline: (input: object) => undefined;
  history: (input: ApprovalRef) => undefined;
  /** `workItem` is required when the dialog is opened outside that work item's panel. */
  assignment: (input: ActionForm & { workItem?: { id: string; key: string } }) => AssignmentView;
  bulk: (input: { items: readonly { key: string; title: string; facts: readonly Fact[] }[] }) => 'confirmed';
};

export type DialogName = keyof Dialogs;
export type DialogInput<N extends DialogName> = Parameters<Dialogs[N]>[0];
export type OnClose<N extends DialogName> = (result?: ReturnType<Dialogs[N]>) => void;
export type DialogProps<N extends DialogName> = DialogInput<N> & { close: OnClose<N> };

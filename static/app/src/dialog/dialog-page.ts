import { view } from '@forge/bridge';
import { type ComponentType, createElement } from 'react';
import type { DialogInput, DialogName, DialogProps, OnClose } from './dialogs';

const DIALOGS: { [N in DialogName]: () => Promise<ComponentType<DialogProps<N>>> } = {
  start: async () => (await import('./request/request-dialog')).RequestDialog,
  decide: async () => (await import('./decision-dialog')).DecisionDialog,
  'close-vote': async () => (await import('./close-vote-dialog')).CloseVoteDialog,
  ask: async () => (await import('./question-dialog')).QuestionDialog,
  resubmit: async () => (await import('./resubmit-dialog')).ResubmitDialog,
  confirm: async () => (await import('./confirm-dialog')).ConfirmDialog,
  approver: async () => (await import('./approver-dialog')).ApproverDialog,
  'remove-approver': async () => (await import('./change-dialogs')).RemoveApproverDialog,
  'move-due-date': async () => (await import('./change-dialogs')).DueDateDialog,
  byline: async () => (await import('./byline-dialog')).BylineDialog,
  history: async () => (await import('./history-dialog')).HistoryDialog,
  assignment: async () => (await import('./assignment-dialog')).AssignmentDialog,
  bulk: async () => (await import('./bulk-dialog')).BulkDialog,
};

/** Loads the page shown inside the modal. `context` is the value that `openDialog` passed to the modal. */
export async function loadDialog<N extends DialogName>(context: unknown): Promise<ComponentType> {
  const { name, input } = context as { name: N; input: DialogInput<N> };
  const Dialog = await DIALOGS[name]();
  const close: OnClose<N> = (result) => void view.close({ result });
  const props: DialogProps<N> = { ...input, close };
  return () => createElement(Dialog as ComponentType<object>, props);
}

import { type UseMutationResult, useMutation } from '@tanstack/react-query';
import type { Answer, ApprovalView } from '../../../../src/app/contract';
import { announce, ask, type CallName, type Input, outdate } from '../api';
import { reloadWatched } from '../polling/watch';
import { withRequestId } from '../request-id';
import { approvalTexts } from '../texts/approval';
import { withApproval, withoutApproval } from './approvals';

type ApprovalCall =
  'approvals/start' | 'approvals/decide' | 'approvals/withdraw' | 'approvals/act' | 'approvals/retry-action';
export type PanelCommand = { [C in ApprovalCall]: { call: C } & Omit<Input<C>, 'requestId'> }[ApprovalCall];

/** An action that the viewer took, and the resulting approval. */
export type AppliedChange = { type: keyof typeof approvalTexts.done; approval: ApprovalView };
export type ApprovalMutation = UseMutationResult<Answer<AppliedChange>, Error, PanelCommand>;

/** All of these calls return the approval. */
const askForApproval = ask as (call: ApprovalCall, input: unknown) => Promise<Answer<ApprovalView>>;

export const sendCommand = withRequestId(async (command: PanelCommand, requestId): Promise<Answer<AppliedChange>> => {
  const { call, ...input } = command;
  const answer = await askForApproval(call, { ...input, requestId });
  return answer.ok ? { ok: true, value: { type: changeTypeOf(command), approval: answer.value } } : answer;
});

function changeTypeOf(command: PanelCommand): AppliedChange['type'] {
  switch (command.call) {
    case 'approvals/start':
      return 'start';
    case 'approvals/decide':
      return command.decision;
    case 'approvals/withdraw':
      return 'undo';
    case 'approvals/retry-action':
      return 'retry';
    case 'approvals/act':
      return command.action.type;
  }
}

const ATTEMPTS: Partial<Record<AppliedChange['type'], string>> = approvalTexts.attempts;

/** The title for a command that got no answer. */
export const failureOf = ({ variables }: { variables: PanelCommand | undefined }): string =>
  approvalTexts.failed(variables && ATTEMPTS[changeTypeOf(variables)]);

const APPROVAL_QUERIES: readonly CallName[] = [
  'approvals/list',
  'approvals/get',
  'approvals/requested',
  'approvals/done',
  'panel/watch',
  'inbox/watch',
];

/** Reloads the approvals after a refusal or a lost answer, because the page may be out of date. */
export const useApprovalMutation = (onChange: (change: AppliedChange) => void): ApprovalMutation =>
  useMutation({
    mutationFn: sendCommand,
    onSuccess: (answer) => (answer.ok ? onChange(answer.value) : void outdate(APPROVAL_QUERIES)),
    onError: () => void outdate(APPROVAL_QUERIES),
  });

export const isFinishedTrial = ({ isTrial, state }: ApprovalView): boolean => isTrial === true && state !== 'pending';

/**
 * Shows a change immediately, then reloads. Also reloads if a dialog closed without a change, because the app may
 * have refused the viewer's action.
 */
export function showChange(change: AppliedChange | undefined): void {
  void outdate(APPROVAL_QUERIES.filter((call) => change === undefined || call !== 'panel/watch'));
  if (change === undefined) return;
  const { type, approval } = change;
  const endsTrial = isFinishedTrial(approval);
  announce(endsTrial ? approvalTexts.trialOver : approvalTexts.done[type](approval));
  void reloadWatched('panel/watch', (view) => ({
    ...view,
    approvals:
      type === 'delete' || endsTrial
        ? withoutApproval(view.approvals, approval.id)
        : withApproval(view.approvals, approval),
  }));
}

import { useMutation, useQueryClient } from '@tanstack/react-query';
import type { Answer, ApprovalAction, ApprovalView, SubjectView } from '../../../../src/app/contract';
import { announce, ask, type Call, type Input, whenAccepted } from '../api';
import { withRequestId } from '../request-id';
import { withApproval, withoutApproval } from './approvals';

type CachedAnswer = Answer<SubjectView> | undefined;
type ApprovalCall = 'approvals/start' | 'approvals/decide' | 'approvals/withdraw' | 'approvals/act';
export type Wish<C extends ApprovalCall> = Omit<Input<C>, 'requestId'>;
type Effects<C extends ApprovalCall> = {
  done: (name: string, input: Wish<C>) => string;
  /** The list until it is loaded again. */
  update?: (cached: CachedAnswer, approval: ApprovalView, input: Wish<C>) => CachedAnswer;
};

/** All of these calls return the approval. */
const askForApproval = ask as (call: ApprovalCall, input: unknown) => Promise<Answer<ApprovalView>>;
const send = withRequestId(({ call, input }: { call: ApprovalCall; input: object }, requestId) =>
  askForApproval(call, { ...input, requestId }),
);

const OUTDATED: readonly Call[] = ['approvals/list', 'approvals/inbox', 'approvals/history'];

export function useApprovalChange<C extends ApprovalCall>(call: C, { done, update = withApproval }: Effects<C>) {
  const queries = useQueryClient();
  return useMutation({
    mutationFn: (input: Wish<C>) => send({ call, input }),
    onSuccess: (answer, input) => {
      if (answer.ok) {
        announce(done(answer.value.definitionName, input));
        queries.setQueryData<Answer<SubjectView>>(['approvals/list'], (cached) => update(cached, answer.value, input));
      }
      // Not awaited, so that the page shows the outcome before the lists change.
      for (const call of OUTDATED) void queries.invalidateQueries({ queryKey: [call] });
    },
  });
}

export function useAct(approvalId: string) {
  const change = useApprovalChange('approvals/act', {
    done: (name, { action }) => DONE[action.type](name),
    update: (cached, approval, { action }) =>
      action.type === 'delete' ? withoutApproval(cached, approvalId) : withApproval(cached, approval),
  });
  const act = (action: ApprovalAction, next?: (approval: ApprovalView) => void) =>
    change.mutate({ approvalId, action }, whenAccepted(next));
  return { change, act };
}

const DONE: Record<ApprovalAction['type'], (name: string) => string> = {
  cancel: (name) => `“${name}” is cancelled`,
  restart: (name) => `“${name}” has started again`,
  resubmit: (name) => `“${name}” is submitted again`,
  reassign: (name) => `“${name}” is reassigned`,
  'add-approver': (name) => `“${name}” asks one more person`,
  remind: (name) => `Everybody who has not answered “${name}” is reminded`,
  'close-vote': (name) => `The vote of “${name}” is closed`,
  archive: (name) => `“${name}” is archived`,
  unarchive: (name) => `“${name}” is back`,
  delete: (name) => `“${name}” is deleted`,
};

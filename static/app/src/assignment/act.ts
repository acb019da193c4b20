import { type UseMutationResult, useMutation } from '@tanstack/react-query';
import type { Answer } from '../../../../src/app/contract';
import type { AssignmentView } from '../../../../src/assignments/panel/contract';
import { ask, type Input, outdate } from '../api';
import { reloadWatched } from '../polling/watch';
import { withRequestId } from '../request-id';

type Request = Omit<Input<'assignments/act'>, 'requestId'>;
export type AssignmentMutation = UseMutationResult<Answer<AssignmentView>, Error, Request>;

const send = withRequestId((request: Request, requestId) => ask('assignments/act', { ...request, requestId }));

/** Reloads the assignment after a refusal or a lost answer, because the page may be out of date. */
export const useAssignmentMutation = (onChange: (view: AssignmentView) => void): AssignmentMutation =>
  useMutation({
    mutationFn: send,
    onSuccess: (answer) => (answer.ok ? onChange(answer.value) : showAssignment(undefined)),
    onError: () => showAssignment(undefined),
  });

/** Shows the new state immediately, or reloads the assignment if `view` is undefined. */
export function showAssignment(view: AssignmentView | undefined): void {
  if (view === undefined) return void outdate(['assignments/view', 'panel/watch', 'inbox/watch']);
  // An action's response also lists actions that require rights. If shown as buttons, they would vanish on reload.
  const value = { ...view, actions: [], isUnchecked: true };
  void reloadWatched('panel/watch', (panel) => ({ ...panel, assignment: { ok: true, value } }));
}

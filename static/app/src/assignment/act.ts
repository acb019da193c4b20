import { type UseMutationResult, useMutation } from '@tanstack/react-query';
import type { Answer } from '../../../../src/app/contract';
import type { AssignmentView } from '../../../../src/assignments/api/panel-contract';
import { ask, type Input, outdate, queries, query } from '../api';
import { withRequestId } from '../request-id';

type Request = Omit<Input<'assignments/act'>, 'requestId'>;
export type Acting = UseMutationResult<Answer<AssignmentView>, Error, Request>;

const send = withRequestId((request: Request, requestId) => ask('assignments/act', { ...request, requestId }));

/** The panel shows the answer at once. A refusal usually means that the page is out of date. */
export const useActing = (): Acting =>
  useMutation({
    mutationFn: send,
    onSuccess: async (answer) => {
      const { queryKey } = query('assignments/view');
      // A read that began earlier would bring back the old buttons.
      await queries.cancelQueries({ queryKey });
      if (answer.ok) queries.setQueryData(queryKey, answer);
      else void outdate(['assignments/view', 'assignments/offers']);
    },
  });

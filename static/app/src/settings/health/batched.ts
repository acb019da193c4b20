import { type UseQueryResult, useQuery } from '@tanstack/react-query';
import type { Answer } from '../../../../../src/app/contract';
import { productDownIn } from '../../../../../src/base/shared/known-states';
import { ask, type CallName, type CallValue, query } from '../../api';

type Batch = {
  readonly calls: { name: CallName; input: unknown }[];
  readonly answers: Promise<Answer<readonly unknown[]>>;
};

let collecting: Batch | undefined;

function openBatch(): Batch {
  const calls: Batch['calls'] = [];
  const answers = new Promise((resolve) => setTimeout(resolve)).then((): Batch['answers'] => {
    collecting = undefined;
    return calls.length > 1 ? ask('health/batch', { calls }) : Promise.resolve({ ok: true, value: [] });
  });
  return { calls, answers };
}

export const isJiraDown = (error: unknown): boolean =>
  error instanceof Error && productDownIn(error.message) === 'jira';

/** Like `ask`, but reads that start together are sent as one call. A read that gets no answer that way is sent alone. */
export const askBatched: typeof ask = async (name, ...input) => {
  collecting ??= openBatch();
  const index = collecting.calls.push({ name, input: input[0] }) - 1;
  // One slow read can make the whole batch time out, and must not hide what the others return.
  const answers = await collecting.answers.catch((error: unknown) => {
    if (isJiraDown(error)) throw error;
    return undefined;
  });
  if (answers?.ok === false) return answers;
  return (answers?.value[index] as Answer<CallValue<typeof name>> | null | undefined) ?? ask(name, ...input);
};

export const batchedQuery: typeof query = (name, ...input) => ({
  ...query(name, ...input),
  queryFn: () => askBatched(name, ...input),
});

export const useBatched = <C extends CallName>(
  ...call: Parameters<typeof ask<C>>
): UseQueryResult<Answer<CallValue<C>>> => useQuery(batchedQuery<C>(...call));

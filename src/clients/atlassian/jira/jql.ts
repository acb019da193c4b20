import * as z from 'zod/mini';
import { PermanentError } from '../../../base/shared/errors';
import { readOrThrow } from '../../../base/shared/parse';
import { type ProductCalls, postJira } from '../calls';

/** An odd entry could be an error, so it makes the answer unreadable. */
const messages = z._default(z.array(z.string()), []);
const parsed = z.object({ queries: z.array(z.object({ errors: messages, warnings: messages })) });

/** Costs one REST point. */
async function validate(
  send: ProductCalls['asApp'],
  queries: readonly string[],
): Promise<z.output<typeof parsed>['queries']> {
  const body = await send({ ...postJira(['jql', 'parse'], { queries }), query: [['validation', 'strict']] });
  return readOrThrow(parsed, body, 'jira query').queries;
}

/** Returns Jira's objections to each query. A value that doesn't exist can be an error or a warning. */
export const fetchJqlErrors = async (
  send: ProductCalls['asApp'],
  queries: readonly string[],
): Promise<readonly (readonly string[])[]> =>
  (await validate(send, queries)).map(({ errors, warnings }) => [...errors, ...warnings]);

/**
 * Jira can answer a query that names an unknown field or value with an empty result instead of a 400. Call this before
 * believing an empty result: it throws that 400. Warnings don't count, because valid searches get them too.
 */
export async function throwIfInvalid(send: ProductCalls['asApp'], jql: string): Promise<void> {
  const errors = (await validate(send, [jql])).flatMap((query) => query.errors);
  if (errors.length > 0) throw new PermanentError('jira-400', { explanation: errors.join(' ') });
}

import { AsyncLocalStorage } from 'node:async_hooks';
import { z } from 'zod';
import type { Sandbox } from '../../sandbox/sandbox';
import { bodyOf } from '../support/kvs';

/**
 * The promises follow approvals through the web API. A token gets a 404 while its subject is hidden from Baton, or gone,
 * and the promises would miss what happens meanwhile. So for their reads alone, the store says that access was just checked.
 */

const observing = new AsyncLocalStorage<true>();

const ACCESS_CACHE_PREFIX = 'visible:';
const ACCESS_CACHE_MS = 5 * 60_000;

const rows = z.array(z.looseObject({ key: z.string() }));
const batchAnswer = z.object({ successfulKeys: rows, failedKeys: rows });
const isAccessRow = ({ key }: { key: string }): boolean => key.startsWith(ACCESS_CACHE_PREFIX);

/** Returns a 404 only for an approval that was deleted. */
export const observeApproval = (
  sandbox: Sandbox,
  { url, secret }: Record<'url' | 'secret', string>,
  id: string,
): Promise<Response> =>
  observing.run(true, () =>
    sandbox.webTrigger(`${url}/v1/approvals/${id}`, { method: 'GET', headers: { authorization: `Bearer ${secret}` } }),
  );

export function withObserverAccess(sandbox: Sandbox): Sandbox {
  const { handle } = sandbox.kvs;
  sandbox.kvs.handle = async (installation, path, request) => {
    const answer = await handle(installation, path, request);
    if (!observing.getStore() || !path.endsWith('/batch/get') || answer.status !== 200) return answer;

    const { successfulKeys, failedKeys } = batchAnswer.parse(bodyOf(answer));
    const value = { v: 1, expiresAt: sandbox.clock.now() + ACCESS_CACHE_MS };
    const granted = [...successfulKeys, ...failedKeys].filter(isAccessRow).map(({ key }) => ({ key, value }));
    const body = {
      successfulKeys: [...successfulKeys.filter((row) => !isAccessRow(row)), ...granted],
      failedKeys: failedKeys.filter((row) => !isAccessRow(row)),
    };
    return { ...answer, text: JSON.stringify(body) };
  };
  return sandbox;
}

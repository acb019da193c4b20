import type { Wait } from '../../base/ports';
import { createLease } from '../../base/runtime/lease';
import { ConflictError, TransientError } from '../../base/shared/errors';
import type { SearchedWorkspace } from './slack-members';

type Deps = Parameters<typeof createLease>[0] & { wait: Wait };

type TurnWork<T> = {
  /** Must call Slack through these workspaces, which start no call that could outlast the turn. */
  readonly lookUp: (workspaces: readonly SearchedWorkspace[]) => Promise<T>;
  /** Returns the result if another invocation has cached all of it in the meantime. */
  readonly loadIfCached: () => Promise<T | undefined>;
};

const LEASE = 'people-lookups';
/** A turn usually takes a second. Waiting for it here spares the queue, which limits the tasks per minute. */
const WAITS_MS = [500, 1_000, 2_000, 2_000, 2_000, 2_000];
export const NEXT_TURN_SECONDS = 5;

/** Other invocations kept the turn, so nothing was looked up. */
export class NoTurnError extends TransientError {}

/**
 * Lets one invocation at a time look people up in Slack, so that the limit on concurrent lookups also holds for work
 * that is spread over several.
 */
export function createLookupTurns(deps: Deps) {
  const withLease = createLease(deps);

  return async function runInTurn<T>(workspaces: readonly SearchedWorkspace[], work: TurnWork<T>): Promise<T> {
    for (const waitMs of WAITS_MS) {
      try {
        return await withLease(LEASE, ({ assertHeld }) =>
          work.lookUp(workspaces.map((workspace) => withGuard(workspace, assertHeld))),
        );
      } catch (error) {
        if (!(error instanceof ConflictError)) throw error;
      }
      await deps.wait(waitMs);
      const cached = await work.loadIfCached();
      if (cached !== undefined) return cached;
    }
    throw new NoTurnError('person-not-resolved', { retryAfterMs: NEXT_TURN_SECONDS * 1_000 });
  };
}

function withGuard(workspace: SearchedWorkspace, assertHeld: () => void): SearchedWorkspace {
  function guarded<T>(call: () => Promise<T>): Promise<T> {
    assertHeld();
    return call();
  }
  return {
    ...workspace,
    fetchUser: async (user) => guarded(() => workspace.fetchUser(user)),
    fetchUserByEmail: async (email) => guarded(() => workspace.fetchUserByEmail(email)),
    listUsers: async (cursor) => guarded(() => workspace.listUsers(cursor)),
  };
}

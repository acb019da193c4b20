import type { Log } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { slackUserKey } from './core/identity';
import type { SearchedWorkspace } from './slack-members';

type Deps = { log: Log; workspaces: () => Promise<readonly Pick<SearchedWorkspace, 'team' | 'listUsers'>[]> };

/**
 * Fetches display names to show in a list, keyed by workspace and user. Reads only one page per workspace, so some
 * names are missing in large workspaces.
 */
export function createSlackNames({ log, workspaces }: Deps) {
  async function fetchNames({ team, listUsers }: Pick<SearchedWorkspace, 'team' | 'listUsers'>) {
    try {
      const { items } = await listUsers();
      return items.flatMap(({ id, name }) =>
        name === undefined ? [] : [[slackUserKey({ team, user: id }), name] as const],
      );
    } catch (error) {
      // Log the failure and continue, because the list is still useful without names.
      if (!(error instanceof TransientError || error instanceof PermanentError)) throw error;
      log.warn('slack-names-failed', { team, ...describeError(error) });
      return [];
    }
  }

  return async (teams: ReadonlySet<SlackTeamId>): Promise<ReadonlyMap<string, string>> => {
    const wanted = (await workspaces()).filter(({ team }) => teams.has(team));
    return new Map((await inParallel(wanted, fetchNames)).flat());
  };
}

export type SlackNames = ReturnType<typeof createSlackNames>;

import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { ok } from '../../base/shared/result';
import { byPrefix } from '../../messaging/bridge/engine';
import type { SlackMessage } from '../../messaging/core/model';
import type { EngineHistory } from '../../messaging/delivery/describe';
import { searchRows } from '../../messaging/delivery/history/search';
import { createPreferences } from '../../messaging/delivery/preferences';
import { digestNote } from '../../messaging/digest/history';
import { createViewerNames } from '../../site/subjects/access/viewer-names';
import type { Services } from '../module';
import { createHistoryCalls } from './calls';
import type { SlackTargetView } from './contract';
import type { EngineWithTrail } from './engine';
import { REASONS } from './reasons';
import { createReplay } from './replay';
import { createUnconfirmedResolver } from './unconfirmed';

/** Joins the descriptions and trails of all record types. */
export async function openEngineHistory(
  services: Services,
  engines: readonly EngineWithTrail[],
): Promise<EngineHistory> {
  const types = await Promise.all(
    services.recordTypes.map(async ({ prefix, history }) => ({ prefix, ...(await history(services)) })),
  );

  return {
    async describe(rows) {
      const described = types.flatMap(({ prefix, describe }) => {
        const own = rows.filter(({ record }) => record.startsWith(prefix));
        return own.length === 0 ? [] : [describe(own)];
      });
      return new Map((await Promise.all(described)).flatMap((each) => [...each]));
    },
    async loadTrail(subject, person) {
      const trails = await Promise.all(engines.map((each) => each.loadTrail(services, subject, person)));
      return { records: trails.flatMap(({ records }) => records), notes: trails.flatMap(({ notes }) => notes) };
    },
    productOf: (row) => byPrefix(types, row.record)?.productOf?.(row) ?? 'jira',
  };
}

/** Creates the calls for the notification history, which covers all record types. */
export async function openHistoryCalls(services: Services, engines: readonly EngineWithTrail[]) {
  const names = createViewerNames(services);
  const engine = await openEngineHistory(services, engines);
  const { loadSnapshot } = services.delivery;
  const replay = createReplay({ ...services, loadSnapshot });
  return createHistoryCalls({
    notifications: services.notifications,
    search: (search) => searchRows(services, search),
    replay,
    resolve: createUnconfirmedResolver({ ...services, loadSnapshot, replay }),
    async retryAction(key, by) {
      const row = await services.notifications.load(key);
      if (row?.kind === 'state-property') return ok((await replay.rewrite(key, by)) > 0 ? 'queued' : 'running');
      if (row?.kind !== 'effect') return undefined;
      return (await byPrefix(services.recordTypes, row.record)?.history(services))?.retryAction?.(row, by);
    },
    loadDigestNote: async (account) => digestNote(await createPreferences(services).load(account)),
    fetchSlackTarget: (message) => fetchSlackTarget(services, message),
    listLaterRequests: (search) =>
      Promise.all(engines.flatMap((each) => each.listLaterRequests?.(services, search) ?? [])),
    engine,
    names,
    words: REASONS,
  });
}

/** Falls back to IDs, because History is needed most while Slack is down or disconnected. */
async function fetchSlackTarget({ people, log }: Services, { team, user }: SlackMessage): Promise<SlackTargetView> {
  const workspace = (await people.workspaceNames()).get(team) ?? team;
  if (user === undefined) return { workspace };
  const member = await people.fetchMember({ team, user }).catch((error: unknown) => {
    if (!(error instanceof TransientError || error instanceof PermanentError)) throw error;
    log.warn('slack-name-not-found', { team, ...describeError(error) });
    return undefined;
  });
  return { workspace, user: { id: user, name: member?.fullName ?? member?.name } };
}

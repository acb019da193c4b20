import { describeError, PermanentError, TransientError } from '../../base/shared/errors';
import { ok } from '../../base/shared/result';
import { byPrefix } from '../../messaging/bridge/engine';
import type { Notification, SlackMessage } from '../../messaging/core/model';
import type { EngineHistory } from '../../messaging/delivery/describe';
import { searchRows } from '../../messaging/delivery/history/search';
import { createPreferences } from '../../messaging/delivery/preferences';
import { createLinkTo } from '../../messaging/delivery/sending/slack-surface';
import { digestNote } from '../../messaging/digest/history';
import { createViewerNames } from '../../site/subjects/access/viewer-names';
import type { Services } from '../module';
import { createHistoryCalls } from './calls';
import type { SlackTargetView } from './contract';
import { countMessages } from './counts/count-messages';
import type { EngineWithTrail } from './engine';
import { PAST_REASONS } from './reasons';
import { createReplay } from './replay';
import { createUnconfirmedResolver } from './unconfirmed';

/**
 * Joins what all record types and engines know about their notifications. A subject's trail lists its records, with
 * notes on why a person got no message.
 */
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
        const rowsOfType = rows.filter(({ record }) => record.startsWith(prefix));
        return rowsOfType.length === 0 ? [] : [describe(rowsOfType)];
      });
      return new Map((await Promise.all(described)).flatMap((details) => [...details]));
    },
    async loadTrail(subject, person) {
      const trails = await Promise.all(engines.map((engine) => engine.loadTrail(services, subject, person)));
      return { records: trails.flatMap(({ records }) => records), notes: trails.flatMap(({ notes }) => notes) };
    },
    productOf: (row) => byPrefix(types, row.record)?.productOf?.(row) ?? 'jira',
  };
}

/** Creates the calls for the notification history, which covers all record types. */
export async function openHistoryCalls(services: Services, engines: readonly EngineWithTrail[]) {
  const names = createViewerNames(services);
  const engineHistory = await openEngineHistory(services, engines);
  const { loadSnapshot } = services.delivery;
  const replay = createReplay({ ...services, loadSnapshot });
  return createHistoryCalls({
    notifications: services.notifications,
    search: (search) => searchRows(services, search),
    countMessages: (from) => countMessages(services, from),
    replay,
    resolve: createUnconfirmedResolver({ ...services, loadSnapshot, replay }),
    async retryAction(key, by) {
      const row = await services.notifications.load(key);
      if (row?.kind === 'state-property') {
        const queued = await replay.rewrite(key, by);
        return ok(queued > 0 ? 'queued' : 'running');
      }
      if (row?.kind !== 'effect') return undefined;
      const recordHistory = await byPrefix(services.recordTypes, row.record)?.history(services);
      return recordHistory?.retryAction?.(row, by);
    },
    loadDigestNote: async (account) => digestNote(await createPreferences(services).load(account)),
    fetchSlackTarget: (message) => fetchSlackTarget(services, message),
    fetchSlackUrl: (row) => fetchSlackUrl(services, row),
    listLaterRequests: (search) =>
      Promise.all(engines.flatMap((engine) => engine.listLaterRequests?.(services, search) ?? [])),
    engine: engineHistory,
    names,
    words: PAST_REASONS,
  });
}

/** Falls back to the user's ID, because History is needed most while Slack is down or disconnected. */
async function fetchSlackTarget({ people, log }: Services, { team, user }: SlackMessage): Promise<SlackTargetView> {
  const workspace = (await people.workspaceNames()).get(team);
  if (user === undefined) return { workspace };
  const member = await people.fetchMember({ team, user }).catch((error: unknown) => {
    if (!(error instanceof TransientError || error instanceof PermanentError)) throw error;
    log.warn('slack-name-not-found', { team, ...describeError(error) });
    return undefined;
  });
  return { workspace, user: { id: user, name: member?.fullName ?? member?.name } };
}

/** There is no link to a message that was never posted or has been deleted, and none while Slack is down. */
async function fetchSlackUrl(services: Services, row: Notification): Promise<string | undefined> {
  const shownIn =
    row.slack?.posted || row.listedIn === undefined ? row : await services.notifications.load(row.listedIn);
  if (shownIn?.slack?.posted === undefined) return undefined;
  return createLinkTo(services)(shownIn).catch((error: unknown) => {
    if (!(error instanceof TransientError || error instanceof PermanentError)) throw error;
    services.log.info('slack-link-not-found', describeError(error));
    return undefined;
  });
}

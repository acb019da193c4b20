import type { Host } from '../../base/ports';
import { type ClickedCopy, type ClickedRow, clickedCopyOf, clickedRowKey } from '../../base/runtime/submission';
import type { SlackTeamId } from '../../base/shared/brand';
import { isExternal } from '../../base/shared/brand';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Quota } from '../../clients/atlassian/quota';
import type { MailApi } from '../../clients/mail/mail-api';
import type { Pacing } from '../../clients/slack/rate-pacing';
import type { Directory } from '../../site/people/directory';
import type { SubjectServices } from '../../site/subjects/services';
import type { Site } from '../core/delivery';
import type { Notifier } from '../core/notifier';
import { createChannelWatch } from '../workspaces/channel-watch';
import type { SlackClients } from '../workspaces/clients';
import { isInShadow, mayReadTitles } from '../workspaces/confirmed-channels';
import { createMembership } from '../workspaces/membership';
import { defaultConnectionOf, isUsable } from '../workspaces/model';
import { createOutages, type Outages } from './failures/outages';
import { reviewFailedWrites } from './failures/recovery';
import type { ReadersAccessDeps } from './hiding/hide-subject';
import { createListRows } from './lists/list-rows';
import type { OpenHome } from './open-homes';
import { createPreferences } from './preferences';
import { createCopyContent } from './sending/clicked-copies';
import { createDelivery } from './sending/deliver';
import type { Pauses } from './sending/deliver-batch';
import { createEmailSurface, createRewordSurface } from './sending/email-surface';
import { createLinkTo, createSlackSurface } from './sending/slack-surface';
import { createSubjectSurface } from './sending/subject-surface';
import type { DeliveryContext, Surfaces } from './sending/surfaces';
import type { NotificationStore } from './store';

/** A record type that tracks its writes to the subject can use `surfaces` to override how they are made. */
export type RecordNotifier = Notifier & { readonly surfaces?: Pick<Surfaces, 'effect' | 'property'> };

type Deps = Host &
  SlackClients &
  ReadersAccessDeps &
  Pick<SubjectServices, 'subjects' | 'access' | 'homes'> & {
    jira: Jira;
    confluence: Pick<Confluence, 'fetchLicense'>;
    mail: MailApi;
    notifications: NotificationStore;
    directory: Directory;
    quota: Pick<Quota, 'pausedUntil' | 'admitBulk'>;
  };

/** Work that delivery leaves to the Slack bridge. */
type SlackFollowUps = {
  queueCopySync: (copy: ClickedCopy) => Promise<void>;
  queueHomeCheck: (home: OpenHome) => Promise<void>;
};

/**
 * Connects delivery to Slack, email and the subjects. `loadNotifier` returns undefined if no module owns the record.
 */
export function createDeliveryServices(
  deps: Deps,
  loadNotifier: (record: string) => Promise<RecordNotifier | undefined>,
  { queueCopySync, queueHomeCheck }: SlackFollowUps,
) {
  const { jira, mail, subjects, connections, clientOf, pacing } = deps;
  const outages = createOutages(deps, 'slack');

  async function site(): Promise<Site> {
    const { connections: all, settings, mechanism } = await connections.all();
    const defaultConnection = defaultConnectionOf(all);
    const usable = [
      ...all.filter((connection) => connection === defaultConnection),
      ...all.filter((connection) => connection !== defaultConnection && isUsable(connection)),
    ];
    const workspaces = usable.map((connection) => ({
      team: connection.team,
      channel: connection.defaultChannel,
      isUnconfirmed: (id: string) => !mayReadTitles(connection, id),
      isInShadow: (id: string) => isInShadow(connection, id),
    }));
    const disconnected = all.filter((connection) => !isUsable(connection)).map(({ name }) => name);
    return { mode: settings.delivery, mechanism, disconnected, workspaces, listed: all.map(({ team }) => team) };
  }

  /** The path of Baton's page for an email's link, in a product that the reader has. Readers from outside get none. */
  async function resolvePagePath({ row, snapshot }: DeliveryContext): Promise<string | undefined> {
    if (row.recipient === undefined || isExternal(row.recipient) || row.outside) return undefined;
    // Records without a subject belong to pools, which are in Jira.
    const kind = snapshot.subject?.kind ?? 'work-item';
    // Jira emails only people who can open the work item, but the reader of a hidden page may not have Confluence.
    const isProductUnknown = kind === 'page' && row.hidden;
    return deps.homes.resolvePath(row.recipient, isProductUnknown ? undefined : kind);
  }

  const slack = createSlackSurface({
    connections,
    clientOf,
    outages,
    quota: deps.quota,
    watchChannel: createChannelWatch(deps),
    behavior: async () => (await connections.all()).settings,
  });
  const listRows = createListRows(deps);
  /** The Slack IDs (`ts`) of the messages that this invocation has updated, by row. */
  const updatedTsByRow = new Map<string, string | undefined>();
  const email = createEmailSurface({
    jira: { notify: jira.notify, fetchEmails: deps.directory.fetchEmails },
    mail,
    subjects,
    confluence: deps.confluence,
  });
  const subjectSurface = createSubjectSurface(subjects);
  const loadSurfaces = async (record: string) => (await loadNotifier(record))?.surfaces ?? subjectSurface;
  const loadSnapshot: Notifier['snapshot'] = async (record) => (await loadNotifier(record))?.snapshot(record);
  const { notify, runTask } = createDelivery({
    ...deps,
    site,
    directory: deps.directory,
    preferences: createPreferences(deps),
    pauses: pausesOf(pacing, outages),
    loadSnapshot,
    reviewFailedWrites: (snapshot, rows) => reviewFailedWrites(deps, snapshot, rows),
    afterRedraw: syncMissedCopy,
    queueHomeCheck,
    linkTo: createLinkTo({ connections, clientOf }),
    fetchChannelMembers: createMembership({ connections, clientOf }),
    surfaces: {
      ...slack,
      update: updateMessageAndList,
      email: async (context) => email({ ...context, pagePath: await resolvePagePath(context) }),
      reword: createRewordSurface(subjects),
      ...subjectSurface,
      effect: async (context) => (await loadSurfaces(context.row.record)).effect(context),
      property: async (context) => (await loadSurfaces(context.row.record)).property(context),
    },
  });

  /** A row can have a Slack message of its own, a line in a list, or both. */
  async function updateMessageAndList(context: DeliveryContext): Promise<void> {
    const { row, snapshot } = context;
    updatedTsByRow.delete(row.key);
    const isOnlyInList = row.listedIn !== undefined && row.slack?.posted === undefined;
    if (!isOnlyInList) await slack.update(context);
    await listRows.syncLine(row, snapshot);
    updatedTsByRow.set(row.key, row.slack?.posted?.ts);
  }

  /** Queues a repair if the update didn't reach the very message that was clicked: see `sending/clicked-copies.ts`. */
  async function syncMissedCopy(clicked: ClickedRow): Promise<void> {
    const copy = clickedCopyOf(clicked);
    if (copy !== undefined && updatedTsByRow.get(copy.row) !== copy.ts) await queueCopySync(copy);
  }

  return {
    notify,
    runTask,
    /** Redraws a clicked message, unless this invocation has already updated it. */
    async redraw(record: string, clicked: ClickedRow): Promise<void> {
      await (updatedTsByRow.has(clickedRowKey(clicked)) ? syncMissedCopy(clicked) : runTask({ record, clicked }));
    },
    renderCopy: createCopyContent({ ...deps, directory: deps.directory, loadSnapshot, render: slack.render }),
    loadSnapshot,
    loadNotifier,
  };
}

export type DeliveryServices = ReturnType<typeof createDeliveryServices>;

const METHODS = { post: 'chat.postMessage', update: 'chat.update' } as const;

/** Shares Slack's rate limits and outages among all invocations that send or update messages. */
function pausesOf(pacing: Pacing, outages: Outages): Pauses {
  const callsIn = (teams: readonly SlackTeamId[]) =>
    teams.flatMap((team) => Object.values(METHODS).map((method) => ({ method, team })));
  return {
    refs: (teams) => [...pacing.refs(callsIn(teams)), outages.ref],
    learn(teams, values) {
      pacing.learn(callsIn(teams), values);
      outages.learn(values);
    },
    until: (team, doing) => pacing.pausedUntil({ method: METHODS[doing], team }),
    stalls: outages,
  };
}

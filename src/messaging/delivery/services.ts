import { type ClickedCopy, type ClickedRow, clickedCopyOf, clickedRowKey } from '../../base/ledger/submission';
import type { Host } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { isExternal } from '../../base/shared/brand';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Quota } from '../../clients/atlassian/quota';
import type { MailApi } from '../../clients/mail/mail-api';
import type { Pacing } from '../../clients/slack/rate-pacing';
import type { Directory } from '../../site/people/directory';
import type { SubjectServices } from '../../site/subjects/services';
import type { Site } from '../core/delivery';
import type { Notifier } from '../core/notifier';
import type { SlackClients } from '../workspaces/clients';
import { isInShadow, mayReadTitles } from '../workspaces/confirmed-channels';
import { createMembership } from '../workspaces/membership';
import { defaultConnectionOf, isUsable } from '../workspaces/model';
import { createOutages, type Outages } from './failures/outages';
import { createListRows } from './lists/list-rows';
import { createPreferences } from './preferences';
import { createCopyContent } from './sending/clicked-copies';
import { createDelivery } from './sending/deliver';
import type { Pauses } from './sending/deliver-batch';
import {
  createEmailSurface,
  createLinkTo,
  createSlackSurface,
  createSubjectSurface,
  type DeliveryContext,
  type Surfaces,
} from './sending/surfaces';
import type { NotificationStore } from './store';

/** A record type that tracks its writes to the subject can use `surfaces` to override how they are made. */
export type RecordNotifier = Notifier & { readonly surfaces?: Pick<Surfaces, 'effect' | 'property'> };

type Deps = Host &
  SlackClients &
  Pick<SubjectServices, 'subjects' | 'access' | 'homes'> & {
    jira: Jira;
    mail: MailApi;
    notifications: NotificationStore;
    directory: Directory;
    quota: Pick<Quota, 'pausedUntil'>;
  };

/**
 * Connects delivery to Slack, email and the subjects. `loadNotifier` returns undefined if no module owns the record.
 */
export function createDeliveryServices(
  deps: Deps,
  loadNotifier: (record: string) => Promise<RecordNotifier | undefined>,
  queueCopySync: (copy: ClickedCopy) => Promise<void>,
) {
  const { jira, mail, subjects, connections, clientOf, pacing } = deps;
  const outages = createOutages(deps, 'slack');

  async function site(): Promise<Site> {
    const { connections: all, settings, mechanism } = await connections.all();
    const first = defaultConnectionOf(all);
    const usable = [...all.filter((each) => each === first), ...all.filter((each) => each !== first && isUsable(each))];
    const workspaces = usable.map((each) => ({
      team: each.team,
      channel: each.defaultChannel,
      isUnconfirmed: (id: string) => !mayReadTitles(each, id),
      isInShadow: (id: string) => isInShadow(each, id),
    }));
    const disconnected = all.filter((each) => !isUsable(each)).map(({ name }) => name);
    return { mode: settings.delivery, mechanism, disconnected, workspaces };
  }

  /** Jira emails only people who can open the work item. Records without a subject belong to pools, which are in Jira. */
  async function resolvePagePath({ row, snapshot }: DeliveryContext): Promise<string | undefined> {
    if (row.recipient === undefined || isExternal(row.recipient) || row.outside) return undefined;
    const kind = snapshot.subject?.kind ?? 'work-item';
    return deps.homes.resolvePath(row.recipient, kind === 'page' && row.hidden ? undefined : kind);
  }

  const slack = createSlackSurface({
    connections,
    clientOf,
    outages,
    quota: deps.quota,
    behavior: async () => (await connections.all()).settings,
  });
  const listRows = createListRows(deps);
  /** The timestamps of the messages that this invocation has updated, by row. */
  const updated = new Map<string, string | undefined>();
  const email = createEmailSurface({ jira, mail, subjects });
  const onSubject = createSubjectSurface(subjects);
  const loadSurfaces = async (record: string) => (await loadNotifier(record))?.surfaces ?? onSubject;
  const loadSnapshot: Notifier['snapshot'] = async (record) => (await loadNotifier(record))?.snapshot(record);
  const { notify, runTask } = createDelivery({
    ...deps,
    site,
    directory: deps.directory,
    preferences: createPreferences(deps),
    pauses: pausesOf(pacing, outages),
    loadSnapshot,
    afterRedraw,
    linkTo: createLinkTo({ connections, clientOf }),
    fetchChannelMembers: createMembership({ connections, clientOf }),
    surfaces: {
      ...slack,
      async update(context) {
        const { row, snapshot } = context;
        updated.delete(row.key);
        if (row.listedIn === undefined || row.slack?.posted !== undefined) await slack.update(context);
        await listRows.syncLine(row, snapshot);
        updated.set(row.key, row.slack?.posted?.ts);
      },
      email: async (context) => email({ ...context, pagePath: await resolvePagePath(context) }),
      ...onSubject,
      effect: async (context) => (await loadSurfaces(context.row.record)).effect(context),
      property: async (context) => (await loadSurfaces(context.row.record)).property(context),
    },
  });

  async function afterRedraw(clicked: ClickedRow): Promise<void> {
    const copy = clickedCopyOf(clicked);
    if (copy !== undefined && updated.get(copy.row) !== copy.ts) await queueCopySync(copy);
  }

  return {
    notify,
    runTask,
    /** Redraws a clicked message, unless this invocation has already updated it. */
    async redraw(record: string, clicked: ClickedRow): Promise<void> {
      await (updated.has(clickedRowKey(clicked)) ? afterRedraw(clicked) : runTask({ record, clicked }));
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

import type { Config } from '../../base/config';
import type { SlackTeamId } from '../../base/shared/brand';
import { findAppId } from '../../clients/slack/app-configuration';
import { linesOf, shownLines } from '../core/list';
import { routeFor } from '../core/mechanism';
import type { ListRef } from '../core/model';
import { withRoute, withSlackUser } from '../core/progress';
import { toStoredAccess } from '../core/stored-access';
import { createOutages } from '../delivery/failures/outages';
import { createBursts } from '../delivery/lists/bursts';
import type { CollectorDeps, ListMember } from '../delivery/lists/collect';
import { createListRows } from '../delivery/lists/list-rows';
import { createPreferences } from '../delivery/preferences';
import { createEmailSender, createSlackSender } from '../delivery/sending/senders';
import { type MessageContent, partsIn, type ReaderContext } from '../templates/content';
import { accountsNamed } from '../templates/phrase';
import { WORDING, wordingIn } from '../templates/store';
import { createClientLoader } from '../workspaces/connections';
import { createListDelivery, type ListReader } from './list-delivery';
import { drawList } from './list-drawing';
import { listContent, listTranscript, renderListMail } from './list-message';
import type { DigestServices } from './services';
import { requireSlackUser } from './slack';

type Deps = Omit<DigestServices, 'inboxes'> & CollectorDeps & { config: Config };

/** Sends the rows that wait for a reader, if their time has come. */
export const sendList = (deps: Deps, list: ListRef): Promise<void> =>
  createBursts(deps).whenDue(list, async (oldest) => {
    const deliver = createListDelivery(deps, list, await openReader(deps, list));
    return deliver(oldest);
  });

/** Looks the reader up again, because their Slack user and their settings may have changed while the rows waited. */
async function openReader(deps: Deps, list: ListRef): Promise<ListReader> {
  const { reader, kind, topic } = list;
  const { store, clock, log, directory, connections, homes } = deps;
  const outages = createOutages(deps, 'slack');
  const preferences = createPreferences(deps);
  const values = await store.getMany([WORDING, outages.ref, ...preferences.refs([reader])]);
  outages.learn(values);
  const readerSettings = preferences.of(reader, values);
  const route = routeFor(readerSettings?.mechanism, (await connections.all()).mechanism);
  const found = await directory.find([reader]);
  const person = found.get(reader);

  /** The list as an email shows it. A post draws its own lines, and uses this content only for History's text. */
  async function compose(members: readonly ListMember[]): Promise<[MessageContent, ReaderContext]> {
    const entryByRecord = new Map(members.map(({ row, entry }) => [row.record, entry]));
    const deadlineZone = members.map(({ row, snapshot }) => snapshot.timeZoneOf?.(row)).find(Boolean);
    const timeZone = readerSettings?.timeZone ?? person?.timeZone ?? deadlineZone;
    const content = listContent(list, [...entryByRecord.values()], { at: clock.now(), timeZone });
    const named = accountsNamed(partsIn(content));
    const people = await directory.find(named);
    await directory.throwIfUnavailable(named, people);
    return [
      content,
      {
        row: { recipient: reader, createdAt: clock.now() },
        people,
        wording: wordingIn(values, log),
        timeZone,
      },
    ];
  }

  return {
    hours: { preferences: readerSettings, profileZone: person?.timeZone },
    address: (row) => withSlackUser(withRoute(row, route), person),

    async post(members, record) {
      await directory.throwIfUnavailable([reader], found);
      const slackUser = requireSlackUser(person);
      const [content, reading] = await compose(members);
      const appId = await resolveAppId(deps, slackUser.team);
      const openMembers = members.map(({ row }) => [row.key, true] as const);
      const stored = { kind, topic, appId, members: openMembers };
      // The list's row is stored before the post, so that a click finds it even if Slack never confirms the post.
      const row = await createListRows(deps).reserve(record, {
        reader,
        slack: { team: slackUser.team, user: slackUser.user },
        lines: stored,
      });
      const shownKeys = new Set(shownLines(linesOf(stored.members)).map(([key]) => key));
      // Access was checked when each row became a member.
      const lines = members
        .filter((member) => shownKeys.has(member.row.key))
        .map((member) => ({ ...member, row: { ...member.row, ...toStoredAccess(member.readerAccess) } }));
      const message = await drawList(deps, { stored, lines }, { ...reading, row }, (await connections.all()).settings);
      const posted = await createSlackSender({ ...deps, outages }).sendDirect(slackUser, () => message, 'list');
      return { posted, transcript: listTranscript(content, reading) };
    },

    async email(members, key) {
      const [content, reading] = await compose(members);
      // Jira can send an email only as a notification about a work item.
      const workItem = members.find(({ entry }) => entry.subject.kind === 'work-item')?.entry.subject.id;
      const { url } = await homes.resolveHome(reader, workItem === undefined ? 'page' : 'work-item');
      await createEmailSender(deps).sendEmail(reader, renderListMail(content, reading, url, topic), { key, workItem });
      return { transcript: listTranscript(content, reading) };
    },
  };
}

/** The Slack app's ID, for the link to App Home. If the app was set up by hand, only Slack knows it. */
async function resolveAppId({ connections, http, config }: Deps, team: SlackTeamId): Promise<string> {
  const token = await createClientLoader({ connections, clientOf: ({ botToken }) => botToken })(team);
  return (await connections.all()).client?.appId ?? findAppId({ http, apiUrl: config.slackApiUrl }, token);
}

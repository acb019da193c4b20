import type { Config } from '../../base/config';
import type { SlackTeamId } from '../../base/shared/brand';
import { findAppId } from '../../clients/slack/app-configuration';
import { peopleInWorkspace } from '../blocks/elements';
import { routeFor } from '../core/mechanism';
import type { ListRef } from '../core/model';
import { withRoute, withSlackUser } from '../core/progress';
import { createOutages } from '../delivery/failures/outages';
import { createBursts } from '../delivery/lists/bursts';
import type { CollectorDeps, ListMember } from '../delivery/lists/collect';
import { createPreferences, quietHoursEnd } from '../delivery/preferences';
import { createEmailSender, createSlackSender } from '../delivery/sending/senders';
import { type MessageContent, partsIn, type ReaderContext } from '../templates/content';
import { accountsNamed } from '../templates/phrase';
import { WORDING, wordingIn } from '../templates/store';
import { createClientFor } from '../workspaces/connections';
import { createListDelivery, type ListReader } from './list-delivery';
import { listContent, listTranscript, renderListMail, renderListMessage } from './list-message';
import type { DigestServices } from './services';
import { requireSlackUser } from './slack';

type Deps = Omit<DigestServices, 'inboxes'> & CollectorDeps & { config: Config };

/** Sends the rows that wait for a reader, if their time has come. */
export const sendList = (deps: Deps, list: ListRef): Promise<void> =>
  createBursts(deps).whenDue(list, async (oldest) =>
    createListDelivery(deps, list, await openReader(deps, list))(oldest),
  );

/** Looks the reader up again, because their Slack user and their settings may have changed while the rows waited. */
async function openReader(deps: Deps, { reader, kind }: ListRef): Promise<ListReader> {
  const { store, clock, log, directory, connections, homes } = deps;
  const [outages, preferences] = [createOutages(deps, 'slack'), createPreferences(deps)];
  const values = await store.getMany([WORDING, outages.ref, ...preferences.refs([reader])]);
  outages.learn(values);
  const own = preferences.of(reader, values);
  const route = routeFor(own?.mechanism, (await connections.all()).mechanism);
  const person = (await directory.find([reader])).get(reader);

  async function compose(members: readonly ListMember[]): Promise<[MessageContent, ReaderContext]> {
    const entries = new Map(members.map(({ row, entry }) => [row.record, entry]));
    const content = listContent(kind, [...entries.values()], clock.now());
    const deadlineZone = members.map(({ row, snapshot }) => snapshot.timeZoneOf?.(row)).find(Boolean);
    return [
      content,
      {
        row: { recipient: reader, createdAt: clock.now() },
        people: await directory.find(accountsNamed(partsIn(content))),
        wording: wordingIn(values, log),
        timeZone: own?.timeZone ?? person?.timeZone ?? deadlineZone,
      },
    ];
  }

  return {
    quietUntil: own && quietHoursEnd(own, clock.now()),
    address: (row) => withSlackUser(withRoute(row, route), person),

    async post(members) {
      const to = requireSlackUser(person);
      const [content, reading] = await compose(members);
      const app = { team: to.team, appId: await appIdOf(deps, to.team) };
      const render = () =>
        renderListMessage(content, { ...reading, people: peopleInWorkspace(to.team, reading.people) }, app);
      const posted = await createSlackSender({ ...deps, outages }).sendDirect(to, render, 'list');
      return { posted, transcript: listTranscript(content, reading) };
    },

    async email(members, key) {
      const [content, reading] = await compose(members);
      const workItem = members.find(({ entry }) => entry.subject.kind === 'work-item')?.entry.subject.id;
      const { url } = await homes.homeOf(reader, workItem === undefined ? 'page' : 'work-item');
      await createEmailSender(deps).sendEmail(reader, renderListMail(content, reading, url), { key, workItem });
      return { transcript: listTranscript(content, reading) };
    },
  };
}

/** Only Slack knows the ID of an app that was set up by hand. */
async function appIdOf({ connections, http, config }: Deps, team: SlackTeamId): Promise<string> {
  const token = await createClientFor({ connections, clientOf: ({ botToken }) => botToken })(team);
  return (await connections.all()).client?.appId ?? findAppId({ http, apiUrl: config.slackApiUrl }, token);
}

import { createWithAppNames } from '../../base/app-names';
import type { Config } from '../../base/config';
import type { Ports } from '../../base/ports';
import type { SlackTeamId } from '../../base/shared/brand';
import { onDemand } from '../../base/shared/lazily';
import type { SlackClient } from '../../clients/slack/client';
import { createPacing } from '../../clients/slack/rate-pacing';
import { type Connection, createConnections } from './connections';
import { createWatch } from './watch';

type Listeners = Omit<Parameters<typeof createWatch>[0], 'log'>;

/** The site's workspaces and their Slack clients. `check` runs when Slack refuses a workspace's token. */
export function createSlackClients(ports: Ports, config: Config, listeners: Listeners) {
  const pacing = createPacing(ports);
  const connections = createConnections(ports);
  const withAppNames = createWithAppNames(async () => (await connections.all()).appNames);
  const web = { http: ports.http, apiUrl: config.slackApiUrl, pacing, reword: withAppNames };
  const watch = createWatch({ log: ports.log, ...listeners });
  // Loaded on demand, because a click is answered through its response URL and needs no client.
  const client = (token: string, team?: SlackTeamId, moved?: Connection['movedChannels']): SlackClient =>
    onDemand(async () => (await import('../../clients/slack/client')).createSlackClient(web, token, team, moved));
  const plainClientOf = ({ botToken, team, movedChannels }: Connection) => client(botToken, team, movedChannels);

  return {
    connections,
    withAppNames,
    pacing,
    clientOf: (connection: Connection) => watch(connection, plainClientOf(connection)),
    /** A client that doesn't check for a lost connection when a call is refused. */
    plainClientOf,
    /** A client for a token that isn't part of a connection yet. */
    client,
  };
}

export type SlackClients = ReturnType<typeof createSlackClients>;

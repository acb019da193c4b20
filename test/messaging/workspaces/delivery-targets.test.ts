import { describe, expect, it } from 'vitest';
import { APP_NAME } from '../../../src/base/app-names';
import { TransientError } from '../../../src/base/shared/errors';
import type { Delivery } from '../../../src/messaging/core/delivery';
import { createDeliveryTargets } from '../../../src/messaging/workspaces/delivery-targets';
import { type Connection, NO_SECRETS } from '../../../src/messaging/workspaces/model';
import { partnerWorkspace, workspace } from '../../sandbox/slack/given-slack';
import { connection, givenTwin, team } from './given-connections';

const SCOPES = ['channels:read', 'groups:read', 'channels:join'];
const ACME = connection({ name: 'Acme' });
const HARBOUR = connection({ team: team('T2'), botToken: 'xoxb-2', name: 'Harbour', isDefault: false });
const RELEASES = { id: 'CIN', name: 'as it was called once' };
const DEFAULT_CHANNEL = { id: 'COUT', name: 'elsewhere' };
const here = { team: team('T1'), name: 'Acme' };

type Clients = Parameters<typeof createDeliveryTargets>[0]['clientOf'];
type Setting = { scopes?: readonly string[]; connections?: readonly Connection[]; client?: ReturnType<Clients> };

function givenTargets({ scopes = SCOPES, connections = [ACME, HARBOUR], client }: Setting = {}) {
  const base = workspace({ scopes });
  const channels = [...base.channels, { id: 'COLD', name: 'old', members: [], archived: true }];
  const other = { ...partnerWorkspace, app: { ...partnerWorkspace.app, scopes } };
  const twin = givenTwin({ workspaces: [{ ...base, channels }, other] });
  const deliveryTargets = createDeliveryTargets({
    connections: { all: async () => ({ ...NO_SECRETS, connections }), change: () => expect.unreachable() },
    clientOf: client === undefined ? twin.clientOf : () => client,
  });
  return { ...twin, deliveryTargets };
}

describe('a delivery target', () => {
  it.each<[string, Delivery, object]>([
    ['for direct messages is the default workspace if none is named', { mode: 'direct' }, { workspace: here }],
    [
      'for direct messages is the named workspace',
      { mode: 'direct', workspace: team('T2') },
      { workspace: { team: 'T2', name: 'Harbour' } },
    ],
    [
      'is returned with the channel’s current name',
      { mode: 'channel', workspace: team('T1'), channel: RELEASES },
      { workspace: here, channel: { id: 'CIN', name: 'releases' } },
    ],
    [
      'is a channel in the default workspace if no workspace is named',
      { mode: 'both', channel: RELEASES },
      { workspace: here, channel: { id: 'CIN', name: 'releases' } },
    ],
    [
      'may be a channel that Baton has yet to join',
      { mode: 'both', channel: { id: 'COUT', name: 'x' } },
      { workspace: here, channel: { id: 'COUT', name: 'elsewhere' } },
    ],
  ])('%s', async (_what, delivery, place) => {
    expect(await givenTargets().deliveryTargets.inspect(delivery)).toEqual({ ok: true, value: place });
  });

  it('is the default channel if none is named', async () => {
    const connections = [connection({ name: 'Acme', defaultChannel: DEFAULT_CHANNEL })];

    expect(await givenTargets({ connections }).deliveryTargets.inspect({ mode: 'channel' })).toEqual({
      ok: true,
      value: { workspace: here, channel: DEFAULT_CHANNEL },
    });
  });

  it('is the next workspace if the default one is broken', async () => {
    const connections = [connection({ state: { status: 'revoked', since: 1 } }), HARBOUR];

    expect(await givenTargets({ connections }).deliveryTargets.inspect({ mode: 'direct' })).toMatchObject({
      ok: true,
      value: { workspace: { team: 'T2' } },
    });
  });

  it('for direct messages is valid without a Slack connection', async () => {
    expect(await givenTargets({ connections: [] }).deliveryTargets.inspect({ mode: 'direct' })).toEqual({
      ok: true,
      value: {},
    });
  });

  const archived = [connection({ name: 'Acme', defaultChannel: { id: 'COLD', name: 'old' } })];
  const dead = [connection({ name: 'Acme', botToken: 'xoxb-dead' })];
  const lost = [connection({ name: 'Acme', state: { status: 'uninstalled', since: 1 } })];
  const T1 = team('T1');
  it.each<[string, Delivery, readonly Connection[], string, RegExp]>([
    [
      'a workspace that is not connected to this site',
      { mode: 'direct', workspace: team('T9') },
      [ACME, HARBOUR],
      'workspace',
      /choose Acme, Harbour, or connect/,
    ],
    [
      'a workspace if Slack is not connected',
      { mode: 'direct', workspace: T1 },
      [],
      'workspace',
      /Connect one under Slack and email/,
    ],
    [
      'a disconnected workspace',
      { mode: 'direct', workspace: T1 },
      lost,
      'workspace',
      /to Acme is gone\. Select “Authorize again”/,
    ],
    ['a channel if Slack is not connected', { mode: 'channel' }, [], 'mode', /not be channel: Slack is not connected/],
    ['a missing channel', { mode: 'both' }, [ACME], 'channel', /Acme has no default channel either\. Choose one here/],
    [
      'an archived channel',
      { mode: 'both', channel: { id: 'COLD', name: 'x' } },
      [ACME],
      'channel',
      /post in: the channel is archived\./,
    ],
    [
      'an archived default channel',
      { mode: 'both' },
      archived,
      'channel',
      /default channel of Acme, #old, fails: the channel is archived/,
    ],
    [
      'a private channel that Baton is not in',
      { mode: 'both', channel: { id: 'GSECRET', name: 'x' } },
      [ACME],
      'channel',
      new RegExp(`invite ${APP_NAME} there with /invite`),
    ],
    [
      'a channel in another workspace',
      { mode: 'both', workspace: team('T2'), channel: { id: 'COUT', name: 'x' } },
      [ACME, HARBOUR],
      'channel',
      /does not exist/,
    ],
    [
      'a channel in a workspace whose token is invalid',
      { mode: 'both', channel: RELEASES },
      dead,
      'channel',
      /invalid_auth.*“Authorize again”/,
    ],
  ])('cannot be %s', async (_what, delivery, connections, at, problem) => {
    expect(await givenTargets({ connections }).deliveryTargets.inspect(delivery)).toEqual({
      ok: false,
      error: { at, problem: expect.stringMatching(problem) },
    });
  });

  it('cannot be inspected during a Slack outage', async () => {
    const down = () => Promise.reject(new TransientError('http-503'));
    const client = { fetchChannel: down, joinChannel: down, listChannels: down };

    await expect(givenTargets({ client }).deliveryTargets.inspect({ mode: 'both', channel: RELEASES })).rejects.toThrow(
      'http-503',
    );
  });
});

const OUTSIDE: Delivery = { mode: 'both', workspace: team('T1'), channel: { id: 'COUT', name: 'elsewhere' } };

it('joins the channel in inspectAndJoin(), but not in inspect()', async () => {
  const { deliveryTargets, slack } = givenTargets();

  await deliveryTargets.inspect(OUTSIDE);
  const before = slack.counts()['conversations.join'];
  const entered = await deliveryTargets.inspectAndJoin(OUTSIDE);

  expect(before).toBeUndefined();
  expect(entered).toMatchObject({ ok: true });
  expect(slack.counts()['conversations.join']).toBe(1);
});

it('reports why Baton cannot join the channel in inspectAndJoin()', async () => {
  const { deliveryTargets } = givenTargets({ scopes: ['channels:read', 'groups:read'] });

  expect(await deliveryTargets.inspectAndJoin(OUTSIDE)).toMatchObject({
    ok: false,
    error: { at: 'channel', problem: expect.stringMatching(/does not let Baton in \(missing_scope\)/) },
  });
});

it('describes a target without calling Slack', async () => {
  const { deliveryTargets, slack } = givenTargets({
    connections: [connection({ name: 'Acme', defaultChannel: DEFAULT_CHANNEL })],
  });

  const described = await Promise.all([
    deliveryTargets.describe({ mode: 'channel' }),
    deliveryTargets.describe({ mode: 'direct' }),
    deliveryTargets.describe({ mode: 'both', workspace: team('T9') }),
  ]);

  expect(described).toEqual([{ workspace: here, channel: DEFAULT_CHANNEL }, { workspace: here }, {}]);
  expect(slack.counts()).toEqual({});
});

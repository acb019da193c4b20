import { describe, expect, it } from 'vitest';
import { ConflictError } from '../../../src/base/shared/errors';
import { err, ok } from '../../../src/base/shared/result';
import {
  connectWorkspace,
  makeDefault,
  markWorkspace,
  moveChannel,
  removeWorkspace,
} from '../../../src/messaging/workspaces/changes';
import { defaultConnectionOf, NO_SECRETS, type SlackSecrets } from '../../../src/messaging/workspaces/model';
import { START } from '../../support/fake-ports';
import { accepted, connection, givenConnections, installed, SIGNING, team } from './given-connections';

const FIRST = {
  v: 1,
  signingSecrets: [SIGNING],
  connections: [
    { team: 'T1', teamName: 'Lighthouse', botUser: 'UBOT', botToken: 'xoxb-1', connectedAt: START - 5_000 },
  ],
};

describe('the stored connections', () => {
  it('in format version 1 are read as one healthy workspace', async () => {
    const { store, open } = givenConnections();
    await store.setSecret('slack', FIRST);

    const found = await open().all();

    expect(found.signingSecrets).toEqual([{ secret: SIGNING, since: START - 5_000 }]);
    expect(found.connections).toEqual([connection({ installedAt: START - 5_000, installedBy: undefined, scopes: [] })]);
  });

  it('in format version 1 are upgraded by the first change', async () => {
    const { store, open } = givenConnections();
    await store.setSecret('slack', FIRST);

    await open().change((present) => makeDefault(present, team('T1')));

    expect(await store.getSecret('slack')).toMatchObject({ v: 2, connections: [{ team: 'T1', isDefault: true }] });
    expect((await open().loadDefault())?.botToken).toBe('xoxb-1');
  });

  it('are read once per instance', async () => {
    const { store, open } = givenConnections();
    let reads = 0;
    const counting = {
      ...store,
      getSecret(key: string) {
        reads += 1;
        return store.getSecret(key);
      },
    };
    const connections = givenConnections({ store: counting }).open();

    await Promise.all([connections.all(), connections.loadDefault(), connections.findByTeam(team('T1'))]);

    expect(reads).toBe(1);
    expect(await open().loadDefault()).toBeUndefined();
  });

  it('keep unconfirmed installations until they are revoked', async () => {
    const { clock, open } = givenConnections();
    const parked = { attempt: 'a', until: START + 1_000, installed: installed() };
    await open().change((present) => ok({ ...present, parked: [parked] }));
    clock.advance(1_000);

    const changed = await open().change((present) => ok(present));

    expect(accepted(changed).parked).toEqual([parked]);
  });
});

describe('a change', () => {
  it('applies to the latest state, not to an earlier read', async () => {
    const { open } = givenConnections();
    const [one, other] = [open(), open()];
    await Promise.all([one.all(), other.all()]);

    await one.change((present) => connectWorkspace(present, installed()));
    await other.change((present) => connectWorkspace(present, installed({ team: team('T2') })));

    expect((await open().all()).connections.map((each) => each.team)).toEqual(['T1', 'T2']);
  });

  it('is refused during another change', async () => {
    const { open } = givenConnections();
    let during: unknown;

    await open().exclusively(async () => {
      during = await open()
        .change((present) => connectWorkspace(present, installed()))
        .catch((error: unknown) => error);
    });
    await open().change((present) => connectWorkspace(present, installed()));

    expect(during).toBeInstanceOf(ConflictError);
    expect((await open().all()).connections).toHaveLength(1);
  });

  it('is possible 30 seconds after another change crashed', async () => {
    const { clock, store, open } = givenConnections();
    await store.createEntity('lease', 'slack-connections', { version: 7, data: { v: 1, until: START + 30_000 } });

    const early = await open()
      .change((present) => connectWorkspace(present, installed()))
      .catch((error: unknown) => error);
    clock.advance(30_000);
    const later = await open().change((present) => connectWorkspace(present, installed()));

    expect([early instanceof ConflictError, later.ok]).toEqual([true, true]);
  });

  it('is abandoned when its lease is about to expire', async () => {
    const { clock, store, open } = givenConnections();

    const late = open().change((present) => {
      clock.advance(25_000);
      return connectWorkspace(present, installed());
    });

    await expect(late).rejects.toThrow(ConflictError);
    expect(await store.getSecret('slack')).toBeUndefined();
    expect((await open().change((present) => connectWorkspace(present, installed()))).ok).toBe(true);
  });

  it('writes nothing if it is refused', async () => {
    const { store, open } = givenConnections();

    const refused = await open().change(() => err('no'));
    const next = await open().change((present) => connectWorkspace(present, installed()));

    expect([refused, next.ok]).toEqual([err('no'), true]);
    expect(await store.getSecret('slack')).toMatchObject({ v: 2 });
  });
});

describe('workspaces', () => {
  const of = (...connections: SlackSecrets['connections']): SlackSecrets => ({ ...NO_SECRETS, connections });

  it('default to the first one connected', () => {
    const one = accepted(connectWorkspace(NO_SECRETS, installed()));
    const two = accepted(connectWorkspace(one, installed({ team: team('T2') })));

    expect(two.connections.map(({ isDefault }) => isDefault)).toEqual([true, false]);
  });

  it('keep their name, position and channel when reconnected', () => {
    const lost = connection({
      name: 'Main',
      defaultChannel: { id: 'C1', name: 'releases' },
      state: { status: 'revoked', since: START },
      lastToldAt: START,
    });

    const again = accepted(connectWorkspace(of(lost), installed({ botToken: 'xoxb-2', installedAt: START + 1 })));

    expect(again.connections).toEqual([
      { ...lost, botToken: 'xoxb-2', installedAt: START + 1, state: { status: 'healthy' }, lastToldAt: undefined },
    ]);
  });

  it('default to the next one after the default is removed', () => {
    const two = of(connection(), connection({ team: team('T2'), isDefault: false }));

    expect(removeWorkspace(two, team('T1')).connections).toEqual([connection({ team: team('T2'), isDefault: true })]);
  });

  it('default to the first working one if the chosen default is disconnected', () => {
    const lost = { status: 'uninstalled', since: START } as const;
    const [one, two] = [connection({ isDefault: false }), connection({ team: team('T2') })];

    expect(defaultConnectionOf([one, two])?.team).toBe('T2');
    expect(defaultConnectionOf([one, { ...two, state: lost }])?.team).toBe('T1');
    expect(defaultConnectionOf([{ ...one, state: lost }])).toBeUndefined();
  });

  it('are marked as disconnected only if they still use the invalid token, and keep the more severe state', () => {
    const gone = { team: team('T1'), token: 'xoxb-1', state: { status: 'uninstalled', since: START + 5 } } as const;
    const revoked = { ...gone, state: { status: 'revoked', since: START } } as const;
    const marked = (...marks: Parameters<typeof markWorkspace>[1][]) =>
      marks.reduce(markWorkspace, of(connection())).connections[0]?.state;

    expect(marked(gone, revoked)).toEqual({ status: 'uninstalled', since: START + 5 });
    expect(marked(revoked, gone)).toEqual({ status: 'uninstalled', since: START });
    expect(marked({ ...gone, token: 'xoxb-older' })).toEqual({ status: 'healthy' });
  });

  it('keep track of a channel whose ID Slack changes more than once', () => {
    const before = of(connection({ defaultChannel: { id: 'G1', name: 'releases' } }));

    const moved = accepted(moveChannel(before, team('T1'), { from: 'G1', to: 'C1' }));
    const again = accepted(moveChannel(moved, team('T1'), { from: 'C1', to: 'C2' }));

    expect(again.connections).toMatchObject([
      { defaultChannel: { id: 'C2', name: 'releases' }, movedChannels: { G1: 'C2', C1: 'C2' } },
    ]);
  });

  it('are found by id and, if known, by organization', async () => {
    const { open } = givenConnections();
    await open().change((present) => connectWorkspace(present, installed({ enterprise: 'E1' })));

    const found = await Promise.all(['E1', 'E2', undefined].map((each) => open().findByTeam(team('T1'), each)));

    expect(found.map((each) => each?.team)).toEqual(['T1', undefined, 'T1']);
  });
});

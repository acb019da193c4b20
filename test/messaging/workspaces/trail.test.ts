import { expect, it } from 'vitest';
import { createAudit } from '../../../src/base/runtime/audit';
import { ok } from '../../../src/base/shared/result';
import { changeWorkspace, connectWorkspace, markWorkspace } from '../../../src/messaging/workspaces/changes';
import { applyAppCredentials, replaceSigningSecret } from '../../../src/messaging/workspaces/credentials';
import { NO_SECRETS, type SlackSecrets } from '../../../src/messaging/workspaces/model';
import { changesBetween } from '../../../src/messaging/workspaces/trail';
import { START } from '../../support/fake-ports';
import { AMY, accepted, connection, givenConnections, installed, SIGNING, team } from './given-connections';

const present: SlackSecrets = {
  ...NO_SECRETS,
  client: { id: '1.2', secret: 'the-client-secret', changedAt: START },
  signingSecrets: [{ secret: SIGNING, since: START }],
  connections: [connection(), connection({ team: team('T2'), name: 'Harbour', isDefault: false })],
};
const [first, second] = present.connections;
const APP = { clientId: '3.4', clientSecret: 'another-client-secret', signingSecret: 'another-signing-secret' };

it.each<[string, Partial<SlackSecrets>, readonly object[]]>([
  [
    'changed settings',
    { settings: { ...NO_SECRETS.settings, actionButtons: false, delivery: 'both' } },
    [
      { what: 'actionButtons', before: true, after: false },
      { what: 'delivery', before: 'direct', after: 'both' },
    ],
  ],
  [
    'a removed workspace and the new default',
    { connections: [{ ...connection(), ...second, isDefault: true }] },
    [
      { what: 'workspace', before: 'Lighthouse' },
      { what: 'default-workspace', before: 'Lighthouse', after: 'Harbour' },
    ],
  ],
  [
    'a new name and channel',
    {
      connections: [
        connection({ name: 'Main', defaultChannel: { id: 'C1', name: 'releases' } }),
        { ...connection(), ...second },
      ],
    },
    [
      { what: 'name', before: 'Lighthouse', after: 'Main' },
      { what: 'default-channel', about: 'Main', after: '#releases' },
    ],
  ],
  [
    'nothing for a change made by Slack',
    markWorkspace(present, { team: team('T1'), token: 'xoxb-1', state: { status: 'revoked', since: START } }),
    [],
  ],
])('reports %s', (_what, changes, told) => {
  const events = changesBetween(present, { ...present, ...changes });

  expect(first?.name).toBe('Lighthouse');
  expect(events).toEqual(told.map((each) => ({ type: 'slack-settings.changed', ...each })));
});

it('reports new secrets without their values', () => {
  const events = changesBetween(present, accepted(applyAppCredentials(present, APP, START)));

  expect(events.map(({ what }) => what)).toEqual(['client-id', 'client-secret', 'signing-secret']);
  expect(JSON.stringify(events)).not.toMatch(/secret-number|another-|the-client/);
});

it('records who changed what, and retries an audit entry that failed to save', async () => {
  const { store, open, clock } = givenConnections();
  const fails = { ...store, commit: () => Promise.reject(new TypeError('the store is down')) };
  const { loadLatest } = createAudit({ store });
  await open().change((secrets) => connectWorkspace(secrets, installed()), AMY);
  clock.advance(1_000);
  const during = givenConnections({ clock, store: { ...fails, commit: once(fails.commit, store.commit) } });

  await during.open().change((secrets) => changeWorkspace(secrets, team('T1'), { name: 'Main' }), AMY);
  const lost = (await loadLatest('settings', 10)).entries.length;
  clock.advance(30_000);
  await open().change((secrets, at) => ok(replaceSigningSecret(secrets, SIGNING, at)), AMY);

  expect(lost).toBe(1);
  expect(
    (await loadLatest('settings', 10)).entries.map(({ actor, event }) => [actor, event.what, event.after]),
  ).toEqual([
    [AMY, 'signing-secret', undefined],
    [AMY, 'name', 'Main'],
    [AMY, 'workspace', 'Lighthouse'],
  ]);
});

/** Only the second commit fails; the first one takes the lease. */
function once<F extends (...given: never[]) => unknown>(fails: F, works: F): F {
  let calls = 0;
  return ((...given: never[]) => {
    calls += 1;
    return calls === 2 ? fails(...given) : works(...given);
  }) as F;
}

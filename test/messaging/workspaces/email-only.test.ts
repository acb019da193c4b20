import { expect, it } from 'vitest';
import { writeNext } from '../../../src/base/runtime/document';
import { DEFAULT_POLICY, type MechanismPolicy, routeFor } from '../../../src/messaging/core/mechanism';
import { connectWorkspace } from '../../../src/messaging/workspaces/changes';
import { chooseEmailOnly, endEmailOnly } from '../../../src/messaging/workspaces/email-only';
import { NO_SECRETS, parseSecrets, type SlackSecrets, toStoredSecrets } from '../../../src/messaging/workspaces/model';
import { START } from '../../support/fake-ports';
import { accepted, connection, givenConnections, installed } from './given-connections';

const EMAIL: MechanismPolicy = { usual: 'email', allowed: ['email'] };
const BOTH: MechanismPolicy = { usual: 'both', allowed: ['slack', 'both'] };
const REVOKED = connection({ state: { status: 'revoked', since: START } });

it.each<[string, Partial<SlackSecrets>, object]>([
  ['a new site', {}, { ...DEFAULT_POLICY, switchedAt: START }],
  ['a site whose mechanism is email', { mechanism: EMAIL }, EMAIL],
  ['a site that has removed its workspace', { mechanism: BOTH }, BOTH],
  ['a site that has lost its workspace', { mechanism: BOTH, connections: [REVOKED] }, BOTH],
])('sends only email on %s, until an admin undoes that or connects Slack', (_site, stored, afterConnecting) => {
  const before = { ...NO_SECRETS, ...stored };
  const chosenTwice = parseSecrets(toStoredSecrets(chooseEmailOnly(chooseEmailOnly(before))));

  expect(routeFor('slack', chosenTwice.mechanism)).toBe('email');
  expect(endEmailOnly(chosenTwice)).toEqual(before);
  expect(accepted(connectWorkspace(chosenTwice, installed())).mechanism).toEqual(afterConnecting);
});

it('keeps email at the first workspace if it was chosen as the mechanism', () => {
  expect(accepted(connectWorkspace({ ...NO_SECRETS, mechanism: EMAIL }, installed())).mechanism).toEqual(EMAIL);
});

it('ignores the choice while Slack works', () => {
  expect(chooseEmailOnly({ ...NO_SECRETS, connections: [connection()] }).mechanism).toBeUndefined();
});

it.each<[string, boolean, Partial<SlackSecrets>, SlackSecrets['mechanism']]>([
  ['corrects an older site that chose email only', true, {}, { ...EMAIL, untilSlack: {} }],
  ['leaves an older site alone that didn’t choose it', false, {}, undefined],
  ['leaves an older site alone that has a workspace', true, { connections: [REVOKED] }, undefined],
  ['leaves an older site alone that has a mechanism', true, { mechanism: BOTH }, BOTH],
])('%s', async (_title, isEmailOnly, stored, mechanism) => {
  const { store, open } = givenConnections();
  await writeNext(store, { entity: 'lease', key: 'setup', version: 0 }, { data: { v: 1, isEmailOnly } });
  await store.setSecret('slack', toStoredSecrets({ ...NO_SECRETS, ...stored }));

  expect((await open().all()).mechanism).toEqual(mechanism);
});

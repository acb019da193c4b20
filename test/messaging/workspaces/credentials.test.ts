import { describe, expect, it } from 'vitest';
import { err } from '../../../src/base/shared/result';
import { connectWorkspace } from '../../../src/messaging/workspaces/changes';
import {
  applyAppCredentials,
  connectByToken,
  endOverlap,
  isOfFormerApp,
  replaceSigningSecret,
} from '../../../src/messaging/workspaces/credentials';
import { NO_SECRETS, type SlackSecrets } from '../../../src/messaging/workspaces/model';
import { START } from '../../support/fake-ports';
import { accepted, installed, SIGNING, team } from './given-connections';

const DAY_MS = 24 * 3_600_000;

describe('signing secrets', () => {
  const NEXT = 'signing-secret-number-two';
  const replaced = replaceSigningSecret(replaceSigningSecret(NO_SECRETS, SIGNING, START), NEXT, START + 1_000);

  it('stay valid for a day after being replaced', () => {
    expect(replaced.signingSecrets).toEqual([
      { secret: SIGNING, since: START, validUntil: START + 1_000 + DAY_MS },
      { secret: NEXT, since: START + 1_000 },
    ]);
  });

  it('are limited to two during a rotation, and to one after the overlap ends', () => {
    const third = replaceSigningSecret(replaced, 'signing-secret-number-three', START + 2_000);

    expect(third.signingSecrets.map(({ secret }) => secret)).toEqual([NEXT, 'signing-secret-number-three']);
    expect(endOverlap(third).signingSecrets).toEqual([{ secret: 'signing-secret-number-three', since: START + 2_000 }]);
  });

  it('do not change when the same one is entered', () => {
    expect(replaceSigningSecret(replaced, NEXT, START + 9_000)).toBe(replaced);
  });
});

describe('saving the Slack app’s credentials', () => {
  const given = { clientId: '1.2', clientSecret: 'the-client-secret', signingSecret: SIGNING };
  const saved = accepted(applyAppCredentials(NO_SECRETS, given, START));

  it('records when each secret was set', () => {
    expect(saved).toMatchObject({
      client: { id: '1.2', secret: 'the-client-secret', changedAt: START },
      signingSecrets: [{ secret: SIGNING, since: START }],
    });
  });

  it.each([
    [
      'keeps the stored secrets if their fields are left empty',
      { clientSecret: undefined, signingSecret: undefined },
      START,
    ],
    ['keeps the timestamp if nothing changed', {}, START],
    ['updates the timestamp if the client secret changed', { clientSecret: 'another-client-secret' }, START + 5],
  ])('%s', (_claim, changes, changedAt) => {
    const again = accepted(applyAppCredentials(saved, { ...given, ...changes }, START + 5));

    expect([again.client?.changedAt, again.signingSecrets]).toEqual([changedAt, saved.signingSecrets]);
  });

  it('requires a signing secret if the client ID changed', () => {
    const other = { ...given, clientId: '3.4', signingSecret: undefined };

    expect(applyAppCredentials(saved, other, START)).toEqual(err('signing-secret-missing'));
  });

  it('requires a client secret if the client ID changed', () => {
    const other = { ...given, clientId: '3.4', clientSecret: undefined };

    expect(applyAppCredentials(saved, other, START)).toEqual(err('client-secret-missing'));
  });
});

describe('a workspace’s Slack app', () => {
  const FIRST_APP = { clientId: '1.2', clientSecret: 'the-client-secret', signingSecret: SIGNING };
  const NEXT_APP = { clientId: '3.4', clientSecret: 'another-client-secret', signingSecret: 'of-another-app' };
  const byToken = accepted(connectByToken(NO_SECRETS, installed(), SIGNING));
  const formerOf = (secrets: SlackSecrets) => secrets.connections.map((each) => isOfFormerApp(each, secrets));

  it.each([
    ['is current once that app’s credentials are entered', [FIRST_APP], false],
    ['is a former app once the client ID has changed', [FIRST_APP, NEXT_APP], true],
    ['is a former app if its token belongs to a different app than the credentials', [NEXT_APP], true],
    ['is current again once the original credentials are restored', [FIRST_APP, NEXT_APP, FIRST_APP], false],
  ])('%s', (_claim, apps, isFormer) => {
    const after = apps.reduce((secrets, app) => accepted(applyAppCredentials(secrets, app, START + 1)), byToken);

    expect(formerOf(after)).toEqual([isFormer]);
  });

  it('no longer counts as a former app once the workspace is authorized again', () => {
    const changed = accepted(
      applyAppCredentials(accepted(applyAppCredentials(byToken, FIRST_APP, START)), NEXT_APP, START + 1),
    );

    expect(formerOf(accepted(connectWorkspace(changed, installed({ clientId: '3.4' }))))).toEqual([false]);
  });
});

describe('a bot token entered with a signing secret', () => {
  const other = installed({ team: team('T2'), botToken: 'xoxb-2' });
  const one = accepted(connectByToken(NO_SECRETS, installed(), SIGNING));
  const withApp = accepted(
    applyAppCredentials(one, { clientId: '1.2', clientSecret: 'secret', signingSecret: SIGNING }, START),
  );

  it.each([
    ['is refused if the secret differs and another workspace is connected', one, other, 'of-another-app', false],
    ['is refused if the secret differs from the stored app’s', withApp, installed(), 'of-another-app', false],
    ['replaces the only workspace, even if the secret differs', one, installed(), 'of-another-app', true],
    ['is accepted if the secret matches the current one', withApp, other, SIGNING, true],
  ])('%s', (_claim, present, added, secret, isTaken) => {
    const result = connectByToken(present, added, secret);

    expect(result.ok || result.error).toBe(isTaken || 'other-signing-secret');
  });
});

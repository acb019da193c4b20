import { beforeEach, describe, expect, it } from 'vitest';
import { SANDBOX_MAIL_KEY } from '../../../sandbox/mail/api';
import { MAIL_PROVIDERS } from '../../../src/clients/mail/mail-settings';
import { revokeMailKey } from '../../support/failed-messages';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, RETURN_POLICY, type Story, step } from '../../support/story';

let story: Story;
beforeEach(async () => {
  story = await openStory();
  // Dev has no Slack user.
  await story.define('Go', [step(['dev'])]);
  return () => story.sandbox.close();
});

const saveService = (provider: string, changes: object = {}) =>
  story.admin('mail/save', { provider, apiKey: SANDBOX_MAIL_KEY, from: 'baton@lighthouse.example', ...changes });
const mailHealth = async () => accepted(await story.admin('health/services')).find(({ service }) => service === 'mail');
const mailsToDev = () => story.sandbox.mail.all().filter(({ to }) => to.address.startsWith('dev@'));
const routesToDev = (): readonly string[] => mailsToDev().map(({ via }) => via);

describe('saving an email service', () => {
  it('tests it first without emailing anyone, and keeps the one that works', async () => {
    for (const provider of MAIL_PROVIDERS) {
      accepted(await saveService(provider));
      expect(await saveService(provider, { apiKey: 'wrong' })).toMatchObject({ ok: false, field: 'apiKey' });
      expect(await saveService(provider, { apiKey: '', from: 'baton@unverified.example' })).toMatchObject({
        error: expect.stringMatching(/Verify (it|the sender)/),
      });
    }
    expect([story.sandbox.mail.all(), (await mailHealth())?.state]).toEqual([[], 'working']);

    await story.start('Go', { place: RETURN_POLICY });

    expect(routesToDev()).toEqual(['mail-api']);
  });

  it('ends the outage of a refused key', async () => {
    await revokeMailKey(story);
    await story.admin('mail/test');
    expect(await mailHealth()).toMatchObject({ state: 'down' });

    story.sandbox.mail.setAccountTrouble(undefined);
    accepted(await saveService('resend'));

    expect(await mailHealth()).toMatchObject({ state: 'working' });
  });
});

it.each(['sendgrid', 'postmark'])('holds a request while the plan at %s is used up', async (provider) => {
  accepted(await saveService(provider));
  story.sandbox.mail.setAccountTrouble('plan-used');
  await story.start('Go', { place: RETURN_POLICY });
  await story.hours(2);
  expect((await mailHealth())?.outage?.title).toContain('The plan');

  story.sandbox.mail.setAccountTrouble(undefined);
  await story.hours(4);

  expect(mailsToDev()).toMatchObject([{ subject: expect.stringContaining('Approval requested') }]);
});

it('quotes SendGrid if it refuses the key for Baton’s IP address', async () => {
  const quote = expect.stringContaining('IP Address is not whitelisted');
  accepted(await saveService('sendgrid'));
  story.sandbox.mail.setAccountTrouble('ip-not-allowed');

  await story.start('Go', { place: RETURN_POLICY });

  const [failed] = await story.history('dead');
  expect(JSON.stringify(await story.admin('notifications/get', { key: failed?.key }))).toEqual(quote);
  expect([await story.admin('mail/test'), await saveService('sendgrid')]).toMatchObject([
    { error: quote },
    { error: quote },
  ]);
});

describe('while Jira’s outgoing mail is off', () => {
  beforeEach(() => story.sandbox.jira.setSiteStrictness({ isMailOff: true }));

  it('asks once through the email service', async () => {
    await story.start('Go');
    await story.hours(1);

    expect([routesToDev(), await story.history('dead')]).toEqual([['mail-api'], []]);
  });

  it('doesn’t repeat through Jira what the email service may have sent', async () => {
    story.sandbox.faults.add([{ at: 'egress:api.resend.com', kind: 'server-error', effect: 'after', times: 3 }]);
    await story.start('Go');
    story.sandbox.jira.setSiteStrictness({});
    await story.hours(1);

    expect(routesToDev()).toEqual(['mail-api']);
  });

  it('names that cause if the site has no email service', async () => {
    const { kvs, world } = story.sandbox;
    await kvs.handle(world.site.installationId, '/api/v1/secret/delete', { key: 'mail' });

    await story.start('Go');
    await story.settle(15);

    const cause = expect.stringContaining('Outgoing mail is turned off in Jira');
    expect(await story.history('dead')).toMatchObject([{ reason: cause }]);
    expect(story.messages('ada').map(wordsOf)).toContainEqual(cause);
  });
});

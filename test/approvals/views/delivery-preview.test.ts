import { expect, it } from 'vitest';
import { createDeliveryPreview } from '../../../src/approvals/views/delivery-preview';
import { type AccountId, type SlackTeamId, toSlackTeamId, toSlackUserId } from '../../../src/base/shared/brand';
import type { Delivery, DeliveryMode } from '../../../src/messaging/core/delivery';
import type { Person } from '../../../src/site/people/core/model';
import { ADA, BEN, CLEO, EVE } from '../../support/builders';

const T1 = toSlackTeamId('T1');
const T2 = toSlackTeamId('T2');
const ACME = { workspace: { team: T1, name: 'Acme' } };
const RELEASES = { ...ACME, channel: { name: 'releases' } };

const inTeam = (accountId: AccountId, team: SlackTeamId): [AccountId, Person] => [
  accountId,
  { accountId, slack: { type: 'user', team, user: toSlackUserId(`U-${accountId}`) } },
];

/** Ada is in Acme, Ben only in another workspace, Cleo in none; Eve has no account. */
function given({ site = 'direct' as DeliveryMode, place = RELEASES as object, mails = true } = {}) {
  const preferred: unknown[] = [];
  const previewDelivery = createDeliveryPreview({
    siteMode: async () => site,
    isEmailSite: async () => false,
    findEmailReaders: async () => [],
    targetOf: async ({ mode }) => (mode === 'direct' ? { ...place, channel: undefined } : place),
    async find(_ids, prefer) {
      preferred.push(prefer);
      return new Map([inTeam(ADA, T1), inTeam(BEN, T2)]);
    },
    // Eve is a guest in Slack.
    findExternal: async (_email, isMemberNeeded) =>
      isMemberNeeded ? undefined : { team: T1, user: toSlackUserId('U9') },
    reachesExternals: async () => mails,
  });
  return {
    preferred,
    previewDelivery,
    ways: (delivery?: Delivery) => previewDelivery([ADA, BEN, CLEO, EVE], delivery),
  };
}

it.each<[string, Delivery | undefined, object, string]>([
  ['according to the site’s setting', undefined, RELEASES, 'direct message'],
  ['by direct message in a given workspace', { mode: 'direct', workspace: T1 }, RELEASES, 'direct message in Acme'],
  ['in a channel', { mode: 'channel' }, RELEASES, '#releases in Acme'],
  ['both by direct message and in a channel', { mode: 'both' }, RELEASES, 'direct message and #releases in Acme'],
  ['by direct message if the channel is missing', { mode: 'channel' }, ACME, 'direct message'],
  ['by email if Slack is not connected', { mode: 'both' }, {}, 'email, since Slack is not connected'],
])('describes delivery %s', async (_where, delivery, place, text) => {
  expect((await given({ place }).ways(delivery)).where).toBe(text);
});

it('prefers the definition’s delivery settings to the site’s', async () => {
  const { ways } = given({ site: 'channel' });

  expect([(await ways()).where, (await ways({ mode: 'direct' })).where]).toEqual([
    '#releases in Acme',
    'direct message',
  ]);
});

it.each<[DeliveryMode, readonly string[]]>([
  ['direct', ['slack-message', 'slack-message', 'email', 'email']],
  ['channel', ['slack-channel', 'slack-message', 'email', 'email']],
  ['both', ['slack-message', 'slack-message', 'email', 'email']],
])('in the mode "%s", reaches the four approvers by %j', async (mode, ways) => {
  expect([...(await given().ways({ mode })).to.values()]).toEqual(ways);
});

it('reaches an external approver in Slack without an email service', async () => {
  expect((await given({ mails: false }).previewDelivery([EVE], undefined, [EVE])).to.get(EVE)).toBe('slack-message');
});

it('cannot reach an outsider who is no member in Slack without an email service', async () => {
  expect((await given({ mails: false }).ways()).to.get(EVE)).toBe('nobody');
});

it('looks people up in the workspace that the messages go to', async () => {
  const { ways, preferred } = given();

  await ways();
  await ways({ mode: 'direct', workspace: T2 });
  await ways({ mode: 'channel' });

  expect(preferred).toEqual([undefined, T2, T1]);
});

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import { whileRefused } from '../../support/failed-messages';
import { JIRA_MOSTLY_DOWN } from '../../support/jira-outage';
import {
  accepted,
  openStory,
  PEOPLE,
  RELEASES,
  RETURN_POLICY,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const { ben, cleo, dev } = PEOPLE;

let story: Story;
beforeEach(async () => {
  story = await openStory();
  await story.define('Buying', [
    step(['cleo'], { name: 'Finance' }),
    step(['dev'], { name: 'Legal', together: true }),
    step(['ben'], { name: 'CFO' }),
  ]);
});
afterEach(() => story.sandbox.close());

async function view(filter: object) {
  await story.settle(1);
  return accepted(await story.admin('notifications/view', filter));
}
const laterOnItem = async () => (await view({ subject: 'SHOP-1' })).later?.requests;

it('says who will be asked later, until their step opens', async () => {
  await story.start('Buying');
  expect(await laterOnItem()).toEqual([
    { people: [ben.accountId], wasAsked: false, when: 'Step 3, CFO, opens after Finance and Legal approve.' },
  ]);
  expect((await view({ person: cleo.accountId })).later?.requests).toEqual([]);

  await story.decide('dev', 'approve');
  expect(await laterOnItem()).toMatchObject([{ when: 'Step 3, CFO, opens after Finance approves.' }]);
  await story.decide('cleo', 'approve');
  expect(await laterOnItem()).toEqual([]);
});

it('notes who was already asked, leaves out excluded people, and ends with the approval', async () => {
  await story.define('Twice', [step(['ben']), step(['ben', 'ada'], { exclude: ['requester'] })]);
  await story.start('Twice');
  expect(await laterOnItem()).toMatchObject([{ people: [ben.accountId], wasAsked: true }]);

  await story.cancel('ada');
  expect(await laterOnItem()).toEqual([]);
});

it('lists a person’s later steps only where the admin has access, and says that there are more', async () => {
  for (const place of [RETURN_POLICY, SHOP_2, undefined]) {
    await story.start('Buying', { place });
    await story.settle(1);
  }
  story.sandbox.confluence.restrict(RETURN_POLICY.id, { users: [ben.accountId, APP_ACCOUNT.accountId] }, ben.accountId);

  expect((await view({ person: ben.accountId })).later).toMatchObject({
    requests: [{ subject: 'SHOP-2' }],
    isCut: true,
  });
  expect(await story.admin('notifications/view', { subject: RETURN_POLICY.id })).toMatchObject({ ok: false });
});

it('shows no stored title or text while Jira can’t confirm access', async () => {
  await story.start('Buying');
  story.sandbox.faults.add(JIRA_MOSTLY_DOWN);
  await story.settle(1);

  for (const person of [undefined, ben.accountId, dev.accountId]) {
    expect(JSON.stringify(await story.admin('notifications/view', { person, withoutTitles: true }))).not.toMatch(
      /SHOP-1|checkout/,
    );
  }
});

it('offers to resend only while a failed message is still needed', async () => {
  const filter = { person: cleo.accountId };
  await whileRefused(story, () => story.start('Buying'));
  expect(await view(filter)).toMatchObject({ canResend: true, unsent: { status: 'dead' } });

  await story.decide('cleo', 'approve');
  expect((await view(filter)).canResend).toBe(false);
});

it('doesn’t list a person who was asked in a channel under NOT SENT', async () => {
  const delivery = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
  await story.define('Launch', [step(['ada', 'ben'], { exclude: ['requester'] })], { terms: { delivery } });
  await story.start('Launch');

  expect((await view({ result: 'suppressed' })).rows).toMatchObject([{ recipient: PEOPLE.ada.accountId }]);
  expect((await view({ status: 'suppressed', person: ben.accountId })).rows).toMatchObject([{ askedIn: 'releases' }]);
});

describe('a request in a channel and by direct message', () => {
  beforeEach(async () => {
    const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    await story.define('Launch', [step(['ben', 'dev'])], { terms: { delivery } });
    await story.start('Launch');
  });

  async function detailOf(filter: object) {
    const [row] = (await view(filter)).rows;
    return accepted(await story.admin('notifications/get', { key: row?.key }));
  }

  it('is found by the channel’s whole name, however that is typed, with the replies in its thread', async () => {
    await story.decide('ben', 'approve');
    const kindsIn = async (channel: string) => (await view({ channel })).rows.map(({ kind }) => kind).sort();

    for (const name of ['releases', '#releases', ' #Releases '])
      expect(await kindsIn(name)).toEqual(['channel-outcome', 'channel-request']);
    for (const name of ['release', '#general', '#']) expect(await kindsIn(name)).toEqual([]);
  });

  it('links to each message in Slack, and still shows its details once the token is revoked', async () => {
    const { channel, ts } = story.message('ben');

    expect((await detailOf({ channel: 'releases' })).slackUrl).toContain(`/archives/${RELEASES}/p`);
    expect((await detailOf({ person: ben.accountId })).slackUrl).toContain(
      `/archives/${channel}/p${ts.replace('.', '')}`,
    );
    expect((await detailOf({ person: dev.accountId })).slackUrl).toBeUndefined();

    story.sandbox.slack.revoke(TEAM);
    const { status, slackUrl } = await detailOf({ channel: 'releases' });
    expect([status, slackUrl]).toEqual(['sent', undefined]);
  });
});

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { accepted, openStory, PEOPLE, type Story, TEAM } from '../../support/story';

const { ada, ben, cleo } = PEOPLE;
let story: Story;

beforeEach(async () => {
  story = await openStory();
});
afterEach(() => story.sandbox.close());

const choose = (...accounts: readonly string[]) => story.admin('slack/save-contacts', { accounts });

async function notifiedOfLostConnection(): Promise<readonly unknown[]> {
  story.sandbox.slack.uninstall(TEAM);
  await story.settle(2);
  return story.sandbox.mail.all().map(({ to }) => to.address);
}

it('notifies only the chosen contacts of a lost connection', async () => {
  story.sandbox.jira.setAdmin(ben.accountId, true);
  accepted(await choose(ben.accountId, cleo.accountId, ben.accountId));

  expect(await notifiedOfLostConnection()).toEqual(['ben@lighthouse.example', 'cleo@lighthouse.example']);
});

it('notifies the administrators who saved settings if all chosen contacts have left', async () => {
  story.sandbox.jira.setAdmin(ben.accountId, true);
  accepted(await choose(ben.accountId));
  story.sandbox.jira.setActive(ben.accountId, false);
  await story.hours(25);

  expect(accepted(await story.admin('slack/contacts'))).toEqual({ accounts: [ada.accountId], isChosen: false });
  expect(await notifiedOfLostConnection()).toEqual(['ada@lighthouse.example']);
});

it('refuses a list without an active admin, but accepts an empty one', async () => {
  story.sandbox.jira.setAdmin(cleo.accountId, true);
  story.sandbox.jira.setActive(cleo.accountId, false);

  for (const accounts of [[ben.accountId], [ben.accountId, cleo.accountId]])
    expect(await choose(...accounts)).toMatchObject({ ok: false, error: expect.stringContaining('Jira admin') });
  expect(accepted(await story.admin('slack/contacts'))).toEqual({ accounts: [ada.accountId], isChosen: false });
  accepted(await choose());
});

it('also notifies the admin who set up Baton if the only admin among the contacts has left', async () => {
  story.sandbox.jira.setAdmin(cleo.accountId, true);
  accepted(await choose(ben.accountId, cleo.accountId));
  story.sandbox.jira.setActive(cleo.accountId, false);

  expect((await notifiedOfLostConnection()).toSorted()).toEqual(['ada@lighthouse.example', 'ben@lighthouse.example']);
});

it('names only admins as those who can help', async () => {
  accepted(await choose(ben.accountId, ada.accountId));

  expect(accepted(await story.admin('setup/contacts', {}, 'ben')).accounts).toEqual([ada.accountId]);
});

it('logs who became a contact, and who no longer is one', async () => {
  accepted(await choose(ada.accountId, ben.accountId));
  accepted(await choose(cleo.accountId, ada.accountId));
  await story.settle(1);

  const lines = accepted(await story.admin('settings/history')).rows.filter(({ what }) => what.startsWith('Contact'));
  expect(lines.every(({ arePeople }) => arePeople)).toBe(true);
  expect(lines.map(({ what, after }) => `${what} ${after}`).toSorted()).toEqual([
    ...[ada, ben, cleo].map(({ accountId }) => `Contact added ${accountId}`),
    `Contact removed ${ben.accountId}`,
  ]);
});

it('refuses more than ten contacts', async () => {
  const answer = await choose(...Array.from({ length: 11 }, (_, nth) => `account-${nth}`));

  expect(answer).toMatchObject({ ok: false, error: expect.stringContaining('at most 10 people') });
});

it('has Jira email the contacts of a lost connection if the site has no email service', async () => {
  await story.sandbox.close();
  story = await openStory({ prepare: false });
  const { world, signingSecret } = story.sandbox;
  accepted(await story.admin('slack/connect', { botToken: world.workspaces[0]?.app.token, signingSecret }));

  await notifiedOfLostConnection();
  await story.hours(2);

  expect(story.mailsTo('ada').map(({ text }) => text)).toEqual([expect.stringContaining('can no longer reach')]);
});

describe('with a second admin', () => {
  const openHealth = async (who: 'ada' | 'ben' | 'cleo') => accepted(await story.admin('health/services', {}, who));
  const setAdmin = (who: 'ada' | 'ben' | 'cleo', isAdmin: boolean) =>
    story.sandbox.jira.setAdmin(PEOPLE[who].accountId, isAdmin);

  beforeEach(() => setAdmin('cleo', true));

  it('notifies the admin who only opened Health as soon as the one who set up Baton is deactivated', async () => {
    await openHealth('cleo');
    expect(accepted(await story.admin('slack/contacts')).accounts).toEqual([ada.accountId]);

    story.sandbox.jira.setActive(ada.accountId, false);

    expect(await notifiedOfLostConnection()).toEqual(['cleo@lighthouse.example']);
  });

  it('leaves out the admin who set up Baton once another admin’s visit shows that she lost her rights', async () => {
    setAdmin('ada', false);
    await openHealth('cleo');

    expect(await notifiedOfLostConnection()).toEqual(['cleo@lighthouse.example']);
  });

  it('leaves out a visitor whom Jira reveals as a former admin in her own call', async () => {
    setAdmin('ben', true);
    await openHealth('ben');
    await openHealth('cleo');
    setAdmin('cleo', false);
    await story.own('pools/list', 'cleo');
    story.sandbox.jira.setActive(ada.accountId, false);

    expect(await notifiedOfLostConnection()).toEqual(['ben@lighthouse.example']);
  });

  it('leaves out a chosen contact while she is a former admin, and keeps one who never was an admin', async () => {
    const contactsAfterVisit = async () => {
      await openHealth('ada');
      return accepted(await story.admin('slack/contacts')).accounts;
    };
    await openHealth('ada');
    accepted(await choose(ben.accountId, cleo.accountId));

    setAdmin('cleo', false);
    expect(await contactsAfterVisit()).toEqual([ben.accountId, ada.accountId]);
    await story.hours(25);
    expect(await contactsAfterVisit()).toEqual([ben.accountId, ada.accountId]);

    setAdmin('cleo', true);
    expect(await contactsAfterVisit()).toEqual([ben.accountId, cleo.accountId]);
  });

  it('erases a visitor whose account was closed', async () => {
    const storedDocuments = () => JSON.stringify(story.stored('lease'));
    await openHealth('cleo');
    expect(storedDocuments()).toContain(cleo.accountId);

    accepted(await choose(cleo.accountId));

    story.sandbox.closeAccount(cleo.accountId);
    await story.hours(26);

    expect(JSON.stringify(story.stored('audit'))).not.toContain(cleo.accountId);
    expect(storedDocuments()).not.toContain(cleo.accountId);
    await openHealth('ada');
  });

  it('keeps a contact whose rights Jira doesn’t tell', async () => {
    accepted(await story.admin('slack/contacts'));
    story.sandbox.faults.add([{ at: 'jira:POST /rest/api/3/permissions/check', kind: 'server-error', times: 99 }]);
    await openHealth('cleo');
    story.sandbox.faults.add([{ at: 'jira:GET /rest/api/3/user/bulk', kind: 'server-error', times: 99 }]);

    expect(await notifiedOfLostConnection()).toEqual(['ada@lighthouse.example']);
  });
});

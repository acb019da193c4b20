import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { linkAnyway } from '../../support/links';
import { choicesOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, type PersonName, type Story, step } from '../../support/story';

const { ben, cleo, dev } = PEOPLE;

describe('when only verified people may act', () => {
  async function openApproval(): Promise<Story> {
    const story = await openStory();
    accepted(await story.admin('people/save-settings', { actTrust: 'verified' }));
    await story.start('Release approval');
    return story;
  }

  const requestCode = async (story: Story, by: PersonName) =>
    /`([A-Z0-9]{8})`/.exec(await story.command(by, 'link'))?.[1] ?? 'no code';

  it('accepts a click after the person has entered their /baton link code in Jira', async () => {
    const story = await openApproval();

    const before = await story.press('ben', 'approve');
    const code = await requestCode(story, 'ben');
    const linked = accepted(await story.own('link/enter', 'ben', { code }));
    const after = await story.press('ben', 'approve');

    expect(before.told).toContain('Only people with a linked account can act from Slack');
    expect(linked).toMatchObject({ link: { trust: 'verified' } });
    expect(after.told).toContain('You approved SHOP-1.');
  });

  it('shows whose code it is before linking, and accepts each code once', async () => {
    const story = await openApproval();
    const code = await requestCode(story, 'ben');

    expect(accepted(await story.own('link/look', 'cleo', { code }))).toMatchObject({
      name: 'Ben Castle',
      calledHere: 'Cleo Dale',
    });
    expect(accepted(await story.own('link/get', 'cleo'))).toEqual({ slackConnected: true });
    accepted(await story.own('link/enter', 'ben', { code }));
    // Once the Slack user is unlinked, a refusal can only be due to the used code.
    accepted(await story.own('link/remove', 'ben'));

    expect(await story.own('link/enter', 'cleo', { code })).toMatchObject({ ok: false });
    expect((await story.press('cleo', 'approve')).told).toContain('Only people with a linked account');
  });

  it('answers /baton link with a link to the Jira page that includes the code', async () => {
    const story = await openStory();

    const { site } = story.sandbox.world;
    const [, app] = /app\/([0-9a-f-]{36})/.exec(readFileSync('manifest.yml', 'utf8')) ?? [];
    const address = new RegExp(`<${site.url}/jira/apps/${app}/[0-9a-f]{32}/\\w+/link/\\w{8}\\|`);
    expect(await story.command('ben', 'link')).toMatch(address);
  });
});

it('replaces a request that went to the wrong Slack user', async () => {
  const story = await openStory();
  await story.define('Ben alone', [step(['ben'])]);
  await linkAnyway(story, ben.accountId, cleo.slack);
  await story.start('Ben alone');
  expect([story.requests('ben').length, story.requests('cleo').length]).toEqual([0, 1]);

  accepted(await story.admin('people/remove', { accountId: ben.accountId }));
  const { told } = await story.press('cleo', 'approve');
  await story.settle(2);

  expect(told).toContain('was meant for someone else');
  expect(story.messages('cleo').map(({ text }) => text)).toEqual(['Sent by mistake. Please ignore this message.']);
  expect(choicesOf(story.message('cleo'))).toEqual([]);
  expect((await story.press('ben', 'approve')).told).toContain('You approved SHOP-1.');
});

it('names the person whose Slack user it is, and links nothing until that is confirmed', async () => {
  const story = await openStory();
  const csv = `accountId,slackUserId\n${dev.accountId},${ben.slack}\n${cleo.accountId},${cleo.slack}`;
  const toBen = { account: 'Dev Ellis', slackUser: 'Ben Castle', owner: 'Ben Castle' };

  const single = accepted(await story.admin('people/link', { accountId: dev.accountId, slackUser: ben.slack }));
  const { lines, isApplied } = accepted(await story.admin('people/import', { csv, apply: true }));

  expect(single.toConfirm).toMatchObject(toBen);
  expect(lines.map(({ newLink }) => newLink)).toMatchObject([toBen, { account: 'Cleo Dale', slackUser: 'Cleo Dale' }]);
  expect([isApplied, lines[1]?.newLink?.owner, story.stored('link')]).toEqual([false, undefined, []]);

  const confirmed = { csv, apply: true, shown: lines.flatMap(({ newLink }) => newLink?.shown ?? []) };
  const first = accepted(await story.admin('people/import', confirmed));

  expect(first).toMatchObject({ isApplied: true, lines: [{ outcome: 'linked' }, { outcome: 'linked' }] });
  expect(accepted(await story.admin('people/import', confirmed))).toEqual(first);
});

import { describe, expect, it } from 'vitest';
import type { Answer, Mechanism, OwnMechanismView } from '../../../src/app/contract';
import { revokeMailKey, whileRefused } from '../../support/failed-messages';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RELEASES,
  RETURN_POLICY,
  SHOP_1,
  SHOP_2,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const POST = 'slack:chat.postMessage';
const NOTIFY = 'jira:POST /rest/api/3/issue/{id}/notify';
const IN_CHANNEL = {
  terms: { delivery: { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } } },
};

async function siteWith(usual: Mechanism, more = {}): Promise<Story> {
  const story = await openStory();
  accepted(await story.admin('mechanism/save', { usual, allowed: ['slack', 'email', 'both'] }));
  await story.define('Sign-off', [step(['ben', 'cleo', 'dev'])], more);
  return story;
}

const choose = (story: Story, who: PersonName, mechanism: Mechanism): Promise<Answer<OwnMechanismView>> =>
  story.own('own-mechanism/save', who, { mechanism, timeZone: 'Asia/Tokyo' });

/** Returns the number of the person's Slack messages and emails. */
const receivedCounts = (story: Story, who: PersonName): readonly number[] => [
  story.messages(who).length,
  story.sandbox.mail.all().filter(({ to }) => to.address.startsWith(`${who}@`)).length,
];

const historyOf = async (story: Story, who: PersonName): Promise<readonly string[]> =>
  (await story.history())
    .flatMap(({ recipient, surface, status }) => (recipient === PEOPLE[who].accountId ? [`${surface} ${status}`] : []))
    .sort();

describe.each([
  { usual: 'slack', counts: [1, 0], rows: ['slack-message sent'] },
  { usual: 'email', counts: [0, 1], rows: ['email sent'] },
  { usual: 'both', counts: [1, 1], rows: ['email sent', 'slack-message sent'] },
] as const)('a site that uses $usual', ({ usual, counts, rows }) => {
  it.each([SHOP_1, RETURN_POLICY])(
    'sends one request and one outcome for a $kind, plus a closing email for each emailed request',
    async (place) => {
      const story = await siteWith(usual);
      await story.start('Sign-off', { place });
      await story.settle(1);
      expect(await historyOf(story, 'ben')).toEqual(rows);
      expect(await story.inbox('ben')).toHaveLength(1);

      for (const who of ['ben', 'dev', 'cleo'] as const) await story.decide(who, 'approve', { place });
      await story.settle(6);

      expect([receivedCounts(story, 'ben'), receivedCounts(story, 'ada'), receivedCounts(story, 'dev')]).toEqual([
        [counts[0], counts[1] * 2],
        counts,
        [0, 2],
      ]);
    },
  );

  it.each([1, 5])('offers %i work item(s) in one message', async (count) => {
    const story = await openWorkStory({ members: ['ben'] });
    accepted(await story.admin('mechanism/save', { usual, allowed: [] }));
    await story.report(count);

    expect(receivedCounts(story, 'ben')).toEqual(counts);
  });

  it('treats a channel message as a Slack message', async () => {
    const story = await siteWith(usual, IN_CHANNEL);
    await story.start('Sign-off');
    await story.settle(6);

    expect(receivedCounts(story, 'ben')).toEqual(counts);
  });

  it('resends a failed message by the same delivery method', async () => {
    const story = await siteWith(usual);
    await whileRefused(story, () => story.start('Sign-off'));
    await story.admin('notifications/replay', { keys: story.stored('notification').map(({ key }) => key) });
    await story.sandbox.drain();

    expect(receivedCounts(story, 'ben')).toEqual(counts);
  });
});

describe('a person who gets both Slack messages and emails', () => {
  it.each([
    [{ kind: 'slack-error', error: 'restricted_action' }, [0, 1]],
    [{ kind: 'timeout', effect: 'after' }, [1, 1]],
  ] as const)('gets only one email after the Slack fault %j', async (fault, counts) => {
    const story = await siteWith('both');
    story.sandbox.faults.add([{ at: POST, times: 2, ...fault }]);
    await story.start('Sign-off');
    await story.settle(6);

    expect(receivedCounts(story, 'ben')).toEqual(counts);
  });

  it('can decide in the channel', async () => {
    const story = await siteWith('both', IN_CHANNEL);
    await story.start('Sign-off');

    expect((await story.press('ben', 'approve')).told).toContain('You approved');
  });

  it('can accept work in the channel', async () => {
    const story = await openWorkStory({ pool: { channel: { id: RELEASES, name: 'releases', workspace: TEAM } } });
    accepted(await story.admin('pools/confirm-channel', { teamId: TEAM, channel: RELEASES }));
    await choose(story, 'ben', 'both');
    await story.report();
    await story.answer('ben', 'accept');

    expect(story.read('ben')).toEqual([expect.stringContaining('@ben is now the assignee')]);
    expect(story.mailsTo('ben')).toHaveLength(1);
  });
});

describe('a person’s own choice of delivery method', () => {
  it('applies only to them, and only while the site allows it', async () => {
    const story = await siteWith('slack');
    await choose(story, 'ben', 'email');
    await story.start('Sign-off');
    expect([receivedCounts(story, 'ben'), receivedCounts(story, 'cleo')]).toEqual([
      [0, 1],
      [1, 0],
    ]);

    await story.admin('mechanism/save', { usual: 'slack', allowed: ['both'] });
    await story.start('Sign-off', { place: SHOP_2 });

    expect(receivedCounts(story, 'ben')).toEqual([1, 1]);
    expect(await story.own('own-mechanism/get', 'ben')).toMatchObject({ value: { inUse: 'slack' } });
    expect(await choose(story, 'cleo', 'email')).toMatchObject({ ok: false });
  });

  it.each(['email', 'both'] as const)(
    'doesn’t resend an earlier message after a switch to "%s", but keeps it up to date',
    async (mechanism) => {
      const story = await siteWith('slack');
      await story.start('Sign-off');
      await choose(story, 'ben', mechanism);
      await story.cancel('ada');

      expect(story.headlines('ben')).toEqual([expect.stringContaining('Cancelled')]);
      expect(story.mailsTo('ben')).toEqual([]);
    },
  );

  it.each([
    ['slack', { kind: 'server-error', status: 400 }, [1, 0]],
    ['slack', { kind: 'timeout', effect: 'after' }, [1, 1]],
    ['slack', { kind: 'timeout', effect: 'before' }, [1, 0]],
    ['email', { kind: 'server-error', status: 400 }, [1, 0]],
  ] as const)(
    'falls back to Slack on a site that uses %s: after the email fault %j, [Slack, email] counts are %j',
    async (usual, fault, counts) => {
      const story = await siteWith(usual);
      await choose(story, 'ben', 'email');
      story.sandbox.faults.add([{ at: NOTIFY, times: 3, ...fault }]);
      await story.start('Sign-off');
      await story.settle(6);

      expect(receivedCounts(story, 'ben')).toEqual(counts);
    },
  );

  it.each(['ben', 'dev'] as const)('doesn’t resend an unconfirmed email if Slack can’t reach %s', async (who) => {
    const story = await siteWith('email');
    story.sandbox.faults.add([
      { at: NOTIFY, times: 3, kind: 'timeout', effect: 'after' },
      { at: POST, times: 2, kind: 'slack-error', error: 'restricted_action' },
    ]);
    await story.start('Sign-off');
    await story.settle(6);
    await story.admin('notifications/replay', { keys: story.stored('notification').map(({ key }) => key) });
    await story.settle(1);

    expect(receivedCounts(story, who)).toEqual([0, 1]);
    expect((await story.history('dead'))[0]?.reason).toContain('may have arrived');
  });

  it('applies to the digest too, and shows times in their time zone in emails', async () => {
    const story = await openWorkStory({ members: ['ben'] });
    await choose(story, 'ben', 'email');
    accepted(await story.own('digest/save', 'ben', { at: '19:03', days: [1], timeZone: 'Asia/Tokyo' }));
    await story.report();
    await story.settle(11);

    expect(receivedCounts(story, 'ben')).toEqual([0, 2]);
    expect(story.mailsTo('ben')[0]?.text).toMatch(/Tokyo|GMT\+9/);
  });

  it.each([
    [1, { usual: 'slack', allowed: ['email'] }],
    [1, { usual: 'email', allowed: ['both'] }],
    [0, { usual: 'email', allowed: [] }],
  ])('sends %i digest(s) in Slack if the chosen email is refused on a site with %j', async (inSlack, policy) => {
    const story = await openWorkStory({ members: ['ben'] });
    accepted(await story.admin('mechanism/save', policy));
    await choose(story, 'ben', 'email');
    accepted(await story.own('digest/save', 'ben', { at: '19:03', days: [1], timeZone: 'Asia/Tokyo' }));
    await story.report();
    await revokeMailKey(story);
    await story.settle(21);

    expect(receivedCounts(story, 'ben')).toEqual([inSlack, 1]);
  });
});

it('sends a summary in Slack if the site uses email and has no mail service', async () => {
  const story = await openWorkStory();
  const { kvs, world } = story.sandbox;
  await kvs.handle(world.site.installationId, '/api/v1/secret/delete', { key: 'mail' });
  accepted(await story.admin('mechanism/save', { usual: 'email', allowed: ['slack'] }));
  await story.report();
  await story.hours(25);

  expect(story.headlines('ada')).toEqual([expect.stringContaining('Team summary')]);
});

it('announces the switch to Slack when the first workspace is connected, and logs a switch back to email', async () => {
  const story = await openStory();
  const switched = accepted(await story.admin('mechanism/get'));
  expect(switched).toMatchObject({ usual: 'slack', isJustSwitched: true });

  const undone = accepted(await story.admin('mechanism/save', { ...switched, usual: 'email' }));

  expect(undone).toMatchObject({ usual: 'email', isJustSwitched: false });
  expect(accepted(await story.admin('settings/history')).rows).toContainEqual(
    expect.objectContaining({ what: 'Notification mechanism', before: 'Slack', after: 'Email' }),
  );
});

import { describe, expect, it } from 'vitest';
import { DEFAULT_SETTINGS } from '../../../src/messaging/workspaces/settings';
import { APP_ID } from '../../support/atlassian-twins';
import { revokeMailKey } from '../../support/failed-messages';
import { slackUser } from '../../support/help-desk';
import { type AskedOutsider, type Asking, adfOf, askOutsider, OUTSIDERS } from '../../support/outsiders';
import { actionsOf, buttonsOf, wordsOf } from '../../support/slack-reading';
import { accepted, PEOPLE, type Story, TEAM } from '../../support/story';

const EXTERNAL = { asks: { type: 'external', emails: [OUTSIDERS.pat.email] }, outsiders: undefined };
const breakDown = (story: Story, at: string) => story.sandbox.faults.add([{ at, kind: 'server-error', times: 999 }]);
const refusePost = (story: Story) =>
  story.sandbox.faults.add([
    { at: 'slack:chat.postMessage', kind: 'slack-error', error: 'restricted_action', times: 1 },
  ]);
const labelsTo = ({ direct }: AskedOutsider) => direct().map(({ text }) => text.split(':')[0]);
const remind = ({ story, place, after }: AskedOutsider) => after(story.act('ben', { type: 'remind', step: 0 }, place));

const removeService = ({ sandbox: { kvs, world } }: Story) =>
  kvs.handle(world.site.installationId, '/api/v1/secret/delete', { key: 'mail' });

describe.each([
  ['no email service', removeService, []],
  ['a failing email service', revokeMailKey, [true]],
])('a person without an account, on a site with %s', (_name, prepare, failedAreCopies) => {
  const ask = (asking: Asking = {}) =>
    askOutsider('pat', {
      ...asking,
      async before(desk) {
        await prepare(desk.story);
        await asking.before?.(desk);
      },
    });

  it('gets every message in Slack, and is never reported as unreached', async () => {
    const asked = await ask({ terms: { changes: { onChange: 'tell' } } });
    const { story } = asked;
    expect((await asked.approval()).steps[0]?.approvers[0]?.notice).toEqual({
      surface: 'slack-message',
      status: 'sent',
    });

    breakDown(story, 'slack:users.lookupByEmail');
    await remind(asked);
    story.sandbox.faults.clear();
    expect(actionsOf(asked.message(0))).not.toContain('approve');
    const link = buttonsOf(asked.message())[0]?.url ?? '';
    await asked.after(story.sandbox.webTrigger(link, { body: 'decision=ask&question=Why' }));
    const [question = 0] = (await story.approval('ben', asked.place)).may.answer ?? [];
    accepted(await story.act('ben', { type: 'answer', question, comment: 'It broke.' }, asked.place));
    await asked.edit({ description: adfOf('Make it two.') });
    await story.settle(20);
    expect(labelsTo(asked).slice(1)).toEqual(['Approval still needed', 'Question answered', 'Content changed']);
    expect(await asked.click('approve', asked.message(1))).toContain('You approved');
    await story.hours(2);

    expect(story.headlines('ben').join()).not.toMatch(/not delivered|No action needed/);
    expect(JSON.stringify(story.messages('ada'))).not.toContain('daily summary');
    const { rows } = accepted(await story.admin('notifications/list', { status: 'dead' }));
    expect([...new Set(rows.map(({ isCopy }) => isCopy))]).toEqual(failedAreCopies);
  });

  it('gets the last call in Slack, so that silence approves on time', async () => {
    const asked = await ask({ step: { ...EXTERNAL, deadline: { dueInMinutes: 60, onExpiry: 'approve' } } });
    await asked.story.settle(45);
    expect(labelsTo(asked).at(-1)).toBe('Approval still needed');

    await asked.story.settle(21);

    expect((await asked.approval()).state).toBe('approved');
    expect(asked.story.messages('ben').map(wordsOf).join()).not.toMatch(/reach/);
  });

  it.each<[string, (story: Story) => unknown]>([
    ['refuses the post', refusePost],
    [
      'only points to the email',
      async (story) =>
        accepted(await story.admin('slack/save-settings', { ...DEFAULT_SETTINGS, actWithoutLogin: false })),
    ],
  ])('is reported to the requester if Slack %s', async (_case, change) => {
    const { story } = await ask({ before: (desk) => change(desk.story) });

    expect(story.headlines('ben')).toEqual([expect.stringContaining('Request not delivered')]);
  });
});

it('emails a person without an account once if Slack refuses the post', async () => {
  const asked = await askOutsider('pat', { before: ({ story }) => refusePost(story) });

  expect([asked.direct().length, asked.mails().length, asked.story.messages('ben').length]).toEqual([0, 1, 0]);
});

it('tells the requester if the work item is restricted while the post waits', async () => {
  const asked = await askOutsider('pat', {
    before: ({ sandbox }) =>
      sandbox.faults.add([{ at: 'slack:chat.postMessage', kind: 'rate-limited', retryAfterSeconds: 60, times: 1 }]),
  });
  const { story, sandbox, id } = asked;
  const users = [PEOPLE.ada, PEOPLE.ben].map(({ accountId }) => accountId);
  await asked.after(sandbox.jira.restrict(id, { users: [...users, APP_ID] }, PEOPLE.ada.accountId));

  await story.settle(5);

  expect(story.headlines('ben')).toContainEqual(expect.stringContaining('Approval stuck'));
  expect(JSON.stringify([asked.direct(), asked.mails()])).not.toContain('A laptop');
});

it('leads a person who has only Slack from App Home to the request, where they can decide', async () => {
  const asked = await askOutsider('pat');

  asked.sandbox.slack.home({ team: TEAM, user: slackUser('pat') });
  await asked.sandbox.drain();

  const home = wordsOf(asked.screen().home ?? { blocks: [] });
  expect(home).toMatch(/may be waiting for you.*Messages/);
  expect(home).not.toContain('A laptop');
  expect(await asked.click('approve')).toContain('You approved');
});

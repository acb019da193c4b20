import { describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { VoidReason } from '../../../src/base/shared/text/closed-states';
import { wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  RETURN_POLICY as place,
  RELEASES,
  type Story,
  step,
  TEAM,
} from '../../support/story';

const TEXT = 'Returns are free for 30 days.';
const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
const thrice = (heading: string) => [heading, heading, heading];

async function edit({ sandbox, settle }: Story, text: string): Promise<void> {
  sandbox.confluence.edit(place.id, text, PEOPLE.cleo.accountId);
  await settle(2);
}

async function rejectAnother(story: Story): Promise<void> {
  await story.start('Policy', { place });
  accepted(await story.decide('ben', 'reject', { place, comment: 'No.' }));
  await story.settle(1);
}

/** Follows Ben's request, the channel's post, and Ada's notice of the outcome. */
async function givenApproved(onChange = 'mark', minutes = 10, { isReminded = false } = {}) {
  const story = await openStory();
  await edit(story, TEXT);
  const terms = { delivery, undoMinutes: 5, changes: { onChange }, validity: { days: 1 } };
  await story.define('Policy', [step(['ben'])], { terms });
  await story.start('Policy', { place });
  if (isReminded) {
    accepted(await story.act('ada', { type: 'remind', step: 0 }, place));
    await story.settle(1);
  }
  accepted(await story.decide('ben', 'approve', { place, comment: 'Fine.' }));
  await story.settle(minutes);
  const all = () => story.sandbox.slack.messages(TEAM);
  const approved = all().filter((message) => wordsOf(message).startsWith('Approved: '));
  const messages = () =>
    all().filter(({ channel, ts }) => approved.some((each) => each.channel === channel && each.ts === ts));
  return { story, messages, headings: () => messages().map((message) => wordsOf(message).split(':')[0]) };
}

const CASES: Record<VoidReason, { heading: string; why: string; cause(story: Story): Promise<void> }> = {
  outdated: { heading: 'Approval outdated', why: 'The content changed', cause: (story) => edit(story, 'No returns.') },
  lapsed: {
    heading: 'Approval no longer valid',
    why: 'The approval was valid until',
    cause: (story) => story.hours(26),
  },
  overruled: {
    heading: 'Approval overruled',
    why: 'This approval ended when another one for this page was rejected.',
    cause: rejectAnother,
  },
};

describe.each(Object.entries(CASES))('an approval that is %s', (_, { heading, why, cause }) => {
  it('says so in each message and in the dialog, and keeps its decisions', async () => {
    const { story, messages, headings } = await givenApproved();

    await cause(story);

    expect(headings()).toEqual(thrice(heading));
    for (const message of messages()) {
      expect(wordsOf(message)).toContain(why);
      expect(wordsOf(message)).toMatch(/(You|<@U0BEN0001>) approved/);
      expect(`${message.text} ${wordsOf(message)}`).not.toContain('Approved');
    }
    for (const post of messages().filter(({ channel }) => channel === RELEASES))
      await story.sandbox.slack.click({
        team: TEAM,
        channel: RELEASES,
        ts: post.ts,
        user: PEOPLE.ben.slack,
        actionId: 'view',
      });
    await story.sandbox.drain();
    expect(wordsOf(story.modal('ben'))).toContain(`${heading}: Policy`);
  });

  it('says so in a request that a reminder had replaced, and in that reminder', async () => {
    const { story, headings } = await givenApproved('mark', 10, { isReminded: true });

    await cause(story);

    expect(headings()).toEqual(Array(4).fill(heading));
  });
});

it('keeps the heading although an admin made the templates say Approved', async () => {
  const { story, headings } = await givenApproved();
  const text = { label: 'Approved', body: 'Approved.' };
  for (const id of ['approval.approved', 'approval.outdated', 'approval.request-outdated'])
    accepted(await story.admin('templates/save', { id, text }));
  expect(await story.admin('templates/save', { id: 'approval.void', text })).toMatchObject({ ok: false });

  await edit(story, 'No returns.');

  expect(headings()).toEqual(thrice('Approval outdated'));
});

it.each(['mark', 'ask-again'])('follows an immediate edit and its undoing under "%s"', async (onChange) => {
  const { story, headings } = await givenApproved(onChange, 0);
  await edit(story, 'No returns.');
  expect(headings()).toEqual(thrice('Approval outdated'));

  await edit(story, TEXT);
  expect(headings()).toEqual(thrice('Approved'));
});

it('reads Approved again once the rejection is undone', async () => {
  const { story, headings } = await givenApproved();
  await rejectAnother(story);

  accepted(await story.withdraw('ben', place));
  await story.settle(1);

  expect(headings()).toEqual(thrice('Approved'));
});

it('stays Approved after an edit that is only reported', async () => {
  const { story, headings } = await givenApproved('tell');
  await edit(story, 'No returns.');
  expect(headings()).toEqual(thrice('Approved'));
});

it('tells an approver who has lost access', async () => {
  const { story, messages } = await givenApproved();
  story.sandbox.confluence.restrict(
    place.id,
    { users: [PEOPLE.ada.accountId, PEOPLE.cleo.accountId, APP_ACCOUNT.accountId] },
    PEOPLE.ada.accountId,
  );
  await edit(story, 'No returns.');
  expect(messages().map(wordsOf)).toContainEqual(expect.stringMatching(/^Approval outdated: a page you can’t open/));
});

it('says so in an email that is sent after the edit', async () => {
  const story = await openStory();
  await story.define('Policy', [step(['dev', 'ben'])], { terms: { undoMinutes: 5, changes: { onChange: 'mark' } } });
  await story.start('Policy');
  await story.decide('dev', 'approve');
  await story.decide('ben', 'approve');

  await story.sandbox.jira.edit('SHOP-1', { fields: { summary: 'Other' } }, PEOPLE.ada.accountId);
  await story.settle(15);

  expect(story.mailsTo('dev').at(-1)).toMatchObject({
    subject: 'Approval outdated: SHOP-1 Other',
    text: expect.stringContaining('Ben Castle'),
  });
});

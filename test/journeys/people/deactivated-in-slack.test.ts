import { afterEach, describe, expect, it } from 'vitest';
import { DAY_MS } from '../../../src/base/shared/durations';
import { wordsOf } from '../../support/slack-reading';
import { accepted, openStory, PEOPLE, RELEASES, type Story, step, TEAM } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const BEN = PEOPLE.ben.accountId;
const deadline = { dueInMinutes: 60, onExpiry: 'approve' };
const IN_CHANNEL = { mode: 'channel', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };

let story: Story;
afterEach(() => story.sandbox.close());

const setDeactivated = (deactivated: boolean): void =>
  story.sandbox.slack.deactivate({ team: TEAM, user: PEOPLE.ben.slack, deactivated });

async function linkBen(): Promise<void> {
  accepted(await story.admin('people/link', { accountId: BEN, slackUser: PEOPLE.ben.slack }));
  await story.sandbox.drain();
}

/** Ben stays active in Jira. A day later, Baton's last lookup of him has expired. */
async function linkAndDeactivateBen(): Promise<void> {
  await linkBen();
  setDeactivated(true);
  await story.hours(25);
}

async function ask(more: object = {}): Promise<void> {
  await story.define('Go', [step(['ben'], more)]);
  await story.start('Go');
}

async function stateAtDeadline(): Promise<string> {
  await story.settle(66);
  return (await story.approval()).state;
}

const rowsOfBen = async (filter: 'no-slack' | undefined) =>
  accepted(await story.admin('people/search', { filter, text: 'Ben' })).rows;

describe('a linked person who is deactivated in Slack', () => {
  it.each([
    ['directly', {}],
    ['in a channel', { delivery: IN_CHANNEL }],
  ])('gets an email when asked %s, so their silence counts', async (_name, more) => {
    story = await openStory();
    await linkAndDeactivateBen();

    await ask({ ...more, deadline });

    expect(story.mailsTo('ben')).toHaveLength(1);
    expect(JSON.stringify(await story.history('fallen-back'))).toContain('Slack user is deactivated');
    expect(await stateAtDeadline()).toBe('approved');
  });

  it('is listed under People as such, with the link that an admin can remove', async () => {
    story = await openStory();
    await linkAndDeactivateBen();

    expect(await rowsOfBen('no-slack')).toMatchObject([
      { slack: { state: 'linked', reason: 'This person’s Slack user is deactivated.' } },
    ]);
  });

  it('gets an offer of work by email', async () => {
    const work = await openWorkStory();
    story = work;
    await linkAndDeactivateBen();

    await work.report();

    expect(story.messages('ben')).toEqual([]);
    expect(story.mailsTo('ben').map(({ subject }) => subject)).toEqual([expect.stringContaining('Work offered')]);
  });

  it('is asked in Slack again within an hour of coming back', async () => {
    story = await openStory();
    await linkAndDeactivateBen();
    await rowsOfBen(undefined);
    setDeactivated(false);
    await story.hours(1);

    await ask();

    expect(story.requests('ben')).toHaveLength(1);
    expect(await rowsOfBen('no-slack')).toEqual([]);
  });

  it('isn’t taken for active while Slack doesn’t say', async () => {
    story = await openStory();
    await linkAndDeactivateBen();
    story.sandbox.faults.add([{ at: 'slack:users.info', kind: 'server-error', times: 4 }]);

    await ask();
    await story.settle(30);

    expect(story.messages('ben')).toEqual([]);
    expect(story.mailsTo('ben')).toHaveLength(1);
  });
});

describe('a request that Slack accepted for a person who was deactivated since their last lookup', () => {
  async function askAfterLookup(more: object): Promise<void> {
    await rowsOfBen(undefined);
    setDeactivated(true);
    await ask({ ...more, deadline });
    expect(story.mailsTo('ben')).toEqual([]);
  }

  it.each([
    ['a linked person', true, {}],
    ['a person who is matched by email', false, {}],
    ['a member of a channel', false, { delivery: IN_CHANNEL }],
  ])('doesn’t make the silence of %s consent', async (_name, isLinked, more) => {
    story = await openStory();
    if (isLinked) await linkBen();
    await askAfterLookup(more);

    expect(await stateAtDeadline()).toBe('expired');
    expect(story.messages('ada').map(wordsOf).join('\n')).toMatch(/no sign that the request reached (Ben|<@U0BEN)/);
  });

  it.each([
    [false, 'approved'],
    [true, 'expired'],
  ])('as a delegate, with their user deactivated: %s, ends as %s', async (deactivated, state) => {
    story = await openStory();
    const from = story.sandbox.clock.now();
    accepted(
      await story.own('delegations/save', 'cleo', { from, until: from + DAY_MS, definitions: 'all', to: [BEN] }),
    );
    await rowsOfBen(undefined);
    setDeactivated(deactivated);
    await story.define('Go', [step(['cleo'], { deadline })]);

    await story.start('Go');

    expect(await stateAtDeadline()).toBe(state);
  });

  it('leaves their copy by email as evidence', async () => {
    story = await openStory();
    accepted(await story.own('own-mechanism/save', 'ben', { mechanism: 'both', timeZone: 'UTC' }));
    await rowsOfBen(undefined);
    setDeactivated(true);

    await ask({ deadline });

    expect(await stateAtDeadline()).toBe('approved');
  });
});

it('goes by the lookup before the request if Slack refuses the one at the deadline', async () => {
  story = await openStory();
  await ask({ deadline });

  story.sandbox.faults.add([{ at: 'slack:users.info', kind: 'slack-error', error: 'missing_scope', times: 99 }]);

  expect(await stateAtDeadline()).toBe('approved');
});

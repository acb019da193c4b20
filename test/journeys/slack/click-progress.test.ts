import { afterEach, describe, expect, it } from 'vitest';
import { APP_ACCOUNT } from '../../../sandbox/atlassian/people';
import type { Fault } from '../../../sandbox/faults';
import { wordsOf } from '../../support/slack-reading';
import { openStory, PEOPLE, RELEASES, RETURN_POLICY, SHOP_1, type Story, step, TEAM } from '../../support/story';
import { openWorkStory } from '../../support/work-story';

const SAVING = 'Saving your decision…';
const DELAYED = `${SAVING} Jira isn’t responding. Baton keeps trying.`;
const OUT_OF_DATE = 'This message can’t be updated anymore.';
const APPROVED = 'You approved SHOP-1.';
const { slack: user, accountId: BEN } = PEOPLE.ben;

let story: Story;
afterEach(() => story.sandbox.close());

async function asked(more = {}, place = SHOP_1): Promise<void> {
  story = await openStory();
  await story.define('Check', [step(['ben', 'cleo'], { comment: 'on-reject', ...more })]);
  await story.start('Check', { place });
}

async function offered(count = 1): Promise<void> {
  const work = await openWorkStory({ members: ['ben'], rule: { acceptMinutes: 60 } });
  story = work;
  await work.report(count);
}

const request = () => story.messages('ben')[0] ?? story.message('ben');
const shown = () => wordsOf(request());
const hasButtons = () => request().blocks.some(({ type }) => type === 'actions');
const home = () => JSON.stringify(story.home('ben').blocks);
const updates = () => story.sandbox.slack.counts()['chat.update'] ?? 0;
const fail = (...faults: Fault[]) => story.sandbox.faults.add(faults);
const takeDown = (product = 'jira') => fail({ at: `${product}:*`, kind: 'server-error', times: 1_000 });

async function recover(): Promise<void> {
  story.sandbox.faults.clear();
  await story.settle(12);
}

/** Ben clicks, and no task runs. */
async function click(actionId = 'approve'): Promise<void> {
  const { channel, ts } = request();
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({ team: TEAM, channel, ts, user, actionId });
}

describe('a click in a message', () => {
  it('replaces the buttons at once, and ends with one update of each message and one answer', async () => {
    await asked();
    await click();
    expect([shown(), hasButtons(), story.whispers('ben')]).toEqual([expect.stringContaining(SAVING), false, []]);

    await story.settle(12);
    expect(shown()).not.toContain(SAVING);
    expect([updates(), story.whispers('ben')]).toEqual([2, [APPROVED]]);
  });

  it('keeps the buttons in a channel, and says whose decision is being saved', async () => {
    await asked({ delivery: { mode: 'channel', channel: { id: RELEASES, name: 'releases' } } });
    takeDown();
    await click();
    expect([shown(), hasButtons()]).toEqual([expect.stringContaining(`Saving <@${user}>’s decision…`), true]);

    await story.settle(1);
    expect([shown(), hasButtons()]).toEqual([expect.stringContaining('’s decision… Jira isn’t responding.'), true]);

    await recover();
    expect([shown(), story.whispers('ben')]).toEqual([expect.not.stringContaining('Saving'), [APPROVED]]);
  });

  it.each([
    ['a work item', 'Jira', 'approve', () => asked()],
    ['a page', 'Confluence', 'approve', () => asked({}, RETURN_POLICY)],
    ['an offer', 'Jira', 'accept', () => offered()],
    ['a bundle', 'Jira', 'accept-all', () => offered(5)],
  ])('about %s shows that %s is down, and sends nothing until it is back', async (_what, product, action, given) => {
    await given();
    takeDown(product.toLowerCase());
    await click(action);
    await story.settle(7);
    expect(shown()).toContain(DELAYED.replace('Jira', product));
    expect([hasButtons(), updates(), story.whispers('ben')]).toEqual([false, 1, []]);

    await recover();
    expect(shown()).not.toContain(SAVING);
    expect([story.messages('ben').length, story.whispers('ben')]).toEqual([1, [expect.stringMatching(/^You a/)]]);
  });

  it.each<[string, Fault]>([
    ['Slack refuses the progress', { at: 'slack:response_url', kind: 'server-error' }],
    ['the queue refuses its task', { at: 'queue:push', kind: 'server-error' }],
    ['its task is lost', { at: 'queue:deliver:relay', kind: 'lost' }],
    ['its task runs twice', { at: 'queue:deliver:relay', kind: 'duplicate' }],
  ])('ends with the result and one answer if %s', async (_what, fault) => {
    await asked();
    fail(fault);
    await click();
    await story.settle(12);

    expect([shown(), story.whispers('ben')]).toEqual([expect.not.stringContaining(SAVING), [APPROVED]]);
  });

  it('redraws the message 30 seconds after a progress update that timed out', async () => {
    await asked();
    fail({ at: 'slack:response_url', kind: 'timeout', effect: 'before' });
    await click();
    await story.sandbox.drain();
    const before = updates();
    await story.settle(0.6);

    expect(updates()).toBe(before + 1);
  });
});

describe('a click in a private channel that Baton has lost', () => {
  const place = { team: TEAM, channel: 'C0BUDGET1', user: 'U0BATON01' };
  const inChannel = () => story.sandbox.slack.messages(TEAM).find(({ channel }) => channel === place.channel);
  const words = () => JSON.stringify(inChannel()?.blocks);
  const removeBaton = () => story.sandbox.slack.leave(place);

  async function askedInChannel(): Promise<void> {
    story = await openStory();
    story.sandbox.slack.invite({ ...place, user: PEOPLE.ada.slack });
    const delivery = { mode: 'channel', channel: { id: place.channel, name: 'budget' } };
    await story.define('Check', [step(['cleo'], { delivery })]);
    await story.start('Check');
  }

  const cleoClicks = () =>
    story.sandbox.slack.click({ ...place, ts: inChannel()?.ts ?? '', user: PEOPLE.cleo.slack, actionId: 'approve' });

  it('leaves no progress if Baton was removed before the click', async () => {
    await askedInChannel();
    removeBaton();
    await cleoClicks();
    expect(words()).toContain('Saving');

    await story.settle(2);
    expect([words(), (await story.approval()).state]).toEqual([expect.stringContaining(OUT_OF_DATE), 'approved']);
  });

  it('leaves no progress if Baton is removed while the click waits for Jira', async () => {
    await askedInChannel();
    takeDown();
    await cleoClicks();
    await story.settle(10);
    removeBaton();
    await recover();

    expect(words()).toContain(OUT_OF_DATE);
  });

  it('leaves no progress if the click is refused', async () => {
    await askedInChannel();
    removeBaton();
    await cleoClicks();
    story.sandbox.jira.setActive(PEOPLE.cleo.accountId, false);
    await story.settle(2);

    expect(words()).toContain(OUT_OF_DATE);
  });

  it('keeps the result if Baton is removed only after it', async () => {
    await askedInChannel();
    await cleoClicks();
    await story.sandbox.drain();
    removeBaton();
    await story.settle(2);

    expect(words()).toContain('Approved');
  });
});

describe('a click that leaves Baton little time', () => {
  let delayMs = 0;
  const pass = async () => {
    story?.sandbox.clock.advance(delayMs);
    delayMs = 0;
  };

  async function askedAndSlow(): Promise<void> {
    story = await openStory({ turnstile: { pass } });
    await story.define('Check', [step(['ben', 'cleo'], { deadline: { dueInMinutes: 3, onExpiry: 'reject' } })]);
    await story.start('Check');
    delayMs = 2_000;
  }

  it.each<[string, Fault[]]>([
    ['nothing fails', []],
    ['its task is lost', [{ at: 'queue:deliver:commands', kind: 'lost' }]],
    ['its task comes after the deadline', [{ at: 'queue:deliver:commands', kind: 'delay', delayMs: 600_000 }]],
  ])('counts, and gets one answer, if %s', async (_what, faults) => {
    await askedAndSlow();
    fail(...faults);
    await click();
    await story.settle(12);

    expect(shown()).toContain('1 approved');
    expect(story.whispers('ben')).toEqual([expect.stringContaining(APPROVED)]);
  });

  it('says that it isn’t saved while the store fails, and counts once the store is back', async () => {
    await askedAndSlow();
    fail({ at: 'kvs:transaction', kind: 'server-error', times: 3 });
    await click();
    expect([hasButtons(), story.whispers('ben')]).toEqual([true, [expect.stringContaining('hasn’t saved')]]);

    await story.settle(1);
    expect(story.whispers('ben').slice(1)).toEqual([APPROVED]);
  });
});

it.each([
  ['approve', APPROVED, () => asked()],
  ['accept', 'You accepted SHOP-3.', () => offered()],
])('shows the progress of "%s" in App Home, and then the answer as its top line', async (actionId, answer, given) => {
  await given();
  const { id: viewId } = await story.openHome('ben');
  takeDown();
  await story.sandbox.slack.click({ viewId, user, actionId });
  expect(home()).toContain(SAVING);
  expect(home()).not.toContain(`"action_id":"${actionId}"`);

  await story.settle(1);
  expect(home()).toContain(DELAYED);

  await recover();
  expect(story.home('ben').blocks[0]).toMatchObject({ text: { text: answer } });
  expect([home() + shown(), story.whispers('ben')]).toEqual([expect.not.stringContaining(SAVING), []]);
});

describe('the Reject form', () => {
  const forms = () => story.sandbox.slack.open({ team: TEAM, user }).views;

  async function opened(): Promise<void> {
    await asked();
    await story.press('ben', 'reject-form');
  }

  it('closes, shows a delay in the message, and gets one answer', async () => {
    await opened();
    takeDown();
    await story.submit('ben', { comment: 'Too risky' });
    expect([forms(), shown()]).toEqual([[], expect.stringContaining(DELAYED)]);

    await recover();
    expect(story.whispers('ben')).toEqual([expect.stringContaining('You rejected SHOP-1.')]);
  });

  it('stays open with the reason if it is refused at once', async () => {
    await opened();
    await story.decide('cleo', 'reject', 'No');
    const outcome = await story.submit('ben', { comment: 'Too risky' });

    expect(JSON.stringify(outcome)).toContain('Too late: Cleo Dale rejected this');
    expect([story.modal('ben').callback_id, story.messages('ben').length, story.whispers('ben')]).toEqual([
      'decide-reject',
      1,
      [],
    ]);
  });

  it('returns the comment in its only answer if it is refused later', async () => {
    await opened();
    story.sandbox.jira.setActive(BEN, false);
    await story.submit('ben', { comment: 'Too risky' });

    expect([forms(), story.whispers('ben')]).toEqual([[], []]);
    expect(story.messages('ben').slice(1).map(wordsOf)).toEqual([expect.stringContaining('Too risky')]);
  });
});

it.each<[string, number, Fault[]]>([
  ['at once', 2, []],
  ['by the sweep if that task is lost', 12, [{ at: 'queue:deliver:delivery', kind: 'lost' }]],
])('restores the buttons after a refusal that changes nothing, %s', async (_when, minutes, faults) => {
  await asked();
  await story.press('ben', 'reassign-approval');
  takeDown();
  // Only a search can tell that this Slack user has no account.
  await story.submit('ben', { person: 'U0NOBODY1', reason: 'Away' });
  expect(hasButtons()).toBe(false);

  story.sandbox.faults.clear();
  fail(...faults);
  await story.settle(minutes);
  expect([hasButtons(), shown()]).toEqual([true, expect.not.stringContaining(SAVING)]);
});

it('shows no newer title with the progress to a reader who has lost access', async () => {
  story = await openStory();
  await story.define('Check', [step(['ben'])], { terms: { changes: { onChange: 'ignore' } } });
  await story.start('Check');
  const { accountId: ada } = PEOPLE.ada;
  story.sandbox.jira.restrict(SHOP_1.id, { users: [APP_ACCOUNT.accountId, ada] }, ada);
  await story.editItem('SHOP-1', ada, { summary: 'Close the Leeds office' });
  await story.settle(1);

  takeDown();
  await story.press('ben', 'approve');
  await story.settle(3);
  await recover();

  expect(JSON.stringify(story.messages('ben'))).not.toContain('Leeds');
  expect(shown()).not.toContain(SAVING);
});

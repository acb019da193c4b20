import { describe, expect, it } from 'vitest';
import type { SandboxOptions } from '../../../sandbox/sandbox';
import { HOME_OPEN_MS } from '../../../src/messaging/delivery/open-homes';
import { openApi } from '../../support/api-client';
import { choicesOf, clickFor, wordsOf } from '../../support/slack-reading';
import {
  accepted,
  openStory,
  PEOPLE,
  type PersonName,
  RELEASES,
  RETURN_POLICY,
  type Story,
  step,
  TEAM,
} from '../../support/story';
import { addWebhook, eventsAt } from '../../support/webhooks';

const { ada, ben, cleo } = PEOPLE;

/** Clicks without running the queued tasks. */
async function clickOnly(story: Story, action: string, message = story.message('ben'), user: string = ben.slack) {
  story.sandbox.clock.advance(1_000);
  await story.sandbox.slack.click({
    team: TEAM,
    channel: message.channel,
    ts: message.ts,
    user,
    ...clickFor(message, action),
  });
}

async function givenPayment(onChange = 'tell') {
  const story = await openStory();
  await story.editItem('SHOP-1', ada.accountId, { summary: 'Pay 900 euros' });
  const allow = { abstain: true, requestChanges: false };
  await story.define('Payment', [step(['ben'], { allow })], { terms: { undoMinutes: 0, changes: { onChange } } });
  return { story, id: (await story.start('Payment')).id };
}

it('never reports an approval to a polling script after a click by a deactivated person', async () => {
  const { story, id } = await givenPayment();
  const api = await openApi(story);
  const poll = async () => (await api.get(`/v1/approvals/${id}`)).approval;
  const before = await poll();
  story.sandbox.jira.setActive(ben.accountId, false);

  await clickOnly(story, 'approve');
  expect(await poll()).toEqual(before);
  await story.sandbox.drain();

  expect((await poll()).state).toBe('pending');
  expect(story.whispers('ben')).toEqual([expect.stringContaining('deactivated')]);
});

describe('two relays that check one click while the approver loses access', () => {
  /**
   * Resolves when both relays have read their facts and are waiting to write. Each returned function lets one finish.
   */
  async function overlapping() {
    let hold: ((release: () => void) => void) | undefined;
    async function pass(label: string): Promise<void> {
      if (hold === undefined || label !== 'kvs:transaction') return;
      await new Promise<void>(hold);
    }
    const story = await openStory({ turnstile: { pass } });
    const { sandbox } = story;

    async function runUntilWrite() {
      const held = new Promise<() => void>((resolve) => {
        hold = resolve;
      });
      const run = sandbox.step();
      const release = await Promise.race([held, run]);
      hold = undefined;
      if (typeof release === 'boolean') throw new Error('no relay came to its write');
      return () => {
        release();
        return run;
      };
    }

    const terms = { undoMinutes: 0, onApproved: [{ type: 'add-label', label: 'paid' }] };
    await story.define('Payment', [step(['ben'])], { terms });
    await addWebhook(story, { events: ['approval.settled'] });
    await story.start('Payment');
    sandbox.faults.add([{ at: 'queue:deliver:relay', kind: 'duplicate' }]);
    await clickOnly(story, 'approve');
    const withAccess = await runUntilWrite();
    sandbox.jira.hideProject('SHOP', [ben.accountId]);
    const withoutAccess = await runUntilWrite();
    return { story, withAccess, withoutAccess };
  }

  it.each([
    [
      'withAccess',
      'withoutAccess',
      {
        state: 'approved',
        isLabeled: true,
        comments: [expect.stringContaining('approved')],
        webhooks: [{ type: 'approval.settled', data: { outcome: 'approved' } }],
        answers: [expect.stringContaining('You approved')],
      },
    ],
    [
      'withoutAccess',
      'withAccess',
      {
        state: 'pending',
        isLabeled: false,
        comments: [],
        webhooks: [],
        answers: [expect.stringContaining('Not recorded')],
      },
    ],
  ] as const)('produce one consistent outcome if the relay %s writes first', async (first, last, outcome) => {
    const { story, ...finish } = await overlapping();
    const { sandbox } = story;
    const running = sandbox.invocations().filter((each) => each.outcome === 'running');
    expect(running.map((each) => each.function)).toEqual(['run-relay', 'run-relay']);

    await finish[first]();
    // The effects go out before the other relay writes. A drain would wait for it.
    while (await sandbox.step());
    await finish[last]();
    await story.settle();

    expect({
      state: (await story.approval()).state,
      isLabeled: sandbox.jira.workItem('SHOP-1')?.labels.includes('paid'),
      comments: story.comments().map((each) => JSON.stringify(each)),
      webhooks: eventsAt(sandbox),
      answers: story.whispers('ben'),
    }).toMatchObject(outcome);
  });
});

it('names the next approver even if Baton has never looked them up', async () => {
  const story = await openStory();
  await story.define('Twice', [step(['ben']), step(['cleo'], { name: 'Legal' })]);
  await story.start('Twice');

  expect((await story.press('ben', 'approve')).told).toBe('You approved SHOP-1.');
});

it('answers each of several quick clicks once', async () => {
  const { story } = await givenPayment();

  const { channel, ts } = story.message('ben');
  const clicks = ['abstain', 'abstain', 'approve'].map((actionId) => {
    story.sandbox.clock.advance(100);
    return story.sandbox.slack.requestOfClick({ team: TEAM, channel, ts, user: ben.slack, actionId });
  });
  for (const { url, headers, body } of clicks) await story.sandbox.webTrigger(url, { method: 'POST', headers, body });
  await story.sandbox.drain();

  expect(story.whispers('ben')).toEqual([
    'Baton is already saving your decision.',
    'You approved SHOP-1. The approval is complete.',
    'Your earlier decision wasn’t recorded, because you changed it.',
  ]);
});

describe.each(['tell', 'ask-again'])('after an edit under the policy "%s"', (policy) => {
  const EDIT = { summary: 'Pay 90,000 euros' };

  it.each(['approve', 'abstain'])(
    'refuses "%s" from a message that has not been updated yet, and shows the change',
    async (action) => {
      const { story } = await givenPayment(policy);
      story.sandbox.jira.edit('SHOP-1', { fields: EDIT }, ada.accountId);

      expect((await story.press('ben', action)).told).toMatch(/Not recorded.*Pay 900 euros.*Pay 90,000 euros/);
      expect((await story.approval()).state).toBe('pending');

      const [request = story.message('ben')] = story.requests('ben');
      expect(wordsOf(request)).toContain('90,000');
      await clickOnly(story, 'approve', request);
      await story.sandbox.drain();
      expect((await story.approval()).state).toBe('approved');
    },
  );

  it('shows the edit in an App Home that is open', async () => {
    const { story } = await givenPayment(policy);
    await story.openHome('ben');

    await story.editItem('SHOP-1', ada.accountId, EDIT);

    expect(JSON.stringify(story.home('ben'))).toMatch(/Changed since you were asked.*900/);
  });

  it('refuses a button in an App Home that was rendered before the edit', async () => {
    const { story } = await givenPayment(policy);
    await story.openHome('ben');
    story.sandbox.clock.advance(HOME_OPEN_MS);
    await story.editItem('SHOP-1', ada.accountId, EDIT);

    await story.pressAtHome('ben', 'approve');

    expect(JSON.stringify(story.home('ben'))).toMatch(/Not recorded.*Pay 900 euros/);
    expect((await story.approval()).state).toBe('pending');
  });
});

it('shows an edit to the approvers of a step while a parallel step is returned for changes', async () => {
  const story = await openStory();
  const allow = { abstain: false, requestChanges: true };
  await story.define('Both', [step(['cleo'], { allow }), step(['ben'], { name: 'Legal', together: true })]);
  await story.start('Both');
  await story.decide('cleo', 'request-changes', 'Name the price.');

  await story.editItem('SHOP-1', ada.accountId, { summary: 'Pay 900 euros' });

  expect(story.requests('ben').map(wordsOf)).toEqual([expect.stringContaining('Pay 900 euros')]);
});

it('closes the moderator’s task when an edit clears the votes', async () => {
  const story = await openStory();
  const vote = { options: [{ name: 'Monday' }, { name: 'Friday' }], moderator: cleo.accountId };
  await story.define('Which day', [step(['ben'], { vote })], { terms: { changes: { onChange: 'ask-again' } } });
  await story.start('Which day');
  await story.decide('ben', 'vote', { options: [0] });

  await story.editItem('SHOP-1', ada.accountId, { summary: 'Pay 900 euros' });

  expect(story.stored('notification').filter(({ value }) => value.recipient === cleo.accountId)).toMatchObject([
    { value: { inbox: 'done' } },
  ]);
});

it('refuses the approval of a person who left the group 30 minutes ago', async () => {
  const story = await openStory();
  const groups = story.sandbox.world.groups.slice(0, 1).map(({ id, name }) => ({ id, name }));
  await story.define('Release', [step([], { asks: { type: 'group', groups }, quorum: { type: 'any' } })]);
  await story.start('Release');
  story.sandbox.jira.setMembers(groups[0]?.id ?? '', [cleo.accountId]);
  await story.settle(30);

  expect(await story.decide('ben', 'approve')).toMatchObject({
    ok: false,
    error: expect.stringContaining('no longer'),
  });
  expect((await story.approval()).state).toBe('pending');
});

describe('a person who has joined the approving group', () => {
  async function joined(hoursAgo: number, options?: SandboxOptions) {
    const story = await openStory(options);
    const groups = story.sandbox.world.groups.slice(0, 1).map(({ id, name }) => ({ id, name }));
    story.sandbox.jira.setMembers(groups[0]?.id ?? '', [ben.accountId]);
    const delivery = { mode: 'both', workspace: TEAM, channel: { id: RELEASES, name: 'releases' } };
    await story.define('Release', [step([], { asks: { type: 'group', groups }, quorum: { type: 'any' }, delivery })]);
    await story.start('Release');
    story.sandbox.jira.setMembers(groups[0]?.id ?? '', [ben.accountId, cleo.accountId]);
    await story.hours(hoursAgo);
    return story;
  }

  it.each([0, 7])('can approve in the channel %i hours later', async (hours) => {
    const story = await joined(hours);
    const inChannel = story.sandbox.slack
      .open({ team: TEAM, user: cleo.slack })
      .conversations.flatMap(({ messages }) => messages)
      .findLast(({ channel }) => channel === RELEASES);

    await clickOnly(story, 'approve', inChannel, cleo.slack);
    await story.sandbox.drain();

    expect((await story.approval()).state).toBe('approved');
  });

  it('gets a request after visiting the panel', async () => {
    const story = await joined(7);

    expect((await story.approval('cleo')).may.decide).toBeDefined();
    await story.sandbox.drain();
    expect(choicesOf(story.message('cleo'))).not.toEqual([]);
  });

  it('triggers at most one group lookup an hour, however many people visit the panel', async () => {
    const calls: string[] = [];
    const story = await joined(7, { turnstile: { pass: async (label) => void calls.push(label) } });
    async function groupReadsOfVisit(by: PersonName, afterMinutes: number): Promise<number> {
      await story.settle(afterMinutes);
      calls.length = 0;
      await story.approval(by);
      await story.sandbox.drain();
      return calls.filter((label) => label === 'jira:GET /rest/api/3/group/member').length;
    }

    expect(await groupReadsOfVisit('cleo', 0)).toBe(1);
    expect(await groupReadsOfVisit('dev', 0)).toBe(0);
    expect(await groupReadsOfVisit('dev', 59)).toBe(0);
    expect(await groupReadsOfVisit('dev', 2)).toBe(1);
  });
});

describe('a delegate', () => {
  /** Ben loses access, and Cleo stands in for everyone who is asked. */
  async function givenDelegateFor(approvers: readonly ('ben' | 'dev')[]) {
    const story = await openStory();
    const from = story.sandbox.clock.now();
    const delegation = { to: [cleo.accountId], from, until: from + 86_400_000, definitions: 'all' };
    for (const each of approvers) accepted(await story.own('delegations/save', each, delegation));
    await story.define('Payment', [step(approvers, { quorum: { type: 'any' } })]);
    await story.start('Payment');
    story.sandbox.jira.hideProject('SHOP', [ben.accountId]);
    return story;
  }

  it('decides for the second of two approvers if the first has no access', async () => {
    const story = await givenDelegateFor(['ben', 'dev']);
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Merger' });

    await story.press('cleo', 'approve');

    expect((await story.approval()).state).toBe('approved');
  });

  it('sees no more in the details and in App Home than the approver they stand in for', async () => {
    const story = await givenDelegateFor(['ben']);

    await story.press('cleo', 'view');
    await story.editItem('SHOP-1', ada.accountId, { summary: 'Merger' });

    expect(JSON.stringify(story.modal('cleo'))).toContain('you and the approver both have access');
    expect(JSON.stringify(await story.openHome('cleo'))).not.toContain('Merger');
  });
});

it('shows an approved page as outdated in the panel even if its edit event was lost', async () => {
  const story = await openStory();
  await story.define('Policy', [step(['ben'])], { terms: { undoMinutes: 0, changes: { onChange: 'mark' } } });
  await story.start('Policy', { place: RETURN_POLICY });
  await story.press('ben', 'approve');
  story.sandbox.faults.add([{ at: 'event:avi:confluence:updated:page', kind: 'lost' }]);

  await story.editPage(RETURN_POLICY.id, ada.accountId, { text: 'No returns.' });

  expect((await story.approval('ada', RETURN_POLICY)).outdated).toBeTruthy();
});

import { describe, expect, it } from 'vitest';
import type { WatchResponse } from '../../../src/app/contract';
import { HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { openCheckout } from '../../support/checkout';
import { accepted, openStory, PEOPLE, RETURN_POLICY, SHOP_1, SHOP_2, type Story, step } from '../../support/story';
import { approvalsIn, watchInbox, watchPanel } from '../../support/watching';

const LISTENS = { listens: true };
const BUG = { summary: 'Card payments fail', issuetype: { name: 'Bug' }, priority: { name: 'Highest' } };

/** Returns the growing list of what a page hears with the token in this answer. */
function heardWith({ sandbox }: Story, { listen }: WatchResponse<unknown>): unknown[] {
  const heard: unknown[] = [];
  if (listen === undefined) throw new Error('the page got no token');
  sandbox.realtime.subscribe(listen, (payload) => void heard.push(payload));
  return heard;
}

async function pendingRelease(more: Record<string, unknown> = {}) {
  const story = await openStory();
  await story.define('Release', [step(['ben', 'cleo'])], more);
  await story.start('Release');
  return story;
}

describe('a signal', () => {
  it.each([SHOP_1, RETURN_POLICY])(
    'tells only the panel of that $kind about a decision, without content',
    async (place) => {
      const story = await openStory();
      await story.define('Release', [step(['ben', 'cleo'])]);
      await story.start('Release', { place });
      const poll = watchPanel(story, 'ada', place, LISTENS);
      const [own, other] = [
        heardWith(story, await poll()),
        heardWith(story, await watchPanel(story, 'ada', SHOP_2, LISTENS)()),
      ];

      await story.press('ben', 'approve');

      expect([new Set(own), other]).toEqual([new Set(['changed']), []]);
      expect(await poll()).toMatchObject({ hasChanged: true });
    },
  );

  it('tells My work about a new request and about its end, and no one else’s', async () => {
    const story = await openStory();
    await story.define('Release', [step(['ben', 'cleo'], { quorum: { type: 'any' } })]);
    const ben = heardWith(story, await watchInbox(story, 'ben', LISTENS)());
    const dev = heardWith(story, await watchInbox(story, 'dev', LISTENS)());

    await story.start('Release');
    expect(ben.splice(0)).not.toEqual([]);
    await story.press('cleo', 'approve');

    expect([ben.length > 0, dev]).toEqual([true, []]);
  });

  it('tells My work about an offer, and the panel about its acceptance', async () => {
    const company = await openCheckout();
    const inbox = heardWith(company, await watchInbox(company, 'sam', LISTENS)());
    const id = await company.createItem(PEOPLE.ada.accountId, BUG);
    await company.sandbox.travel(20_000);
    expect(inbox.splice(0)).not.toEqual([]);
    const panel = heardWith(company, await watchPanel(company, 'ada', { kind: 'work-item', id }, LISTENS)());

    const input = { action: { type: 'accept' }, requestId: 'request-1', workItemId: id };
    accepted(await company.call('sam', 'assignments/act', input));
    await company.sandbox.travel(5_000);

    expect([panel.length > 0, inbox.length > 0]).toEqual([true, true]);
  });

  it('doesn’t reach a page that listens without a token', async () => {
    const story = await pendingRelease();
    const answer = await watchPanel(story, 'ada', SHOP_1, LISTENS)();
    const [own, overheard] = [heardWith(story, answer), [] as unknown[]];
    story.sandbox.realtime.subscribe({ channel: answer.listen?.channel ?? '' }, (each) => void overheard.push(each));

    await story.press('ben', 'approve');

    expect([own.length > 0, overheard]).toEqual([true, []]);
  });

  it('isn’t sent for an edit that concerns nothing', async () => {
    const story = await pendingRelease();
    await story.settle(1);
    const before = story.sandbox.realtime.published().length;

    await story.sandbox.jira.edit(SHOP_2.id, { fields: { summary: 'Other words' } }, PEOPLE.ada.accountId);
    await story.settle(1);

    expect(story.sandbox.realtime.published()).toHaveLength(before);
  });

  it.each(['realtime:sign', 'realtime:publish'])('fails no task if %s is refused', async (at) => {
    const story = await pendingRelease();
    const before = story.sandbox.invocations().length;
    story.sandbox.faults.add([{ at, kind: 'rate-limited', times: 100 }]);

    await story.press('ben', 'approve');
    await story.settle(1);

    const relays = story.sandbox
      .invocations()
      .slice(before)
      .filter((each) => each.function === 'run-relay');
    expect(relays).toHaveLength(1);
  });
});

describe('a token', () => {
  it('is given only to a viewer who can open the work item, and who asks for it', async () => {
    const story = await pendingRelease();
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.dev.accountId]);

    const answers = [
      await watchPanel(story, 'ada', SHOP_1, LISTENS)(),
      await watchPanel(story, 'ada', SHOP_1)(),
      await watchPanel(story, 'dev', SHOP_1, LISTENS)(),
    ];

    expect(answers.map(({ listen }) => listen !== undefined)).toEqual([true, false, false]);
  });

  it('is renewed without REST points, but not past the hourly check of access', async () => {
    const story = await pendingRelease();
    const poll = watchPanel(story, 'dev', SHOP_1, LISTENS);
    await poll();
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.dev.accountId]);

    story.sandbox.clock.advance(48 * MINUTE_MS);
    expect(await poll()).toMatchObject({ points: 0, listen: { lifeMs: expect.closeTo(HOUR_MS, -4) } });
    story.sandbox.clock.advance(12 * MINUTE_MS);
    expect((await poll()).listen).toBeUndefined();
  });

  it('is left out if Forge gives none, and the view still loads', async () => {
    const story = await pendingRelease();
    story.sandbox.faults.add([{ at: 'realtime:sign', kind: 'server-error' }]);

    const answer = await watchPanel(story, 'ada', SHOP_1, LISTENS)();

    expect([approvalsIn(answer)?.length, answer.listen]).toEqual([1, undefined]);
  });
});

describe('a view', () => {
  it('says when the undo time ends', async () => {
    const story = await pendingRelease({ terms: { undoMinutes: 5 } });
    const poll = watchPanel(story, 'ben', SHOP_1);
    expect((await poll()).expiresInMs).toBeUndefined();
    await story.decide('ben', 'reject', 'No');

    const { expiresInMs = 0 } = await poll();
    story.sandbox.clock.advance(expiresInMs - 1_000);
    expect((await poll()).view).toBeUndefined();
    story.sandbox.clock.advance(1_000);
    expect(approvalsIn(await poll())?.map(({ closed }) => closed?.finalAt)).toEqual([undefined]);
  });

  it('doesn’t count as changed when only its version has expired', async () => {
    const story = await pendingRelease();
    const poll = watchPanel(story, 'ada', SHOP_1);
    await poll();
    story.sandbox.clock.advance(HOUR_MS);

    const { view, hasChanged } = await poll();

    expect([view !== undefined, hasChanged]).toEqual([true, undefined]);
  });
});

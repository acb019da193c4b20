import { beforeAll, describe, expect, it } from 'vitest';
import { accountId } from '../../../sandbox/world/world';
import { DAY_MS, HOUR_MS, MINUTE_MS } from '../../../src/base/shared/durations';
import { watchEveryMs } from '../../../static/app/src/polling/schedule';
import { type Checkout, openCheckout } from '../../support/checkout';
import { defineMany } from '../../support/many-definitions';
import { accepted, openStory, PEOPLE, type Place, RETURN_POLICY, SHOP_1, SHOP_2, step } from '../../support/story';
import { approvalsIn, assignmentIn, watchInbox, watchPanel } from '../../support/watching';

const ada = PEOPLE.ada.accountId;
const BUG = { summary: 'Card payments fail', issuetype: { name: 'Bug' }, priority: { name: 'Highest' } };

async function routedBug(company: Checkout): Promise<Place> {
  const place = { kind: 'work-item', id: await company.createItem(ada, BUG) } as const;
  await company.sandbox.travel(20_000);
  return place;
}

async function pendingRelease(more: Record<string, unknown> = {}) {
  const story = await openStory();
  await story.define('Release', [step(['ben', 'cleo'])], more);
  await story.start('Release');
  return story;
}

describe('the REST points of a panel', () => {
  /** An admin, an approver and a bystander. */
  const VIEWERS = ['ada', 'ben', 'dev'];
  const CASES: Record<string, (company: Checkout) => Promise<Place>> = {
    'an empty work item': async () => SHOP_1,
    'an empty page': async () => RETURN_POLICY,
    'routed work': routedBug,
    async 'a pending approval'(company) {
      await company.start('Release approval');
      return SHOP_1;
    },
    async 'a pending approval of a page'(company) {
      await company.start('Policy page', { place: RETURN_POLICY });
      return RETURN_POLICY;
    },
    async 'an approved page'(company) {
      for (const by of ['ben', 'cleo'] as const)
        accepted(await company.decide(by, 'approve', { place: RETURN_POLICY }));
      return RETURN_POLICY;
    },
    async 'both an approval and routed work'(company) {
      const place = await routedBug(company);
      await company.start('Release approval', { place });
      return place;
    },
    async 'an approval whose people are no longer cached'(company) {
      for (const by of ['ben', 'cleo'] as const) accepted(await company.decide(by, 'approve'));
      company.sandbox.clock.advance(2 * DAY_MS);
      return SHOP_1;
    },
  };

  it('are 2 to open and 0 to poll, regardless of content and viewer', async () => {
    const company = await openCheckout();
    const spent: Record<string, number[]> = {};
    for (const [name, prepare] of Object.entries(CASES)) {
      const place = await prepare(company);
      for (const by of VIEWERS) {
        const poll = watchPanel(company, by, place);
        const [opened, polled] = [await poll(), await poll()];
        company.sandbox.clock.advance(30_000);
        spent[`${name}, ${by}`] = [opened.points, polled.points, (await poll()).points];
      }
    }

    expect(spent).toEqual(Object.fromEntries(Object.keys(spent).map((name) => [name, [2, 0, 0]])));
  });

  it.each([
    ['work item', 'Release approval', SHOP_1],
    ['page', 'Policy page', RETURN_POLICY],
  ])('are 2 an hour while nothing changes on a %s', async (_, definition, place) => {
    const company = await openCheckout();
    await company.start(definition, { place });
    const poll = watchPanel(company, 'ben', place);
    await poll();
    let points = 0;

    for (let passed = 0; passed < HOUR_MS; passed += 5 * MINUTE_MS) {
      await company.settle(5);
      points += (await poll()).points;
    }

    expect(points).toBe(2);
  });
});

describe('a poll of the panel', () => {
  it('reads less than 120 KB an hour while nothing changes', async () => {
    const poll = watchPanel(await pendingRelease(), 'ada', SHOP_1);
    await poll();

    expect(((await poll()).bytes * HOUR_MS) / watchEveryMs(true)).toBeLessThan(120_000);
  });

  it('returns a new approval and a decision from Slack at once', async () => {
    const story = await openStory();
    await story.define('Release', [step(['ben'])]);
    const poll = watchPanel(story, 'dev', SHOP_1);
    await poll();

    await story.start('Release');
    expect(approvalsIn(await poll())).toMatchObject([{ state: 'pending' }]);
    await story.press('ben', 'approve');
    expect(approvalsIn(await poll())).toMatchObject([{ state: 'approved' }]);
  });

  it('returns an accepted offer at once', async () => {
    const company = await openCheckout();
    const place = await routedBug(company);
    const poll = watchPanel(company, 'dev', place);
    expect(assignmentIn(await poll())).toMatchObject({ offeredTo: accountId('sam'), isSearching: true });

    const input = { action: { type: 'accept' }, requestId: 'request-1', workItemId: place.id };
    accepted(await company.call('sam', 'assignments/act', input));

    expect(assignmentIn(await poll())).toMatchObject({ holder: accountId('sam') });
  });

  it('doesn’t reload after a normal delivery, but reports a fallback to email', async () => {
    const story = await openStory();
    const definitionId = await story.define('Release', [step(['ben'])]);
    const unusualId = await story.define('Budget', [step(['dev'])]);
    const [normal, unusual] = [watchPanel(story, 'ada', SHOP_1), watchPanel(story, 'ada', SHOP_2)];
    accepted(await story.at(SHOP_1, 'approvals/start', 'ada', { definitionId, requestId: 'request-1' }));
    accepted(await story.at(SHOP_2, 'approvals/start', 'ada', { definitionId: unusualId, requestId: 'request-2' }));
    await normal();
    await unusual();

    await story.settle(1);

    expect(await normal()).toMatchObject({ points: 0 });
    expect(approvalsIn(await unusual())?.[0]?.steps[0]?.approvers[0]?.notice).toMatchObject({ status: 'fallen-back' });
  });

  it('shows the undo period as over on time, even before the record is updated', async () => {
    const story = await pendingRelease({ terms: { undoMinutes: 5 } });
    await story.decide('ben', 'reject', 'No');
    const poll = watchPanel(story, 'ben', SHOP_1);
    expect(approvalsIn(await poll())?.[0]?.closed?.finalAt).toBeDefined();

    story.sandbox.clock.advance(5 * MINUTE_MS);

    expect(approvalsIn(await poll())?.map(({ closed, may }) => [closed?.finalAt, may.withdraw])).toEqual([
      [undefined, undefined],
    ]);
  });

  it('offers a new definition at its next poll', async () => {
    const story = await openStory();
    const poll = watchPanel(story, 'ada', SHOP_1);
    await poll();
    await story.define('Legal', [step(['ben'])]);

    expect(JSON.stringify((await poll()).view)).toContain('Legal');
  });

  it('shows a request to a person who has joined the approving group, once they use the panel', async () => {
    const story = await openStory();
    const groups = story.sandbox.world.groups.slice(0, 1).map(({ id, name }) => ({ id, name }));
    story.sandbox.jira.setMembers(groups[0]?.id ?? '', [PEOPLE.ben.accountId]);
    await story.define('Release', [step([], { asks: { type: 'group', groups }, quorum: { type: 'any' } })]);
    await story.start('Release');
    story.sandbox.jira.setMembers(groups[0]?.id ?? '', [PEOPLE.ben.accountId, PEOPLE.cleo.accountId]);
    await story.hours(2);
    const poll = watchPanel(story, 'cleo', SHOP_1);
    expect(await poll()).toMatchObject({ points: 2 });

    accepted(await story.onItem('approvals/visit', 'cleo'));

    expect(approvalsIn(await poll())?.[0]?.may.decide).toBeDefined();
  });

  it('reserves the last quota points for people’s actions', async () => {
    const story = await pendingRelease();
    const poll = watchPanel(story, 'ada', SHOP_1);
    await poll();
    story.sandbox.quota.leave(1_000);
    accepted(await story.decide('ben', 'approve'));

    const held = await poll();

    expect(held).toMatchObject({ points: 0, heldUntil: story.sandbox.quota.state().resetsAt });
    expect((await watchPanel(story, 'ada', SHOP_1)()).view).toBeDefined();
    story.sandbox.clock.advance(Number(held.heldUntil) - story.sandbox.clock.now());
    expect((await poll()).view).toBeDefined();
  });
});

describe('a person who can’t open the work item', () => {
  it('gets no new content or version token after losing access', async () => {
    const story = await pendingRelease();
    const poll = watchPanel(story, 'dev', SHOP_1);
    await poll();
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.dev.accountId]);
    await story.decide('ben', 'reject', 'A secret');

    const { view, version } = await poll();

    expect(view?.approvals).toMatchObject({ ok: false, error: expect.stringContaining('can’t open') });
    expect([version, view?.names]).toEqual([undefined, {}]);
  });

  it('gets the same refusal for any version token that wasn’t issued to them for that work item', async () => {
    const story = await pendingRelease();
    const { version: ofAda = '' } = await watchPanel(story, 'ada', SHOP_1)();
    const { version: ofPage = '' } = await watchPanel(story, 'dev', RETURN_POLICY)();
    const { version: ofInbox = '' } = await watchInbox(story, 'dev')();
    story.sandbox.jira.hideProject('SHOP', [PEOPLE.dev.accountId]);
    const answerTo = async (given?: string) => {
      const { view, version } = await watchPanel(story, 'dev', SHOP_1)(given);
      return { view, version };
    };
    const refusal = await answerTo();

    for (const given of [ofAda, ofPage, ofInbox, `${ofAda.split('.')[0]}.${ofPage.split('.')[1]}`, '', '.', 'ä.ö'])
      expect(await answerTo(given)).toEqual(refusal);
  });
});

describe('actions that need rights in Jira', () => {
  let company: Checkout;
  let place: Place;
  beforeAll(async () => {
    company = await openCheckout();
    place = await routedBug(company);
    await company.start('Release approval', { by: 'dev', place });
  });

  it('are marked as unchecked instead of being offered', async () => {
    const [admin, bystander] = [await watchPanel(company, 'ada', place)(), await watchPanel(company, 'ben', place)()];

    expect(approvalsIn(admin)).toMatchObject([{ isUnchecked: true, may: { cancel: false } }]);
    expect(assignmentIn(bystander)).toMatchObject({ isUnchecked: true, actions: [] });
  });

  it('don’t include an approver’s or nominee’s own buttons', async () => {
    const [approver, nominee] = [await watchPanel(company, 'ben', place)(), await watchPanel(company, 'sam', place)()];

    expect(approvalsIn(approver)?.[0]?.may.decide?.kinds).toContain('approve');
    expect(assignmentIn(nominee)).toMatchObject({ isUnchecked: false, actions: [{ type: 'accept' }, {}] });
  });
});

describe('My work', () => {
  it('calls Jira only when the list changes', async () => {
    const story = await pendingRelease();
    const poll = watchInbox(story, 'ben');
    expect((await poll()).view?.approvals).toHaveLength(1);
    await story.settle(20);

    expect(await poll()).toMatchObject({ points: 0, size: 1 });
    await story.press('ben', 'approve');
    expect((await poll()).view?.approvals).toEqual([]);
  });

  it('polls an offer without REST points, and drops it once it is accepted', async () => {
    const company = await openCheckout();
    const poll = watchInbox(company, 'sam');
    await poll();
    const { id: workItemId } = await routedBug(company);

    expect((await poll()).view?.offers).toHaveLength(1);
    expect(await poll()).toMatchObject({ points: 0 });
    await company.call('sam', 'assignments/act', { action: { type: 'accept' }, requestId: 'request-1', workItemId });
    expect((await poll()).view?.offers).toEqual([]);
  });

  it('reads less than 2 MB in an hour of constant use with 20 requests', async () => {
    const story = await openStory();
    await story.define('Quick', [step(['ben'])]);
    for (let count = 0; count < 20; count += 1) {
      await story.start('Quick');
      // All twenty in one second would come close to Forge's limit on store requests.
      story.sandbox.clock.advance(1_000);
    }
    const poll = watchInbox(story, 'ben');
    await story.settle(1);
    await poll();

    const { bytes, size = 0 } = await poll();

    expect(size).toBe(20);
    expect((bytes * HOUR_MS) / watchEveryMs(false, size)).toBeLessThan(2_000_000);
  });
});

it.each([SHOP_1, RETURN_POLICY])('reads no list of definitions for the brief panel of a $kind', async (place) => {
  const story = await openStory();
  async function open(input?: { isBrief: boolean }) {
    const { view, bytes } = await watchPanel(story, 'ada', place, input)();
    return { ...(view?.approvals && accepted(view.approvals)), bytes };
  }
  await open();
  const before = await open({ isBrief: true });

  await defineMany(story);

  const [whole, brief] = [await open(), await open({ isBrief: true })];
  expect(whole.definitions).toEqual((await story.look(place)).definitions);
  expect(brief).toMatchObject({ definitions: [], omitsDefinitions: true });
  expect(brief.bytes).toBe(before.bytes);
});

it('offers a request in a brief panel without direct requests only if a definition applies', async () => {
  const story = await openStory();
  accepted(await story.admin('direct/save', { isOn: false }));
  const open = async () => (await watchPanel(story, 'ada', SHOP_1, { isBrief: true })()).view?.approvals;
  expect(await open()).toMatchObject({ value: { omitsDefinitions: true } });

  for (const { id } of (await story.look(SHOP_1)).definitions)
    accepted(await story.admin('definitions/archive', { id, archived: true }));

  expect(await open()).not.toHaveProperty('value.omitsDefinitions', true);
});

it('takes at most 7 store reads to open a panel, and 11 to open My work', async () => {
  const story = await openStory();
  await story.start('Release approval');
  const open = async () => [
    await watchPanel(story, 'ben', SHOP_1, { isBrief: true })(),
    await watchInbox(story, 'ben')(),
  ];
  await open();
  await story.settle(10);

  const [panel, inbox] = await open();

  expect(panel?.reads).toBeLessThanOrEqual(7);
  expect(inbox?.reads).toBeLessThanOrEqual(11);
});

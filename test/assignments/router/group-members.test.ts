import { describe, expect, it } from 'vitest';
import { measured } from '../../../bench/usage';
import type { Fault } from '../../../sandbox/faults';
import { HOUR_MS } from '../../../src/base/shared/durations';
import { account, berlin, nameOf, OFFICE_HOURS, SUPPORT_GROUP, worldWith } from '../../support/help-desk';
import { accepted } from '../../support/story';
import { ANA, BERT, CHLOE, EVA, givenDesk } from './given-desk';

type Given = NonNullable<Parameters<typeof givenDesk>[0]>;
type Desk = Awaited<ReturnType<typeof givenGroup>>;

const LOOKUP = 'jira:GET /rest/api/3/user/groups';
const LIST = 'jira:GET /rest/api/3/group/member';
const OTHER_GROUP = { id: '5c0de0a1-6f35-4b2e-9d0c-1c6f9f2d7a78', name: 'second-line' };
const DEPARTMENT = Array.from({ length: 38 }, (_, n) => `p${10 + n}`);
/** Ana and Bert come first in the order of turns. */
const LARGE = [ANA, BERT, ...DEPARTMENT.map(account)];

/** The pool is a group that has these members. Eva is in another group. */
async function givenGroup(members: readonly string[], { pool, ...given }: Given = {}) {
  const base = worldWith(['ana', 'bert', 'chloe', 'eva', 'lea', ...DEPARTMENT]);
  const others = base.groups.filter(({ id }) => id !== SUPPORT_GROUP.id);
  const world = { ...base, groups: [...others, { ...SUPPORT_GROUP, members }, { ...OTHER_GROUP, members: [EVA] }] };
  const desk = await givenDesk({ world, pool: { people: [], groups: [SUPPORT_GROUP], ...pool }, ...given });
  return {
    ...desk,
    setMembers: (...ids: readonly string[]) => desk.jira.setMembers(SUPPORT_GROUP.id, ids),
    /** The REST points of each lookup of groups during the action. */
    async lookupsIn(act: () => Promise<unknown>) {
      const calls = (await measured(desk.sandbox, act)).invocations.flatMap(({ restCalls }) => restCalls);
      return calls.filter(({ label }) => label === LOOKUP || label === LIST).map(({ points }) => points);
    },
  };
}

const chosenFor = (desk: Desk, id: string) =>
  desk.audit(id).flatMap(({ type, to }) => (type === 'assignment.resolved' && to ? [nameOf(to)] : []));

async function reportEach(desk: Desk, count: number) {
  const chosen = [];
  while (chosen.length < count) chosen.push(chosenFor(desk, await desk.report()).join());
  return chosen;
}

describe('three hours after Ana has left the group and Chloe has joined', () => {
  it.each([
    ['offers', {}],
    ['automatic assignments', { needsAcceptance: false }],
    ['suggestions', { mode: 'suggest' }],
    ['the choices of shadow mode', { mode: 'shadow' }],
  ])('%s go to Bert and Chloe', async (_what, rule) => {
    const desk = await givenGroup([ANA, BERT], { rule });
    await desk.after(desk.call('lea', 'pools/refresh', { id: desk.poolId }));
    desk.setMembers(BERT, CHLOE);
    await desk.story.hours(3);

    expect(new Set(await reportEach(desk, 3))).toEqual(new Set(['bert', 'chloe']));
    expect(desk.told('ana')).toEqual([]);
  });

  it('Chloe gets the first work item if Ana was the only member, and the lead isn’t alarmed', async () => {
    const desk = await givenGroup([ANA]);
    desk.setMembers(CHLOE);
    await desk.story.hours(3);

    const id = await desk.report();
    await desk.story.settle(1);

    expect([chosenFor(desk, id), desk.told('lea')]).toEqual([['chloe'], []]);
  });

  it('a fallback pool’s work goes to them, and Chloe joins the end of the line', async () => {
    const desk = await givenGroup([ANA, BERT]);
    const first = await desk.pool({ name: 'First line', people: [{ id: EVA }], capacity: 1 });
    await desk.rules([{ pool: first, fallbackPool: desk.poolId, needsAcceptance: false }]);
    expect(await desk.lookupsIn(() => desk.report())).toEqual([]);
    desk.setMembers(BERT, CHLOE);
    await desk.story.hours(3);

    expect(await reportEach(desk, 3)).toEqual(['bert', 'bert', 'chloe']);
  });
});

describe('a person who has left one group', () => {
  it('keeps getting work if the pool has them by name, without a lookup of their own', async () => {
    const desk = await givenGroup([ANA, BERT], { pool: { people: [{ id: ANA }] } });
    desk.setMembers(BERT);

    expect(await desk.lookupsIn(async () => expect(await reportEach(desk, 1)).toEqual(['ana']))).toEqual([3]);
  });

  it('keeps getting work if they are in another of the pool’s groups', async () => {
    const desk = await givenGroup([ANA, BERT], { pool: { groups: [SUPPORT_GROUP, OTHER_GROUP] } });
    desk.setMembers(BERT);
    desk.jira.setMembers(OTHER_GROUP.id, [ANA]);

    expect(await reportEach(desk, 1)).toEqual(['ana']);
  });

  it('gets none of a burst, even while the list can’t be read', async () => {
    const desk = await givenGroup([ANA, BERT], { rule: { needsAcceptance: false } });
    desk.setMembers(BERT);
    desk.sandbox.faults.add([{ at: LIST, kind: 'server-error', times: 99 }]);

    const ids = await desk.reportMany(4);

    expect(ids.flatMap((id) => chosenFor(desk, id))).toEqual(Array(4).fill('bert'));
  });

  it('isn’t paged, although the schedule has them on call', async () => {
    const desk = await givenGroup([ANA, BERT], { rule: { strategy: 'on-call' } });
    await desk.onCall(desk.poolId, 'ana', 'bert');
    desk.setMembers(BERT);

    expect([await reportEach(desk, 1), desk.told('ana')]).toEqual([['bert'], []]);
  });

  it('gets no repeat of a page after an hour', async () => {
    const desk = await givenGroup([ANA, BERT], { rule: { strategy: 'on-call', acceptMinutes: 10 } });
    await desk.onCall(desk.poolId, 'ana', 'bert');
    const id = await desk.report();
    desk.sandbox.faults.add([{ at: LIST, kind: 'server-error', times: 999 }]);
    desk.setMembers(BERT);
    await desk.sandbox.travel(HOUR_MS);
    const pagesTo = (person: string) =>
      desk.audit(id).filter(({ type, to }) => type === 'assignment.paged' && to === person).length;
    const [toAna, toBert] = [pagesTo(ANA), pagesTo(BERT)];

    await desk.story.settle(30);

    expect([pagesTo(ANA), pagesTo(BERT) > toBert]).toEqual([toAna, true]);
  });
});

it.each([5, 25, 45])(
  'gives waiting work to a newcomer within an hour, if the pool filled up after %i minutes',
  async (minutes) => {
    const desk = await givenGroup([ANA], { pool: { capacity: 1 }, rule: { needsAcceptance: false } });
    await desk.story.settle(minutes);
    const [, waiting = ''] = [await desk.report(), await desk.report()];
    desk.setMembers(ANA, CHLOE);

    await desk.sandbox.travel(HOUR_MS);

    expect(desk.assignee(waiting)).toBe('chloe');
  },
);

it('looks nothing up while a pool is idle or off duty, and catches up when its work begins', async () => {
  const desk = await givenGroup([ANA, BERT], { pool: { hours: OFFICE_HOURS }, startAt: berlin(18, '13:00') });
  expect(await desk.lookupsIn(() => desk.until(berlin(18, '17:30')))).toEqual([]);
  let id = '';
  const evening = await desk.lookupsIn(async () => {
    id = await desk.report();
    await desk.story.hours(3);
  });
  expect(evening).toEqual([]);
  desk.sandbox.clock.advance(berlin(21, '05:30') - desk.sandbox.clock.now());
  await desk.until(berlin(21, '07:30'));
  desk.setMembers(BERT, CHLOE);

  await desk.until(berlin(21, '09:01'));

  expect([chosenFor(desk, id), await reportEach(desk, 2)]).toEqual([['bert'], ['bert', 'chloe']]);
});

describe('a large pool', () => {
  const WHOLE_LIST = 1 + 2 * LARGE.length;

  it('checks only the chosen people and its size, also when they accept', async () => {
    const desk = await givenGroup(LARGE);

    const points = await desk.lookupsIn(async () => {
      await desk.held();
      await desk.held();
    });

    expect(points).toEqual([3, 3, 3, 3, 3]);
  });

  it.each([
    ['someone has joined', [...LARGE, CHLOE], 'ana'],
    ['the chosen person has been replaced', [...LARGE.slice(1), CHLOE], 'bert'],
  ])('reads its list if %s', async (_what, members, chosen) => {
    const desk = await givenGroup(LARGE);
    desk.setMembers(...members);

    expect(await reportEach(desk, 1)).toEqual([chosen]);
    expect(JSON.stringify(accepted(await desk.story.admin('pools/get', { id: desk.poolId })))).toContain(CHLOE);
  });

  it('reads its list once that is cheaper, and then checks no one for an hour', async () => {
    const desk = await givenGroup(LARGE);

    expect(await desk.lookupsIn(() => reportEach(desk, 6))).toEqual([3, 3, 3, 3, 3, WHOLE_LIST]);
  });

  it('reads its list if a newcomer would have come before the chosen person', async () => {
    const asleep = LARGE.slice(1).map((id) => ({ id, hours: { ...OFFICE_HOURS, timeZone: 'Pacific/Honolulu' } }));
    const desk = await givenGroup(LARGE, {
      pool: { people: asleep.map((each) => ({ ...each, viaGroup: true })) },
      rule: { strategy: 'least-loaded' },
    });
    await desk.report({ assignee: { accountId: ANA } });
    desk.setMembers(...LARGE.slice(0, -1), CHLOE);
    await desk.story.hours(2);

    expect(await reportEach(desk, 2)).toEqual(['ana', 'chloe']);
  });

  it('reads its list for work that waits, even if its size is the same', async () => {
    const desk = await givenGroup(LARGE, { pool: { capacity: 1 }, rule: { needsAcceptance: false } });
    await desk.reportMany(LARGE.length + 1);
    await desk.story.settle(5);
    desk.setMembers(...LARGE.slice(0, -1), CHLOE);

    await desk.sandbox.travel(HOUR_MS);

    expect(desk.load('chloe')).toBe(1);
  });
});

describe('an offer', () => {
  it.each<Fault>([
    { at: LOOKUP, kind: 'server-error', times: 99 },
    { at: LOOKUP, kind: 'server-error', status: 403, times: 99 },
    { at: LOOKUP, kind: 'rate-limited', times: 99 },
    { at: LOOKUP, kind: 'timeout', effect: 'before', times: 99 },
    { at: LOOKUP, kind: 'delay', delayMs: 15_000, times: 99 },
  ])('goes out within seconds if the lookup meets %j', async (fault) => {
    const desk = await givenGroup([ANA, BERT]);
    desk.sandbox.faults.add([fault]);
    const createdAt = desk.sandbox.clock.now();

    await desk.report();

    const sentAt = desk.messages('ana').map(({ ts }) => Number(ts) * 1_000 - createdAt);
    expect(sentAt).toHaveLength(1);
    expect(sentAt[0]).toBeLessThan(2_000);
  });

  it('is withdrawn by the refresh if a failed lookup let it go to someone who has left', async () => {
    const desk = await givenGroup(LARGE);
    desk.setMembers(...LARGE.slice(1), CHLOE);
    desk.sandbox.faults.add([{ at: LOOKUP, kind: 'server-error' }]);

    expect(await reportEach(desk, 1)).toEqual(['ana,bert']);
  });
});

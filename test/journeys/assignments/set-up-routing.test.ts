import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import type { SiteItem } from '../../../src/app/contract';
import { parseSiteFile } from '../../../src/features/site-file/file-schema';
import { EVERYTHING, named, openSetupStory, SETUP, type SetupStory, URGENT, WEEKLY } from '../../support/space-pool';
import { accepted, PEOPLE } from '../../support/story';
import { RELEASE_MANAGERS } from '../../support/work-story';

const [ADA, BEN, CLEO] = [PEOPLE.ada.accountId, PEOPLE.ben.accountId, PEOPLE.cleo.accountId];
const NAME = 'Lighthouse shop';
const LEADS = `You lead this pool: ${NAME}`;
const ON_CALL = `You’re on call: ${NAME}`;

let story: SetupStory;
beforeEach(async () => {
  story = await openSetupStory();
});
afterEach(() => story.sandbox.close());

const rows = (): number[] => [
  story.stored('pool').length,
  story.stored('schedule').length,
  story.stored('routing-table').filter(({ value }) => value.state === 'version').length,
];
const sitePool = async (name: string): Promise<string> =>
  accepted(await story.admin('pools/save', { pool: { name, lead: ADA, people: named('cleo') } })).id;

describe('testing a setup', () => {
  const tested = async (changes?: object, sample?: object) =>
    accepted(await story.call('ben', 'routing/test-setup', { space: 'SHOP', setup: { ...SETUP, ...changes }, sample }));

  it('names the pool that publishing creates', async () => {
    const pool = await sitePool(NAME);

    expect((await tested()).newPool).toBe(`${NAME} 2`);
    expect((await tested({ pool, rules: [EVERYTHING] })).newPool).toBeUndefined();
  });

  it('shows who gets what and who is on call, but stores nothing and tells no one', async () => {
    await story.createItem(ADA, { summary: 'Down', priority: { name: 'Highest' } });
    await story.settle(1);
    const { people, waiting } = await tested({ onCall: { ...WEEKLY, people: [CLEO] } });
    expect(people).toEqual([
      { id: CLEO, count: 2 },
      { id: ADA, count: 1 },
    ]);
    expect(waiting).toEqual([]);
    const { shifts } = await tested();
    expect(shifts.map(({ person }) => person)).toEqual([CLEO, ADA, CLEO, ADA]);
    expect(shifts[1]?.from).toBe(Date.UTC(2026, 9, 19, 9));
    await story.settle();
    expect(rows()).toEqual([0, 0, 0]);
    expect([...story.messages('cleo'), ...story.messages('ben')]).toEqual([]);
  });

  it('follows an edit without another search, unless a rule tests a new field', async () => {
    const { sample } = await tested();
    for (let n = 0; n < 50; n += 1) await story.createItem(ADA, { summary: 'Newer' });
    await story.settle(1);
    const edited = await tested({ people: named('cleo'), capacity: 1 }, sample);
    expect(edited).toMatchObject({ people: [{ count: 1 }], waiting: [{ key: 'SHOP-2' }] });
    const rules = [{ ...URGENT, when: { op: 'exists', fact: 'field:labels' } }, EVERYTHING];
    const reread = await tested({ rules }, sample);
    expect(reread.sample.items).toHaveLength(50);
    expect((await tested({ rules }, reread.sample)).people).toEqual(reread.people);
  });

  it('leaves out the members of a group who can’t be assigned', async () => {
    story.sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [BEN]);
    expect(await tested({ people: [], groups: [RELEASE_MANAGERS] })).toMatchObject({
      people: [{ id: CLEO }],
      shifts: [{ person: CLEO }],
    });
  });
});

describe('publishing a setup', () => {
  it('tells the lead and the person on call, and routes new work', async () => {
    await story.setUp();
    expect(story.headlines('ben')).toEqual([LEADS]);
    expect(story.headlines('cleo')).toContain(ON_CALL);
    await story.createItem(ADA, { summary: 'Down', priority: { name: 'Highest' } });
    await story.settle(1);
    expect(story.headlines('cleo').at(-1)).toContain('SHOP-3 Down');
  });

  it('needs only people, and tells each lead once', async () => {
    const id = await story.setUp({ onCall: undefined, rules: [EVERYTHING] });
    for (const capacity of [3, 4]) {
      const { draft, version } = accepted(await story.call('ben', 'pools/get', { id }));
      accepted(await story.call('ben', 'pools/save', { id, version, pool: { ...draft, capacity, lead: CLEO } }));
      await story.settle(1);
    }
    expect([story.headlines('ben'), story.headlines('cleo')]).toEqual([[LEADS], [LEADS]]);
  });

  it('uses a pool of the site as it is, also in shadow mode', async () => {
    const pool = await sitePool('Support');
    const listed = async () =>
      accepted(await story.admin('pools/list')).pools.map(({ lead, isUnused }) => [lead, isUnused]);
    expect(await listed()).toEqual([[ADA, true]]);
    expect(await story.publish({ pool })).toMatchObject({ field: 'rules[0].strategy' });
    expect(accepted(await story.publish({ pool, rules: [EVERYTHING] }, { isShadow: true })).space.isShadow).toBe(true);
    expect(rows()).toEqual([1, 0, 1]);
    expect(await listed()).toEqual([[ADA, undefined]]);
  });

  it('numbers the pool if the space’s name is taken', async () => {
    await sitePool(NAME);
    expect(accepted(await story.call('ben', 'pools/get', { id: await story.setUp() })).name).toBe(`${NAME} 2`);
  });

  it.each([
    ['people', { people: [] }],
    ['people[1]', { people: named('cleo', 'dev') }],
    ['capacity', { capacity: 0 }],
    ['lead', { lead: 'unknown' }],
    ['pool', { pool: 'pool-gone' }],
    ['onCall.people[0]', { onCall: { ...WEEKLY, people: [BEN] } }],
    ['onCall.handOver', { onCall: { ...WEEKLY, handOver: '25:00' } }],
    ['onCall.timeZone', { onCall: { ...WEEKLY, timeZone: 'Mars' } }],
    ['rules[0].strategy', { onCall: undefined }],
    ['rules', { rules: [URGENT] }],
  ])('names a fault in %s, and stores nothing', async (field, changes) => {
    story.sandbox.jira.deny('SHOP', 'ASSIGNABLE_USER', [PEOPLE.dev.accountId]);
    expect(await story.publish(changes)).toMatchObject({ ok: false, field });
    expect(rows()).toEqual([0, 0, 0]);
  });

  it('applies a repeated request once, and refuses another setup', async () => {
    const [first, second] = await Promise.all([story.publish(), story.publish()]);
    expect([accepted(second), accepted(await story.publish())]).toEqual([accepted(first), accepted(first)]);
    expect(await story.publish({}, { requestId: 'request-2' })).toMatchObject({
      error: expect.stringContaining('already set up'),
    });
    expect(rows()).toEqual([1, 1, 1]);
  });

  it('stores all or nothing wherever it dies, and still tells people once', async () => {
    // Each attempt gets a little further. Cached answers shorten the next one, so a position is tried several times.
    for (let attempt = 3; rows().includes(0); attempt += 1) {
      expect(rows()).toEqual([0, 0, 0]);
      story.sandbox.clock.advance(1_000);
      const atCall = Math.floor(attempt / 3);
      story.sandbox.faults.add([{ at: 'function:user-resolver', kind: 'death', atCall, effect: 'after' }]);
      await expect(story.publish()).rejects.toThrow();
    }
    const told = () => [...story.headlines('ben'), ...story.headlines('cleo').filter((each) => each === ON_CALL)];
    await story.settle(15);
    expect(told()).toEqual([LEADS, ON_CALL]);
    await story.setUp();
    expect(told()).toEqual([LEADS, ON_CALL]);
    expect(rows()).toEqual([1, 1, 1]);
  });
});

describe('a space’s pool in the site file', () => {
  const exported = async (): Promise<readonly SiteItem[]> =>
    accepted(parseSiteFile(accepted(await story.admin('site/export')).json)).filter(({ name }) =>
      [NAME, 'SHOP'].includes(name),
    );
  const imported = async (item: object) => accepted(await story.admin('site/import', { item }));

  it('belongs to the same space on another site', async () => {
    await story.setUp();
    const items = await exported();
    expect(items[0]).toMatchObject({ kind: 'pool', value: { space: 'SHOP' } });
    await story.sandbox.close();
    story = await openSetupStory();
    for (const item of items) await imported(item);
    await story.settle(1);
    expect(await exported()).toEqual(items);
    for (const item of items) expect((await imported(item)).outcome).toBe('same');
    expect(story.headlines('ben')).toEqual([LEADS]);
    expect(accepted(await story.call('dev', 'pools/list', { space: 'WARE' })).pools).toEqual([]);
  });

  it.each([undefined, 'WARE', 'GONE'])('doesn’t move to the space %s', async (space) => {
    await story.setUp();
    const items = await exported();
    await imported({ ...items[0], value: { ...items[0]?.value, space, capacity: 1 } });
    expect(await exported()).toEqual(items);
  });
});

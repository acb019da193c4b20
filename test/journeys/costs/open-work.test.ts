import { describe, expect, it, onTestFinished } from 'vitest';
import { asRecord } from '../../../src/base/shared/parse';
import { ANA, givenDesk } from '../../assignments/router/given-desk';
import { copyWork } from '../../support/held-work';
import { openHelpDesk } from '../../support/help-desk';
import { bodyOf } from '../../support/kvs';
import { accepted } from '../../support/story';

const COPIES = 320;
const COMMANDS = 'queue:deliver:commands';

/** A site with four pages of work, all with the same sort key. `listed` has the time of each row that an index returned. */
async function givenOpenWork(kind: 'held' | 'waiting' = 'held') {
  const desk = await givenDesk(kind === 'waiting' ? { agents: ['ana'], pool: { capacity: 1 } } : {});
  const { story, sandbox } = desk;
  const held = await desk.held();
  const of = kind === 'waiting' ? await desk.report() : held;
  await sandbox.runSchedule('hourly');
  await story.settle(6);
  await copyWork(
    story,
    Array.from({ length: COPIES }, () => ({ of })),
  );
  await sandbox.travel(5_000);

  const listed: number[] = [];
  const { handle } = sandbox.kvs;
  sandbox.kvs.handle = async (installation, path, body) => {
    const answer = await handle(installation, path, body);
    const { entityName, partition } = asRecord(body);
    if (entityName === 'assignment' && partition !== undefined)
      listed.push(...[bodyOf(answer).data ?? []].flat().map(() => sandbox.clock.now()));
    return answer;
  };
  return {
    ...desk,
    listed,
    total: story.stored('assignment').length,
    mostAtOnce: () => Math.max(...listed.map((at) => listed.filter((each) => each === at).length)),
    check: async () => accepted(await story.admin('reconciliation/get')).check,
    startCheck: () => desk.after(story.admin('reconciliation/start')),
  };
}
type Site = Awaited<ReturnType<typeof givenOpenWork>>;

/** Skips the time until the daily jobs have their turns. */
async function runDailyJobs({ sandbox }: Site): Promise<void> {
  await sandbox.runSchedule('daily');
  sandbox.clock.advance(15 * 60_000);
}

it.each<[string, 'held' | 'waiting', (site: Site) => Promise<unknown>]>([
  ['the daily check', 'held', runDailyJobs],
  ['a change of rules', 'held', ({ rules, poolId }) => rules([{ pool: poolId, name: 'All work' }])],
  ['a change of a pool', 'held', ({ pool, poolId }) => pool({ capacity: 7 }, poolId)],
  ['the hourly job', 'waiting', ({ sandbox }) => sandbox.runSchedule('hourly')],
])('%s lists all %s work, a page at a time', async (_, kind, act) => {
  const site = await givenOpenWork(kind);

  await act(site);
  await site.sandbox.travel(120_000);

  expect(site.listed.length).toBeGreaterThan(COPIES);
  expect(site.mostAtOnce()).toBeLessThan(COPIES);
});

describe('a check of several pages', () => {
  it('reads each page once, although every task arrives twice and the daily job comes in between', async () => {
    const site = await givenOpenWork();
    site.sandbox.faults.add([{ at: COMMANDS, kind: 'duplicate', times: 100 }]);
    await site.startCheck();
    expect(await site.check()).toMatchObject({ state: 'running', checked: 100 });

    await runDailyJobs(site);
    await site.sandbox.travel(180_000);

    expect(await site.check()).toMatchObject({ state: 'done', total: site.total });
    expect(site.listed).toHaveLength(site.total);
  });

  it.each([
    ['the store fails', 'kvs:entity/query'],
    ['its next task can’t be queued', 'queue:push'],
  ])('goes on where it stopped if %s', async (_, at) => {
    const site = await givenOpenWork();
    await site.startCheck();
    await site.sandbox.travel(15_000);
    site.sandbox.faults.add([{ at, kind: 'server-error' }]);

    await site.sandbox.travel(600_000);

    expect(await site.check()).toMatchObject({ state: 'done', total: site.total });
    expect(site.listed).toHaveLength(site.total);
  });

  it('is continued by the hourly job if a task is lost', async () => {
    const site = await givenOpenWork();
    await site.startCheck();
    site.sandbox.faults.add([{ at: COMMANDS, kind: 'lost', times: 100 }]);
    await site.story.settle(32);
    expect(await site.check()).toMatchObject({ state: 'interrupted' });
    site.sandbox.faults.clear();

    await site.sandbox.runSchedule('hourly');
    await site.sandbox.travel(120_000);

    expect(await site.check()).toMatchObject({ state: 'done', total: site.total });
  });

  it('comes to its end if no cursor outlasts its task', async () => {
    const site = await givenOpenWork();
    const { kvs, clock } = site.sandbox;
    const { handle } = kvs;
    const givenAt = new Map<unknown, number>();
    kvs.handle = async (installation, path, body) => {
      const { cursor } = asRecord(body);
      const isStale = cursor !== undefined && givenAt.get(cursor) !== clock.now();
      const answer = await handle(installation, path, isStale ? { ...asRecord(body), cursor: 'stale' } : body);
      givenAt.set(bodyOf(answer).cursor, clock.now());
      return answer;
    };

    await site.startCheck();
    await site.sandbox.travel(300_000);

    expect((await site.check())?.total).toBeGreaterThanOrEqual(site.total);
  });

  it('skips nothing if Forge refuses a cursor, and doesn’t hold up new work', async () => {
    const site = await givenOpenWork();
    await site.startCheck();
    expect(site.asked(await site.report())).toBeDefined();
    await site.sandbox.travel(9_000);
    site.sandbox.faults.add([{ at: 'kvs:entity/query', kind: 'server-error', status: 400 }]);

    await site.sandbox.travel(180_000);

    expect((await site.check())?.total).toBeGreaterThanOrEqual(site.total);
  });
});

it('continues the import of assigned work if a task is lost', async () => {
  const desk = await openHelpDesk();
  const { sandbox, story } = desk;
  onTestFinished(() => sandbox.close());
  const id = await desk.report({ assignee: { accountId: ANA } });
  for (let n = 0; n < 210; n += 1) sandbox.jira.copyUnseen(id);
  await story.hours(1);
  await desk.rules([{ pool: await desk.pool() }]);
  sandbox.faults.add([{ at: COMMANDS, kind: 'lost', times: 100 }]);
  await story.settle(7);
  expect(story.stored('assignment').length).toBeLessThan(210);
  sandbox.faults.clear();

  await sandbox.runSchedule('hourly');
  await sandbox.travel(60_000);

  expect(story.stored('assignment').length).toBeGreaterThan(210);
});

import { describe, expect, it } from 'vitest';
import { createBackfill, type Pass } from '../../../../src/approvals/events/backfill/backfill';
import { LISTS_PASS, passesOf } from '../../../../src/approvals/events/backfill/passes';
import { backfillTask } from '../../../../src/approvals/store/tasks';
import type { Store, TaskQueue } from '../../../../src/base/ports';
import { TransientError } from '../../../../src/base/shared/errors';
import { readLines } from '../../../stored/fixtures';
import { HOUR_MS } from '../../../support/builders';
import { fakeLog } from '../../../support/fake-ports';
import { APPROVED, givenLists, idOf, numbered } from '../../overview/search/given-lists';

const notRun = () => Promise.reject(new Error('only the pass for lists runs'));
const others = { pageProperties: { addSearchProperty: notRun }, repairVerdicts: notRun, repairShownState: notRun };

async function given(approvals: number) {
  const lists = givenLists();
  const { clock, marksOn } = lists;
  // Each page has two approvals.
  for (let n = 0; n < approvals; n += 1) await lists.saveOld(numbered(n, APPROVED, String(Math.floor(n / 2))));
  const tasks: { version: number; seconds: number }[] = [];
  const queue: TaskQueue = {
    push: async (_queue, task, seconds = 0) => void tasks.push({ ...backfillTask.schema.parse(task), seconds }),
    pushAll: () => Promise.reject(new Error('the backfill queues one task at a time')),
  };
  const log = fakeLog();

  function on(store: Store = lists.store, change: (pass: Pass) => Pass = (pass) => pass) {
    const passes = passesOf({
      marks: marksOn(store),
      ...others,
      addSpaceIds: async () => false,
      reindex: async () => undefined,
    }).filter(({ name }) => name === LISTS_PASS);
    return createBackfill({ store, clock, queue, log }, passes.map(change));
  }

  /** Returns the number of steps. */
  async function runAll(backfill = on()): Promise<number> {
    let steps = 0;
    for (let task = tasks.shift(); task !== undefined; task = tasks.shift(), steps += 1) {
      clock.advance(task.seconds * 1_000);
      await backfill.runStep(task.version);
    }
    clock.advance(5_000);
    return steps;
  }

  const stages = () => Array.from({ length: approvals }, (_, n) => lists.rowOf(n).stage);
  const expected = Array.from({ length: approvals }, (_, n) => (n % 2 === 0 ? 'replaced' : 'approved'));
  return { ...lists, tasks, on, runAll, stages, expected, percent: () => on().resumeAndGetPercent(LISTS_PASS) };
}

describe('the backfill', () => {
  it('is done at once on a new site, with or without approvals', async () => {
    const [empty, used] = [await given(0), await given(0)];
    await used.save(numbered(0, APPROVED));

    expect([await empty.percent(), await used.percent()]).toEqual([undefined, undefined]);
    expect([...empty.tasks, ...used.tasks]).toEqual([]);
  });

  it('lists old approvals in paced steps, and reports its progress', async () => {
    const { percent, tasks, runAll, stages, expected } = await given(400);

    expect(await percent()).toBeGreaterThan(15);
    expect(await percent()).toBeLessThan(35);
    expect(tasks).toMatchObject([{ seconds: 20 }]);
    await runAll();
    expect([await percent(), stages()]).toEqual([undefined, expected]);
  });

  it.each([
    [2, undefined],
    [101, 0],
  ])(
    'skips a pass covered by another only if that pass finished in one step (%i approvals)',
    async (approvals, percent) => {
      const { on, store, runAll } = await given(approvals);
      const backfill = on(store, (pass) => ({ ...pass, covers: 'later' }));

      await backfill.resume();
      await runAll(backfill);

      expect(await backfill.resumeAndGetPercent('later')).toBe(percent);
    },
  );

  it('stays incomplete until the indexes show its last writes', async () => {
    const { percent, clock } = await given(2);

    expect(await percent()).toBe(99);
    clock.advance(3_000);
    expect(await percent()).toBeUndefined();
  });

  it('ends a step at its time limit, and continues from there', async () => {
    const { on, clock, store, runAll, stages, expected } = await given(40);
    const slow = on(store, (pass) => ({
      ...pass,
      visit: (each) => pass.visit(each).then(() => void clock.advance(3_000)),
    }));

    await slow.resume();

    expect(await runAll(slow)).toBeGreaterThan(5);
    expect(stages()).toEqual(expected);
  });

  it('doesn’t reprocess earlier approvals while one approval keeps failing', async () => {
    const { on, store, clock, runAll } = await given(10);
    const visited: string[] = [];
    const failing = on(store, (pass) => ({
      ...pass,
      concerns: () => true,
      async visit({ id }) {
        if (!visited.includes(id) && visited.length >= 3) throw new TransientError('unavailable');
        visited.push(id);
      },
    }));

    for (let attempt = 0; attempt < 3; attempt += 1) {
      await Promise.allSettled([failing.resume().then(() => runAll(failing))]);
      clock.advance(HOUR_MS);
    }

    expect(visited).toHaveLength(3);
  });

  it('replaces a lost task, but not one that is only waiting', async () => {
    const { on, clock, tasks, runAll, stages, expected } = await given(150);
    await on().resume();
    tasks.length = 0;

    await on().resume();
    expect(tasks).toEqual([]);
    clock.advance(HOUR_MS);
    await on().resume();
    await runAll();
    expect(stages()).toEqual(expected);
  });

  it('queues the next step only once, however often a task arrives', async () => {
    const { on, tasks } = await given(300);
    await on().resume();
    const { version = 0 } = tasks.shift() ?? {};

    await Promise.all([on().runStep(version), on().runStep(version)]);
    await on().runStep(version);

    expect(tasks).toHaveLength(1);
  });

  it.each(['before', 'after'])('finishes even if an invocation dies %s any store call', async (when) => {
    for (let fatal = 1; fatal <= 20; fatal += 1) {
      const { on, store, clock, runAll, percent, stages, expected } = await given(4);
      let calls = 0;
      const dying = store.through(async (_call, effect) => {
        calls += 1;
        const result = calls < fatal || (calls === fatal && when === 'after') ? effect() : undefined;
        if (calls >= fatal) throw new TransientError('died');
        return result as ReturnType<typeof effect>;
      });

      await Promise.allSettled([on(dying).resume()]);
      clock.advance(HOUR_MS);
      await on().resume();
      await runAll();

      expect([await percent(), stages()], `call ${fatal}`).toEqual([undefined, expected]);
    }
  });

  it('marks an approval that the subject index has dropped, and skips an unreadable approval', async () => {
    const { on, store, saveOld, rowOf, runAll, percent } = await given(2);
    await saveOld(numbered(-1, APPROVED, '0'), { isRegistered: false });
    store.seed('approval', idOf(99), { version: 1, data: { v: 9 } });

    await on().resume();
    await runAll();

    expect([rowOf(-1).stage, await percent()]).toEqual(['replaced', undefined]);
  });

  it.each(['records.jsonl', 'upgrade.jsonl'])('keeps all existing data of the approvals in %s', async (file) => {
    const { on, store, runAll } = await given(0);
    const rows = readLines(file).flatMap((each) => ('entity' in each && each.entity === 'approval' ? [each] : []));
    for (const { key, value } of rows) store.seed('approval', key, value);
    const before = store.all('approval');

    await on().resume();
    await runAll();

    expect(before.size).toBeGreaterThan(1);
    for (const [key, value] of store.all('approval')) {
      const { space, stage, position, rank, ...rest } = Object(value);
      expect([space, stage, position, rank], key).not.toContain(undefined);
      expect(rest, key).toEqual(before.get(key));
    }
  });
});

import { describe, expect, it } from 'vitest';
import type { Approval } from '../../../src/approvals/core/model';
import { approvalCodec } from '../../../src/approvals/store/store';
import { createSubjectIndex, mayLackApprovals } from '../../../src/approvals/store/subject-index';
import { toApprovalId, toDefinitionId } from '../../../src/base/shared/brand';
import { ConflictError, UnreadableError } from '../../../src/base/shared/errors';
import { page, workItem } from '../../support/builders';
import { closedDirect } from '../../support/direct-requests';
import { fakeClock, noWait, START } from '../../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../../support/memory-store';
import { closedApproval, startedApproval } from '../../support/running-approvals';

const SUBJECT = workItem();
const approval = (n: number) => toApprovalId(`apr-${n}`);
const answered = (times: number, definition = 'def-1') => ({
  definition: toDefinitionId(definition),
  times,
  at: START + times,
  change: `change-${times}`,
});

function given(around: StoreInterceptor = async (_call, effect) => effect()) {
  const memory = createMemoryStore({ clock: fakeClock() });
  return {
    memory,
    subjectIndex: createSubjectIndex({ store: memory.through(around), wait: noWait }),
    quiet: createSubjectIndex({ store: memory, wait: noWait }),
  };
}

describe('the subject index', () => {
  it('is empty before the first approval', async () => {
    expect(await given().subjectIndex.load(SUBJECT)).toEqual({ version: 0, approvals: [], starts: [] });
  });

  it('lists each approval once, oldest first', async () => {
    const { subjectIndex } = given();
    for (const n of [1, 2, 1]) await subjectIndex.register(SUBJECT, approval(n));

    expect((await subjectIndex.load(SUBJECT)).approvals).toEqual(['apr-1', 'apr-2']);
  });

  it('keeps pages and work items with the same ID apart', async () => {
    const { subjectIndex } = given();
    await subjectIndex.register(SUBJECT, approval(1));

    expect((await subjectIndex.load(page({ id: SUBJECT.id }))).approvals).toEqual([]);
  });

  it('records ten simultaneous starts', async () => {
    const { memory, subjectIndex } = given();
    const ids = Array.from({ length: 10 }, (_, n) => approval(n));
    const rounds = createBarrier(ids.length);
    const starts = ids.map(async (id) => {
      const store = memory.through(async ({ operation }, effect) => {
        const answer = effect();
        if (operation === 'getEntity') await rounds.meet();
        return answer;
      });
      await createSubjectIndex({ store, wait: noWait }).register(SUBJECT, id);
      rounds.leave();
    });

    await Promise.all(starts);

    expect([...(await subjectIndex.load(SUBJECT)).approvals].sort()).toEqual([...ids].sort());
  });

  it('waits longer after each conflict, up to a limit', async () => {
    const { memory } = given();
    const quiet = createSubjectIndex({ store: memory, wait: noWait });
    const waits: number[] = [];
    let n = 0;
    const store = memory.through(async ({ operation }, effect) => {
      n += 1;
      if (operation !== 'getEntity') await quiet.register(SUBJECT, approval(n));
      return effect();
    });
    const subjectIndex = createSubjectIndex({ store, wait: async (maxMs) => void waits.push(maxMs) });

    await expect(subjectIndex.register(SUBJECT, approval(99))).rejects.toBeInstanceOf(ConflictError);

    expect(waits.slice(0, 6)).toEqual([50, 100, 200, 400, 800, 800]);
    expect(waits.reduce((all, each) => all + each, 0)).toBeLessThan(15_000);
  });

  it('keeps the last 100 approvals', async () => {
    const { subjectIndex } = given();
    for (let n = 0; n <= 100; n += 1) await subjectIndex.register(SUBJECT, approval(n));

    const { approvals } = await subjectIndex.load(SUBJECT);

    expect([approvals.length, approvals[0], approvals.at(-1)]).toEqual([100, 'apr-1', 'apr-100']);
  });

  it('lacks approvals only once it has dropped one, whatever else was written', async () => {
    const { subjectIndex } = given();
    for (let n = 0; n < 100; n += 1) await subjectIndex.register(SUBJECT, approval(n));
    await subjectIndex.noteTouch(SUBJECT, START);
    expect(mayLackApprovals(await subjectIndex.load(SUBJECT))).toBe(false);

    await subjectIndex.register(SUBJECT, approval(100));
    await subjectIndex.noteTouch(SUBJECT, START + 1);
    expect(mayLackApprovals(await subjectIndex.load(SUBJECT))).toBe(true);
  });

  it.each([
    { listed: 99, writes: 300, before: false, afterStart: false },
    { listed: 100, writes: 100, before: false, afterStart: true },
    { listed: 100, writes: 110, before: true, afterStart: true },
    { listed: 105, writes: 110, before: true, afterStart: true },
  ])('judges an older entry with $listed approvals and $writes writes', async ({ listed, writes, ...expected }) => {
    const { memory, subjectIndex } = given();
    const approvals = Array.from({ length: listed }, (_, n) => approval(n));
    memory.seed('subject', 'work-item:10001', { version: writes, data: { v: 1, approvals, matches: [] } });

    const before = mayLackApprovals(await subjectIndex.load(SUBJECT));
    await subjectIndex.register(SUBJECT, approval(999));

    expect({ before, afterStart: mayLackApprovals(await subjectIndex.load(SUBJECT)) }).toEqual(expected);
  });

  describe('a full subject index', () => {
    const over = (n: number, settled: boolean) =>
      closedApproval({ id: approval(n), settled, finalAt: settled ? START : START + 1 });
    const running = (n: number) => startedApproval(undefined, { id: approval(n) }).next;

    async function full(...others: readonly Approval[]) {
      const { memory, subjectIndex } = given();
      for (let n = 0; n < 100; n += 1) {
        const state = others.find(({ id }) => id === approval(n)) ?? over(n, true);
        await subjectIndex.register(SUBJECT, state.id);
        const stored = { id: state.id, version: 1, sequence: 1, state, outbox: [], commands: [] };
        await memory.createEntity('approval', state.id, { ...approvalCodec.write(stored), version: 1 });
      }
      return subjectIndex;
    }

    it('drops the oldest settled approval', async () => {
      const subjectIndex = await full(running(0), over(1, false), running(3));
      await subjectIndex.register(SUBJECT, approval(100));
      await subjectIndex.register(SUBJECT, approval(101));

      const { approvals } = await subjectIndex.load(SUBJECT);

      expect([approvals.length, ...approvals.slice(0, 4)]).toEqual([100, 'apr-0', 'apr-1', 'apr-3', 'apr-5']);
    });

    it('keeps the newest approval for each definition, because the workflow gate needs it', async () => {
      const signOff = { ...over(0, true).definition, id: toDefinitionId('def-sign-off') };
      const subjectIndex = await full(
        { ...over(0, true), definition: signOff },
        { ...over(1, true), definition: signOff },
      );
      await subjectIndex.register(SUBJECT, approval(100));
      await subjectIndex.register(SUBJECT, approval(101));

      expect((await subjectIndex.load(SUBJECT)).approvals.slice(0, 2)).toEqual(['apr-1', 'apr-3']);
    });

    it('keeps an approved direct request, but not one with any other outcome', async () => {
      const subjectIndex = await full(
        closedDirect(0, { id: approval(0) }),
        closedDirect(1, { id: approval(1), status: 'rejected' }),
      );
      await subjectIndex.register(SUBJECT, approval(100));

      expect((await subjectIndex.load(SUBJECT)).approvals.slice(0, 2)).toEqual(['apr-0', 'apr-2']);
    });

    it('grows if all approvals are pending', async () => {
      const subjectIndex = await full(...Array.from({ length: 100 }, (_, n) => running(n)));
      await subjectIndex.register(SUBJECT, approval(100));

      expect((await subjectIndex.load(SUBJECT)).approvals).toHaveLength(101);
      expect(mayLackApprovals(await subjectIndex.load(SUBJECT))).toBe(false);
    });
  });

  it('keeps the latest handled change per definition, even if an older one is written later', async () => {
    const { subjectIndex } = given();
    await subjectIndex.register(SUBJECT, approval(1));
    await subjectIndex.noteHandled(SUBJECT, answered(1));
    await subjectIndex.noteHandled(SUBJECT, answered(1, 'def-2'));
    await subjectIndex.noteHandled(SUBJECT, answered(2));
    await subjectIndex.noteHandled(SUBJECT, answered(1));

    expect(await subjectIndex.load(SUBJECT)).toMatchObject({
      approvals: ['apr-1'],
      starts: [answered(1, 'def-2'), answered(2)],
    });
  });

  it('reads entries written by an older app version', async () => {
    const { memory, subjectIndex } = given();
    const matches = [{ definition: 'def-1', holds: true, times: 3 }];
    await memory.createEntity('subject', 'work-item:10001', { version: 1, data: { v: 1, approvals: [], matches } });

    expect((await subjectIndex.load(SUBJECT)).starts).toEqual([{ definition: 'def-1', times: 3, at: 0, change: '' }]);
  });

  it('throws a ConflictError if every write conflicts', async () => {
    let n = 0;
    const { subjectIndex, quiet } = given(async ({ operation }, effect) => {
      if (operation === 'commit' || operation === 'createEntity') {
        n += 1;
        await quiet.register(SUBJECT, approval(n));
      }
      return effect();
    });

    await expect(subjectIndex.register(SUBJECT, approval(99))).rejects.toBeInstanceOf(ConflictError);
    expect(n).toBe(20);
  });

  it('refuses to read or overwrite entries written by a newer app version', async () => {
    const { memory, subjectIndex } = given();
    const value = { version: 1, data: { v: 99, approvals: 'all' } };
    memory.seed('subject', 'work-item:10001', value);

    await expect(subjectIndex.register(SUBJECT, approval(1))).rejects.toBeInstanceOf(UnreadableError);
    expect(await memory.getEntity('subject', 'work-item:10001')).toEqual(value);
  });
});

/** Blocks each writer until all the others have caught up. */
function createBarrier(count: number) {
  let expected = count;
  let waiting: (() => void)[] = [];
  const begin = () => {
    if (waiting.length < expected) return;
    const present = waiting;
    waiting = [];
    for (const go of present) go();
  };
  return {
    meet: () =>
      new Promise<void>((go) => {
        waiting.push(go);
        begin();
      }),
    leave() {
      expected -= 1;
      begin();
    },
  };
}

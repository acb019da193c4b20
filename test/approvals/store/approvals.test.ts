import { describe, expect, it } from 'vitest';
import type { Definition } from '../../../src/approvals/core/definition';
import { createApprovals } from '../../../src/approvals/store/approvals';
import type { StoredApproval } from '../../../src/approvals/store/store';
import { createSubjectIndex } from '../../../src/approvals/store/subject-index';
import { toApprovalId, toDefinitionId } from '../../../src/base/shared/brand';
import { TransientError } from '../../../src/base/shared/errors';
import type { Result } from '../../../src/base/shared/result';
import type { Subject } from '../../../src/site/subjects/core/model';
import { ADA, BEN, definition, page, RITA, step, subjectState, userStep, workItem } from '../../support/builders';
import { brokenQueue, fakeClock, fakeLog, fakeQueue, licensed, NO_CONFINEMENT, noWait } from '../../support/fake-ports';
import { createMemoryStore, type StoreInterceptor } from '../../support/memory-store';
import { NO_BASELINES } from '../../support/upkeep';

const about = { state: subjectState(), requester: RITA, requestId: 'request-1' };
const on = (subject: Subject) => ({ ...about, state: subjectState({ subject }) });
const pair = definition({ steps: [userStep([ADA, BEN])] });

function given(around: StoreInterceptor = async (_call, effect) => effect()) {
  const clock = fakeClock();
  const memory = createMemoryStore({ clock });
  const store = memory.through(around);
  const log = fakeLog();
  const queue = fakeQueue();
  const subjectIndex = createSubjectIndex({ store, wait: noWait });
  const approvals = createApprovals({
    linkKey: { load: async () => 'a-key-for-links' },
    baselines: NO_BASELINES,
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    correlation: 'c-1',
    isLicensed: licensed,
    store,
    clock,
    queue,
    log,
    subjectIndex,
  });
  const broken = brokenQueue(new TransientError('queue: 500'));
  const withoutQueue = createApprovals({
    linkKey: { load: async () => 'a-key-for-links' },
    baselines: NO_BASELINES,
    markMissing: async (state) => state,
    confinement: NO_CONFINEMENT,
    correlation: 'c-1',
    isLicensed: licensed,
    store,
    clock,
    log,
    subjectIndex,
    queue: broken,
  });
  return { approvals, withoutQueue, subjectIndex, memory, queue, log };
}

function expectStarted(result: Result<StoredApproval, unknown>): StoredApproval {
  if (!result.ok) throw new Error(`not started: ${result.error}`);
  return result.value;
}

describe('begin', () => {
  it('creates one approval for a repeated request, and queues its relay each time', async () => {
    const { approvals, queue, memory } = given();

    const first = expectStarted(await approvals.begin(pair, about, 'c-1'));
    const second = expectStarted(await approvals.begin(pair, about, 'c-2'));

    expect(second).toEqual(first);
    expect(memory.all('approval').size).toBe(1);
    expect(queue.tasks.map(({ queue: name, task }) => [name, task.id])).toEqual([
      ['relay', first.id],
      ['relay', first.id],
    ]);
  });

  it.each<[string, Parameters<typeof on>[0] | undefined, Partial<typeof about>, Definition]>([
    ['request', undefined, { requestId: 'request-2' }, pair],
    ['work item', workItem({ id: '10002' }), {}, pair],
    ['kind of subject with the same ID', page({ id: '10001' }), {}, pair],
    ['definition', undefined, {}, { ...pair, id: toDefinitionId('def-2') }],
  ])('creates a separate approval for a different %s', async (_name, subject, more, same) => {
    const { approvals } = given();

    const first = expectStarted(await approvals.begin(pair, about, 'c-1'));
    const second = expectStarted(
      await approvals.begin(same, { ...(subject === undefined ? about : on(subject)), ...more }, 'c-1'),
    );

    expect(second.id).not.toBe(first.id);
  });

  it('stores the requester, the current content and the approval it follows', async () => {
    const { approvals } = given();
    const follows = toApprovalId('apr-old');

    const { state, outbox } = expectStarted(await approvals.begin(pair, { ...about, follows, automatic: true }, 'c-1'));

    expect(state).toMatchObject({ requester: RITA, follows, subject: workItem() });
    expect(Object.keys(state.basis.parts)).toEqual(['description', 'summary']);
    expect(outbox[0]).toMatchObject({ correlation: 'c-1', event: { type: 'approval.started', automatic: true } });
  });

  it('adds the approval to the subject index before storing the approval', async () => {
    const writes: string[] = [];
    const { approvals, subjectIndex } = given(async ({ operation, keys }, effect) => {
      if (operation === 'createEntity') writes.push(keys[0] ?? '');
      return effect();
    });

    const { id } = expectStarted(await approvals.begin(pair, about, 'c-1'));

    expect(writes).toEqual(['work-item:10001', id]);
    expect((await subjectIndex.load(workItem())).approvals).toEqual([id]);
  });

  it('stores and queues nothing when the start is refused', async () => {
    const { approvals, memory, queue } = given();
    const none = definition({ steps: [step({ when: { op: 'exists', fact: 'label' } })] });

    expect(await approvals.begin(none, about, 'c-1')).toEqual({ ok: false, error: 'no-step-applies' });
    expect([memory.all('approval').size, memory.all('subject').size, queue.tasks]).toEqual([0, 0, []]);
  });
});

describe('queueRelay', () => {
  it('keeps the stored change and logs a warning when the queue fails', async () => {
    const { withoutQueue, log } = given();

    const stored = expectStarted(await withoutQueue.begin(pair, about, 'c-1'));

    expect(await withoutQueue.load(stored.id)).toMatchObject({ sequence: 2 });
    expect(log.events()).toEqual(['relay-not-queued']);
  });
});

import { expect, it } from 'vitest';
import { createDelegationChange } from '../../../src/approvals/process/delegation-change';
import { ConflictError, PausedError, TransientError } from '../../../src/base/shared/errors';
import { ADA, notification } from '../../support/builders';
import { fakeClock, fakeQueue } from '../../support/fake-ports';

function given(approvals: number, msEach = 0, failure?: Error) {
  const [clock, queue] = [fakeClock(), fakeQueue()];
  const refreshed: string[] = [];
  const asked = Array.from({ length: approvals }, (_, n) => notification({ record: `apr-${n}` }));
  const changed = createDelegationChange({
    clock,
    queue,
    notifications: { loadOpenRequests: async () => [...asked, ...asked] },
    upkeep: {
      async refreshApprovers(ids) {
        if (failure !== undefined && refreshed.length > 0) throw failure;
        refreshed.push(...ids);
        clock.advance(msEach * ids.length);
      },
    },
  });
  return { changed, refreshed, queue };
}

it('refreshes the approvers immediately if only a few approvals are affected', async () => {
  const { changed, refreshed, queue } = given(3);

  await changed(ADA);

  expect([refreshed, queue.tasks]).toEqual([['apr-0', 'apr-1', 'apr-2'], []]);
});

it('queues the remaining approvals in small batches', async () => {
  const { changed, refreshed, queue } = given(250);

  await changed(ADA);

  const tasks = queue.take('commands');
  const queued = tasks.flatMap(({ task }) => [task.approvers].flat());
  expect([refreshed.length, queued.length, new Set([...refreshed, ...queued]).size]).toEqual([20, 230, 250]);
  expect(tasks.slice(0, 3).map(({ delaySeconds }) => delaySeconds)).toEqual([0, 5, 10]);
});

it('queues the remaining approvals when lookups are slow, so that the call ends in time', async () => {
  const { changed, refreshed, queue } = given(5, 3_000);

  await changed(ADA);

  expect(refreshed).toEqual(['apr-0', 'apr-1']);
  expect(queue.tasks).toMatchObject([{ task: { approvers: ['apr-2', 'apr-3', 'apr-4'] }, delaySeconds: 0 }]);
});

it.each([
  ['the quota is empty', new PausedError(1, { retryAfterMs: 1, backgroundRetryAfterMs: 1 })],
  ['Jira is down', new TransientError('jira 503')],
  ['another write wins', new ConflictError('approval')],
])('queues the remaining approvals, and reports no failure, if %s', async (_when, failure) => {
  const { changed, queue } = given(3, 0, failure);

  await changed(ADA);

  expect(queue.tasks).toMatchObject([{ task: { approvers: ['apr-1', 'apr-2'] } }]);
});

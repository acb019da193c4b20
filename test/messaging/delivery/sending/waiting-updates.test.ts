import { describe, expect, it } from 'vitest';
import type { AccountId } from '../../../../src/base/shared/brand';
import { UnavailableError } from '../../../../src/base/shared/errors';
import { loadDueRows, toDeliveryTasks } from '../../../../src/messaging/delivery/due';
import { ADA, BEN, CLEO, crowd, decision } from '../../../support/builders';
import { withdrawal } from '../../../support/commands';
import { givenMessenger, MADE, type Snapshot, snapshotOf, timedOut, transient } from '../messenger';

const PEOPLE = [ADA, BEN, CLEO, ...crowd(12)];
const PAUSE_MS = 60_000;

const started = snapshotOf(PEOPLE);
const afterAda = snapshotOf(PEOPLE, decision(ADA));
const afterBen = snapshotOf(PEOPLE, decision(ADA), decision(BEN));

/** A large step in which Ada has approved, and every update of a message has failed in this way. */
async function givenWaitingUpdates(fail: () => void = transient(PAUSE_MS)) {
  let isSlackWorking = true;
  const hooks: { afterNextRead?: () => Promise<void> } = {};
  const messenger = givenMessenger({
    snapshot: started,
    answers: { update: () => (isSlackWorking ? undefined : fail()) },
    async around(_call, effect) {
      const { afterNextRead } = hooks;
      hooks.afterNextRead = undefined;
      const result = await effect();
      await afterNextRead?.();
      return result;
    },
  });

  /** Runs the tasks that the change queues, loses their retries, and returns the people whose rows they name. */
  async function announce(snapshot: Snapshot): Promise<readonly AccountId[]> {
    messenger.moveTo(snapshot);
    await messenger.notify(snapshot, [MADE]);
    const tasks = messenger.queue.take('delivery').map(({ task }) => task);
    for (const task of tasks) await messenger.runTask(task);
    messenger.queue.take('delivery');
    return PEOPLE.filter((person) => JSON.stringify(tasks).includes(`"${person}"`));
  }

  async function sweepAfterPause(): Promise<void> {
    messenger.clock.advance(PAUSE_MS);
    const { rows } = await loadDueRows(messenger.store, messenger.clock.now());
    for (const task of toDeliveryTasks(rows)) await messenger.runTask(task);
  }

  const shownSequences = (): ReadonlySet<number> =>
    new Set(messenger.all().flatMap(({ kind, shown }) => (kind === 'request' ? [shown] : [])));

  await announce(started);
  isSlackWorking = false;
  await announce(afterAda);
  isSlackWorking = true;
  return { ...messenger, hooks, announce, sweepAfterPause, shownSequences };
}

describe('an update that waits in a large step', () => {
  it.each([
    ['limits the rate', transient(PAUSE_MS)],
    ['does not answer', timedOut],
  ])('gets no second task while Slack %s, and shows the newest state even if its task is lost', async (_, fail) => {
    const { announce, sweepAfterPause, shownSequences } = await givenWaitingUpdates(fail);

    expect(await announce(afterBen)).toEqual([BEN]);
    await sweepAfterPause();

    expect(shownSequences()).toEqual(new Set([afterBen.sequence]));
  });

  it('does not delay the return of a request to the inbox after an undo', async () => {
    const { announce, notifications, sweepAfterPause, shownSequences } = await givenWaitingUpdates();
    const undone = snapshotOf(PEOPLE, decision(ADA), withdrawal(ADA));

    expect(await announce(undone)).toEqual([ADA]);
    expect(await notifications.loadOpenRequests(ADA)).toHaveLength(1);

    await sweepAfterPause();
    expect(shownSequences()).toEqual(new Set([undone.sequence]));
  });

  it('shows a change that came after a slow invocation had read the record', async () => {
    const { announce, wake, clock, rowOf, hooks } = await givenWaitingUpdates();
    hooks.afterNextRead = async () => {
      await announce(afterBen);
      clock.advance(PAUSE_MS);
    };

    await wake(CLEO);

    expect(await rowOf(CLEO)).toMatchObject({ shown: afterBen.sequence, wanted: afterBen.sequence });
  });

  it('gets a task for its closing email once the outcome is final', async () => {
    const { announce, notifications, rowOf } = await givenWaitingUpdates();
    const ofAda = await rowOf(ADA);
    if (ofAda) await notifications.replace({ ...ofAda, route: 'both' });
    expect(await announce(afterBen)).not.toContain(ADA);

    expect(await announce(snapshotOf(PEOPLE, ...PEOPLE.map((person) => decision(person))))).toContain(ADA);
  });

  it('is sent at once if it has waited for an outage, which a new event suggests is over', async () => {
    const { announce, shownSequences } = await givenWaitingUpdates(() => {
      throw new UnavailableError('jira', 'down');
    });

    await announce(afterBen);

    expect(shownSequences()).toEqual(new Set([afterBen.sequence]));
  });

  it('gets a new task once it is overdue', async () => {
    const { announce, clock, shownSequences } = await givenWaitingUpdates();
    clock.advance(PAUSE_MS);

    await announce(afterBen);

    expect(shownSequences()).toEqual(new Set([afterBen.sequence]));
  });
});

import type { EntityWrite, Ports, Store } from '../../base/ports';
import { describeError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { inboxOwnerOf } from '../../messaging/delivery/store';
import { subjectRef } from '../../site/subjects/core/model';
import type { EngineWithFirstViews } from './engine';

/** Signals share 50 operations a second with the pages that open. The other pages of a bulk change wait for their poll. */
export const MAX_SIGNALS = 12;
const MAX_CONCURRENT = 4;

export const subjectChannel = subjectRef;
export const inboxChannel = (account: string): string => `person:${account}`;

/** Notes which open pages an invocation's writes concern, so that no task has to think of them. */
export function createSignals(
  { store, clock, realtime, log }: Pick<Ports, 'store' | 'clock' | 'realtime' | 'log'>,
  engines: readonly Pick<EngineWithFirstViews, 'subjectShownBy'>[],
) {
  const [subjects, inboxes] = [new Set<string>(), new Set<string>()];

  function note(write: EntityWrite): void {
    for (const subject of engines.flatMap((each) => each.subjectShownBy(write) ?? []))
      subjects.add(subjectChannel(subject));
    const owner = inboxOwnerOf(write);
    if (owner !== undefined) inboxes.add(inboxChannel(owner));
  }

  const noting: Store = {
    ...store,
    async commit(writes) {
      const outcome = await store.commit(writes);
      if (outcome === 'committed') for (const write of writes) note(write);
      return outcome;
    },
    async createEntity(entity, key, value) {
      const outcome = await store.createEntity(entity, key, value);
      if (outcome === 'created') note({ entity, key, value });
      return outcome;
    },
  };

  /** Never throws. While Realtime fails, it gives up after a few calls. */
  async function send(): Promise<void> {
    const channels = [...subjects, ...inboxes].slice(0, MAX_SIGNALS);
    await inParallel(MAX_CONCURRENT, channels, (channel) => realtime.signal(channel)).catch(async (error: unknown) => {
      log.info('signal-not-sent', describeError(error));
      const { observeRefusal } = await import('../../base/ledger/observations');
      return observeRefusal({ store, clock, log }, 'realtime', error);
    });
  }

  return { store: noting, send };
}

import type { EntityWrite, Ports, Store } from '../../base/ports';
import { describeError } from '../../base/shared/errors';
import { inParallel } from '../../base/shared/parallel';
import { inboxOwnerOf } from '../../messaging/delivery/store';
import { subjectRef } from '../../site/subjects/core/model';
import type { EngineWithFirstViews } from './engine';

/*
 * Signals can be lost, so a page also polls every five minutes, when it gets the focus back, twice after the viewer's
 * own action, and when its view expires, such as at the end of the undo time. If it can't subscribe, or a routine poll
 * finds a change that no signal announced, it polls every 30 seconds. The portal and the macro of a guest don't follow
 * changes.
 */

/**
 * For one invocation. Forge Realtime allows 50 operations a second, which opening pages need too. A page that gets no
 * signal after a bulk change finds the change with its next poll.
 */
export const MAX_SIGNALS = 12;

export const subjectChannel = subjectRef;
export const inboxChannel = (account: string): string => `person:${account}`;

/**
 * Wraps the store to note which subjects and inboxes (My work) an invocation writes to. `send` then signals their open
 * pages to poll, so that no task has to think of them.
 */
export function createSignals(
  { store, clock, realtime, log }: Pick<Ports, 'store' | 'clock' | 'realtime' | 'log'>,
  engines: readonly Pick<EngineWithFirstViews, 'subjectShownBy'>[],
) {
  const subjectChannels = new Set<string>();
  const inboxChannels = new Set<string>();

  function trackWrite(write: EntityWrite): void {
    for (const subject of engines.flatMap((engine) => engine.subjectShownBy(write) ?? []))
      subjectChannels.add(subjectChannel(subject));
    const owner = inboxOwnerOf(write);
    if (owner !== undefined) inboxChannels.add(inboxChannel(owner));
  }

  const trackingStore: Store = {
    ...store,
    async commit(writes) {
      const outcome = await store.commit(writes);
      if (outcome === 'committed') for (const write of writes) trackWrite(write);
      return outcome;
    },
    async createEntity(entity, key, value) {
      const outcome = await store.createEntity(entity, key, value);
      if (outcome === 'created') trackWrite({ entity, key, value });
      return outcome;
    },
  };

  /** Never throws. While Realtime fails, it gives up after a few calls. */
  async function send(): Promise<void> {
    const channels = [...subjectChannels, ...inboxChannels].slice(0, MAX_SIGNALS);
    await inParallel(channels, (channel) => realtime.signal(channel)).catch(async (error: unknown) => {
      log.info('signal-not-sent', describeError(error));
      const { observeRefusal } = await import('../../base/runtime/observations');
      return observeRefusal({ store, clock, log }, 'realtime', error);
    });
  }

  return { store: trackingStore, send };
}

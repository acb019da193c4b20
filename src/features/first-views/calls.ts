import { type Answer, answered } from '../../base/shared/answer';
import { inParallel } from '../../base/shared/parallel';
import { accountsIn } from '../../site/people/core/erasure';
import type { Viewer } from '../../site/subjects/viewer';
import { call } from '../call';
import type { Services } from '../module';
import type { FirstViews } from './engine';

/** The calls that older front ends use to load the panel and "My work". Current front ends use `watch.ts`. */
export function createFirstViewCalls(
  engines: readonly FirstViews[],
  { profiles, reads }: Pick<Services, 'profiles' | 'reads'>,
) {
  async function joinWithNames(parts: readonly (object | undefined)[]): Promise<object> {
    const view: object = Object.assign({}, ...parts);
    const found = await ifAvailable(profiles.fetchByIds(accountsIn(view)));
    return { ...view, names: Object.fromEntries([...(found ?? [])].map(([id, { name }]) => [id, name])) };
  }

  return {
    'panel/get': call({
      access: 'user',
      async run(_input, viewer): Promise<Answer<object>> {
        const parts = await Promise.all(engines.map((engine) => ifAvailable(engine.panel(viewer))));
        return answered({ ...(await joinWithNames(parts)), viewer: viewer.accountId });
      },
    }),

    'inbox/get': call({
      access: 'user',
      async run(_input, viewer): Promise<Answer<object>> {
        reads.beginView();
        const joined = await joinInboxes(engines, viewer);
        return joined.ok ? answered(await joinWithNames([joined.value])) : joined;
      },
    }),
  };
}

/** The engines load side by side, so that neither uses up the other's time. */
export async function joinInboxes(engines: readonly FirstViews[], viewer: Viewer): Promise<Answer<object>> {
  const parts: object[] = [];
  for (const part of await inParallel(engines.length, engines, (engine) => engine.inbox(viewer))) {
    if (!part.ok) return part;
    parts.push(part.value);
  }
  return answered(Object.assign({}, ...parts));
}

/**
 * Returns undefined if the part fails to load. The page then requests it with a separate call, which reports the error.
 */
export async function ifAvailable<T>(part: Promise<T>): Promise<T | undefined> {
  const [result] = await Promise.allSettled([part]);
  return result.status === 'fulfilled' ? result.value : undefined;
}

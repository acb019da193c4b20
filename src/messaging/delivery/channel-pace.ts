import * as z from 'zod/mini';
import { defineDocument } from '../../base/runtime/define-document';
import { type DocumentStore, retryOnConflict } from '../../base/runtime/document';
import type { Instant } from '../../base/shared/brand';
import type { Reason } from '../core/model';

/**
 * Slack takes one post a second in a channel, and its pause after a burst would hold up the workspace's requests too. So
 * a site's notices to channels go out one by one, at half that rate.
 */
const GAP_MS = 2_000;
/** High, because many approvals can become final at once, and only one write succeeds in each attempt. */
const ATTEMPTS = 25;

/** What a row waits for once it has reserved its time. */
export const CHANNEL_PACE: Reason = 'channel-pace';

const pace = defineDocument({
  entity: 'lease',
  key: 'channel-pace',
  schema: z.object({ v: z.literal(1), freeAt: z.number() }),
  initial: { v: 1, freeAt: 0 },
});

/** Returns when the notice may be posted, which is `now` unless others are ahead of it. */
export function reservePostTime(store: DocumentStore, now: Instant): Promise<Instant> {
  async function reserve(): Promise<Instant | undefined> {
    const { version, data } = await pace.load(store);
    const postAt = Math.max(now, data.freeAt);
    const isReserved = await pace.save(store, { version, data: { v: 1, freeAt: postAt + GAP_MS } });
    return isReserved ? postAt : undefined;
  }
  return retryOnConflict(pace.ref.key, reserve, { attempts: ATTEMPTS });
}

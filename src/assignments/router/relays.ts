import type { Ports } from '../../base/ports';
import { type ClickedRow, clickedRowKey } from '../../base/runtime/submission';
import { MAX_DELAY_SECONDS } from '../../base/shared/durations';
import { inChunks } from '../../base/shared/parallel';
import { recordOfToken } from '../../messaging/delivery/due';
import { asksSince } from '../core/assignment';
import type { StoredStep } from './plan';

/**
 * Queues the relay tasks that turn the events of a router run into messages. Urgent records go out at once. In a burst,
 * the others are spread over time, behind those of earlier runs, so that they don't use up the store's capacity.
 */

type Deps = Pick<Ports, 'store' | 'clock' | 'queue'>;

/** The number of records that one store read returns. */
const PER_TASK = 25;
const MAX_UNPACED = 10;
/** At this pace, a burst uses less than half of what Forge's store allows in a minute. */
const SECONDS_PER_RECORD = 0.24;
/** Stores the time up to which earlier runs have scheduled relays. If the value is lost, relays just run sooner. */
const BOOKED_KEY = 'router:relays';

/** Queues the record of a `clicked` message first, then bundles and on-call work, and then all others with events. */
export async function queueRelaysOfSteps(
  deps: Deps,
  steps: readonly StoredStep[],
  clicked: ClickedRow | undefined,
): Promise<void> {
  const clickedId = clicked && recordOfToken(clickedRowKey(clicked));
  if (clickedId !== undefined) await deps.queue.push('relay', { id: clickedId, clicked });

  const withEvents = steps.filter(({ stored, transition }) => stored.outbox.length + transition.events.length > 0);
  const urgentIds = new Set(withEvents.flatMap(urgentRecordsOf));
  const readyIds = withEvents.filter((step) => !hasDeferredWrite(step)).map(({ stored }) => stored.id);
  return queueRelays(
    deps,
    [...urgentIds].filter((id) => id !== clickedId),
    readyIds.filter((id) => !urgentIds.has(id) && id !== clickedId),
  );
}

/** An unsent ask is urgent if it is about on-call work, or in a bundle, which notifies a person of many work items. */
function urgentRecordsOf({ stored, transition }: StoredStep): readonly string[] {
  const firstUnrelayed = stored.outbox[0]?.sequence ?? stored.sequence + 1;
  const { asks, routing } = transition.next;
  return asksSince(asks, firstUnrelayed).flatMap(({ bundle }) => {
    if (bundle !== undefined) return [bundle];
    return routing?.isOnCall ? [stored.id] : [];
  });
}

/** If the write of the assignee is queued behind others, the record is relayed only once, after that write. */
const hasDeferredWrite = ({ transition: { next } }: StoredStep): boolean =>
  next.write?.status === 'owed' && next.write.retryAt !== undefined;

/** `urgent` records are relayed at once. So are the `others` if there are only a few. */
export async function queueRelays(
  deps: Deps,
  urgent: readonly string[],
  others: readonly string[] = [],
): Promise<void> {
  const isBurst = others.length > MAX_UNPACED;
  const immediate = isBurst ? urgent : [...urgent, ...others];
  const tasks = inChunks(PER_TASK, immediate).map((ids) => ({ task: { id: unwrapSingleId(ids) } }));
  if (tasks.length > 0) await deps.queue.pushAll('relay', tasks);
  if (isBurst) await queuePaced(deps, others);
}

/** Forge retries a failed task that has a plain ID. A task with a list of IDs relies on the sweep instead. */
function unwrapSingleId(ids: readonly string[]): string | readonly string[] {
  const [first] = ids;
  return first !== undefined && ids.length === 1 ? first : ids;
}

async function queuePaced({ store, clock, queue }: Deps, ids: readonly string[]): Promise<void> {
  const now = clock.now();
  const bookedUntil = Number((await store.getMany([{ key: BOOKED_KEY }])).get(BOOKED_KEY) ?? 0);
  const backlogSeconds = Math.max(0, bookedUntil - now) / 1_000;
  const delayAfter = (recordsAhead: number): number =>
    Math.min(Math.round(backlogSeconds + recordsAhead * SECONDS_PER_RECORD), MAX_DELAY_SECONDS);

  const tasks = inChunks(PER_TASK, ids).map((chunk, index) => ({
    task: { id: chunk },
    delaySeconds: delayAfter(index * PER_TASK),
  }));
  await queue.pushAll('relay', tasks);
  await store.setMany([{ key: BOOKED_KEY, value: now + delayAfter(ids.length) * 1_000 }], MAX_DELAY_SECONDS);
}

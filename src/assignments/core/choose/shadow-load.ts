import type { AccountId, Instant } from '../../../base/shared/brand';
import type { Worker } from '../../schema/worker-schema';
import { type Turn, type Workers, withTurn } from './team';

/**
 * Shadow mode spreads work as a live rule would only if its own choices count. They are stored apart from real work,
 * turns, and topics, which is all that a live rule reads.
 */

/** Counts toward the person's load in shadow mode, at most `until` then. */
export type ShadowPlacement = { readonly person: AccountId; readonly until: Instant; readonly turn?: Turn };

/** Shadow mode's turns are stored among the real ones, under the pool's ID with this prefix. */
const TURN_PREFIX = 'shadow:';

/** The workers as they would be if the choices of shadow mode had been real. */
export function asSeenInShadow(workers: Workers, at: Instant): Workers {
  // A choice can replace an assignee, who then wouldn't have the work item any more.
  const chosenItems = new Set([...workers.values()].flatMap((worker) => Object.keys(shadowWorkOf(worker, at))));
  return new Map(
    [...workers].map(([id, worker]) => [
      id,
      {
        ...worker,
        open: [...worker.open.filter((itemId) => !chosenItems.has(itemId)), ...Object.keys(shadowWorkOf(worker, at))],
        turns: latestTurnsOf(worker),
        topics: latestTopicsOf(worker),
      },
    ]),
  );
}

/** Also drops the choices that no longer count at `at`. */
export function withShadowChoice(
  worker: Worker,
  itemId: string,
  { until, turn }: ShadowPlacement,
  at: Instant,
): Worker {
  const before = { ...worker, topics: worker.shadow?.topics ?? {} };
  const { turns, topics } = turn ? withTurn(before, { ...turn, queue: TURN_PREFIX + turn.queue }) : before;
  return { ...worker, turns, shadow: { work: { ...shadowWorkOf(worker, at), [itemId]: until }, topics } };
}

export function withoutShadowChoice(worker: Worker, itemId: string): Worker {
  if (worker.shadow === undefined) return worker;
  const others = Object.entries(worker.shadow.work).filter(([id]) => id !== itemId);
  return { ...worker, shadow: { ...worker.shadow, work: Object.fromEntries(others) } };
}

const shadowWorkOf = ({ shadow }: Worker, at: Instant): Readonly<Record<string, Instant>> =>
  Object.fromEntries(Object.entries(shadow?.work ?? {}).filter(([, until]) => until > at));

function latestTurnsOf({ turns }: Worker): Worker['turns'] {
  const oldestFirst = Object.entries(turns).sort(([, a], [, b]) => a.at - b.at);
  return Object.fromEntries(oldestFirst.map(([queue, turn]) => [queue.replace(TURN_PREFIX, ''), turn]));
}

function latestTopicsOf({ topics, shadow }: Worker): Worker['topics'] {
  if (shadow === undefined) return topics;
  const oldestFirst = [...Object.entries(topics), ...Object.entries(shadow.topics)].sort(([, a], [, b]) => a - b);
  return Object.fromEntries(oldestFirst);
}

import type { Clock } from '../../../base/ports';
import type { Instant } from '../../../base/shared/brand';
import { inParallelUpTo } from '../../../base/shared/parallel';
import type { FindRow } from '../../core/channel/requests';
import type { Notification, PlannedNotification } from '../../core/model';
import type { Snapshot } from '../../core/notifier';
import { notificationKey } from '../store';
import { holdsUpUntil, LOOK_AGAIN_MS, NEXT_RUN_MS } from './timing';

/**
 * Delivers an outcome's actions one after the other, once its marks and comments are written. Whichever task has an
 * action also takes on the writes before it, so the order holds across retries and tasks.
 */

export type OrderedWrites = {
  /** The plan's actions and all the writes before them, in their order. */
  readonly writes: readonly PlannedNotification[];
  /** The part of the plan that is delivered in any order. */
  readonly others: readonly PlannedNotification[];
  isPlanned(write: PlannedNotification): boolean;
};

type Deps = {
  readonly clock: Clock;
  /** Actions run in a row, so after this time even a new one is left to another invocation. */
  readonly startDeadline: Instant;
  readonly existing: FindRow;
  /** Returns undefined if another invocation has taken over the row. With `notBefore`, the row is stored and waits. */
  readonly deliver: (planned: PlannedNotification, notBefore?: Instant) => Promise<Notification | undefined>;
};

export function splitOffWrites(snapshot: Snapshot, plan: readonly PlannedNotification[]): OrderedWrites {
  const keyOf = (planned: PlannedNotification): string => notificationKey(snapshot.record, planned);
  const withEarlier = plan.filter(isAction).flatMap((action) => [...(snapshot.writesBefore?.(action) ?? []), action]);
  if (withEarlier.length === 0) return { writes: [], others: plan, isPlanned: () => false };

  // Each action's list begins like that of the one before it, so dropping the repeats keeps the order.
  const writes = new Map(withEarlier.map((write) => [keyOf(write), write]));
  const plannedKeys = new Set(plan.map(keyOf));
  return {
    writes: [...writes.values()],
    others: plan.filter((planned) => !writes.has(keyOf(planned))),
    isPlanned: (write) => plannedKeys.has(keyOf(write)),
  };
}

export async function deliverInOrder(
  { writes, isPlanned }: OrderedWrites,
  { clock, startDeadline, existing, deliver }: Deps,
): Promise<readonly (Notification | undefined)[]> {
  // A write that only precedes the plan is never created here, and a failed one is left to its own next try.
  const toDeliver = writes.filter(
    (write) => isPlanned(write) || (existing(write)?.progress.status ?? 'dead') !== 'dead',
  );
  const beforeActions = toDeliver.filter((write) => !isAction(write));
  const delivered = [...(await inParallelUpTo(beforeActions.length, beforeActions, (write) => deliver(write)))];
  for (const action of toDeliver.filter(isAction)) {
    const at = clock.now();
    const nextRunAt = at > startDeadline ? at + NEXT_RUN_MS : undefined;
    delivered.push(await deliver(action, waitEnd(delivered, at) ?? nextRunAt));
  }
  return delivered;
}

/** Undefined if none of the earlier writes holds up the next action. */
function waitEnd(earlier: readonly (Notification | undefined)[], at: Instant): Instant | undefined {
  const ends = earlier.flatMap((row) => (row === undefined ? at + LOOK_AGAIN_MS : (holdsUpUntil(row, at) ?? [])));
  return ends.length === 0 ? undefined : Math.max(...ends);
}

export const isAction = ({ kind }: PlannedNotification): boolean => kind === 'effect';

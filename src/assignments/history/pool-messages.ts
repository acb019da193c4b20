import type { Ports } from '../../base/ports';
import { auditKey, parseEntry } from '../../base/runtime/audit';
import { inParallel } from '../../base/shared/parallel';
import { asRecord } from '../../base/shared/parse';
import type { MessageRef } from '../../features/audit/engine';
import { ASSIGNMENT_PREFIX, assignmentId } from '../core/assignment';
import { scheduleId } from '../core/on-call/id';
import { eventSequence } from '../notify/keys';
import { BUNDLE_PREFIX, createBundles } from '../slack/bundles/bundles';
import { createAssignmentQueries } from '../store/store';
import { summaryId } from '../team-load/summaries/id';

export type PoolMessageDeps = Pick<Ports, 'store' | 'clock' | 'correlation'>;

/** The event that caused a message: the ID of its assignment, and its sequence number there. */
type EventRef = { readonly id: string; readonly sequence: number };

/**
 * Returns the keys of a pool's messages. A message's key has the sequence number of the event that caused it, so it
 * stays with its pool after the work item has left. Failure notices have no such event, and belong to the work item's
 * current pool.
 */
export async function findPoolMessages(
  deps: PoolMessageDeps,
  messages: readonly MessageRef[],
  pool: string,
): Promise<readonly string[]> {
  const messagesWithCauses = await inParallel(messages, async (message) => ({
    ...message,
    causes: await loadCauses(deps, message),
  }));
  const poolOf = await loadPoolLookup(
    deps,
    messagesWithCauses.flatMap(({ causes }) => causes),
  );

  const poolRecords = [scheduleId(pool), summaryId(pool)];
  return messagesWithCauses
    .filter(({ record, causes }) => poolRecords.includes(record) || causes.some((cause) => poolOf(cause) === pool))
    .map(({ key }) => key);
}

/** An assignment's message has one cause, a bundle's has one for each work item, and other messages have none. */
async function loadCauses(deps: PoolMessageDeps, message: MessageRef): Promise<readonly EventRef[]> {
  const { record } = message;
  if (record.startsWith(ASSIGNMENT_PREFIX)) return [{ id: record, sequence: eventSequence(message) }];
  if (!record.startsWith(BUNDLE_PREFIX)) return [];
  const bundle = await createBundles(deps).records.load(record);
  return bundle?.state.members.map(([item, sequence]) => ({ id: assignmentId(item), sequence })) ?? [];
}

/** The lookup returns the pool in an event's audit entry or, without an entry, the work item's current pool. */
async function loadPoolLookup(
  { store }: PoolMessageDeps,
  causes: readonly EventRef[],
): Promise<(cause: EventRef) => unknown> {
  const keys = new Set(causes.map(auditKeyOf));
  const entries = await store.getMany([...keys].map((key) => ({ entity: 'audit', key })));
  const idsWithoutEntry = new Set(causes.filter((cause) => !entries.has(auditKeyOf(cause))).map(({ id }) => id));
  const assignments = await createAssignmentQueries(store).loadListed([...idsWithoutEntry]);
  const currentPools = new Map(assignments.map(({ id, state }) => [id, state.routing?.pool]));

  return (cause) => {
    const key = auditKeyOf(cause);
    if (!entries.has(key)) return currentPools.get(cause.id);
    const { event, context } = parseEntry(entries.get(key));
    return event.pool ?? asRecord(context).pool;
  };
}

const auditKeyOf = ({ id, sequence }: EventRef): string => auditKey(id, sequence);

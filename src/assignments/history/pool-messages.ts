import { auditKey, parseEntry } from '../../base/ledger/audit';
import type { Ports } from '../../base/ports';
import { inParallel } from '../../base/shared/parallel';
import { asRecord } from '../../base/shared/parse';
import type { MessageRef } from '../../features/audit/engine';
import { ASSIGNMENT_PREFIX, assignmentId } from '../core/assignment';
import { scheduleId } from '../core/on-call/id';
import { eventSequence } from '../notify/keys';
import { BUNDLE_PREFIX, createBundles, type Member } from '../slack/bundles/bundles';
import { createAssignmentQueries } from '../store/store';
import { summaryId } from '../team-load/summaries/id';

export type PoolMessageDeps = Pick<Ports, 'store' | 'clock' | 'correlation'>;

const MAX_CONCURRENT = 4;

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
  const found = await inParallel(MAX_CONCURRENT, messages, async (each) => ({
    ...each,
    members: await loadMembers(deps, each),
  }));
  const keyOf = ({ id, round }: Member): string => auditKey(id, round);
  const members = [...new Map(found.flatMap((each) => each.members).map((each) => [keyOf(each), each])).values()];
  const entries = await deps.store.getMany(members.map((each) => ({ entity: 'audit', key: keyOf(each) })));
  const withoutEvent = new Set(members.flatMap((each) => (entries.has(keyOf(each)) ? [] : [each.id])));
  const assignments = await createAssignmentQueries(deps.store).loadMany([...withoutEvent]);
  const currentPools = new Map(assignments.map(({ id, state }) => [id, state.routing?.pool]));

  function poolOf(member: Member): unknown {
    if (!entries.has(keyOf(member))) return currentPools.get(member.id);
    const { event, context } = parseEntry(entries.get(keyOf(member)));
    return event.pool ?? asRecord(context).pool;
  }

  const own = [scheduleId(pool), summaryId(pool)];
  return found
    .filter((each) => own.includes(each.record) || each.members.some((member) => poolOf(member) === pool))
    .map(({ key }) => key);
}

async function loadMembers(deps: PoolMessageDeps, message: MessageRef): Promise<readonly Member[]> {
  const { record } = message;
  if (record.startsWith(ASSIGNMENT_PREFIX)) return [{ id: record, round: eventSequence(message) }];
  const bundle = record.startsWith(BUNDLE_PREFIX) ? await createBundles(deps).records.load(record) : undefined;
  return bundle?.state.members.map(([item, asked]) => ({ id: assignmentId(item), round: asked })) ?? [];
}

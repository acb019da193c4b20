import type { AuditEntry } from '../../base/runtime/audit';
import { toAccountId } from '../../base/shared/brand';
import type { DescriberFor, Description, EngineAudit } from '../../features/audit/engine';
import { ASSIGNMENT_PREFIX, assignmentId } from '../core/assignment';
import { scheduleId } from '../core/on-call/id';
import type { Pools } from '../definition/pools';
import { type AssignmentResolvedEvent, toExplanation } from '../panel/explanation';
import { type AssignmentEvent, assignmentEvent, eventContext } from '../schema/event-schema';
import type { Assignments } from '../store/assignments';
import { toAuditEntry } from '../store/entries';
import { sentenceOf } from './audit-words';
import { holdingsOf, type LoggedEvent } from './holdings';
import { findPoolMessages, type PoolMessageDeps } from './pool-messages';

type Deps = { assignments: Pick<Assignments, 'load'>; pools: Pick<Pools, 'list'> };

const KINDS: Partial<Record<AssignmentEvent['type'], Description['kind']>> = {
  'assignment.written': 'write',
  'assignment.forbidden': 'write',
  'assignment.repaired': 'repair',
};
/** Events that report what someone did in Jira itself, and not through Baton. */
const SEEN_IN_JIRA: ReadonlySet<string> = new Set([
  'assignment.overridden',
  'assignment.started',
  'assignment.blocked',
  'assignment.stopped',
  'assignment.closed',
]);
/** The audit log explains a choice to no one in particular, with the details that a lead or an admin may see. */
const ANY_ADMIN = { id: toAccountId(''), isInCharge: true };

/** Puts the audit entries of assignments into words. Entries of other records get no description. */
export const assignmentAuditWords =
  ({ pools }: Deps): DescriberFor =>
  async () => {
    const poolNames = new Map((await pools.list()).map(({ id, name }) => [id, name]));
    return (entry) => {
      const logged = parseLoggedEvent(entry);
      const on = { kind: 'work-item', id: entry.record.slice(ASSIGNMENT_PREFIX.length) } as const;
      return logged && { ...describe(logged, poolNames), on };
    };
  };

/** Lets the audit log find what belongs to one work item, or to one pool. */
export const createAssignmentAudit = ({ assignments, pools, ...ports }: Deps & PoolMessageDeps): EngineAudit => ({
  async loadAuditedRecords({ kind, id }) {
    const stored = kind === 'page' ? undefined : await assignments.load(assignmentId(id));
    if (stored === undefined) return [];
    return [
      {
        ...stored,
        outbox: stored.outbox.map((entry) => toAuditEntry(stored, entry)),
        holdingsFrom: (entries) =>
          holdingsOf(
            stored.state,
            entries.flatMap((entry) => parseLoggedEvent(entry) ?? []),
          ),
      },
    ];
  },

  pools: {
    async findPool(id) {
      const pool = (await pools.list()).find((each) => each.id === id);
      return pool && { id, name: pool.name };
    },

    isOfPool: (entry, id) =>
      [id, scheduleId(id)].includes(entry.record) ||
      [entry.event.pool, parseLoggedEvent(entry)?.context.pool].includes(id),

    findPoolMessages: (messages, id) => findPoolMessages(ports, messages, id),
  },
});

function parseLoggedEvent(entry: AuditEntry): LoggedEvent | undefined {
  const event = entry.record.startsWith(ASSIGNMENT_PREFIX) ? assignmentEvent.safeParse(entry.event).data : undefined;
  return event && { at: entry.at, event, context: eventContext.safeParse(entry.context).data ?? {} };
}

function describe({ event, context }: LoggedEvent, poolNames: ReadonlyMap<string, string>): Description {
  const { pool, table, via, holders, states } = context;
  const [formerHolder, newHolder] = holders ?? [];
  return {
    kind: KINDS[event.type] ?? 'event',
    text: sentenceOf(event),
    happenedAt: 'changedAt' in event ? event.changedAt : undefined,
    remark: 'reason' in event ? event.reason : undefined,
    source: SEEN_IN_JIRA.has(event.type) ? 'jira' : via,
    from: formerHolder ?? undefined,
    to: newHolder ?? undefined,
    before: states?.[0],
    after: states?.[1],
    pool: pool && (poolNames.get(pool) ?? pool),
    rule: table === undefined ? undefined : { version: table },
    ...(event.type === 'assignment.resolved' && describeChoice(event)),
  };
}

function describeChoice(resolved: AssignmentResolvedEvent): Partial<Description> {
  const { candidates } = toExplanation(resolved, ANY_ADMIN);
  return {
    pool: resolved.poolName,
    rule: { name: resolved.ruleName, version: resolved.table },
    grounds: candidates.map(({ person, note }) => [{ person }, `: ${note}`]),
  };
}

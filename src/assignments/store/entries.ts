import { type AuditEntry, toEntry } from '../../base/runtime/audit';
import type { OutboxEntry } from '../../base/runtime/record';
import { type AssignmentEvent, type EventContext, eventContext } from '../schema/event-schema';
import type { StoredAssignment } from './store';

export function toAuditEntry({ id, state }: StoredAssignment, entry: OutboxEntry<AssignmentEvent>): AuditEntry {
  const event = entry.event.type === 'assignment.refused' ? { ...entry.event, submission: undefined } : entry.event;
  const context = eventContext.safeParse(entry.context).data ?? {};
  // The first request is recorded before a rule has chosen the pool, so fall back to the current pool.
  const pool = context.pool ?? (event.type === 'assignment.requested' ? state.routing?.pool : undefined);
  return {
    ...toEntry(id, { ...entry, event }, actorOf(event, context) ?? 'system'),
    context: { ...context, pool },
    list: event.type === 'assignment.repaired' ? 'repair' : 'assignment',
  };
}

/** If a command completed a hand-over and the event names no actor, the new holder accepted it. */
function actorOf(event: AssignmentEvent, { via }: EventContext): string | undefined {
  if (event.type === 'assignment.reassigned' && via !== undefined) return event.by ?? event.to;
  return 'by' in event ? event.by : undefined;
}

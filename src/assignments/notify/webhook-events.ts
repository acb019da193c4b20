import type { OutboxEntry } from '../../base/runtime/record';
import { asRecord } from '../../base/shared/parse';
import type { EventGroup } from '../../features/webhooks/contract';
import type { Publication, PublicEvent } from '../../features/webhooks/publish';
import { stateOf, subjectOf } from '../core/assignment';
import type { AssignmentEvent } from '../schema/event-schema';
import type { StoredAssignment } from '../store/store';

export const ASSIGNMENT_EVENTS: EventGroup = {
  name: 'Assignments',
  events: {
    'assignment.requested': 'Routing requested',
    'assignment.resolved': 'Offered, assigned, or waiting',
    'assignment.accepted': 'Accepted',
    'assignment.rejected': 'Declined or not accepted',
    'assignment.withdrawn': 'Offer withdrawn',
    'assignment.reassigned': 'Reassigned',
    'assignment.released': 'Released',
    'assignment.escalated': 'Lead asked',
    'assignment.overridden': 'Assignee changed in Jira',
    'assignment.started': 'Work started',
    'assignment.blocked': 'Work blocked',
    'assignment.stopped': 'Work stopped',
    'assignment.closed': 'Work done',
    'assignment.repaired': 'Repaired by Baton',
  },
};

export function assignmentPublication(
  { id, state }: StoredAssignment,
  relayed: readonly OutboxEntry<AssignmentEvent>[],
): Publication {
  const { holder, routing } = state;
  const common = {
    state: stateOf(state),
    assignee: holder?.id,
    pool: routing && { id: routing.pool, name: routing.poolName },
  };
  const events = relayed
    .filter(({ event }) => event.type in ASSIGNMENT_EVENTS.events)
    .map((entry) => ({ ...entry, event: { ...common, ...toPublic(entry.event) } }));
  return { record: id, subject: subjectOf(state), isDeleted: state.closed?.isDeleted, events };
}

/** Copies each field explicitly, so that candidates, written reasons and absences never leave the site. */
function toPublic(event: AssignmentEvent): PublicEvent {
  const { by, from, to, who, cause, because, outcome } = asRecord(event);
  return {
    type: event.type,
    by,
    from: from ?? who,
    to,
    outcome,
    because:
      because === 'away' || because === 'holder-away' || because === 'off-shift' ? 'unavailable' : (because ?? cause),
  };
}

import type { OutboxEntry } from '../../base/runtime/record';
import type { EventGroup } from '../../features/webhooks/contract';
import type { Publication, PublicEvent } from '../../features/webhooks/publish';
import { hasChangedSinceDecision, isTrial } from '../core/approval';
import { isSecondCause, outdates } from '../core/content/outdated';
import type { ApprovalEvent } from '../core/event';
import type { ScriptVerdict } from '../core/verdict/for-scripts';
import type { StoredApproval } from '../store/store';

export const APPROVAL_EVENTS: EventGroup = {
  name: 'Approvals',
  events: {
    'approval.started': 'Approval started',
    'step.opened': 'Approvers asked',
    'decision.made': 'Decision made',
    'decision.withdrawn': 'Decision undone',
    'step.escalated': 'Step escalated',
    'step.overdue': 'Step overdue',
    'approval.settled': 'Outcome final',
    'approval.outdated': 'Outdated by a change',
    'approval.lapsed': 'No longer valid',
  },
};

/** What webhooks are told about the relayed events. Each event also carries the approval's present state. */
export function approvalPublication(
  stored: StoredApproval,
  relayed: readonly OutboxEntry<ApprovalEvent>[],
  scriptVerdict: ScriptVerdict,
): Publication {
  const { subject, status, definition } = stored.state;
  const common = {
    state: status,
    ...scriptVerdict,
    changed: hasChangedSinceDecision(stored.state),
    byRule: stored.state.byRule,
    definition: { id: definition.id, name: definition.name, version: definition.version },
  };
  const events = relayed.flatMap((entry) => {
    // The trial in Get started is no real approval, and an edit that causes two events is published only once.
    if (isTrial(stored.state) || isSecondCause(entry, relayed)) return [];
    const event = toPublic(entry.event);
    return event === undefined ? [] : [{ ...entry, event: { ...common, ...event } }];
  });
  const isDeleted = ('cancelled' in stored.state && stored.state.cancelled === 'subject-deleted') || undefined;
  return { record: stored.id, subject, isDeleted, events };
}

/** Whether one of the webhooks has subscribed to one of these events. */
export function isPublishedTo(
  webhooks: readonly { readonly events: readonly string[] }[],
  relayed: readonly OutboxEntry<ApprovalEvent>[],
): boolean {
  const types = relayed.flatMap(({ event }) => toPublic(event)?.type ?? []);
  return webhooks.some(({ events }) => types.some((type) => events.includes(type)));
}

/** Copies each field explicitly, so that a field added to an event later doesn't leave the site by accident. */
function toPublic(event: ApprovalEvent): PublicEvent | undefined {
  const { type } = event;
  if (type === 'approval.started') return { type, by: event.by };
  if (type === 'step.opened' || type === 'step.overdue') return { type, step: event.step };
  if (type === 'decision.made')
    return { type, step: event.step, by: event.by, for: event.inPlaceOf, decision: event.kind };
  if (type === 'decision.withdrawn') return { type, step: event.step, by: event.by, for: event.inPlaceOf };
  if (type === 'step.escalated') return { type, step: event.step, to: event.to };
  if (type === 'approval.settled') return { type, outcome: event.outcome };
  if (outdates(event)) return { type: 'approval.outdated' };
  return type === 'approval.lapsed' ? { type } : undefined;
}

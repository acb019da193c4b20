import type { Instant } from '../../../base/shared/brand';
import type { Edit } from '../../../site/subjects/core/model';
import { type AssignmentTransition, set } from '../transition';

/** Takes a new priority or work type from an event, without a read. Returns undefined if there is nothing new. */
export function noteDisplayEdit(
  transition: AssignmentTransition,
  { fields = [], facts }: Edit,
  at: Instant,
): AssignmentTransition | undefined {
  const { item, closed, routing } = transition.next;
  // No message is about work that was never routed, and routing it takes a read.
  if (routing === undefined) return undefined;
  const priority = fields.includes('priority') ? facts?.priority?.[0] : undefined;
  const type = fields.includes('issuetype') ? facts?.type?.[0] : undefined;
  if (priority === undefined && type === undefined) return undefined;
  if (closed !== undefined || at <= (item.display?.at ?? 0)) return undefined;

  const display = { priority: priority ?? item.display?.priority, type: type ?? item.display?.type, at };
  return set(transition, { item: { ...item, display } });
}

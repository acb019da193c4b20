import type { Instant } from '../../base/shared/brand';
import { isOnCallWork, offerOf } from '../core/assignment';
import { mayWakePeople } from '../core/urgent/state';
import type { Ask, Assignment } from '../schema/assignment-schema';

/**
 * What delivery and bundles need to know about an ask. Its `round` identifies it, and the offer or holder that it is
 * about has the same round.
 */

/** Whether the recipient of this round still holds the work item. */
export const isHeld = ({ holder, closed }: Assignment, round: number): boolean =>
  holder?.round === round && closed === undefined;

/** Whether delivery holds an ask until its reader's office hours. The router has chosen its time by their own hours. */
export const ASK_WAITS_FOR_WORKING_HOURS: Record<Ask['kind'], boolean> = {
  offer: false,
  assigned: false,
  suggestion: false,
  escalation: false,
  misplaced: false,
  relieved: false,
};

/** Whether the ask is sent during quiet hours too. */
export function isUrgent(assignment: Assignment, kind: Ask['kind']): boolean {
  // The time to accept keeps running during quiet hours.
  if (kind === 'offer') return true;
  if (!mayWakePeople(assignment)) return false;
  // On-call work can't wait either, but doesn't wake a holder for whom Baton has found, or is finding, a replacement.
  if (kind === 'misplaced') return isOnCallWork(assignment) && assignment.search === undefined;
  return assignment.routing?.isOnCall === true && kind !== 'relieved';
}

/** The time when Jira confirmed to the router that the recipient of this round can see the work item. */
export function accessSeenAt(assignment: Assignment, { kind, round }: Ask): Instant | undefined {
  if (assignment.isAccessUnknown) return undefined;
  const { holder, write } = assignment;
  const offer = offerOf(assignment);
  if (offer?.round === round) return offer.at;
  if (kind !== 'assigned' || holder?.round !== round) return undefined;
  // If a person was chosen by name, their access isn't checked until the assignee is written.
  return holder.how !== 'chosen' || write?.status === 'done' ? holder.since : undefined;
}

import type { AccountId } from '../../base/shared/brand';
import type { Assignment } from '../schema/assignment-schema';
import { type AssignmentTransition, set } from './transition';

/** The reasons that people write when they decline an offer, or reassign the work. */

/** At their full length, this many still fit into one Slack message. The audit log has all of them. */
export const MAX_REASONS = 10;

export type WrittenReason = NonNullable<Assignment['reasons']>[number];

/** Call it after the command, because a new search drops the reasons of one that has ended. */
export function addReason(
  transition: AssignmentTransition,
  by: AccountId,
  reason: string | undefined,
): AssignmentTransition {
  if (reason === undefined) return transition;
  const others = transition.next.reasons?.filter((each) => each.by !== by || each.reason !== reason) ?? [];
  return set(transition, { reasons: [...others, { by, reason }].slice(-MAX_REASONS) });
}

/** Oldest first. The search's own reason isn't in the list if later ones pushed it out, or the list is newer than it. */
export function reasonsOf({ reasons = [], search }: Assignment): readonly WrittenReason[] {
  const by = search?.writtenBy ?? search?.by;
  if (search?.reason === undefined || by === undefined) return reasons;
  const isListed = reasons.some((each) => each.by === by && each.reason === search.reason);
  return isListed ? reasons : [{ by, reason: search.reason }, ...reasons];
}

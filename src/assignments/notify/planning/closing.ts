import type { PersonId } from '../../../base/shared/brand';
import { hasLapsed, isAwaited } from '../../core/assignment';
import type { Ask, Assignment } from '../../schema/assignment-schema';

/**
 * The person's asks that ended without their answer. An email can't be updated, so a closing email reports these. Empty
 * while the person has an open ask. Bundled asks are left out, because a bundle has its own closing email.
 */
export function lapsedAsksOf(assignment: Assignment, person: PersonId | undefined): readonly Ask[] {
  const asks = assignment.asks.filter(({ to }) => to === person);
  if (asks.some((ask) => isAwaited(assignment, ask))) return [];
  return asks.filter((ask) => ask.bundle === undefined && hasLapsed(assignment, ask));
}

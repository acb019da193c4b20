import { SKIP_CACHE } from '../../../base/shared/durations';
import { unlessRefused } from '../../../base/shared/errors';
import { checkEach, type DefinitionFaults, faultIf } from '../../../base/shared/faults';
import type { Profiles } from '../../../site/people/profiles';
import type { Terms } from '../../core/definition';

/**
 * Refuses unknown and deactivated accounts among the people to tell. Those in the `stored` version aren't checked, so
 * that a person who has left blocks no other edit.
 */
export async function checkNewToldPeople(
  profiles: Pick<Profiles, 'fetchActiveStatus'>,
  { tell }: Terms,
  stored: Terms | undefined,
): Promise<DefinitionFaults> {
  const people = tell?.people ?? [];
  const added = people.filter((id) => !stored?.tell?.people?.includes(id));
  if (added.length === 0) return [];
  const activeById = await unlessRefused(profiles.fetchActiveStatus(added, SKIP_CACHE));
  if (activeById === undefined) return [];
  return checkEach('terms.tell.people', people, (path, id) =>
    faultIf(added.includes(id) && !activeById.get(id), path, 'must be a person with an active account on this site'),
  );
}

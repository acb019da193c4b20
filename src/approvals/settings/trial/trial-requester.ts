import type { AccountId } from '../../../base/shared/brand';
import type { Profiles } from '../../../site/people/profiles';
import type { SubjectState } from '../../../site/subjects/core/model';
import type { Terms } from '../../core/definition';

type Deps = { profiles: Pick<Profiles, 'fetchActiveStatus'> };

/** The people who would most likely request an approval of this subject, the likeliest first. */
export const likelyRequestersOf = ({ involved, owner, creator }: SubjectState): readonly AccountId[] =>
  [involved.reporter, owner, creator].filter((person) => person !== undefined);

/** The first of these people who could be a requester. A customer can be one only if the portal shows the approval. */
export async function findRequesterAmong(
  { profiles }: Deps,
  candidates: readonly AccountId[],
  { portal }: Terms,
): Promise<AccountId | undefined> {
  const isActive = await profiles.fetchActiveStatus(candidates, undefined, { withCustomers: portal === true });
  return candidates.find((person) => isActive.get(person));
}

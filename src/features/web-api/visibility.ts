import type { Ports } from '../../base/ports';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { SubjectAccess } from '../../site/subjects/access/access';
import { createPolledAccess } from '../../site/subjects/access/polled-access';
import type { Subject } from '../../site/subjects/core/model';
import type { ApiToken } from './tokens';

/** A token can see only what its creator can see in Jira and Confluence. */
export type TokenVisibility = {
  /** Asks the product directly, without a cache. Every write uses this. */
  checkNow(token: ApiToken, subject: Subject): Promise<boolean>;
  /** Used for reads. Returns one result per subject, in order, and caches a positive result for a few minutes. */
  checkCached(token: ApiToken, subjects: readonly Subject[]): Promise<readonly boolean[]>;
};

type Deps = Pick<Ports, 'store' | 'clock'> & { access: Pick<SubjectAccess, 'fetchAccess'> };

export function createVisibility({ store, clock, access }: Deps): TokenVisibility {
  const checkNow: TokenVisibility['checkNow'] = async ({ createdBy }, subject) =>
    (await access.fetchAccess(subject, createdBy)) === 'yes';

  const checkWithCache = createPolledAccess({ store, clock });
  const checkCached: TokenVisibility['checkCached'] = (token, subjects) =>
    checkWithCache(
      token.createdBy,
      subjects.map((subject) => ({ subject })),
      (uncached) => inParallelUpTo(MANY_AT_ONCE, uncached, (subject) => checkNow(token, subject)),
    );

  return { checkNow, checkCached };
}

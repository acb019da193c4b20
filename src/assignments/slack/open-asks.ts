import type { Ports } from '../../base/ports';
import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import type { Notification } from '../../messaging/core/model';
import { ASSIGNMENT_PREFIX, isAwaited } from '../core/assignment';
import type { Ask } from '../schema/assignment-schema';
import type { AssignmentQueries, StoredAssignment } from '../store/store';
import { BUNDLE_PREFIX, createBundles, membersAt } from './bundles/bundles';

export type OpenAskDeps = Pick<Ports, 'store' | 'clock' | 'correlation'> & {
  queries: Pick<AssignmentQueries, 'loadListed'>;
};

export type AwaitedAsk = StoredAssignment & { readonly ask: Ask };

/** The asks behind a person's open notifications that still wait for their answer, whether sent alone or in a list. */
export async function loadOpenAsks(
  deps: OpenAskDeps,
  account: AccountId,
  rows: readonly Notification[],
): Promise<readonly AwaitedAsk[]> {
  const bundledIds = await inParallel(recordIdsIn(rows, BUNDLE_PREFIX), (id) => loadOpenMemberIds(deps, id));
  const ids = new Set([...recordIdsIn(rows, ASSIGNMENT_PREFIX), ...bundledIds.flat()]);
  return (await deps.queries.loadListed([...ids])).flatMap((stored) =>
    stored.state.asks
      .filter((ask) => ask.to === account && isAwaited(stored.state, ask))
      .map((ask) => ({ ...stored, ask })),
  );
}

const recordIdsIn = (rows: readonly Notification[], prefix: string): readonly string[] => [
  ...new Set(rows.map(({ record }) => record).filter((id) => id.startsWith(prefix))),
];

async function loadOpenMemberIds(deps: OpenAskDeps, id: string): Promise<readonly string[]> {
  const bundle = await createBundles(deps).records.load(id);
  return bundle === undefined ? [] : membersAt(bundle.state, 'open').map((member) => member.id);
}

import { type Answer, answered } from '../../base/shared/answer';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import { call } from '../../features/call';
import { deferralOf, spaceKeyOf } from '../core/assignment';
import type { Pools } from '../definition/pools';
import type { Assignment } from '../schema/assignment-schema';
import type { AssignmentQueries } from '../store/store';
import type { HeldBackView } from './contract';

type Deps = {
  pools: Pick<Pools, 'list'>;
  queries: Pick<AssignmentQueries, 'scanWaiting' | 'scanOutOfSight' | 'scanNotYet'>;
};

export const createHeldBackCall = ({ pools, queries }: Deps) => ({
  /** Counts for Health the work that may need an assignee, but that Baton can ask no one about. It names no work item. */
  'routing/held-back': call({
    access: 'admin',
    async run(): Promise<Answer<readonly HeldBackView[]>> {
      const listed = await pools.list();
      if (listed.length === 0) return answered([]);
      const [waiting, outOfSight, deferred] = await Promise.all([
        queries.scanWaiting(),
        queries.scanOutOfSight(),
        inParallelUpTo(MANY_AT_ONCE, listed, ({ id }) => queries.scanNotYet(id)),
      ]);
      return answered([waiting, outOfSight, ...deferred].flatMap(heldBackIn).reduce(addToGroup, []));
    },
  }),
});

const heldBackIn = ({ found, isCut }: { found: readonly Assignment[]; isCut: boolean }): readonly HeldBackView[] =>
  found.flatMap((state) => {
    const cause = causeOf(state);
    return cause === undefined ? [] : [{ ...cause, space: spaceKeyOf(state.item), count: 1, isCut }];
  });

/** A wait under "not yet" is normal, so it counts only once it has been reported to the lead. */
function causeOf(state: Assignment): Pick<HeldBackView, 'rule' | 'since'> | undefined {
  if (state.postponed?.isHidden) return { since: state.postponed.since };
  const deferral = deferralOf(state);
  return deferral && state.search?.isApprovalReported ? { rule: deferral.ruleName, since: deferral.at } : undefined;
}

function addToGroup(groups: readonly HeldBackView[], work: HeldBackView): readonly HeldBackView[] {
  const group = groups.find(({ space, rule }) => space === work.space && rule === work.rule);
  if (group === undefined) return [...groups, work];
  const sum = { count: group.count + 1, since: Math.min(group.since, work.since), isCut: group.isCut || work.isCut };
  return groups.with(groups.indexOf(group), { ...group, ...sum });
}

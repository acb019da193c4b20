import * as z from 'zod/mini';
import type { Ports } from '../../../base/ports';
import { type Answer, answered, refused } from '../../../base/shared/answer';
import { type AccountId, toAccountId } from '../../../base/shared/brand';
import { inParallelUpTo, MANY_AT_ONCE } from '../../../base/shared/parallel';
import type { Jira } from '../../../clients/atlassian/jira/jira';
import type { WorkItem } from '../../../clients/atlassian/jira/work-items';
import { call } from '../../../features/call';
import { subjectOf } from '../../core/assignment';
import { overlap } from '../../core/on-call/spans';
import { statusAt } from '../../core/on-call/swaps';
import { poolId } from '../../schema/pool-schema';
import { REFUSALS } from '../notify/refusals';
import type { ScheduleChanges } from '../schedule-changes';
import type { LeaveView } from './contract';
import type { LeaveDuties, LeaveHandOver } from './going-away';
import { handedOverText } from './message';

type Deps = Pick<Ports, 'clock' | 'ids' | 'correlation'> & {
  jira: Pick<Jira, 'fetchWorkItemsAsUser'>;
  changes: Pick<ScheduleChanges, 'load'>;
  goingAway: LeaveHandOver;
};

const MAX_LISTED_WORK = 20;
const MAX_LISTED_IN_ALL = 100;

/** The calls behind My settings that let a person hand over their work and shifts. */
export function createLeaveCalls({ clock, ids, correlation, jira, changes, goingAway }: Deps) {
  const newCommand = () => ({ id: ids.next('cmd'), correlation });

  /** Asks Jira about the work of all pools together. What doesn't fit into that call is only counted. */
  async function buildViews(viewer: AccountId): Promise<readonly LeaveView[]> {
    const all = await goingAway.loadDuties(viewer);
    // The pools take turns, so that each gets to list some of its work.
    const ranked = all
      .flatMap(({ work }) => work.slice(0, MAX_LISTED_WORK).map(({ item }, rank) => ({ id: item.id, rank })))
      .sort((a, b) => a.rank - b.rank);
    const wanted = ranked.slice(0, MAX_LISTED_IN_ALL).map(({ id }) => id);
    const visible = await jira.fetchWorkItemsAsUser(wanted, ['summary']);
    return inParallelUpTo(MANY_AT_ONCE, all, (duties) => toView(viewer, duties, visible));
  }

  async function toView(viewer: AccountId, duties: LeaveDuties, visible: readonly WorkItem[]): Promise<LeaveView> {
    const { pool, leave, work, shifts } = duties;
    const subjects = work.slice(0, MAX_LISTED_WORK).map(subjectOf);
    const [colleagues, { swaps }] = await Promise.all([
      goingAway.findAvailableColleagues(duties),
      changes.load(pool.id),
    ]);
    const listed = subjects.filter((subject) => visible.some(({ id }) => id === subject.id));
    const openSwaps = swaps.filter((swap) => swap.by === viewer && statusAt(swap, clock.now()) === 'open');
    return {
      poolId: pool.id,
      poolName: pool.name,
      from: leave.from,
      work: listed.map(({ key, title, url }) => ({ key, title, url })),
      moreWork: work.length - listed.length,
      shifts,
      colleagues,
      asked: openSwaps.filter((swap) => overlap(swap, leave)).map(({ to }) => to),
    };
  }

  return {
    'absence/duties': call({
      access: 'user',
      run: async (_input, { accountId }): Promise<Answer<readonly LeaveView[]>> =>
        answered(await buildViews(accountId)),
    }),

    /** Offers the viewer's unstarted work to the pool, and returns a sentence describing the result. */
    'absence/hand-over': call({
      access: 'user',
      input: z.object({ poolId }),
      async run(input, { accountId, product = 'jira' }): Promise<Answer<string>> {
        const counts = await goingAway.handOver(accountId, input.poolId, { ...newCommand(), via: product });
        return counts.offered === 0 && counts.withoutAccess + counts.left > 0
          ? refused(handedOverText(counts))
          : answered(handedOverText(counts));
      },
    }),

    /** `from` identifies the absence. */
    'absence/ask-to-cover': call({
      access: 'user',
      input: z.object({ poolId, from: z.number(), person: z.pipe(z.string(), z.transform(toAccountId)) }),
      async run(input, { accountId }): Promise<Answer<null>> {
        const leave = { person: accountId, pool: input.poolId, during: input.from };
        const asked = await goingAway.askToCover(leave, input.person, newCommand());
        return asked.ok ? answered(null) : refused(REFUSALS[asked.error]);
      },
    }),
  };
}

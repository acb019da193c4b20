import type { Ports } from '../../base/ports';
import { retryAt } from '../../base/runtime/judge';
import { isTimeUp } from '../../base/runtime/time-left';
import type { AccountId } from '../../base/shared/brand';
import { DAY_MS, MINUTE_MS } from '../../base/shared/durations';
import { describeError, OutOfTimeError, TransientError, unlessRefused } from '../../base/shared/errors';
import { lazily, lazilyFor } from '../../base/shared/lazily';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Quota } from '../../clients/atlassian/quota';
import type { ApprovalFacts } from '../../features/approval-facts';
import type { NotificationStore } from '../../messaging/delivery/store';
import type { AccessDiagnosis } from '../../site/subjects/access/access';
import type { Subjects } from '../../site/subjects/subjects';
import { logFieldsOf, subjectOf } from '../core/assignment';
import { markHidden } from '../core/jira/observe';
import type { HolderChecks } from '../core/review';
import { type AssignmentTransition, set } from '../core/transition';
import type { AssignabilityCheck } from '../definition/assignable';
import type { Pools } from '../definition/pools';
import { findStandIns } from '../definition/stand-ins';
import type { Tables } from '../definition/tables';
import type { Teams } from '../definition/teams';
import type { AssignedItem, Assignment } from '../schema/assignment-schema';
import { createBundles } from '../slack/bundles/bundles';
import type { Assignments } from '../store/assignments';
import type { AssignmentQueries } from '../store/store';
import type { FreshFactsDeps } from './fresh-facts';
import { openRules } from './rules';

export type RouterDeps = FreshFactsDeps &
  Pick<Ports, 'store' | 'clock' | 'queue' | 'log' | 'ids' | 'correlation' | 'isLicensed'> & {
    jira: Pick<
      Jira,
      | 'fetchWorkItems'
      | 'countMatches'
      | 'searchWorkItems'
      | 'fetchWorkItemWithHistory'
      | 'fetchOwnAccount'
      | 'fetchProject'
      | 'assign'
      | 'setProperty'
      | 'mayBrowse'
      | 'fetchUserGroups'
    >;
    subjects: Pick<Subjects, 'diagnose'>;
    quota: Pick<Quota, 'loadLastPause' | 'loadRoom' | 'spend'>;
    access: AccessDiagnosis;
    notifications: Pick<NotificationStore, 'loadAll'>;
    approvalFacts: Pick<ApprovalFacts, 'on'>;
    assignments: Pick<Assignments, 'records'>;
    queries: AssignmentQueries;
    tables: Pick<Tables, 'loadSpace' | 'loadRules' | 'loadVersion'>;
    pools: Pick<Pools, 'loadAll' | 'list'>;
    assignable: AssignabilityCheck;
    teams: Teams;
  };

/** Short enough for urgent work to reach someone within five minutes of an outage's end. */
const URGENT_RETRY_MS = 4 * MINUTE_MS;
/** If only the run's time is up, no service has failed, so the pause stays short. */
const OUT_OF_TIME = { longestMs: MINUTE_MS };

/** The context that all steps of one router run share. It caches lookups, and all decisions are made as of `at`. */
export function openRun(deps: RouterDeps, holderChecks: HolderChecks = new Map()) {
  const { clock, log, teams, access } = deps;
  const at = clock.now();

  return {
    ...deps,
    at,
    holderChecks,
    bundles: createBundles(deps),
    /** No Jira call starts once the run is late, so that it finishes before its lease and its function do. */
    isLate: (): boolean => isTimeUp(clock),
    ...openRules(deps),
    isLicensed: lazily(deps.isLicensed),
    fetchOwnAccount: lazily(deps.jira.fetchOwnAccount),

    /** A team is a pool as it is right now in one space: who is available, and who stands in for an absent lead. */
    loadTeam: cacheWithFailures(async (poolId: string, spaceKey: string) => {
      const teamAt = await teams.load(poolId, spaceKey);
      const team = teamAt?.(at);
      return team?.isLeadOut ? { ...team, ...(await findStandIns(deps, team, at)) } : team;
    }),
    /** The site's contacts who stand in for a pool's lead if the lead's delegates can't. */
    findContacts: cacheWithFailures((id: string, lead: AccountId) =>
      findStandIns(deps, { id, lead }, at, { skipsDelegates: true }),
    ),
    /** Asked only after a refusal, in case the event was lost. Jira's answer updates `archivedSpaces`. */
    fetchIsSpaceArchived: lazilyFor(async (id: string) => {
      await unlessRefused(deps.jira.fetchProject(id));
      return deps.archivedSpaces.has({ kind: 'work-item', id });
    }),
    /** Asked only after a refusal, and once for each status of a space. Undefined if Jira doesn't say, or time is up. */
    findAssignObstacle: lazilyFor(
      async ({ id }: AssignedItem) => {
        if (isTimeUp(clock)) return undefined;
        const cases = [{ write: { type: 'assign' }, wasRefused: true }] as const;
        const [result] = await Promise.allSettled([deps.subjects.diagnose({ kind: 'work-item', id }, cases)]);
        return result.status === 'fulfilled' ? result.value[0]?.obstacle : undefined;
      },
      ({ space, status }) => `${space} ${status}`,
    ),
    fetchPresence: cacheWithFailures((id: AccountId) => teams.fetchPresence(id, at)),
    fetchAccess: lazilyFor(
      (assignment: Assignment, id: AccountId) => access.diagnose(subjectOf(assignment), id),
      ({ item }, id) => `${item.key} ${item.security} ${id}`,
    ),

    /** Postpones a work item that Baton can't see. The delay grows with the time `since` the first failure. */
    markHidden: (transition: AssignmentTransition, since = at): AssignmentTransition =>
      markHidden(transition, retryAt(since, at, { longestMs: 30 * DAY_MS })),

    /** Postpones only the work item that failed, so that it doesn't hold up the others. */
    postpone(transition: AssignmentTransition, error: unknown, since = at): AssignmentTransition {
      log.warn('routing-postponed', { ...logFieldsOf(transition.next), ...describeError(error) });
      const longestMs = error instanceof TransientError && mayBeUrgent(transition.next) ? URGENT_RETRY_MS : undefined;
      const until = retryAt(since, clock.now(), error instanceof OutOfTimeError ? OUT_OF_TIME : { error, longestMs });
      return set(transition, { postponed: { isHidden: transition.next.postponed?.isHidden, since, until } });
    },
  };
}

export type RouterRun = ReturnType<typeof openRun>;

/** On-call work, work whose offer is open or due, and edited work, which only a read can show to be urgent. */
function mayBeUrgent({ routing, search, unmatched, urgent, mayNeedYes }: Assignment): boolean {
  const isOnCallWork = routing?.isOnCall || (urgent !== undefined && urgent.state !== 'over');
  if (isOnCallWork || mayNeedYes || unmatched !== undefined) return true;
  return search?.phase.type === 'due' || search?.phase.type === 'offered';
}

/** Caches failures too, so that hundreds of work items don't each repeat a call that Jira has just refused. */
function cacheWithFailures<A extends readonly string[], T>(
  load: (...args: A) => Promise<T>,
): (...args: A) => Promise<T> {
  // `lazilyFor` forgets a rejected promise, but not one that is wrapped in an object.
  const started = lazilyFor(async (...args: A) => ({ result: load(...args) }));
  return async (...args) => (await started(...args)).result;
}

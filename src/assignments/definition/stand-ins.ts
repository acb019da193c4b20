import { type AccountId, type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import type { WorkspaceMaintenance } from '../../messaging/bridge/workspace-maintenance';
import { absencesIn, appliesToPool, runningDelegation } from '../../site/people/core/absence';
import { MAX_FOLLOWED } from '../../site/people/core/delegation';
import type { Delegations } from '../../site/people/delegations';
import type { Profiles } from '../../site/people/profiles';
import type { Team } from '../core/choose/team';

export type StandInDeps = {
  profiles: Pick<Profiles, 'fetchActiveStatus'>;
  delegations: Pick<Delegations, 'loadRules'>;
  workspaceMaintenance: Pick<WorkspaceMaintenance, 'contacts'>;
};

const isAccount = (id: PersonId): id is AccountId => !isExternal(id);

/**
 * Finds stand-ins for a lead who is away or deactivated: available delegates, or else available site contacts. If there
 * are none, the questions stay with the lead. Set `skipsDelegates` if the delegates can't open the work item.
 */
export async function findStandIns(
  { profiles, delegations, workspaceMaintenance }: StandInDeps,
  { id: pool, lead }: Pick<Team, 'id' | 'lead'>,
  at: Instant,
  { skipsDelegates = false } = {},
): Promise<Pick<Team, 'standIns' | 'standInsChangeAt' | 'hasDelegates'>> {
  const changes: Instant[] = [];

  /** Also records the times when the result will change. */
  async function lookUp(people: readonly AccountId[]) {
    const [active, found] = await Promise.all([profiles.fetchActiveStatus(people), delegations.loadRules(people)]);
    const rulesOf = (id: AccountId) => (found.get(id) ?? []).filter((rule) => appliesToPool(rule, pool));
    changes.push(...people.flatMap(rulesOf).flatMap(({ from, until }) => [from, until]));
    const isAway = (id: AccountId) => absencesIn(rulesOf(id)).some(({ from, until }) => from <= at && at < until);
    return { rulesOf, present: people.filter((id) => active.get(id) === true && !isAway(id)) };
  }

  /** Follows delegates until it reaches people who are present. `seen` ends a loop. */
  async function findPresent(people: readonly AccountId[], seen: readonly AccountId[]): Promise<readonly AccountId[]> {
    const { rulesOf, present } = await lookUp(people);
    const delegates = people.flatMap((id) => runningDelegation(rulesOf(id), at)?.to.filter(isAccount) ?? []);
    const next = [...new Set(delegates)].filter((id) => !seen.includes(id));
    return present.length > 0 || next.length === 0 || seen.length > MAX_FOLLOWED
      ? present
      : findPresent(next, [...seen, ...next]);
  }

  async function findSubstitutes(): Promise<{ people: readonly AccountId[]; hasDelegates?: true }> {
    const present = await findPresent([lead], [lead]);
    if (present.includes(lead)) return { people: [] };
    if (present.length > 0 && !skipsDelegates) return { people: present, hasDelegates: true };
    return { people: (await lookUp((await workspaceMaintenance.contacts()).accounts)).present };
  }

  const { people, hasDelegates } = await findSubstitutes();
  const next = Math.min(NEVER, ...changes.filter((each) => each > at));
  return {
    standIns: people.length === 0 ? undefined : people,
    hasDelegates,
    standInsChangeAt: next < NEVER ? next : undefined,
  };
}

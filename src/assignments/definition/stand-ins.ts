import { type AccountId, type Instant, isExternal, type PersonId } from '../../base/shared/brand';
import { NEVER } from '../../base/time/instant';
import type { WorkspaceMaintenance } from '../../messaging/bridge/workspace-maintenance';
import { absencesIn, appliesToPool, runningDelegation } from '../../site/people/core/absence';
import type { Delegations } from '../../site/people/delegations';
import type { Profiles } from '../../site/people/profiles';
import type { Team } from '../core/choose/team';

/** How many people are visited when following delegations from one to the next. */
const MAX_FOLLOWED = 100;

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
  // The starts and ends of every absence and delegation that was looked at. The result holds until the next of these.
  const changeTimes: Instant[] = [];

  /** A person is available if their account is active and they aren't away. Also adds to `changeTimes`. */
  async function fetchAvailability(people: readonly AccountId[]) {
    const [active, rulesByPerson] = await Promise.all([
      profiles.fetchActiveStatus(people),
      delegations.loadRules(people),
    ]);
    const rulesOf = (id: AccountId) => (rulesByPerson.get(id) ?? []).filter((rule) => appliesToPool(rule, pool));
    changeTimes.push(...people.flatMap(rulesOf).flatMap(({ from, until }) => [from, until]));
    const isAway = (id: AccountId) => absencesIn(rulesOf(id)).some(({ from, until }) => from <= at && at < until);
    return { rulesOf, available: people.filter((id) => active.get(id) === true && !isAway(id)) };
  }

  /**
   * Returns those of `people` who are available. If none is, tries their delegates, and so on. `visited` ends a loop.
   */
  async function findAvailable(
    people: readonly AccountId[],
    visited: readonly AccountId[],
  ): Promise<readonly AccountId[]> {
    const { rulesOf, available } = await fetchAvailability(people);
    const delegates = people.flatMap((id) => runningDelegation(rulesOf(id), at)?.to.filter(isAccount) ?? []);
    const unvisited = [...new Set(delegates)].filter((id) => !visited.includes(id));
    if (available.length > 0) return available;
    const isEndOfChain = unvisited.length === 0 || visited.length > MAX_FOLLOWED;
    return isEndOfChain ? [] : findAvailable(unvisited, [...visited, ...unvisited]);
  }

  async function findSubstitutes(): Promise<{ people: readonly AccountId[]; hasDelegates?: true }> {
    const available = await findAvailable([lead], [lead]);
    if (available.includes(lead)) return { people: [] };
    if (available.length > 0 && !skipsDelegates) return { people: available, hasDelegates: true };
    const contacts = await workspaceMaintenance.contacts();
    const { available: availableContacts } = await fetchAvailability(contacts.accounts);
    return { people: availableContacts };
  }

  const { people, hasDelegates } = await findSubstitutes();
  const nextChangeAt = Math.min(NEVER, ...changeTimes.filter((time) => time > at));
  return {
    standIns: people.length === 0 ? undefined : people,
    hasDelegates,
    standInsChangeAt: nextChangeAt < NEVER ? nextChangeAt : undefined,
  };
}

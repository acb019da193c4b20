import type { AccountId, Instant } from '../../base/shared/brand';
import { textKey } from '../../base/shared/names';
import { loadWorkingTime } from '../../base/time/calendar';
import { NEVER } from '../../base/time/instant';
import { type Absence, absenceAt, appliesToPool, endOfAbsence } from '../../site/people/core/absence';
import type { DelegationRule } from '../../site/people/core/delegation';
import type { Team } from '../core/choose/team';
import { availableAmong } from '../core/on-call/coverage';
import type { StoredPool } from '../definition/pools';
import type { RoutingRights } from '../definition/rights';
import { teamAt } from '../definition/teams';
import type { Pool, PoolDraft } from '../schema/pool-schema';
import { loadWorkers } from '../store/workers';
import { isLeadsEntry } from './absences';
import { channelNoteOf } from './channel-notes';
import type { MemberView, PoolSummary, PoolView } from './contract';
import type { SettingsCaller, SettingsDeps } from './deps';

export async function buildPoolSummary(
  routingRights: RoutingRights,
  { accountId }: SettingsCaller,
  pool: Pool,
): Promise<PoolSummary> {
  const { id, name, lead, space, members, people } = pool;
  const ids = new Set(members.map((each) => each.id));
  const skills = people.flatMap((each) => (ids.has(each.id) ? each.skills : []));
  const mayEdit = await routingRights.mayEditPool(accountId, pool);
  return {
    id,
    name,
    lead,
    space,
    size: members.length,
    skills: [...new Map(skills.map((skill) => [textKey(skill), skill])).values()].sort(),
    maySee: await routingRights.maySeePool(accountId, pool),
    mayEdit,
    channelNote: channelNoteOf(pool, { mayEdit }),
  };
}

/** Assumes that the caller may see the pool. Shows the members as the router sees them. */
export async function buildPoolView(
  deps: SettingsDeps,
  caller: SettingsCaller,
  { pool, revision }: StoredPool,
): Promise<PoolView> {
  const ids = pool.members.map(({ id }) => id);
  const [summary, rota, active, absences, time, workers, visibleAbsences, delegationRules] = await Promise.all([
    buildPoolSummary(deps.routingRights, caller, pool),
    deps.schedules.loadRota(pool.id),
    deps.profiles.fetchActiveStatus(ids),
    deps.delegations.loadAbsences(ids, pool.id),
    loadWorkingTime(),
    loadWorkers(deps.store, ids),
    deps.routingRights.listMembersWithVisibleAbsences(caller.accountId, pool),
    deps.delegations.loadRules(ids),
  ]);
  const now = deps.clock.now();
  const team = teamAt({ pool, rota, active, absences, time, assignable: new Set(ids) }, now);
  const crew = { members: new Set(ids.filter((id) => active.get(id))), absences };
  const [personOnCall] = availableAmong(rota?.at(now).people ?? [], crew, { from: now, until: now + 1 });
  // Jira is asked for admin rights only if there is an absence to end.
  const mayEndAnyAbsence =
    summary.mayEdit && team.members.some(({ isAway }) => isAway) && (await deps.routingRights.isAdmin());

  /**
   * The viewer learns why a member isn't available if they may see that member's absences. An editor of the pool also
   * sees an absence that its lead entered.
   */
  function availabilityOf(
    member: Team['members'][number],
  ): Pick<MemberView, 'status' | 'backAt' | 'timeZone' | 'mayEndAbsence'> {
    const { id } = member;
    const seesAllAbsences = visibleAbsences.has(id);
    const rules = delegationRules.get(id) ?? [];
    const leadsEntries = rules.filter((rule) => summary.mayEdit && isLeadsEntry(rule, pool));
    const absenceByLead = absenceAt(leadsEntries, now);
    const mayKnowWhy = seesAllAbsences || absenceByLead !== undefined;
    const status = statusOf(member, id === personOnCall, mayKnowWhy);
    if (status === 'off-shift') return { status, backAt: nextAtWork(team, id, absences.get(id)) };
    if (status !== 'away') return { status };

    const end = returnFromAbsence(
      seesAllAbsences ? rules.filter((rule) => appliesToPool(rule, pool.id)) : leadsEntries,
      now,
    );
    const mayEnd = mayEndAnyAbsence || absenceByLead !== undefined || id === caller.accountId;
    return { status, ...end, mayEndAbsence: mayEnd || undefined };
  }

  const members = team.members.map((member): MemberView => {
    const { id, capacity } = member;
    const { skills = [], sharePercent = 100 } = pool.people.find((each) => each.id === id) ?? {};
    const open = workers.get(id)?.open.length ?? 0;
    return { id, skills, sharePercent, open, capacity, isOnCall: id === personOnCall, ...availabilityOf(member) };
  });
  // Only editors get the draft: it contains each person's working hours, which would reveal who is away.
  return { ...summary, maySee: true, version: revision, draft: summary.mayEdit ? toDraft(pool) : undefined, members };
}

function returnFromAbsence(rules: readonly DelegationRule[], now: Instant): Pick<MemberView, 'backAt' | 'timeZone'> {
  const absence = absenceAt(rules, now);
  if (absence === undefined || absence.until === NEVER) return {};
  return { backAt: absence.until, timeZone: endOfAbsence(absence, rules).timeZone };
}

/** The start of the member's next working hours outside an absence. Undefined if that absence has no end. */
function nextAtWork(team: Team, id: AccountId, absences: readonly Absence[] = []): Instant | undefined {
  const start = team.after(id, 0);
  const absence = absences.find(({ from, until }) => from <= start && start < until);
  if (absence === undefined) return start;
  return absence.until === NEVER ? undefined : nextAtWork(team.later(absence.until), id, absences);
}

function statusOf(
  { isActive, isAway, isWorking }: Team['members'][number],
  isOnCall: boolean,
  mayKnowWhy: boolean,
): MemberView['status'] {
  if (!isActive) return 'inactive';
  if (!isAway && (isWorking || isOnCall)) return 'available';
  if (!mayKnowWhy) return 'not-available';
  return isAway ? 'away' : 'off-shift';
}

/** Leaves out the settings of people who have left their group. */
const toDraft = ({ id: _id, space: _space, isLeadSelfNamed: _isSelfNamed, members, ...draft }: Pool): PoolDraft => ({
  ...draft,
  people: draft.people.filter(({ id }) => members.some((each) => each.id === id)),
});

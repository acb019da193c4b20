import type { AccountId } from '../../base/shared/brand';
import { inParallelUpTo } from '../../base/shared/parallel';
import { asksSince, leadsOf } from '../core/assignment';
import { haveSameLeads } from '../core/choose/lead';
import type { Team } from '../core/choose/team';
import { NO_ROSTER, reconsider } from '../core/reconsider';
import { type AssignmentTransition, nextRoundOf } from '../core/transition';
import { noticeOf } from '../notify/planning/event-rules';
import type { Assignment } from '../schema/assignment-schema';
import { isForLead } from '../slack/bundles/bundles';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';

/**
 * While a pool's lead is away, stand-ins get the lead's questions and notices. These are normally the lead's delegates.
 * If none of them can open a work item, the site's contacts stand in for that work item instead.
 */

const MAX_CONCURRENT = 2;

/**
 * Decides a job again with the site's contacts, if its result relies on delegates who can't open the work item.
 * Otherwise, returns the same job. A check costs 3 points per person, so work that needs no lead isn't checked.
 */
export async function checkDelegates(run: RouterRun, job: StoredJob, result: AssignmentTransition): Promise<StoredJob> {
  const { stored, inputs } = job;
  if (inputs === undefined) return job;
  const { before, facts, roster } = inputs;
  try {
    for (const team of roster.teams.values()) {
      if (!team.hasDelegates || !reliesOnStandIns(job, result, team)) continue;
      const teamWithContacts = await fallBackToContacts(run, result.next, team);
      if (teamWithContacts === undefined) continue;
      const newRoster = { ...roster, teams: new Map(roster.teams).set(team.id, teamWithContacts) };
      return { stored, inputs: { before, facts, roster: newRoster }, ...reconsider(before, facts, newRoster) };
    }
    return job;
  } catch (error) {
    return { stored, transition: run.postpone(before, error, stored.state.postponed?.since), roster: NO_ROSTER };
  }
}

/**
 * Whether the result sends a message to one of the team's stand-ins, or an earlier choice of stand-ins needs a check.
 */
function reliesOnStandIns({ stored, inputs }: StoredJob, { next, events }: AssignmentTransition, team: Team): boolean {
  const newLeadAsks = asksSince(next.asks, nextRoundOf(stored)).filter(isForLead);
  const notices = events.flatMap((event) => noticeOf(next, event) ?? []);
  const recipients = [
    ...newLeadAsks.map(({ to }) => to),
    ...notices.flatMap((notice) => (notice.isForLead ? leadsOf(next.routing) : notice.to)),
  ];
  if (recipients.some((id) => team.standIns?.includes(id))) return true;

  const { routing, escalation, search } = stored.state;
  if (routing?.pool !== team.id || routing.standIns === undefined) return false;
  // An earlier check may have passed the work item to the contacts.
  if (!haveSameLeads(routing, team)) return true;
  // Access can end without an event, so an open question is checked whenever the work item is read.
  const wasJustRead = inputs?.facts.item !== undefined;
  const hasQuestionForLead = escalation !== undefined || search?.phase.type === 'suggested';
  return wasJustRead && hasQuestionForLead;
}

/** Returns undefined if a delegate can open the work item, or if no contact can. */
async function fallBackToContacts(run: RouterRun, assignment: Assignment, team: Team): Promise<Team | undefined> {
  async function filterByAccess(people: readonly AccountId[] = []): Promise<readonly AccountId[]> {
    const notDenied = await inParallelUpTo(MAX_CONCURRENT, people, async (id) =>
      (await run.fetchAccess(assignment, id)) === 'no' ? [] : [id],
    );
    return notDenied.flat();
  }

  if ((await filterByAccess(team.standIns)).length > 0) return undefined;
  const contacts = await run.findContacts(team.id, team.lead);
  const standIns = await filterByAccess(contacts.standIns);
  return standIns.length === 0 ? undefined : { ...team, ...contacts, standIns, hasDelegates: false };
}

import type { AccountId } from '../../base/shared/brand';
import { inParallel } from '../../base/shared/parallel';
import { asksSince, leadsOf } from '../core/assignment';
import { haveSameLeads } from '../core/choose/lead';
import type { Team } from '../core/choose/team';
import { NO_ROSTER, reconsider } from '../core/reconsider';
import type { AssignmentTransition } from '../core/transition';
import { noticeOf } from '../notify/planning/event-rules';
import type { Assignment } from '../schema/assignment-schema';
import { isForLead } from '../slack/bundles/bundles';
import type { StoredJob } from './jobs';
import type { RouterRun } from './run';

const MAX_CONCURRENT = 2;

/**
 * Decides a job again with the site's contacts, if its result relies on delegates who can't open the work item.
 * Otherwise, returns the same job. A check costs 3 points per person, so work that needs no lead isn't checked.
 */
export async function checkDelegates(run: RouterRun, job: StoredJob, result: AssignmentTransition): Promise<StoredJob> {
  const { stored, given } = job;
  if (given === undefined) return job;
  const { before, facts, roster } = given;
  try {
    for (const team of roster.teams.values()) {
      if (!team.hasDelegates || !reliesOnLeads(job, result, team)) continue;
      const replaced = await fallBackToContacts(run, result.next, team);
      if (replaced === undefined) continue;
      const next = { ...roster, teams: new Map(roster.teams).set(team.id, replaced) };
      return { stored, given: { before, facts, roster: next }, ...reconsider(before, facts, next) };
    }
    return job;
  } catch (error) {
    return { stored, transition: run.postpone(before, error, stored.state.postponed?.since), roster: NO_ROSTER };
  }
}

function reliesOnLeads({ stored, given }: StoredJob, { next, events }: AssignmentTransition, team: Team): boolean {
  const asked = asksSince(next.asks, stored.sequence + 1).filter(isForLead);
  const notices = events.flatMap((event) => noticeOf(next, event) ?? []);
  const readers = [
    ...asked.map(({ to }) => to),
    ...notices.flatMap((each) => (each.isForLead ? leadsOf(next.routing) : each.to)),
  ];
  if (readers.some((id) => team.standIns?.includes(id))) return true;

  const { routing, escalation, search } = stored.state;
  if (routing?.pool !== team.id || routing.standIns === undefined) return false;
  // An earlier check may have passed the work item to the contacts.
  if (!haveSameLeads(routing, team)) return true;
  // Access can end without an event, so an open question is checked whenever the work item is read.
  return given?.facts.item !== undefined && (escalation !== undefined || search?.phase.type === 'suggested');
}

/** Returns undefined if a delegate can open the work item, or if no contact can. */
async function fallBackToContacts(run: RouterRun, assignment: Assignment, team: Team): Promise<Team | undefined> {
  const withAccess = async (people: readonly AccountId[] = []): Promise<readonly AccountId[]> =>
    (
      await inParallel(MAX_CONCURRENT, people, async (id) =>
        (await run.fetchAccess(assignment, id)) === 'no' ? [] : [id],
      )
    ).flat();

  if ((await withAccess(team.standIns)).length > 0) return undefined;
  const contacts = await run.findContacts(team.id, team.lead);
  const standIns = await withAccess(contacts.standIns);
  return standIns.length === 0 ? undefined : { ...team, ...contacts, standIns, hasDelegates: false };
}

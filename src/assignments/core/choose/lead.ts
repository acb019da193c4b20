import type { Routing } from '../../schema/assignment-schema';
import { leadsOf } from '../assignment';
import type { Roster } from '../review';
import { type AssignmentTransition, emit, escalate, set, setSearch } from '../transition';

/** Questions for the lead go to someone who is available. */

type Leads = Pick<Routing, 'lead' | 'standIns' | 'standInsChangeAt'>;

export const leadsIn = ({ lead, standIns, standInsChangeAt }: Leads): Leads => ({ lead, standIns, standInsChangeAt });

export const haveSameLeads = (one: Leads | undefined, other: Leads): boolean =>
  leadsOf(one).join() === leadsOf(other).join();

/** Copies the pool's name, lead and stand-ins. Unanswered questions go to the people who decide now. */
export function syncLeads(t: AssignmentTransition, { teams }: Roster): AssignmentTransition {
  const { routing, search, escalation } = t.next;
  if (routing === undefined) return t;
  const team = teams.get(routing.pool);
  if (team === undefined) return set(t, { routing: { ...routing, standInsChangeAt: undefined } });
  const followed = set(t, { routing: { ...routing, ...leadsIn(team), poolName: team.name } });
  if (haveSameLeads(routing, team)) return followed;
  if (search?.phase.type === 'suggested') {
    const ended = setSearch(followed, { phase: { type: 'due' } });
    return emit(ended, { type: 'assignment.withdrawn', because: 'lead-changed' });
  }
  return escalation === undefined ? followed : escalate(followed, escalation);
}

import type { Routing } from '../../schema/assignment-schema';
import { leadsOf } from '../assignment';
import type { Roster } from '../review';
import { type AssignmentTransition, emit, escalate, set, setSearch } from '../transition';

/** Keeps an assignment's copy of its pool's lead current. While the lead is away, stand-ins get their questions. */

type Leads = Pick<Routing, 'lead' | 'standIns' | 'standInsChangeAt'>;

export const leadsIn = ({ lead, standIns, standInsChangeAt }: Leads): Leads => ({ lead, standIns, standInsChangeAt });

export const haveSameLeads = (former: Leads | undefined, current: Leads): boolean =>
  leadsOf(former).join() === leadsOf(current).join();

/** Copies the pool's name, lead and stand-ins. Unanswered questions go to the people who decide now. */
export function syncLeads(transition: AssignmentTransition, { teams }: Roster): AssignmentTransition {
  const { routing, search, escalation } = transition.next;
  if (routing === undefined) return transition;
  const team = teams.get(routing.pool);
  if (team === undefined) return set(transition, { routing: { ...routing, standInsChangeAt: undefined } });
  const updated = set(transition, { routing: { ...routing, ...leadsIn(team), poolName: team.name } });
  if (haveSameLeads(routing, team)) return updated;
  if (search?.phase.type === 'suggested') {
    const ended = setSearch(updated, { phase: { type: 'due' } });
    return emit(ended, { type: 'assignment.withdrawn', because: 'lead-changed' });
  }
  return escalation === undefined ? updated : escalate(updated, escalation);
}

import { PEOPLE } from '../cast';
import type { Day } from '../day-log';
import { allSeriesOf, mayHold } from '../invariants/series';
import type { Facts, Plan } from '../plan';
import type { Random } from '../random';
import { createTimeline, type Edit } from '../world-log';
import { liveTickets, type Ticket } from './log';
import { NEEDS_APPROVAL, PRIORITIES } from './plan';
import { createTicket } from './tickets';

/** Plans the approval that a rule waits for. Its subject is filled in when the ticket has been created. */
export const planApproval = (random: Random): Plan => ({
  name: 'Gum',
  steps: [
    {
      name: 'first',
      together: false,
      asks: { type: 'user', people: random.some(PEOPLE, 2) },
      quorum: { type: 'any' },
      allow: { requestChanges: false, abstain: false },
      comment: 'never',
      exclude: [],
    },
  ],
  place: { kind: 'work-item', id: '', key: '', title: '', space: 'SHOP' },
  requester: random.pick(PEOPLE),
  requestId: 'request-gum',
  terms: {
    undoMinutes: random.pick([0, 0, 5]),
    onChange: 'mark',
    ignoreMinorEdits: false,
    watchesAmount: false,
    validity: random.chance(0.3) ? { days: 2, renewDaysBefore: 0 } : undefined,
    effects: false,
    officeHours: false,
  },
});

/** Creates the ticket that needs the approval. From then on, the day treats that approval like any other. */
export async function createTicketToApprove(day: Day, planned: Plan, definitionId: string): Promise<void> {
  const { stage, routing, world, definitionIds } = day;
  const { space } = planned.place;
  const priority = stage.random.pick(PRIORITIES);
  await createTicket(day, { space, priority, by: planned.requester, labels: [NEEDS_APPROVAL] });
  const [ticket, shown] = [routing.tickets.at(-1), liveTickets(day).at(-1)];
  if (ticket === undefined || shown === undefined) throw new Error('the ticket was not created');
  const { id, key, summary: title } = shown;
  ticket.approval = { ...planned, place: { ...planned.place, id, key, title } };
  stage.plans.push(ticket.approval);
  definitionIds.set(planned.name, definitionId);
  world.text.set(id, createTimeline<Edit | undefined>(undefined));
  world.facts.set(id, createTimeline<Facts>({ space, priority, isClosed: false }));
}

/** For each state that the web API showed in this period, returns whether the ticket lacked its approval. */
export function lacksApprovalDuring(day: Day, { approval }: Ticket, from: number, to: number): readonly boolean[] {
  if (approval === undefined) return [false];
  const own = [...day.polls.values()].filter(([first]) => first?.definition.name === approval.name);
  const changes = own.flat().flatMap(({ at }) => (from < at && at < to ? [at] : []));
  // Routing learns of an edit from Baton's own record, which the web API shows.
  const holdsAt = (at: number) => allSeriesOf(day, approval, { at, trustsRecord: true }).some(mayHold);
  return [from, ...changes, to].map((at) => !holdsAt(at));
}

import type { Action } from '../actions/action';
import { handleOf, PEOPLE } from '../cast';
import type { Day } from '../day-log';
import { happens } from '../happening';
import { ask } from '../panel';
import { noteReaders } from '../world-log';
import { type Edit, type LiveTicket, liveTickets } from './log';

const LOST_EVENTS = 0.08;

/** Makes a change in Jira and returns the fields to log. Unlike other events, the event for this change may be lost. */
export async function inJira(day: Day, words: string, act: () => unknown): Promise<Pick<Edit, 'at' | 'isLost'>> {
  const { stage } = day;
  const isLost = !day.isScenario && stage.random.chance(LOST_EVENTS);
  if (isLost) stage.sandbox.faults.add([{ at: 'event:*', kind: 'lost' }]);
  await happens(day, isLost ? `${words} ! the event is lost` : words, act);
  noteReaders(
    day.world,
    stage,
    day.routing.tickets.map(({ id }) => id),
  );
  return { at: stage.now(), isLost };
}

export type Scene = Pick<Day['stage'], 'random'> & {
  readonly day: Day;
  readonly jira: Day['stage']['sandbox']['jira'];
  readonly ticket: LiveTicket;
  /** The account of a person who may see the ticket. */
  readonly by: string;
};
export type Change = Pick<Edit, 'choice'> & { readonly detail?: string; act(): unknown };

export const peopleOn = ({ readers }: LiveTicket): readonly string[] =>
  readers.filter((account) => PEOPLE.includes(handleOf(account)));

/** The approvals' promises don't learn of these edits, so a ticket with an approval is spared them. */
const UNKNOWN_TO_APPROVALS: readonly Edit['type'][] = ['close', 'move', 'rename', 'delete'];

const ticketsFor = (type: Edit['type'], day: Day): readonly LiveTicket[] =>
  liveTickets(day).filter(({ approval }) => approval === undefined || !UNKNOWN_TO_APPROVALS.includes(type));

/** Creates an action in which a person changes a matching ticket in Jira. */
export const editing = (
  type: Edit['type'],
  weight: number,
  fits: (ticket: LiveTicket, day: Day) => boolean,
  plan: (scene: Scene) => Change,
  editorsOf: (ticket: LiveTicket, day: Day) => readonly string[] = peopleOn,
): Action => ({
  weight,
  isPossible: (day) => ticketsFor(type, day).some((ticket) => fits(ticket, day)),
  async run(day) {
    const { random, sandbox } = day.stage;
    const ticket = random.pick(ticketsFor(type, day).filter((each) => fits(each, day)));
    const by = random.pick(editorsOf(ticket, day));
    const { detail = '', choice, act } = plan({ day, random, jira: sandbox.jira, ticket, by });
    const words = `${handleOf(by)} in Jira: ${type} ${ticket.titles[0]} ${detail}`.trim();
    const done = await inJira(day, choice ? `${words} to ${choice.to ?? 'no one'}` : words, act);
    ticket.edits.push({ type, by: handleOf(by), choice, wasAssigned: ticket.assignee !== undefined, ...done });
  },
});

export const isOpen = ({ statusCategory }: LiveTicket): boolean => statusCategory !== 'done';

/** A person acts on the ticket's panel. */
export async function actOn(
  { stage, routing }: Day,
  { id, key, titles }: LiveTicket,
  handle: string,
  action: object,
): Promise<void> {
  const question = {
    words: `${JSON.stringify(action)} on ${titles[0]}`,
    handle,
    where: { kind: 'work-item', id, key },
    functionKey: 'assignments/act',
    payload: { action, requestId: `request-${routing.asked.length}` },
  } as const;
  routing.asked.push(await ask(stage, question));
}

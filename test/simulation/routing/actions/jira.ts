import type { Action } from '../../actions/action';
import { deliver } from '../../actions/world';
import { ADMIN, APP, accountOf, handleOf, PEOPLE } from '../../cast';
import { catchUp } from '../../catch-up';
import type { Day } from '../../day-log';
import { present } from '../../happening';
import { workMessagesIn } from '../../slack-message';
import { type Change, editing, isOpen, peopleOn, type Scene } from '../editing';
import { type LiveTicket, PROPERTY, type Ticket } from '../log';
import { PRIORITIES, SPACES, STATUS } from '../plan';
import { assignmentOf } from '../records';
import { createTicket, nextTitle } from '../tickets';

const MAX_TICKETS = 4;

type Target = readonly [space: string, priority: string];

const anyTarget = ({ stage: { random } }: Day): Target => [random.pick(SPACES), random.pick(PRIORITIES)];

/** Returns the spaces and priorities for which a rule sends many work items to the same person. */
const narrowTargets = ({ routing: { spaces, pools } }: Day): readonly Target[] =>
  spaces.flatMap(({ key, rules }) =>
    rules.flatMap(({ pool, mode, strategy, prefer, when }): Target[] => {
      const hasRoom = pools.some(({ name, capacity }) => name === pool && capacity > 3);
      const isNarrow = mode === 'suggest' || (mode === 'automatic' && (strategy === 'on-call' || prefer.length > 0));
      return hasRoom && isNarrow ? [[key, when.priority ?? 'Medium']] : [];
    }),
  );

async function createTickets(day: Day, count: number, [space, priority]: Target): Promise<void> {
  const { random } = day.stage;
  const by = random.pick(present(day));
  for (let n = 0; n < count; n += 1)
    await createTicket(day, { space, priority, by, to: random.chance(0.1) ? random.pick(present(day)) : undefined });
}

/** Leaves out the tickets that the day begins with. */
const createdToday = ({ routing }: Day): readonly Ticket[] =>
  routing.tickets.filter(({ isOld, approval }) => !isOld && approval === undefined);

const isNewest = ({ id }: LiveTicket, { routing }: Day): boolean => id === routing.tickets.at(-1)?.id;

/** An automation changes the new work item: at once, or while Baton is routing it. */
async function automate(day: Day): Promise<void> {
  const { stage } = day;
  const seconds = stage.random.pick([0, 1, 5, 30]);
  if (seconds > 1) await catchUp(day);
  if (seconds > 0) await stage.jump(seconds * 1_000);
  await (seconds === 0
    ? editing('start', 1, isNewest, toStarted)
    : editing('prioritize', 1, isNewest, toOtherPriority)
  ).run(day);
}

export const create: Action = {
  weight: 24,
  isPossible: (day) => createdToday(day).length < MAX_TICKETS,
  async run(day) {
    await createTickets(day, 1, anyTarget(day));
    if (day.stage.random.chance(0.4)) await automate(day);
    if (day.stage.random.chance(0.8)) await catchUp(day);
  },
};

/** Creates a work item, however many there are. The evening runs it, so it has no weight. */
export const createLate: Action = { ...create, weight: 0, isPossible: () => true };

/** Creates enough work items for them to be bundled in one message. */
export const createSeveral: Action = {
  weight: 28,
  isPossible: (day) => createdToday(day).length === 0,
  async run(day) {
    const { stage, routing } = day;
    const targets = narrowTargets(day);
    await createTickets(day, stage.random.int(6, 9), targets.length > 0 ? stage.random.pick(targets) : anyTarget(day));
    // Forge handles such events concurrently, before the router's first run.
    for (const _ of routing.tickets) await deliver.run(day);
    while (stage.scheduler.waiting() > 0) await stage.release();
    await stage.jump(2_000);
    if (stage.random.chance(0.5)) await catchUp(day);
  },
};

const isClosed = (ticket: LiveTicket): boolean => !isOpen(ticket);
const isAssigned = (ticket: LiveTicket): boolean => isOpen(ticket) && ticket.assignee !== undefined;
const isToDo = ({ statusCategory }: LiveTicket): boolean => statusCategory === 'new';
const isLimited = ({ id }: LiveTicket, { world, stage }: Day): boolean =>
  world.limited.get(id)?.at(stage.now()) === true;
const othersOn = (ticket: LiveTicket): readonly string[] => peopleOn(ticket).filter((each) => each !== ticket.assignee);
const hasOthers = (ticket: LiveTicket): boolean => isOpen(ticket) && othersOn(ticket).length > 0;

function toAnother({ random, jira, ticket, by }: Scene): Change {
  const to = random.pick(othersOn(ticket));
  return { choice: { to: handleOf(to) }, act: () => jira.assign(ticket.id, to, by) };
}

function mayBeTakenBack(ticket: LiveTicket, { stage }: Day): boolean {
  const isUntouched = isToDo(ticket) && ticket.edits.every(({ choice }) => choice === undefined);
  return isUntouched && hasOthers(ticket) && assignmentOf(stage.sandbox, ticket)?.routing?.takesBack === true;
}

export const assignByHand = editing('assign', 6, hasOthers, toAnother);
export const assignAgainstRule = editing('assign', 10, mayBeTakenBack, toAnother);

export const emptyAssignee = editing('assign', 3, isAssigned, ({ jira, ticket, by }) => ({
  choice: { to: undefined },
  act: () => jira.assign(ticket.id, undefined, by),
}));

function toOtherPriority({ random, jira, ticket, by }: Scene): Change {
  const name = random.pick(PRIORITIES.filter((each) => each !== ticket.priority));
  return { detail: `as ${name}`, act: () => jira.edit(ticket.id, { fields: { priority: { name } } }, by) };
}

const isAccepted = (ticket: LiveTicket, { stage }: Day): boolean =>
  isToDo(ticket) && assignmentOf(stage.sandbox, ticket)?.holder?.pool !== undefined;

const isOffered = (ticket: LiveTicket, { stage }: Day): boolean =>
  isOpen(ticket) && assignmentOf(stage.sandbox, ticket)?.search?.phase.type === 'offered';

export const prioritize = editing('prioritize', 4, isOpen, toOtherPriority);
export const prioritizeOffered = editing('prioritize', 6, isOffered, toOtherPriority);
export const prioritizeAccepted = editing('prioritize', 9, isAccepted, toOtherPriority);

const toStarted = ({ jira, ticket, by }: Scene): Change => ({ act: () => jira.start(ticket.id, by) });

export const start = editing('start', 6, isToDo, toStarted);
export const startAccepted = editing('start', 4, isAccepted, toStarted);

/** The people whose Slack shows an Accept button for the ticket. The message may be outdated. */
function peopleAskedFor(ticket: LiveTicket, { stage }: Day): readonly string[] {
  const asked = workMessagesIn(stage.sandbox)
    .filter(({ token, buttons }) => token?.startsWith(`asg-${ticket.id}`) && buttons.includes('accept'))
    .map(({ handle }) => handle);
  return peopleOn(ticket).filter((account) => asked.includes(handleOf(account)));
}

/** The workflow's transition from "To do" to "In review". */
const START = '11';

/** A person who is asked starts the work without selecting Accept. Some workflows assign it to them as they do. */
export const startOffered = editing(
  'start',
  8,
  (ticket, day) => isToDo(ticket) && peopleAskedFor(ticket, day).length > 0,
  (scene) => {
    const { random, jira, ticket, by } = scene;
    if (ticket.assignee === by || random.chance(0.7)) return toStarted(scene);
    const move = { transition: START, fields: { assignee: { accountId: by } } };
    return { choice: { to: handleOf(by) }, act: () => jira.transition(ticket.id, move, by) };
  },
  peopleAskedFor,
);

/** Where "In review" means waiting for a customer, this is the customer's reply. */
export const sendBack = editing(
  'send-back',
  4,
  ({ status }) => status === STATUS.inReview,
  ({ jira, ticket, by }) => ({ act: () => jira.reopen(ticket.id, by) }),
);

export const flag = editing('flag', 3, isOpen, ({ jira, ticket, by }) => ({
  act: () => jira.flag(ticket.id, !ticket.flagged, by),
}));

export const close = editing('close', 7, isOpen, ({ jira, ticket, by }) => ({ act: () => jira.close(ticket.id, by) }));

export const reopen = editing('reopen', 8, isClosed, ({ jira, ticket, by }) => ({
  act: () => jira.reopen(ticket.id, by),
}));

export const move = editing('move', 4, hasOthers, ({ day, random, jira, ticket, by }) => {
  const space = SPACES.find((key) => !ticket.key.startsWith(key)) ?? '';
  const to = random.chance(0.25) ? random.pick(othersOn(ticket)) : undefined;
  ticket.space.set(day.stage.now(), space);
  return {
    detail: `into ${space}`,
    choice: to === undefined ? undefined : { to: handleOf(to) },
    act: () => jira.move(ticket.id, space, by, to),
  };
});

/** Renames a restricted work item. People who lost access must not learn the new title. */
export const rename = editing('rename', 4, isLimited, ({ day, jira, ticket, by }) => {
  const summary = nextTitle(day);
  ticket.titles.push(summary);
  return { detail: `as ${summary}`, act: () => jira.edit(ticket.id, { fields: { summary } }, by) };
});

export const restrict = editing('restrict', 5, isOpen, ({ day, random, jira, ticket }) => {
  const users = [ADMIN, ...random.some(PEOPLE, random.int(1, 4)).map(accountOf), ...(random.chance(0.8) ? [APP] : [])];
  day.world.limited.get(ticket.id)?.set(day.stage.now(), true);
  return { detail: `to ${users.map(handleOf).join(', ')}`, act: () => jira.restrict(ticket.id, { users }, ADMIN) };
});

export const openToAll = editing('restrict', 2, isLimited, ({ day, jira, ticket }) => {
  day.world.limited.get(ticket.id)?.set(day.stage.now(), false);
  return { detail: 'no longer', act: () => jira.restrict(ticket.id, undefined, ADMIN) };
});

const hasProperty = (ticket: LiveTicket): boolean => isOpen(ticket) && PROPERTY in ticket.properties;

/** Anyone who can edit a work item can change or delete its properties, and Forge sends no event for it. */
export const tamper = editing('tamper', 6, hasProperty, ({ random, jira, ticket, by }) => {
  const request = new Request(`https://lighthouse.atlassian.net/rest/api/3/issue/${ticket.id}/properties/${PROPERTY}`, {
    headers: { 'content-type': 'application/json' },
    ...random.pick([{ method: 'DELETE' }, { method: 'PUT', body: '{"state":"closed"}' }]),
  });
  return {
    detail: request.method,
    act: async () => (await jira.fetch(request, { type: 'user', accountId: by })).status,
  };
});

export const remove = editing('delete', 1, isOpen, ({ jira, ticket, by }) => ({
  act: () => jira.delete(ticket.id, by),
}));

import type { Action } from '../../actions/action';
import { handleOf, isAdmin } from '../../cast';
import type { Day } from '../../day-log';
import { present, setActive } from '../../happening';
import { editing, isOpen } from '../editing';
import { type LiveTicket, liveTickets } from '../log';
import { hoursOf } from '../people';
import { waitsAt } from '../rules';
import { onCallAt } from '../schedules';

const isHeld = (ticket: LiveTicket): boolean => isOpen(ticket) && ticket.assignee !== undefined;

export const raiseHeld = editing(
  'prioritize',
  5,
  (ticket) => isHeld(ticket) && ticket.priority !== 'High',
  ({ jira, ticket, by }) => ({
    detail: 'as High',
    act: () => jira.edit(ticket.id, { fields: { priority: { name: 'High' } } }, by),
  }),
);

export const customerReplies = editing(
  'send-back',
  8,
  (ticket, day) => isHeld(ticket) && waitsAt(day, ticket, day.stage.now()),
  ({ jira, ticket, by }) => ({ detail: 'with a reply', act: () => jira.reopen(ticket.id, by) }),
);

/** The minutes until each assignee goes home, if that is within three hours. */
function shiftEndsIn(day: Day): readonly number[] {
  const minute = (day.stage.now() / 60_000) % (24 * 60);
  return liveTickets(day)
    .filter(isHeld)
    .flatMap(({ assignee = '' }) => day.routing.pools.flatMap((pool) => hoursOf(pool, handleOf(assignee)) ?? []))
    .map(({ to }) => to - minute)
    .filter((minutes) => minutes > 0 && minutes < 180);
}

export const endShift: Action = {
  weight: 4,
  isPossible: (day) => day.stage.scheduler.underWay().length === 0 && shiftEndsIn(day).length > 0,
  async run(day) {
    const [minutes = 0] = shiftEndsIn(day);
    day.routing.endedShifts.push(day.stage.now());
    await day.stage.jump(Math.ceil(minutes * 60_000) + 1);
  },
};

const peopleOnCall = (day: Day): readonly string[] =>
  day.routing.pools
    .flatMap((pool) => onCallAt(pool, [], day.stage.now()))
    .filter((handle) => present(day).includes(handle) && !isAdmin(handle));

export const deactivateOnCall: Action = {
  weight: 1.5,
  isPossible: (day) => present(day).length > 6 && peopleOnCall(day).length > 0,
  async run(day) {
    const [handle] = day.stage.random.some(peopleOnCall(day), 1);
    if (handle === undefined) return;
    day.routing.deactivatedOnCall.push(handle);
    await setActive(day, handle, false);
  },
};

import { accountOf, PEOPLE } from '../cast';
import type { Day } from '../day-log';
import { actOnPanel, openSeats } from '../deciding';
import type { Action } from './action';

const DAY_MS = 86_400_000;

/** Usually a Jira admin. No one else may repair a definition's approval. */
const repairerOf = ({ stage: { random, now }, world }: Day, requester: string): string =>
  random.pick(random.chance(0.8) ? world.admins.at(now()) : [requester, random.pick(PEOPLE)]);

export const removeApprover: Action = {
  weight: 2,
  isPossible: (day) => openSeats(day).length > 0,
  async run(day) {
    const { known, seat } = day.stage.random.pick(openSeats(day));
    const action = { type: 'remove-approver', step: seat.step, who: accountOf(seat.handle), reason: 'Not needed' };
    await actOnPanel(day, known, repairerOf(day, known.poll.requester), action);
  },
};

const withDeadline = (day: Day) => openSeats(day).filter(({ known, seat }) => known.poll.steps[seat.step]?.dueAt);

/** The end of today can be earlier than the deadline. */
export const extendDueDate: Action = {
  weight: 5,
  isPossible: (day) => withDeadline(day).length > 0,
  async run(day) {
    const { random, now } = day.stage;
    const { known } = random.pick(withDeadline(day));
    const dueOn = new Date(now() + random.int(0, 2) * DAY_MS).toISOString().slice(0, 10);
    const action = { type: 'move-due-date', dueOn, timeZone: 'UTC' };
    await actOnPanel(day, known, repairerOf(day, known.poll.requester), action);
  },
};

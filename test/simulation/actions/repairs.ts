import { accountOf, PEOPLE } from '../cast';
import type { Day } from '../day-log';
import { actOnPanel, openSeats } from '../deciding';
import { dueDateIn } from '../requests';
import type { Action } from './action';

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
    const action = { type: 'move-due-date', ...dueDateIn(random.int(0, 2), known.plan, now()) };
    await actOnPanel(day, known, repairerOf(day, known.poll.requester), action);
  },
};

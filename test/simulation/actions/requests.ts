import { accountOf, PEOPLE } from '../cast';
import { type Day, latestPolls } from '../day-log';
import { actOnPanel, awaitedIn } from '../deciding';
import { dueDateIn } from '../requests';
import type { Action } from './action';

const openDirect = (day: Day) =>
  latestPolls(day).filter(({ plan, poll }) => plan.direct !== undefined && awaitedIn(poll).length > 0);

/** The requester of a direct request, or now and then someone else, changes who is asked, or until when. */
export const changeDirectRequest: Action = {
  weight: 8,
  isPossible: (day) => openDirect(day).length > 0,
  async run(day) {
    const { random, now } = day.stage;
    const each = random.pick(openDirect(day));
    const listed = accountOf(random.pick(each.poll.steps[0]?.approvers ?? []).id);
    const other = accountOf(random.pick(PEOPLE));
    const due = dueDateIn(random.int(1, 3), each.plan, now());
    const action = random.pick([
      { type: 'add-approver', step: 0, who: other, reason: 'Knows it well' },
      { type: 'reassign', step: 0, from: listed, to: other, reason: 'Knows it well' },
      { type: 'remove-approver', step: 0, who: listed },
      ...(each.plan.direct?.dueInDays === undefined ? [] : [{ type: 'move-due-date', ...due }]),
    ]);
    await actOnPanel(day, each, random.chance(0.85) ? each.poll.requester : random.pick(PEOPLE), action);
  },
};

import { catchUp } from '../catch-up';
import { type Day, latestPolls } from '../day-log';
import { decideInDialog } from '../dialog';
import { messagesIn } from '../slack-message';
import type { Action } from './action';

const readable = ({ stage }: Day) => messagesIn(stage.sandbox).filter(({ buttons }) => buttons.includes('read'));

export const readAndDecide: Action = {
  weight: 3,
  isPossible: (day) => latestPolls(day).some(({ poll }) => poll.state === 'pending'),
  async run(day) {
    if (readable(day).length === 0) await catchUp(day);
    if (readable(day).length === 0) return;
    await decideInDialog(day, day.stage.random.pick(readable(day)));
  },
};

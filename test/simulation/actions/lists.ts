import { makeClick, send } from '../clicking';
import type { Day } from '../day-log';
import { decideInDialog } from '../dialog';
import { listsIn } from '../seen-lists';
import type { Action } from './action';

const linesWith = (button: string, { stage }: Day) =>
  listsIn(stage).flatMap(({ lines }) => lines.filter(({ buttons }) => buttons.includes(button)));

export const reviewLine: Action = {
  weight: 15,
  isPossible: (day) => linesWith('read', day).length > 0,
  run: (day) => decideInDialog(day, day.stage.random.pick(linesWith('read', day))),
};

export const undoLine: Action = {
  weight: 10,
  isPossible: (day) => linesWith('withdraw', day).length > 0,
  async run(day) {
    const { stage } = day;
    day.clicks.push(await send(stage, makeClick(stage, stage.random.pick(linesWith('withdraw', day)), 'withdraw')));
  },
};

import { zoneOf } from '../cast';
import type { Day } from '../day-log';
import { present } from '../happening';
import { MECHANISMS, type Mechanism } from '../mechanism-log';
import { call } from '../panel';
import { askSettings, isSaved } from '../settings';
import type { Action } from './action';

export const chooseForSite: Action = {
  weight: 1,
  isFree: true,
  isPossible: () => true,
  async run(day) {
    const { stage, mechanisms } = day;
    const usual = stage.random.pick<Mechanism>([...MECHANISMS, 'both', 'both']);
    const allowed = MECHANISMS.filter((each) => each === usual || stage.random.chance(0.8));
    const words = `the site uses ${usual}, and allows ${allowed.join(', ')}`;
    if (await isSaved(day, words, () => askSettings(stage, 'mechanism/save', { usual, allowed })))
      mechanisms.set(stage.now(), { ...mechanisms.at(stage.now()), usual, allowed });
  },
};

/** A pool without hours takes its days from its lead's settings, and the figures' promise knows only fixed days. */
const choosersOn = (day: Day): readonly string[] =>
  present(day).filter((handle) => !day.routing.pools.some(({ lead, hours }) => lead === handle && !hours));

export const chooseOwn: Action = {
  weight: 5,
  isFree: true,
  isPossible: () => true,
  async run(day) {
    const { stage, mechanisms } = day;
    const [handle, mechanism] = [stage.random.pick(choosersOn(day)), stage.random.pick(MECHANISMS)];
    const words = `${handle} chooses ${mechanism}`;
    const question = {
      words,
      handle,
      functionKey: 'own-mechanism/save',
      payload: { mechanism, timeZone: zoneOf(handle) },
    };
    if (!(await isSaved(day, words, () => call(stage, question)))) return;
    const before = mechanisms.at(stage.now());
    const own = { ...before.own, [handle]: mechanism === before.usual ? undefined : mechanism };
    mechanisms.set(stage.now(), { ...before, own });
  },
};

import { ADMIN, APP, accountOf, GROUPS, handleOf, isAdmin, nameOfPlace, PEOPLE, PLACES, type Place } from '../cast';
import { catchUp } from '../catch-up';
import { makeClick, send } from '../clicking';
import { type Day, knownApprovals } from '../day-log';
import { happens, here, limit, setActive, setMembers } from '../happening';
import { clickable, messagesIn, type SeenMessage } from '../slack-message';
import type { Action } from './action';

const MINUTE = 60_000;
const isIdle = ({ stage }: Day) => stage.scheduler.underWay().length === 0;

/** An administrator restricts a page, or gives a work item a security level. */
async function restrictTo(day: Day, place: Place, people: readonly string[]): Promise<void> {
  const { random } = day.stage;
  const groups = random.chance(0.3) ? [random.pick(GROUPS)] : [];
  const names = [...people.map(handleOf), ...groups.map(({ name }) => name)].join(', ');
  await happens(day, `only ${names} may see ${nameOfPlace(place)}`, () =>
    limit(day, place, { users: people, groups: groups.map(({ id }) => id) }),
  );
}

const openToAll = (day: Day, place: Place): Promise<void> =>
  happens(day, `all may see ${nameOfPlace(place)} again`, () => limit(day, place, undefined));

const somePeople = ({ stage: { random } }: Day) => [ADMIN, ...random.some(PEOPLE, random.int(1, 5)).map(accountOf)];

export const restrict: Action = {
  weight: 1.5,
  isPossible: (day) => here(day, PLACES).length > 0,
  async run(day) {
    const { random } = day.stage;
    const app = random.chance(0.8) ? [APP] : [];
    await restrictTo(day, random.pick(here(day, PLACES)), [...somePeople(day), ...app]);
  },
};

const awaitedHere = (day: Day) =>
  here(
    day,
    knownApprovals(day).map(({ plan }) => plan.place),
  );

/**
 * Restricts the subject of an approval long enough for the app to notice. Half of the time, access is then restored.
 */
export const restrictOverNight: Action = {
  weight: 3.5,
  isPossible: (day) => isIdle(day) && awaitedHere(day).length > 0,
  async run(day) {
    const place = day.stage.random.pick(awaitedHere(day));
    await restrictTo(day, place, somePeople(day));
    await day.stage.jump(day.stage.random.int(370, 600) * MINUTE);
    if (day.stage.random.chance(0.5)) return;
    await catchUp(day);
    await openToAll(day, place);
  },
};

const limitedHere = (day: Day) => here(day, PLACES).filter(({ id }) => day.world.limited.get(id)?.at(day.stage.now()));

export const openAgain: Action = {
  weight: 3,
  isPossible: (day) => limitedHere(day).length > 0,
  run: (day) => openToAll(day, day.stage.random.pick(limitedHere(day))),
};

const CHECK = 'check-access';
const hiddenIn = ({ stage }: Day) => messagesIn(stage.sandbox).filter(({ buttons }) => buttons.includes(CHECK));

/** Asks the app to check again whether the reader may see the subject. */
export const checkAccess: Action = {
  weight: 2,
  isPossible: (day) => hiddenIn(day).length > 0,
  async run(day) {
    const { stage } = day;
    await send(stage, makeClick(stage, stage.random.pick(hiddenIn(day)), CHECK));
  },
};

const othersMessages = ({ stage }: Day) =>
  clickable(messagesIn(stage.sandbox)).filter(({ handle }) => !isAdmin(handle));

/** An approver leaves the company or the approving group, and later tries to decide from an old message. */
export const decideTooLate: Action = {
  weight: 2.5,
  isPossible: (day) => isIdle(day) && othersMessages(day).length > 0,
  async run(day) {
    const { stage } = day;
    const seen = stage.random.pick(othersMessages(day));
    const minutes = loseRight(day, seen);
    await stage.jump(minutes * MINUTE);
    const action = seen.choices[0]?.id ?? 'approve';
    const shown = messagesIn(stage.sandbox).find(({ channel, ts }) => channel === seen.channel && ts === seen.ts);
    // Baton may have removed the buttons in the meantime.
    if (shown?.choices.some(({ id }) => id === action))
      day.clicks.push(await send(stage, makeClick(stage, seen, action)));
  },
};

/** Revokes the approver's right to decide, and returns how many minutes the app has to notice. */
function loseRight(day: Day, { plan, step, handle }: SeenMessage): number {
  const { stage, world } = day;
  const asks = stage.plans
    .find(({ name }) => name === plan)
    ?.steps.find(({ name }) => step === '' || name === step)?.asks;
  if (asks?.type !== 'group') {
    setActive(day, handle, false);
    return 11;
  }
  const members = world.members[asks.group]?.at(stage.now()) ?? [];
  setMembers(
    day,
    asks.group,
    members.filter((each) => each !== handle),
  );
  return 61;
}

/**
 * An approver loses access to the subject, then tries to decide from an old message. Sometimes the app loses access
 * too.
 */
export const decideWithoutAccess: Action = {
  weight: 4,
  isPossible: (day) => othersMessages(day).length > 0,
  async run(day) {
    const { stage } = day;
    const seen = stage.random.pick(othersMessages(day));
    const places = stage.plans.filter(({ name }) => name === seen.plan).map(({ place }) => place);
    const others = PEOPLE.filter((handle) => handle !== seen.handle).map(accountOf);
    const app = stage.random.chance(0.7) ? [APP] : [];
    for (const place of here(day, places)) await restrictTo(day, place, [ADMIN, ...others, ...app]);
    day.clicks.push(await send(stage, makeClick(stage, seen, seen.choices[0]?.id ?? 'approve')));
  },
};

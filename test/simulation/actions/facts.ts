import { LANGUAGES } from '../../../sandbox/jira/languages';
import { accountOf, FUTURE_ADMIN, ITEMS, isAdmin, PEOPLE, PLACES, PROJECTS } from '../cast';
import type { Day } from '../day-log';
import { decideOnPanel, openSeats } from '../deciding';
import { editFields, here, likelyOf, moveElsewhere, present, setActive, setMembers, toggleClosed } from '../happening';
import { noteReaders } from '../world-log';
import type { Action } from './action';

/**
 * Routing would take over a work item that is moved or reopened, so days with routing use their own actions for that.
 */
const isWithoutRouting = ({ routing }: Day) => routing.pools.length === 0;

export const editConditions: Action = {
  weight: 4,
  isPossible: (day) => here(day, ITEMS).length > 0,
  run: (day) => editFields(day, likelyOf(day, ITEMS)),
};

export const move: Action = {
  weight: 2,
  isPossible: isWithoutRouting,
  run: (day) => moveElsewhere(day, likelyOf(day, PLACES)),
};

export const closeOrReopen: Action = {
  weight: 1.2,
  isPossible: isWithoutRouting,
  run: (day) => toggleClosed(day, likelyOf(day, PLACES)),
};

/** Hides a project from some people. Jira sends no event for this. */
export const hideProject: Action = {
  weight: 0.7,
  isPossible: isWithoutRouting,
  async run({ stage, world }) {
    const { key } = stage.random.pick(PROJECTS);
    const people = stage.random.some(
      PEOPLE.filter((handle) => !isAdmin(handle)),
      stage.random.int(0, 2),
    );
    stage.sandbox.jira.hideProject(key, people.map(accountOf));
    noteReaders(world, stage);
    stage.story.tell(`${key} is hidden from ${people.join(', ') || 'no one'}`);
  },
};

/** Changes who is an admin. Ada always stays one, because she owns the definitions, the token and the webhook. */
export const changeAdmin: Action = {
  weight: 1,
  isFree: true,
  isPossible: isWithoutRouting,
  async run({ stage, world }) {
    const handle = stage.random.pick(['hugo', 'hugo', FUTURE_ADMIN]);
    const admins = world.admins.at(stage.now());
    const isPromoted = !admins.includes(handle);
    stage.sandbox.jira.setAdmin(accountOf(handle), isPromoted);
    world.admins.set(stage.now(), isPromoted ? [...admins, handle] : admins.filter((each) => each !== handle));
    noteReaders(world, stage);
    stage.story.tell(`${handle} is ${isPromoted ? 'now' : 'no longer'} an admin of Jira`);
  },
};

export const changeLanguage: Action = {
  weight: 3,
  isFree: true,
  isPossible: () => true,
  async run({ stage, world }) {
    const who = stage.random.pick([
      'site',
      ...stage.plans.map(({ requester }) => requester),
      stage.random.pick(PEOPLE),
    ]);
    const language = stage.random.pick(LANGUAGES);
    stage.sandbox.jira.setLanguage(who === 'site' ? who : accountOf(who), language);
    world.translated.add(who);
    stage.story.tell(`the language of ${who} is ${language}`);
  },
};

/** The account stops working at once. Atlassian reports it as closed during the month after the simulated day. */
export const closeAccount: Action = {
  weight: 0.4,
  isPossible: (day) => day.world.closing.size === 0 && present(day).length > 6,
  async run(day) {
    const handle = day.stage.random.pick(present(day).filter((each) => !isAdmin(each)));
    day.world.closing.add(handle);
    day.stage.story.tell(`${handle} closes their account`);
    setActive(day, handle, false);
  },
};

const seatsOfGroups = (day: Day) =>
  openSeats(day).flatMap(({ known, seat }) => {
    const asks = known.plan.steps[seat.step]?.asks;
    return asks?.type === 'group' && present(day).includes(seat.handle) ? [{ known, seat, group: asks.group }] : [];
  });

/** An approver leaves the step's group while their panel is open, and approves some minutes later. */
export const approveAfterLeaving: Action = {
  weight: 3,
  isPossible: (day) => seatsOfGroups(day).length > 0,
  async run(day) {
    const { stage, world } = day;
    const { known, seat, group } = stage.random.pick(seatsOfGroups(day));
    async function meanwhile(): Promise<void> {
      const members = world.members[group]?.at(stage.now()) ?? [];
      setMembers(
        day,
        group,
        members.filter((each) => each !== seat.handle),
      );
      await stage.jump(stage.random.int(6, 30) * 60_000);
    }
    await decideOnPanel(day, known, { ...seat, kind: 'approve', meanwhile });
  },
};

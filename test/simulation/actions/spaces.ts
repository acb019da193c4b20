import { ADMIN, OUTSIDERS, PEOPLE, PROJECTS, personOf, SPACE_ADMINS, SPACES } from '../cast';
import { catchUp } from '../catch-up';
import { type Day, latestPolls } from '../day-log';
import { actOnPanel, awaitedIn, decideOnPanel, type Known, refreshed } from '../deciding';
import { tryGate } from '../gate';
import { happens, here, moveElsewhere } from '../happening';
import type { Action } from './action';

/** What a space's admins do, and what a move or a new key does to the seats that came from a space. */

/** The day's log goes on calling a space by its first key. */
export const renameSpace: Action = {
  weight: 4,
  isFree: true,
  isPossible: ({ world }) => world.renamed.length < 3,
  async run(day) {
    const { stage, world } = day;
    const { jira, confluence } = stage.sandbox;
    const { kind, space } = stage.random.pick(stage.plans).place;
    const { id } = [...PROJECTS, ...SPACES].find(({ key }) => key === space) ?? { id: space };
    const key = `NEW${world.renamed.length}`;
    world.renamed.push({ kind, space });
    await happens(day, `the key of ${space} becomes ${key}`, () =>
      kind === 'page' ? confluence.renameSpace(id, key) : jira.renameProject(id, key, ADMIN),
    );
  },
};

const known = (day: Day): readonly Known[] => latestPolls(day).filter(({ plan }) => here(day, [plan.place]).length > 0);
const awaiting = (day: Day) => known(day).filter(({ poll }) => awaitedIn(poll).length > 0);

/** An admin of a space, mostly the subject's, gives a seat to someone, who then approves. */
export const giveSeat: Action = {
  weight: 14,
  isPossible: (day) => awaiting(day).length > 0,
  async run(day) {
    const { random, now } = day.stage;
    const each = random.pick(awaiting(day));
    const { plan, poll } = each;
    if (random.chance(0.25)) await moveElsewhere(day, plan.place);
    const own = SPACE_ADMINS[day.world.facts.get(plan.place.id)?.at(now()).space ?? ''];
    const admin = own !== undefined && random.chance(0.85) ? own : random.pick(Object.values(SPACE_ADMINS));
    const to = random.pick([admin, poll.requester, random.pick(OUTSIDERS), ...random.some(PEOPLE, 3)]);
    const { handle, step } = random.pick(awaitedIn(poll));
    const action = random.chance(0.7)
      ? { type: 'reassign', from: personOf(handle), to: personOf(to) }
      : { type: 'add-approver', who: personOf(to) };
    await actOnPanel(day, each, admin, { ...action, step, reason: 'Knows the space' });
    for (const seat of awaitedIn(refreshed(day, each).poll).filter((one) => one.handle === to))
      await decideOnPanel(day, each, { ...seat, kind: 'approve' });
    await tryGate(day, plan);
  },
};

const decided = (day: Day) =>
  known(day).filter(({ poll }) => poll.steps.some(({ approvers }) => approvers.some(({ decision }) => decision)));

/** Moves a subject on which people have decided, and tries the workflow rule before or after Baton hears of it. */
export const moveDecided: Action = {
  weight: 8,
  isPossible: (day) => decided(day).length > 0,
  async run(day) {
    const { plan } = day.stage.random.pick(decided(day));
    await moveElsewhere(day, plan.place);
    if (day.stage.random.chance(0.5)) await catchUp(day);
    await tryGate(day, plan);
  },
};

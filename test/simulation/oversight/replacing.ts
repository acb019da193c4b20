import { z } from 'zod';
import type { Action } from '../actions/action';
import { ADMIN, accountOf, handleOf, isAdmin } from '../cast';
import { catchUp } from '../catch-up';
import type { Day } from '../day-log';
import { present, setActive } from '../happening';
import { waitingIn } from '../polling';
import { waitingPolls } from './lists';
import { covers, type PlaceRef, placeRef, type Replacement } from './log';
import { callAs, readAnswer } from './pages';
import { storedPoolsIn } from './records';

/** An admin previews Replace everywhere, and starts it. */

const MAX_REPLACEMENTS = 3;
const MAX_PREVIEWS = 4;

/** The admins who own the definitions stay, and each person is replaced at most once. */
const replaceableAmong = (day: Day, people: readonly string[]): readonly string[] =>
  people.filter(
    (handle) =>
      day.world.active.has(handle) &&
      handle !== handleOf(ADMIN) &&
      !day.stage.plans.some(({ owner }) => owner === handle) &&
      !day.oversight.replacements.some(({ from }) => from === handle),
  );

/** A pool's plan can't say that a person lost their own hours or skills, which happens if they leave and join again. */
function successorsFor(day: Day, from: string): readonly string[] {
  const pools = day.routing.pools.filter(({ members }) => members.at(day.stage.now()).includes(from));
  const hasOwnSettings = (handle: string) =>
    pools.some(({ shifts, skilled }) => shifts[handle] !== undefined || skilled.includes(handle));
  return present(day).filter((handle) => handle !== from && !hasOwnSettings(handle));
}

const found = z.object({ places: z.array(placeRef) });
const checks = z.array(z.object({ obstacle: z.string().optional() }));

type Choice = Pick<Replacement, 'to' | 'places'>;

/**
 * Mostly, the admin looks for someone who can take the approvals, and confirms the places without an obstacle. Otherwise,
 * they confirm all places, as if the preview were out of date.
 */
async function preview(day: Day, { by, from }: Pick<Replacement, 'by' | 'from'>): Promise<Choice | undefined> {
  const { stage, routing } = day;
  const ask = (name: string, input: object) =>
    stage.scheduler.aside(() =>
      callAs(stage, { by, via: 'settings' }, `replacement/${name}`, { person: accountOf(from), ...input }),
    );
  const listed = await ask('find', {});
  // The promises for routing know one lead for each pool.
  const isLed = ({ id }: PlaceRef) => routing.pools.some((pool) => pool.id === id && pool.lead === from);
  const all = listed.ok ? readAnswer(found, listed).places.filter((place) => !isLed(place)) : [];
  const isCareful = stage.random.chance(0.65);
  let choice: Choice | undefined;
  for (const to of stage.random.some(successorsFor(day, from), MAX_PREVIEWS)) {
    if (!isCareful) return { to, places: all };
    const checked = await ask('check', { to: accountOf(to), places: all });
    if (!checked.ok) break;
    const obstacles = readAnswer(checks, checked);
    choice = { to, places: all.filter((_, index) => obstacles[index]?.obstacle === undefined) };
    if (choice.places.some(({ kind }) => kind === 'approval')) break;
  }
  return choice;
}

async function send({ stage }: Day, { by, from, to, reason, places, sends }: Replacement): Promise<void> {
  const payload = { person: accountOf(from), to: accountOf(to), reason, places, requestId: `replace-${from}` };
  const kinds = places.map(({ kind }) => kind).join(', ');
  const sent = await stage.attempt({}, `${by}: replace ${from} with ${to} in ${kinds}`, {
    call: () => callAs(stage, { by, via: 'settings' }, 'replacement/start', payload),
    words: (told) => (told.ok ? 'started' : told.error.replace(/this reference: .*/, 'this reference')),
  });
  sends.push(sent);
}

async function replace(day: Day, from: string): Promise<void> {
  const { stage, world, oversight } = day;
  const { random } = stage;
  const by = random.pick(present(day).filter((handle) => world.admins.at(stage.now()).includes(handle)));
  if (!isAdmin(from) && by !== from && random.chance(0.3)) setActive(day, from, false);
  const choice = await preview(day, { by, from });
  if (choice === undefined || choice.places.length === 0) return;

  const reason = `Handover ${100 + oversight.replacements.length}`;
  const replacement: Replacement = { by, from, ...choice, reason, requestedAt: stage.now(), sends: [] };
  oversight.replacements.push(replacement);
  // From now on, the plan no longer says whose turn it is.
  for (const { id, members } of day.routing.pools)
    if (covers(replacement, [id])) members.set(stage.now(), members.at(stage.now()));
  await send(day, replacement);
  if (random.chance(0.3)) await send(day, replacement);
  if (random.chance(0.5)) await catchUp(day);
}

function replacing(weight: number, peopleIn: (day: Day) => readonly string[]): Action {
  const candidates = (day: Day) => replaceableAmong(day, peopleIn(day));
  return {
    weight,
    isPossible: (day) => day.oversight.replacements.length < MAX_REPLACEMENTS && candidates(day).length > 0,
    run: (day) => replace(day, day.stage.random.pick(candidates(day))),
  };
}

/** Also picks people who have decided, or whose step isn't reached yet. */
export const replaceApprover = replacing(10, (day) =>
  waitingPolls(day).flatMap((poll) => [
    ...waitingIn(poll),
    ...waitingIn(poll),
    ...poll.steps.flatMap(({ approvers }) => approvers.map(({ id }) => id)),
  ]),
);

export const replaceMember = replacing(20, ({ routing: { pools, tickets }, stage }) =>
  tickets.length === 0 ? [] : pools.flatMap(({ lead, members }) => members.at(stage.now()).filter((id) => id !== lead)),
);

const poolWrite = /"entityName":"pool"/;

/** A replacement changes a pool at a time of its own choosing, so the day's log follows the store. */
export function followPools({ stage, routing, oversight }: Day): void {
  stage.afterWrite(async (request) => {
    if (oversight.replacements.length === 0 || !poolWrite.test(JSON.stringify(request))) return;
    for (const { id, people } of storedPoolsIn(stage.sandbox)) {
      const pool = routing.pools.find((each) => each.id === id);
      if (pool === undefined || !oversight.replacements.some((each) => covers(each, [id]))) continue;
      const skilled = people.flatMap(({ id: handle, skills }) => (skills.length > 0 ? [handle] : []));
      pool.skilled = [...new Set([...pool.skilled, ...skilled])];
      pool.members.set(
        stage.now(),
        people.map(({ id: handle }) => handle),
      );
    }
  });
}

import { z } from 'zod';
import { confirming } from '../../../support/confirming';
import type { Action } from '../../actions/action';
import { ADMIN, handleOf, PEOPLE } from '../../cast';
import { catchUp } from '../../catch-up';
import type { Day } from '../../day-log';
import { present } from '../../happening';
import { askSettings, type CallResult, isSaved } from '../../settings';
import { enterAbsence } from '../absence';
import { actOn } from '../editing';
import { liveTickets, type Position, type Switched } from '../log';
import { workRecordsIn } from '../records';
import { savedPool, toPoolForm } from '../settings';
import { OLD_WORK_SPACE } from '../tickets';

/** Picks a person, preferring those who were given or offered work. */
function oneOf({ stage }: Day, people: readonly string[]): string {
  const busy = workRecordsIn(stage.sandbox)
    .assignments.map(({ search, holder }) => search?.phase.to ?? (holder?.pool && holder.id) ?? '')
    .filter((handle) => people.includes(handle));
  return stage.random.pick(busy.length > 0 && stage.random.chance(0.8) ? busy : people);
}

function goingAway(weight: number, whoOf: (day: Day) => string): Action {
  return {
    weight,
    isPossible: () => true,
    async run(day) {
      const { random } = day.stage;
      const handle = whoOf(day);
      const [later, minutes] = [random.pick([0, 0, 0, 5, 100]), random.pick([20, 180, 3_000, 10_000])];
      const delegate = random.chance(0.4) ? random.pick(PEOPLE.filter((each) => each !== handle)) : undefined;
      await enterAbsence(day, { handle, later, minutes, delegate });
    },
  };
}

export const goAway = goingAway(3, (day) => oneOf(day, present(day)));

export const leadGoesAway = goingAway(2, (day) => {
  const leads = present(day).filter((handle) => day.routing.pools.some(({ lead }) => lead === handle));
  return day.stage.random.pick(leads.length > 0 ? leads : present(day));
});

export const leaveOrJoin: Action = {
  weight: 3,
  isPossible: () => true,
  async run(day) {
    const { stage, routing } = day;
    const { id, members, ...pool } = stage.random.pick(routing.pools);
    const before = members.at(stage.now());
    const handle = stage.random.chance(0.75) ? oneOf(day, before) : stage.random.pick(PEOPLE);
    const people = before.includes(handle) ? before.filter((each) => each !== handle) : [...before, handle];
    async function save(): Promise<CallResult> {
      const found = await askSettings(stage, 'pools/get', { id });
      if (!found.ok && found.error.startsWith('Baton is paused')) return found;
      const { version } = savedPool.parse(found.ok && found.value);
      return confirming((shown) =>
        askSettings(stage, 'pools/save', { id, version, pool: toPoolForm({ ...pool, people }), ...shown }),
      );
    }
    if (!(await isSaved(day, `${pool.name} are ${people.join(', ')}`, save))) return;
    members.set(stage.now(), people);
    routing.moves.push({ poolId: id, handle, at: stage.now() });
  },
};

type Switch = Switched & { readonly name: string; save(to: Position): Promise<CallResult> };

const ofSpaces = ({ routing, stage }: Day): readonly Switch[] =>
  routing.spaces.map(({ key, position }) => ({
    name: key,
    position,
    save: (to) => askSettings(stage, 'routing/switch', { space: key, isOn: to !== 'off', isShadow: to === 'shadow' }),
  }));

const ofPools = ({ routing, stage }: Day): readonly Switch[] =>
  routing.pools.map(({ id, name, position }) => ({
    name,
    position,
    save: (to) => askSettings(stage, 'pools/switch', { id, position: to }),
  }));

function switching(switchesIn: (day: Day) => readonly Switch[], to: Position, weight: number): Action {
  const others = (day: Day): readonly Switch[] =>
    switchesIn(day).filter(({ position }) => position.at(day.stage.now()) !== to);
  return {
    weight,
    isFree: true,
    isPossible: (day) => day.routing.tickets.length > 0 && others(day).length > 0,
    async run(day) {
      const { random, now } = day.stage;
      const { name, position, save } = random.pick(others(day));
      if (await isSaved(day, `the switch of ${name} is ${to}`, () => save(to))) position.set(now(), to);
      if (to === 'on' || random.chance(0.3)) return;
      // The admin tests the effect of the switch.
      for (const ticket of random.some(liveTickets(day), 2))
        await actOn(day, ticket, handleOf(ADMIN), { type: 'route-again' });
      await catchUp(day);
    },
  };
}

export const spaceOff = switching(ofSpaces, 'off', 1.5);
export const spaceInShadow = switching(ofSpaces, 'shadow', 1.5);
export const spaceOn = switching(ofSpaces, 'on', 12);
export const poolOff = switching(ofPools, 'off', 0.8);
export const poolInShadow = switching(ofPools, 'shadow', 1.5);
export const poolOn = switching(ofPools, 'on', 12);

const preview = z.object({ items: z.array(z.object({ id: z.string() })) });

/** An admin previews the unassigned work that Baton doesn't route, and has the tickets among it routed. */
export const routeOldWork: Action = {
  weight: 10,
  isPossible: ({ routing }) =>
    routing.spaces.some(({ key }) => key === OLD_WORK_SPACE) &&
    routing.tickets.some(({ isOld }) => isOld) &&
    !routing.tickets.some(({ isAskedFor }) => isAskedFor),
  async run(day) {
    const { stage, routing } = day;
    const scope = { space: OLD_WORK_SPACE };
    await isSaved(day, 'the administrator routes the existing work', async () => {
      const shown = await askSettings(stage, 'unrouted/preview', scope);
      if (!shown.ok) return shown;
      const tickets = routing.tickets.filter(({ id }) => preview.parse(shown.value).items.some((one) => one.id === id));
      if (tickets.length === 0) return { ok: false, error: 'there is none' };
      const started = await askSettings(stage, 'unrouted/start', { ...scope, ids: tickets.map(({ id }) => id) });
      for (const ticket of tickets) ticket.isAskedFor = started.ok;
      return started;
    });
  },
};

export const reconcile: Action = {
  weight: 2.5,
  isPossible: ({ routing }) => routing.tickets.length > 0,
  run: ({ stage }) =>
    stage.begin('the administrator starts a reconciliation', async () =>
      (await askSettings(stage, 'reconciliation/start')).ok ? 'started' : 'failed',
    ),
};

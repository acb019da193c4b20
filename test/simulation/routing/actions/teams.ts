import type { Action } from '../../actions/action';
import { PEOPLE } from '../../cast';
import type { Day } from '../../day-log';
import { present } from '../../happening';
import { call } from '../../panel';
import { accepted, askSettings, isSaved, type Told } from '../../settings';
import { workRecordsIn } from '../records';
import { savedPool, toPoolForm } from '../settings';

/** Mostly a person who was given or offered work. */
function oneOf({ stage }: Day, people: readonly string[]): string {
  const busy = workRecordsIn(stage.sandbox)
    .assignments.map(({ search, holder }) => search?.phase.to ?? (holder?.pool && holder.id) ?? '')
    .filter((handle) => people.includes(handle));
  return stage.random.pick(busy.length > 0 && stage.random.chance(0.8) ? busy : people);
}

export const goAway: Action = {
  weight: 3,
  isPossible: () => true,
  async run(day) {
    const { stage, routing } = day;
    const [handle, minutes] = [oneOf(day, present(day)), stage.random.pick([20, 180, 3_000])];
    const span = { from: stage.now(), until: stage.now() + minutes * 60_000 };
    const words = `${handle} is away for ${minutes} minutes`;
    const question = {
      words,
      handle,
      functionKey: 'delegations/save',
      payload: { ...span, definitions: 'all', to: [] },
    };
    if (await isSaved(day, words, () => call(stage, question))) routing.absences.push({ handle, ...span });
  },
};

export const leaveOrJoin: Action = {
  weight: 3,
  isPossible: () => true,
  async run(day) {
    const { stage, routing } = day;
    const { id, members, ...pool } = stage.random.pick(routing.pools);
    const before = members.at(stage.now());
    const handle = stage.random.chance(0.75) ? oneOf(day, before) : stage.random.pick(PEOPLE);
    const people = before.includes(handle) ? before.filter((each) => each !== handle) : [...before, handle];
    async function save(): Promise<Told> {
      const { version } = savedPool.parse(await accepted(stage, 'pools/get', { id }));
      return askSettings(stage, 'pools/save', { id, version, pool: toPoolForm({ ...pool, people }) });
    }
    if (await isSaved(day, `${pool.name} are ${people.join(', ')}`, save)) members.set(stage.now(), people);
  },
};

function switching(isOn: boolean, weight: number): Action {
  const spacesOf = ({ routing, stage }: Day): Day['routing']['spaces'] =>
    routing.spaces.filter((each) => each.isOn.at(stage.now()) !== isOn);
  return {
    weight,
    isPossible: (day) => day.routing.tickets.length > 0 && spacesOf(day).length > 0,
    async run(day) {
      const { stage } = day;
      const space = stage.random.pick(spacesOf(day));
      const save = (): Promise<Told> => askSettings(stage, 'routing/switch', { space: space.key, isOn });
      if (await isSaved(day, `routing is ${isOn ? 'on' : 'off'} in ${space.key}`, save))
        space.isOn.set(stage.now(), isOn);
    },
  };
}

export const switchOff = switching(false, 0.8);
export const switchOn = switching(true, 5);

export const reconcile: Action = {
  weight: 2,
  isPossible: ({ routing }) => routing.tickets.length > 0,
  run: ({ stage }) =>
    stage.begin('the administrator starts a reconciliation', async () =>
      (await askSettings(stage, 'reconciliation/start')).ok ? 'started' : 'failed',
    ),
};

import { editItem, labelItem, labelPage } from '../by-hand';
import { accountOf, FIELD, GROUPS, ITEMS, isAdmin, nameOfPlace, PEOPLE, PLACES } from '../cast';
import type { Day } from '../day-log';
import { editText, happens, here, likelyOf, present, readersOf, setActive, setMembers } from '../happening';
import { labelKey } from '../world-log';
import type { Action } from './action';

export const edit: Action = {
  weight: 5.5,
  isPossible: (day) => here(day, PLACES).length > 0,
  run: (day) => editText(day, day.stage.random.pick(here(day, PLACES))),
};

export const assign: Action = {
  weight: 1.5,
  isPossible: (day) => here(day, ITEMS).length > 0,
  async run(day) {
    const { stage, world } = day;
    const place = stage.random.pick(here(day, ITEMS));
    const { id, key } = place;
    const to = stage.random.pick(readersOf(day, place));
    await happens(day, `${key} is assigned to ${to}`, () =>
      editItem(stage, key, 'ada', { assignee: { accountId: accountOf(to) } }),
    );
    world.assignee.get(id)?.set(stage.now(), to);
  },
};

export const changeField: Action = {
  weight: 1.5,
  isPossible: (day) => here(day, ITEMS).length > 0,
  async run(day) {
    const { stage, world } = day;
    const { id, key } = likelyOf(day, ITEMS);
    const people = stage.random.some(present(day), stage.random.int(0, 3));
    const value = people.map((handle) => ({ accountId: accountOf(handle) }));
    await happens(day, `${FIELD.name} of ${key} are ${people.join(', ') || 'no one'}`, () =>
      editItem(stage, key, 'ada', { [FIELD.id]: value }),
    );
    world.field.get(id)?.set(stage.now(), people);
  },
};

/** Never a change: where a plan watches files, each upload is a new picture, and none is deleted. */
export const attachOrDetach: Action = {
  weight: 1.5,
  isPossible: (day) => here(day, ITEMS).length > 0,
  async run(day) {
    const { sandbox, plans, random } = day.stage;
    const { id, key } = likelyOf(day, ITEMS);
    const files = sandbox.jira.workItem(id)?.attachments ?? [];
    const isWatched = plans.some(({ place, direct, terms }) => place.id === id && (direct || terms.watchesAmount));
    const action = !isWatched && files.length > 0 && random.chance(0.5) ? 'detach' : 'attach';
    const name = action === 'detach' ? random.pick(files).name : `scan-${files.length}.${isWatched ? 'png' : 'pdf'}`;
    await happens(day, `ada ${action}es ${name} on ${key}`, () => sandbox.jira[action](id, name, accountOf('ada')));
  },
};

export const label: Action = {
  weight: 2.5,
  isPossible: (day) => day.stage.plans.some((plan) => plan.label !== undefined) && here(day, PLACES).length > 0,
  async run(day) {
    const { stage } = day;
    const plan = stage.random.pick(stage.plans.filter((each) => each.label !== undefined));
    const { place, label: name = '' } = plan;
    const by = stage.random.pick(readersOf(day, place));
    const key = labelKey(place, name);
    await happens(day, `${by} puts ${name} on ${nameOfPlace(place)}`, async () => {
      const status = await (place.kind === 'page' ? labelPage : labelItem)(stage, place.id, by, name);
      if (status < 300 && !day.world.labelled.has(key)) day.world.labelled.set(key, stage.now());
      return status;
    });
  },
};

export const regroup: Action = {
  weight: 1.3,
  isPossible: () => true,
  async run(day) {
    const { random } = day.stage;
    setMembers(day, random.int(0, GROUPS.length - 1), random.some(PEOPLE, random.int(0, 4)));
  },
};

export const deactivate: Action = {
  weight: 0.6,
  isPossible: (day) => present(day).length > 6,
  run: async (day) => setActive(day, day.stage.random.pick(present(day).filter((each) => !isAdmin(each))), false),
};

export const reactivate: Action = {
  weight: 1.2,
  isPossible: (day) => absent(day).length > 0,
  run: async (day) => setActive(day, day.stage.random.pick(absent(day)), true),
};

const absent = (day: Day) =>
  PEOPLE.filter((handle) => !present(day).includes(handle) && !day.world.closing.has(handle));

export const remove: Action = {
  weight: 0.8,
  isPossible: ({ world }) => world.gone.size === 0,
  async run(day) {
    const { stage, world } = day;
    const place = stage.random.pick(PLACES);
    await happens(day, `ada deletes ${nameOfPlace(place)}`, () =>
      place.kind === 'page'
        ? stage.sandbox.confluence.trash(place.id, accountOf('ada'))
        : stage.sandbox.jira.delete(place.key, accountOf('ada')),
    );
    world.gone.set(place.id, stage.now());
  },
};

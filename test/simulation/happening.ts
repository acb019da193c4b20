import { ADMIN, accountOf, GROUPS, PAGES, PEOPLE, type Place } from './cast';
import type { Day } from './day-log';
import { disturbanceAt } from './weather';
import { noteReaders } from './world-log';

export const here = ({ world }: Day, places: readonly Place[]) => places.filter(({ id }) => !world.gone.has(id));

export const present = ({ world, stage }: Day) =>
  PEOPLE.filter((handle) => world.active.get(handle)?.at(stage.now()) !== false);

/** The people who may see a subject now. There is always one. */
export const readersOf = ({ world, stage }: Day, { id }: Place) =>
  PEOPLE.filter((handle) => world.readers.get(id)?.at(stage.now()).includes(handle));

/** Changes the product at once; Forge's event may be late, repeated or out of order. */
export async function happens(day: Day, words: string, act: () => Promise<unknown> | unknown): Promise<void> {
  const { stage } = day;
  const { faults } = stage.sandbox;
  if (stage.random.chance(0.4)) faults.add([disturbanceAt('event:*', stage.random)]);
  const done = await act();
  faults.clear();
  stage.story.tell(typeof done === 'number' && done >= 300 ? `${words}, which is refused: ${done}` : words);
}

type Readers = Parameters<Day['stage']['sandbox']['jira']['restrict']>[1];

/** An administrator decides who may see a work item or page. Without readers, all may. */
export function limit({ stage, world }: Day, { kind, id, key }: Place, readers: Readers): void {
  const { jira, confluence } = stage.sandbox;
  if (kind === 'page') confluence.restrict(id, readers, ADMIN);
  else jira.restrict(key, readers, ADMIN);
  world.limited.get(id)?.set(stage.now(), readers !== undefined);
  // The restrictions of a page also apply to those below it.
  noteReaders(world, stage, kind === 'page' ? PAGES.map((page) => page.id) : [id]);
}

export function setActive({ stage, world }: Day, handle: string, isActive: boolean): void {
  for (const product of [stage.sandbox.jira, stage.sandbox.confluence]) product.setActive(accountOf(handle), isActive);
  world.active.get(handle)?.set(stage.now(), isActive);
  noteReaders(world, stage);
  stage.story.tell(`${handle} is ${isActive ? 'active again' : 'deactivated'}`);
}

/** Forge sends no event for this. */
export function setMembers({ stage, world }: Day, index: number, people: readonly string[]): void {
  const group = GROUPS[index];
  for (const product of [stage.sandbox.jira, stage.sandbox.confluence])
    product.setMembers(group?.id ?? '', people.map(accountOf));
  world.members[index]?.set(stage.now(), people);
  noteReaders(world, stage);
  stage.story.tell(`${group?.name} are ${people.join(', ') || 'no one'}`);
}

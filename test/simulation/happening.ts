import { editItem, editPage, FIGURE } from './by-hand';
import {
  ADMIN,
  AMOUNT,
  accountOf,
  GROUPS,
  nameOfPlace,
  PAGES,
  PEOPLE,
  type Place,
  PROJECTS,
  SPACES,
  VAULT,
} from './cast';
import { type Day, latestPolls } from './day-log';
import type { Facts } from './plan';
import { noteFacts } from './routing/log';
import { disturbanceAt } from './weather';
import { type Edit, isOpenToApp, noteReaders } from './world-log';

export const here = ({ world }: Day, places: readonly Place[]) => places.filter(({ id }) => !world.gone.has(id));

/** Picks a work item or page, favoring those that have an approval. */
export function likelyOf(day: Day, places: readonly Place[]): Place {
  const possible = here(day, places);
  const busy = possible.filter((place) => latestPolls(day).some(({ plan }) => plan.place === place));
  return day.stage.random.pick([...possible, ...busy, ...busy, ...busy]);
}

export const present = ({ world, stage }: Day) =>
  PEOPLE.filter((handle) => world.active.get(handle)?.at(stage.now()) !== false);

/** Returns the people who may see a subject now. There is always at least one. */
export const readersOf = ({ world, stage }: Day, { id }: Place) =>
  PEOPLE.filter((handle) => world.readers.get(id)?.at(stage.now()).includes(handle));

/** Changes the product immediately. Forge's event for the change may be late, duplicated or out of order. */
export async function happens(day: Day, words: string, act: () => Promise<unknown> | unknown): Promise<void> {
  const { stage } = day;
  const { faults } = stage.sandbox;
  if (!day.isScenario && stage.random.chance(0.4)) faults.add([disturbanceAt('event:*', stage.random)]);
  const done = await act();
  faults.clear();
  noteFacts(day);
  stage.story.tell(typeof done === 'number' && done >= 300 ? `${words}, which is refused: ${done}` : words);
}

const FIGURE_LETTERS = 'abcdefghijklmnopqrstuvwxyz';

type WantedEdit = Partial<Pick<Edit, 'text' | 'by' | 'coWriter' | 'uploader'>>;

export async function editText(day: Day, place: Place, wanted: WantedEdit = {}): Promise<void> {
  const { stage, world } = day;
  const { confluence } = stage.sandbox;
  const edit = planEdit(day, place, wanted);
  const { by, text, coWriter, uploader } = edit;
  await happens(day, wordsOfEdit(place, edit), async () => {
    if (coWriter) confluence.writeInDraft(place.id, accountOf(coWriter));
    const status = await (place.kind === 'page'
      ? editPage(stage, place.id, by, edit)
      : editItem(stage, place.id, by, { summary: text }));
    if (status >= 300) return status;
    if (uploader) confluence.attach(place.id, FIGURE, accountOf(uploader));
    const at = stage.now();
    const version = place.kind === 'page' ? confluence.page(place.id)?.version : undefined;
    world.text.get(place.id)?.set(at, { ...edit, at, version });
    world.editor.get(place.id)?.set(at, by);
    return status;
  });
}

/** The text's last letter stands for the version of the embedded file, so that equal texts mean equal content. */
function planEdit(day: Day, place: Place, wanted: WantedEdit): Omit<Edit, 'at'> {
  const { random } = day.stage;
  const { by = random.pick(readersOf(day, place)), coWriter, uploader } = wanted;
  const minor = random.chance(0.4) && place.kind === 'page' && !uploader;
  // Use only a few distinct texts, so that some edits revert earlier ones.
  const { text = `Version ${random.int(1, 4)} of ${place.title}` } = wanted;
  const formerFigure = day.world.text.get(place.id)?.at(day.stage.now())?.figure;
  const figure = uploader ? (formerFigure ?? 0) + 1 : formerFigure;
  const withFigure =
    figure === undefined ? text : text.replace(/ of .*/, ` of ${place.title}${FIGURE_LETTERS[figure]}`);
  return { text: withFigure, minor, by, coWriter, uploader, figure };
}

const wordsOfEdit = (place: Place, { by, text, minor, coWriter, uploader }: Omit<Edit, 'at'>): string =>
  [
    `${by} writes "${text}" on ${nameOfPlace(place)}`,
    minor && 'which is minor',
    coWriter && `together with ${coWriter}`,
    uploader && `and ${uploader} uploads the figure`,
  ]
    .filter(Boolean)
    .join(', ');

export async function changeFacts(
  day: Day,
  { id }: Place,
  { words, ...changed }: Partial<Facts> & { words: string },
  act: () => Promise<void> | void,
): Promise<void> {
  await happens(day, words, act);
  const [facts, at] = [day.world.facts.get(id), day.stage.now()];
  facts?.set(at, { ...facts.at(at), ...changed });
}

/** Edits the work item fields that conditions depend on. */
export async function editFields(day: Day, place: Place): Promise<void> {
  const { random, sandbox } = day.stage;
  const by = random.pick(readersOf(day, place));
  const amount = random.pick([AMOUNT.first, 900, 1_000, 50_000]);
  const priority = random.pick(['Medium', 'Medium', 'High']);
  const words = `${by} sets ${place.key} to ${amount}, ${priority}`;
  const fields = { [AMOUNT.id]: amount, priority: { name: priority } };
  await changeFacts(day, place, { words, amount, priority }, () =>
    sandbox.jira.edit(place.id, { fields }, accountOf(by)),
  );
  day.world.fieldEditor.get(place.id)?.set(day.stage.now(), by);
}

export async function moveElsewhere(day: Day, place: Place): Promise<void> {
  const { stage, world } = day;
  const from = world.facts.get(place.id)?.at(stage.now()).space;
  const to = stage.random.pick(
    (place.kind === 'page' ? [...SPACES, VAULT] : PROJECTS).filter(({ key }) => key !== from),
  );
  const product = place.kind === 'page' ? stage.sandbox.confluence : stage.sandbox.jira;
  const words = `${nameOfPlace(place)} moves to ${to.key}`;
  await changeFacts(day, place, { words, space: to.key }, () => product.move(place.id, to.id, ADMIN));
  noteReaders(world, stage);
}

export async function toggleClosed(day: Day, place: Place): Promise<void> {
  const { jira, confluence } = day.stage.sandbox;
  const isClosed = !day.world.facts.get(place.id)?.at(day.stage.now()).isClosed;
  const words = `${nameOfPlace(place)} is ${isClosed ? 'closed' : 'reopened'}`;
  await changeFacts(day, place, { words, isClosed }, () => {
    if (place.kind === 'page') return confluence.archive(place.id, isClosed, ADMIN);
    return isClosed ? jira.close(place.id, ADMIN, "Won't Do") : jira.reopen(place.id, ADMIN);
  });
}

type Readers = Parameters<Day['stage']['sandbox']['jira']['restrict']>[1];

/** An administrator sets who may see a work item or page. If no readers are given, everyone may see it. */
export function limit({ stage, world }: Day, { kind, id, key }: Place, readers: Readers): void {
  const { jira, confluence } = stage.sandbox;
  const wasHidden = !isOpenToApp(world, { id }, stage.now(), stage.now());
  if (readers === undefined) world.shownQuietly.delete(id);
  else if (kind === 'work-item' && wasHidden) world.shownQuietly.set(id, stage.now());
  if (kind === 'page') confluence.restrict(id, readers, ADMIN);
  else jira.restrict(key, readers, ADMIN);
  world.limited.get(id)?.set(stage.now(), readers !== undefined);
  // A page's restrictions also apply to its descendants, so update the readers of all pages.
  noteReaders(world, stage, kind === 'page' ? PAGES.map((page) => page.id) : [id]);
}

export function setActive({ stage, world }: Day, handle: string, isActive: boolean): void {
  for (const product of [stage.sandbox.jira, stage.sandbox.confluence]) product.setActive(accountOf(handle), isActive);
  world.active.get(handle)?.set(stage.now(), isActive);
  noteReaders(world, stage);
  stage.story.tell(`${handle} is ${isActive ? 'active again' : 'deactivated'}`);
}

/** Replaces a group's members. Forge sends no event for this. */
export function setMembers({ stage, world }: Day, index: number, people: readonly string[]): void {
  const group = GROUPS[index];
  for (const product of [stage.sandbox.jira, stage.sandbox.confluence])
    product.setMembers(group?.id ?? '', people.map(accountOf));
  world.members[index]?.set(stage.now(), people);
  noteReaders(world, stage);
  stage.story.tell(`${group?.name} are ${people.join(', ') || 'no one'}`);
}

import { z } from 'zod';
import {
  ADMIN,
  ADMINS,
  AMOUNT,
  APP,
  CHANNELS,
  CROWD,
  FIELD,
  GROUPS,
  handleOf,
  ITEMS,
  PAGE_OWNER,
  PAGES,
  PLACES,
  type Place,
} from './cast';
import type { Facts } from './plan';
import type { Stage } from './stage';

type Since<T> = { readonly from: number; readonly value: T };

/** A value in Jira or Confluence, with its history. */
export type Timeline<T> = {
  set(at: number, value: T): void;
  at(at: number): T;
  between(from: number, to: number): T[];
  /** The times at which it was set. */
  changes(): number[];
};

export function createTimeline<T>(first: T): Timeline<T> {
  const all: Since<T>[] = [{ from: Number.NEGATIVE_INFINITY, value: first }];
  const before = (at: number) => all.filter(({ from }) => from <= at).length;
  return {
    set: (at, value) => void all.push({ from: at, value }),
    at: (at) => all[before(at) - 1]?.value ?? first,
    between: (from, to) => all.slice(Math.max(0, before(from) - 1), before(to)).map(({ value }) => value),
    changes: () => all.slice(1).map(({ from }) => from),
  };
}

type People = readonly string[];
export type Edit = {
  readonly text: string;
  readonly minor: boolean;
  /** On a page, the person who published it. */
  readonly by: string;
  readonly at: number;
  /** The page's version. */
  readonly version?: number;
  /** Who else wrote in the page's shared draft. */
  readonly coWriter?: string;
  /** Who replaced the page's embedded file along with this edit. */
  readonly uploader?: string;
  /** The version of that file, once the page has one. */
  readonly figure?: number;
};

export const labelKey = ({ id }: Pick<Place, 'id'>, label: string) => `${id} ${label}`;

/** The state of the products, recorded by the actions that change it. */
export type WorldLog = {
  readonly members: readonly Timeline<People>[];
  readonly field: ReadonlyMap<string, Timeline<People>>;
  readonly assignee: ReadonlyMap<string, Timeline<string | undefined>>;
  readonly editor: ReadonlyMap<string, Timeline<string>>;
  /** Who last set a work item's amount and priority. */
  readonly fieldEditor: ReadonlyMap<string, Timeline<string | undefined>>;
  /** Undefined until the first edit. */
  readonly text: Map<string, Timeline<Edit | undefined>>;
  readonly facts: Map<string, Timeline<Facts>>;
  /** Jira's admins. */
  readonly admins: Timeline<People>;
  /** The people who have chosen a language. Contains `site` if the site's language was set. */
  readonly translated: Set<string>;
  /** The spaces that got a new key, by their first one. */
  readonly renamed: Pick<Place, 'kind' | 'space'>[];
  /** People who have closed their accounts. */
  readonly closing: Set<string>;
  readonly active: Map<string, Timeline<boolean>>;
  readonly activeInSlack: ReadonlyMap<string, Timeline<boolean>>;
  /** When a label was first added to a subject. */
  readonly labelled: Map<string, number>;
  /** When a subject was deleted. */
  readonly gone: Map<string, number>;
  readonly inChannel: ReadonlyMap<string, Timeline<People>>;
  /** Whether a subject is restricted. */
  readonly limited: Map<string, Timeline<boolean>>;
  /** When the members of a security level that hid a work item from the app were changed. Jira sends no event for that. */
  readonly shownQuietly: Map<string, number>;
  /** The people who may see a subject until it is deleted. Includes the app. */
  readonly readers: Map<string, Timeline<People>>;
  /** When the app was removed from a channel, or the channel was archived. */
  readonly shut: { readonly channel: string; readonly at: number; readonly isArchived: boolean }[];
  /** The hours that the clock jumped at the day's end. To Baton, each jump is an outage. */
  readonly jumps: { readonly from: number; readonly until: number }[];
};

const byId = <T>(places: readonly Place[], first: (place: Place) => T) =>
  new Map(places.map((place) => [place.id, createTimeline(first(place))]));

export const createWorldLog = (PEOPLE: readonly string[]): WorldLog => ({
  members: GROUPS.map(({ handles }) => createTimeline<People>(handles)),
  field: byId<People>(ITEMS, () => FIELD.handles),
  assignee: byId<string | undefined>(ITEMS, () => undefined),
  editor: byId(PAGES, () => PAGE_OWNER),
  fieldEditor: byId<string | undefined>(ITEMS, () => undefined),
  text: byId<Edit | undefined>([...ITEMS, ...PAGES], () => undefined),
  facts: byId<Facts>(PLACES, ({ space }) => ({ space, amount: AMOUNT.first, priority: 'Medium', isClosed: false })),
  admins: createTimeline<People>(ADMINS),
  translated: new Set(),
  renamed: [],
  closing: new Set(),
  labelled: new Map(),
  active: new Map([...PEOPLE, ...CROWD].map((handle) => [handle, createTimeline(true)])),
  activeInSlack: new Map(PEOPLE.map((handle) => [handle, createTimeline(true)])),
  gone: new Map(),
  inChannel: new Map(CHANNELS.map(({ id, handles }) => [id, createTimeline<People>(handles)])),
  limited: byId<boolean>([...ITEMS, ...PAGES], () => false),
  readers: byId<People>([...ITEMS, ...PAGES], () => [...PEOPLE, APP]),
  shownQuietly: new Map(),
  jumps: [],
  shut: [],
});

/** Whether the app could see a subject the whole time. */
export const isOpenToApp = ({ readers, gone }: WorldLog, { id }: Pick<Place, 'id'>, from: number, to: number) =>
  !gone.has(id) &&
  readers
    .get(id)
    ?.between(from, to)
    .every((people) => people.includes(APP)) === true;

/** Whether Forge dropped an event or a command, in which case the app may not know about a change yet. */
export const hasLostEvents = ({ sandbox }: Stage): boolean =>
  sandbox.state().dropped.some(({ module }) => module.includes('event') || COMMAND_CONSUMERS.includes(module));

const COMMAND_CONSUMERS = ['commands-consumer', 'daily-consumer'];

const named = z.object({ id: z.coerce.string() });
/** The subject of a Jira or Confluence event, or of the task that carries a postponed event. */
const subjectId = z.union([
  z.object({ issue: named }).transform(({ issue }) => issue.id),
  z.object({ content: named }).transform(({ content }) => content.id),
  z.object({ body: z.object({ subject: named }) }).transform(({ body }) => body.subject.id),
]);

/** Returns the times of the events about one subject that Forge has dropped. */
export const lostEventsOf = ({ sandbox }: Stage, { id }: Pick<Place, 'id'>): readonly number[] =>
  sandbox.state().dropped.flatMap(({ body, pushedAt }) => (subjectId.safeParse(body).data === id ? [pushedAt] : []));

/** Records who may currently see these subjects, according to Jira or Confluence. */
export function noteReaders(
  { readers, gone }: WorldLog,
  { sandbox, now }: Pick<Stage, 'sandbox' | 'now'>,
  ids: Iterable<string> = readers.keys(),
): void {
  const { jira, confluence } = sandbox;
  for (const id of ids) {
    const timeline = readers.get(id);
    const seen = (confluence.page(id) ?? jira.workItem(id))?.readers;
    if (gone.has(id) || seen === undefined || timeline === undefined) continue;
    const people = seen.map(handleOf);
    if (people.join() !== timeline.at(now()).join()) timeline.set(now(), people);
  }
}

/** The owner of the site's definitions, who is notified of deadlocks. */
export const OWNER = handleOf(ADMIN);

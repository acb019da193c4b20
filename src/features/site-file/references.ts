import type { Ports } from '../../base/ports';
import { type AccountId, toAccountId } from '../../base/shared/brand';
import { SKIP_CACHE } from '../../base/shared/durations';
import { NotConnectedError, PermanentError } from '../../base/shared/errors';
import { CONNECT_CONFLUENCE } from '../../base/shared/known-states';
import { lazilyFor } from '../../base/shared/lazily';
import { isSameName } from '../../base/shared/names';
import { inParallelUpTo, MANY_AT_ONCE } from '../../base/shared/parallel';
import type { Confluence } from '../../clients/atlassian/confluence/confluence';
import type { Jira } from '../../clients/atlassian/jira/jira';
import type { Delivery } from '../../messaging/core/delivery';
import { searchChannels } from '../../messaging/workspaces/channel-search';
import type { SlackClients } from '../../messaging/workspaces/clients';
import { isOff } from '../../messaging/workspaces/confirmed-channels';
import type { Connection, Connections } from '../../messaging/workspaces/connections';
import { connectionFor } from '../../messaging/workspaces/delivery-targets';
import { defaultConnectionOf, isUsable } from '../../messaging/workspaces/model';
import { accountsIn } from '../../site/people/core/erasure';
import type { Profiles } from '../../site/people/profiles';
import type { FieldList, SpaceName } from '../../site/subjects/fields/field-list';
import { type FieldUsage, listFieldWarnings } from '../../site/subjects/fields/field-problems';
import type { ItemView, MissingReference } from './contract';
import type { SiteItem } from './file-schema';

/**
 * An exported item refers to fields, groups, roles, and channels by IDs that differ between sites. The export adds
 * their names, and the import finds this site's IDs by those names. People keep their IDs, and are only checked.
 */

export type ReferenceDeps = Pick<Ports, 'store' | 'clock'> & {
  jira: Pick<Jira, 'fetchFields' | 'findGroups' | 'findProjects' | 'fetchProjectRoles' | 'fetchProject'>;
  fieldList: FieldList;
  confluence: Pick<Confluence, 'listSpaces'>;
  profiles: Pick<Profiles, 'fetchByIds' | 'fetchActiveStatus'>;
  connections: Pick<Connections, 'all'>;
  plainClientOf: SlackClients['plainClientOf'];
};

export type NamingDeps = { jira: Pick<Jira, 'fetchFields'>; profiles: Pick<Profiles, 'fetchByIds'> };

type NamedRef = { readonly id: string; readonly name: string };

/**
 * Resolves an item's references on this site. An unresolved one is listed in `missing`. Unless it is a person, it also
 * loses its ID, which may belong to something else here.
 */
export type References = {
  readonly missing: MissingReference[];
  readonly notes: string[];
  /**
   * Checks every person in the value, and replaces custom field IDs with this site's, preferring the fields of
   * `spaces`.
   */
  resolvePeopleAndFields<T>(value: T, spaces?: readonly SpaceName[]): Promise<T>;
  /** Lists each person in the value who has no active account here as missing. */
  checkPeople(value: unknown): Promise<void>;
  /** Leaves out people who have no account on this site, and adds a note about them. */
  keepActiveMembers<T extends { id: AccountId }>(people: readonly T[]): Promise<readonly T[]>;
  /** Adds a note for each field that doesn't work where it is used. */
  noteFieldWarnings(usage: FieldUsage): Promise<void>;
  groups(groups: readonly NamedRef[]): Promise<readonly NamedRef[]>;
  /** Looks for the role in `project`, or else in the first project that Jira lists. */
  role(role: NamedRef, project?: string): Promise<NamedRef>;
  /** Returns the project and space keys that don't exist on this site. */
  findAbsentSpaces(projects: readonly string[], spaces: readonly string[]): Promise<readonly string[]>;
  /** Falls back to direct messages and adds a note if the channel can't be found on this site. */
  delivery(delivery: Delivery): Promise<Delivery>;
  /** Looks in `workspace`, or else in the default one. Adds a note if the channel can't be found there. */
  channel(channel: NamedRef, workspace?: Delivery['workspace']): Promise<NamedRef | undefined>;
  /** The channels that would be turned on by saving these resolved deliveries, labeled as in an import plan. */
  listChannelsTurnedOn(deliveries: readonly (Delivery | undefined)[]): Promise<readonly string[]>;
};

/** Matches a custom field ID that is a whole JSON string, with or without `field:`. These IDs differ between sites. */
const CUSTOM_FIELD = /(?<="(?:field:)?)customfield_\d+(?=")/g;
/** Matches the code that replaced a closed account's ID. */
const FORMER = /(?<=")former:[\w-]+(?=")/g;

const matchesIn = (value: unknown, pattern: RegExp): readonly string[] => [
  ...new Set(JSON.stringify(value).match(pattern)),
];
const peopleIn = (value: unknown): readonly AccountId[] => [
  ...accountsIn(value),
  ...matchesIn(value, FORMER).map(toAccountId),
];

/** Adds names, so that another site can find each field and report which people are missing. */
export async function addReferenceNames<T extends Pick<SiteItem, 'value'>>(
  { jira, profiles }: NamingDeps,
  items: readonly T[],
): Promise<readonly (T & Required<Pick<SiteItem, 'names'>>)[]> {
  const hasFields = matchesIn(items, CUSTOM_FIELD).length > 0;
  const [people, fields] = await Promise.all([
    profiles.fetchByIds(peopleIn(items)),
    hasFields ? jira.fetchFields() : [],
  ]);
  const peopleAndFields = new Map<string, { name: string }>([
    ...people,
    ...fields.map((field) => [field.id, field] as const),
  ]);
  return items.map((item) => {
    const ids = [...peopleIn(item.value), ...matchesIn(item.value, CUSTOM_FIELD)];
    return { ...item, names: Object.fromEntries(ids.map((id) => [id, peopleAndFields.get(id)?.name ?? id])) };
  });
}

export function createReferences(deps: ReferenceDeps, { names = {} }: Pick<SiteItem, 'names'>): References {
  const { jira, confluence, profiles, connections, store, clock, plainClientOf } = deps;
  const missing: MissingReference[] = [];
  const notes: string[] = [];
  const nameOf = (id: string): string => names[id] ?? id;

  // The steps of a definition often name the same groups and roles.
  const findGroups = lazilyFor((name: string) => jira.findGroups(name));
  const fetchRoles = lazilyFor(async (project: string | undefined) => {
    const key = project ?? (await jira.findProjects(''))[0]?.key;
    return key === undefined ? [] : jira.fetchProjectRoles(key);
  });

  /** Finds a match by name. If several candidates share the name, the ID must match too. */
  function matchByName(kind: MissingReference['kind'], wanted: NamedRef, candidates: readonly NamedRef[]): NamedRef {
    const sameNamed = candidates.filter(({ name }) => isSameName(name, wanted.name));
    const found = sameNamed.length === 1 ? sameNamed[0] : sameNamed.find(({ id }) => id === wanted.id);
    if (found !== undefined) return { id: found.id, name: found.name };
    missing.push({ kind, name: wanted.name });
    if (sameNamed.length > 1)
      notes.push(`This site has more than one ${kind} named “${wanted.name}”. Rename the others.`);
    return { ...wanted, id: '' };
  }

  /**
   * Returns this site's candidates for an exported field. If several fields have its name and none has its ID, those
   * that work in the item's spaces are preferred. For a single space, its own fields beat the site-wide ones.
   */
  async function findSameNamedFields(id: string, spaces: readonly SpaceName[]): Promise<readonly NamedRef[]> {
    const sameNamed = [...(await deps.fieldList.fetchAll()).values()].filter(({ name }) =>
      isSameName(name, nameOf(id)),
    );
    if (sameNamed.length < 2 || sameNamed.some((field) => field.id === id)) return sameNamed;
    const itemSpaces = await deps.fieldList.findSpaces(spaces);
    const spaceFields = sameNamed.filter((field) =>
      itemSpaces.some((space) => space !== undefined && space.id === field.space),
    );
    if (itemSpaces.length === 1 && spaceFields.length > 0) return spaceFields;
    const siteWideFields = sameNamed.filter(({ space }) => space === undefined);
    const usableFields = [...spaceFields, ...siteWideFields];
    return usableFields.length > 0 ? usableFields : sameNamed;
  }

  /** An ID without a name counts as this site's, as in a file that someone wrote by hand. */
  async function findLocalFieldId(id: string, spaces: readonly SpaceName[]): Promise<string> {
    const unnamed = names[id] === undefined ? (await deps.fieldList.fetchAll()).get(id) : undefined;
    if (unnamed === undefined)
      return matchByName('field', { id, name: nameOf(id) }, await findSameNamedFields(id, spaces)).id;
    notes.push(
      `The file doesn’t name the field ${id}. On this site, it is “${unnamed.name}”. Check that you mean that one.`,
    );
    return id;
  }

  async function checkPeople(value: unknown): Promise<void> {
    for (const id of await findAbsentPeople(peopleIn(value))) missing.push({ kind: 'person', id, name: nameOf(id) });
  }

  async function findAbsentPeople(ids: readonly AccountId[]): Promise<readonly AccountId[]> {
    const active = await profiles.fetchActiveStatus(ids, SKIP_CACHE);
    return ids.filter((id) => !active.get(id));
  }

  async function findChannel(connection: Connection, wanted: NamedRef): Promise<NamedRef | undefined> {
    const { team } = connection;
    const { channels } = await searchChannels({ store, clock, client: plainClientOf(connection), team }, wanted.name);
    const channel = channels.find(({ name }) => name === wanted.name);
    return channel && { id: channel.id, name: channel.name };
  }

  /** Returns no spaces if Confluence refuses to list them. */
  const fetchConfluenceSpaces = (keys: readonly string[]): ReturnType<Confluence['listSpaces']> =>
    confluence
      .listSpaces({ keys: [...new Set(keys.flatMap((key) => [key, key.toUpperCase()]))].join(',') })
      .catch((error: unknown) => {
        if (error instanceof NotConnectedError) notes.push(CONNECT_CONFLUENCE);
        if (error instanceof PermanentError) return [];
        throw error;
      });

  return {
    missing,
    notes,
    checkPeople,
    async resolvePeopleAndFields(value, spaces = []) {
      await checkPeople(value);
      const localFieldIds = new Map<string, string>();
      for (const id of matchesIn(value, CUSTOM_FIELD)) localFieldIds.set(id, await findLocalFieldId(id, spaces));
      return JSON.parse(JSON.stringify(value).replace(CUSTOM_FIELD, (id) => localFieldIds.get(id) ?? id));
    },
    async keepActiveMembers(people) {
      const absent = await findAbsentPeople(people.map(({ id }) => id));
      if (absent.length > 0) notes.push(`Left out, with no active account here: ${absent.map(nameOf).join(', ')}.`);
      return people.filter(({ id }) => !absent.includes(id));
    },
    async noteFieldWarnings(usage) {
      // A field that wasn't found has no ID, so it can't be checked here.
      if (missing.some(({ kind }) => kind === 'field')) return;
      const warnings = await listFieldWarnings(deps.fieldList, usage);
      notes.push(...(warnings ?? []));
    },
    groups: (groups) =>
      inParallelUpTo(MANY_AT_ONCE, groups, async (group) => matchByName('group', group, await findGroups(group.name))),
    role: async (role, project) => matchByName('role', role, await fetchRoles(project)),

    async findAbsentSpaces(projects, spaces) {
      const inJira = await inParallelUpTo(MANY_AT_ONCE, projects, (key) => jira.fetchProject(key));
      const inConfluence = spaces.length === 0 ? [] : await fetchConfluenceSpaces(spaces);
      return [
        ...projects.filter((_, index) => inJira[index] === undefined),
        ...spaces.filter((key) => !inConfluence.some((space) => isSameName(space.key, key))),
      ];
    },
    async delivery({ mode, workspace, channel }) {
      const usable = (await connections.all()).connections.filter(isUsable);
      const sameWorkspace = usable.find(({ team }) => team === workspace);
      if (mode === 'direct') return { mode, workspace: sameWorkspace?.team };
      const connection = sameWorkspace ?? defaultConnectionOf(usable);
      const usesDefaultChannel = channel === undefined && connection?.defaultChannel !== undefined;
      if (usesDefaultChannel) return { mode, workspace: sameWorkspace?.team };
      const found = connection && channel && (await findChannel(connection, channel));
      if (found !== undefined) return { mode, workspace: connection?.team, channel: found };
      notes.push(missingChannelNote(channel, connection?.name));
      return { mode: 'direct' };
    },
    async channel(channel, workspace) {
      const connection = connectionFor((await connections.all()).connections, { workspace });
      if (connection === undefined || !isUsable(connection)) {
        notes.push(`#${channel.name} is left out. Connect Slack, then import again.`);
        return undefined;
      }
      const found = await findChannel(connection, channel);
      if (found === undefined)
        notes.push(`Baton can’t find #${channel.name} in ${connection.name}, so that channel is left out.`);
      return found;
    },
    async listChannelsTurnedOn(deliveries) {
      const { connections: workspaces } = await connections.all();
      return deliveries.flatMap((delivery) => {
        const connection = delivery && connectionFor(workspaces, delivery);
        const channel = delivery?.channel;
        return connection && channel && isOff(connection, channel.id) ? postingIn(channel) : [];
      });
    },
  };
}

/** What is missing and what to know, each said once. */
export const findingsOf = ({ missing, notes }: References): Pick<ItemView, 'missing' | 'notes'> => ({
  missing: unique(missing),
  notes: unique(notes),
});

const unique = <T>(items: readonly T[]): readonly T[] => [
  ...new Map(items.map((item) => [JSON.stringify(item), item])).values(),
];

function missingChannelNote(channel: NamedRef | undefined, workspace: string | undefined): string {
  const name = channel === undefined ? 'a default channel' : `#${channel.name}`;
  return workspace === undefined
    ? `People are asked directly instead of in ${name}. Connect Slack, then import again.`
    : `Baton can’t find ${name} in ${workspace}, so people are asked directly.`;
}

export const postingIn = ({ name }: NamedRef): string => `posting in #${name}`;

/** Returns the note that warns the admin, because importing an item with a channel also confirms that channel. */
export const channelNote = ({ name }: NamedRef): string =>
  `Everyone in #${name} can read the titles of work items and pages there.`;

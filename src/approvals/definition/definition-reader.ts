import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { queryPages } from '../../base/runtime/paging';
import type { DefinitionId } from '../../base/shared/brand';
import { withoutNewer } from '../../base/shared/newer-rows';
import { inSequence } from '../../base/shared/parallel';
import { asRecord } from '../../base/shared/parse';
import type { Vocabulary } from '../../site/subjects/conditions/vocabulary';
import type { Definition } from '../core/definition';
import { mapDefinitionIds } from '../core/definition-ids';
import { type DefinitionState, parseStored, RUN_STATE, type StoredDefinition } from './definition-codec';
import { createDirectSettings, DIRECT_SETTINGS } from './direct-settings';
import { isVersionKey, parseKeptVersion, versionKeyOf } from './kept-versions';
import { createScopeLists, type ScopeListEntry, type ScopeLocation, START_MODES, type StartMode } from './scope-lists';

/** Finds definitions: by ID, by state, or by the space that they apply in. */

type Offer<T> = Readonly<T> & { readonly allowsDirect: boolean };

export function createDefinitionReader(ports: ChangeLogPorts, vocabulary: Pick<Vocabulary, 'resolve'>) {
  const { store } = ports;
  const scopes = createScopeLists({ store, listByStartMode });
  const direct = createDirectSettings(ports);

  /** Adds the current IDs of what the definition refers to by name, such as statuses. */
  const resolve = (definition: Definition) => vocabulary.resolve(definition, mapDefinitionIds, definition.owner);

  /**
   * Returns a definition that is ready to start, with its names resolved to IDs. Undefined if it is missing or
   * archived.
   */
  async function load(id: DefinitionId): Promise<Definition | undefined> {
    const definition = await findActive(id);
    return definition && resolve(definition);
  }

  async function findActive(id: DefinitionId): Promise<Definition | undefined> {
    const stored = await find(id);
    return stored?.state === 'active' ? stored.definition : undefined;
  }

  /** Returns the given definitions that are active, ready to start and sorted by name. */
  const loadAll = async (wanted: readonly DefinitionId[]) => inSequence(await findAllActive(wanted), resolve);

  /**
   * The definitions that start automatically in this project or space, ready to start. `values` are rows that the
   * caller has read already, which saves a read if the scope list is among them. Leaves out those in a newer format.
   */
  async function listAutomatic(
    place: ScopeLocation,
    values?: ReadonlyMap<string, unknown>,
  ): Promise<readonly Definition[]> {
    const entries = await scopes.listInScope(place, 'automatic', values);
    return inSequence(await findListed(entries.map(({ id }) => id)), resolve);
  }

  /** Reads the list, which grows with the site, only if its summary covers the place. */
  async function listAutomaticEntries(place: ScopeLocation): Promise<readonly ScopeListEntry[]> {
    const isCovered = await scopes.mayConcern(place, {}, await store.getMany([scopes.summaryRef]));
    return isCovered ? scopes.listInScope(place, 'automatic') : [];
  }

  /** Reads only the definitions that apply. Sorted by name. */
  const listForSubject = async (place: ScopeLocation) =>
    findListed(await loadListedIds(place, await store.getMany(scopes.refs(START_MODES))));

  /** Like `listForSubject`, but also reports whether direct requests are on, without an extra read. */
  async function listOffered(place: ScopeLocation): Promise<Offer<{ definitions: readonly Definition[] }>> {
    const { ids: wanted, allowsDirect } = await listOfferedIds(place);
    return { definitions: await findListed(wanted), allowsDirect };
  }

  async function listOfferedIds(place: ScopeLocation): Promise<Offer<{ ids: readonly DefinitionId[] }>> {
    const values = await store.getMany([...scopes.refs(START_MODES), DIRECT_SETTINGS]);
    return {
      ids: await loadListedIds(place, values),
      allowsDirect: await direct.isOnIn(values, scopes.hasEntries(values)),
    };
  }

  async function loadListedIds(
    place: ScopeLocation,
    values: ReadonlyMap<string, unknown>,
  ): Promise<readonly DefinitionId[]> {
    const listed = await Promise.all(START_MODES.map((mode) => scopes.listInScope(place, mode, values)));
    return listed.flat().map(({ id }) => id);
  }

  async function findAllActive(wanted: readonly DefinitionId[]): Promise<readonly Definition[]> {
    return activeByName((await loadRows(wanted)).map(parseStored));
  }

  /** Like `findAllActive`, for a list. Leaves out definitions in a newer format. */
  async function findListed(wanted: readonly DefinitionId[]): Promise<readonly Definition[]> {
    return activeByName(withoutNewer(await loadRows(wanted), parseStored));
  }

  async function loadRows(wanted: readonly DefinitionId[]): Promise<readonly unknown[]> {
    const keys = wanted.filter((id) => !isVersionKey(id));
    return [...(await store.getMany(keys.map((key) => ({ entity: 'definition', key })))).values()];
  }

  /** Includes archived definitions. */
  async function find(id: DefinitionId): Promise<StoredDefinition | undefined> {
    if (isVersionKey(id)) return undefined;
    const value = await store.getEntity('definition', id);
    return value === undefined || asRecord(value).state === RUN_STATE ? undefined : parseStored(value);
  }

  /**
   * Returns a version as it was saved, also the current one or that of an archived definition. Undefined if it was
   * replaced before Baton kept versions. Pass it to `resolve` before testing its conditions.
   */
  async function loadVersion(id: DefinitionId, version: number): Promise<Definition | undefined> {
    // The current row is read first, because a save in between may be the one that keeps this version.
    const current = (await find(id))?.definition;
    if (current === undefined || current.version === version) return current;
    const kept = await store.getEntity('definition', versionKeyOf({ id, version }));
    return kept === undefined ? undefined : parseKeptVersion(kept).definition;
  }

  /** Sorted by name. Leaves out definitions in a newer format. */
  async function list(state: DefinitionState = 'active'): Promise<readonly Definition[]> {
    return withoutNewer(await queryRows('by-state', state), parseDefinition);
  }

  /** Like `list`, but throws if a definition is in a newer format. */
  async function listEvery(state: DefinitionState = 'active'): Promise<readonly Definition[]> {
    return (await queryRows('by-state', state)).map(parseDefinition);
  }

  /**
   * Returns active definitions. The trigger index can't be used for manual definitions, because it also lists archived
   * ones as manual.
   */
  async function listByStartMode(mode: StartMode): Promise<readonly Definition[]> {
    if (mode === 'automatic') return (await queryRows('by-trigger', mode)).map(parseDefinition);
    return (await listEvery()).filter(({ startWhen }) => startWhen === undefined);
  }

  async function queryRows(index: string, partition: string): Promise<readonly unknown[]> {
    const found: unknown[] = [];
    for await (const rows of queryPages(store, { entity: 'definition', index, partition: [partition] })) {
      found.push(...rows.map(({ value }) => value));
    }
    return found;
  }

  return {
    load,
    resolve,
    find,
    loadVersion,
    list,
    listEvery,
    listByStartMode,
    loadAll,
    findListed,
    listAutomatic,
    listAutomaticEntries,
    listForSubject,
    listOffered,
    listOfferedIds,
    findActive,
    findAllActive,
    scopes,
    direct,
  };
}

const parseDefinition = (value: unknown): Definition => parseStored(value).definition;

const activeByName = (stored: readonly StoredDefinition[]): readonly Definition[] =>
  stored
    .flatMap(({ definition, state }) => (state === 'active' ? [definition] : []))
    .sort((first, second) => (first.name < second.name ? -1 : 1));

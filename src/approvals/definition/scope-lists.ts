import * as z from 'zod/mini';
import { defineDocument } from '../../base/ledger/define-document';
import type { EntityWrite, Store, StoreRef } from '../../base/ports';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { condition } from '../../site/subjects/conditions/condition-schema';
import type { Condition } from '../../site/subjects/core/condition';
import { fieldsReadBy, mayChange } from '../../site/subjects/core/edit';
import { type Edit, SUBJECT_KINDS, type Subject } from '../../site/subjects/core/model';
import { idOfKey, type Space, spacesOf } from '../../site/subjects/core/spaces';
import { anyStepCondition } from '../core/content/trigger';
import type { Definition, Scope } from '../core/definition';
import { inScope, kindsOf, spacesIn, toScope } from '../core/scope';
import { definitionParts } from '../schema/definition-contract';

export const START_MODES = ['manual', 'automatic'] as const;
export type StartMode = (typeof START_MODES)[number];

/** A subject whose project or space may be unknown. */
export type ScopeLocation = Pick<Subject, 'kind'> & Partial<Space>;

/** The fields used by start conditions. Omitted if unknown, in which case any field may matter. */
const fields = z.optional(z.array(z.string()));
const entry = z.object({
  id: z.pipe(z.string(), z.transform(toDefinitionId)),
  scope: definitionParts.scope,
  fields,
  /** Omitted if the condition is long, or if an earlier version of Baton wrote the list. */
  startWhen: z.optional(condition),
  /** The fields that decide whether any step applies. Omitted if they are many, or unknown. */
  stepFields: fields,
  /** Holds if any step applies. Omitted if one always does, or if it is long. */
  anyStep: z.optional(condition),
  portal: z.optional(z.literal(true)),
});
const row = z.object({ version: z.number(), data: z.object({ v: z.literal(1), entries: z.array(entry) }) });

/** The scopes and fields of all automatic definitions together. Every product event reads this row. */
const summary = defineDocument({
  entity: 'subject',
  key: 'definitions:summary',
  schema: z.object({ v: z.literal(1), scope: definitionParts.scope, fields, coversSteps: z.optional(z.literal(true)) }),
  initial: { v: 1, scope: { type: 'global' } },
});

export type ScopeListEntry = DeepReadonly<z.output<typeof entry>>;
type ScopeList = { readonly version: number; readonly entries: readonly ScopeListEntry[] };
type Summary = Pick<ScopeListEntry, 'scope' | 'fields'>;

/** Keeps a list of several hundred definitions within the size of a row. */
const MAX_CONDITION_CHARS = 500;
/** The store counts reads in units of 10 KB. These limits keep the summary well below one unit. */
const MAX_SUMMARY_KEYS = 200;
const MAX_SUMMARY_FIELDS = 150;

const refOf = (starts: StartMode) => ({ entity: 'subject', key: `definitions:${starts}` }) as const;
export const AUTOMATIC_LIST: StoreRef = refOf('automatic');
const startModeOf = ({ startWhen }: Pick<Definition, 'startWhen'>): StartMode =>
  startWhen === undefined ? 'manual' : 'automatic';

/**
 * Lists the active definitions with their scopes and start conditions, so that a read by key finds the definitions that
 * apply to a subject. The lists and their summary are written together with the definitions. Earlier versions of Baton
 * had neither, so the first read creates them.
 */
export function createScopeLists({
  store,
  listByStartMode,
}: {
  store: Pick<Store, 'getEntity' | 'getMany' | 'createEntity' | 'commit'>;
  /** Returns all active definitions with the given start mode. */
  listByStartMode: (starts: StartMode) => Promise<readonly Definition[]>;
}) {
  const parse = (value: unknown): ScopeList => {
    const { version, data } = readOrThrow(row, value, 'stored scopes');
    return { version, entries: data.entries };
  };

  async function load(starts: StartMode): Promise<ScopeList> {
    const { entity, key } = refOf(starts);
    const value = await store.getEntity(entity, key);
    if (value !== undefined) return parse(value);
    const first = { version: 1, entries: (await listByStartMode(starts)).map(toEntry) };
    await store.createEntity(entity, key, toValue(first));
    const list = parse((await store.getEntity(entity, key)) ?? toValue(first));
    // Otherwise each event of the site's first bulk change would try to create the summary.
    if (starts === 'automatic') await store.createEntity(entity, summary.ref.key, toSummaryValue(list));
    return list;
  }

  /**
   * Also completes a list that an earlier version of Baton wrote. If the commit fails, a concurrent write has
   * stored a newer summary.
   */
  async function createSummary(): Promise<Summary> {
    const { version, entries: stored } = await load('automatic');
    const current = stored.every(isComplete) ? [] : (await listByStartMode('automatic')).map(toEntry);
    const entries = stored.map((old) => (isComplete(old) ? old : (current.find(({ id }) => id === old.id) ?? old)));
    await store.commit(writesFor('automatic', { version, entries }));
    return summaryOf(entries);
  }

  return {
    refs: (lists: readonly StartMode[]): readonly StoreRef[] => lists.map(refOf),
    summaryRef: summary.ref,

    /** Whether the lists among `values` name any definition. */
    hasEntries: (values: ReadonlyMap<string, unknown>): boolean =>
      START_MODES.map((starts) => values.get(refOf(starts).key)).some(
        (value) => value !== undefined && parse(value).entries.length > 0,
      ),

    /** The definitions that show their verdicts in the portal. */
    async listShownInPortal(): Promise<readonly DefinitionId[]> {
      const lists = await Promise.all(START_MODES.map(load));
      return lists.flatMap(({ entries }) => entries.filter(({ portal }) => portal).map(({ id }) => id));
    },

    /** Whether any automatic definition may care about this edit. `values` must have been read with `summaryRef`. */
    async mayConcern(place: ScopeLocation, edit: Edit, values: ReadonlyMap<string, unknown>): Promise<boolean> {
      const stored = summary.from(values).data;
      const { scope, fields: read } = stored.coversSteps ? stored : await createSummary();
      return mayApply(scope, place) && (read === undefined || mayChange(edit, read));
    },

    /** The definitions that may apply to a subject. `values` can hold a list that was read with `refs`. */
    async listInScope(
      place: ScopeLocation,
      starts: StartMode,
      values?: ReadonlyMap<string, unknown>,
    ): Promise<readonly ScopeListEntry[]> {
      const value = values?.get(refOf(starts).key);
      const { entries } = value === undefined ? await load(starts) : parse(value);
      return entries.filter(({ scope }) => mayApply(scope, place));
    },

    /** The definitions that are missing from their list, or listed with a different scope or condition. */
    async findStaleIds(starts: StartMode, active: readonly Definition[]): Promise<readonly DefinitionId[]> {
      const { entries } = await load(starts);
      const listed = new Map(entries.map((each) => [each.id, each]));
      return active.filter((each) => !isSame(listed.get(each.id), toEntry(each))).map(({ id }) => id);
    },

    /**
     * The writes that list these definitions as `read` returns them, and remove those that it leaves out. The lists
     * are loaded first, so that the commit fails if one of the definitions is saved in the meantime.
     */
    async planWrites(
      ids: readonly DefinitionId[],
      read: () => Promise<readonly Definition[]>,
    ): Promise<readonly EntityWrite[]> {
      const lists = await Promise.all(START_MODES.map(async (starts) => ({ starts, list: await load(starts) })));
      const active = await read();
      return lists.flatMap(({ starts, list: { version, entries } }): readonly EntityWrite[] => {
        const before = entries.filter(({ id }) => ids.includes(id));
        const after = active.filter((each) => startModeOf(each) === starts).map(toEntry);
        if (isSame(before, after)) return [];
        return writesFor(starts, { version, entries: [...entries.filter(({ id }) => !ids.includes(id)), ...after] });
      });
    },
  };
}

/** The list's version guards the summary too. */
function writesFor(starts: StartMode, { version, entries }: ScopeList): readonly EntityWrite[] {
  const list = { ...refOf(starts), value: toValue({ version: version + 1, entries }), ifVersion: version };
  if (starts === 'manual') return [list];
  return [list, { ...summary.ref, value: toSummaryValue({ version: version + 1, entries }) }];
}

const toValue = ({ version, entries }: ScopeList) => ({ version, data: { v: 1, entries } });

const toSummaryValue = ({ version, entries }: ScopeList) => ({
  version,
  data: { v: 1, ...summaryOf(entries), coversSteps: true },
});

const areShort = (...conditions: readonly (Condition | undefined)[]): boolean =>
  conditions.map((each) => JSON.stringify(each)).join('').length <= MAX_CONDITION_CHARS;

const isComplete = ({ fields, stepFields }: ScopeListEntry): boolean =>
  fields !== undefined && stepFields !== undefined;

function toEntry({ id, scope, startWhen, steps, terms }: Definition): ScopeListEntry {
  const portal = terms.portal || undefined;
  // Parsing puts the properties in the same order as in a stored entry, so that the two can be compared.
  if (startWhen === undefined) return entry.parse({ id, scope, portal });
  const anyStep = anyStepCondition({ steps });
  const stepFields = anyStep ? fieldsReadBy(anyStep) : [];
  return entry.parse({
    id,
    scope,
    portal,
    fields: fieldsReadBy(startWhen),
    stepFields: stepFields.join().length <= MAX_CONDITION_CHARS ? stepFields : undefined,
    startWhen: areShort(startWhen) ? startWhen : undefined,
    anyStep: areShort(startWhen, anyStep) ? anyStep : undefined,
  });
}

const isSame = (one: unknown, other: unknown): boolean => JSON.stringify(one) === JSON.stringify(other);

function summaryOf(entries: readonly ScopeListEntry[]): Summary {
  const all = [...new Set(entries.flatMap(({ fields = [], stepFields = [] }) => [...fields, ...stepFields]))];
  const isListable = all.length <= MAX_SUMMARY_FIELDS && entries.every(isComplete);
  return { scope: unionOf(entries.map(({ scope }) => scope)), fields: isListable ? all : undefined };
}

function unionOf(scopes: readonly Scope[]): Scope {
  const chosen = scopes.filter((scope) => scope.type === 'chosen');
  const spacesBy = (kind: Subject['kind']) => chosen.flatMap((scope) => spacesOf(spacesIn(scope, kind)));
  const union = toScope((kind) => {
    const ids = spacesBy(kind).flatMap(({ container, containerId }) => (containerId ? [[container, containerId]] : []));
    const keys = [...new Set(spacesBy(kind).map(({ container }) => container))];
    return { keys, ids: ids.length === 0 ? undefined : Object.fromEntries(ids) };
  });
  // The same key can refer to different spaces in two definitions, until both have been updated with the current keys.
  const isExact = SUBJECT_KINDS.flatMap(spacesBy).every(
    ({ kind, container, containerId }) => idOfKey(spacesIn(union, kind), container) === containerId,
  );
  const isShort = union.projects.length + union.spaces.length <= MAX_SUMMARY_KEYS;
  return chosen.length === scopes.length && isExact && isShort ? union : { type: 'global' };
}

export const mayApply = (scope: Scope, { kind, container, containerId }: ScopeLocation): boolean =>
  container === undefined ? kindsOf(scope).includes(kind) : inScope(scope, { kind, container, containerId });

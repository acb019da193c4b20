import * as z from 'zod/mini';
import type { EntityWrite, Store, StoreRef } from '../../base/ports';
import { defineDocument } from '../../base/runtime/define-document';
import { type DefinitionId, toDefinitionId } from '../../base/shared/brand';
import { type DeepReadonly, readOrThrow } from '../../base/shared/parse';
import { isSameJson } from '../../base/shared/same-json';
import { condition } from '../../site/subjects/conditions/condition-schema';
import type { Condition } from '../../site/subjects/core/condition';
import { fieldsReadBy, mayChange } from '../../site/subjects/core/edit';
import { type Edit, SUBJECT_KINDS, type Subject } from '../../site/subjects/core/model';
import { idOfKey, type Space, spacesOf } from '../../site/subjects/core/spaces';
import { anyStepCondition } from '../core/content/trigger';
import type { Definition, Scope } from '../core/definition';
import { inScope, kindsOf, spacesIn, toScope } from '../core/scope';
import { definitionParts } from '../schema/definition-contract';

/**
 * Finds the definitions that apply to a subject without reading them all. Two rows list the active definitions with
 * their scopes, one the manual and one the automatic ones. A third, small row sums up the automatic list, so that most
 * product events need nothing else. All three are written together with the definitions, and the first read creates a
 * missing one.
 */

export const START_MODES = ['manual', 'automatic'] as const;
export type StartMode = (typeof START_MODES)[number];

/** A subject whose project or space may be unknown. */
export type ScopeLocation = Pick<Subject, 'kind'> & Partial<Space>;

/** The fields used by start conditions. Omitted if unknown, in which case any field may matter. */
const fields = z.optional(z.array(z.string()));
const entrySchema = z.object({
  id: z.pipe(z.string(), z.transform(toDefinitionId)),
  scope: definitionParts.scope,
  fields,
  /** Omitted if the condition is long. Only in format 1 and earlier of the list, a short one can be missing too. */
  startWhen: z.optional(condition),
  /** The fields that decide whether any step applies. Omitted if they are many, or unknown. */
  stepFields: fields,
  /** Holds if any step applies. Omitted if one always does, or if it is long. */
  anyStep: z.optional(condition),
  portal: z.optional(z.literal(true)),
});
const listSchema = z.object({
  version: z.number(),
  data: z.object({ v: z.literal([1, 2, 3]), entries: z.array(entrySchema) }),
});

/**
 * The scopes and fields of all automatic definitions together. Every product event reads this row. `coversSteps` says
 * that `fields` includes those of the steps' conditions. Only in format 1 and earlier (no longer written), it is
 * missing, and then the summary is rebuilt.
 */
const summary = defineDocument({
  entity: 'subject',
  key: 'definitions:summary',
  schema: z.object({ v: z.literal(1), scope: definitionParts.scope, fields, coversSteps: z.optional(z.literal(true)) }),
  initial: { v: 1, scope: { type: 'global' } },
});

export type ScopeListEntry = DeepReadonly<z.output<typeof entrySchema>>;
type ScopeList = { readonly version: number; readonly entries: readonly ScopeListEntry[] };
type Summary = Pick<ScopeListEntry, 'scope' | 'fields'>;

/** Keeps a list of several hundred definitions within the size of a row. */
const MAX_CONDITION_CHARS = 500;
/** The store counts reads in units of 10 KB. These limits keep the summary well below one unit. */
const MAX_SUMMARY_KEYS = 200;
const MAX_SUMMARY_FIELDS = 150;

const refOf = (mode: StartMode) => ({ entity: 'subject', key: `definitions:${mode}` }) as const;
export const AUTOMATIC_LIST: StoreRef = refOf('automatic');
export const AUTOMATIC_SUMMARY: StoreRef = summary.ref;
export const startModeOf = ({ startWhen }: Pick<Definition, 'startWhen'>): StartMode =>
  startWhen === undefined ? 'manual' : 'automatic';

export function createScopeLists({
  store,
  listByStartMode,
}: {
  store: Pick<Store, 'getEntity' | 'getMany' | 'createEntity' | 'commit'>;
  /** Returns all active definitions with the given start mode. */
  listByStartMode: (mode: StartMode) => Promise<readonly Definition[]>;
}) {
  const parse = (value: unknown): ScopeList => {
    const { version, data } = readOrThrow(listSchema, value, 'stored scopes');
    return { version, entries: data.entries };
  };

  async function load(mode: StartMode): Promise<ScopeList> {
    const { entity, key } = refOf(mode);
    const value = await store.getEntity(entity, key);
    if (value !== undefined) return parse(value);
    const initial = { version: 1, entries: (await listByStartMode(mode)).map(toEntry) };
    await store.createEntity(entity, key, toValue(initial));
    const list = parse((await store.getEntity(entity, key)) ?? toValue(initial));
    // Otherwise each event of the site's first bulk change would try to create the summary.
    if (mode === 'automatic') await store.createEntity(entity, summary.ref.key, toSummaryValue(list));
    return list;
  }

  /**
   * Only in format 1 and earlier of the list, entries can lack their conditions or fields, which this completes. If the
   * commit fails, a concurrent write has stored a newer summary.
   */
  async function createSummary(): Promise<Summary> {
    const { version, entries: stored } = await load('automatic');
    const current = stored.every(listsAllFields) ? [] : (await listByStartMode('automatic')).map(toEntry);
    const entries = stored.map((old) => (listsAllFields(old) ? old : (current.find(({ id }) => id === old.id) ?? old)));
    await store.commit(writesFor('automatic', { version, entries }));
    return summaryOf(entries);
  }

  return {
    refs: (lists: readonly StartMode[]): readonly StoreRef[] => lists.map(refOf),
    summaryRef: summary.ref,

    /** Whether the lists among `values` name any definition. */
    hasEntries: (values: ReadonlyMap<string, unknown>): boolean =>
      START_MODES.map((mode) => values.get(refOf(mode).key)).some(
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
      const { scope, fields: testedFields } = stored.coversSteps ? stored : await createSummary();
      return mayApply(scope, place) && (testedFields === undefined || mayChange(edit, testedFields));
    },

    /** The definitions that may apply to a subject. `values` can hold a list that was read with `refs`. */
    async listInScope(
      place: ScopeLocation,
      mode: StartMode,
      values?: ReadonlyMap<string, unknown>,
    ): Promise<readonly ScopeListEntry[]> {
      const value = values?.get(refOf(mode).key);
      const { entries } = value === undefined ? await load(mode) : parse(value);
      return entries.filter(({ scope }) => mayApply(scope, place));
    },

    /** The definitions that are missing from their list, or listed with a different scope or condition. */
    async findStaleIds(mode: StartMode, active: readonly Definition[]): Promise<readonly DefinitionId[]> {
      const { entries } = await load(mode);
      const listed = new Map(entries.map((entry) => [entry.id, entry]));
      return active
        .filter((definition) => !isSameJson(listed.get(definition.id), toEntry(definition)))
        .map(({ id }) => id);
    },

    /**
     * The writes that list these definitions as `loadActive` returns them, and remove those that it leaves out. The
     * lists are loaded first, so that the commit fails if one of the definitions is saved in the meantime.
     */
    async planWrites(
      ids: readonly DefinitionId[],
      loadActive: () => Promise<readonly Definition[]>,
    ): Promise<readonly EntityWrite[]> {
      const lists = await Promise.all(START_MODES.map(async (mode) => ({ mode, list: await load(mode) })));
      const active = await loadActive();
      return lists.flatMap(({ mode, list: { version, entries } }): readonly EntityWrite[] => {
        const before = entries.filter(({ id }) => ids.includes(id));
        const after = active.filter((definition) => startModeOf(definition) === mode).map(toEntry);
        if (isSameJson(before, after)) return [];
        return writesFor(mode, { version, entries: [...entries.filter(({ id }) => !ids.includes(id)), ...after] });
      });
    },
  };
}

/** The summary's write needs no version check, because it is committed together with the list's. */
function writesFor(mode: StartMode, { version, entries }: ScopeList): readonly EntityWrite[] {
  const list = { ...refOf(mode), value: toValue({ version: version + 1, entries }), ifVersion: version };
  if (mode === 'manual') return [list];
  return [list, { ...summary.ref, value: toSummaryValue({ version: version + 1, entries }) }];
}

const toValue = ({ version, entries }: ScopeList) => ({ version, data: { v: 3, entries } });

const toSummaryValue = ({ version, entries }: ScopeList) => ({
  version,
  data: { v: 1, ...summaryOf(entries), coversSteps: true },
});

const areShort = (...conditions: readonly (Condition | undefined)[]): boolean =>
  conditions.map((part) => JSON.stringify(part)).join('').length <= MAX_CONDITION_CHARS;

const listsAllFields = ({ fields, stepFields }: ScopeListEntry): boolean =>
  fields !== undefined && stepFields !== undefined;

function toEntry({ id, scope, startWhen, steps, terms }: Definition): ScopeListEntry {
  const portal = terms.portal || undefined;
  // Parsing puts the properties in the same order as in a stored entry, so that the two can be compared.
  if (startWhen === undefined) return entrySchema.parse({ id, scope, portal });
  const anyStep = anyStepCondition({ steps });
  const stepFields = anyStep ? fieldsReadBy(anyStep) : [];
  return entrySchema.parse({
    id,
    scope,
    portal,
    fields: fieldsReadBy(startWhen),
    stepFields: stepFields.join().length <= MAX_CONDITION_CHARS ? stepFields : undefined,
    startWhen: areShort(startWhen) ? startWhen : undefined,
    anyStep: areShort(startWhen, anyStep) ? anyStep : undefined,
  });
}

function summaryOf(entries: readonly ScopeListEntry[]): Summary {
  const testedFields = [...new Set(entries.flatMap(({ fields = [], stepFields = [] }) => [...fields, ...stepFields]))];
  const isListable = testedFields.length <= MAX_SUMMARY_FIELDS && entries.every(listsAllFields);
  return { scope: unionOf(entries.map(({ scope }) => scope)), fields: isListable ? testedFields : undefined };
}

/** A scope that covers all of these. It falls back to `global`, which costs more reads but misses no event. */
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
  const hasGlobalScope = chosen.length < scopes.length;
  return !hasGlobalScope && isExact && isShort ? union : { type: 'global' };
}

/** `container` is the key of the subject's space. If it is unknown, any scope with that kind of subject may apply. */
export const mayApply = (scope: Scope, { kind, container, containerId }: ScopeLocation): boolean =>
  container === undefined ? kindsOf(scope).includes(kind) : inScope(scope, { kind, container, containerId });

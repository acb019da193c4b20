import * as z from 'zod/mini';
import type { ChangeLogPorts } from '../../base/runtime/change-log';
import { defineDocument, type Versioned } from '../../base/runtime/define-document';
import type { AccountId } from '../../base/shared/brand';
import type { DeepReadonly } from '../../base/shared/parse';
import type { DirectSettings } from '../core/direct';

/**
 * The site's settings for direct requests: approvals for which the requester picks the approvers, without a definition
 * of an admin.
 */

const fields = z.readonly(z.array(z.string()));
/** `isOn` is missing until an admin chooses, or a site without definitions saves its first one. */
const schema = z.object({ v: z.literal(1), isOn: z.optional(z.boolean()), details: fields, watched: fields });
type StoredSettings = DeepReadonly<z.output<typeof schema>>;

const listText = (ids: readonly string[]): string => ids.join(', ') || 'none';
const onOrOff = (isOn: boolean | undefined): string => (isOn ? 'on' : 'off');

const document = defineDocument<StoredSettings>({
  entity: 'subject',
  key: 'definitions:direct',
  schema,
  initial: { v: 1, details: [], watched: [] },
  auditLines: (before, after) => [
    { what: 'Direct requests', before: onOrOff(before.isOn), after: onOrOff(after.isOn) },
    { what: 'Direct requests: Details to show', before: listText(before.details), after: listText(after.details) },
    { what: 'Direct requests: Watched fields', before: listText(before.watched), after: listText(after.watched) },
  ],
});

export const DIRECT_SETTINGS = document.ref;

/**
 * Direct requests are on by default only on a site that has never had a definition. On other sites, JQL filters on
 * `batonState` would begin to count them.
 */
export function createDirectSettings(ports: ChangeLogPorts) {
  const { store } = ports;

  async function hasHadDefinitions(): Promise<boolean> {
    for (const state of ['active', 'archived']) {
      const { rows } = await store.query({ entity: 'definition', index: 'by-state', partition: [state], limit: 1 });
      if (rows.length > 0) return true;
    }
    return false;
  }

  const isOn = async ({ data }: Versioned<StoredSettings>): Promise<boolean> =>
    data.isOn ?? !(await hasHadDefinitions());

  /** Stores the default "on", so that it survives the site's first definition. */
  async function persistDefault(): Promise<void> {
    const stored = await document.load(store);
    if (stored.data.isOn !== undefined || !(await isOn(stored))) return;
    // A lost race means that another write has stored a choice.
    await document.save(store, { ...stored, data: { ...stored.data, isOn: true } });
  }

  return {
    persistDefault,
    isStoredAsOn: async (): Promise<boolean> => (await document.load(store)).data.isOn === true,

    async load(): Promise<DirectSettings & { readonly version: number }> {
      const stored = await document.load(store);
      const { details, watched } = stored.data;
      return { isOn: await isOn(stored), details, watched, version: Math.max(1, stored.version) };
    },

    /** `values` must have been read with `DIRECT_SETTINGS`. `hasDefinitions` saves a query if it is true. */
    async isOnIn(values: ReadonlyMap<string, unknown>, hasDefinitions: boolean): Promise<boolean> {
      const stored = document.from(values);
      return stored.data.isOn ?? (!hasDefinitions && (await isOn(stored)));
    },

    async save(change: Partial<DirectSettings>, by: AccountId): Promise<void> {
      await persistDefault();
      await document.update(ports, by, (stored) => ({
        v: 1,
        isOn: change.isOn ?? stored.isOn ?? false,
        details: change.details ?? stored.details,
        watched: change.watched ?? stored.watched,
      }));
    },
  };
}

export type DirectSettingsStore = ReturnType<typeof createDirectSettings>;

import type { KeySpace } from './key-spaces';
import type { KvsCall } from './operation';
import { checkOptions, ttlMs, type WriteOptions } from './options';
import { keyConflict } from './refusal';
import type { Row, RowId, Rows } from './rows';

const MAX_REMOVAL_DELAY_MS = 48 * 3_600_000;

export type Writer = ReturnType<typeof createWriter>;

type Sent = { key: string; value?: unknown; options?: WriteOptions | undefined };

/** `text` is the value's JSON. */
export type Item = Sent & { text: string };

export const toItem = ({ key, value, options }: Sent): Item => ({
  key,
  value,
  text: JSON.stringify(value) ?? '',
  options,
});

export function createWriter(deps: { rows: Rows; random: () => number; indexLagMs: () => number }) {
  const { rows, random, indexLagMs } = deps;

  const rowId = (call: KvsCall, keySpace: KeySpace, key: string): RowId => ({
    installation: call.installation,
    space: keySpace.space,
    key,
  });

  /** Runs all checks that don't need stored data. */
  function check(keySpace: KeySpace, { key, value, text, options = {} }: Item) {
    keySpace.check(key, value, text);
    checkOptions(options);
    ttlMs(options.ttl);
  }

  function put(call: KvsCall, keySpace: KeySpace, { key, value, text, options = {} }: Item): Row {
    const id = rowId(call, keySpace, key);
    const createdAt = rows.createdAtOf(id);
    // Forge doesn't document whether an expired key that isn't removed yet counts as existing. Here it does, which is
    // the stricter assumption.
    if (createdAt !== undefined && options.keyPolicy === 'FAIL_IF_EXISTS') throw keyConflict();

    const ttl = ttlMs(options.ttl);
    const expiresAt = ttl === undefined ? undefined : call.now + ttl;
    const latest: Row = {
      key,
      text,
      createdAt: createdAt ?? call.now,
      updatedAt: call.now,
      expiresAt,
    };
    const removedAt = expiresAt === undefined ? undefined : Math.ceil(expiresAt + random() * MAX_REMOVAL_DELAY_MS);
    rows.put(id, latest, { visibleFrom: call.now + indexLagMs(), removedAt }, keySpace.entries(key, value));
    return latest;
  }

  return {
    check,
    put,
    find: (call: KvsCall, keySpace: KeySpace, key: string) => rows.find(rowId(call, keySpace, key)),
    remove: (call: KvsCall, keySpace: KeySpace, key: string) =>
      rows.remove(rowId(call, keySpace, key), call.now + indexLagMs()),
  };
}

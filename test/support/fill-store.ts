import type { Sandbox } from '../../sandbox/sandbox';
import type { Story } from './story';

export type Row = { readonly entityName: string; readonly key: string; readonly value: unknown };

const BATCH = 25;
/** The store's per-minute write limit. */
const WRITES_A_MINUTE = 2_500;

/** Writes rows straight into the sandbox's store. */
export async function fillStore(sandbox: Sandbox, rows: readonly Row[]): Promise<void> {
  for (let at = 0; at < rows.length; at += BATCH) {
    if (at % WRITES_A_MINUTE === 0) sandbox.clock.advance(60_000);
    const chunk = rows.slice(at, at + BATCH);
    const { status } = await sandbox.kvs.seed(sandbox.world.site.installationId, '/api/v1/batch/set', chunk);
    if (status !== 200) throw new Error(`the store refused ${chunk.length} rows: ${status}`);
  }
}

/** Removes a property from an entity's rows, as if an earlier version of Baton had stored them. */
export function forgetMember({ sandbox, stored }: Story, entityName: string, member: string): Promise<void> {
  const json = JSON.stringify(stored(entityName).map((row) => ({ ...row, entityName })));
  return fillStore(
    sandbox,
    JSON.parse(json, (name, value) => (name === member ? undefined : value)),
  );
}

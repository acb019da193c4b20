import * as z from 'zod/mini';
import { ENTITIES, type EntityName, type Store } from '../../base/ports';
import { queryPages } from '../../base/runtime/paging';

/** The last row that was handled. Used instead of a cursor, because Forge's cursors must not be stored. */
export const position = z.object({ entity: z.enum(ENTITIES), key: z.string() });
export type WalkPosition = z.output<typeof position>;
export type WalkedRow = WalkPosition & { readonly value: unknown };

/** Audit entries and notifications come last, because records that are not yet erased still produce them. */
const LAST: readonly EntityName[] = ['notification', 'audit'];
const ORDER = [...ENTITIES.filter((each) => !LAST.includes(each)), ...LAST];

/** Yields every row of every entity after `from`. The index lags, so a yielded row may be out of date. */
export async function* walkRowsAfter(
  store: Pick<Store, 'query'>,
  from: WalkPosition | undefined,
): AsyncGenerator<WalkedRow> {
  for (const entity of ORDER.slice(from === undefined ? 0 : ORDER.indexOf(from.entity))) {
    const after = entity === from?.entity ? from.key : undefined;
    for await (const rows of queryPages(store, { entity, index: 'by-key', after })) {
      yield* rows.map((row) => ({ entity, ...row }));
    }
  }
}

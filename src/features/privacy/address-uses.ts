import * as z from 'zod/mini';
import { pagesOf } from '../../base/ledger/paging';
import type { Store } from '../../base/ports';
import type { ExternalId } from '../../base/shared/brand';
import type { AddressUses } from './contract';
import { mentionsClosedAccount, withCodes } from './core/accounts';

/** No index has the approvers of closed approvals, so all are read, this many in a call. */
const ROWS_PER_CALL = 500;

const definition = z.object({ name: z.string() });

/** Counts what names this approver, in the approvals after the key `after`. The first call also lists the definitions. */
export async function usesOf(store: Store, person: ExternalId, after?: string): Promise<AddressUses> {
  const codes = { [person]: '' };
  const isChanged = ({ value }: { value: unknown }): boolean =>
    mentionsClosedAccount(value, codes) && JSON.stringify(withCodes(value, codes)) !== JSON.stringify(value);

  const definitions: string[] = [];
  if (after === undefined)
    for await (const rows of pagesOf(store, { entity: 'definition', index: 'by-key' }))
      definitions.push(...rows.filter(isChanged).flatMap(({ value }) => definition.safeParse(value).data?.name ?? []));

  const uses = { definitions, open: 0, closed: 0 };
  let read = 0;
  for await (const rows of pagesOf(store, { entity: 'approval', index: 'by-key', after })) {
    for (const { value } of rows.filter(isChanged)) uses[isOpen(value) ? 'open' : 'closed'] += 1;
    read += rows.length;
    if (read >= ROWS_PER_CALL) return { ...uses, cursor: rows.at(-1)?.key };
  }
  return uses;
}

const isOpen = (row: unknown): boolean => ['open', 'stuck'].includes(Object(row).state);

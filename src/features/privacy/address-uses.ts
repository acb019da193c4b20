import * as z from 'zod/mini';
import type { EntityName, EntityQuery, Store } from '../../base/ports';
import { pauseMsAfter, queryPages } from '../../base/runtime/paging';
import type { ExternalId } from '../../base/shared/brand';
import { isSameJson } from '../../base/shared/same-json';
import type { AddressUses } from './contract';
import { type Codes, mentionsErasedPerson, withCodes } from './core/accounts';
import { erasedRow } from './erase';

/**
 * Previews the erasure of an external approver's email address, by trying it on copies of the stored rows. The admin
 * learns where the approver would be removed, and where the address would stay, such as in a condition.
 */

/** No index has the approvers of closed approvals, so all are read, this many in a call. */
const ROWS_PER_CALL = 500;

const definition = z.object({ name: z.string() });
const routedSpace = z.object({ name: z.string(), space: z.object({ id: z.string(), tableVersion: z.number() }) });
const routingTable = z.object({ space: z.string(), data: z.object({ version: z.number() }) });

/** Counts the uses in the next approvals after the key `after`. The first call also lists definitions and spaces. */
export async function findAddressUses(store: Store, person: ExternalId, after?: string): Promise<AddressUses> {
  // Nothing is saved, so the code that replaces the address doesn't matter.
  const codes = { [person]: '' };
  const definitions = after === undefined ? await loadDefinitions(store) : [];
  const spaces = after === undefined ? await findSpacesWithAddress(store, codes) : [];

  const stays = {
    definitions: namesOf(definitions.filter(keepsAddressAfterErasure('definition', codes))),
    spaces,
    approvals: 0,
  };
  const uses = { definitions: namesOf(definitions.filter(namesApprover(codes))), open: 0, closed: 0, stays };
  let rowsRead = 0;
  let charsRead = 0;
  for await (const rows of queryPages(store, { entity: 'approval', index: 'by-key', after })) {
    const approvals = rows.map(({ value }) => value).filter((value) => mentionsErasedPerson(value, codes));
    uses.open += approvals.filter(isOpen).filter(namesApprover(codes)).length;
    uses.closed += approvals.filter((row) => !isOpen(row) && isChangedByErasure(row, codes)).length;
    stays.approvals += approvals.filter(keepsAddressAfterErasure('approval', codes)).length;
    rowsRead += rows.length;
    charsRead += JSON.stringify(rows).length;
    if (rowsRead >= ROWS_PER_CALL) return { ...uses, cursor: rows.at(-1)?.key, pauseMs: pauseMsAfter(charsRead) };
  }
  return uses;
}

/** The spaces whose current routing rules hold the address. */
async function findSpacesWithAddress(store: Store, codes: Codes): Promise<readonly string[]> {
  // This entity holds two kinds of rows: the routed spaces, and the versions of their tables.
  const rows = await loadAllValues(store, { entity: 'routing-table', index: 'by-key' });
  const tablesWithAddress = rows
    .filter(keepsAddressAfterErasure('routing-table', codes))
    .flatMap((row) => routingTable.safeParse(row).data ?? []);
  const usesSuchTable = ({ space }: z.output<typeof routedSpace>): boolean =>
    tablesWithAddress.some((table) => table.space === space.id && table.data.version === space.tableVersion);
  return rows
    .flatMap((row) => routedSpace.safeParse(Object(row).data).data ?? [])
    .filter(usesSuchTable)
    .map(({ name }) => name);
}

/** Leaves out the kept versions, from which the erasure removes the address wherever it stands. */
async function loadDefinitions(store: Store): Promise<readonly unknown[]> {
  const inState = (state: string) =>
    loadAllValues(store, { entity: 'definition', index: 'by-state', partition: [state] });
  return [...(await inState('active')), ...(await inState('archived'))];
}

async function loadAllValues(store: Store, query: Omit<EntityQuery, 'limit' | 'cursor'>): Promise<readonly unknown[]> {
  const values: unknown[] = [];
  for await (const rows of queryPages(store, query)) values.push(...rows.map(({ value }) => value));
  return values;
}

const namesOf = (rows: readonly unknown[]) => rows.flatMap((row) => definition.safeParse(row).data?.name ?? []);

const isChangedByErasure = (approval: unknown, codes: Codes): boolean =>
  !isSameJson(erasedRow('approval', approval, codes), approval);

/** Whether the row has the address as a person's ID, and not merely in a text. */
const namesApprover = (codes: Codes) => (row: unknown) =>
  mentionsErasedPerson(row, codes) && !isSameJson(withCodes(row, codes), row);

const keepsAddressAfterErasure = (entity: EntityName, codes: Codes) => (row: unknown) =>
  mentionsErasedPerson(row, codes) && mentionsErasedPerson(erasedRow(entity, row, codes), codes);

const isOpen = (row: unknown): boolean => ['open', 'stuck'].includes(Object(row).state);

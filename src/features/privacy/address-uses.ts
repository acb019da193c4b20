import * as z from 'zod/mini';
import { pauseMsAfter, queryPages } from '../../base/ledger/paging';
import type { EntityName, Store } from '../../base/ports';
import type { ExternalId } from '../../base/shared/brand';
import type { AddressUses } from './contract';
import { type Codes, mentionsErasedPerson, withCodes } from './core/accounts';
import { erasedRow } from './erase';

/** No index has the approvers of closed approvals, so all are read, this many in a call. */
const ROWS_PER_CALL = 500;

const definition = z.object({ name: z.string() });
const routedSpace = z.object({ name: z.string(), space: z.object({ id: z.string(), tableVersion: z.number() }) });
const rules = z.object({ space: z.string(), data: z.object({ version: z.number() }) });

/** Counts what names this approver, in the approvals after the key `after`. The first call also lists the setup. */
export async function findAddressUses(store: Store, person: ExternalId, after?: string): Promise<AddressUses> {
  const codes = { [person]: '' };
  const definitions = after === undefined ? await loadAllValues(store, 'definition') : [];
  const spaces = after === undefined ? await findSpacesWithAddress(store, codes) : [];

  const stays = { definitions: namesOf(definitions.filter(keeps('definition', codes))), spaces, approvals: 0 };
  const uses = { definitions: namesOf(definitions.filter(asks(codes))), open: 0, closed: 0, stays };
  let read = 0;
  let chars = 0;
  for await (const rows of queryPages(store, { entity: 'approval', index: 'by-key', after })) {
    const found = rows.map(({ value }) => value).filter((value) => mentionsErasedPerson(value, codes));
    uses.open += found.filter(isOpen).filter(asks(codes)).length;
    uses.closed += found.filter((row) => !isOpen(row) && differs(erasedRow('approval', row, codes), row)).length;
    stays.approvals += found.filter(keeps('approval', codes)).length;
    read += rows.length;
    chars += JSON.stringify(rows).length;
    if (read >= ROWS_PER_CALL) return { ...uses, cursor: rows.at(-1)?.key, pauseMs: pauseMsAfter(chars) };
  }
  return uses;
}

/** The spaces whose current routing rules hold the address. */
async function findSpacesWithAddress(store: Store, codes: Codes): Promise<readonly string[]> {
  const rows = await loadAllValues(store, 'routing-table');
  const found = rows.filter(keeps('routing-table', codes)).flatMap((row) => rules.safeParse(row).data ?? []);
  return rows
    .flatMap((row) => routedSpace.safeParse(Object(row).data).data ?? [])
    .filter(({ space }) => found.some((each) => each.space === space.id && each.data.version === space.tableVersion))
    .map(({ name }) => name);
}

async function loadAllValues(store: Store, entity: EntityName): Promise<readonly unknown[]> {
  const values: unknown[] = [];
  for await (const rows of queryPages(store, { entity, index: 'by-key' }))
    values.push(...rows.map(({ value }) => value));
  return values;
}

const namesOf = (rows: readonly unknown[]) => rows.flatMap((row) => definition.safeParse(row).data?.name ?? []);

const differs = (one: unknown, other: unknown): boolean => JSON.stringify(one) !== JSON.stringify(other);

const asks = (codes: Codes) => (row: unknown) =>
  mentionsErasedPerson(row, codes) && differs(withCodes(row, codes), row);

const keeps = (entity: EntityName, codes: Codes) => (row: unknown) =>
  mentionsErasedPerson(row, codes) && mentionsErasedPerson(erasedRow(entity, row, codes), codes);

const isOpen = (row: unknown): boolean => ['open', 'stuck'].includes(Object(row).state);

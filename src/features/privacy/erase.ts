import * as z from 'zod/mini';
import type { EntityName, EntityWrite, Store } from '../../base/ports';
import { retryOnConflict } from '../../base/runtime/document';
import { queryPages } from '../../base/runtime/paging';
import { skipUnreadable } from '../../base/shared/errors';
import { parseJson } from '../../base/shared/http-answer';
import { readOrThrow } from '../../base/shared/parse';
import { isSameJson } from '../../base/shared/same-json';
import { isReadableClickId, withoutSlackUser } from '../../messaging/bridge/requests/click-id';
import { toEvidenceWrite } from '../../messaging/delivery/history/evidence';
import { createNotificationStore } from '../../messaging/delivery/store';
import { type NameToErase, namesToErase, withoutMentioned } from '../../site/people/core/mentions';
import { parseEnd, userKeysIn } from '../../site/people/links';
import { deleteCopies } from '../../site/subjects/earlier/copies';
import type { Secret } from '../module';
import { type Codes, mentionsErasedPerson, textsByClosedAccounts, withCodes } from './core/accounts';
import { withoutTypedAddresses } from './core/addresses';
import { withoutCopies } from './core/texts';
import type { WalkedRow } from './walk';

/**
 * Applies an erasure to the store, one row at a time. `codes` maps each person to erase to the random code that
 * replaces their ID. An attempt inside `retryOnConflict` returns true when it is done, and undefined to be retried.
 */

const anyRow = z.looseObject({ version: z.optional(z.number()), data: z.unknown() });

/**
 * Deletes a row that belongs to a closed account. In any other row, replaces closed accounts with their codes. The
 * row's version is not increased, because people see it as the version of a definition or a table. A writer that read
 * the row earlier can therefore write an account back.
 */
export async function eraseRow(store: Store, entity: EntityName, key: string, codes: Codes): Promise<void> {
  await retryOnConflict(`${entity} to erase`, async () => {
    const value = await store.getEntity(entity, key);
    if (value === undefined) return true;
    const row = readOrThrow(anyRow, value, `stored ${entity}`);
    const belongsToErasedPerson = mentionsErasedPerson(ownerOf(entity, key, row.data), codes);
    if (belongsToErasedPerson) return deleteRow(store, { entity, key, value }, codes);

    // Copies in other rows go first, because only this row says whose they are: an audit event says who wrote a
    // comment, and an approval says whose names its content mentions.
    const { event, approval } = Object(row.data);
    for (const text of textsByClosedAccounts(event, codes)) await eraseCopies(store, String(row.record), key, text);
    const names = namesToErase(approval?.mentions, Object.keys(codes));
    await eraseMentions(store, key, names);
    if (mentionsErasedPerson(event?.account, codes)) await eraseFormerLinks(store, event);

    const write = {
      entity,
      key: withCodes(key, codes),
      value: erasedRow(entity, withoutMentioned(row, names), codes),
      ifVersion: row.version,
    };
    if ((await store.commit([write])) === 'conflict') return undefined;
    if (write.key !== key) await store.deleteEntity(entity, key);
    return true;
  });
}

/**
 * Returns the row with codes in place of IDs. Approvals, assignments, and their history also lose the erased addresses
 * in their texts. So do the kept versions of definitions. Other rows keep their texts, because an admin can edit them.
 */
export function erasedRow<T>(entity: EntityName, row: T, codes: Codes): T {
  const coded = withHashedClickIds(withCodes(row, codes));
  const isComparedWithJira = entity === 'approval' || entity === 'assignment';
  const isKeptVersion = entity === 'definition' && Object(row).state === 'version';
  const isHistory = entity === 'audit' || entity === 'notification' || isKeptVersion;
  if (!isComparedWithJira && !isHistory) return coded;
  return withoutTypedAddresses(coded, codes, isComparedWithJira) as T;
}

/** Only in format 3 and earlier, the ID of a record's waiting or refused click names its sender's conversation. */
const withHashedClickIds = <T>(row: T): T =>
  JSON.parse(JSON.stringify(row), (member, value: unknown) =>
    member === 'id' && typeof value === 'string' ? withoutSlackUser(value) : value,
  );

/** Deletes the cached texts of an approval's work item that hold an address. Only the display of changes needs them. */
export async function eraseCachedTexts(store: Store, { entity, value }: WalkedRow, codes: Codes): Promise<void> {
  const subject = entity === 'approval' ? Object(value).data?.approval?.subject : undefined;
  if (subject?.kind === 'work-item')
    await deleteCopies(store, subject.id, [], (copy) => mentionsErasedPerson(parseJson(String(copy)), codes));
}

/** A removed link leaves an empty row under its Slack user's ID. Only the audit `event` says whose it was. */
async function eraseFormerLinks(store: Store, event: unknown): Promise<void> {
  for (const key of userKeysIn(event)) {
    const { version, link } = parseEnd(key, await store.getEntity('link', key));
    if (version > 0 && link === undefined) await store.deleteVersion('link', key, version);
  }
}

/**
 * Only in format 3 and earlier, the IDs of a record's handled clicks name the Slack user. This converts
 * everyone's, because nothing says whose account that user was, and the account may have been erased already.
 */
export async function eraseClickSenders(store: ErasingStore, { entity, key, value }: WalkedRow): Promise<void> {
  if (commandIdsIn(value).some(isReadableClickId)) await rewriteRow(store, entity, key, withoutClickSenders);
}

const withoutClickSenders: Eraser = (row) => ({
  ...row,
  data: { ...Object(row).data, commands: commandIdsIn(row).map(withoutSlackUser) },
});

const anyRecord = z.object({ data: z.object({ commands: z.array(z.string()) }) });
const commandIdsIn = (row: unknown): readonly string[] => anyRecord.safeParse(row).data?.data.commands ?? [];

/** Before a notification is deleted, an audit entry (its evidence) records it under the person's code. */
async function deleteRow(store: Store, { entity, key, value }: WalkedRow, codes: Codes): Promise<true | undefined> {
  const evidence = entity === 'notification' ? evidenceOf(store, key, value) : undefined;
  if (evidence && (await store.commit([withCodes(evidence, codes)])) === 'conflict') return undefined;
  await store.deleteEntity(entity, key);
  return true;
}

/** An unreadable notification must still be erased, so it leaves no evidence. */
const evidenceOf = (store: Store, key: string, value: unknown): EntityWrite | undefined =>
  skipUnreadable(() => toEvidenceWrite(createNotificationStore(store).parse(key, value)))[0];

/**
 * Takes a text from the audit entry `origin`, and erases its copies from the record's later entries, messages and
 * state.
 */
async function eraseCopies(store: Store, record: string, origin: string, text: string): Promise<void> {
  const erase: Eraser = (row) => withoutCopies(row, text);
  await rewriteRow(store, 'assignment', record, erase);
  await rewriteRows(store, { entity: 'audit', prefix: `${record}#`, after: origin }, erase);
  await rewriteRows(store, { entity: 'notification', prefix: `${record}:` }, erase);
}

/** Erases the names of mentioned people from a record's audit entries and messages. */
export async function eraseMentions(store: ErasingStore, record: string, names: readonly NameToErase[]): Promise<void> {
  if (names.length === 0) return;
  const erase: Eraser = (row) => withoutMentioned(row, names);
  await rewriteRows(store, { entity: 'audit', prefix: `${record}#` }, erase);
  await rewriteRows(store, { entity: 'notification', prefix: `${record}:` }, erase);
}

export type ErasingStore = Pick<Store, 'query' | 'getEntity' | 'commit'>;
type Eraser = <T>(row: T) => T;

const isChangedBy = (erase: Eraser, row: unknown): boolean => !isSameJson(erase(row), row);

const rewriteRow = (store: ErasingStore, entity: EntityName, key: string, erase: Eraser) =>
  retryOnConflict(`${entity} to erase`, async () => {
    const row = anyRow.safeParse(await store.getEntity(entity, key)).data;
    if (row === undefined || !isChangedBy(erase, row)) return true;
    const write = { entity, key, value: erase(row), ifVersion: row.version };
    return (await store.commit([write])) === 'committed' || undefined;
  });

async function rewriteRows(
  store: ErasingStore,
  { entity, prefix, after = '' }: { entity: EntityName; prefix: string; after?: string },
  erase: Eraser,
): Promise<void> {
  for await (const rows of queryPages(store, { entity, index: 'by-key', prefix })) {
    for (const { key, value } of rows)
      if (key > after && isChangedBy(erase, value)) await rewriteRow(store, entity, key, erase);
  }
}

/**
 * Returns the part of a row that can name its owner, which is usually the key. Erasing the owner deletes the row. Audit
 * entries have no owner, because they are always kept.
 */
function ownerOf(entity: EntityName, key: string, data: unknown): unknown {
  const { recipient, link } = Object(data);
  if (entity === 'notification') return recipient;
  if (entity === 'link') return link?.account ?? key;
  return entity === 'audit' ? undefined : key;
}

export async function eraseFromSecrets(store: Store, secrets: readonly Secret[], codes: Codes): Promise<void> {
  for (const { key, exclusively } of secrets) {
    await exclusively(async () => {
      const value = await store.getSecret(key);
      if (mentionsErasedPerson(value, codes)) await store.setSecret(key, withCodes(value, codes));
    });
  }
}

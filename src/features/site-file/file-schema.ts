import * as z from 'zod/mini';
import { toSentences } from '../../base/shared/answer';
import { nameKey } from '../../base/shared/names';
import { toIssues } from '../../base/shared/parse';
import { err, ok, type Result } from '../../base/shared/result';
import { parseBoundedJson } from '../../base/shared/size';

export const FILE_MARK = { baton: 'site', format: 1 } as const;
export const MAX_ITEMS = 2_000;
/** Stays under Forge's 5 MB limit on resolver responses. */
export const MAX_FILE_BYTES = 4_000_000;
/** Stays under Forge's 500 KB limit on requests from a page. */
const MAX_ITEM_BYTES = 400_000;

export const itemName = z.object({
  kind: z.string().check(z.maxLength(40, 'must be at most 40 characters')),
  name: z.string().check(z.maxLength(255, 'must be at most 255 characters')),
});

/** Each item is self-contained, so that it can be imported in a single call. */
export const item = z.strictObject({
  ...itemName.shape,
  value: z.record(z.string(), z.unknown()),
  /** Maps the IDs of the people and custom fields in `value` to their names on the exporting site. */
  names: z.optional(z.record(z.string(), z.string())),
});

export type SiteItem = z.output<typeof item>;
export type ItemName = z.output<typeof itemName>;

const envelope = z.object({ baton: z.literal(FILE_MARK.baton), format: z.unknown(), items: z.array(z.unknown()) });
const validItems = z.object({ items: z.array(item) });

/** Parses a site file. On failure, the error is a message to show to the admin. */
export function parseSiteFile(text: string): Result<readonly SiteItem[], string> {
  // Each item's size is checked again when it is sent.
  const json = parseBoundedJson(text, { limits: { items: MAX_ITEMS }, maxValues: MAX_FILE_BYTES });
  if (!json.ok) return err(`The file ${json.error}.`);
  const { data: file } = envelope.safeParse(json.value);
  if (file === undefined)
    return err('Choose a file from Export setup. Single definitions and templates are imported on their own pages.');
  if (file.format !== FILE_MARK.format)
    return err('The file’s “format” must be the number 1. If it is from a newer version of Baton, update this site.');
  if (file.items.length > MAX_ITEMS) return err(`A file can have at most ${MAX_ITEMS} items. Split it.`);
  const parsed = validItems.safeParse(file);
  return parsed.success
    ? checkItems(parsed.data.items)
    : err(toSentences(toIssues(parsed.error.issues, file).slice(0, 3)));
}

function checkItems(items: readonly SiteItem[]): Result<readonly SiteItem[], string> {
  const seen = new Set<string>();
  for (const siteItem of items) {
    const key = `${siteItem.kind} ${nameKey(siteItem.name)}`;
    if (seen.has(key)) return err(`The file has “${siteItem.name}” twice. Remove or rename one.`);
    if (new Blob([JSON.stringify(siteItem)]).size > MAX_ITEM_BYTES)
      return err(`“${siteItem.name}” is larger than 400 KB. Remove it from the file.`);
    seen.add(key);
  }
  const sharedId = describeSharedId(items);
  return sharedId === undefined ? ok(items) : err(sharedId);
}

/** Otherwise, the order of the file would decide which of two definitions a workflow rule waits for. */
function describeSharedId(items: readonly SiteItem[]): string | undefined {
  const namesById = new Map<string, string>();
  for (const { kind, name, value } of items) {
    if (kind !== 'definition' || typeof value.id !== 'string') continue;
    const other = namesById.get(value.id);
    if (other !== undefined) return `“${other}” and “${name}” have the same ID. Remove “id” from one of them.`;
    namesById.set(value.id, name);
  }
  return undefined;
}

import { createHash } from 'node:crypto';
import { normalizeUnicode } from '../../../base/shared/names';
import type { Attachment, ConfluencePage } from '../../../clients/atlassian/confluence/pages';
import { MAX_ATTACHMENTS, MAX_PAGE_MB, type SubjectContent } from '../core/model';
import { includedPagesIn } from '../document/included-pages';
import { plainTextOf } from '../document/plain-text';
import { fileVersionOf } from './fingerprint';
import { isOwnFile } from './ignored-2';
import { storageTree } from './storage-tree';
import { type Attributes, type Element, walk } from './tree';
import { createTreeBuilder } from './tree-builder';

type FindFile = (name: string) => Attachment | undefined;

/** `findFile` stands in for the page's attachments. */
export function pageContent(page: ConfluencePage, findFile?: FindFile): SubjectContent {
  const { title, body, version } = page;
  // A minor edit must not excuse an upload, and the checksum can't tell them apart.
  if (page.attachments.length > MAX_ATTACHMENTS)
    return { ...oversizedContent(page, `${MAX_ATTACHMENTS} attachments`), minor: false };
  if (Buffer.byteLength(body) > MAX_PAGE_MB * 1_000_000) return oversizedContent(page, `${MAX_PAGE_MB} MB`);
  const { tree, files } = withCurrentFiles(page, findFile);
  return {
    version: version.number,
    versionAt: Date.parse(version.createdAt),
    minor: version.minor,
    parts: { title, body: plainTextOf(tree) },
    trees: { body: tree },
    page: { id: page.id, title, spaceKey: page.spaceKey },
    included: includedPagesIn(tree, page),
    files,
    sources: { title, body: withoutOwnMacro(body) },
  };
}

/** A page that outgrows the limit must count as changed, not as unreadable, or it would stay approved. */
function oversizedContent({ title, body, version, attachments }: ConfluencePage, limit: string): SubjectContent {
  const checksum = createHash('sha256').update(body).update(JSON.stringify(attachments)).digest('hex').slice(0, 32);
  const parts = { title, body: `[over ${limit}, too large to compare: ${checksum}]` };
  return {
    version: version.number,
    versionAt: Date.parse(version.createdAt),
    minor: version.minor,
    parts,
    isTooLarge: true,
  };
}

const EXTENSION = /<ac:adf-extension\b[^>]*>(?:(?!<\/?ac:adf-extension\b).)*<\/ac:adf-extension>/gs;

/** The text schemes are older than Baton's macro and would count it as text, so it is removed from what they read. */
const withoutOwnMacro = (body: string): string =>
  body.replace(EXTENSION, (extension) => (storageTree(extension).length === 0 ? '<p />' : extension));

/**
 * Adds each embedded file's current version to the tree, because an upload changes what a page shows without changing
 * the page's body or version.
 */
function withCurrentFiles(page: ConfluencePage, findFile?: FindFile) {
  const attachments = new Map(page.attachments.map((each) => [normalizeUnicode(each.name), each]));
  const files = new Map<string, string>();

  function attributesOf(element: Element): Attributes {
    if (!isOwnFile(element, page)) return element.attributes;
    const name = normalizeUnicode(element.attributes['ri:filename'] ?? '');
    const found = findFile?.(name) ?? attachments.get(name);
    files.set(name, fileVersionOf(found));
    return found === undefined ? element.attributes : withVersion(element.attributes, found);
  }

  const builder = createTreeBuilder();
  for (const visit of walk(storageTree(page.body))) {
    if (typeof visit === 'string') builder.text(visit);
    else if (visit.isEnd) builder.close();
    else builder.open(visit.element.name, attributesOf(visit.element));
  }
  return { tree: builder.tree(), files: Object.fromEntries(files) };
}

/** Includes the ID, because a file that is deleted and uploaded again starts over at version 1. */
const withVersion = ({ 'ri:version-at-save': _, ...rest }: Attributes, { id, version }: Attachment): Attributes => ({
  ...rest,
  id,
  version: String(version),
});

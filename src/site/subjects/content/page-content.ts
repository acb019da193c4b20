import { createHash } from 'node:crypto';
import { normalizeUnicode } from '../../../base/shared/names';
import type { Attachment, ConfluencePage } from '../../../clients/atlassian/confluence/pages';
import { ATTACHMENTS } from '../core/attachments';
import { MAX_ATTACHMENTS, MAX_PAGE_MB, type SubjectContent } from '../core/model';
import { LISTED_FILES } from '../core/watched';
import { includedPagesIn } from '../document/included-pages';
import { plainTextOf } from '../document/plain-text';
import { fileVersionOf } from './fingerprint';
import { isOwnFile } from './ignored-in-both-formats';
import { listedFilesIn, textOfListedFiles, treeOfListedFiles } from './listed-files';
import { storageTree } from './storage-tree';
import { type Attributes, type Element, walk } from './tree';
import { createTreeBuilder } from './tree-builder';

/**
 * Turns a Confluence page into the content that approvers decide on: its title, its body, and the version of each of
 * its attachments that the body embeds or lists. All markup counts, even if Baton doesn't recognize it, unless `ignored.ts` or
 * `ignored-in-both-formats.ts` lists it. A page that is too large to parse gets a checksum as its body, so an edit is still noticed.
 */

type FindFile = (name: string) => Attachment | undefined;

/** `findFile` is asked before the page's attachments. It gives an earlier page version the files that it had then. */
export function pageContent(page: ConfluencePage, findFile?: FindFile): SubjectContent {
  const { title, body, version } = page;
  if (page.attachments.length > MAX_ATTACHMENTS) {
    // A definition may ignore minor edits, but an upload is never minor, and the checksum can't tell the two apart.
    return { ...oversizedContent(page, `${MAX_ATTACHMENTS} attachments`), minor: false };
  }
  if (Buffer.byteLength(body) > MAX_PAGE_MB * 1_000_000) return oversizedContent(page, `${MAX_PAGE_MB} MB`);
  const { tree, files, uploads } = parseWithFileVersions(page, findFile);
  const listedFiles = listedFilesIn(tree, page);
  return {
    version: version.number,
    versionAt: Date.parse(version.createdAt),
    isLive: page.isLive,
    minor: version.minor,
    parts: { title, body: plainTextOf(tree), ...(listedFiles && { [LISTED_FILES]: textOfListedFiles(listedFiles) }) },
    trees: { body: tree, ...(listedFiles && { [LISTED_FILES]: treeOfListedFiles(listedFiles) }) },
    names: listedFiles && { [LISTED_FILES]: ATTACHMENTS },
    page: { id: page.id, title, spaceKey: page.spaceKey },
    included: includedPagesIn(tree, page),
    files,
    uploads,
    listedFiles,
    sources: { title, body: withoutOwnMacro(body) },
  };
}

/** A page that outgrows the limit must count as changed, not as unreadable, or it would stay approved. */
function oversizedContent({ title, body, version, attachments }: ConfluencePage, limit: string): SubjectContent {
  const files = JSON.stringify(attachments, ['id', 'name', 'version']);
  const checksum = createHash('sha256').update(body).update(files).digest('hex').slice(0, 32);
  const parts = { title, body: `[over ${limit}, too large to compare: ${checksum}]` };
  return {
    version: version.number,
    versionAt: Date.parse(version.createdAt),
    minor: version.minor,
    parts,
    isTooLarge: true,
  };
}

/** A code block can repeat the start of this tag, so the pattern never scans past the start of its own next match. */
const INNERMOST_EXTENSION = /<ac:adf-extension\b[^<>]*>(?:(?!<\/?ac:adf-extension\b).)*<\/ac:adf-extension>/gs;

/**
 * Removes Baton's own macro from the raw body. The text schemes (see `fingerprint.ts`) hash that instead of the tree,
 * and would count the macro as text.
 */
const withoutOwnMacro = (body: string): string =>
  body.replace(INNERMOST_EXTENSION, (extension) => (isIgnoredMarkup(extension) ? '<p />' : extension));

const isIgnoredMarkup = (markup: string): boolean => storageTree(markup).length === 0;

/**
 * Adds each embedded file's current version to the tree, because an upload changes what a page shows without changing
 * the page's body or version.
 */
function parseWithFileVersions(page: ConfluencePage, findFile?: FindFile) {
  const attachments = new Map(page.attachments.map((file) => [normalizeUnicode(file.name), file]));
  const files = new Map<string, string>();

  function recordFileVersion(element: Element): Attributes {
    if (!isOwnFile(element, page)) return element.attributes;
    const name = normalizeUnicode(element.attributes['ri:filename'] ?? '');
    const attachment = findFile?.(name) ?? attachments.get(name);
    files.set(name, fileVersionOf(attachment));
    return attachment === undefined ? element.attributes : withVersion(element.attributes, attachment);
  }

  const builder = createTreeBuilder();
  for (const visit of walk(storageTree(page.body))) {
    if (typeof visit === 'string') builder.text(visit);
    else if (visit.isEnd) builder.close();
    else builder.open(visit.element.name, recordFileVersion(visit.element));
  }
  const uploads = [...attachments].flatMap(([name, file]) => (files.has(name) ? [{ ...file, name }] : []));
  return { tree: builder.tree(), files: Object.fromEntries(files), uploads };
}

/** Includes the ID, because a file that is deleted and uploaded again starts over at version 1. */
const withVersion = ({ 'ri:version-at-save': _, ...rest }: Attributes, { id, version }: Attachment): Attributes => ({
  ...rest,
  id,
  version: String(version),
});

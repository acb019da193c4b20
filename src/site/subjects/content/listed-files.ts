import { normalizeUnicode } from '../../../base/shared/names';
import { type ConfluencePage, mayShowFiles } from '../../../clients/atlassian/confluence/pages';
import type { Upload } from '../core/model';
import { linkTargetIn } from '../document/link-target';
import { type Element, elementsIn, ownText, type Tree, walk } from './tree';

/** The macro Attachments lists a page's files without naming them, so an upload changes what the page shows. */

/** The page's own files that it lists, by name. Undefined if no macro lists them. */
export function listedFilesIn(tree: Tree, page: ConfluencePage): readonly Upload[] | undefined {
  if (!mayShowFiles(page.body)) return undefined;
  const filters: NameFilter[] = [];
  for (const visit of walk(tree)) {
    if (typeof visit === 'string' || visit.isEnd) continue;
    if (listsOwnFiles(visit.element, page)) filters.push(nameFilterOf(visit.element));
  }
  if (filters.length === 0) return undefined;
  return page.attachments
    .map((file) => ({ ...file, name: normalizeUnicode(file.name) }))
    .filter(({ name }) => filters.some((isListed) => isListed(name)))
    .sort((one, other) => (one.name < other.name ? -1 : 1));
}

/** The files of another page stay outside the approval, as an included page does. */
function listsOwnFiles(element: Element, page: ConfluencePage): boolean {
  if (!element.name.endsWith('macro') || element.attributes['ac:name'] !== 'attachments') return false;
  const target = linkTargetIn(settingsOf(element, 'page')) ?? {};
  const { id = page.id, title = page.title, space = page.spaceKey } = target;
  return id === page.id && title === page.title && space === page.spaceKey;
}

const settingsOf = (macro: Element, name: string): readonly Element[] =>
  elementsIn(macro).filter(({ attributes }) => attributes['ac:name'] === name);

type NameFilter = (name: string) => boolean;

/** A pattern such as `.*pdf` or `offer.*\.docx`. Running an arbitrary one could take forever. */
const SIMPLE_PATTERN = /^(?:[\p{L}\p{N} _.-]|\\\.)*(?:\.\*(?:[\p{L}\p{N} _.-]|\\\.)*)?$/u;
const MAX_PATTERNS_CHARS = 200;

/** A filter that Baton can't follow, such as one by label, counts as listing every file. */
function nameFilterOf(macro: Element): NameFilter {
  const setting = settingsOf(macro, 'patterns').map(ownText).join(',');
  const patterns = setting.split(',').flatMap((pattern) => pattern.trim() || []);
  const isUnderstood = setting.length <= MAX_PATTERNS_CHARS && patterns.every((each) => SIMPLE_PATTERN.test(each));
  if (patterns.length === 0 || !isUnderstood) return () => true;
  const matcher = new RegExp(patterns.join('|'), 'iu');
  return (name) => matcher.test(name);
}

/** One line for each file. A name must not pass for a person token. */
export const textOfListedFiles = (files: readonly Upload[]): string =>
  files.map(({ name, version }) => `${name.replaceAll('[~', '[ ~')} (version ${version})`).join('\n') || 'no files';

/** Includes the IDs, because a file that is deleted and uploaded again starts over at version 1. */
export const treeOfListedFiles = (files: readonly Upload[]): Tree => [
  JSON.stringify(files.map(({ id, name, version }) => [id, name, version])),
];
